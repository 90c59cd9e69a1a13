//! The faults that apply after any event, and the groups into which they divide the nodes.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ops::Range;

use splitbrain_maelstrom::{FaultKind, NodeKind, Trace, TraceStep};
use splitbrain_presentation::cluster::groups::components;
use splitbrain_presentation::player::FaultOutcome;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

/// The end of what lasts beyond the trace.
pub const NEVER: u32 = u32::MAX;

pub struct Faults {
    /// For each fault of the plan, the events in which it began and ended. Crashes and pauses are
    /// empty here, and kept with their nodes.
    spans: Vec<Range<u32>>,
    /// The events that change the cuts. A network is computed when it is first looked at.
    changes: Vec<(u32, OnceCell<Network>)>,
}

/// The cut links at one time.
pub struct Network {
    /// Sorted.
    pub cuts: Vec<Link>,
    /// The servers outside the largest group.
    pub isolated: Vec<NodeId>,
    /// For each node, the position of its group. A client is with its server. `c0` and the
    /// services reach everyone, and are with the largest group.
    group_of: Vec<usize>,
}

impl Faults {
    pub fn new(trace: &Trace) -> Faults {
        let (mut spans, mut changes) = (vec![NEVER..NEVER; trace.faults.len()], Vec::new());
        for (index, event) in (0..).zip(&trace.events) {
            match event.step {
                TraceStep::FaultBegan(fault) => spans[fault as usize].start = index,
                TraceStep::FaultEnded(fault) => spans[fault as usize].end = index,
                _ => continue,
            }
            if kind_of(trace, event.step).is_some_and(FaultKind::cuts_links) {
                changes.push((index, OnceCell::new()));
            }
        }
        Faults { spans, changes }
    }

    /// Returns the faults that apply after so many events, in the order of the plan.
    pub fn active<'a>(
        &'a self,
        trace: &'a Trace,
        applied: u32,
    ) -> impl Iterator<Item = &'a FaultKind> {
        let faults = trace.faults.iter().zip(&self.spans);
        faults.filter(move |(_, span)| covers(span, applied)).map(|(fault, _)| &fault.kind)
    }

    /// Returns the network after so many events, and the event that made it so.
    pub fn network(&self, trace: &Trace, applied: u32) -> Option<(u32, &Network)> {
        let latest = self.changes.partition_point(|(event, _)| *event < applied).checked_sub(1)?;
        let (event, network) = &self.changes[latest];
        Some((*event, network.get_or_init(|| Network::new(trace, self.active(trace, event + 1)))))
    }

    /// Returns the periods with the same cuts that overlap a range of events.
    pub fn periods(&self, events: Range<u32>) -> impl Iterator<Item = Range<u32>> {
        let first = self.changes.partition_point(|(event, _)| *event < events.start);
        let starts = self.changes[first.saturating_sub(1)..].iter().map(|(event, _)| *event);
        let ends = starts.clone().skip(1).chain([NEVER]);
        starts.zip(ends).take_while(move |(start, _)| *start < events.end).map(|(a, b)| a..b)
    }

    /// Returns the reading of a server's wall clock, counted from the start of the run.
    pub fn clock_us(&self, trace: &Trace, node: u16, applied: u32, time: Time) -> u64 {
        let rate = |applied: u32| {
            let rates = self.active(trace, applied).filter_map(|kind| match *kind {
                FaultKind::ClockDrift(its, permille) if its == node => Some(u64::from(permille)),
                _ => None,
            });
            rates.last().unwrap_or(1_000)
        };
        let drifts = trace.faults.iter().zip(&self.spans);
        let drifts = drifts
            .filter(|(it, _)| matches!(it.kind, FaultKind::ClockDrift(its, _) if its == node));
        let changes = drifts.flat_map(|(_, span)| [span.start, span.end]);
        let changes: BTreeSet<u32> = changes.filter(|event| *event < applied).collect();
        let changes = changes.into_iter().map(|it| (it, trace.events[it as usize].time_us));
        let (mut clock_us, mut since_us) = (0, 0);
        for (before, until_us) in changes.chain([(applied, time.us())]) {
            clock_us += until_us.saturating_sub(since_us).saturating_mul(rate(before)) / 1_000;
            since_us = until_us;
        }
        let jumps_us = self.active(trace, applied).map(|kind| match *kind {
            FaultKind::ClockJump(its, ms) if its == node => ms * 1_000,
            _ => 0,
        });
        clock_us.saturating_add_signed(jumps_us.sum())
    }
}

