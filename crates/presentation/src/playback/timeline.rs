//! The data of the timeline's rows: states of lanes, and details of events.

use splitbrain_base::lang::Lang;
use splitbrain_sim::event::EventKind;
use splitbrain_sim::protocol::{Effect, Goal, NodeId};

use crate::cluster::description::{chip, node_tint};
use crate::events::timeline::{EventDetails, LaneState, Tinted};
use crate::playback::Playback;
use crate::playback::description::drain;
use crate::protocol_view::ProtocolView;
use crate::shown::{Item, Tone};

/// A script may write any number of notes in one event.
const NOTES_MAX: usize = 8;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn lane_state_of(&self, node: NodeId, applied: u32, lang: Lang) -> LaneState {
        let slots = self.slots_of(node);
        self.run.with_state_at(applied, |sim, _| {
            let at = sim.world().node(node);
            let shown = self.shown_now(node, at);
            let (mut values, mut counts, mut lease_ends) = (Vec::new(), Vec::new(), None);
            for item in &shown.items {
                if let Item::Cell(cell) = &item.item
                    && let Some(text) = slots.slot(item.place).and_then(|it| chip(it, item, lang))
                {
                    let is_decided = matches!(cell.tone, Tone::Decided | Tone::Undone);
                    values.push(Tinted { text, tint: cell.tint.clone(), is_decided });
                } else if let Item::Count(count) = &item.item {
                    counts.push(count.clone());
                } else if let Item::Lease(lease) = &item.item
                    && slots.slot(item.place).is_some()
                    && let Some(drain) = drain(&lease.expiry, sim.runtime(node), sim.now())
                {
                    lease_ends = lease_ends.or(Some(drain.ends));
                }
            }
            let role = self.run_log.roles.latest(node, applied);
            let holding =
                self.protocol().holding(self.original(node), at.state.as_ref(), &at.synced);
            LaneState {
                values,
                counts,
                tint: node_tint(&shown, if at.is_up() { role } else { None }),
                shows_role: slots.heading.is_none() && shown.tint.is_none(),
                lease_ends,
                has_lease: holding.is_some_and(|holding| holding.until_clock_us.is_some()),
            }
        })
    }

    pub(super) fn details_of(&self, index: u32) -> EventDetails {
        let Some(event) = self.replay_for_text(index) else { return EventDetails::default() };
        let mut details = EventDetails {
            forces_write: event.effects.iter().any(|effect| matches!(effect, Effect::Persist(_))),
            is_refused: matches!(event.kind, EventKind::Refused { .. }),
            ..EventDetails::default()
        };

        for (_, note) in self.notes_on(index).iter().take(NOTES_MAX) {
            details.notes.push(self.note_label(note, self.naming()));
            details.marks.extend(self.protocol().script().and_then(|script| script.mark(note)));
        }
        if let EventKind::Fired { timer, .. } = &event.kind {
            details.timer = Some(timer.to_string());
        }

        self.run.with_state_at(index + 1, |sim, before| {
            let world = sim.world();
            details.is_without_effect = self.protocol().script().is_some()
                && event.effects.is_empty()
                && event
                    .kind
                    .node()
                    .is_some_and(|it| world.node(it).state == before.node(it).state);
            if self.goal(index + 1).1 == Goal::Impossible {
                let running =
                    self.protocol().cost_view().blocked(world).into_iter().filter(|it| !it.is_down);
                details.blocked.extend(running.map(|block| block.node));
                let informed = self.about_to_learn(sim, index + 1);
                details.blocked.retain(|node| !informed.contains(node));
            }
        });
        details
    }
}
