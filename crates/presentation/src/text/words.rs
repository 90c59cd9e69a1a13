//! Grammar helpers: names, lists, capitals and full stops.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::prose::{capitalised, needs_quotes, space_before};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::localized;
use crate::player::ClusterInfo;

/// The most nodes that are listed in full.
const LISTED_MAX: usize = 5;

pub fn name(cluster: &ClusterInfo, node: NodeId) -> &str {
    cluster.nodes.get(node.index()).map_or("", |node| &node.name)
}

/// The names of nodes as in a sentence: `A1, A2 and A3`, or `A, B, C and 9 more`.
pub fn names(cluster: &ClusterInfo, nodes: &[NodeId]) -> LocalizedText {
    let names: Vec<&str> = nodes.iter().map(|node| name(cluster, *node)).collect();
    match names.as_slice() {
        [a, b, c, rest @ ..] if names.len() > LISTED_MAX => LocalizedText::new(
            format!("{a}, {b}, {c} and {} more", rest.len()),
            format!("{a}、{b}、{c} 等 {} 个节点", names.len()),
        ),
        [first @ .., last] if !first.is_empty() => {
            LocalizedText::new(format!("{} and {last}", first.join(", ")), names.join("、"))
        }
        _ => LocalizedText::same(names.concat()),
    }
}

/// The text with a capital first letter, unless it begins with a name from the run: `x = 1`,
/// `key1`, `votes.len`.
pub fn sentence_case(text: &str) -> String {
    let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
    let is_name = word.contains(|letter: char| letter.is_ascii_digit() || "=._(".contains(letter))
        || rest.starts_with('=');
    if is_name { text.to_string() } else { capitalised(text) }
}

/// The text with a capital and a full stop; empty if it is empty.
pub fn sentence(text: &LocalizedText) -> LocalizedText {
    if text.is_empty() {
        LocalizedText::default()
    } else {
        LocalizedText::new(sentence_case(&text.en) + ".", format!("{}。", text.zh))
    }
}

/// Two sentences in a row. Either may be empty.
pub fn joined(first: &LocalizedText, second: &LocalizedText) -> LocalizedText {
    let gap = if first.is_empty() || second.is_empty() { "" } else { " " };
    localized!("{}{gap}{}", "{}{}", first, second)
}

/// Sentences that lack their full stops, as one text.
pub fn paragraph(sentences: &[LocalizedText]) -> LocalizedText {
    sentences.iter().fold(LocalizedText::default(), |text, next| joined(&text, &sentence(next)))
}

/// A duration in whole milliseconds, rounded.
pub fn ms(us: u64) -> u64 {
    (us + 500) / 1_000
}

/// The millisecond in which a moment falls, as the timeline and the stage write it.
pub fn clock_ms(time: Time) -> u64 {
    time.us() / 1_000
}

/// For instance "At 528 ms: S1 commits entry 2."
pub fn at_time(time: Time, text: &LocalizedText) -> LocalizedText {
    let ms = clock_ms(time);
    localized!("At {ms} ms: {}", "{ms} ms 时，{}", text)
}

/// A property's name, in quotes if its words would run into the sentence.
pub fn property_name(cluster: &ClusterInfo, property: usize) -> LocalizedText {
    let text = cluster.properties[property].text;
    let name = LocalizedText::new(text.name(Lang::En), text.name(Lang::Zh));
    if needs_quotes(&name.en) { localized!("“{}”", "“{}”", name) } else { name }
}

/// That a property is violated, as a sentence without its full stop.
pub fn violated(cluster: &ClusterInfo, property: usize) -> LocalizedText {
    localized!("{} is violated", "违反了{}", spaced(&property_name(cluster, property)))
}

/// The text with a space before its Chinese, if that begins with Latin letters.
pub fn spaced(text: &LocalizedText) -> LocalizedText {
    let gap = space_before(&text.zh);
    localized!("{}", "{gap}{}", text)
}

#[cfg(test)]
mod tests {
    use super::sentence_case;

    #[test]
    fn keys_and_variables_keep_their_case() {
        for text in ["x = 1 was acknowledged", "x=1 is lost", "key1 is stored", "n.term is 2"] {
            assert_eq!(sentence_case(text), text);
        }
        assert_eq!(sentence_case("a client waits"), "A client waits");
        assert_eq!(sentence_case("“blue” is chosen"), "“blue” is chosen");
    }
}
