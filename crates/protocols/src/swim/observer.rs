//! The observer: it compares every node's view with the truth. It keeps counts and updates them
//! from the node that took the last step, so an event costs the same in a cluster of any size.

use std::fmt;

use litemap::LiteMap;
use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property};
use splitbrain_sim::world_view::WorldView;

use crate::swim::{ACCURATE, COMPLETE, Entry, Members, NO_RETURN, Name, Status, Swim};

type Found = Vec<Observation<Finding>>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    /// The news of a member's crash has come this far. Each stage is reported once per crash.
    Crash { member: NodeId, spread: Spread },
    /// A node is the first to suspect a member that is up.
    FalseSuspicion { member: NodeId, by: NodeId },
    /// A node is the first to declare this incarnation of a member dead, although it has not
    /// crashed.
    FalsePositive { member: NodeId, incarnation: u32, by: NodeId },
    /// The last node that doubted a member considers it alive again.
    Cleared { member: NodeId },
    /// A node takes a member back from the dead without a higher incarnation.
    Revived { member: NodeId, by: NodeId },
}

/// How far the news of a crash has spread among the running nodes. To have declared a member dead
/// counts as suspecting it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Spread {
    OneSuspects,
    AllSuspect,
    OneDeclared,
    AllDeclared,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observer {
    nodes: Vec<Watched>,
    running: i32,
    crashed: i32,
    /// The pairs of a running node and a crashed one that it has declared dead.
    informed: i32,
    false_positives: LiteMap<(NodeId, u32), ()>,
    has_seen_crash: bool,
    /// The last event stopped or started a node while some crash was not yet known to all.
    is_interrupted: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Watched {
    life: Life,
    /// The node's view after its last step.
    members: Members,
    /// The running nodes that do not consider it alive, and those that consider it dead.
    doubters: i32,
    declarers: i32,
    /// Its incarnation when it last crashed.
    crashed_incarnation: Option<u32>,
    /// The stages of its crash that have been reported, by [`Spread`].
    reported: [bool; 4],
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Life {
    #[default]
    Running,
    Paused,
    Crashed,
}

impl Observer {
    pub(super) fn observe(&mut self, world: &dyn WorldView<Swim>, found: &mut Found) {
        if self.nodes.is_empty() {
            self.nodes = vec![Watched::default(); world.node_count().into()];
            self.running = world.node_count().into();
        }
        self.is_interrupted = false;
        for id in world.changed().map(NodeId) {
            let node = world.node(id);
            let life = match node.state {
                None => Life::Crashed,
                Some(_) if node.paused => Life::Paused,
                Some(_) => Life::Running,
            };
            if life != self.nodes[id.index()].life {
                self.change_life(id, life, found);
            }
            let members = node.state.map(|state| &state.members);
            if life == Life::Running
                && let Some(members) = members
                && *members != self.nodes[id.index()].members
            {
                self.change_view(world, id, members, found);
            }
        }
    }

    pub(super) fn goal(&self) -> Goal {
        match self.has_seen_crash {
            false => Goal::Idle,
            true if self.running == 0 => Goal::Impossible,
            true if !self.is_waiting() => Goal::Reached,
            // The stall timeout bounds the wait after one fault. Without this break, a series of
            // crashes that are each detected in time would add up to a stall.
            true if self.is_interrupted => Goal::Impossible,
            true => Goal::Possible,
        }
    }

    fn is_waiting(&self) -> bool {
        self.informed < self.running * self.crashed
    }

    fn change_life(&mut self, id: NodeId, life: Life, found: &mut Found) {
        self.is_interrupted |= self.is_waiting();
        self.count_node(id, -1);
        let node = &mut self.nodes[id.index()];
        (node.life, node.reported) = (life, [false; 4]);
        if life == Life::Crashed {
            let incarnation = std::mem::take(&mut node.members).get(id).incarnation;
            node.crashed_incarnation = node.crashed_incarnation.max(Some(incarnation));
            self.has_seen_crash = true;
        }
        self.count_node(id, 1);
        // The node may have been the last one that did not know.
        for member in 0..self.nodes.len() as u16 {
            self.report_spread(NodeId(member), found);
        }
    }

    /// Adds a node to all counts, or takes it out of them.
    fn count_node(&mut self, id: NodeId, sign: i32) {
        let node = &self.nodes[id.index()];
        match node.life {
            Life::Running => {
                self.running += sign;
                for (member, entry) in node.members.clone().entries() {
                    self.count_belief(member, entry.status, sign);
                }
            }
            Life::Crashed => {
                self.crashed += sign;
                self.informed += sign * node.declarers;
            }
            Life::Paused => {}
        }
    }

    fn count_belief(&mut self, member: NodeId, status: Status, sign: i32) {
        let member = &mut self.nodes[member.index()];
        member.doubters += sign * i32::from(status != Status::Alive);
        if status == Status::Dead {
            member.declarers += sign;
            self.informed += sign * i32::from(member.life == Life::Crashed);
        }
    }

    fn change_view(
        &mut self,
        world: &dyn WorldView<Swim>,
        by: NodeId,
        members: &Members,
        found: &mut Found,
    ) {
        let before = std::mem::replace(&mut self.nodes[by.index()].members, members.clone());
        // A view never loses an entry.
        let mut before = before.entries().peekable();
        for (member, new) in members.entries() {
            let old = before.next_if(|(known, _)| *known == member);
            let old = old.map_or(Entry::default(), |(_, entry)| entry);
            if old == new {
                continue;
            }
            let was_doubted = self.nodes[member.index()].doubters > 0;
            self.count_belief(member, old.status, -1);
            self.count_belief(member, new.status, 1);
            let is_back = old.status == Status::Dead && new.status != Status::Dead;
            let are_honest = !world.is_byzantine(by) && !world.is_byzantine(member);
            if are_honest && is_back && new.incarnation <= old.incarnation {
                found.push(Observation::violation(Finding::Revived { member, by }, NO_RETURN));
            }
            match self.nodes[member.index()].life {
                Life::Crashed => self.report_spread(member, found),
                _ if are_honest => found.extend(self.judge((member, new), by, was_doubted)),
                _ => {}
            }
        }
    }

    /// Judges a node's new entry for a member that is up.
    fn judge(
        &mut self,
        (member, entry): (NodeId, Entry),
        by: NodeId,
        was_doubted: bool,
    ) -> Option<Observation<Finding>> {
        let Entry { incarnation, status } = entry;
        let Watched { doubters, crashed_incarnation, .. } = self.nodes[member.index()];
        match status {
            Status::Alive if was_doubted && doubters == 0 => {
                Some(Observation::evidence(Finding::Cleared { member }, &[ACCURATE]))
            }
            // The member has restarted, but the entry is right about its earlier life.
            _ if Some(incarnation) <= crashed_incarnation => None,
            Status::Suspect if !was_doubted => {
                Some(Observation::evidence(Finding::FalseSuspicion { member, by }, &[ACCURATE]))
            }
            Status::Dead if self.false_positives.insert((member, incarnation), ()).is_none() => {
                let finding = Finding::FalsePositive { member, incarnation, by };
                Some(Observation {
                    bears_on: &[NO_RETURN],
                    ..Observation::violation(finding, ACCURATE)
                })
            }
            _ => None,
        }
    }

    /// Reports the stages that the news of a crash has newly reached.
    fn report_spread(&mut self, member: NodeId, found: &mut Found) {
        let node = &mut self.nodes[member.index()];
        if node.life != Life::Crashed || node.doubters == 0 {
            return;
        }
        let stages: [(Spread, bool, &[Property]); 4] = [
            (Spread::OneSuspects, true, &[ACCURATE, COMPLETE]),
            (Spread::AllSuspect, node.doubters == self.running, &[COMPLETE]),
            (Spread::OneDeclared, node.declarers > 0, &[ACCURATE, NO_RETURN, COMPLETE]),
            (Spread::AllDeclared, node.declarers == self.running, &[COMPLETE]),
        ];
        for (spread, is_reached, bears_on) in stages {
            if is_reached && !std::mem::replace(&mut node.reported[spread as usize], true) {
                found.push(Observation::evidence(Finding::Crash { member, spread }, bears_on));
            }
        }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Finding::Crash { member, spread } => {
                let member = Name(member);
                match spread {
                    Spread::OneSuspects => write!(f, "the crash of {member} is first detected"),
                    Spread::AllSuspect => write!(f, "no running node considers {member} alive"),
                    Spread::OneDeclared => write!(f, "the first node has declared {member} dead"),
                    Spread::AllDeclared => {
                        write!(f, "every running node has declared {member} dead")
                    }
                }
            }
            Finding::FalseSuspicion { member, by } => {
                write!(f, "{} suspects {}, which is up", Name(by), Name(member))
            }
            Finding::FalsePositive { member, by, .. } => {
                write!(f, "{} considers {} dead, but it has not crashed", Name(by), Name(member))
            }
            Finding::Cleared { member } => {
                write!(f, "every running node considers {} alive", Name(member))
            }
            Finding::Revived { member, by } => {
                let (by, member) = (Name(by), Name(member));
                write!(f, "a stale update makes {by} take {member} back from the dead")
            }
        }
    }
}
