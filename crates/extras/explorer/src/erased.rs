//! A type-erased model, so that a strategy is compiled once for all models.

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::sync::Arc;

use splitbrain_sim::fingerprint;

use crate::model::{Model, Property};

#[derive(Clone)]
pub(crate) struct Erased(Rc<dyn DynModel>);

/// A type-erased state. Searches identify states by fingerprint, so equality and hashing use only
/// that.
#[derive(Clone)]
pub(crate) struct State {
    value: Rc<dyn Any>,
    fingerprint: u64,
}

type Action = Rc<dyn Any>;

impl Erased {
    pub(crate) fn new<M: Model + 'static>(model: M) -> Erased {
        Erased(Rc::new(Typed(model)))
    }
}

impl State {
    fn new(value: impl Hash + 'static) -> State {
        State { fingerprint: fingerprint::of(&value), value: Rc::new(value) }
    }
}

impl PartialEq for State {
    fn eq(&self, other: &State) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl Eq for State {}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.fingerprint.hash(hasher);
    }
}

impl Model for Erased {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        self.0.initial()
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.0.actions(state, out);
    }

    fn next(&self, state: &State, action: &Action) -> Option<State> {
        self.0.next(state, action)
    }

    fn properties(&self) -> Vec<Property<Erased>> {
        self.0.properties()
    }

    fn describe(&self, action: &Action) -> String {
        self.describe_run(std::slice::from_ref(action)).concat()
    }

    fn describe_run(&self, steps: &[Action]) -> Vec<String> {
        self.0.describe_run(steps)
    }

    fn error(&self) -> Option<&str> {
        self.0.error()
    }

    fn heap_bytes(&self, state: &State) -> usize {
        self.0.heap_bytes(state)
    }

    fn representative(&self, state: &State) -> State {
        self.0.representative(state)
    }
}

/// [`Model`] as a trait object.
trait DynModel: Any {
    fn initial(&self) -> Vec<State>;
    fn actions(&self, state: &State, out: &mut Vec<Action>);
    fn next(&self, state: &State, action: &Action) -> Option<State>;
    fn properties(&self) -> Vec<Property<Erased>>;
    fn describe_run(&self, steps: &[Action]) -> Vec<String>;
    fn error(&self) -> Option<&str>;
    fn heap_bytes(&self, state: &State) -> usize;
    fn representative(&self, state: &State) -> State;
}

struct Typed<M>(M);

// Plain loops: an iterator chain would be instantiated for each model.
impl<M: Model + 'static> DynModel for Typed<M> {
    fn initial(&self) -> Vec<State> {
        let mut states = Vec::new();
        for state in self.0.initial() {
            states.push(State::new(state));
        }
        states
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let mut actions = Vec::new();
        self.0.actions(typed(&*state.value), &mut actions);
        for action in actions {
            out.push(Rc::new(action));
        }
    }

    fn next(&self, state: &State, action: &Action) -> Option<State> {
        self.0.next(typed(&*state.value), typed(&**action)).map(State::new)
    }

    fn properties(&self) -> Vec<Property<Erased>> {
        let mut properties = Vec::new();
        for Property { name, expectation, holds } in self.0.properties() {
            let holds = Arc::new(move |model: &Erased, state: &State| {
                holds(&typed::<Self>(&*model.0).0, typed(&*state.value))
            });
            properties.push(Property { name, expectation, holds });
        }
        properties
    }

    fn describe_run(&self, steps: &[Action]) -> Vec<String> {
        let mut actions = Vec::new();
        for step in steps {
            actions.push(typed::<M::Action>(&**step).clone());
        }
        self.0.describe_run(&actions)
    }

    fn error(&self) -> Option<&str> {
        self.0.error()
    }

    fn heap_bytes(&self, state: &State) -> usize {
        size_of::<M::State>() + self.0.heap_bytes(typed(&*state.value))
    }

    fn representative(&self, state: &State) -> State {
        State::new(self.0.representative(typed(&*state.value)))
    }
}

fn typed<T: 'static>(value: &dyn Any) -> &T {
    value.downcast_ref().expect("a value of the model that made it")
}
