//! Edits that lead to a run which an author has prepared: the empty stage, a lesson's next step, a
//! story's experiment, or the story as it was written.

use ::splitbrain_catalog as catalog;
use splitbrain_catalog::lessons::LessonStep;
use splitbrain_scenario::sandboxes::listed;
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_sim::time::Time;

use crate::features::drafts::steps;
use crate::features::edits::apply::{Edit, InText, apply_edit, overwrites_entry};
use crate::features::edits::earlier;
use crate::features::edits::history::present_version;
use crate::features::edits::parameters::replay_from;
use crate::features::playback;
use crate::features::story::{lesson, narrator};
use crate::state::drafts::Reason;
use crate::state::edits::{Edited, NotApplied};
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::playback::{Endless, ahead_of};
use crate::state::selection::Tool;
use crate::state::story::Restart;

/// Replaces the scenario with a sandbox of the protocol's defaults: no requests, faults, story or
/// other sides.
pub fn empty_stage(model: &mut Model) -> Edited {
    playback::update::seek(model, Time::ZERO);
    let info = model.run().and_then(|run| Some(*run.whole.as_ref()?.info()));
    let info = info.ok_or(NotApplied::Unchanged)?;
    let empty = |scenario: &mut Scenario| {
        let of_topic = scenario.base.and_then(catalog::sandboxes::sandbox_of);
        *scenario = match (of_topic, listed(info.id)) {
            (Some(sandbox), _) => (sandbox.start)(),
            (None, name) if name == info.id => (info.plain)(),
            (None, name) => catalog::sandbox(name).map_or_else(info.plain, |it| it.to_scenario()),
        };
        scenario.requests.clear();
        scenario.faults.clear();
        scenario.story = Story::default();
        scenario.base = of_topic.map(|sandbox| sandbox.name);
    };

    // A stage that is empty already becomes a sandbox too.
    let edited = apply_edit(model, Edit { text: InText::Leave, ..Edit::plain(empty) });
    model.playback.length.endless = Some(Endless::Sandbox);
    model.leave_draft();

    let mut cmds = edited?;
    if overwrites_entry(&cmds) {
        cmds.insert(0, Cmd::AddEntry);
    }
    Ok(cmds)
}

/// Replaces the scenario with that of the lesson's next step, and plays it as a sandbox from the
/// step's moment.
pub fn take_step(model: &mut Model) -> Edited {
    let LessonStep { scenario, from, .. } =
        lesson::next_step(model).ok_or(NotApplied::Unchanged)?;
    model.playback.seek_target = Some(from);
    model.playback.set_held(model.reduced_motion());
    model.selection.tool = Tool::Select;

    let step = |old: &mut Scenario| *old = Scenario { until: ahead_of(from), ..scenario };
    let edited = apply_edit(model, Edit { text: InText::Leave, ..Edit::played(step) });
    model.playback.length.endless = Some(Endless::Sandbox);
    model.playback.watched_until = from;
    model.leave_draft();

    // The step may be in another protocol, after which the tab is named.
    let mut cmds = edited?;
    cmds.push(Cmd::ApplyTheme);
    Ok(cmds)
}

/// Applies the story's suggested experiment, and plays from the last note before the runs diverge.
pub fn make_experiment(model: &mut Model) -> Edited {
    let experiment = model.run().and_then(|run| narrator::lesson(run.edited()).experiment);
    replay_from(model, Restart::AtDifference, experiment.ok_or(NotApplied::Unchanged)?.change)
}

/// Returns to the author's run. The user's run stays in its draft.
pub fn restore_original(model: &mut Model) -> Edited {
    let original = model.run().and_then(|run| {
        let original = narrator::original(model, run.edited())?;
        Some(original.with_names(&run.edited().names, &catalog::protocols()))
    });
    let (original, before) = original.zip(present_version(model)).ok_or(NotApplied::Unchanged)?;

    let steps = steps::of(&model.edits);
    let cmds = apply_edit(model, Edit::replacing(original))?;
    earlier::keep(model, &before, steps, Reason::Discarded);
    model.leave_draft();
    return_to_lesson(model);
    Ok(cmds)
}

/// Has a restored lesson go on where the reader left it. At the playhead it may show its answer.
fn return_to_lesson(model: &mut Model) {
    let Some(lesson) = model.lesson_taken() else { return };
    playback::update::seek(model, Time::ZERO);
    model.rewind();
    model.playback.hold();
    model.gallery.resumes_at = Some(model.gallery.record.bookmark_in(lesson));
}
