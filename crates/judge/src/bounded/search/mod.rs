//! The search for a linearization, over actions and states that are numbers.
//!
//! It linearizes operations just in time (Lowe, "Testing for Linearizability", 2017): a
//! configuration is the next response, the pending operations that have taken effect, and the
//! state. An operation that timed out stays pending forever, so those are kept apart and counted by
//! action. An operation takes effect only after its predecessor in its session.
//!
//! Two passes alternate, with growing limits. One looks for a linearization, furthest configuration
//! first, and uses timed-out operations only where nothing else works. The other tries to refute
//! the part where the first got stuck. It assumes nothing about what came before and lets timed-out
//! operations take effect any number of times, which leaves few configurations.

mod pass;
mod slots;
mod states;
mod timeline;
mod used;

pub(crate) use crate::bounded::search::states::States;
pub(crate) use crate::bounded::search::timeline::number_actions;

use crate::bounded::bisect::{Finding, Illegal};
use crate::bounded::search::pass::{End, Pass, Plan};
use crate::bounded::search::timeline::{Call, Timeline};
use crate::budget::{Budget, Cause};

/// By round: for how many responses the search goes back rather than use a timed-out operation.
/// Going far back saves them for later, but is expensive if many operations are concurrent.
const PENALTIES: [usize; 3] = [8, 1, 24];

/// A sequential specification.
pub(crate) trait Machine {
    /// Returns the state after the action, or `None` if the action is illegal in `state`.
    fn step(&mut self, action: u32, state: u64) -> Option<u64>;

    /// Whether the action leaves every state unchanged.
    fn only_reads(&self, action: u32) -> bool;

    /// The index of the last response that the action could help to explain if it timed out.
    fn useful_until(&self, _action: u32) -> u32 {
        u32::MAX
    }

    /// Whether repeating the action leads to ever more states, as a push does.
    fn grows_state(&self, _action: u32) -> bool {
        false
    }

    /// The object that the action is on, if there are several. Actions on different ones commute.
    fn key(&self, _action: u32) -> Option<u32> {
        None
    }

    /// A state that allows whatever any state allows, if there is one.
    fn any_state(&self) -> Option<u64> {
        None
    }

    /// The memory that the states take.
    fn bytes(&self) -> usize {
        0
    }

    /// What a step costs, in steps of the budget.
    fn cost(&self) -> usize {
        1
    }
}

/// Searches for a linearization. If there is none, the suspect is the first response that the
/// search is known not to get past.
pub(crate) fn search(
    machine: &mut dyn Machine,
    calls: &[Call],
    initial: u64,
    budget: &Budget,
) -> Finding<()> {
    let timeline = Timeline::new(calls, machine);
    let all = timeline.completed.len();
    let illegal = |explained, stuck: usize| {
        let suspect = Some(stuck + 1);
        Finding::Illegal(Illegal { reason: (), explained, suspect, is_proven: false })
    };

    let (mut explained, mut round) = (0, 0);
    loop {
        let scale = 1_usize << (2 * round).min(30);
        let window = scale.saturating_mul(scale).saturating_mul(64);
        let patience = scale.saturating_mul(100_000);
        let penalty = PENALTIES[round % PENALTIES.len()];
        let plan = Plan::Explain { penalty, horizon: window, variants: scale };
        let (end, furthest) = Pass::new(machine, &timeline, plan, budget).run(initial, patience);
        explained = explained.max(furthest);
        let is_full = match end {
            End::Reached => return Finding::Legal,
            End::Exhausted => return illegal(explained, furthest),
            End::Stopped(Cause::Memory) => true,
            End::Stopped(cause) => return Finding::Open { cause, explained },
            End::GaveUp => false,
        };
        // Refuting needs little memory, so it gets a last try without other limits.
        let (window, patience) = if is_full { (all, usize::MAX) } else { (window, patience) };
        let (start, state) = match machine.any_state() {
            Some(any) if explained > window => (explained - window, any),
            _ => (0, initial),
        };
        let plan = Plan::Refute { start, end: explained.saturating_add(window).min(all) };
        let (end, furthest) = Pass::new(machine, &timeline, plan, budget).run(state, patience);
        if start == 0 && timeline.timeouts.is_empty() {
            explained = explained.max(furthest);
        }
        match end {
            End::Exhausted => return illegal(explained, furthest),
            _ if explained == all => return Finding::Legal,
            End::Stopped(cause) if cause != Cause::Memory => {
                return Finding::Open { cause, explained };
            }
            _ if is_full => return Finding::Open { cause: Cause::Memory, explained },
            _ => round += 1,
        }
    }
}

impl Finding<()> {
    /// Adds the reason to a search's finding. The search knows the results of pending operations,
    /// which a prefix does not. So its suspect `is_proven` only if results do not limit effects.
    pub(crate) fn because<R>(self, reason: R, is_proven: bool) -> Finding<R> {
        match self {
            Finding::Legal => Finding::Legal,
            Finding::Open { cause, explained } => Finding::Open { cause, explained },
            Finding::Illegal(Illegal { explained, suspect, .. }) => {
                Finding::Illegal(Illegal { reason, explained, suspect, is_proven })
            }
        }
    }
}
