//! The proof that a response of an imported history is illegal: the operations that suffice to show
//! it, and sentences that name processes, times and lines of the file.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::search::Responses;
use splitbrain_judge::verdict::{Break, Reason};
use splitbrain_presentation::events::lanes::explanation::{OperationText, explain};

use crate::history::read::functions::{has_result, is_read};
use crate::history::read::keys::argument;
use crate::history::read::{End, Form, Operation, Place, Places};
use crate::history::view::ImportedHistory;

/// The most characters of a value in a sentence.
const VALUE_CHARS_MAX: usize = 40;
const BAR_CHARS_MAX: usize = 14;
/// The number of characters of a common prefix that are shown before the point where values differ.
const COMMON_CHARS: usize = 8;

/// The explanation of a violation. Operations are identified by their indices in the history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// The operation whose response is illegal.
    pub operation: usize,
    /// The precedences between operations that the proof relies on, each drawn as an arrow.
    pub steps: Vec<Step>,
    /// The operations that suffice to show the violation, in order of invocation.
    pub operations: Vec<usize>,
    #[serde(with = "bilingual")]
    pub sentences: Vec<LocalizedText>,
}

/// Serializes sentences as pairs of English and Chinese.
mod bilingual {
    use serde::{Deserialize, Deserializer, Serializer};
    use splitbrain_base::lang::LocalizedText;

    pub fn serialize<S: Serializer>(texts: &[LocalizedText], to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(texts.iter().map(|text| (&text.en, &text.zh)))
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<LocalizedText>, D::Error> {
        let pairs = Vec::<(String, String)>::deserialize(from)?;
        Ok(pairs.into_iter().map(|(en, zh)| LocalizedText { en, zh }).collect())
    }
}

/// A precedence between two operations: `answered` comes before `asked`. It is real-time order, or
/// for transactions a dependency.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub answered: usize,
    pub asked: usize,
}

/// Writes the proof of a violation, with the places of its operations as their files name them.
pub(super) struct ProofWriter<'a> {
    pub operations: &'a [Operation],
    pub chosen: &'a [usize],
    pub places: &'a Places,
}

impl ProofWriter<'_> {
    pub fn operation(&self, at: usize) -> &Operation {
        &self.operations[self.chosen[at]]
    }

    pub fn proof(&self, broken: &Break, answers: Option<Responses<String>>) -> Proof {
        let mut steps = Vec::new();
        let mut named = vec![broken.operation];
        match &broken.reason {
            Reason::BothBefore(both) => {
                for step in both {
                    named.extend(step.answered);
                    named.push(step.asked);
                    steps.extend(step.answered.map(|answered| Step {
                        answered: self.chosen[answered],
                        asked: self.chosen[step.asked],
                    }));
                }
            }
            Reason::Outdated { newer, known_by, shown_by } => {
                named.extend([newer, known_by]);
                named.extend(shown_by);
            }
            Reason::HeldBy(other) | Reason::FailedWrite(other) => named.push(*other),
            Reason::Circle(circle) => named.extend(circle),
            Reason::NeverWritten | Reason::NoOrder => {}
        }

        let mut operations: Vec<usize> = named.into_iter().map(|at| self.chosen[at]).collect();
        operations.sort_unstable();
        operations.dedup();

        let answers = answers.filter(|answers| !answers.some.is_empty());
        // Across keys, a value alone does not say which write or read is meant.
        let mut keys = self.chosen.iter().map(|at| &self.operations[*at].key);
        let has_keys = keys.any(|key| *key != self.operation(broken.operation).key);
        let text = |at| self.text(at, has_keys);

        let sentences = match (&broken.reason, answers) {
            // Arrows are numbered like the sentences, and the initial value has no arrow.
            (Reason::BothBefore([first, second]), _) if first.answered.is_none() => {
                let reason = Reason::BothBefore([*second, *first]);
                explain(broken.operation, &reason, &text)
            }
            (Reason::NoOrder, Some(answers)) => {
                vec![self.contrast_with_legal(broken.operation, answers)]
            }
            (Reason::NoOrder, None) if has_keys => vec![localized!(
                "{}, which fits no valid order of the operations.",
                "{}，这不符合任何合法的操作顺序。",
                access(text(broken.operation))
            )],
            (Reason::Circle(circle), _) => cycle(circle.iter().map(|at| access(text(*at)))),
            _ => explain(broken.operation, &broken.reason, &text),
        };
        Proof { operation: self.chosen[broken.operation], steps, operations, sentences }
    }

    fn text(&self, at: usize, names_key: bool) -> OperationText {
        let operation = self.operation(at);
        let value = shorten(&value_of(operation).to_string(), 0);
        let when = |place| when_in(self.places, place);
        OperationText {
            who: who(operation),
            value: match &operation.key {
                Some(key) if names_key => format!("{} = {value}", shorten(&key.to_string(), 0)),
                _ => value,
            },
            is_read: is_read(&operation.function),
            asked: when(operation.asked),
            answered: answer(operation).map_or_default(when),
        }
    }

    /// Returns the sentence that contrasts an operation's response with the legal ones.
    fn contrast_with_legal(&self, at: usize, answers: Responses<String>) -> LocalizedText {
        let operation = self.operation(at);
        let when = self.text(at, false).answered;

        let observed = match (operation.function.as_str(), &operation.input) {
            ("cas", Form::List(pair)) if pair.len() == 2 => pair[0].to_string(),
            _ => operation.output.to_string(),
        };
        let common = common_chars(&observed, &answers.some);
        let observed = shorten(&observed, common);
        let did = match operation.function.as_str() {
            "cas" if operation.output == Form::Bool(false) => {
                localized!("failed to match {observed}", "与 {observed} 比较失败")
            }
            "cas" => localized!("matched {observed}", "与 {observed} 比较成功"),
            _ => localized!("received {observed}", "得到 {observed}"),
        };

        let others: Vec<String> =
            answers.some.iter().map(|answer| shorten(answer, common)).collect();
        let list = match others.split_last() {
            Some((last, [_, ..])) => format!("{} or {last}", others[..others.len() - 1].join(", ")),
            _ => others.concat(),
        };
        let who = who(operation);
        let list = LocalizedText::new(list, others.join("、"));

        if answers.are_all {
            return localized!(
                "{who} {} ({when}), but the value could only have been {}.",
                "{who} {}（{when}），但当时的值只可能是 {}。",
                did,
                list
            );
        }
        localized!(
            "{who} {} ({when}), but a valid value would be, for example, {}.",
            "{who} {}（{when}），但合法的值应是 {} 等。",
            did,
            list
        )
    }
}

