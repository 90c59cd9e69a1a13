//! The limits of one check of a level.

use crate::budget::Budget;

#[derive(Clone, Copy)]
pub struct Limits<'a> {
    /// The steps of the search for a version order.
    pub search: u64,
    /// Once a cycle is found, so many nodes are visited in search of a shorter one.
    pub cycle: usize,
    pub budget: &'a Budget<'a>,
}
