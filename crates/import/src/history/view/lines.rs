//! Lines of the file that an imported history comes from.

use std::collections::BTreeSet;

use crate::history::read::{End, Operation, Place};
use crate::history::view::ImportedHistory;
use crate::history::view::proof::answer;

/// A question or an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at: Place,
    pub operation: usize,
    pub process: String,
    /// As Jepsen writes it.
    pub text: String,
}

/// The questions and answers around the one at a place, so many on each side.
pub fn lines_around(judged: &ImportedHistory, event: u32, count: u32) -> Vec<Line> {
    let range = event.saturating_sub(count)..=event.saturating_add(count);
    let mut lines = Vec::new();
    for (at, operation) in judged.history.operations.iter().enumerate() {
        if operation.asked.event > *range.end() {
            break;
        }
        let places = [(operation.asked, true)].into_iter();
        let places = places.chain(answer(operation).map(|place| (place, false)));
        for (place, is_question) in places.filter(|(place, _)| range.contains(&place.event)) {
            let (process, text) = (operation.process.clone(), text(operation, is_question));
            lines.push(Line { at: place, operation: at, process, text });
        }
    }
    lines.sort_by_key(|line| line.at.event);
    lines
}

fn text(operation: &Operation, is_question: bool) -> String {
    let kind = match operation.end {
        _ if is_question => "invoke",
        End::Ok(_) => "ok",
        End::Failed(_) | End::Unknown => "fail",
    };
    let value = if is_question { &operation.input } else { &operation.output };
    let value = match &operation.key {
        Some(key) => format!("[{key} {value}]"),
        None => value.to_string(),
    };
    format!(":{kind} :{} {value}", operation.function)
}

/// The lines of the file that tell of these operations, without the brackets around all of them: a
/// file of its own.
pub fn lines_of_file(text: &str, judged: &ImportedHistory, operations: &[usize]) -> String {
    let operations = operations.iter().map(|at| &judged.history.operations[*at]);
    let places = operations.flat_map(|one| [Some(one.asked), answer(one)]).flatten();
    let wanted: BTreeSet<usize> = places.map(|place| place.line as usize).collect();
    let last = wanted.last().copied().unwrap_or(0);
    let mut lines = String::new();
    for (number, line) in text.lines().take(last).enumerate() {
        if wanted.contains(&(number + 1)) {
            let line = line.trim().trim_end_matches(',');
            let line = line.strip_prefix(['[', '(']).unwrap_or(line);
            let is_whole = line.matches(']').count() <= line.matches('[').count();
            let line = if is_whole { line } else { line.strip_suffix(']').unwrap_or(line) };
            lines.push_str(line);
            lines.push('\n');
        }
    }
    lines
}
