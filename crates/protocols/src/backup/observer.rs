//! The observer judges what clients were told, and whether the servers keep what they owe them.

use std::fmt;

use splitbrain_judge::clients::{IllegalResponse, WatchedClients};
use splitbrain_judge::operation::Value;
use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property};
use splitbrain_sim::world_view::{WorldView, can_talk};

use crate::backup::{Acknowledge, PrimaryBackup, Promote, Server, ServerId, State};
use crate::evidence::Reported;
use crate::incremental::Incremental;
use crate::quorum::majority;
use crate::register_clients::log::{Acknowledged, Entry};
use crate::register_clients::{broken_answer, judge_answer, key_name, value_text};

/// The newest primary has every write that a client was told is written.
pub const DURABLE: Property = Property::safety("Durable");
/// No server answers as primary after another one has taken over.
pub const ONE_PRIMARY: Property = Property::safety("One primary");
/// A backup that has a log of the newest term has a beginning of its primary's.
pub const PREFIX: Property = Property::safety("Prefix");

/// What the observer remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Seen {
    pub clients: WatchedClients,
    acknowledged: Acknowledged,
    /// The newest term that had a primary, and the server that took over in it last.
    newest: (u16, ServerId),
    /// The answers that each server has given as primary of a term, by server.
    answers: Vec<(u16, u16)>,
    /// The backups that have something else than their primary. Sorted.
    apart: Vec<ServerId>,
    /// `newest`, if that primary was up and has been judged after the last event.
    judged: Incremental<Option<(u16, ServerId)>>,
    pub(crate) evidence: Reported,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    Answer(IllegalResponse),
    Lost { key: u8, value: Value, primary: ServerId },
    TwoPrimaries { old: ServerId, new: ServerId },
    Apart { backup: ServerId, primary: ServerId },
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
            Finding::Lost { key, value, primary } => {
                let (key, value) = (key_name(*key), value_text(*value));
                write!(f, "Lost write: {key} = {value} was acknowledged, but {primary} lacks it")
            }
            Finding::TwoPrimaries { old, new } => {
                write!(f, "Split brain: {old} responded as primary after {new} took over")
            }
            Finding::Apart { backup, primary } => {
                write!(f, "Logs diverged: {backup}’s log is not a prefix of primary {primary}’s")
            }
        }
    }
}

impl Seen {
    pub fn observe(
        &mut self,
        backup: &PrimaryBackup,
        world: &dyn WorldView<PrimaryBackup>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.evidence.0.begin(world);
        let (changed, mut new) = (world.changed(), None);

        for node in backup.client_ids().filter(|node| changed.contains(&node.0)) {
            let workload = match world.node(node).state {
                Some(State::Client(client)) => Some(&client.workload),
                _ => None,
            };
            judge_answer(&mut self.clients, node, workload.map(|it| &it.session), found);
            new = self.acknowledged.look(node, workload);
        }
        if new.is_some() {
            self.evidence.0.report(&DURABLE);
        }

        self.watch_answers(backup, world, found);

        // A log changes only with a forced write, a crash or a restart.
        let is_writing = changed.map(NodeId).any(|node| world.node(node).writing);
        let judged = self.judged.update(world).and_then(|(judged, changes)| {
            let previous = judged.take();
            if is_writing || changes.connectivity { None } else { previous }
        });

        // A monitor that has lost its disk may give one term to two servers.
        for id in backup.server_ids() {
            let leads = |it: &&Server| it.primary.is_some() && it.term == self.newest.0;
            let Some(primary) = server(backup, world, id).filter(leads) else { continue };
            let is_judged = judged == Some((primary.term, id));
            let lost = match is_judged {
                true => self.acknowledged.lost_if_new(new, &primary.log),
                false => self.acknowledged.newly_lost(&primary.log),
            };
            for Entry { key, value, .. } in lost {
                let finding = Finding::Lost { key, value, primary: id };
                found.push(Observation::violation(finding, DURABLE));
            }
            if id == self.newest.1 {
                if !is_judged {
                    self.judge_backups(backup, world, (id, primary), found);
                }
                self.judged.0.iter_mut().for_each(|judged| **judged = Some(self.newest));
            }
        }
    }

