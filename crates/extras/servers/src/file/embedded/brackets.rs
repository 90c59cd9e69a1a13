//! Finds the items between the brackets around a list.

use std::ops::Range;

use crate::file::words::Word;

/// The most words before and after a list in which its brackets are looked for.
const REACH: usize = 200;

/// A pair of brackets of any kind.
pub struct Brackets {
    pub opening: char,
    /// The indices of the words of each item. Commas separate the items.
    pub items: Vec<Range<usize>>,
}

/// The innermost brackets around the words from `first` to `last`.
pub fn around(words: &[Word], first: usize, last: usize) -> Option<Brackets> {
    // Each open bracket, with the first word of each of its items.
    let mut open: Vec<(char, Vec<usize>)> = Vec::new();
    let (start, end) = (first.saturating_sub(REACH), words.len().min(last + REACH));
    for (at, word) in (start..).zip(&words[start..end]) {
        for sign in word.gap.chars() {
            if "[({".contains(sign) {
                open.push((sign, vec![at]));
            } else if let (',', Some((_, starts))) = (sign, open.last_mut()) {
                starts.push(at);
            } else if "])}".contains(sign)
                && let Some((opening, starts)) = open.pop()
                && starts[0] <= first
                && at > last
            {
                return Some(Brackets::new(opening, starts, at));
            }
        }
    }
    // Brackets that close after the last word are in no gap.
    let (opening, starts) = open.into_iter().rfind(|(_, starts)| starts[0] <= first)?;
    Some(Brackets::new(opening, starts, end))
}

impl Brackets {
    fn new(opening: char, mut starts: Vec<usize>, end: usize) -> Brackets {
        starts.push(end);
        starts.dedup();
        Brackets {
            opening,
            items: starts.array_windows().map(|&[start, end]| start..end).collect(),
        }
    }
}
