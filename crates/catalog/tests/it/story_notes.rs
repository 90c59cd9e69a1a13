//! The notes of every story in the gallery: each tells an event of its own, names only what is
//! there by then, and can be read in the time that it has, in both languages.

use std::collections::BTreeSet;

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_catalog as catalog;
use splitbrain_presentation::comparison::Played;
use splitbrain_scenario::gallery::build::story;
use splitbrain_scenario::scenario::{Author, Scenario, Story, StoryNote};
use splitbrain_scenario_testkit::runs;
use splitbrain_sim::time::Time;

const LANGS: [Lang; 2] = [Lang::En, Lang::Zh];
/// The longest time for which play waits at a note, in seconds.
const SECONDS_MAX: f64 = 15.0;
const WORDS_MAX: usize = 25;
/// A lesson has the room of the tools for its notes.
const LESSON_WORDS_MAX: usize = 30;

/// What a note names: nodes, kinds of messages, and values in quotes.
#[derive(Debug, Default, PartialEq, Eq)]
struct Named {
    nodes: BTreeSet<String>,
    kinds: BTreeSet<String>,
    values: BTreeSet<String>,
}

/// The nodes and the kinds of messages of all sides.
struct Cast {
    nodes: BTreeSet<String>,
    kinds: BTreeSet<String>,
}

impl Cast {
    fn of(sides: &[Played]) -> Cast {
        let clusters = || sides.iter().map(|side| side.player.cluster());
        Cast {
            nodes: clusters().flat_map(|one| &one.nodes).map(|node| node.name.clone()).collect(),
            kinds: clusters()
                .flat_map(|one| &one.message_kinds)
                .map(|kind| kind.name.to_string())
                .collect(),
        }
    }
}

impl Named {
    fn in_text(text: &str, cast: &Cast) -> Named {
        let mut named = Named::default();
        let mut outside = String::new();
        for (index, part) in text.split(['“', '”']).enumerate() {
            if index % 2 == 1 {
                named.values.insert(part.to_string());
            } else {
                outside.push_str(part);
                outside.push(' ');
            }
        }
        for word in latin_words(&outside) {
            if cast.kinds.contains(word) {
                named.kinds.insert(word.to_string());
            } else if cast.nodes.contains(word) || looks_like_a_node(word) {
                named.nodes.insert(word.to_string());
            }
        }
        named
    }

    fn count(&self) -> usize {
        self.nodes.len() + self.kinds.len() + self.values.len()
    }
}

fn latin_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

/// A capital letter and a number, as in `P1`.
fn looks_like_a_node(word: &str) -> bool {
    let rest = word.strip_prefix(|c: char| c.is_ascii_uppercase()).unwrap_or_default();
    !rest.is_empty() && rest.chars().all(|c| c.is_ascii_digit())
}

/// The seconds for which play would wait, if there were no longest time.
fn seconds_to_read(text: &str, named: &Named) -> f64 {
    let han = text.chars().filter(|c| ('\u{4e00}'..='\u{9fff}').contains(c)).count();
    let words = text.split(|c: char| c.is_whitespace() || !c.is_ascii());
    let words = words.filter(|word| word.chars().any(|c| c.is_ascii_alphanumeric())).count();
    1.5 + 0.3 * words as f64 + 0.2 * han as f64 + 0.5 * named.count().min(4) as f64
}

/// All that the runs print up to a time.
fn told_until(sides: &[Played], at: Time) -> String {
    let mut told = String::new();
    for side in sides {
        let mut is_told = true;
        for line in side.player.timeline().lines() {
            let ms = line.split_whitespace().next().and_then(|word| word.parse::<f64>().ok());
            if let Some(ms) = ms
                && !line.starts_with("         ")
            {
                is_told = ms * 1_000.0 <= at.us() as f64 + 0.5;
            }
            if is_told {
                told.push_str(line);
                told.push('\n');
            }
        }
    }
    told
}

/// What is wrong with the notes of a story beside the runs that it is about.
fn faults_of(story: &Story, sides: &[Played]) -> Vec<String> {
    let cast = Cast::of(sides);
    let mut wrong = Vec::new();
    let (mut before, mut was_question) = (0, false);
    // A lesson also stops to explain a sign, and to ask before something happens.
    let is_lesson = story.has_predictions();
    let words_max = if is_lesson { LESSON_WORDS_MAX } else { WORDS_MAX };
    for note in &story.notes {
        let mut complain = |text: &str, what: String| wrong.push(format!("“{text}”: {what}"));
        let happened: u32 = sides.iter().map(|side| side.player.events_until(note.at)).sum();
        if happened == before && !was_question && !is_lesson {
            complain(&note.text.en, String::from("nothing has happened since the note before"));
        }
        let told = told_until(sides, note.at);
        let [english, chinese] = LANGS.map(|lang| Named::in_text(note.text.get(lang), &cast));
        if english != chinese {
            complain(&note.text.en, format!("names {english:?}, in Chinese {chinese:?}"));
        }
        for (lang, named) in LANGS.into_iter().zip([&english, &chinese]) {
            let text = note.text.get(lang);
            for node in named.nodes.difference(&cast.nodes) {
                complain(text, format!("there is no node {node}"));
            }
            let unsent = named.kinds.iter().filter(|kind| !told.contains(&format!(" {kind} ")));
            let unknown = named.values.iter().filter(|value| !told.contains(value.as_str()));
            for word in unsent.chain(unknown) {
                complain(text, format!("{word} has not occurred by then"));
            }
            let seconds = seconds_to_read(text, named);
            if seconds > SECONDS_MAX {
                complain(text, format!("takes {seconds:.1} s to read"));
            }
        }
        if note.text.en.split_whitespace().count() > words_max {
            complain(&note.text.en, format!("has more than {words_max} words"));
        }
        before = happened;
        was_question = note.text.en.ends_with('?') && note.text.zh.ends_with('？');
    }
    wrong
}

