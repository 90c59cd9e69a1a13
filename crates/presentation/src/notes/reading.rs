//! Analyses the text of a note: its reading time, and the words that name nodes, messages or
//! values.
//!
//! No other module looks for names in a sentence. What it finds decides how a note is worded,
//! highlighted and timed, and never what happens in a run or what is claimed of it.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::text;
use splitbrain_scenario::writer_names::{ACCOUNTS, WriterNames};
use splitbrain_sim::protocol::NodeId;

use crate::player::ClusterInfo;

const SECONDS_MIN: f64 = 3.0;
const SECONDS_MAX: f64 = 15.0;
const NAMED_MAX: usize = 4;
/// A protocol name whose last word would otherwise be taken for the message `Commit`.
const PAXOS_COMMIT: &str = "Paxos Commit";
/// What may follow the name of a node, besides verbs that end in -s or -sn’t.
const AFTER_NAMES: [&str; 15] = [
    "and", "or", "can", "may", "must", "will", "had", "did", "alone", "then", "off", "to", "from",
    "again", "down",
];

/// The words after which a node's name can get “the” and its role.
const BEFORE_ROLES: [&str; 7] = ["Because", "because", "but", "from", "reach", "to", "while"];

/// A part of a note.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    pub text: String,
    pub names: Named,
}

/// What a part of a note names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Named {
    Nothing,
    Node(NodeId),
    /// An index into the cluster's kinds of messages.
    Message(u8),
    /// A value in “quotes”.
    Value,
}

/// Whether a character belongs to a word that is not Chinese. Digits of other scripts are left out:
/// their table would add to the first download.
fn is_in_word(letter: char) -> bool {
    // The prime ends the name of a twin.
    (letter.is_alphabetic() || letter.is_ascii_digit() || letter == '′') && !is_han(letter)
}

/// Estimates a note's reading time in seconds from its words, Chinese characters and named items.
pub fn seconds(text: &str, cluster: &ClusterInfo) -> f64 {
    let han = text.chars().filter(|letter| is_han(*letter)).count();
    let words = text.split(|letter: char| !is_in_word(letter));
    let words = words.filter(|word| !word.is_empty()).count();
    let mut named: Vec<Named> = spans(text, cluster).iter().map(|span| span.names).collect();
    named.retain(|names| *names != Named::Nothing);
    let named = named.len().min(NAMED_MAX);
    let seconds = 1.5 + 0.3 * words as f64 + 0.2 * han as f64 + 0.5 * named as f64;
    seconds.clamp(SECONDS_MIN, SECONDS_MAX)
}

pub(crate) fn is_han(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// The length in bytes of the first sentence, with its full stop. Quoted values don't end one.
pub fn lead_length(text: &str) -> usize {
    let mut is_quoted = false;
    let mut letters = text.char_indices();
    let end = letters.find(|(index, letter)| {
        is_quoted = *letter == '“' || is_quoted && *letter != '”';
        !is_quoted && (*letter == '。' || text[*index..].starts_with(". "))
    });
    end.map_or(text.len(), |(index, stop)| index + stop.len_utf8())
}

/// Splits a note into spans, marking the names of nodes and message kinds, and “quoted” values.
pub fn spans(text: &str, cluster: &ClusterInfo) -> Vec<Span> {
    spans_with(text, cluster, &WriterNames::NONE)
}

/// Like [`spans`], for a note that may also call nodes by a writer's names.
pub(crate) fn spans_with(text: &str, cluster: &ClusterInfo, writers: &WriterNames) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    let mut push = |text: &str, names: Named| match spans.last_mut() {
        Some(last) if names == Named::Nothing && last.names == Named::Nothing => {
            last.text.push_str(text);
        }
        _ => spans.push(Span { text: text.to_string(), names }),
    };
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        if let Some((node, length)) = leading_name(rest, cluster, writers) {
            push(&rest[..length], Named::Node(node));
            rest = &rest[length..];
            continue;
        }

        let length = match first {
            _ if rest.starts_with(PAXOS_COMMIT) => PAXOS_COMMIT.len(),
            '“' => rest.find('”').map_or(first.len_utf8(), |end| end + '”'.len_utf8()),
            _ if is_word(first) => rest.find(|letter| !is_word(letter)).unwrap_or(rest.len()),
            _ => first.len_utf8(),
        };
        let (part, after) = rest.split_at(length);
        let before = text[..text.len() - rest.len()].trim_end();
        let names = if first == '“' && part.ends_with('”') {
            Named::Value
        } else if part == "A" && is_article(after) || part == "No" && begins_sentence(before) {
            Named::Nothing
        } else {
            named(part, cluster)
        };
        push(part, names);
        rest = after;
    }
    spans
}

/// The node with the longest of a writer's names that a text begins with, and that name's length.
fn leading_name(text: &str, cluster: &ClusterInfo, names: &WriterNames) -> Option<(NodeId, usize)> {
    let mut longest = None;
    for (id, name) in names.pairs() {
        let Some(after) = text.strip_prefix(name.as_str()) else { continue };
        let twin = after.trim_start_matches('′');
        let (id, length) =
            ([id, &after[..after.len() - twin.len()]].concat(), text.len() - twin.len());
        let is_whole = !name.ends_with(is_word) || !twin.starts_with(is_word);
        if let Named::Node(node) = named(&id, cluster)
            && is_whole
            && longest.is_none_or(|(_, known)| known < length)
        {
            longest = Some((node, length));
        }
    }
    longest
}

