//! Operations on texts: sentences, lists and patterns with gaps. Those that fit a text into a
//! sentence look at the kind of its characters, and never at its words.

use crate::lang::{Lang, LocalizedText, StaticText};

/// The text with a capital first letter. Only ASCII changes: our own texts begin with nothing
/// else, and Unicode's case tables would add to the page's downloads.
pub fn capitalised(text: &str) -> String {
    let mut text = text.to_string();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// The text as a sentence: with a full stop unless it is a question, and in English with a capital.
pub fn sentence(text: &str, lang: Lang) -> String {
    let mut sentence = if lang == Lang::En { capitalised(text) } else { text.to_string() };
    if !text.ends_with(['?', '？']) {
        sentence.push(if lang == Lang::En { '.' } else { '。' });
    }
    sentence
}

/// A sentence in either language without its full stop.
pub fn without_full_stop(sentence: &str) -> &str {
    sentence.trim_end_matches(['.', '。'])
}

/// The space that Chinese has before a text that begins with a Latin letter or a digit.
pub fn space_before(text: &str) -> &'static str {
    if text.starts_with(|first: char| first.is_ascii()) { " " } else { "" }
}

/// The space that Chinese has after a text that ends with a Latin letter or a digit.
pub fn space_after(text: &str) -> &'static str {
    if text.ends_with(|last: char| last.is_ascii()) { " " } else { "" }
}

/// The Chinese brackets for a text: square ones if it ends with round ones.
pub fn brackets_around(text: &str) -> (char, char) {
    if text.ends_with('）') { ('［', '］') } else { ('（', '）') }
}

/// Whether a name would run into an English sentence, because it is not one capitalized word.
pub fn needs_quotes(name: &str) -> bool {
    name.contains(' ') || name.starts_with(|first: char| first.is_ascii_lowercase())
}

/// The texts with the separator between them, in both languages.
pub fn joined(texts: Vec<LocalizedText>, separator: StaticText) -> LocalizedText {
    let mut texts = texts.into_iter();
    let mut joined = texts.next().unwrap_or_default();
    for text in texts {
        joined.en.extend([separator.en, &text.en]);
        joined.zh.extend([separator.zh, &text.zh]);
    }
    joined
}

/// What stands in `text` for each `{}` of the pattern; `None` if it does not match.
pub fn gaps<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let mut parts = pattern.split("{}").peekable();
    let mut rest = text.strip_prefix(parts.next()?)?;
    let mut gaps = Vec::new();
    while let Some(part) = parts.next() {
        let (gap, after) = match parts.peek() {
            Some(_) => rest.split_once(part)?,
            None => (rest.strip_suffix(part)?, ""),
        };
        gaps.push(gap);
        rest = after;
    }
    rest.is_empty().then_some(gaps)
}

/// The pattern with one of `gaps` in place of each `{}`, and with nothing once they run out.
pub fn filled(pattern: &str, gaps: &[&str]) -> String {
    let mut parts = pattern.split("{}");
    let mut text = parts.next().unwrap_or_default().to_string();
    for (index, part) in parts.enumerate() {
        text.push_str(gaps.get(index).unwrap_or(&""));
        text.push_str(part);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_has_one_closing_mark() {
        assert_eq!(sentence("no such node", Lang::En), "No such node.");
        assert_eq!(sentence("did you mean A1?", Lang::En), "Did you mean A1?");
        assert_eq!(sentence("“x” is unknown", Lang::En), "“x” is unknown.");
        assert_eq!(sentence("timer=2 已用完", Lang::Zh), "timer=2 已用完。");
    }

    #[test]
    fn gaps_are_found_and_filled() {
        assert_eq!(gaps("{} of {}", "12 of 30"), Some(vec!["12", "30"]));
        assert_eq!([gaps("{} keys", "3 keys more"), gaps("idle", "idle now")], [None, None]);
        assert_eq!(filled("{}/{}", &["12", "30"]), "12/30");
        assert_eq!(filled("{} and {}.", &["a"]), "a and .");
    }
}
