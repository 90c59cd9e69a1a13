//! The strategies of the explorer, each in a file of its own.

pub mod breadth_first;
pub mod lasso;
pub mod liveness;
pub mod random_walk;
pub mod stop_when_holds;

use crate::growth::Growth;
use crate::model::{Model, Property};
use crate::settings::{Counts, Reductions, SearchStatus};

/// A strategy for exploring a model.
pub(super) trait Strategy<M: Model> {
    fn advance(&mut self, states: usize, threads: usize);
    fn model(&self) -> &M;
    fn properties(&self) -> &[Property<M>];
    fn status(&self) -> SearchStatus;
    fn counts(&self) -> Counts;
    fn run(&self, property: usize) -> Option<Vec<M::Action>>;
    fn loop_start(&self, _property: usize) -> Option<usize> {
        None
    }
    fn reductions(&self) -> Reductions {
        Reductions::default()
    }
    fn unused_budget(&self) -> Vec<&'static str> {
        Vec::new()
    }
    fn growth(&self) -> Option<Growth> {
        None
    }
    /// Whether the strategy checks properties that should hold eventually.
    fn checks_liveness(&self) -> bool {
        false
    }
}