/// What an answer says about chosen values, against what the observers have found.
fn wrongly_chosen(answer: &str, sides: &[Played]) -> bool {
    let findings = sides.iter().flat_map(|side| side.player.words().findings());
    let found: Vec<String> = findings.map(|(_, finding)| finding.en).collect();
    let is_chosen =
        |value: &str| found.iter().any(|one| one.contains(&format!("{value} is chosen")));
    let says_chosen = ["is", "was"].iter().any(|verb| {
        let parts: Vec<&str> = answer.split(&format!("” {verb} chosen")).collect();
        parts[..parts.len() - 1].iter().any(|part| {
            let value = part.rsplit('“').next().unwrap_or_default();
            !is_chosen(&format!("“{value}”"))
        })
    });
    says_chosen || answer.contains("nothing is chosen") && is_chosen("”")
}

/// The checks above, with notes that are wrong in one way each.
#[test]
fn wrong_notes_are_found() {
    let scenario: Scenario = runs::open("paxos.peace");
    let sides = runs::finished_sides(&scenario);
    let faults = |notes: &[(u64, &'static str, &'static str)]| {
        faults_of(&story(("", ""), ("", ""), ("", ""), notes), &sides)
    };
    assert_eq!(faults(&[(6, "P1 sends Prepare.", "P1 发送 Prepare。")]), Vec::<String>::new());
    assert_eq!(faults(&[(6, "Why?", "为什么？"), (6, "So.", "因此。")]), Vec::<String>::new());
    let long = "word ".repeat(60).leak();
    type Notes<'a> = &'a [(u64, &'static str, &'static str)];
    let wrong: [(Notes, &str); 7] = [
        (&[(6, "One.", "一。"), (6, "Two.", "二。")], "nothing has happened"),
        (&[(6, "P1 asks.", "P2 询问。")], "in Chinese"),
        (&[(6, "P7 asks.", "P7 询问。")], "no node P7"),
        (&[(6, "P1 sends Accept.", "P1 发送 Accept。")], "Accept has not occurred"),
        (&[(6, "“green” wins.", "“green” 胜出。")], "green has not occurred"),
        (&[(6, long, "长。")], "to read"),
        (&[(6, long, "长。")], "words"),
    ];
    for (notes, expected) in wrong {
        let found = faults(notes);
        assert!(found.iter().any(|fault| fault.contains(expected)), "{expected}: {found:?}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn notes_tell_what_has_just_happened_and_can_be_read() {
        let mut wrong = Vec::new();
        for entry in catalog::entries() {
            let scenario = (entry.make)();
            let found = faults_of(&scenario.story, &runs::finished_sides(&scenario));
            wrong.extend(found.into_iter().map(|fault| format!("{}: {fault}", entry.id)));
            let last = scenario.story.notes.last().expect("a note");
            assert!(last.at <= scenario.until, "{}: the run ends before the last note", entry.id);
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    /// An answer is checked as a note at the end of the run that the experiment makes.
    #[test]
    fn answers_tell_what_the_experiments_have_shown() {
        let mut wrong = Vec::new();
        for entry in catalog::entries().filter(|entry| !entry.answer.en.is_empty()) {
            let experiment = entry.lesson.experiment.expect("a question to answer");
            let mut scenario = (entry.make)();
            (experiment.change)(&mut scenario);
            let sides = runs::finished_sides(&scenario);
            let StaticText { en, zh } = entry.answer;
            let answer =
                StoryNote::new(scenario.until, LocalizedText::new(en, zh), Author::BuiltIn);
            let found = faults_of(&Story { notes: vec![answer], ..Story::default() }, &sides);
            wrong.extend(found.into_iter().map(|fault| format!("{}: {fault}", entry.id)));
            // Only its observer says what is chosen.
            if entry.protocol == "paxos" && wrongly_chosen(en, &sides) {
                wrong.push(format!("{}: “{en}” is wrong", entry.id));
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
