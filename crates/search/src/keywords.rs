//! Reads the keywords of entries, and the subjects that Splitbrain does not cover.

use std::collections::BTreeMap;

use splitbrain_base::lang::StaticText;

use crate::entry::{Entry, Kind};

/// The first file is generated from `keywords` in the stories and in `protocol.toml`.
const KEYWORDS: [&str; 2] = [
    include_str!(concat!(env!("OUT_DIR"), "/keywords.txt")),
    include_str!("../data/other_keywords.txt"),
];
const NOT_COVERED: &str = include_str!("../data/not_covered.txt");
/// The ids under which all entries of a kind have keywords.
const KINDS: [(Kind, &str); 2] = [(Kind::Sandbox, "sandbox"), (Kind::Challenge, "challenge")];

pub struct Keyword {
    pub text: &'static str,
    /// The keyword's rank among the entry's main subjects; `None` for a secondary keyword.
    pub subject: Option<usize>,
}

/// The lines of keywords for each entry's id, one line per language.
pub struct Keywords(BTreeMap<&'static str, Vec<&'static str>>);

/// A subject that people search for and Splitbrain does not simulate.
pub struct Gap {
    pub name: StaticText,
    pub spellings: Vec<&'static str>,
    /// The ids of the entries that come closest.
    pub related: Vec<&'static str>,
}

impl Keywords {
    pub fn new() -> Keywords {
        Keywords(KEYWORDS.into_iter().flat_map(blocks).collect())
    }

    /// Returns an entry's own keywords, then those of its kind.
    pub fn of(&self, entry: &Entry) -> Vec<Keyword> {
        let mut keywords = self.of_id(entry.id);
        for (_, id) in KINDS.iter().filter(|(kind, _)| *kind == entry.kind) {
            keywords.extend(self.of_id(id));
        }
        keywords
    }

    pub fn of_id(&self, id: &str) -> Vec<Keyword> {
        let mut keywords = Vec::new();
        for line in self.0.get(id).into_iter().flatten() {
            let (subjects, others) = line.split_once(" | ").unwrap_or((line, ""));
            let subjects = subjects.split(", ").enumerate();
            keywords.extend(subjects.map(|(at, text)| Keyword { text, subject: Some(at) }));
            keywords.extend(others.split(", ").map(|text| Keyword { text, subject: None }));
        }
        keywords
    }
}

/// Returns the subjects of `data/not_covered.txt`.
pub fn gaps() -> Vec<Gap> {
    let gap = |(names, lines): (&'static str, Vec<&'static str>)| {
        let name = names.split_once(" | ").map(|(en, zh)| StaticText::new(en, zh))?;
        let [spellings, related] = [lines.first()?, lines.get(1)?].map(|line| line.split(", "));
        Some(Gap { name, spellings: spellings.collect(), related: related.collect() })
    };
    blocks(NOT_COVERED).into_iter().filter_map(gap).collect()
}

/// Returns the lines of a data file that are neither empty nor comments.
pub fn content_lines(data: &str) -> impl Iterator<Item = &str> {
    data.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Parses a data file into blocks: an unindented line and the indented lines under it.
fn blocks(data: &str) -> Vec<(&str, Vec<&str>)> {
    let mut blocks: Vec<(&str, Vec<&str>)> = Vec::new();
    for line in content_lines(data) {
        match blocks.last_mut() {
            Some((_, lines)) if line.starts_with(' ') => lines.push(line.trim()),
            _ => blocks.push((line, Vec::new())),
        }
    }
    blocks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::entry::entries;

    #[test]
    fn every_story_has_keywords_in_both_languages() {
        let keywords = Keywords::new();
        let is_story = |kind| matches!(kind, Kind::Story | Kind::Challenge | Kind::Exercise);
        for story in entries().iter().filter(|entry| is_story(entry.kind)) {
            let lines = keywords.0.get(story.id).map_or(&[][..], Vec::as_slice);
            let is_whole = matches!(lines, [en, zh] if en.is_ascii() && !zh.is_ascii());
            assert!(is_whole, "{} needs `keywords.en` and `keywords.zh`", story.id);
        }
    }

    #[test]
    fn the_data_name_only_entries_that_exist() {
        let entries = entries();
        let related = gaps().into_iter().flat_map(|gap| gap.related);
        let mut ids: Vec<&str> = Keywords::new().0.into_keys().chain(related).collect();
        ids.retain(|id| KINDS.iter().all(|(_, kind)| kind != id));
        ids.retain(|id| entries.iter().all(|entry| entry.id != *id));
        assert!(ids.is_empty(), "{ids:?}");
        assert_eq!(gaps().len(), blocks(NOT_COVERED).len());
    }
}
