//! Links that other programs changed on their way: what lost nothing opens the run that was sent,
//! and nothing opens another one.

use proptest::prelude::*;
use proptest::sample::{Index, select};
use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_scenario::text::{link_with_text, text_of_link};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_scenario_testkit::scenarios::{from_gallery, protocols, valid};
use splitbrain_testkit::property::check;

const SITE: &str = "https://example.org/splitbrain/?t=126#";

/// A link to each run, and the run.
fn sent() -> Vec<(String, ValidScenario)> {
    let mut scenarios: Vec<Scenario> = from_gallery(4).into_iter().step_by(11).collect();
    let mut lecture = scenarios[0].clone();
    lecture.story.title = LocalizedText::new("A lecture of my own", "自己的课");
    scenarios.push(lecture);
    let link = |scenario: &Scenario| {
        let payload = link::encode(&valid(scenario), Some(7 << 32), &protocols()).expect("short");
        (format!("{SITE}{payload}"), valid(scenario))
    };
    scenarios.iter().map(link).collect()
}

fn opened(text: &str) -> Option<ValidScenario> {
    link::decode(text, &protocols()).ok().map(|decoded| decoded.scenario)
}

fn escaped(text: &str, is_safe: fn(u8) -> bool, mark: char) -> String {
    let escape = |byte| match is_safe(byte) {
        true => char::from(byte).to_string(),
        false => format!("{mark}{byte:02X}"),
    };
    text.bytes().map(escape).collect()
}

/// As JavaScript's `encodeURIComponent` does it.
fn percent(text: &str) -> String {
    escaped(text, |byte| byte.is_ascii_alphanumeric() || b"-_.!~*'()".contains(&byte), '%')
}

/// Puts something between the characters of a link, each time after so many.
fn broken(link: &str, after: usize, between: &str) -> String {
    let letters: Vec<char> = link.chars().collect();
    let parts: Vec<String> = letters.chunks(after).map(|part| part.iter().collect()).collect();
    parts.join(between)
}

/// RFC 2045, section 6.7: lines have at most 76 characters, and each but the last ends with `=`. No
/// line ends within an escape.
fn quoted_printable(link: &str) -> String {
    let (mut text, mut column) = (String::new(), 0);
    for letter in link.chars() {
        let letter = if letter == '=' { String::from("=3D") } else { letter.to_string() };
        if column + letter.len() > 75 {
            text.push_str("=\r\n");
            column = 0;
        }
        column += letter.len();
        text.push_str(&letter);
    }
    text
}

