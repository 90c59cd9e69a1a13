//! While Share is open, the page shows what the link's reader will see. The link is then made from
//! the page, so the two can't disagree.

use splitbrain_narration::story::subject::entry_of;
use splitbrain_scenario::text::text_of_link;

use crate::features::sharing::address;
use crate::features::sharing::arrival::has_senders_story;
use crate::features::story::writing::heading;
use crate::features::story::writing::update::save_heading;
use crate::features::story::{answer, narrator};
use crate::state::model::{Model, Place};
use crate::state::msg::{Cmd, Msg};
use crate::state::options::Layer;
use crate::state::panels::Sheet;
use crate::state::selection::Selection;
use crate::state::settings::Layout;
use crate::state::sharing::{Copied, ExportMsg, Sharing};
use crate::state::story::{AnswerStage, Question, ViolationStage};
use crate::state::text_scenario::{Origin, TextMsg};

/// Pauses the run, and shows it as its link will.
pub fn open(model: &mut Model) {
    model.panels.dropdown = None;
    model.sharing = Some(Box::new(Sharing {
        before: model.own_mode(),
        generation: model.generation,
        heading: heading::of_run(model),
        is_typing: false,
        keystrokes: 0,
        revision: 0,
        saved_at_step: None,
    }));

    // A link holds none of this.
    model.playback.hold();
    model.editor.shows_write = false;
    model.story.is_presented = false;
    model.story.question = None;
    model.story.answer_stage = AnswerStage::Away;
    model.panels.shows_details = false;
    model.panels.inspects = false;
    if !model.is_diagram() {
        model.panels.sheet = Some(Sheet::Cluster);
    } else if model.panels.sheet != Some(Sheet::Cluster) {
        model.panels.sheet = Some(Sheet::Diagram);
    }
    model.ring.viewer = None;
    model.selection.current = Selection::Nothing;
    if is_explaining(model) {
        model.story.progress.violation = ViolationStage::Passed;
    }

    show_as_linked(model);
    tell_again(model);
}

/// Saves what was typed, and returns to the user's own screen, or to the one just asked for.
pub fn close(model: &mut Model) -> Vec<Cmd> {
    let mut cmds = save_heading(model);
    let Some(Sharing { before, .. }) = model.sharing.take().map(|it| *it) else { return cmds };
    (model.copied, model.gif) = (None, None);

    if !model.editor.shows_write && !model.story.is_presented {
        model.editor.shows_write = before.shows_write;
        model.story.is_presented = before.is_presented;
        model.story.waits_at_notes = before.waits_at_notes;
        model.playback.set_held(before.is_held);
        model.panels.sheet = before.panels.sheet;
    }
    if !model.panels.has_details_open() {
        model.panels.shows_details = before.panels.shows_details;
        model.panels.inspects = before.panels.inspects;
    }
    // An edit may have removed the node whose view of the ring was shown.
    let nodes = model.run().map_or(0, |run| run.cluster.nodes.len());
    model.ring.viewer = before.ring.viewer.filter(|node| node.index() < nodes);

    let first_answer = model.telling.answer().cloned();
    model.story.question = before.question.map(|it| Question { first_answer, ..it });
    if !before.is_at_answer {
        model.story.answer_stage = AnswerStage::Away;
    }
    tell_again(model);
    cmds.extend(narrator::remember_pace(model));
    cmds
}

/// The message that brings the page up to date with Share or with a link's text, if one is due.
pub fn due_message(model: &mut Model) -> Option<Msg> {
    let is_outdated = |it: &Sharing| it.generation != model.generation;
    if model
        .sharing
        .as_deref()
        .is_some_and(|it| is_outdated(it) || is_left(model) || lacks_answer(model))
    {
        return Some(ExportMsg::PreviewDue.into());
    }

    let is_ready =
        model.place == Place::Run && model.finished() && !model.notices.awaits_download();
    let has_text = !model.is_imported() || model.is_diagram();
    if !is_ready || !has_text || !model.text.is_due() {
        return None;
    }
    if model.is_writing_text() {
        return Some(TextMsg::Due.into());
    }

    // Only reading a link's text tells whether its run lacks steps because of an error.
    let linked = model.text.current().filter(|text| text.origin == Origin::Linked)?.clone();
    let is_first = !std::mem::replace(&mut model.text.is_check_begun, true);
    (is_first && text_of_link(&linked.link).is_some()).then(|| TextMsg::Due.into())
}

/// Keeps the page as the link will show it, after an edit or a move of the playhead.
pub fn follow(model: &mut Model) -> Vec<Cmd> {
    if is_left(model) {
        return close(model);
    }
    let Some(sharing) = &mut model.sharing else { return Vec::new() };
    if std::mem::replace(&mut sharing.generation, model.generation) != model.generation {
        model.copied.take_if(|copied| *copied == Copied::Diagram);
        heading::follow_run(model);
        show_as_linked(model);
    }
    if lacks_answer(model)
        && let Some(moment) = address::linked_moment(model)
    {
        answer::show_at(model, moment);
    }
    Vec::new()
}

/// Whether the user has asked for something that needs Share's place, or that no link opens with.
fn is_left(model: &Model) -> bool {
    let needs_pane = model.panels.has_details_open() && model.settings.layout == Layout::Wide;
    let is_dismissed = model.layer() != Layer::Full && model.dialog.is_none();
    model.place != Place::Run
        || model.editor.shows_write
        || model.story.is_presented
        || is_explaining(model)
        || needs_pane
        || is_dismissed
}

fn is_explaining(model: &Model) -> bool {
    matches!(model.story.progress.violation, ViolationStage::Explained(_))
}

/// Whether the playhead rests where the link would show the answer, and the page doesn't yet.
fn lacks_answer(model: &Model) -> bool {
    let (story, playback) = (&model.story, &model.playback);
    let is_resting = !playback.is_playing() && playback.seek_target.is_none();
    story.question.is_some()
        && model.telling.answer().is_some()
        && story.answer_stage == AnswerStage::Away
        && is_resting
        && model.notices.failed_download.is_none()
}

/// Shows the run as a question or as a story, whichever its link does.
fn show_as_linked(model: &mut Model) {
    let Some(whole) = model.run().and_then(|run| run.whole.clone()) else { return };
    if model.layer() != Layer::Full {
        return;
    }
    let is_named = entry_of(&whole).is_some_and(|entry| (entry.make)() == **whole.shared());
    let has_story = has_senders_story(&whole) || is_named && whole.story.directs();

    let story = &mut model.story;
    if !is_named && answer::is_answered(&whole) {
        story.waits_at_notes = has_story;
        story.question =
            Some(Question { first_answer: model.telling.answer().cloned(), hides_rows: false });
    } else {
        story.waits_at_notes |= has_story;
        story.question = None;
    }
}

/// Has the run told again, if its author is told something else than its reader: a sandbox has no
/// end, and an edited run is compared with the earlier one.
fn tell_again(model: &mut Model) {
    let is_edited =
        model.run().is_some_and(|run| narrator::original(model, run.edited()).is_some());
    if is_edited || model.playback.length.endless.is_some() {
        model.telling.start_over();
        if let Some(question) = &mut model.story.question {
            question.first_answer = None;
        }
    }
}
