//! Protocols and settings by their titles, which a text may write in place of their keys.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_catalog::hints::{is_title, titles};
use splitbrain_scenario::text::Diagnostic;

/// The shortest beginning of a word in a title for which that title is suggested.
const BEGINNING_MIN: usize = 3;

/// A key, and its title in words. The title may be empty.
pub(crate) type Titled<'a> = (&'a str, LocalizedText);

/// The protocols and topics that the first line can name.
pub(crate) fn protocols() -> Vec<Titled<'static>> {
    titles().map(|(id, title)| (id, LocalizedText::same(title))).collect()
}

/// The key whose title a word spells.
pub(crate) fn key_titled<'a>(word: &str, known: &[Titled<'a>]) -> Option<&'a str> {
    known.iter().find(|(_, title)| is_title(word, &title.en)).map(|(key, _)| *key)
}

/// The first key whose title has a word that begins with each part of `word`: `sync` finds
/// “Synchronous replication”.
pub(crate) fn key_described<'a>(word: &str, known: &[Titled<'a>]) -> Option<&'a str> {
    let wanted = parts(word);
    if wanted.concat().len() < BEGINNING_MIN {
        return None;
    }
    let describes = |title: &str| {
        let words = parts(title);
        wanted.iter().all(|part| words.iter().any(|word| word.starts_with(part)))
    };
    known.iter().find(|(_, title)| describes(&title.en)).map(|(key, _)| *key)
}

fn parts(text: &str) -> Vec<String> {
    let parts = text.split(|letter: char| !letter.is_alphanumeric());
    parts.filter(|part| !part.is_empty()).map(str::to_lowercase).collect()
}

/// Adds to an error the key that was probably `meant`, or else all keys, with their titles.
pub(crate) fn with_choices(error: Diagnostic, meant: Option<&str>, known: &[Titled]) -> Diagnostic {
    let Some(meant) = meant else {
        return error.and(localized!("Use one of: {}.", "可用的有：{}。", listed(known)));
    };
    match known.iter().find(|(key, title)| *key == meant && adds_to(key, title)) {
        Some((_, title)) => {
            let asked =
                localized!("Did you mean “{meant}” ({})?", "是否想写“{meant}”（{}）？", title);
            Diagnostic { replacement: Some(meant.to_string()), ..error.and(asked) }
        }
        None => error.suggesting(meant),
    }
}

/// The keys, each with its title.
pub(crate) fn listed(known: &[Titled]) -> LocalizedText {
    let all = known.iter().map(|(key, title)| beside(key, title));
    all.reduce(|list, next| localized!("{}, {}", "{}、{}", list, next)).unwrap_or_default()
}

fn adds_to(key: &str, title: &LocalizedText) -> bool {
    !title.is_empty() && !is_title(key, &title.en)
}

fn beside(key: &str, title: &LocalizedText) -> LocalizedText {
    if adds_to(key, title) {
        localized!("{key} ({})", "{key}（{}）", title)
    } else {
        LocalizedText::same(key)
    }
}
