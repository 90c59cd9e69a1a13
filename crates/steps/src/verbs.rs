//! The verbs that a protocol declares for waits, as in `wait until R1 commits`.

use splitbrain_base::localized;
use splitbrain_protocols::view::event_phrases::event_phrases;
use splitbrain_scenario::script::OWN;
use splitbrain_scenario::text::{Diagnostic, Word, common_verbs, most_like, words};

use crate::names::bare_word;

/// The distinct verbs of a protocol.
pub fn verbs(protocol: &str) -> Vec<&'static str> {
    let mut verbs = Vec::from_iter(event_phrases(protocol).iter().map(|phrase| phrase.verb));
    verbs.dedup();
    verbs
}

/// Whether the words begin with a whole verb of the protocol.
pub fn is_declared(protocol: &str, typed: Word) -> bool {
    let given = significant_words(typed.text);
    verbs(protocol).iter().any(|verb| {
        let verb = significant_words(verb);
        verb.len() <= given.len() && agree(&verb, &given)
    })
}

/// Whether a word is the first of a verb, or is very like one.
pub fn is_like_verb(protocol: &str, typed: Word) -> bool {
    let all = verbs(protocol).into_iter().chain(common_verbs());
    most_like(typed.text, &Vec::from_iter(all.filter_map(|verb| words(verb).next()))).is_some()
}

/// Fails unless the words begin with a whole verb of the protocol. A script has its notes instead.
pub fn check(protocol: &str, typed: Word) -> Result<(), Diagnostic> {
    if protocol == OWN || is_declared(protocol, typed) {
        return Ok(());
    }
    let (mut known, given) = (verbs(protocol), significant_words(typed.text));
    known.extend(common_verbs());
    let verb = typed.first();
    let lack = localized!("There is no event “{typed}”.", "没有“{typed}”这个事件。");
    // A suggestion replaces one word, so it can't be a longer verb that begins with that word.
    if given.len() > 1 && known.iter().any(|it| it.split(' ').next() == Some(verb.text)) {
        return Err(typed.error(lack).listing(&known));
    }
    Err(verb.error(lack).among(verb.text, &known))
}

/// Whether the typed words are the first words of an event's spelling.
pub fn names(typed: &str, spelling: &str) -> bool {
    let (given, spelled) = (significant_words(typed), significant_words(spelling));
    (1..=spelled.len()).contains(&given.len()) && agree(&spelled, &given)
}

/// The words in lower case, without an article after the verb. Mostly, `a` is a node or a value.
fn significant_words(text: &str) -> Vec<String> {
    let mut all = Vec::from_iter(words(text).map(bare_word));
    let is_article = |word: &str| word == "the" || word == "a" && all[0].starts_with("become");
    if all.len() > 2 && is_article(&all[1]) {
        all.remove(1);
    }
    all
}

/// Whether two phrases have the same words as far as both go. The typed verb may be a plural.
fn agree(spelled: &[String], given: &[String]) -> bool {
    let (verb, typed) = (&spelled[0], &given[0]);
    let is_plural = matches!(verb.strip_prefix(typed.as_str()), Some("s" | "es"))
        || matches!((verb.as_str(), typed.as_str()), ("is", "are") | ("denies", "deny"));
    (verb == typed || is_plural)
        && spelled.iter().zip(given).skip(1).all(|(one, other)| one == other)
}
