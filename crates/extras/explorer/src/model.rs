//! Models: transition systems with properties.

use std::hash::Hash;
use std::sync::Arc;

/// A transition system. The value of `Self` is its configuration, including sizes and broken rules.
pub trait Model: Clone {
    /// A state of the system. The search identifies it by a 64-bit hash.
    type State: Clone + Eq + Hash;
    /// The label of a transition.
    type Action: Clone;

    /// Returns the initial states.
    fn initial(&self) -> Vec<Self::State>;
    /// Appends every action that is possible in `state`, in a fixed order.
    fn actions(&self, state: &Self::State, out: &mut Vec<Self::Action>);
    /// The state after the action; `None` if the action is not a step after all.
    fn next(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State>;
    /// Returns the properties to check.
    fn properties(&self) -> Vec<Property<Self>>;
    /// Describes a step of a counterexample.
    fn describe(&self, action: &Self::Action) -> String;

    /// Describes the steps of a run from its initial state, for models in which the name of a step
    /// depends on those before it.
    fn describe_run(&self, steps: &[Self::Action]) -> Vec<String> {
        steps.iter().map(|step| self.describe(step)).collect()
    }

    /// Why the model can't be explored, if it can't. A search of it then ends at once, with
    /// [`SearchStatus::InvalidModel`](crate::SearchStatus::InvalidModel).
    fn error(&self) -> Option<&str> {
        None
    }

    /// The memory that a state uses on the heap, roughly. Only used for limits on memory.
    fn heap_bytes(&self, _state: &Self::State) -> usize {
        0
    }

    /// Whether nodes of the model are interchangeable and [`Model::representative`] is defined.
    const SYMMETRIC: bool = false;

    /// Returns the same state for all states that differ only by a permutation of nodes. Properties
    /// must not distinguish such states.
    fn representative(&self, state: &Self::State) -> Self::State {
        state.clone()
    }
}

type Holds<M> = Arc<dyn Fn(&M, &<M as Model>::State) -> bool + Send + Sync>;

/// A condition on states, and when it should hold.
#[derive(Clone)]
pub struct Property<M: Model> {
    /// The name under which findings are reported.
    pub name: &'static str,
    /// When the condition should hold.
    pub expectation: Expectation,
    /// The condition.
    pub holds: Holds<M>,
}

/// When a condition should hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expectation {
    /// The condition holds in every reachable state.
    Always,
    /// The condition holds in at least one reachable state.
    Sometimes,
    /// The condition holds at some point of every run, finite or infinite. Stuttering steps, which
    /// change nothing, do not count.
    Eventually,
}

impl<M: Model> Property<M> {
    /// Declares an invariant: the condition holds in every reachable state.
    pub fn always(
        name: &'static str,
        holds: impl Fn(&M, &M::State) -> bool + Send + Sync + 'static,
    ) -> Property<M> {
        Property { name, expectation: Expectation::Always, holds: Arc::new(holds) }
    }

    /// Declares that some reachable state satisfies the condition.
    pub fn sometimes(
        name: &'static str,
        holds: impl Fn(&M, &M::State) -> bool + Send + Sync + 'static,
    ) -> Property<M> {
        Property { name, expectation: Expectation::Sometimes, holds: Arc::new(holds) }
    }

    /// Declares a liveness property: every run reaches a state that satisfies the condition.
    pub fn eventually(
        name: &'static str,
        holds: impl Fn(&M, &M::State) -> bool + Send + Sync + 'static,
    ) -> Property<M> {
        Property { name, expectation: Expectation::Eventually, holds: Arc::new(holds) }
    }
}
