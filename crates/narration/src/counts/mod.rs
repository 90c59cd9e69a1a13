//! The counts of a run: whose replies a node has counted, and why each other one is missing. They
//! are those that the nodes [show](splitbrain_presentation::shown::Count), so notes and
//! pictures agree.

mod absence;
mod words;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::cluster::description::memory::{complete, is_unasked};
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::notes::unsent::unsent_by;
use splitbrain_presentation::player::{EventCategory, Player};
use splitbrain_presentation::shown::{Count, Report};
use splitbrain_sim::protocol::NodeId;

pub use crate::counts::absence::Absence;
use crate::counts::absence::absences;

/// A count at one event.
#[derive(Clone, Debug, PartialEq)]
pub struct Tally {
    pub node: NodeId,
    pub count: Count,
    pub standing: Standing,
    /// The event in which the node began to count.
    pub begun: u32,
    pub at: At,
    /// The event, at most `at`, from which the count and its absences are as they are told.
    pub settled: At,
    /// The nodes that were asked and are not counted, as far as the trace tells why.
    pub missing: Vec<(NodeId, Absence)>,
}

/// What has become of a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Met,
    Waiting,
    GivenUp,
    /// Its node has crashed.
    Crashed,
}

impl Tally {
    /// Whether a fault has cut it short, or kept a node out of it.
    pub(crate) fn is_faulted(&self) -> bool {
        self.standing == Standing::Crashed || self.missing.iter().any(|(_, why)| why.is_fault())
    }

    /// Whether it can't be met even if all nodes reply that no fault keeps out.
    pub fn is_blocked(&self) -> bool {
        let is_out =
            |node: &NodeId| self.missing.iter().any(|(it, why)| it == node && why.is_fault());
        let asked = self.count.asked.iter();
        let awaited = asked.filter(|node| !self.count.has_counted(**node) && !is_out(node));
        self.count.counted.len() + awaited.count() < self.count.needed
    }

    /// Whether the replies, with those that came too late, report different things.
    pub(crate) fn has_differing_reports(&self) -> bool {
        let mut reports: Vec<&Report> = self.count.counted.iter().map(|(_, it)| it).collect();
        for (_, why) in &self.missing {
            if let Absence::Late { report, .. } = why {
                reports.push(report);
            }
        }
        reports.array_windows().any(|[a, b]| a.tint != b.tint)
    }
}

/// A count that a node's state has.
#[derive(Clone, Debug, PartialEq)]
struct OpenCount {
    node: NodeId,
    count: Count,
    begun: u32,
    changed: At,
    /// The kind of the last message that it has counted.
    reply_kind: Option<u8>,
    /// Its fullest tally at a timeout that found it blocked by a fault.
    setback: Option<Tally>,
}

impl OpenCount {
    fn tally(&self, player: &dyn Player, standing: Standing, at: At) -> Tally {
        let mut tally = Tally {
            node: self.node,
            count: self.count.clone(),
            standing,
            begun: self.begun,
            at,
            settled: at,
            missing: Vec::new(),
        };
        let mut settled = self.changed;
        for (node, why, known_from) in absences(player, &tally) {
            settled = settled.max(known_from);
            tally.missing.push((node, why));
        }
        if matches!(standing, Standing::Waiting | Standing::GivenUp) {
            tally.settled = settled;
        }
        tally
    }
}

/// The counts in the scanned part of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct CountLog {
    pub scanned: u32,
    /// The tallies of the counts that have ended, in that order.
    pub ended: Vec<Tally>,
    open: Vec<OpenCount>,
}

impl CountLog {
    /// Scans the next event.
    pub fn scan(&mut self, player: &dyn Player) {
        let event = self.scanned;
        self.scanned += 1;
        let Some(outline) = player.outline(event) else { return };
        let Some(node) = outline.node else { return };
        let at = At { event, time: outline.time };
        let counts = player.simulation().lane_state(node, event + 1, Lang::En).counts;
        let is_dropped = |open: &mut OpenCount| {
            open.node == node && !counts.iter().any(|count| count.is_same(&open.count))
        };
        let dropped: Vec<OpenCount> = self.open.extract_if(.., is_dropped).collect();
        for open in dropped.into_iter().filter(|open| !open.count.is_met()) {
            self.end(player, open, at, outline.kind);
        }
        for count in counts {
            self.follow(player, node, count, at, outline.kind);
        }
    }