impl Network {
    fn new<'a>(trace: &Trace, faults: impl Iterator<Item = &'a FaultKind>) -> Network {
        let servers = trace.options.node_count;
        let cuts = faults.filter(|kind| kind.cuts_links()).flat_map(|kind| kind.cut_links(servers));
        let cuts: BTreeSet<Link> = cuts.map(|(from, to)| (NodeId(from), NodeId(to))).collect();
        let cuts: Vec<Link> = cuts.into_iter().collect();
        let groups = components(servers.into(), &cuts);
        let largest = (0..groups.len()).rev().max_by_key(|it| groups[*it].len()).unwrap_or(0);
        let mut group_of = vec![largest; trace.nodes.len()];
        for (index, group) in groups.iter().enumerate() {
            group.iter().for_each(|node| group_of[node.index()] = index);
        }
        let count = usize::from(servers);
        for client in 1..=usize::from(trace.options.clients()) {
            group_of[count + client] = group_of[(client - 1) % count];
        }
        let isolated = (0..servers).map(NodeId).filter(|node| group_of[node.index()] != largest);
        Network { isolated: isolated.collect(), cuts, group_of }
    }

    /// Returns the pairs in different groups of which one is no server. They are never cut, but
    /// they don't connect the groups either.
    pub fn spared_links(&self, trace: &Trace) -> Vec<Link> {
        let count = if self.isolated.is_empty() { 0 } else { trace.nodes.len() };
        let pairs = (0..count).flat_map(|a| (0..count).map(move |b| (a, b)));
        let is_spared = |&(a, b): &(usize, usize)| {
            self.group_of[a] != self.group_of[b] && trace.nodes[a.max(b)].kind != NodeKind::Server
        };
        pairs.filter(is_spared).map(|(a, b)| (NodeId(a as u16), NodeId(b as u16))).collect()
    }
}

/// Whether something that began and ended in these events lasts after `applied` events.
pub fn covers(span: &Range<u32>, applied: u32) -> bool {
    span.start < applied && applied <= span.end
}

/// Returns the fault that begins or ends in a step.
pub fn kind_of(trace: &Trace, step: TraceStep) -> Option<&FaultKind> {
    let (TraceStep::FaultBegan(fault) | TraceStep::FaultEnded(fault)) = step else { return None };
    Some(&trace.faults[fault as usize].kind)
}

/// Returns the position in the plan of the fault that causes an event. Of several that crash or
/// pause the same node, it is the last to have begun.
pub fn cause(trace: &Trace, event: u32) -> Option<u32> {
    let event = trace.events[event as usize];
    let causes: &[FaultKind] = match event.step {
        TraceStep::FaultBegan(fault) | TraceStep::FaultEnded(fault) => return Some(fault),
        TraceStep::Crashed(it) | TraceStep::Restarted(it) | TraceStep::RestartedEmpty(it) => {
            &[FaultKind::Kill(it), FaultKind::DiskLoss(it)]
        }
        TraceStep::Paused(node) | TraceStep::Resumed(node) => &[FaultKind::Pause(node)],
        _ => return None,
    };
    let now_ms = trace.plan_ms(event.time_us);
    let faults = (0..).zip(&trace.faults);
    let begun = faults.filter(|(_, fault)| fault.from_ms <= now_ms && causes.contains(&fault.kind));
    begun.max_by_key(|(_, fault)| fault.from_ms).map(|(index, _)| index)
}

/// Returns the events that change who can reach whom, in the simulator's terms.
pub fn outcomes(trace: &Trace) -> Vec<FaultOutcome> {
    let outcomes = (0..).zip(&trace.events).filter_map(|(index, event)| {
        let fault = match (event.step, kind_of(trace, event.step)) {
            (TraceStep::Crashed(node), _) => Fault::Crash { node: NodeId(node) },
            (TraceStep::Restarted(node), _) => Fault::Restart { node: NodeId(node) },
            (TraceStep::RestartedEmpty(node), _) => Fault::RestartDiskLost { node: NodeId(node) },
            (TraceStep::Paused(node), _) => Fault::Pause { node: NodeId(node) },
            (TraceStep::Resumed(node), _) => Fault::Resume { node: NodeId(node) },
            (TraceStep::FaultBegan(_), Some(kind)) => cut(kind, trace.options.node_count)?,
            (_, Some(kind)) if kind.cuts_links() => Fault::HealCuts,
            _ => return None,
        };
        Some(FaultOutcome { fault, at: Time(event.time_us), event: Some(index) })
    });
    outcomes.collect()
}

/// The simulator has no ring, so one of its cuts stands for it.
fn cut(kind: &FaultKind, servers: u16) -> Option<Fault> {
    match *kind {
        FaultKind::Partition(ref side) => {
            Some(Fault::Partition { side: side.iter().copied().map(NodeId).collect() })
        }
        FaultKind::OneWay(a, b) => Some(Fault::CutOneWay { from: NodeId(a), to: NodeId(b) }),
        FaultKind::Cut(..) | FaultKind::Ring(_) => {
            let first = kind.cut_links(servers).first().copied();
            first.map(|(a, b)| Fault::Cut { a: NodeId(a), b: NodeId(b) })
        }
        _ => None,
    }
}
