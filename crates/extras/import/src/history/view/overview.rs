//! The data for a picture of an imported history: the density of operations over time, and the
//! operations around the first violation.

use std::ops::Range;

use crate::history::read::{History, Place};
use crate::history::view::proof::{Proof, answer};
use crate::history::view::{ImportedHistory, Key};

/// The length of a close-up, as a percentage of the time that its proof covers.
const SPAN_PERCENT: u64 = 120;
/// How far a close-up reaches back if its proof has no steps, in multiples of the proof's length.
const BEFORE: u64 = 12;

/// The part of a history around an illegal response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CloseUp {
    /// The interval shown, in the unit of [`ImportedHistory::time`].
    pub span: Range<u64>,
    /// The lanes with the key's operations in that interval, those that the proof involves first.
    pub lanes: Vec<Lane>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// The [`lane`](crate::history::read::Operation::lane) of its operations.
    pub number: u32,
    pub is_of_proof: bool,
    pub operations: Vec<usize>,
}

impl ImportedHistory {
    /// Returns a place's position on the time axis: nanoseconds if the file has times, otherwise
    /// its line, or its index among all events if those share lines.
    pub fn time(&self, place: Place) -> u64 {
        match (place.time_ns, self.has_times) {
            (Some(ns), true) => ns,
            // Made-up invocations all come first. Each is drawn just before its response.
            _ if self.source().lacks_invocations => {
                let is_response = place.event as usize >= self.history.operations.len();
                let number = self.source().places.number_of(place).map(i64::unsigned_abs);
                2 * number.unwrap_or(place.line.into()).min(u32::MAX.into())
                    + u64::from(is_response)
            }
            _ if *self.axis.has_lines.get_or_init(|| has_lines(&self.history)) => place.line.into(),
            _ => place.event.into(),
        }
    }

    /// Returns each operation's interval from invocation to response. Without a response it ends at
    /// `u64::MAX`.
    pub fn spans(&self) -> &[Range<u64>] {
        let span = |one| {
            let ended = answer(one).map_or(u64::MAX, |end| self.time(end));
            self.time(one.asked)..ended
        };
        self.axis.spans.get_or_init(|| self.history.operations.iter().map(span).collect())
    }

    /// Returns the interval that covers all invocations and responses.
    pub fn span(&self) -> Range<u64> {
        let whole = || {
            let ends = self.spans().iter().flat_map(|span| [span.start, span.end]);
            let times = ends.filter(|time| *time < u64::MAX);
            times.clone().min().unwrap_or(0)..times.max().unwrap_or(0)
        };
        self.axis.span.get_or_init(whole).clone()
    }

    /// Returns the interval in which to draw an operation. One without a response gets a fiftieth
    /// of the history's length.
    pub fn span_of(&self, operation: usize) -> Range<u64> {
        let operation = &self.history.operations[operation];
        let asked = self.time(operation.asked);
        let whole = self.span();
        let open = || (asked + (whole.end - whole.start) / 50).min(whole.end);
        asked..answer(operation).map_or_else(open, |place| self.time(place)).max(asked)
    }

    /// Returns a histogram of a key's invocations over `bins` equal parts of the history's span.
    pub fn density(&self, key: &Key, bins: usize) -> Vec<u32> {
        let span = self.span();
        let length = u128::from(span.end - span.start) + 1;
        let mut density = vec![0; bins];
        for operation in &key.operations {
            let asked = self.time(self.history.operations[*operation].asked);
            let passed = u128::from(asked.saturating_sub(span.start));
            if let Some(bin) = density.get_mut((passed * bins as u128 / length) as usize) {
                *bin += 1;
            }
        }
        density
    }

    /// Returns the interval that covers a proof's operations, with a margin.
    pub fn span_around(&self, proof: &Proof) -> Range<u64> {
        let operation = &self.history.operations[proof.operation];
        let end = self.time(answer(operation).unwrap_or(operation.asked));
        let begins = proof.operations.iter().map(|at| &self.history.operations[*at]);
        let begin = begins.map(|one| self.time(one.asked)).min().unwrap_or(end).min(end);
        let margin = (end - begin) / 100 * (SPAN_PERCENT - 100) / 2;
        // Without steps that prove it, one looks for the reason in what was before.
        let before = if proof.steps.is_empty() { BEFORE * (end - begin) } else { margin };
        begin.saturating_sub(before)..end.saturating_add(margin.max(1))
    }

    /// Returns the operations of a key around its first illegal response, if it has one.
    pub fn close_up(&self, key: &Key) -> Option<CloseUp> {
        let proof = key.standing.proof()?;
        let operations = &self.history.operations;
        let span = self.span_around(proof);
        let mut lanes: Vec<Lane> = Vec::new();
        for at in key.operations.iter().copied() {
            let operation = &operations[at];
            let ended = answer(operation).map_or(u64::MAX, |end| self.time(end));
            if self.time(operation.asked) >= span.end || ended < span.start {
                continue;
            }
            let number = operation.lane;
            let lane = match lanes.iter().position(|lane| lane.number == number) {
                Some(lane) => lane,
                None => {
                    lanes.push(Lane { number, is_of_proof: false, operations: Vec::new() });
                    lanes.len() - 1
                }
            };
            lanes[lane].operations.push(at);
            lanes[lane].is_of_proof |= proof.operations.contains(&at);
        }
        lanes.sort_by_key(|lane| (!lane.is_of_proof, lane.number));
        Some(CloseUp { span, lanes })
    }
}

/// Whether every invocation and response has a line of its own, in order.
fn has_lines(history: &History) -> bool {
    let asked = history.operations.iter().map(|one| one.asked);
    let places = asked.chain(history.operations.iter().filter_map(answer));
    let mut places: Vec<(u32, u32)> = places.map(|place| (place.event, place.line)).collect();
    places.sort_by_key(|(event, _)| *event);
    places.array_windows().all(|[a, b]| a.1 < b.1)
}
