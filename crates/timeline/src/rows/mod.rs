//! The assignment of steps to rows. It knows no pixels. A row is only ever appended, and never
//! moves.

mod arrivals;
mod departures;
mod routine;

use std::collections::BTreeSet;

use splitbrain_presentation::groups::Group;
use splitbrain_presentation::player::{Hue, Moment};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

use crate::rows::routine::Missed;
use crate::step::{Bar, Kind, Message, NEVER, Sentence, Sign, Step, distinct};

/// The number of typical latencies after which a message no longer ends in its own row.
const LONG_FLIGHT: u64 = 4;
/// The number of typical latencies from which a wait is marked.
const LONG_WAIT: u64 = 10;
/// The limits of a timeline, which bound the time and the memory that its layout takes: its rows,
/// its messages in flight, and the rows that its tracks pass.
const ROWS_MAX: usize = 20_000;
const FLYING_MAX: usize = 1_000;
const TRACK_ROWS_MAX: usize = 200_000;
/// The number of steps after which a node goes on in a new row. A script can make any number of
/// choices in one step.
const STEPS_MAX: usize = 200;

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub at: Moment,
    pub kind: RowKind,
    /// The wait before it, if that is long.
    pub wait_us: Option<u64>,
    /// The indices of the arrows that start or land here.
    pub arrows: Vec<usize>,
    pub steps: Vec<Step>,
    pub findings: Vec<(Moment, Sentence)>,
    /// The row whose message caused this one.
    answers: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    Plain,
    /// The arrival of messages that were sent in an earlier row, or in none.
    Landing,
    /// Messages that repeat earlier ones, and are only counted.
    Repeats,
    /// A timeout, with the lost heartbeats that explain it.
    Missed,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub message: Message,
    /// The row in which it is sent; `None` for routine traffic, whose label tells when.
    pub row: Option<usize>,
    /// The later row in which it ends, if it leaves its own.
    pub lands: Option<usize>,
    /// The later row of the crash or cut that causes its loss.
    pub stopped_by: Option<usize>,
    pub fate: Fate,
    pub ended: Moment,
    /// Whether it is drawn whole where it lands, because nothing crosses it on its way there.
    pub is_moved: bool,
    /// Whether it is a duplicate of one that has arrived.
    pub is_second: bool,
    /// The number of lost heartbeats that it stands for, or 1.
    pub count: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    InFlight,
    Arrived,
    /// It arrives after its receiver has moved on, and has no visible effect.
    Surplus,
    Lost,
}

/// A period in which a lane has a bar.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    pub node: NodeId,
    pub bar: Bar,
    pub hue: Hue,
    pub from: Moment,
    pub to: Moment,
}

/// The state of a node's lane after the steps so far.
#[derive(Clone, Default)]
struct Lane {
    /// The lowest row in which the node does anything.
    last: Option<usize>,
    /// The highest row in which it may still receive.
    floor: usize,
    /// The row of the message that it is handling.
    handling: Option<usize>,
    /// Whether its present step is routine, and the row that counts what that step sends.
    is_routine: bool,
    counted_in: Option<usize>,
    /// Whether that routine step has forced a write, which the rest of the step then shows.
    hides_write: bool,
    crash_row: Option<usize>,
    /// The moment of its last fault, which explains why its earlier heartbeats ended.
    last_fault: Moment,
    /// The indices of its spans that have not ended.
    open_spans: Vec<usize>,
    is_used: bool,
}

#[derive(Default)]
pub struct Rows {
    pub rows: Vec<Row>,
    pub arrows: Vec<Arrow>,
    pub spans: Vec<Span>,
    /// The partition groups after each change of their nodes or quorums; none unless a link is cut.
    pub partitions: Vec<(Moment, Vec<Group>)>,
    /// The moments at which a row changes, in order, each with that row.
    pub changes: Vec<(Moment, usize)>,
    lanes: Vec<Lane>,
    latency_us: u64,
    /// The indices of the arrows in flight.
    flying: Vec<usize>,
    /// The sum of the lengths of all tracks, in rows.
    track_rows: usize,
    network_row: Option<usize>,
    /// The first row in which each link that was ever cut may deliver again.
    reopened: Vec<(Link, usize)>,
    landmark_row: usize,
    /// The lowest row that has a step.
    deepest_row: usize,
    /// The time at which something last happened that has a row.
    busy_at: Time,
    /// The fingerprints of the steps since the last request or fault.
    seen: BTreeSet<u64>,
    missed: Vec<Missed>,
}