/// What happens to a link, with its name.
type Change = (&'static str, fn(&str) -> String);

/// What programs and people do to a link, with a name for each.
const CHANGES: [Change; 41] = [
    ("full stop", |link| format!("{link}.")),
    ("comma", |link| format!("{link},")),
    ("bracket", |link| format!("{link})")),
    ("angle bracket", |link| format!("{link}>")),
    ("angle brackets of RFC 3986, appendix C", |link| format!("<URL:{link}>")),
    ("quotation mark", |link| format!("{link}\"")),
    ("typographic quotation marks", |link| format!("“{link}”.")),
    ("bold text in Markdown", |link| format!("**{link}**")),
    ("code in Markdown", |link| format!("`{link}`")),
    ("ellipsis", |link| format!("{link}…")),
    ("Chinese full stop", |link| format!("见{link}。")),
    ("question", |link| format!("Have you seen {link}?")),
    ("HTML", |link| link.replace('&', "&amp;")),
    ("HTML, escaped twice", |link| link.replace('&', "&amp;amp;")),
    ("HTML, by number", |link| link.replace('&', "&#38;").replace('=', "&#x3D;")),
    ("backslashes", |link| link.replace('&', "\\&").replace('_', "\\_").replace('=', "\\=")),
    ("JSON", |link| link.replace('&', "\\u0026").replace('=', "\\u003d")),
    ("line break behind", |link| format!("{link}%0A")),
    ("line breaks", |link| broken(link, 60, "\n")),
    ("line breaks of Windows", |link| broken(link, 60, "\r\n")),
    ("line breaks, escaped", |link| broken(link, 60, "%0D%0A")),
    ("line break before the id", |link| link.replace('#', "#\n")),
    ("indented lines", |link| broken(link, 40, "\n    ")),
    ("quoted mail", |link| format!("> {}", broken(link, 70, "\n> "))),
    ("mail quoted twice", |link| format!("> > {}", broken(link, 68, "\n> > "))),
    ("quoted-printable", quoted_printable),
    ("only the sign of quoted-printable", |link| link.replace('=', "=3D")),
    ("quoted-printable in a quoted mail", |link| {
        format!("> {}", quoted_printable(link).replace("\r\n", "\r\n> "))
    }),
    ("zero-width space behind", |link| format!("{link}\u{200b}")),
    ("zero-width spaces", |link| broken(link, 20, "\u{200b}")),
    ("soft hyphens", |link| broken(link, 30, "\u{ad}")),
    ("spaces", |link| broken(link, 50, " ")),
    ("escaped", percent),
    ("escaped twice", |link| percent(&percent(link))),
    ("escaped three times", |link| percent(&percent(&percent(link)))),
    ("escaped number sign", |link| link.replace('#', "%23")),
    ("escaped and in HTML", |link| percent(link).replace('%', "&#37;")),
    ("full-width characters", |link| link.replace('?', "？").replace('&', "＆").replace('=', "＝")),
    ("typographic dashes", |link| link.replace('-', "–")),
    ("what trackers append", |link| format!("{link}&utm_source=mail&fbclid=IwAR0_a-b")),
    ("text behind", |link| format!("{link}, and it breaks! n=5 & more=1")),
];

/// The forms in which links arrive where people paste text. Filters' addresses are in the form that
/// their documentation gives.
const TEXTS: [Change; 17] = [
    ("Markdown", |link| format!("See [a duel, #3]({link}).")),
    ("Markdown, by reference", |link| format!("[duel]: {link} \"A duel\"")),
    ("sentence", |link| format!("Look at {link}, it breaks!")),
    ("Chinese sentence", |link| format!("请看{link}，它坏了！")),
    ("Slack", |link| format!("<{}|a duel>", link.replace('&', "&amp;"))),
    ("reStructuredText", |link| format!("`a duel <{link}>`_")),
    ("AsciiDoc", |link| format!("{link}[a duel]")),
    ("Jira", |link| format!("[a duel|{link}]")),
    ("anchor in HTML", |link| format!("<a href=\"{}\">a duel</a>", link.replace('&', "&amp;"))),
    ("Safe Links of Outlook", |link| {
        format!(
            "https://eur01.safelinks.protection.outlook.com/?url={}&data=05%7C01%7Ca%40example.org\
             &sdata=Zm9v%3D&reserved=0",
            percent(link)
        )
    }),
    ("Google", |link| format!("https://www.google.com/url?q={}&sa=D&source=docs", percent(link))),
    ("URL Defense 2", |link| {
        let escaped = escaped(link, |byte| byte.is_ascii_alphanumeric() || byte == b'.', '-');
        let address = escaped.replace("-2F", "_");
        format!("https://urldefense.proofpoint.com/v2/url?u={address}&d=DwMFaQ&c=Zm9v&r=YmFy")
    }),
    ("URL Defense 3", |link| {
        format!("https://urldefense.com/v3/__{}__;Iw!!Zm9v!YmFy$", link.replace('#', "*"))
    }),
    ("this page's frame", |link| {
        let address = link.replace("?t=126", "?embed=1&ui=player&t=126").replace('&', "&amp;");
        format!("<iframe src=\"{address}\"\n  title=\"A duel\" width=\"100%\">\n</iframe>")
    }),
    ("this page's element", |link| {
        let payload = link.replace(SITE, "").replace('&', "&amp;");
        format!(
            "<script src=\"https://example.org/splitbrain/embed.js\" async></script>\n\
             <split-brain run=\"{payload}\" label=\"A duel\" t=\"126\"></split-brain>"
        )
    }),
    ("Hugo", |link| {
        let payload = link.replace(SITE, "").replace('&', "&amp;");
        format!("{{{{< splitbrain run=\"{payload}\" label=\"A duel\" />}}}}")
    }),
    ("two links", |link| format!("Not https://example.org/#top but\n{link}\n")),
];

/// Links by hand have no checksum. They are found where it is clear what belongs to them.
#[test]
fn a_link_by_hand_is_found_unless_its_end_is_in_doubt() {
    for payload in ["paxos.duel", "paxos?n=5&seed=42&f=900c2.1500x0-1", "ring.join?seed=7"] {
        let run = opened(payload);
        assert!(run.is_some(), "{payload}");
        let link = format!("{SITE}{payload}");
        let is_left_out = |name: &str| name.starts_with("URL Defense") || name == "two links";
        for (name, text) in TEXTS.iter().filter(|(name, _)| !is_left_out(name)) {
            assert_eq!(opened(&text(&link)), run, "{name}: {}", text(&link));
        }
    }
    let torn = [
        "https://example.org/#paxos ?n=5",
        "https://example.org/#paxos .duel",
        "https://example.org/#paxos?n=5 &seed=42",
        "https://example.org/#paxos?f=900c2 .1500x0-1",
        "https://example.org/#paxos?f=900c2.\n1500x0-1",
        "https://example.org/#paxos.duel\"c=N.05Q1I4I&e=1.2d66757b",
        "https://example.org/#paxos.duel\"c\n=N.05Q1I4I&e=1.2d66757b",
        "https://example.org/#paxos\"duel?c\n=N.05Q1I4I&e=1.2d66757b",
    ];
    for text in torn {
        assert_eq!(opened(text), None, "{text}");
    }
}

#[derive(Clone, Copy, Debug)]
enum Edit {
    Replace(char),
    Insert(char),
    Delete(usize),
    Reverse(usize),
    Repeat(usize),
    Truncate,
}

fn edits() -> impl Strategy<Value = Vec<(Index, Edit)>> {
    let letter = || select("acefnpqx0159.-_?&=%#\"<> \n\\/;，".chars().collect::<Vec<_>>());
    let edit = prop_oneof![
        letter().prop_map(Edit::Replace),
        letter().prop_map(Edit::Insert),
        (1..=12_usize).prop_map(Edit::Delete),
        (1..=12_usize).prop_map(Edit::Reverse),
        (1..=12_usize).prop_map(Edit::Repeat),
        Just(Edit::Truncate),
    ];
    prop::collection::vec((any::<Index>(), edit), 1..=4)
}

fn edited(link: &str, edits: &[(Index, Edit)]) -> String {
    let mut letters: Vec<char> = link.chars().collect();
    for (at, edit) in edits {
        let (at, end) = (at.index(letters.len()), letters.len());
        let span = |length: usize| at..(at + length).min(end);
        match *edit {
            Edit::Replace(letter) => letters[at] = letter,
            Edit::Insert(letter) => letters.insert(at, letter),
            // One letter stays, for the next edit.
            Edit::Delete(length) => drop(letters.drain(span(length.min(end - 1)))),
            Edit::Reverse(length) => letters[span(length)].reverse(),
            Edit::Repeat(length) => {
                let copy = letters[span(length)].to_vec();
                letters.splice(at..at, copy);
            }
            Edit::Truncate => letters.truncate(at + 1),
        }
    }
    letters.into_iter().collect()
}

/// Whether a damaged link still has the key of its checksum. The page's query does not count.
fn has_checksum(link: &str) -> bool {
    let payload = link.split_once('#').map_or(link, |(_, payload)| payload);
    payload.contains("c=")
}

mod thorough {
    use super::*;

    #[test]
    fn a_link_that_lost_nothing_opens_its_run() {
        let mut wrong = Vec::new();
        for (link, run) in sent() {
            for (name, change) in CHANGES {
                if opened(&change(&link)).as_ref() != Some(&run) {
                    wrong.push(format!("{name}: {}", change(&link)));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    /// Readable links are in one case but for the checksum. In packed ones the case tells letters apart.
    #[test]
    fn a_readable_link_in_another_case_opens_its_run() {
        // A script is packed, and packed text needs its capitals.
        let is_readable = |link: &str| link.contains("?c=") && !link.contains("text=");
        for (link, run) in sent().into_iter().filter(|(link, _)| is_readable(link)) {
            assert_eq!(opened(&link.to_lowercase()).as_ref(), Some(&run), "{link}");
            assert_eq!(opened(&link.to_uppercase()).as_ref(), Some(&run), "{link}");
        }
    }

    #[test]
    fn a_link_is_found_in_what_is_pasted() {
        let mut wrong = Vec::new();
        for (link, run) in sent() {
            for (name, text) in TEXTS {
                if opened(&text(&link)).as_ref() != Some(&run) {
                    wrong.push(format!("{name}: {}", text(&link)));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    /// What has lost its checksum can't be told from a link that a person typed.
    #[test]
    fn no_damage_opens_another_run() {
        let (mut repaired, mut refused) = (0, 0);
        for (link, run) in sent() {
            check(400, (edits(), 0..4, any::<Index>()), |(edits, carrier, which)| {
                let damaged = edited(&link, &edits);
                let text = match carrier {
                    0 | 1 => damaged.clone(),
                    2 => (which.get(&TEXTS).1)(&damaged),
                    _ => (which.get(&CHANGES).1)(&damaged),
                };
                match opened(&text) {
                    Some(other) if other == run => repaired += 1,
                    Some(other) => assert!(!has_checksum(&damaged), "{text} opened {other:?}"),
                    None => refused += 1,
                }
            });
        }
        assert!(repaired > 500 && refused > 500, "{repaired} repaired, {refused} refused");
    }

    #[test]
    fn a_text_survives_whatever_its_run_does() {
        let text = "scenario paxos\ntitle 我的 run\n# Why?\ncrash A1";
        let story = Story { title: LocalizedText::same("我的 run"), ..Story::default() };
        let scenario = valid(&Scenario { story, ..from_gallery(4).remove(0) });
        let payload = link::encode(&scenario, None, &protocols()).expect("short");
        for (name, change) in CHANGES {
            let arrived = change(&format!("{SITE}{}", link_with_text(&payload, text)));
            assert_eq!(opened(&arrived).as_ref(), Some(&scenario), "{name}");
            assert_eq!(text_of_link(&arrived).as_deref(), Some(text), "{name}");
        }
    }
}
