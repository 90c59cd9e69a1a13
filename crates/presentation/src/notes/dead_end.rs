//! How a counterexample to liveness ends: it gets stuck, or it loops forever (a lasso).
//!
//! A link holds no results of the model checker, so the start of the loop is stored as a story
//! note.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_scenario::scenario::{Author, Story, StoryNote};
use splitbrain_scenario::set_phrases::LOOP_BEGINS;
use splitbrain_sim::protocol::PropertyKind;
use splitbrain_sim::time::Time;

use crate::localized;
use crate::player::{Moment, NodeLook, Player, Status, ViolationView};

/// The part of a run in which it no longer gets closer to its goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeadEnd {
    pub from: Time,
    /// Whether the run ends in a cycle. Otherwise it is stuck: no event is enabled.
    pub loops: bool,
}

impl DeadEnd {
    /// The dead end of a run with these violations. A run that has been changed so that it reaches
    /// its goal has none, whatever its story says.
    pub fn of(player: &dyn Player, violations: &[ViolationView], story: &Story) -> Option<DeadEnd> {
        let kind =
            |found: &ViolationView| player.cluster().properties[found.property].property.kind;
        violations.iter().find(|found| kind(found) == PropertyKind::Liveness)?;
        if is_at_rest(player) {
            let last = player.outline(player.event_count().checked_sub(1)?)?;
            return Some(DeadEnd { from: last.time, loops: false });
        }
        let note = story.notes.iter().find(|note| note.begins_loop)?;
        Some(DeadEnd { from: note.at, loops: true })
    }

    /// A sentence that says how the run continues after `from`.
    pub fn sentence(self) -> LocalizedText {
        let from = self.from;
        if self.loops {
            localized!(
                "From {from} ms on, the same steps repeat forever.",
                "从 {from} ms 起，相同的步骤永远重复。"
            )
        } else {
            localized!(
                "The run is stuck from {from} ms on: no message is in flight and no timer is set.",
                "运行从 {from} ms 起卡住：没有在途消息，也没有定时器。"
            )
        }
    }

    /// The dead end's label in the space-time diagram.
    pub fn label(self) -> StaticText {
        if self.loops {
            StaticText::new("↻ loops forever", "↻ 无限循环")
        } else {
            StaticText::new("stuck", "卡住")
        }
    }
}

/// Whether the run ends quiescent, with no message in flight, timer, write or paused node.
fn is_at_rest(player: &dyn Player) -> bool {
    let end =
        player.picture(Moment { applied: player.event_count(), time: player.progress().simulated });
    let rests = |node: &NodeLook| {
        node.timer.is_none() && matches!(node.status, Status::Up | Status::Crashed)
    };
    player.progress().quiet
        && end.flying.iter().all(|message| message.lost)
        && end.nodes.iter().all(rests)
}

/// Adds the note that marks the start of the loop. It replaces the notes on the repetitions; the
/// last note, which is the verdict, stays.
pub fn mark_loop(story: &mut Story, from: Time) {
    let verdict = story.notes.pop();
    story.notes.retain(|note| note.at < from);
    let text = LocalizedText::new(LOOP_BEGINS.en, LOOP_BEGINS.zh);
    story.notes.push(StoryNote::new(from, text, Author::BuiltIn));
    story.notes.extend(verdict.map(|note| StoryNote { at: note.at.max(from), ..note }));
}
