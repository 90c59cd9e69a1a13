//! Follows the first failure of a leader up to the election of its successor.

use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::World;

use crate::cluster::roles::{Quorum, RoleStyle};
use crate::measures::subject::{quorum_in, servers_in};
use crate::protocol_view::ProtocolView;

#[derive(Default)]
pub(super) struct Failover {
    /// The running leaders with their terms, in the order of their elections.
    leaders: Vec<(NodeId, u32)>,
    stage: Stage,
}

#[derive(Clone, Copy, Default)]
enum Stage {
    #[default]
    Calm,
    /// The leader failed at `at`. `back` is the time since which it is running and connected again,
    /// in its old term.
    Failed {
        at: Time,
        leader: (NodeId, u32),
        back: Option<Time>,
    },
    Replaced {
        at: Time,
        elected: Time,
    },
    /// The leader has kept its term, so a later election has another cause.
    Survived,
}

impl Failover {
    /// Records an event. `term` is the term in which the event's node leads afterwards, if it does.
    pub(super) fn watch<P: ProtocolView>(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        world: &World<P>,
        term: Option<u32>,
    ) {
        let now = event.time;
        let node = event.kind.node();
        let hits = |leader: NodeId| match event.kind {
            EventKind::Crashed { node, .. } | EventKind::Paused { node } => node == leader,
            EventKind::Cut { .. } => is_cut_off(protocol, world, leader),
            _ => false,
        };

        let current = self.leaders.iter().copied().max_by_key(|(_, term)| *term);
        let elected = node.zip(term).filter(|leader| !self.leaders.contains(leader));
        self.leaders.retain(|(id, led)| Some(*id) != node || Some(*led) == term);
        self.leaders.extend(elected);

        // Ballots of one round differ by their node, and some protocols have no terms.
        let replaces = |old: (NodeId, u32)| elected.is_some_and(|new| new != old && new.1 >= old.1);
        self.stage = match (self.stage, current) {
            (Stage::Calm, Some(leader)) if hits(leader.0) => {
                Stage::Failed { at: now, leader, back: None }
            }
            (Stage::Failed { leader, back: Some(back), .. }, _)
                if hits(leader.0) || now.since(back) > protocol.stall_timeout_us() =>
            {
                Stage::Survived
            }
            (Stage::Failed { at, leader, .. }, _) if replaces(leader) => {
                Stage::Replaced { at, elected: now }
            }
            (Stage::Failed { at, leader, back }, _) => {
                let is_back =
                    self.leaders.contains(&leader) && !is_cut_off(protocol, world, leader.0);
                Stage::Failed { at, leader, back: is_back.then(|| back.unwrap_or(now)) }
            }
            (stage, _) => stage,
        };
    }

    /// Whether a leader has failed, and has not kept its term.
    pub(super) fn applies(&self) -> bool {
        self.failed().is_some()
    }

    /// When the leader failed, unless it has kept its term.
    pub(super) fn failed(&self) -> Option<Time> {
        let (Stage::Failed { at, back: None, .. } | Stage::Replaced { at, .. }) = self.stage else {
            return None;
        };
        Some(at)
    }

    /// When the leader failed, and when its successor was elected.
    pub(super) fn times(&self) -> Option<(Time, Time)> {
        let Stage::Replaced { at, elected } = self.stage else { return None };
        Some((at, elected))
    }
}

/// Whether cuts separate a leader from the service that appoints it, or else from its quorum.
fn is_cut_off<P: ProtocolView>(protocol: &P, world: &World<P>, leader: NodeId) -> bool {
    if world.cuts().next().is_none() {
        return false;
    }
    let reaches = |id: NodeId| !world.is_cut(leader, id) && !world.is_cut(id, leader);
    let is_service = |id: &NodeId| {
        let role = world.node(*id).state.as_ref().and_then(|state| protocol.node_role(*id, state));
        role.is_some_and(|role| role.style == RoleStyle::Service)
    };
    if let Some(service) = (0..protocol.nodes()).map(NodeId).find(is_service) {
        return !reaches(service);
    }
    let Quorum { voters, size } = Quorum::majority(servers_in(protocol, world));
    let needed = quorum_in(protocol, world).map_or(size, |own| own.max(size));
    voters.into_iter().filter(|id| reaches(*id)).count() < needed
}
