//! Why no order explains an answer of an imported history: the operations that suffice to see it,
//! and sentences that name processes, times and lines of the file.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::search::Responses;
use splitbrain_judge::verdict::{Break, Reason};
use splitbrain_presentation::lanes::explanation::{OperationText, explain};

use crate::history::read::functions::{has_result, is_read};
use crate::history::read::keys::argument;
use crate::history::read::{End, Form, Operation, Place, Places};
use crate::history::view::ImportedHistory;

/// Longer values are cut.
const VALUE_CHARS_MAX: usize = 40;
const BAR_CHARS_MAX: usize = 14;
/// So much of what several values have in common is shown in front of their difference.
const COMMON_CHARS: usize = 8;

/// Operations are named by their places in the history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// The operation whose answer has no explanation.
    pub operation: usize,
    /// What was there before what: an arrow each.
    pub steps: Vec<Step>,
    /// The operations that suffice, in the order in which they were asked.
    pub operations: Vec<usize>,
    #[serde(with = "bilingual")]
    pub sentences: Vec<LocalizedText>,
}

/// Sentences travel as pairs of English and Chinese.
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

/// One operation had been answered when another one was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub answered: usize,
    pub asked: usize,
}

/// Explains violations among some operations of a history, which the judge numbers from 0.
pub struct Explainer<'a> {
    pub operations: &'a [Operation],
    pub chosen: &'a [usize],
}

/// The former name of [`Explainer`].
#[deprecated(note = "renamed to `Explainer`")]
pub type Teller<'a> = Explainer<'a>;

impl Explainer<'_> {
    /// `answers` could have been given instead of the one that has no explanation.
    pub fn proof(&self, broken: &Break, answers: Option<Responses<String>>) -> Proof {
        let Explainer { operations, chosen } = *self;
        Wording { operations, chosen, places: &Places::default() }.proof(broken, answers)
    }
}

/// An [`Explainer`] that knows how the places of its files are named.
pub(super) struct Wording<'a> {
    pub operations: &'a [Operation],
    pub chosen: &'a [usize],
    pub places: &'a Places,
}

impl Wording<'_> {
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
        let sentences = match (&broken.reason, answers) {
            // Arrows are numbered like the sentences, and the initial value has no arrow.
            (Reason::BothBefore([first, second]), _) if first.answered.is_none() => {
                let reason = Reason::BothBefore([*second, *first]);
                explain(broken.operation, &reason, &|at| self.text(at))
            }
            (Reason::NoOrder, Some(answers)) => vec![self.instead(broken.operation, answers)],
            _ => explain(broken.operation, &broken.reason, &|at| self.text(at)),
        };
        Proof { operation: self.chosen[broken.operation], steps, operations, sentences }
    }

    fn text(&self, at: usize) -> OperationText {
        let operation = self.operation(at);
        let when = |place| when_in(self.places, place);
        OperationText {
            who: who(operation),
            value: shorten(&value_of(operation).to_string(), 0),
            is_read: is_read(&operation.function),
            asked: when(operation.asked),
            answered: answer(operation).map(when).unwrap_or_default(),
        }
    }

    /// Says what could have been answered.
    fn instead(&self, at: usize, answers: Responses<String>) -> LocalizedText {
        let (operation, when) = (self.operation(at), self.text(at).answered);
        let told = match (operation.function.as_str(), &operation.input) {
            ("cas", Form::List(pair)) if pair.len() == 2 => pair[0].to_string(),
            _ => operation.output.to_string(),
        };
        let common = common_chars(&told, &answers.some);
        let told = shorten(&told, common);
        let (en, zh) = match operation.function.as_str() {
            "cas" if operation.output == Form::Bool(false) => {
                (format!("failed to match {told}"), format!("与 {told} 比较失败"))
            }
            "cas" => (format!("matched {told}"), format!("与 {told} 比较成功")),
            _ => (format!("received {told}"), format!("得到 {told}")),
        };
        let others: Vec<String> =
            answers.some.iter().map(|answer| shorten(answer, common)).collect();
        let list = match others.split_last() {
            Some((last, [_, ..])) => format!("{} or {last}", others[..others.len() - 1].join(", ")),
            _ => others.concat(),
        };
        let (who, list_zh) = (who(operation), others.join("、"));
        if answers.are_all {
            return localized!(
                "{who} {en} ({when}), but the value could only have been {list}.",
                "{who} {zh}（{when}），但当时的值只可能是 {list_zh}。"
            );
        }
        localized!(
            "{who} {en} ({when}), but a valid value would be, for example, {list}.",
            "{who} {zh}（{when}），但合法的值应是 {list_zh} 等。"
        )
    }
}

/// What an operation wrote or found, as far as there is room for it.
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

/// The text on a bar: an arrow to the data or from them, and the value.
pub fn bar_text(operation: &Operation) -> String {
    let value = value_text(operation);
    match operation.function.as_str() {
        "acquire" | "release" | "delete" | "transfer" | "inc" | "dec" => operation.function.clone(),
        "add" => format!("+{value}"),
        "cas" => format!("⇄{value}"),
        function if has_result(function) => format!("→{value}"),
        _ => format!("←{value}"),
    }
}

/// An answer with its line, as in `the answer in line 7 (process 2, read 3)`.
pub fn describe(judged: &ImportedHistory, operation: usize) -> LocalizedText {
    let operation = &judged.history.operations[operation];
    let place = judged.source().places.name(answer(operation).unwrap_or(operation.asked));
    let has_reads = operation.function == "txn" && operation.output != Form::Nil;
    let value = if has_reads { &operation.output } else { value_of(operation) };
    let (who, function) = (who(operation), &operation.function);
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

/// The place of an operation's answer.
pub fn answer(operation: &Operation) -> Option<Place> {
    match operation.end {
        End::Ok(at) | End::Failed(at) => Some(at),
        End::Unknown => None,
    }
}

/// The time, if the file has times, and the line.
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

/// How many characters all of these texts begin with.
fn common_chars(told: &str, others: &[String]) -> usize {
    let common = others.iter().map(|other| {
        told.chars().zip(other.chars()).take_while(|(one, other)| one == other).count()
    });
    common.min().unwrap_or(0)
}

/// Cuts a long text, and its beginning if that is common to others.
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