impl Arrow {
    fn new(message: Message, row: Option<usize>) -> Arrow {
        Arrow {
            message,
            row,
            lands: None,
            stopped_by: None,
            fate: Fate::InFlight,
            ended: NEVER,
            is_moved: false,
            is_second: false,
            count: 1,
        }
    }

    pub fn sender(&self) -> NodeId {
        self.message.name.from
    }

    pub fn receiver(&self) -> NodeId {
        self.message.name.to
    }
}

pub(crate) fn senders(arrows: &[&Arrow]) -> Vec<NodeId> {
    distinct(arrows.iter().map(|arrow| arrow.sender()))
}

pub(crate) fn receivers(arrows: &[&Arrow]) -> Vec<NodeId> {
    distinct(arrows.iter().map(|arrow| arrow.receiver()))
}

impl Rows {
    pub fn new(node_count: usize, latency_us: u64) -> Rows {
        Rows { lanes: vec![Lane::default(); node_count], latency_us, ..Rows::default() }
    }

    /// Adds the next step of the run.
    pub fn add(&mut self, step: Step) {
        let row = match &step.kind {
            Kind::Lose(message, reason) => return self.lose(message, *reason, step.at),
            Kind::Duplicate => return self.put_copies(&step),
            Kind::Comment => return self.comment(step),
            Kind::Status => Some(self.last_row(step.at)),
            _ if self.is_routine(&step) => return self.count(&step),
            Kind::Receive(message) => self.receive(&step, message),
            _ => Some(self.own_row(&step)),
        };
        if let Some(row) = row {
            self.place(step, row);
        }
    }

    pub fn arrows_of(&self, row: usize) -> Vec<&Arrow> {
        self.rows[row].arrows.iter().map(|index| &self.arrows[*index]).collect()
    }

    /// Whether they exceed a limit, so that they must be neither continued nor laid out.
    pub fn are_too_many(&self) -> bool {
        self.rows.len() > ROWS_MAX
            || self.flying.len() > FLYING_MAX
            || self.track_rows > TRACK_ROWS_MAX
    }

    /// Whether any row shows something on a node's lane.
    pub fn uses(&self, node: NodeId) -> bool {
        self.lanes[node.index()].is_used
    }

    /// The latest moment up to `now` at which the picture changes.
    pub fn latest_change(&self, now: Moment) -> Moment {
        let count = self.changes.partition_point(|(at, _)| *at <= now);
        self.changes[..count].last().map_or(Moment::default(), |(at, _)| *at)
    }

    fn place(&mut self, mut step: Step, row: usize) {
        self.changes.push((step.at, row));
        self.busy_at = step.at.time;
        self.deepest_row = self.deepest_row.max(row);
        if step.is_landmark {
            self.landmark_row = row;
        }
        if let Kind::Network(cuts) = &step.kind {
            self.change_network(cuts, row);
        }
        if let Some(groups) = &step.groups {
            self.change_groups(groups, step.at);
        }
        if !step.findings.is_empty() {
            // A finding stands below all that it rests on.
            let is_lowest = row >= self.deepest_row.max(self.landmark_row);
            self.landmark_row = if is_lowest { row } else { self.rows.len() - 1 };
            self.add_findings(&step, self.landmark_row);
        }
        if let Some(node) = step.node {
            let hides_write = std::mem::take(&mut self.lanes[node.index()].hides_write);
            step.forces_write |= hides_write && step.kind == Kind::Continue;
            self.advance_lane(node, &step, row);
            self.send(node, &step, row);
        }
        self.rows[row].steps.push(step);
    }

    fn advance_lane(&mut self, node: NodeId, step: &Step, row: usize) {
        let receives = |it: &Step| it.node == step.node && it.received().is_some();
        let has_received = receives(step) || self.rows[row].steps.iter().any(receives);
        // What a node concludes from some replies must not seem to follow from later ones too.
        let concludes = has_received && (step.is_landmark || !step.says.is_empty());
        self.touch(node, row, concludes);
        let lane = &mut self.lanes[node.index()];
        lane.is_routine = false;
        if let Kind::Fault(sign) = step.kind {
            lane.last_fault = step.at;
            if sign == Sign::Crash {
                lane.crash_row = Some(row);
            }
        }
        for &(bar, hue) in &step.bars {
            if let Some(open) = lane.open_spans.iter().position(|it| self.spans[*it].bar == bar) {
                self.spans[lane.open_spans.remove(open)].to = step.at;
            }
            if let Some(hue) = hue {
                lane.open_spans.push(self.spans.len());
                self.spans.push(Span { node, bar, hue, from: step.at, to: NEVER });
            }
        }
    }

