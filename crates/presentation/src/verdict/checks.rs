//! Whether a run has exercised a property. A property that nothing in the run could have violated
//! counts as not checked, rather than as holding.

use splitbrain_base::lang::StaticText;
use splitbrain_judge::operation::Action;
use splitbrain_sim::protocol::Property;

use crate::events::lanes::requests::RequestStep;
use crate::events::lanes::{ClientOperation, Lanes};
use crate::verdict::property_view::Verdict;

/// Why linearizability is undecided: unlike with other reasons, a violation may have been missed.
pub const TOO_MANY_ORDERS: StaticText = StaticText::new(
    "the history has more than 10,000 possible orders",
    "历史的可能顺序超过 10000 种",
);

/// The reason for skipping a property that assumes that all nodes are honest.
pub const BYZANTINE_NODE: StaticText =
    StaticText::new("it assumes that no node is Byzantine", "该性质假设没有拜占庭节点");
/// The reason for skipping a script's property that reads a Byzantine node's variables.
pub const READS_BYZANTINE_STATE: StaticText =
    StaticText::new("it reads the state of a Byzantine node", "该性质读取了拜占庭节点的状态");

/// What a run has shown about a property up to a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    Holds,
    Violated,
    /// Carries the reason in lower case, which is empty if the property's own text gives it.
    NotChecked(StaticText),
}

impl Check {
    /// Converts a verdict. A liveness goal that is neither reached nor stalled is not checked.
    pub fn of_verdict(verdict: Verdict) -> Check {
        match verdict {
            Verdict::Holds => Check::Holds,
            Verdict::Violated | Verdict::Stalled { .. } => Check::Violated,
            Verdict::Waiting { .. } | Verdict::Impossible => {
                Check::NotChecked(StaticText::default())
            }
        }
    }
}

/// The prefix of a run, from which a protocol decides whether a property has been exercised.
pub struct SoFar<'a> {
    /// The number of events in the prefix.
    pub applied: u32,
    /// The client operations of the whole run, including those after the prefix.
    pub lanes: &'a Lanes,
    /// The properties that the observer has reported evidence for.
    pub evidence: &'a [&'static [Property]],
    /// A node has been a leader, or has held a lock.
    pub has_leader: bool,
    /// A node has responded to a request.
    pub has_response: bool,
}

impl SoFar<'_> {
    fn completed(&self) -> impl Iterator<Item = &ClientOperation> {
        self.lanes
            .operations
            .iter()
            .filter(|operation| operation.answered().is_some_and(|at| at.event < self.applied))
    }

    /// Whether a write or an update has been acknowledged.
    pub fn has_write(&self) -> bool {
        self.completed().any(|operation| !matches!(operation.access.action, Action::Read(_)))
    }

    pub fn has_read(&self) -> bool {
        let mut steps = self.lanes.steps.iter().take_while(|step| step.at.event < self.applied);
        steps.any(|step| matches!(step.step, RequestStep::Found { .. }))
            || self.completed().any(|operation| matches!(operation.access.action, Action::Read(_)))
    }

    /// Whether a register was read before any read-modify-write of it was invoked.
    pub fn has_plain_read(&self) -> bool {
        let mut first_update = [u32::MAX; 256];
        for operation in self.lanes.operations.iter().rev() {
            if matches!(operation.access.action, Action::Update(..)) {
                first_update[usize::from(operation.access.key)] = operation.asked.event;
            }
        }
        self.completed().any(|operation| {
            let limit = first_update[usize::from(operation.access.key)];
            matches!(operation.access.action, Action::Read(_))
                && operation.answered().is_some_and(|at| at.event < limit)
        })
    }

    pub fn has_evidence_for(&self, property: Property) -> bool {
        self.evidence.iter().any(|properties| properties.contains(&property))
    }
}

/// Returns the reason given by `en` and `zh` if `is_checked` is false, and otherwise `None`.
pub fn unless(is_checked: bool, en: &'static str, zh: &'static str) -> Option<StaticText> {
    (!is_checked).then_some(StaticText::new(en, zh))
}