    /// Takes in a count that a node has after its event `at`.
    fn follow(
        &mut self,
        player: &dyn Player,
        node: NodeId,
        count: Count,
        at: At,
        kind: EventCategory,
    ) {
        let known = self.open.iter().position(|it| it.node == node && it.count.is_same(&count));
        let index = known.unwrap_or(self.open.len());
        // A node that has lost replies has begun another count with the same name.
        let is_new = known.is_none_or(|it| self.open[it].count.counted.len() > count.counted.len());
        if is_new {
            let count = Count { counted: Vec::new(), ..count.clone() };
            let (reply_kind, setback) = (None, None);
            let open = OpenCount { node, count, begun: at.event, changed: at, reply_kind, setback };
            self.open.splice(index..known.map_or(index, |it| it + 1), [open]);
        }

        let open = &mut self.open[index];
        if open.count.is_met() {
            return;
        }

        if open.count != count {
            (open.count, open.changed) = (count, at);
            if !is_new {
                open.reply_kind = received(player, at.event).map(|reply| reply.kind);
            }
        }
        if open.count.is_met() {
            self.ended.extend(open.setback.take());
            self.ended.push(open.tally(player, Standing::Met, at));
        } else if kind == EventCategory::Timer && !is_new {
            let counted = open.count.counted.len();
            if open.setback.as_ref().is_none_or(|it| it.count.counted.len() < counted) {
                let tally = open.tally(player, Standing::Waiting, at);
                if tally.is_faulted() && tally.is_blocked() {
                    open.setback = Some(tally);
                }
            }
        }
    }

    /// Ends a count that its node's state has dropped before it was met. A state may also do so to
    /// show another count, which says nothing about this one.
    fn end(&mut self, player: &dyn Player, mut open: OpenCount, at: At, kind: EventCategory) {
        if is_unasked(&open.count, open.node, &unsent_by(player, at.event)) {
            return;
        }
        let reply = received(player, at.event);
        let standing = match &reply {
            _ if kind == EventCategory::Crash => Some(Standing::Crashed),
            Some(reply) => {
                let is_other_kind = open.reply_kind.is_some_and(|kind| kind != reply.kind);
                if !is_other_kind || !open.count.asked.contains(&reply.from) {
                    complete(&mut open.count, open.node, &|| {
                        Some((reply.from, reply.report.clone()))
                    });
                }
                open.count.is_met().then_some(Standing::Met)
            }
            None if kind == EventCategory::Synced => None,
            None if player.words().remarks(at.event).is_empty() => None,
            None => Some(Standing::GivenUp),
        };
        if matches!(standing, None | Some(Standing::Met)) {
            self.ended.extend(open.setback.take());
        }
        self.ended.extend(standing.map(|standing| open.tally(player, standing, at)));
    }

    /// The tallies of the counts that are still open.
    pub fn waiting(&self, player: &dyn Player) -> Vec<Tally> {
        let event = self.scanned.saturating_sub(1);
        let Some(last) = player.outline(event) else { return Vec::new() };
        let at = At { event, time: last.time };
        let unmet = self.open.iter().filter(|open| !open.count.is_met());
        unmet.map(|open| open.tally(player, Standing::Waiting, at)).collect()
    }
}

/// A message that can fill a count.
struct Reply {
    from: NodeId,
    kind: u8,
    report: Report,
}

/// The reply that an event delivers.
fn received(player: &dyn Player, event: u32) -> Option<Reply> {
    player.outline(event).filter(|it| it.kind == EventCategory::Deliver)?;
    let message = player.message(player.event_messages(event).0?)?;
    let report = player.shown_message(message.id, None)?.report()?.clone();
    let from = player.cluster().original_of(message.name.from).unwrap_or(message.name.from);
    Some(Reply { from, kind: message.kind, report })
}
