//! Which runs an edit leaves behind. The store keeps them as drafts.

use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::features::drafts::steps;
use crate::state::drafts::{Item, LeftRun, Reason};
use crate::state::edits::Version;
use crate::state::model::Model;

/// Hands a version and its steps to the store, unless the user has not made it.
pub fn keep(model: &mut Model, version: &Version, steps: String, reason: Reason) {
    if let Some(draft) = &version.draft {
        let draft = Item { steps, ..Item::clone(draft) };
        model.drafts.left.push(LeftRun { draft, playhead: version.playhead, reason });
    }
}

/// Keeps what the edit from `before` to `after` loses: the run to which Redo would have led, and
/// `before` itself if the edit changes anything up to `watched_until`.
pub fn keep_lost(
    model: &mut Model,
    before: &Version,
    after: Option<&Scenario>,
    watched_until: Time,
) {
    let mut changed_from = before.playhead.time;
    // A fault that has just been made stands a microsecond before the playhead, and is still being
    // shaped, as the side of a partition is.
    if let Some((old, new)) = before.document.scenario.as_ref().zip(after)
        && let Some(at) = first_lost_input(old, new)
    {
        changed_from = changed_from.min(at + 1);
    }
    if changed_from < watched_until {
        keep(model, before, steps::write(&model.edits.undo, &[]), Reason::Changed);
        model.playback.watched_until = changed_from;
    }

    let redo = std::mem::take(&mut model.edits.redo);
    let Some((last, between)) = redo.split_first() else { return };
    let undone = &last.document;
    let is_made_again = between.is_empty()
        && !undone.has_writing()
        && undone.scenario.as_ref().zip(after).is_some_and(|(undone, after)| {
            undone.eq_ignoring_names(&Scenario { until: undone.until, ..after.clone() })
        });
    if !is_made_again {
        // Redo's other versions are steps on the way to its last one.
        let way = model.edits.undo.iter().chain([before]).chain(between.iter().rev());
        keep(model, last, steps::write(way, &[]), Reason::Discarded);
    }
}

/// The time of the first fault or request of `old` that `new` lacks, if their settings are equal.
fn first_lost_input(old: &Scenario, new: &Scenario) -> Option<Time> {
    // Other settings may renumber the nodes, and then the same input looks different.
    if old.params != new.params {
        return None;
    }
    let fault = first_missing(&old.faults, &new.faults).map(|fault| fault.at);
    let request = first_missing(&old.requests, &new.requests).map(|request| request.at);
    fault.into_iter().chain(request).min()
}

/// The first item of `old` that does not occur in `new` in the same order.
fn first_missing<'a, T: PartialEq>(old: &'a [T], new: &[T]) -> Option<&'a T> {
    let mut rest = new.iter();
    old.iter().find(|item| !rest.any(|other| other == *item))
}
