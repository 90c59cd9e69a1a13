//! The chips of counts. A count has one only if its node times out and acts on the shortfall.
//! Otherwise its arrows tell all.

use splitbrain_base::text;
use splitbrain_presentation::cluster::description::memory::complete;
use splitbrain_presentation::player::EventCategory;
use splitbrain_presentation::shown::{Count, Report};
use splitbrain_sim::protocol::NodeId;

use crate::reader::{Event, Reader};
use crate::step::{Chip, Kind, TimelineStep};

impl Reader {
    /// Compares the counts that a node has after a step with those that it had before.
    pub(super) fn read_counts(
        &mut self,
        event: &Event,
        node: NodeId,
        now: Vec<Count>,
        step: &mut TimelineStep,
    ) {
        let before = std::mem::replace(&mut self.nodes[node.index()].counts, now.clone());
        for mut count in before.into_iter().filter(|count| !count.is_met()) {
            match now.iter().find(|other| other.is_same(&count)) {
                Some(later) if later.is_met() => count = later.clone(),
                Some(later) => {
                    step.adds_to_count |= later.counted.len() > count.counted.len();
                    continue;
                }
                // A state may drop a count in the event that completes it.
                None => complete(&mut count, node, &|| counted_reply(event, step)),
            }

            // The step of an unseen message has the kind of a timer's.
            let is_timeout =
                step.kind == Kind::Timer && event.outline.kind != EventCategory::Deliver;
            if count.is_met() {
                step.meets_count = true;
            } else if is_timeout && (step.writes || !step.chips.is_empty()) {
                let (noun, lang) = (count.noun.get(event.lang), event.lang);
                let (counted, needed) = (count.counted.len(), count.needed);
                let words =
                    text!(lang, "had {counted} of {needed} {noun}", "{noun}仅 {counted}/{needed}");
                self.add_act(node, step, Chip::act(&words));
            }
        }
    }
}

/// The sender and the report of a step's message, if that is a counted reply.
fn counted_reply(event: &Event, step: &TimelineStep) -> Option<(NodeId, Report)> {
    let message = step.received()?;
    let report = event.player.shown_message(message.id, None)?.report()?.clone();
    Some((message.name.from, report))
}
