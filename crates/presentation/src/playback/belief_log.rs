//! Tracks what each node believes about the others through a run.

use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::cluster::membership::{Belief, BeliefChange};
use crate::views::MembershipView;

pub(super) struct BeliefLog {
    /// In order of their events.
    pub(super) changes: Vec<BeliefChange>,
    /// For each node after its latest event: the stamp of its beliefs, and the beliefs sorted by
    /// subject.
    latest: Vec<(Option<u64>, Beliefs)>,
}

type Beliefs = Vec<(NodeId, Belief)>;

impl BeliefLog {
    pub(super) fn new(nodes: u16) -> BeliefLog {
        BeliefLog { changes: Vec::new(), latest: (0..nodes).map(|_| (None, Vec::new())).collect() }
    }

    /// Records what an event did to the beliefs of its node; `state` is `None` while that is down.
    pub(super) fn watch<P: Protocol>(
        &mut self,
        view: &dyn MembershipView<P>,
        observer: NodeId,
        state: Option<&P::State>,
        event: u32,
    ) {
        let stamp = state.and_then(|state| view.beliefs_stamp(state));
        let (known_stamp, known) = &mut self.latest[observer.index()];
        if std::mem::replace(known_stamp, stamp) == stamp && stamp.is_some() {
            return;
        }
        let beliefs = state.map_or_default(|state| view.beliefs(observer, state));
        // Merges the two lists, in each of which a missing belief is the default.
        let mut old = known.iter().peekable();
        let mut new = beliefs.iter().peekable();
        while let Some(subject) =
            old.peek().into_iter().chain(new.peek()).map(|(subject, _)| *subject).min()
        {
            let [before, after] = [&mut old, &mut new].map(|list| {
                list.next_if(|(about, _)| *about == subject)
                    .map_or(Belief::default(), |(_, belief)| *belief)
            });
            if before != after {
                self.changes.push(BeliefChange { event, observer, subject, before, after });
            }
        }
        *known = beliefs;
    }

    /// Keeps what happened in the first `count` events.
    pub(super) fn truncate(&mut self, count: u32) {
        self.latest.iter_mut().for_each(|(stamp, _)| *stamp = None);
        while let Some(undone) = self.changes.pop_if(|change| change.event >= count) {
            let (_, beliefs) = &mut self.latest[undone.observer.index()];
            match beliefs.binary_search_by_key(&undone.subject, |(subject, _)| *subject) {
                Ok(index) => beliefs[index].1 = undone.before,
                Err(index) => beliefs.insert(index, (undone.subject, undone.before)),
            }
        }
    }
}