/// Describes a read with the place of its response, or a write with that of its invocation.
fn access(OperationText { who, value, is_read, asked, answered }: OperationText) -> LocalizedText {
    if is_read {
        localized!("{who} read {value} ({answered})", "{who} 读到 {value}（{answered}）")
    } else {
        localized!("{who} wrote {value} ({asked})", "{who} 写入 {value}（{asked}）")
    }
}

/// A sentence that announces a cycle, and one for each of its operations.
fn cycle(accesses: impl Iterator<Item = LocalizedText>) -> Vec<LocalizedText> {
    let first = localized!(
        "These operations form a cycle, in which each must precede the next:",
        "这些操作构成一个环，每一个都必须先于下一个："
    );
    [first].into_iter().chain(accesses.map(|access| localized!("{}.", "{}。", access))).collect()
}

/// Formats the value that an operation wrote or read, cut to fit its bar in a picture.
pub fn value_text(operation: &Operation) -> String {
    cut(&value_of(operation).to_string())
}

/// What an operation wrote or found.
pub(super) fn value_of(operation: &Operation) -> &Form {
    match operation.function.as_str() {
        "delete" => &Form::Nil,
        function if has_result(function) => &operation.output,
        _ => argument(operation),
    }
}

/// Cuts a value that is too long for a bar.
pub fn cut(text: &str) -> String {
    match text.char_indices().nth(BAR_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

/// Returns the label of an operation's bar, such as `→3` for a read and `←3` for a write.
pub(crate) fn bar_text(operation: &Operation) -> String {
    let value = value_text(operation);
    match operation.function.as_str() {
        "acquire" | "release" | "delete" | "transfer" | "inc" | "dec" => operation.function.clone(),
        "add" => format!("+{value}"),
        "cas" => format!("⇄{value}"),
        function if has_result(function) => format!("→{value}"),
        _ => format!("←{value}"),
    }
}

/// Names an operation's response, as in `the response on line 7 (process 2, read 3)`.
pub fn describe(judged: &ImportedHistory, operation: usize) -> LocalizedText {
    let operation = &judged.history.operations[operation];
    let place = judged.source().places.name(answer(operation).unwrap_or(operation.asked));
    let has_reads = operation.function == "txn" && operation.output != Form::Nil;
    let value = if has_reads { &operation.output } else { value_of(operation) };
    let who = who(operation);
    let function = &operation.function;
    let value = shorten(&value.to_string(), 0);
    localized!(
        "the response on {} ({who}, {function} {value})",
        "{}的响应（{who}，{function} {value}）",
        place
    )
}

pub(super) fn who(operation: &Operation) -> String {
    format!("process {}", operation.process)
}

/// Returns the place of an operation's response; `None` if its outcome is unknown.
pub fn answer(operation: &Operation) -> Option<Place> {
    match operation.end {
        End::Ok(at) | End::Failed(at) => Some(at),
        End::Unknown => None,
    }
}

/// Formats a place as its time, if it has one, and its line.
pub fn when(place: Place) -> String {
    when_in(&Places::default(), place)
}

pub(super) fn when_in(places: &Places, place: Place) -> String {
    let name = places.name(place).en;
    match place.time_ns {
        Some(ns) => format!("{}, {name}", seconds(ns)),
        None => name,
    }
}

pub fn seconds(ns: u64) -> String {
    if (1..1_000_000).contains(&ns) {
        return format!("{ns} ns");
    }
    let ms = ns / 1_000_000;
    format!("{}.{:03} s", ms / 1_000, ms % 1_000)
}

/// Returns the length, in characters, of the prefix that all of these texts share.
fn common_chars(observed: &str, others: &[String]) -> usize {
    let common = others.iter().map(|other| {
        observed.chars().zip(other.chars()).take_while(|(one, other)| one == other).count()
    });
    common.min().unwrap_or(0)
}

/// Shortens a long text. Most of its first `common` characters, which it shares with others, are
/// dropped so that the difference shows.
pub(super) fn shorten(text: &str, common: usize) -> String {
    if text.chars().count() <= VALUE_CHARS_MAX {
        return text.to_string();
    }
    let left_out = common.saturating_sub(COMMON_CHARS);
    let mut rest = text.chars().skip(left_out);
    let mut short = String::from(if left_out > 0 { "…" } else { "" });
    short.extend(rest.by_ref().take(VALUE_CHARS_MAX));
    if rest.next().is_some() {
        short.push('…');
    }
    short
}
