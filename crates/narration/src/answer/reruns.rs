//! What reruns of a scenario have shown. The lead tells the most important, and “Why?” the rest.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::{FaultOutcome, ParamText, Player, ViolationView};
use splitbrain_presentation::text::words::{at_time, names, property_name, sentence, spaced};

use crate::answer::probe::FailedProbe;
use crate::consequence::Consequence;
use crate::highlights::{Highlight, Topic};
use crate::node_action::if_kept;
use crate::outcome::Outcome;
use crate::{ReasonStep, ViolationStory};

/// The refusal that has decided a run.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyStep {
    pub highlight: Highlight,
    /// The index of the invariant that the same scenario violates with the refusal's rule off.
    pub prevents: Option<usize>,
}

/// The results of the reruns.
#[derive(Clone, Copy, Default)]
pub struct Tested<'a> {
    pub consequence: Option<&'a Consequence>,
    pub key_step: Option<&'a KeyStep>,
    pub failed_probe: Option<&'a FailedProbe>,
    /// The faults without which the violation in the answer's headline does not happen. Empty if
    /// that is the run's first violation, whose causes its `ViolationStory` already has.
    pub needed_faults: &'a [FaultOutcome],
    /// A broken rule that prevents that violation when it alone is kept.
    pub needed_rule: Option<&'a ParamText>,
    /// The run has no fault, and goes well at the usual latency, which is lower.
    pub is_slower: bool,
}

impl Tested<'_> {
    /// The events of the faults without which `violation` does not happen.
    pub(super) fn faults_behind(
        &self,
        violation: &ViolationView,
        story: Option<&ViolationStory>,
    ) -> Vec<u32> {
        match story {
            Some(story) if story.property == violation.property => {
                story.steps.iter().filter(|step| step.is_fault).map(ReasonStep::event).collect()
            }
            _ => self.needed_faults.iter().filter_map(|fault| fault.event).collect(),
        }
    }

    /// The lead's sentence on what did not happen, without its full stop, if a rerun bears on the
    /// outcome.
    pub(super) fn contrast(&self, player: &dyn Player, outcome: &Outcome) -> Option<LocalizedText> {
        if self.is_slower && outcome.is_failure() {
            return Some(localized!(
                "The timeouts are too short for this latency",
                "对这个延迟来说，超时太短了"
            ));
        }

        if let Outcome::Blocked { nodes, .. } = outcome
            && let Some(KeyStep { highlight, prevents: Some(property) }) = self.key_step
            && matches!(&highlight.topic, Topic::Refusal(refusal) if refusal.is_wait)
        {
            return Some(localized!(
                "If {} did not wait, {} would be violated",
                "如果 {} 不等待，就会违反{}",
                names(player.cluster(), nodes),
                spaced(&property_name(player.cluster(), *property))
            ));
        }

        match (outcome, self.needed_rule, self.failed_probe) {
            (Outcome::Violated { .. }, Some(rule), _) => {
                Some(localized!("{}, that would not happen", "{}，就不会这样", if_kept(rule)))
            }
            (_, _, Some(probe)) if outcome.has_no_obstacle() => Some(probe.in_words(player)),
            _ => None,
        }
    }

    /// The other results, each in a sentence or two.
    pub(super) fn in_words(&self, player: &dyn Player) -> Vec<LocalizedText> {
        let mut texts = Vec::new();
        if let Some(KeyStep { highlight, prevents: Some(property) }) = self.key_step {
            texts.push(localized!(
                "{} Without that rule, {} would have been violated.",
                "{}没有这条规则，就会违反{}。",
                at_time(highlight.at.time, &sentence(&highlight.title)),
                spaced(&property_name(player.cluster(), *property))
            ));
        }
        texts.extend(self.consequence.map(|consequence| consequence.text.clone()));
        texts
    }
}
