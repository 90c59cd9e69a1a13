//! Decides whether a run has settled or is stuck, and how long it has to be to tell. The decision
//! depends only on the simulated events, so a link that records the length ends the same way.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::player::Player;
use crate::verdict::final_state::FinalState;

/// A run has settled after this many of its longest timeouts with nothing but heartbeats.
const QUIET_TIMEOUTS: u64 = 2;
/// A run is stuck after this many of its longest timeouts without progress.
const STUCK_TIMEOUTS: u64 = 10;
/// A run that keeps making progress stops at this multiple of `patience_us` after its last input.
const LIMIT_WAITS: u64 = 5;
/// The lower bound on a run's longest timeout, and the smallest step by which a run grows.
const TIMEOUT_US_MIN: u64 = 100_000;
/// A run stops growing after this many events since its last request or fault.
const GROWTH_EVENTS_MAX: u32 = 50_000;
/// `GROWTH_EVENTS_MAX` applies per this many nodes, because a larger cluster has more heartbeats.
const GROWTH_NODES: u32 = 250;
/// The most events that a run grows to, because all of them stay in memory.
pub const MEMORY_EVENTS_MAX: u32 = 500_000;

/// What the simulated part of a run has done lately, and what it still waits for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    /// The last request or fault, or the arrival of a delayed message. It may lie in the future.
    pub last_input: Time,
    /// The last input, answer to a client or change of the liveness goal outside a livelock.
    pub last_progress: Time,
    /// The liveness goal keeps being reached and lost again, while no client gets an answer.
    pub is_livelocked: bool,
    /// The time of the last progress, write, finding, or delivery of a message other than a
    /// heartbeat.
    pub last_traffic: Time,
    /// The longest timer, message latency, disk write or node step so far.
    pub timeout_us: u64,
    /// The protocol's stall timeout while its goal is pending, and otherwise 0.
    pub stall_us: u64,
    /// Paused nodes that have a request to take.
    pub paused_with_requests: Vec<NodeId>,
    /// Nothing at all is scheduled.
    pub is_idle: bool,
    /// The simulator has ended the run at a limit of its memory.
    pub is_full: bool,
}

impl Activity {
    fn timeouts(&self, count: u64) -> u64 {
        self.timeout_us.max(TIMEOUT_US_MIN).saturating_mul(count)
    }

    /// The time without progress after which the run is stuck.
    pub fn patience_us(&self) -> u64 {
        // A stall begins only after its timeout.
        self.timeouts(STUCK_TIMEOUTS).max(self.stall_us + 1_000)
    }

    /// The time at which a run that waits for something is stuck or reaches its limit.
    pub fn deadline(&self) -> Time {
        let limit_at = self.last_input + self.patience_us().saturating_mul(LIMIT_WAITS);
        limit_at.min(self.last_progress + self.patience_us())
    }
}

/// The state in which a run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EndState {
    /// No request is pending, and nothing new happens.
    Settled,
    /// Something is pending, and there is no progress.
    Stuck,
    /// The run is neither settled nor stuck, and has reached its limit of events, memory or time.
    Limit,
    /// The run is too short to tell.
    Unfinished,
}

impl EndState {
    /// The name in the JavaScript API.
    pub fn name(self) -> &'static str {
        match self {
            EndState::Settled => "settled",
            EndState::Stuck => "stuck",
            EndState::Limit => "limit",
            EndState::Unfinished => "unfinished",
        }
    }
}

/// The verdict on a run that is simulated to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settling {
    pub state: EndState,
    /// The length to try next if the run is unfinished, and otherwise its own.
    pub next_length: Time,
    pub activity: Activity,
    /// If the run is stuck because leaders keep replacing each other, the number of recent
    /// elections.
    pub churn: Option<usize>,
}

/// What keeps a run from having settled.
#[derive(Clone, Copy, Debug, Default)]
struct Pending {
    /// A request waits, the goal does not last, or a replicated log has no leader with a quorum.
    waits: bool,
    /// Leaders keep replacing each other.
    churns: bool,
    events: u32,
    events_since_input: u32,
}

/// Judges a run that is simulated to its end; `None` for an imported trace.
pub fn settling(player: &dyn Player) -> Option<Settling> {
    Some(settling_with_state(player)?.0)
}

/// [`settling`], and the final state that it rests on.
pub fn settling_with_state(player: &dyn Player) -> Option<(Settling, FinalState)> {
    let mut activity = player.simulation().activity()?;
    let now = player.progress().simulated;
    let events = player.event_count();
    let last = FinalState::at_end(player, &activity);
    let terms = || player.role_spans().iter().filter(|span| span.role.style.has_crown());
    let lately = Time(now.us().saturating_sub(activity.patience_us() / 2));
    let lately = lately.max(activity.last_progress);
    let elected = terms().filter(|span| last.has_log && span.from.time > lately).count();
    let churn = (elected > 1).then_some(elected);
    if last.lacks_leader() && !last.has_waiting() && churn.is_none() {
        // The cluster gets its full time to replace a leader, however that one was lost.
        let deposed = terms().filter_map(|span| Some(span.to?.time)).max();
        activity.last_progress = activity.last_progress.max(deposed.unwrap_or_default());
    }
    let scale = (player.cluster().nodes.len() as u32 / GROWTH_NODES).max(1);
    let pending = Pending {
        waits: last.has_waiting() || last.lacks_leader() || activity.is_livelocked,
        churns: churn.is_some(),
        events,
        events_since_input: (events - player.events_until(activity.last_input)) / scale,
    };
    let (state, next_length) = decide(&activity, pending, now);
    let churn = if state == EndState::Stuck { churn } else { None };
    Some((Settling { state, next_length, activity, churn }, last))
}

