//! What a recorded run has done lately, for the decision whether it has settled.

use splitbrain_sim::event::{Event, EventCategory};
use splitbrain_sim::protocol::{Effect, Goal, NodeId, Protocol};
use splitbrain_sim::recording::trace::{EventRecord, IntervalKind};
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::scheduler::clock::RATE_EXACT;
use splitbrain_sim::script_hooks::ScriptHooks;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use crate::cluster::roles::MessageClass;
use crate::playback::Playback;
use crate::player::Player;
use crate::protocol_view::ProtocolView;
use crate::verdict::settling::Activity;

/// A run that loses its liveness goal more often than this without an answer is in a livelock.
const GOAL_LOSSES_MAX: usize = 3;

/// The running maximum of timer spans and message latencies: each event that raised it, with the
/// new maximum in µs.
#[derive(Default)]
pub(super) struct LongestWaits(Vec<(u32, u64)>);

impl LongestWaits {
    pub(super) fn watch<P: Protocol>(&mut self, event: &Event<P>, index: u32) {
        let timers = event.effects.iter().filter_map(|effect| match effect {
            Effect::SetTimer { span, .. } => Some(span.max_us),
            _ => None,
        });
        let flights = event.sent.iter().map(|sent| sent.due.since(event.time));
        let longer = timers.chain(flights).max().filter(|us| *us > self.longest_us());
        self.0.extend(longer.map(|us| (index, us)));
    }

    /// Keeps what happened in the first `count` events.
    pub(super) fn truncate(&mut self, count: u32) {
        self.0.retain(|(event, _)| *event < count);
    }

    fn longest_us(&self) -> u64 {
        self.0.last().map_or(0, |(_, us)| *us)
    }
}

impl<P: ProtocolView> Playback<P> {
    pub(super) fn recent_activity(&self) -> Activity {
        let run = &self.run;
        let trace = self.run.trace();
        let last_input = self.last_input();
        let changed = trace.goals.last().map_or(Time::ZERO, |(_, time, _)| *time).max(last_input);

        let is_busy_script =
            self.protocol().hooks().is_some_and(|hooks| !self.runs_in_background(hooks));
        let timeout_us = self.timeout_us();
        // A script without a goal does not say what progress is, so any new state may be some.
        let is_unjudged =
            is_busy_script && run.goal() == Goal::Idle && !self.has_recurred(changed, timeout_us);

        let answered = self.last_time(last_input, &|index, event| {
            event.answers || is_unjudged || self.run_log.lanes.is_answer(index)
        });
        let livelock = self.livelock_since(answered, timeout_us);
        let last_progress = livelock.unwrap_or(answered.max(changed));

        let found = trace.observations.last().map_or(Time::ZERO, |(event, _)| trace.time(*event));
        // A script may count silent timeouts before it acts.
        let last_traffic = self
            .last_time(last_progress.max(found), &|_, event| is_busy_script || self.is_news(event));
        let endless = SimulationConfig { until: Time(u64::MAX), ..run.setup().clone() };
        let is_waiting = run.goal() == Goal::Possible;

        Activity {
            last_input,
            last_progress,
            is_livelocked: livelock.is_some(),
            last_traffic,
            timeout_us,
            stall_us: if is_waiting { run.stall_timeout_us() } else { 0 },
            paused_with_requests: self.paused_with_requests(),
            is_idle: run.latest().next_time(&endless).is_none(),
            is_full: self.progress().is_full,
        }
    }

    /// Whether timers are running, and all of them are a script's background timers.
    fn runs_in_background(&self, hooks: &dyn ScriptHooks<P>) -> bool {
        let world = self.run.latest().world();
        let mut has_timer = false;
        for (id, node) in world.nodes() {
            for armed in node.timers() {
                if !hooks.is_background_timer(self.run.setup().original(id), &armed.timer) {
                    return false;
                }
                has_timer = true;
            }
        }
        has_timer
    }