    fn watch_answers(
        &mut self,
        backup: &PrimaryBackup,
        world: &dyn WorldView<PrimaryBackup>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.answers.resize(usize::from(backup.servers), (0, 0));
        for id in backup.server_ids() {
            let Some(Server { term, primary: Some(primary), .. }) = server(backup, world, id)
            else {
                continue;
            };
            let now = (*term, primary.answers);
            let before = std::mem::replace(&mut self.answers[usize::from(id.0)], now);
            let known = if before.0 == *term { before.1 } else { 0 };
            let (newest, new) = self.newest;
            if *term > newest || *term == newest && before.0 != *term {
                if id != new {
                    self.evidence.0.report(&ONE_PRIMARY);
                }
                self.newest = (*term, id);
            } else if (*term, id) != self.newest && primary.answers > known {
                let finding = Finding::TwoPrimaries { old: id, new };
                found.push(Observation::violation(finding, ONE_PRIMARY));
            }
        }
    }

    fn judge_backups(
        &mut self,
        backup: &PrimaryBackup,
        world: &dyn WorldView<PrimaryBackup>,
        (id, primary): (ServerId, &Server),
        found: &mut Vec<Observation<Finding>>,
    ) {
        let mut others = backup.server_ids().filter(|other| *other != id);
        let has_entry = |other: &Server| other.log_term == primary.term && !other.log.is_empty();
        if self.evidence.0.lacks(PREFIX)
            && others.any(|other| server(backup, world, other).is_some_and(has_entry))
        {
            self.evidence.0.report(&PREFIX);
        }
        let is_apart = |other: &ServerId| {
            let other = server(backup, world, *other);
            other.is_some_and(|other| {
                other.log_term == primary.term && primary.log.common(&other.log) < other.log.len()
            })
        };
        let apart: Vec<ServerId> = backup.server_ids().filter(is_apart).collect();
        for other in apart.iter().filter(|other| !self.apart.contains(other)) {
            let finding = Finding::Apart { backup: *other, primary: id };
            found.push(Observation::violation(finding, PREFIX));
        }
        self.apart = apart;
    }
}

fn server<'a>(
    backup: &PrimaryBackup,
    world: &'a dyn WorldView<PrimaryBackup>,
    id: ServerId,
) -> Option<&'a Server> {
    match world.node(backup.node_of(id)).state {
        Some(State::Server(server)) => Some(server),
        _ => None,
    }
}

/// An operation can end if its client, the monitor and a server that may be primary reach each
/// other, and that server reaches enough backups.
pub fn goal(backup: &PrimaryBackup, seen: &Seen, world: &dyn WorldView<PrimaryBackup>) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    if !seen.clients.is_waiting() {
        return Goal::Reached;
    }
    let waits = |node: &NodeId| match world.node(*node).state {
        Some(State::Client(client)) => client.workload.session.open.is_some(),
        _ => false,
    };
    let can_end = |client: NodeId| {
        let reached = |server: &ServerId| can_talk(world, client, backup.node_of(*server));
        can_talk(world, client, backup.monitor())
            && possible_primaries(backup, world).iter().any(reached)
    };
    match backup.client_ids().filter(waits).any(can_end) {
        true => Goal::Possible,
        false => Goal::Impossible,
    }
}

/// The servers that could acknowledge a write: the present primary if the monitor hears it, and
/// otherwise those that could replace it.
fn possible_primaries(
    backup: &PrimaryBackup,
    world: &dyn WorldView<PrimaryBackup>,
) -> Vec<ServerId> {
    let Some(State::Monitor(monitor)) = world.node(backup.monitor()).state else {
        return Vec::new();
    };
    let is_heard = |id: &ServerId| can_talk(world, backup.monitor(), backup.node_of(*id));
    let leads = |id: ServerId| server(backup, world, id).is_some_and(|it| it.primary.is_some());
    let has_enough = |id: &ServerId| match backup.acknowledge {
        Acknowledge::All => monitor.in_sync.contains(*id),
        Acknowledge::Majority => {
            let near = backup.server_ids().filter(|other| {
                other == id || can_talk(world, backup.node_of(*id), backup.node_of(*other))
            });
            near.count() >= usize::from(majority(backup.servers))
        }
        Acknowledge::Primary => true,
    };
    let present = Some(monitor.primary).filter(|id| is_heard(id) && leads(*id));
    let heard: Vec<ServerId> = backup.server_ids().filter(is_heard).collect();
    // Unless it knows who is in sync, the monitor compares the logs of a majority.
    let can_promote = backup.acknowledge == Acknowledge::All
        || backup.promote == Promote::Any
        || heard.len() >= usize::from(majority(backup.servers));
    let candidates = match present {
        Some(id) => vec![id],
        None if can_promote => heard,
        None => Vec::new(),
    };
    candidates.into_iter().filter(has_enough).collect()
}
