//! Runs Stateright's checker on our models, so that both checkers explore the same states.

use splitbrain::explorer::model::{Expectation, Model, Property};
use stateright::Checker;

use crate::measured::Measured;

struct Adapter<M: Model> {
    model: M,
    invariants: Vec<Property<M>>,
}

impl<M: Model> stateright::Model for Adapter<M> {
    type State = M::State;
    /// The state that the step leads to, because Stateright compares actions and ours can't be.
    type Action = M::State;

    fn init_states(&self) -> Vec<M::State> {
        self.model.initial()
    }

    fn actions(&self, state: &M::State, successors: &mut Vec<M::State>) {
        let mut actions = Vec::new();
        self.model.actions(state, &mut actions);
        successors.extend(actions.iter().filter_map(|action| self.model.next(state, action)));
    }

    fn next_state(&self, _: &M::State, successor: M::State) -> Option<M::State> {
        Some(successor)
    }

    fn properties(&self) -> Vec<stateright::Property<Self>> {
        vec![stateright::Property::always("invariants", |adapter: &Self, state| {
            adapter.invariants.iter().all(|invariant| (invariant.holds)(&adapter.model, state))
        })]
    }
}

/// Explores a model breadth first on one thread, and checks its invariants.
pub fn stateright<M>(model: M) -> Measured
where
    M: Model + Send + Sync + 'static,
    M::State: Send + Sync,
{
    let mut invariants = model.properties();
    invariants.retain(|property| property.expectation == Expectation::Always);
    let checker = stateright::Model::checker(Adapter { model, invariants });
    Measured::of("stateright", || checker.threads(1).spawn_bfs().join().unique_state_count() as u64)
}