    fn change_network(&mut self, cuts: &[Link], row: usize) {
        self.network_row = Some(row);
        self.reopened.retain(|(link, _)| !cuts.contains(link));
        for (_, first) in &mut self.reopened {
            *first = (*first).min(row + 1);
        }
        self.reopened.extend(cuts.iter().map(|link| (*link, usize::MAX)));
    }

    fn change_groups(&mut self, groups: &[Group], at: Moment) {
        let drawn = |group: &Group| (group.nodes.clone(), group.has_quorum);
        let before = self.partitions.last().map_or(&[][..], |(_, groups)| groups);
        if !before.iter().map(drawn).eq(groups.iter().map(drawn)) {
            self.partitions.push((at, groups.to_vec()));
        }
    }

    fn comment(&mut self, step: Step) {
        let row = self.rows.len().checked_sub(1);
        let row = row.unwrap_or_else(|| self.append(step.at, RowKind::Plain));
        if step.is_landmark {
            self.landmark_row = row;
        }
        self.add_findings(&step, row);
    }

    fn add_findings(&mut self, step: &Step, row: usize) {
        self.changes.push((step.at, row));
        self.rows[row].findings.extend(step.findings.iter().map(|it| (step.at, it.clone())));
    }

    /// The last row if it can take a step, and else a new one.
    fn last_row(&mut self, at: Moment) -> usize {
        match self.rows.last() {
            Some(row) if row.kind != RowKind::Repeats && !self.is_long_ago(row.at, at) => {
                self.rows.len() - 1
            }
            _ => self.append(at, RowKind::Plain),
        }
    }

    /// The row of a step that receives no message.
    fn own_row(&mut self, step: &Step) -> usize {
        let Some(node) = step.node else {
            let last = self.network_row.filter(|row| row + 1 == self.rows.len());
            let same_instant = last.filter(|row| self.rows[*row].at.time == step.at.time);
            return same_instant.unwrap_or_else(|| self.append(step.at, RowKind::Plain));
        };
        let lane = &mut self.lanes[node.index()];
        if step.kind == Kind::Continue
            && !lane.is_routine
            && let Some(last) = lane.last
            && self.rows[last].steps.len() < STEPS_MAX
            && (!step.is_landmark || last >= self.landmark_row)
        {
            return last;
        }
        lane.handling = None;
        let below = lane.last.map_or(0, |last| last + 1);
        if step.kind == Kind::Timer {
            if let Some(row) = self.report_missed(node, step.at) {
                return row;
            }
            if let [batch] = &departures::batches(step)[..]
                && !step.is_landmark
                && let Some(row) = self.row_to_join(step, batch, below)
            {
                return row;
            }
        }
        self.append(step.at, RowKind::Plain)
    }

    fn append(&mut self, at: Moment, kind: RowKind) -> usize {
        let wait_us = at.time.since(self.busy_at);
        let is_long = !self.rows.is_empty() && wait_us > LONG_WAIT.saturating_mul(self.latency_us);
        self.busy_at = at.time;
        self.rows.push(Row {
            at,
            kind,
            wait_us: is_long.then_some(wait_us),
            arrows: Vec::new(),
            steps: Vec::new(),
            findings: Vec::new(),
            answers: None,
        });
        self.rows.len() - 1
    }

    /// Records that a node acts in a row. If it `closes` the row, it receives no more there.
    fn touch(&mut self, node: NodeId, row: usize, closes: bool) {
        let lane = &mut self.lanes[node.index()];
        lane.last = Some(row);
        lane.floor = lane.floor.max(row + usize::from(closes));
        lane.is_used = true;
    }

    fn add_arrow(&mut self, arrow: Arrow, row: usize) {
        for node in [arrow.sender(), arrow.receiver()] {
            self.lanes[node.index()].is_used = true;
        }
        self.rows[row].arrows.push(self.arrows.len());
        self.arrows.push(arrow);
    }

    fn is_long_ago(&self, then: Moment, now: Moment) -> bool {
        now.time.since(then.time) > LONG_FLIGHT.saturating_mul(self.latency_us)
    }
}
