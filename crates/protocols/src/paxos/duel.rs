//! Notices dueling proposers, whose ballots keep preempting each other (Paxos Made Simple, §2.4).

use litemap::LiteMap;
use splitbrain_sim::protocol::{NodeId, Observation};
use splitbrain_sim::world_view::WorldView;

use crate::paxos::observer::{Finding, Who};
use crate::paxos::proposer::Phase;
use crate::paxos::{Paxos, State};

/// Two proposers duel once each has been preempted so often. Once or twice is ordinary contention.
const PREEMPTIONS_MIN: u32 = 3;

/// The preemptions of a timed run in which no value is chosen yet.
#[derive(Clone, Default)]
pub(super) struct Duel {
    proposers: LiteMap<NodeId, Preempted>,
    is_reported: bool,
}

#[derive(Clone, Default)]
struct Preempted {
    times: u32,
    is_backing_off: bool,
}

impl Duel {
    /// Counts the preemption in an event, and returns the explanation when the duel first shows.
    pub fn follow(
        &mut self,
        paxos: &Paxos,
        world: &dyn WorldView<Paxos>,
    ) -> Option<Observation<Finding>> {
        // The explorer has no clock, and no readers.
        let node = NodeId(world.changed().next()?);
        if self.is_reported || world.clock_us(node).is_none() {
            return None;
        }
        let State::Proposer(proposer) = world.node(node).state? else { return None };

        let known = self.proposers.entry(node).or_default();
        let is_backing_off = proposer.phase == Phase::BackingOff;
        known.times += u32::from(is_backing_off && !known.is_backing_off);
        known.is_backing_off = is_backing_off;

        let mut rivals = self.proposers.iter().filter(|(_, it)| it.times >= PREEMPTIONS_MIN);
        let [one, other] = [rivals.next()?, rivals.next()?].map(|(id, _)| Who::of(paxos, *id));
        self.is_reported = true;
        Some(Observation::explanation(Finding::Duel(one, other)))
    }
}
