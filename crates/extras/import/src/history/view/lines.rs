//! Lines of the file that an imported history comes from.

use std::collections::BTreeSet;

use crate::history::read::{End, Operation, Place};
use crate::history::view::ImportedHistory;
use crate::history::view::proof::answer;

/// An invocation or a response, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at: Place,
    pub operation: usize,
    pub process: String,
    /// The event in Jepsen's notation, such as `:ok :read 3`.
    pub text: String,
}

/// Returns the invocations and responses within `count` events of `event`, in order.
pub fn lines_around(judged: &ImportedHistory, event: u32, count: u32) -> Vec<Line> {
    let range = event.saturating_sub(count)..=event.saturating_add(count);
    let mut lines = Vec::new();
    for (at, operation) in judged.history.operations.iter().enumerate() {
        if operation.asked.event > *range.end() {
            break;
        }
        let places = [(operation.asked, true)].into_iter();
        let places = places.chain(answer(operation).map(|place| (place, false)));
        for (place, is_invocation) in places.filter(|(place, _)| range.contains(&place.event)) {
            let process = operation.process.clone();
            let text = text(operation, is_invocation);
            lines.push(Line { at: place, operation: at, process, text });
        }
    }
    lines.sort_by_key(|line| line.at.event);
    lines
}

fn text(operation: &Operation, is_invocation: bool) -> String {
    let kind = match operation.end {
        _ if is_invocation => "invoke",
        End::Ok(_) => "ok",
        End::Failed(_) | End::Unknown => "fail",
    };
    let value = if is_invocation { &operation.input } else { &operation.output };
    let value = match &operation.key {
        Some(key) => format!("[{key} {value}]"),
        None => value.to_string(),
    };
    format!(":{kind} :{} {value}", operation.function)
}

/// Extracts the lines with these operations' events, without the brackets of a list around them, so
/// that they form a history file of their own.
pub fn lines_of_file(text: &str, judged: &ImportedHistory, operations: &[usize]) -> String {
    let operations = operations.iter().map(|at| &judged.history.operations[*at]);
    let places = operations.flat_map(|one| [Some(one.asked), answer(one)]).flatten();
    let wanted: BTreeSet<usize> = places.map(|place| place.line as usize).collect();
    let last = wanted.last().copied().unwrap_or(0);
    let mut lines = String::new();
    for (number, line) in text.lines().take(last).enumerate() {
        if wanted.contains(&(number + 1)) {
            let line = line.trim().trim_end_matches(',');
            let line = line.trim_prefix(['[', '(']);
            let is_whole = line.matches(']').count() <= line.matches('[').count();
            let line = if is_whole { line } else { line.trim_suffix(']') };
            lines.push_str(line);
            lines.push('\n');
        }
    }
    lines
}