/// Whether the word “A”, followed by the text `after`, is the article rather than a node's name. A
/// name is followed by a verb, a conjunction or a preposition.
fn is_article(after: &str) -> bool {
    let next = after.trim_start().split(|letter: char| !letter.is_ascii_lowercase()).next();
    let next = next.filter(|next| !next.is_empty() && after.starts_with(' '));
    let is_verb = |next: &str| next.ends_with('s') || next.ends_with("sn");
    next.is_some_and(|next| !is_verb(next) && !AFTER_NAMES.contains(&next))
}

/// Whether a sentence begins after `before`. There, “No” is seldom the message, as in "No fault".
fn begins_sentence(before: &str) -> bool {
    before.is_empty() || before.ends_with(['.', ':', '?'])
}

/// Whether a character is part of a word. `·` is, so that a ballot such as `1·P1` names no node.
fn is_word(letter: char) -> bool {
    is_in_word(letter) || letter == '·'
}

/// The node or kind of message whose exact name a word is.
fn named(word: &str, cluster: &ClusterInfo) -> Named {
    if let Some(node) = cluster.nodes.iter().find(|node| node.name == word) {
        return Named::Node(node.id);
    }
    let kind = cluster.message_kinds.iter().position(|kind| kind.name == word);
    kind.map_or(Named::Nothing, |kind| Named::Message(kind as u8))
}

/// The nodes that a note names, each once.
pub fn named_nodes(text: &str, cluster: &ClusterInfo) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for span in spans(text, cluster) {
        if let Named::Node(node) = span.names
            && !nodes.contains(&node)
        {
            nodes.push(node);
        }
    }
    nodes
}

/// The texts with each role before the first nodes that have it: `the coordinator C1`, `the
/// participants R1 and R2`. Where all nodes have one role, that says nothing.
pub fn with_roles<const N: usize>(
    mut texts: [LocalizedText; N],
    cluster: &ClusterInfo,
) -> [LocalizedText; N] {
    if cluster.nodes.array_windows().all(|[a, b]| a.role == b.role) {
        return texts;
    }
    let (mut in_english, mut in_chinese) = (Vec::new(), Vec::new());
    for text in &mut texts {
        text.en = introduce(&text.en, Lang::En, cluster, &mut in_english);
        text.zh = introduce(&text.zh, Lang::Zh, cluster, &mut in_chinese);
    }
    texts
}

/// Names the roles in a text that are not `known` yet, and adds them to those.
fn introduce(text: &str, lang: Lang, cluster: &ClusterInfo, known: &mut Vec<StaticText>) -> String {
    let role_of = |span: &Span| match span.names {
        Named::Node(node) => Some(cluster.nodes[node.index()].role),
        _ => None,
    };
    let spans = spans(text, cluster);
    let mut result = String::new();
    for (index, span) in spans.iter().enumerate() {
        if let Some(role) = role_of(span).filter(|role| !known.contains(role)) {
            known.push(role);
            let is_list = matches!(&spans[index + 1..], [gap, next, ..]
                if [", ", " and "].contains(&&*gap.text) && role_of(next) == Some(role));
            let (noun, s) = (role.en.to_ascii_lowercase(), if is_list { "s" } else { "" });
            let before = result.trim_end();
            if lang == Lang::Zh {
                result = format!("{before}{} ", role.zh);
            } else if before.is_empty() || before.ends_with('.') {
                result += &format!("The {noun}{s} ");
            } else if before.rsplit(' ').next().is_some_and(|it| BEFORE_ROLES.contains(&it)) {
                result += &format!("the {noun}{s} ");
            }
        }
        result += &span.text;
    }
    result
}

/// A sentence as part of another one: without its capital, unless it begins with a name.
pub fn as_clause(text: &LocalizedText) -> LocalizedText {
    let en = match text.en.split_once(' ') {
        Some((word @ ("The" | "There" | "All" | "On" | "As"), rest)) => {
            format!("{} {rest}", word.to_ascii_lowercase())
        }
        _ => text.en.clone(),
    };
    LocalizedText::new(en, &text.zh)
}

/// A text with names in place of accounts, in either language.
pub(crate) fn with_accounts(text: &str, names: &WriterNames) -> String {
    let mut named = String::new();
    let mut rest = text;
    // One pass, because a name may contain the word of another account.
    'text: while let Some(letter) = rest.chars().next() {
        for account in ACCOUNTS {
            let after = rest.strip_prefix(account.en).or(rest.strip_prefix(account.zh));
            if let Some((name, after)) = names.get(account.en).zip(after) {
                named += name;
                rest = after;
                continue 'text;
            }
        }
        named.push(letter);
        rest = &rest[letter.len_utf8()..];
    }
    named
}

/// A note's position for screen readers, such as "Note 5 of 6". `index` counts from 0.
pub fn position(index: usize, count: usize, lang: Lang) -> String {
    text!(lang, "Note {} of {count}", "第 {} 条，共 {count} 条", index + 1)
}

#[cfg(test)]
mod tests {
    use super::{is_article, lead_length};

    #[test]
    fn the_lead_is_the_first_sentence() {
        let lead = |text: &'static str| &text[..lead_length(text)];
        assert_eq!(lead("S1 waits 1.5 ms. It leads."), "S1 waits 1.5 ms.");
        assert_eq!(lead("N1 notes “a. b”. So does N2."), "N1 notes “a. b”.");
        assert_eq!(
            [lead("S1 崩溃。它丢失状态。"), lead("One"), lead("")],
            ["S1 崩溃。", "One", ""]
        );
    }

    #[test]
    fn the_article_is_no_node() {
        assert!([" new node takes over", " copy", " client asks"].into_iter().all(is_article));
        let names =
            [" asks B", " and B", " can see", " doesn’t know", " 删除", "", ", B and C", "."];
        assert!(!names.into_iter().any(is_article));
    }
}
