//! The state of the explorer (the model checker): the next search, the running task, and its
//! results.

use std::rc::Rc;

use splitbrain_check::search_job::{
    Budget, Escape, Limits, Outcome, SearchReport, SearchRequest, SearchTask,
};
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::{Msg, Opaque};
use splitbrain_page::state::tools::CheckMsg;
use splitbrain_sim::time::Time;

/// The number of random continuations sampled from each moment, to find where a violation becomes
/// inevitable.
pub(crate) const FUTURES: u32 = 40;
/// The most moments of a run from which continuations are sampled.
pub const MOMENTS: u32 = 32;

/// Messages about the explorer.
#[derive(Clone, Debug, PartialEq)]
pub enum ExplorerMsg {
    Started {
        draft: Box<Draft>,
    },
    /// Start the search at this position among the report's `rule_searches`.
    RuleSearched {
        position: usize,
    },
    FuturesAsked,
    Paused {
        paused: bool,
    },
    Reported {
        report: Rc<SearchReport>,
    },
    /// Play the first counterexample that was found.
    Opened,
    /// Play the run of the verdict at this position in the report.
    Played {
        position: usize,
    },
}

impl From<ExplorerMsg> for Msg {
    fn from(msg: ExplorerMsg) -> Msg {
        CheckMsg::Own(Opaque::new(msg)).into()
    }
}

/// The budget of a search without faults.
const NO_FAULTS: &str = "";
/// The fault budget of each round of an automatic search, which widens until it finds a violation.
/// Every rule whose violation a short search can find is caught by one of these.
pub const ROUNDS: [&str; 5] =
    [NO_FAULTS, "timer=1", "crash=1", "crash=1,timer=2", "lose=1,timer=1"];
/// The fault budget of each round of a script's automatic search. Scripts need more timer firings.
pub(crate) const SCRIPT_ROUNDS: [&str; 7] = [
    NO_FAULTS,
    "timer=1",
    "timer=3",
    "crash=1,timer=2",
    "lose=1,timer=2",
    "timer=6",
    "crash=1,lose=1,timer=4",
];
/// The limits of one round.
const ROUND_LIMITS: Limits = Limits { states: 400_000, megabytes: 512, seconds: 15 };

/// The settings of the next search.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    /// The index into `rounds` in an automatic search; `None` if the user set the budget.
    pub round: Option<usize>,
    /// The budgets of all rounds.
    pub rounds: &'static [&'static str],
    /// Whether the search starts at the playhead and not at the beginning.
    pub here: bool,
    /// The index of the property to violate; `None` for any.
    pub wanted: Option<usize>,
    pub budget: Budget,
    pub limits: Limits,
    /// Whether it searches a scenario that shows a rule's effect, in place of the open one.
    pub is_of_rule: bool,
}

impl Draft {
    /// The settings for this round of an automatic search; `None` after the last round.
    pub fn round(&self, round: usize) -> Option<Draft> {
        let budget = self.rounds.get(round)?.parse().ok()?;
        Some(Draft { round: Some(round), budget, limits: ROUND_LIMITS, ..self.clone() })
    }

    /// Whether the search was started from the script editor, which then shows its result.
    pub(crate) fn is_of_script(&self) -> bool {
        self.round.is_some() && self.rounds == SCRIPT_ROUNDS
    }
}

impl Default for Draft {
    fn default() -> Draft {
        Draft {
            round: None,
            rounds: &ROUNDS,
            here: false,
            wanted: None,
            budget: Budget::default(),
            limits: Limits { states: 1_000_000, megabytes: 512, seconds: 60 },
            is_of_rule: false,
        }
    }
}

/// For each sampled moment of the run, the share of continuations that violate a property.
pub struct Strip(pub Rc<Vec<ViolationShare>>);

/// The number of random futures that violate a property from a moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViolationShare {
    pub from: Time,
    pub broken: u32,
    pub of: u32,
    pub escape: Escape,
}

/// A request to the explorer and its latest report.
#[derive(Clone, PartialEq)]
pub struct Task {
    pub request: Rc<SearchRequest>,
    pub report: Rc<SearchReport>,
    pub paused: bool,
}

/// The settings of the latest search. They outlast the run, unlike its [`Task`] and [`Strip`].
pub fn draft(model: &Model) -> Draft {
    model.tool_states.get().cloned().unwrap_or_default()
}

pub fn task(model: &Model) -> Option<&Task> {
    model.run_states.get()
}

/// The task, if it is a search for violations.
pub fn search(model: &Model) -> Option<&Task> {
    task(model).filter(|task| matches!(task.request.task, SearchTask::Violation { .. }))
}

impl Task {
    pub(crate) fn has_found(&self) -> bool {
        self.report.outcome == Outcome::Found
    }

    pub fn has_failed(&self) -> bool {
        matches!(self.report.outcome, Outcome::Failed(_))
    }
}

/// The first moment from which a violation seems inevitable, and the moment before it. At that
/// moment and all later ones, every sampled continuation violates a property and no safe schedule
/// is known.
pub(crate) fn inevitable_from(
    strip: &[ViolationShare],
) -> Option<(ViolationShare, Option<ViolationShare>)> {
    let lost = |share: &ViolationShare| {
        share.of > 0 && share.broken == share.of && share.escape != Escape::Exists
    };
    let index = strip.iter().rposition(|share| !lost(share)).map_or(0, |open| open + 1);
    let first = *strip.get(index)?;
    Some((first, index.checked_sub(1).map(|before| strip[before])))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn inevitable_is_what_every_later_future_breaks() {
        let share = |ms, broken| ViolationShare {
            from: Time::from_ms(ms),
            broken,
            of: 4,
            escape: Escape::Unknown,
        };
        let strip = [share(0, 1), share(1, 4), share(2, 3), share(3, 4), share(4, 4)];
        assert_eq!(inevitable_from(&strip), Some((strip[3], Some(strip[2]))));
        assert_eq!(inevitable_from(&strip[3..]), Some((strip[3], None)));
        assert_eq!(inevitable_from(&strip[..1]), None);
        assert_eq!(inevitable_from(&[]), None);
        let lucky = ViolationShare { escape: Escape::Exists, ..strip[3] };
        assert_eq!(inevitable_from(&[lucky, strip[4]]), Some((strip[4], Some(lucky))));
    }
}
