//! Tells a violation, and the findings that it rests on. `blame` adds its causes.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_presentation::player::{Moment, Player, ViolationView};
use splitbrain_presentation::text::words::{at_time, sentence};
use splitbrain_sim::protocol::{Property, PropertyKind};
use splitbrain_sim::time::Time;

use crate::causes::with_causes;
use crate::highlights::Highlights;
use crate::noticed::evidence;
use crate::{Compared, text_of_event, time_of};

/// The most findings before a violation that become steps of its explanation.
const FINDINGS_MAX: usize = 3;

/// A violated property, in sentences.
#[derive(Clone, Debug, PartialEq)]
pub struct ViolationStory {
    /// Index into the cluster's properties.
    pub property: usize,
    pub moment: Moment,
    /// For instance "Two values are chosen, first “blue” and now “green”."
    pub headline: LocalizedText,
    /// The faults and the broken rule without which it does not happen.
    pub reason: LocalizedText,
    /// In the order of the run; the last one is the violation.
    pub steps: Vec<ReasonStep>,
    /// Whether the same scenario with every rule kept does not violate the property.
    pub is_mended_by_rules: bool,
}

/// An event that the violation rests on.
#[derive(Clone, Debug, PartialEq)]
pub struct ReasonStep {
    pub moment: Moment,
    pub text: LocalizedText,
    /// Whether this is the first event at which a broken rule makes a visible difference.
    pub is_rule_missed: bool,
    pub is_fault: bool,
    /// Whether the text already names a time: that at which the rule would have taken effect.
    pub(super) names_time: bool,
}

impl ReasonStep {
    pub(super) fn new(player: &dyn Player, event: u32, text: LocalizedText) -> ReasonStep {
        let moment = Moment { applied: event + 1, time: time_of(player, event + 1) };
        ReasonStep { moment, text, is_rule_missed: false, is_fault: false, names_time: false }
    }

    fn dated(&self, violated: Time) -> LocalizedText {
        if self.moment.time < violated && !self.names_time {
            at_time(self.moment.time, &self.text)
        } else {
            self.text.clone()
        }
    }

    pub(super) fn event(&self) -> u32 {
        self.moment.applied.saturating_sub(1)
    }
}

impl ViolationStory {
    /// The events of all steps.
    pub fn events(&self) -> Vec<u32> {
        self.steps.iter().map(ReasonStep::event).collect()
    }

    /// The index of the step to show first: the one that the broken rule forbids, or else the
    /// first.
    pub fn first_step(&self) -> usize {
        self.steps.iter().position(|step| step.is_rule_missed).unwrap_or(0)
    }

    /// The text of a step, with its time if it comes before the violation.
    pub fn dated(&self, step: &ReasonStep) -> LocalizedText {
        step.dated(self.steps.last().map_or(self.moment, |last| last.moment).time)
    }

    /// The step at which the broken rule would have made the difference.
    pub fn rule_step(&self) -> Option<&ReasonStep> {
        self.steps.iter().find(|step| step.is_rule_missed)
    }
}

/// Explains the violation of `subject`, or else the first safety violation. In a run that the
/// reader has changed, it falls back to a liveness violation.
pub fn explain(
    player: &dyn Player,
    highlights: &Highlights,
    subject: Option<Property>,
    compared: Compared,
) -> Option<ViolationStory> {
    let cluster = player.cluster();
    let kind = |violation: &ViolationView| cluster.properties[violation.property].property;

    let en = player.violations(Lang::En);
    let wanted = en.iter().position(|violation| Some(kind(violation)) == subject);
    let safety = en.iter().enumerate();
    let safety = safety.filter(|(_, violation)| kind(violation).kind == PropertyKind::Safety);
    let first = safety.min_by_key(|(_, violation)| violation.event).map(|(index, _)| index);
    let stall = en.iter().position(|violation| kind(violation).kind == PropertyKind::Liveness);
    let stall = if compared.original.is_some() { stall } else { None };

    let chosen = wanted.or(first).or(stall)?;
    let en = &en[chosen];
    // A counterexample ends at its last step, however long it takes to count as a stall.
    let time = if wanted.is_some() { time_of(player, en.event + 1) } else { en.at };
    let moment = Moment { applied: en.event + 1, time };

    // An observer may point to a fault, but only a rerun shows whether that matters.
    let is_fault = |event: u32| player.outline(event).is_some_and(|it| it.is_fault);
    let mut events = with_causes(player, en);
    events.retain(|event| *event < en.event && !is_fault(*event));
    events.sort_unstable();
    events.dedup();
    events.drain(..events.len().saturating_sub(FINDINGS_MAX));
    events.push(en.event);

    let step =
        |event| Some(ReasonStep::new(player, event, text_of_event(player, highlights, event)?));
    Some(ViolationStory {
        property: en.property,
        moment,
        headline: sentence(&evidence(player, en)),
        reason: LocalizedText::default(),
        steps: events.into_iter().filter_map(step).collect(),
        is_mended_by_rules: false,
    })
}