    /// Detects a livelock. Returns the time at which the goal's losses after `from` exceeded
    /// `GOAL_LOSSES_MAX`, provided that it is still being lost near the end of the run.
    fn livelock_since(&self, from: Time, timeout_us: u64) -> Option<Time> {
        let changes = self.run.trace().goals.array_windows();
        let lost = changes.filter(|[(.., goal), (_, at, _)]| *goal == Goal::Reached && *at > from);
        let mut losses = lost.map(|[_, (_, at, _)]| *at).skip(GOAL_LOSSES_MAX);
        let since = losses.next()?;
        let last = losses.last()?;
        let wait_us = Activity { timeout_us, ..Activity::default() }.patience_us();
        (self.run.simulated().since(last) < wait_us / 2).then_some(since)
    }

    /// Whether every node is in the same state as one stuck timeout (`patience_us`) ago. False if
    /// that time is before `from`.
    fn has_recurred(&self, from: Time, timeout_us: u64) -> bool {
        let wait_us = Activity { timeout_us, ..Activity::default() }.patience_us();
        let then = self.run.simulated().us().checked_sub(wait_us).map(Time);
        then.filter(|then| *then >= from).is_some_and(|then| {
            self.run.with_state_at(self.events_until(then), |sim, _| {
                let mut pairs = sim.world().nodes().zip(self.run.latest().world().nodes());
                pairs.all(|((_, old), (_, new))| old.state == new.state && old.synced == new.synced)
            })
        })
    }

    fn last_input(&self) -> Time {
        let setup = self.run.setup();
        let trace = self.run.trace();
        let fault_events = trace.fault_events.values().flatten();
        let messages = fault_events.filter_map(|event| trace.events[*event as usize].message.get());
        let arrivals = messages.map(|message| trace.messages[message as usize].due);
        let fault = setup.faults.last().map(|fault| fault.at);
        let request = setup.requests.last().map(|(at, ..)| *at);
        arrivals.chain(fault).chain(request).max().unwrap_or_default()
    }

    /// The time of the last event after `from` that `counts`, or else `from`.
    fn last_time(&self, from: Time, counts: &dyn Fn(u32, &EventRecord) -> bool) -> Time {
        let events = self.run.trace().events.iter().enumerate().rev();
        let mut later = events.take_while(|(_, event)| event.time > from);
        let last = later.find(|(index, event)| counts(*index as u32, event));
        last.map_or(from, |(_, event)| event.time)
    }

    /// Whether an event is a write, or the delivery of something other than a heartbeat.
    fn is_news(&self, event: &EventRecord) -> bool {
        let is_heartbeat = |id: u32| {
            let message = &self.run.trace().messages[id as usize].message;
            let kind = usize::from(self.protocol().message_kind(message));
            let class = self.class_in_protocol(id);
            matches!(class, MessageClass::Heartbeat | MessageClass::HeartbeatReply)
                || self.cluster.message_kinds.get(kind).is_some_and(|kind| kind.is_background)
        };
        match event.category {
            EventCategory::Deliver => !event.message.get().is_some_and(is_heartbeat),
            category => category == EventCategory::Synced,
        }
    }

    /// The longest timer, latency, step or disk write of the run, with slow clocks taken into
    /// account.
    fn timeout_us(&self) -> u64 {
        let disk = self.run.setup().disk;
        let forced_us = match disk.force {
            Latency::Fixed { us } | Latency::Uniform { max_us: us, .. } => us,
            Latency::Exponential { min_us, mean_us } => min_us + mean_us,
        };
        let wait_us = self.run_log.waits.longest_us().max(self.cluster.detection_us);
        let of_node = |node: u16| {
            let runtime = self.run.latest().runtime(NodeId(node));
            let rate = runtime.clock.rate_permille().min(RATE_EXACT);
            (wait_us.saturating_mul(RATE_EXACT.into()) / u64::from(rate)).max(runtime.step_us)
        };
        (0..self.protocol().nodes()).map(of_node).fold(forced_us.max(disk.lazy_us), u64::max)
    }

    fn paused_with_requests(&self) -> Vec<NodeId> {
        let requests = &self.run.setup().requests;
        let trace = self.run.trace();
        let pauses = trace.intervals.iter();
        let pauses = pauses
            .filter(|interval| interval.kind == IntervalKind::Paused && interval.to.is_none());
        let asked = pauses.filter(|pause| {
            let paused = trace.time(pause.from)..=self.run.simulated();
            requests.iter().any(|(at, node, _)| *node == pause.node && paused.contains(at))
        });
        asked.map(|pause| pause.node).collect()
    }
}
