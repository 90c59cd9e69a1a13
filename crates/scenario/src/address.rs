//! The payload of a link, found in an address or in any text that was pasted.

use crate::link::repair::{carried_address, is_appended, is_of_links, sealed_link_in, unescape};

/// The payload of the link in a text. A link that the page made is found and repaired by its
/// checksum. One that was written by hand has none, and is taken as it is.
pub fn payload_of(text: &str) -> String {
    if let Some(payload) = sealed_link_in(text) {
        return payload;
    }
    // An address within the query of another one.
    let is_carried = text.contains("://") && text.contains("%23") && !text.contains('#');
    let text = if is_carried { unescape(&carried_address(text), b'%') } else { text.to_string() };
    let text = text.trim();
    payload_by_hand(link_by_hand(text).unwrap_or(text))
}

/// Whether a character ends a link in a text.
fn ends_link(character: char) -> bool {
    const ENDS: &str = "\"'<>`()[]{}|\\*…，。；：！？、“”‘’（）《》「」【】";
    !is_of_links(character) && (character.is_whitespace() || ENDS.contains(character))
}

/// The link in a sentence, in markup or in code: an address, the value of `run="…"`, or a word that
/// begins with `#`. `None` if there is none, or if it may go on behind what ends it.
fn link_by_hand(text: &str) -> Option<&str> {
    let mut words = Vec::new();
    let mut rest = text;
    while let Some(end) = rest.find(ends_link) {
        let (word, behind) = rest.split_at(end);
        rest = behind.trim_start_matches(ends_link);
        words.push((word, rest));
    }
    words.push((rest, ""));
    let is_address = |word: &str| {
        let fragment = word.split_once('#').map_or("", |(_, fragment)| fragment);
        word.contains("://")
            && (!fragment.is_empty() || word.contains("?s=") || word.contains("&s="))
    };
    let address = words.iter().position(|(word, _)| is_address(word));
    let attribute = || words.iter().position(|(word, _)| *word == "run=").map(|at| at + 1);
    let payload = || words.iter().position(|(word, _)| word.len() > 1 && word.starts_with('#'));
    let (word, behind) = words.get(address.or_else(attribute).or_else(payload)?)?;
    let is_whole = !goes_on(word, behind);
    is_whole.then(|| word.trim_end_matches(['.', ',', ';', ':', '!']))
}

/// Whether the text behind a link may be the rest of it.
fn goes_on(link: &str, behind: &str) -> bool {
    const JOINTS: [char; 5] = ['.', '?', '&', '=', '-'];
    // Chinese input methods write these in full width.
    let behind = behind.replace('＝', "=").replace('＆', "&");
    let mut words = behind.split(ends_link);
    let joined: String = behind.chars().filter(|character| is_of_links(*character)).collect();
    let has_checksum = |text: &str| text.starts_with("c=") || text.contains("?c=");
    // A link that the page made has a checksum, and its line may be wrapped within that key.
    if words.clone().any(has_checksum) || has_checksum(&joined) {
        return true;
    }
    let next = words.next().unwrap_or_default();
    let is_pair = next.split_once('=').is_some_and(|(_, value)| !value.is_empty());
    let is_item = link.contains('?') && next.starts_with(|first: char| first.is_ascii_digit());
    is_pair || is_item || next.starts_with(JOINTS) && !next.trim_matches(JOINTS).is_empty()
}

/// The payload of a link: behind the `#` of an address, or in its query as `s=`.
fn payload_by_hand(link: &str) -> String {
    let unescaped = |payload: &str| unescape(payload, b'%').replace("&amp;", "&");
    if let Some(payload) = link.strip_prefix('#') {
        return unescaped(payload);
    }
    let query = if link.contains("://") {
        let (before, fragment) = link.split_once('#').unwrap_or((link, ""));
        if !fragment.is_empty() {
            return unescaped(fragment);
        }
        before.split_once('?').map_or("", |(_, query)| query)
    } else {
        match link.strip_prefix('?') {
            Some(query) => query,
            None => return unescaped(link),
        }
    };
    let at = if query.starts_with("s=") { Some(0) } else { query.find("&s=").map(|at| at + 1) };
    let value = at.map_or("", |at| &query[at + "s=".len()..]);
    // Where the payload's own `?` was not escaped, neither was its `&`.
    unescaped(if value.contains('?') { value } else { value.split('&').next().unwrap_or_default() })
}

pub fn without_appended(payload: &str) -> &str {
    let mut payload = payload;
    while let Some(at) = payload.rfind(['&', '?']) {
        if !is_appended(payload[at + 1..].split('=').next().unwrap_or_default()) {
            break;
        }
        payload = &payload[..at];
    }
    payload
}
