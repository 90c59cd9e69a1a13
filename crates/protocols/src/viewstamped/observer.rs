//! The observer knows which operations a majority has had in the same view, and so what is
//! committed, whatever the replicas believe.

use std::fmt;

use splitbrain_judge::clients::{IllegalResponse, WatchedClients};
use splitbrain_sim::protocol::{Goal, Observation, Property};
use splitbrain_sim::world_view::WorldView;

use crate::evidence::Reported;
use crate::quorum::majority;
use crate::register_clients::broken_answer;
use crate::replicated_log::{
    self, Broken, Committed, Deviation, Executed, LogFinding, judge_clients,
};
pub use crate::replicated_log::{EXACTLY_ONCE, STATE_MACHINES};
use crate::viewstamped::{
    Command, Log, Node, Replica, ReplicatedLog, ServerId, Status, Viewstamped,
};

/// The primary of a view has every operation that was committed in it or in an earlier one.
pub const KEPT: Property = Property::safety("Kept");
/// A replica takes nothing for committed that is not.
pub(crate) const HONEST: Property = Property::safety("Honest commits");

/// What the observer remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Seen {
    pub(super) clients: WatchedClients,
    committed: Committed<Command>,
    executed: Executed<Command>,
    broken: Broken<Finding>,
    pub(crate) evidence: Reported,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    Answer(IllegalResponse),
    /// A majority has had the last of these operations in the same view.
    Committed(Log<Command>),
    Forgotten {
        primary: ServerId,
        view: u32,
        op: u32,
    },
    NotCommitted {
        replica: ServerId,
        op: u32,
    },
    Apart {
        replica: ServerId,
        op: u32,
    },
    Twice {
        replica: ServerId,
        op: u32,
    },
}

impl Seen {
    pub fn observe(
        &mut self,
        vr: &Viewstamped,
        world: &dyn WorldView<Viewstamped>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.evidence.0.begin(world);
        judge_clients(vr, &mut self.clients, world, found);
        let changed = world.changed();
        for id in vr.server_ids().filter(|id| changed.contains(&vr.node_of(*id).0)) {
            if let Some(replica) = replica(vr, world, id) {
                self.judge_log(vr, replica, found);
                if !world.is_byzantine(vr.node_of(id)) {
                    self.judge_execution(replica, found);
                }
            }
        }
    }

    fn judge_log(
        &mut self,
        vr: &Viewstamped,
        replica: &Replica,
        found: &mut Vec<Observation<Finding>>,
    ) {
        let Replica { id, view, log, .. } = replica;
        let (id, view, needed) = (*id, *view, majority(vr.servers));
        let is_behind = replica.is_primary(vr)
            && view >= self.committed.term
            && !log.starts_with(&self.committed.log);
        if is_behind {
            let op = self.committed.log.common(log) + 1;
            self.broken.report(Finding::Forgotten { primary: id, view, op }, KEPT, found);
        }
        if replica.is_normal() && self.committed.count(id, view, log, needed) {
            let finding = Finding::Committed(self.committed.log.clone());
            found.push(Observation::evidence(finding, &[KEPT]));
            self.evidence.0.report(&KEPT);
        }
    }

    fn judge_execution(&mut self, replica: &Replica, found: &mut Vec<Observation<Finding>>) {
        let (id, commit) = (replica.id, &replica.commit);
        let believed = replica.log.up_to(*commit);
        if believed.length() > 0 {
            self.evidence.0.report(&HONEST);
            self.evidence.report_applied(id, &replica.machine);
        }
        if !self.committed.log.starts_with(believed) {
            self.broken.report(Finding::NotCommitted { replica: id, op: *commit }, HONEST, found);
        }
        match self.executed.judge(believed, &replica.machine) {
            Some(Deviation::Apart(op)) => {
                self.broken.report(Finding::Apart { replica: id, op }, STATE_MACHINES, found);
            }
            Some(Deviation::Twice) => {
                self.broken.report(
                    Finding::Twice { replica: id, op: *commit },
                    EXACTLY_ONCE,
                    found,
                );
            }
            None => {}
        }
    }
}

fn replica<'a>(
    vr: &Viewstamped,
    world: &'a dyn WorldView<Viewstamped>,
    id: ServerId,
) -> Option<&'a Replica> {
    world.node(vr.node_of(id)).state.and_then(Node::server)
}

/// An operation can end if its client reaches a replica that reaches a majority, and if all of
/// these have their memory.
pub fn goal(vr: &Viewstamped, seen: &Seen, world: &dyn WorldView<Viewstamped>) -> Goal {
    let has_memory = |id: &&ServerId| {
        let replica = replica(vr, world, **id);
        replica.is_some_and(|replica| !matches!(replica.status, Status::Recovering { .. }))
    };
    replicated_log::goal_by(vr, &seen.clients, world, |_, reached| {
        reached.iter().filter(has_memory).count() >= vr.enough()
    })
}

impl LogFinding for Finding {
    fn repeats(&self, other: &Finding) -> bool {
        match (self, other) {
            // What comes after the first one rests on it.
            (Finding::NotCommitted { .. }, Finding::NotCommitted { .. })
            | (Finding::Apart { .. }, Finding::Apart { .. })
            | (Finding::Twice { .. }, Finding::Twice { .. }) => true,
            _ => self == other,
        }
    }
}

impl From<IllegalResponse> for Finding {
    fn from(broken: IllegalResponse) -> Finding {
        Finding::Answer(broken)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Answer(broken) => f.write_str(&broken_answer(*broken)),
            Finding::Committed(log) => write!(f, "operation {} is committed", log.length()),
            Finding::Forgotten { primary, view, op } => {
                write!(
                    f,
                    "committed operation {op} is lost: {primary} is primary of view {view} without it"
                )
            }
            Finding::NotCommitted { replica, op } => {
                write!(f, "{replica} treats operation {op} as committed, but it is not")
            }
            Finding::Apart { replica, op } => {
                write!(
                    f,
                    "state machines diverge: {replica} executes different operations up to {op}"
                )
            }
            Finding::Twice { replica, op } => {
                write!(f, "{replica} executes a request twice, the second time as operation {op}")
            }
        }
    }
}
