//! Suggests the name that was meant by an unknown one.

use std::fmt::Display;

use splitbrain_protocols::listing::{SETTING_VALUES, TITLES, successor};
use splitbrain_protocols::own::OwnProtocol;
use splitbrain_protocols::own::stories::sandboxes::TOPIC_TITLES;
use splitbrain_scenario::gallery::Gallery;
use splitbrain_scenario::names::unabbreviated;
use splitbrain_script::spelling::similar;

use crate::chunks::protocol_ids;
use crate::sandboxes::is_sandbox_name;

/// The name of the scenario that was probably meant by an unknown one.
pub fn meant(name: &str) -> Option<&'static str> {
    let protocols = crate::protocols();
    let entries = protocols.iter().flat_map(|info| info.gallery).copied().flatten();
    let ids = protocols.iter().map(|info| info.id).chain(entries.map(|entry| entry.id));
    // `kafka.acks` and `acks` are understandable guesses at `own.acks`.
    let (topic, story) = name.split_once('.').unwrap_or(("", name));
    let of_script = if topic.is_empty() || is_sandbox_name(topic) {
        crate::entry(&format!("{}.{story}", OwnProtocol::ID))
    } else {
        None
    };
    let ids = Vec::from_iter(ids);
    let completed = || ids.iter().copied().find(|id| !name.is_empty() && id.starts_with(name));
    let id = of_script.map(|entry| entry.id).or_else(|| similar(name, &ids)).or_else(completed)?;
    Some(successor(id).unwrap_or(id))
}

/// The name in links of each protocol and topic, with its English title. It needs no chunk.
pub fn titles() -> impl Iterator<Item = (&'static str, &'static str)> {
    let protocols = TITLES.iter().filter(|(id, _)| protocol_ids().any(|known| known == *id));
    protocols.chain(TOPIC_TITLES).copied()
}

/// The protocol and the setting that have this value, as in `lock kind=redlock`. It needs no chunk.
pub fn setting_with_value(value: &str) -> Option<&'static str> {
    SETTING_VALUES.lines().find(|line| {
        let (id, _) = line.split_once(' ').unwrap_or_default();
        let (_, own) = line.split_once('=').unwrap_or_default();
        is_title(value, own) && protocol_ids().any(|known| known == id)
    })
}

/// Whether a word spells a title, such as `consistent-hashing`. Only letters and digits count.
pub fn is_title(word: &str, title: &str) -> bool {
    let spelling = |text: &str| -> String {
        text.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
    };
    word.is_ascii() && !spelling(word).is_empty() && spelling(word) == spelling(title)
}

/// Whether a name is that of a protocol or a topic, alone or before that of a story. It needs no
/// chunk.
pub fn is_known_name(name: &str) -> bool {
    let name = unabbreviated(&name.to_ascii_lowercase());
    let id = name.split('.').next().unwrap_or_default();
    id == "sandbox"
        || is_sandbox_name(id)
        || protocol_ids().any(|known| known == id)
        || titles().any(|(_, title)| is_title(id, title))
}

/// The message of an error, and for an unknown name the one that was probably meant.
pub fn with_hint(error: &dyn Display, unknown: Option<&str>) -> String {
    match unknown.and_then(meant).filter(|meant| Some(*meant) != unknown) {
        Some(meant) => format!("{error}; did you mean \"{meant}\"?"),
        None => error.to_string(),
    }
}
