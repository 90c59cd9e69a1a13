//! Runs a schedule without recording it, and judges it by its fault model.

use std::collections::BTreeSet;
use std::ops::Range;

use splitbrain_sim::event::Event;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::{Effect, Goal, NodeId, Protocol};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::byzantine::Twin;
use splitbrain_sim::world::network::Link;
use splitbrain_sim::world_view::{ObservedNode, WorldView};

use crate::schedules::models::{FaultModel, Liveness, Timing};

/// The name of the failure in which nothing happens although the observer expects progress.
pub const STALL: &str = "stall";
/// The name of the failure in which the observer rules out progress although all is healed.
pub(crate) const EXCUSED_STALL: &str = "excused stall";

/// How many of the protocol's stall timeouts a run may wait. Timeouts are random, so elections can
/// fail several times in a row.
const PATIENCE: u64 = 4;
/// The shortest wait. It exceeds the longest backoff of Paxos, whose stall timeout leaves the
/// backoff out when a quorum is larger than a majority.
const PATIENCE_US_MIN: u64 = 2_000_000;
/// How long a run goes on at least after everything is healed.
const AFTERMATH_US: u64 = 100_000;

/// A violated safety property, or a stall.
#[derive(Clone, Debug)]
pub struct Failure {
    pub name: &'static str,
    pub at: Time,
}

/// How a schedule has ended.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    pub failure: Option<Failure>,
    /// The time at which the run was stopped.
    pub end: Time,
    /// Whether it waited for longer than the protocol's stall timeout after the last fault.
    pub is_late: bool,
    /// The number of replies to clients.
    pub replies: u64,
    pub trace_hash: u64,
}

/// Looks at an event, and may add later faults and requests to the schedule.
pub(super) type React<'a, P> = &'a mut dyn FnMut(&Event<P>, &mut SimulationConfig<P>);

pub(super) fn run<P: Protocol>(
    mut setup: SimulationConfig<P>,
    (model, clients): (&FaultModel, u16),
    react: React<P>,
) -> Verdict {
    let is_healing = |timed: &&TimedFault| timed.fault == Fault::HealEverything;
    let healed = setup.faults.iter().find(is_healing).map_or(Time(u64::MAX), |timed| timed.at);
    let timeout_us = setup.protocol.stall_timeout_us();
    let patience_us = (PATIENCE * timeout_us).max(PATIENCE_US_MIN);

    let (mut sim, mut observer) = (Simulation::new(&setup), P::Observer::default());
    let (mut verdict, mut found) = (Verdict::default(), Vec::new());
    let (mut goal, mut since, mut is_first) = (Goal::Idle, healed, true);

    while let Some(event) = sim.step(&setup) {
        let now = event.time;
        let node = event.kind.node().filter(|node| node.0 < setup.protocol.nodes());
        let changed = node.map_or(0..0, |node| node.0..node.0 + 1);
        let changed = if is_first { 0..setup.protocol.nodes() } else { changed };
        is_first = false;
        setup.protocol.observe(&mut observer, &AfterEvent { sim: &sim, changed }, &mut found);
        sim.world().retain_checked(&setup.protocol, &mut found);
        let mut violated = found.drain(..).filter_map(|found| found.violates);
        if let Some(property) = violated.find(|it| !model.unclaimed.contains(&it.name)) {
            verdict.failure.get_or_insert(Failure { name: property.name, at: now });
            setup.until = now;
        }
        let replies = replies(&event);
        verdict.replies += u64::from(replies);
        if now < healed {
            react(&event, &mut setup);
        } else if verdict.failure.is_none() {
            verdict.is_late |= goal == Goal::Possible && now.since(since) > timeout_us;
            let before = std::mem::replace(&mut goal, setup.protocol.goal(&observer, sim.world()));
            if replies || goal != before {
                since = now;
            }
            setup.until = match goal {
                _ if model.liveness == Liveness::Unclaimed => healed + 2 * AFTERMATH_US,
                Goal::Idle | Goal::Reached => since.max(healed + AFTERMATH_US),
                Goal::Impossible if may_block(&setup, model, clients) => since + AFTERMATH_US,
                Goal::Possible | Goal::Impossible => since + patience_us,
            }
            .clamp(now, healed + 4 * patience_us);
        }
    }

    let stall = match goal {
        _ if model.liveness == Liveness::Unclaimed => None,
        Goal::Possible => Some(STALL),
        Goal::Impossible if !may_block(&setup, model, clients) => Some(EXCUSED_STALL),
        _ => None,
    };
    let failure = verdict.failure.or(stall.map(|name| Failure { name, at: setup.until }));
    Verdict { failure, end: setup.until, trace_hash: sim.hash(), ..verdict }
}

pub(super) fn replies<P: Protocol>(event: &Event<P>) -> bool {
    event.effects.iter().any(|effect| matches!(effect, Effect::Reply(_)))
}

/// Whether the faults may rule out progress for good.
fn may_block<P: Protocol>(setup: &SimulationConfig<P>, model: &FaultModel, clients: u16) -> bool {
    if model.liveness == Liveness::Always {
        return false;
    }
    if setup.faults.last().is_none_or(|last| last.fault != Fault::HealEverything) {
        return true;
    }
    if model.liveness != Liveness::WhileMajorityRemembers {
        return false;
    }
    let crashed = setup.faults.iter().filter_map(|timed| crashed(&timed.fault));
    let crashed: BTreeSet<NodeId> = crashed.filter(|node| node.0 >= clients).collect();
    2 * crashed.len() >= usize::from(setup.protocol.nodes() - clients)
}

fn crashed(fault: &Fault) -> Option<NodeId> {
    match fault {
        Fault::Crash { node } | Fault::TearWrite { node } => Some(*node),
        _ => None,
    }
}

/// Whether what is left of a schedule is still within its fault model. Only the loss of a message
/// in a synchronous system depends on another fault.
pub(super) fn is_allowed(faults: &[TimedFault], model: &FaultModel) -> bool {
    let crashes =
        |at, node| faults.iter().any(|it| it.at == at && crashed(&it.fault) == Some(node));
    model.timing != Timing::Synchronous
        || faults.iter().all(|timed| match timed.fault {
            Fault::Drop { message } => crashes(timed.at, message.from),
            _ => true,
        })
}

/// The world as the observer of a recorded run sees it.
struct AfterEvent<'a, P: Protocol> {
    sim: &'a Simulation<P>,
    changed: Range<u16>,
}

impl<P: Protocol> WorldView<P> for AfterEvent<'_, P> {
    fn node_count(&self) -> u16 {
        self.sim.world().node_count()
    }

    fn node(&self, id: NodeId) -> ObservedNode<'_, P> {
        WorldView::node(self.sim.world(), id)
    }

    fn clock_us(&self, id: NodeId) -> Option<u64> {
        Some(self.sim.runtime(id).clock.reading_us(self.sim.now()))
    }

    fn is_byzantine(&self, id: NodeId) -> bool {
        self.sim.world().is_byzantine(id)
    }

    fn twins(&self) -> &[Twin] {
        self.sim.world().twins()
    }

    fn is_cut(&self, link: Link) -> bool {
        WorldView::is_cut(self.sim.world(), link)
    }

    fn any_cut(&self, which: &dyn Fn(Link) -> bool) -> bool {
        self.sim.world().any_cut(which)
    }

    fn changed(&self) -> Range<u16> {
        self.changed.clone()
    }

    fn has_asked(&self) -> bool {
        self.sim.world().has_asked()
    }

    fn for_each_asked(&self, look: &mut dyn FnMut(NodeId, &P::Request)) {
        self.sim.world().for_each_asked(look);
    }
}