/// Returns the state of a run at `now`, and the length to simulate next if it is unfinished.
fn decide(activity: &Activity, pending: Pending, now: Time) -> (EndState, Time) {
    let quiet_at = activity.last_traffic + activity.timeouts(QUIET_TIMEOUTS);
    let stuck_at = activity.last_progress + activity.patience_us();
    let limit_at = activity.deadline();
    let is_too_long =
        pending.events >= MEMORY_EVENTS_MAX || pending.events_since_input >= GROWTH_EVENTS_MAX;
    let state = if activity.is_full {
        EndState::Limit
    } else if !pending.waits && (activity.is_idle || now >= quiet_at) {
        EndState::Settled
    } else if activity.is_idle || now >= stuck_at {
        if pending.waits || pending.churns { EndState::Stuck } else { EndState::Settled }
    } else if is_too_long || now >= limit_at {
        EndState::Limit
    } else {
        // Growth at most doubles what counts against a limit, so it overshoots none by much.
        let since = if now < activity.last_input { Time::ZERO } else { activity.last_input };
        let farthest = now + now.since(since).max(TIMEOUT_US_MIN);
        let decided_at = if pending.waits { stuck_at } else { stuck_at.min(quiet_at) };
        // Whole multiples of 10 ms keep links short.
        let next_us = decided_at.min(limit_at).min(farthest).us().next_multiple_of(10_000);
        return (EndState::Unfinished, Time(next_us));
    };
    (state, now)
}

#[cfg(test)]
mod tests {
    use super::*;

    const WAITS: Pending = Pending { waits: true, ..NOTHING };
    const NOTHING: Pending =
        Pending { waits: false, churns: false, events: 0, events_since_input: 0 };

    /// A run with a timeout of 300 ms; its last input, progress and traffic are in ms.
    fn activity(input: u64, progress: u64, traffic: u64) -> Activity {
        Activity {
            last_input: Time::from_ms(input),
            last_progress: Time::from_ms(progress),
            last_traffic: Time::from_ms(traffic),
            timeout_us: 300_000,
            ..Activity::default()
        }
    }

    /// Grows a run from 240 ms; `at` gives its activity for a length in ms.
    fn grown(at: impl Fn(u64) -> Activity, pending: Pending) -> (EndState, u64) {
        let mut now = Time::from_ms(240);
        loop {
            match decide(&at(now.us() / 1_000), pending, now) {
                (EndState::Unfinished, next) => {
                    assert!(next > now);
                    now = next;
                }
                (state, _) => return (state, now.us() / 1_000),
            }
        }
    }

    #[test]
    fn a_run_settles_after_two_quiet_timeouts_and_is_stuck_after_ten() {
        assert_eq!(grown(|_| activity(100, 200, 230), NOTHING), (EndState::Settled, 830));
        assert_eq!(grown(|now| activity(100, 200, now), WAITS), (EndState::Stuck, 3_200));
        let slow = |now| Activity { stall_us: 5_000_000, ..activity(100, 200, now) };
        assert_eq!(grown(slow, WAITS), (EndState::Stuck, 5_210));
    }

    #[test]
    fn endless_retries_settle_unless_leaders_keep_changing() {
        let retries = |now| activity(100, 200, now);
        assert_eq!(grown(retries, NOTHING), (EndState::Settled, 3_200));
        assert_eq!(grown(retries, Pending { churns: true, ..NOTHING }), (EndState::Stuck, 3_200));
    }

    #[test]
    fn a_future_input_is_waited_for_and_an_idle_run_is_not() {
        assert_eq!(grown(|_| activity(9_000, 9_000, 9_000), NOTHING), (EndState::Settled, 9_600));
        let idle = |_| Activity { is_idle: true, ..activity(100, 200, 230) };
        assert_eq!(grown(idle, NOTHING), (EndState::Settled, 240));
        assert_eq!(grown(idle, WAITS), (EndState::Stuck, 240));
    }

    #[test]
    fn endless_progress_and_too_many_events_stop_at_the_limit() {
        assert_eq!(grown(|now| activity(100, now, now), NOTHING), (EndState::Limit, 15_100));
        let busy = |_| activity(100, 200, 230);
        for pending in [
            Pending { events_since_input: GROWTH_EVENTS_MAX, ..WAITS },
            Pending { events: MEMORY_EVENTS_MAX, ..NOTHING },
        ] {
            assert_eq!(grown(busy, pending), (EndState::Limit, 240));
        }
        let full = |_| Activity { is_full: true, is_idle: true, ..activity(100, 200, 230) };
        assert_eq!(grown(full, NOTHING), (EndState::Limit, 240));
    }
}
