//! Assigns each of a handler's explanations to its event. One that follows a forced write waits for
//! it, as an effect does, so a crash can't leave the claim of a step that the node never took.

use crate::event::EventKind;
use crate::protocol::{Explanation, NodeId, Protocol};

#[derive(Clone, Debug)]
pub(crate) struct Explanations<P: Protocol> {
    waiting: Vec<(NodeId, Explanation<P::Note>)>,
    /// Those of the latest event.
    pub due: Vec<P::Note>,
}

impl<P: Protocol> Explanations<P> {
    pub fn new() -> Explanations<P> {
        Explanations { waiting: Vec::new(), due: Vec::new() }
    }

    pub fn add(&mut self, node: NodeId, explanations: Vec<Explanation<P::Note>>) {
        for explanation in explanations {
            self.waiting.push((node, explanation));
        }
    }

    /// Finds the explanations that are due in an event.
    pub fn follow(&mut self, event: &EventKind<P>) {
        self.due.clear();
        self.waiting.retain_mut(|(owner, explanation)| {
            match *event {
                EventKind::Crashed { node, .. } if node == *owner => return false,
                EventKind::Synced { node, forced: true } if node == *owner => {
                    explanation.forced_writes -= 1;
                }
                _ => {}
            }
            if explanation.forced_writes == 0 {
                self.due.push(explanation.note.clone());
            }
            explanation.forced_writes > 0
        });
    }
}
