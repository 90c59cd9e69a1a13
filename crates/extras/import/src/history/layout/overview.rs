//! The overview of a history, with a row per key: a histogram of its operations over time, and the
//! point of its first violation.

use splitbrain_layout::Rect;

use crate::history::layout::TimeAxis;
use crate::history::view::{ImportedHistory, Status};

pub const ROW: f64 = 17.0;
/// The height of the header above the rows, in px.
pub const HEAD: f64 = 24.0;
/// The width of a histogram bin, in px.
const BIN: f64 = 4.0;
/// With more keys than this, only those that did not pass and the `BUSIEST` others are shown.
const KEYS_MAX: usize = 60;
const BUSIEST: usize = 20;

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The index of the key in the history.
    pub key: usize,
    pub top: f64,
    /// The histogram's bars up to the violating response; `unjudged` has those after it.
    pub judged: Vec<Rect>,
    pub unjudged: Vec<Rect>,
    /// The x coordinate of the violating response.
    pub broken_at: Option<f64>,
}

/// The indices of the keys to show, and the number of keys left out.
pub fn shown_keys(judged: &ImportedHistory) -> (Vec<usize>, usize) {
    let all = judged.keys.len();
    if all <= KEYS_MAX {
        return ((0..all).collect(), 0);
    }
    let (held, mut shown): (Vec<usize>, Vec<usize>) =
        (0..all).partition(|at| judged.keys[*at].standing == Status::Holds);
    let mut busiest = held;
    busiest.sort_by_key(|at| std::cmp::Reverse(judged.keys[*at].operations.len()));
    busiest.truncate(BUSIEST);
    busiest.sort_unstable();
    shown.extend(busiest);
    let left_out = all - shown.len();
    (shown, left_out)
}

pub fn rows(judged: &ImportedHistory, keys: &[usize], axis: &TimeAxis) -> Vec<Row> {
    let bins = ((axis.right - axis.left) / BIN).max(1.0) as usize;
    let densities: Vec<Vec<u32>> =
        keys.iter().map(|key| judged.density(&judged.keys[*key], bins)).collect();
    let most = densities.iter().flatten().max().copied().unwrap_or(0).max(1);
    let rows = keys.iter().zip(densities).enumerate().map(|(at, (key, density))| {
        let top = HEAD + at as f64 * ROW;
        let until = judged.holds_until(&judged.keys[*key]);
        let broken_at = until.map(|place| axis.x(judged.time(place)));
        let (mut before, mut behind) = (Vec::new(), Vec::new());
        for (bin, count) in density.iter().enumerate().filter(|(_, count)| **count > 0) {
            let height = 2.0 + (ROW - 6.0) * f64::from(*count) / f64::from(most);
            let left = axis.left + bin as f64 * BIN;
            let rect = Rect::new(left, top + ROW - 2.0 - height, BIN - 1.0, height);
            let is_behind = broken_at.is_some_and(|broken| left > broken);
            if is_behind { behind.push(rect) } else { before.push(rect) }
        }
        Row { key: *key, top, judged: before, unjudged: behind, broken_at }
    });
    rows.collect()
}
