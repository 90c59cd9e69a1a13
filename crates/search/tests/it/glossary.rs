//! Which words link to the glossary.

use std::assert_matches;
use std::collections::BTreeMap;
use std::fs;

use splitbrain_base::lang::Lang;
use splitbrain_search::glossary::{anchor_of, definition, mentions};

use crate::markdown::{Section, sections};
use crate::{ids, search};

fn linked(text: &str, lang: Lang) -> Vec<(&str, &str)> {
    mentions(text, lang).into_iter().map(|it| (&text[it.bytes], it.anchor)).collect()
}

fn glossary(lang: Lang) -> String {
    let folder = if lang == Lang::Zh { "zh/" } else { "" };
    let path = format!("{}/../../docs/{folder}glossary.md", env!("CARGO_MANIFEST_DIR"));
    fs::read_to_string(path).expect("the glossary")
}

fn terms(lang: Lang) -> Vec<Section> {
    sections(&glossary(lang)).into_iter().filter(|section| section.level == 3).collect()
}

/// It reads the file without the build's parser, so that the two can't lose the same words.
#[test]
fn every_definition_is_the_whole_text_of_its_term() {
    let letters = |text: &str| String::from_iter(text.chars().filter(|it| it.is_alphanumeric()));
    for (lang, see) in [(Lang::En, "See ["), (Lang::Zh, "参见")] {
        let page = glossary(lang);
        let entries = Vec::from_iter(page.split("\n### ").skip(1));
        assert_eq!(entries.len(), terms(lang).len());

        for entry in entries {
            let (heading, body) = entry.split_once('\n').expect("a body");
            let anchor = heading.split('"').nth(1).expect("an anchor");
            let body = body.split_once("-->").map_or(body, |(_, text)| text);
            let (text, _) = body.rsplit_once(see).expect(anchor);
            let mut parts = text.split("](");
            let mut written = parts.next().unwrap_or_default().to_string();
            written.extend(parts.map(|after| after.split_once(')').expect("a link's end").1));

            let [_, shown] = definition(anchor, lang).expect(anchor);
            assert_eq!(letters(shown), letters(&written), "{anchor}");
            assert!(shown.trim_end_matches(['”', ')', '）']).ends_with(['.', '。']), "{shown}");
        }
    }
}

#[test]
fn only_the_first_mention_of_the_longest_form_is_linked() {
    let text = "Sloppy quorums need not overlap: a sloppy quorum is not a quorum, like any quorum.";
    let expected = [("Sloppy quorums", "sloppy-quorum"), ("quorum", "quorum")];
    assert_eq!(linked(text, Lang::En), expected);
    assert_eq!(mentions(text, Lang::En)[1].bytes.start, 58);
}

#[test]
fn everyday_words_and_parts_of_words_are_not_linked() {
    let text =
        "In the long term, view the log. I promise to release the cap on quorumless leases2.";
    assert_eq!(linked(text, Lang::En), []);
}

#[test]
fn chinese_needs_no_spaces() {
    let expected = [("选举超时", "election-timeout"), ("PreVote", "prevote")];
    assert_eq!(linked("S1 选举超时后先发起PreVote，再次选举超时。", Lang::Zh), expected);
}

#[test]
fn a_title_is_linked_only_if_all_of_it_is_a_term() {
    assert_eq!(anchor_of("Agreement", Lang::En), Some("agreement"));
    assert_eq!(anchor_of("election safety", Lang::En), Some("election-safety"));
    assert_eq!(anchor_of("线性一致性", Lang::Zh), Some("linearizability"));
    assert_eq!(anchor_of("Wait for a quorum", Lang::En), None);
    assert_eq!(anchor_of("", Lang::En), None);
}

#[test]
fn mentions_are_whole_characters_in_any_text() {
    let pieces = ["", "s", "quorum", "é", "脑", "脑裂", "🙂", "\0", "<b>", "İ", " "];
    for (a, b) in pieces.iter().flat_map(|a| pieces.iter().map(move |b| (a, b))) {
        let text = format!("{a}{b}{a}");
        for mention in [Lang::En, Lang::Zh].into_iter().flat_map(|lang| mentions(&text, lang)) {
            let word = text.get(mention.bytes);
            assert_matches!(word, Some("quorum" | "quorums" | "脑裂"), "{word:?} in {text}");
        }
    }
}

#[test]
fn every_title_and_form_leads_to_its_own_term_in_both_languages() {
    let anchors = |lang| terms(lang).into_iter().map(|term| term.anchor).collect::<Vec<_>>();
    assert_eq!(anchors(Lang::En), anchors(Lang::Zh));
    assert!(anchors(Lang::En).len() >= 80);
    for lang in [Lang::En, Lang::Zh] {
        let mut owners = BTreeMap::new();
        for Section { title, anchor, forms, .. } in terms(lang) {
            assert_eq!(anchor_of(&title, lang), Some(anchor.as_str()));
            for form in forms.unwrap_or(title).split(", ").filter(|form| !form.is_empty()) {
                assert_eq!(linked(form, lang), [(form, anchor.as_str())]);
                assert_eq!(owners.insert(form.to_string(), anchor.clone()), None, "{form}");
            }
        }
    }
}

#[test]
fn the_search_finds_a_definition_after_the_story() {
    for query in ["split vote", "hinted handoff", "防护令牌"] {
        let found = ids(&search(query));
        let place = found.iter().position(|id| id.starts_with("glossary#"));
        assert_matches!(place, Some(1..8), "{query}: {found:?}");
    }
    assert!(ids(&search("quorum definition"))[..3].contains(&"glossary#quorum"));
}
