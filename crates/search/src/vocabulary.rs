//! Turns words into terms by `data/vocabulary.txt`: one term for all spellings, synonyms and
//! translations of a concept, and none for stop words.

use std::collections::{BTreeMap, BTreeSet};

use crate::keywords::content_lines;
use crate::words::{is_chinese, stem, words};

/// The first file is generated from `search.synonyms` in each `protocol.toml`.
const VOCABULARY: [&str; 2] = [
    include_str!(concat!(env!("OUT_DIR"), "/synonyms.txt")),
    include_str!("../data/vocabulary.txt"),
];

/// The synonyms, weak terms and stop words of `data/vocabulary.txt`.
#[derive(Default)]
pub struct Vocabulary {
    /// The rules by their first stem. The longest comes first, so that it wins.
    rules: BTreeMap<String, Vec<Rule>>,
    /// Groups of near synonyms.
    near: Vec<Vec<String>>,
    weak: BTreeSet<String>,
    /// Every word and phrase that stands for a term, as it is written.
    pub spellings: Vec<&'static str>,
}

/// Replaces a sequence of stems with canonical terms.
struct Rule {
    stems: Vec<String>,
    /// Empty for a stop word.
    terms: Vec<String>,
}

impl Vocabulary {
    pub fn new() -> Vocabulary {
        let mut vocabulary = Vocabulary::default();
        let mut section = "";
        for line in VOCABULARY.into_iter().flat_map(content_lines) {
            match (section, line.split_once(": ")) {
                _ if line.starts_with('[') => section = line,
                ("[same]", Some((terms, spellings))) => {
                    for spelling in spellings.split(", ") {
                        vocabulary.add(spelling, stems(terms));
                    }
                    vocabulary.spellings.extend(spellings.split(", "));
                }
                ("[near]", _) => vocabulary.near.push(stems(line)),
                ("[weak]", _) => vocabulary.weak.extend(stems(line)),
                _ => line.split(", ").for_each(|stop| vocabulary.add(stop, Vec::new())),
            }
        }
        vocabulary
    }

    fn add(&mut self, spelling: &str, terms: Vec<String>) {
        let stems = stems(spelling);
        let Some(first) = stems.first() else { return };
        let rules = self.rules.entry(first.clone()).or_default();
        let place = rules.partition_point(|rule| rule.stems.len() >= stems.len());
        rules.insert(place, Rule { stems, terms });
    }

    pub fn terms(&self, text: &str) -> Vec<String> {
        self.fold(stems(text))
    }

    /// Turns stems into terms by applying the longest rule at each position. Adjacent Chinese
    /// characters that no rule covers become one term.
    pub fn fold(&self, mut stems: Vec<String>) -> Vec<String> {
        let mut terms: Vec<String> = Vec::new();
        let mut at = 0;
        let mut in_chinese = false;
        while let Some(first) = stems.get(at) {
            let mut rules = self.rules.get(first).into_iter().flatten();
            if let Some(rule) = rules.find(|rule| stems[at..].starts_with(&rule.stems)) {
                terms.extend_from_slice(&rule.terms);
                at += rule.stems.len();
                in_chinese = false;
                continue;
            }
            let stem = std::mem::take(&mut stems[at]);
            let continues = in_chinese && is_chinese(&stem);
            at += 1;
            in_chinese = is_chinese(&stem);
            match terms.last_mut() {
                Some(last) if continues => last.push_str(&stem),
                _ => terms.push(stem),
            }
        }
        terms
    }

    /// Returns the near synonyms of a term.
    pub fn near<'a>(&'a self, term: &'a str) -> impl Iterator<Item = &'a str> {
        let groups = self.near.iter().filter(move |group| group.iter().any(|one| one == term));
        groups.flatten().map(String::as_str).filter(move |other| *other != term)
    }

    /// Whether a term says little on its own, as a single Chinese character does.
    pub fn is_weak(&self, term: &str) -> bool {
        self.weak.contains(term) || term.chars().count() == 1
    }
}

pub fn stems(text: &str) -> Vec<String> {
    words(text).iter().map(|word| stem(word)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_and_translations_give_the_same_terms() {
        let vocabulary = Vocabulary::new();
        for spellings in [
            "prevote|pre-vote|Pre Vote|预投票",
            "2PC|two-phase commit|two phase commits|2-phase commit|两阶段提交",
            "R+W>N|r + w > n|NWR",
            "no-op|noop|NO OP|空操作",
            "what if the master dies?|primary crash|主节点挂了怎么办",
        ] {
            let terms: Vec<_> = spellings.split('|').map(|text| vocabulary.terms(text)).collect();
            assert!(!terms[0].is_empty() && terms.iter().all(|one| *one == terms[0]), "{terms:?}");
        }
    }

    /// Stemming can make two entries collide, and the second would be ignored.
    #[test]
    fn no_spelling_has_two_meanings() {
        let mut collisions = Vec::new();
        for rules in Vocabulary::new().rules.values() {
            for (at, rule) in rules.iter().enumerate() {
                let collides =
                    |other: &Rule| other.stems == rule.stems && other.terms != rule.terms;
                collisions.extend(rules[..at].iter().any(collides).then(|| rule.stems.join(" ")));
            }
        }
        assert!(collisions.is_empty(), "{collisions:?}");
    }
}
