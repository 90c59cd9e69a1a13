//! Keeps the editor's text and the run together: a typed text is run, an edit is written into a
//! written text, and any other run is printed.

use std::rc::Rc;

use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_catalog as catalog;
use splitbrain_mermaid::detect::is_mermaid;
use splitbrain_narration::story::subject::has_story_of_gallery;
use splitbrain_scenario::text::after_keyword;
use splitbrain_scenario::text::{LINK_KEY, link_with_text, text_of_link};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::time::Time;
use splitbrain_steps::{Source, absent, amend, amend_at_fixed_times, print, with_script};

use crate::features::diagram::functions::{DiagramFunctions, Diagrams};
use crate::features::drafts::replaced::replaces_most;
use crate::features::editor::update::DEBOUNCE_MS;
use crate::features::edits::apply::{Edit, apply_edit};
use crate::features::edits::history::{add_step, present_version};
use crate::features::edits::rerun::follow_text;
use crate::features::notices::problems;
use crate::features::open::open_fresh;
use crate::features::sharing::import_export::scenario_link;
use crate::features::sharing::strings::text_error;
use crate::features::story::writing::update::valid_part;
use crate::features::text_scenario::reading::Reading;
use crate::features::text_scenario::strings as words;
use crate::features::{playback, story};
use crate::state::model::Model;
use crate::state::msg::{Cmd, Outcome};
use crate::state::playback::RunLength;
use crate::state::script::Script;
use crate::state::story::Restart;
use crate::state::text_scenario::{Origin, ScenarioText, TextMsg};

/// The name of the user's script in a printed text.
const SCRIPT_FILE: &str = "own.sb";

pub fn update(model: &mut Model, msg: &TextMsg, diagrams: Diagrams) -> Outcome {
    match msg {
        TextMsg::Shown if model.is_diagram() => model.editor.shows_write = true,
        TextMsg::Shown if model.is_imported() => {}
        TextMsg::Due if is_about_diagram(model) => return Ok(follow_diagram(model, diagrams?)),
        TextMsg::Shown => {
            model.show_text();
            return Ok(story::narrator::remember_pace(model));
        }
        TextMsg::StepPicked { line } => seek_step(model, *line),
        TextMsg::Written { text } => {
            model.text.typed = Some(text.clone());
            model.text.is_typing = true;
            model.editor.pointed_line.line = None;
            model.editor.changes += 1;
            let rested = TextMsg::Rested { changes: model.editor.changes };
            return Ok(vec![Cmd::Wait(DEBOUNCE_MS, Box::new(rested.into()))]);
        }
        TextMsg::Rested { changes } => model.text.is_typing &= *changes != model.editor.changes,
        TextMsg::Due => match (model.text.edited_run.clone(), model.text.typed.clone()) {
            (Some(before), _) => return write_edit(model, &before),
            (None, Some(text)) if model.is_diagram() => return leave_diagram(model, &text),
            (None, Some(text)) => return run(model, text),
            (None, None) if model.text.is_due() => describe(model)?,
            (None, None) => {}
        },
    }
    Ok(Vec::new())
}

/// Whether the editor's text is Mermaid. A diagram stays one while its first line is being changed.
fn is_about_diagram(model: &Model) -> bool {
    match &model.text.typed {
        Some(text) => is_mermaid(text) || model.is_diagram() && after_keyword(text).is_none(),
        None => model.is_diagram(),
    }
}

/// Draws the typed diagram, and finds the steps and the mistake of its text.
fn follow_diagram(model: &mut Model, diagrams: &DiagramFunctions) -> Vec<Cmd> {
    let cmds = model.text.typed.take().map(|text| {
        let before = present_version(model);
        let cmds = (diagrams.show)(model, &text);
        if let Some(before) = before.filter(|it| it.document.diagram() != Some(&text)) {
            add_step(model, before, None, Time::ZERO);
        }
        cmds
    });
    if let Some(unread) = model.text.last.clone() {
        let (lines, error) = (diagrams.outline)(&unread.text);
        let reading = Reading::of_diagram(lines, error);
        set(model, unread.origin, unread.text.clone(), unread.link.clone(), reading);
    }
    cmds.unwrap_or_default()
}

/// Runs a scenario that has been typed over a diagram.
fn leave_diagram(model: &mut Model, text: &str) -> Outcome {
    let reading = read(model, text, None)?;
    // Undo is to return to the diagram that was drawn before.
    model.text.typed = None;
    let before = present_version(model);
    if let Some(scenario) = reading.scenario() {
        model.in_same_draft(|model| _ = open_fresh(model, scenario.clone(), None));
        model.show_text();
    }

    if let Some(before) = before {
        let after = reading.scenario().map(|it| &**it);
        add_step(model, before, after, Time::ZERO);
    }
    adopt(model, text.into(), reading);
    show_ending(model);
    Ok(vec![Cmd::ShowLink, Cmd::ApplyTheme])
}

/// Moves the playhead to the event of the step in a line, or else to the end of that step.
fn seek_step(model: &mut Model, line: u32) {
    let steps = model.text.current().and_then(|text| Reading::of(text)).map(Reading::steps);
    if let Some(step) = steps.unwrap_or_default().iter().find(|step| step.line == line).copied() {
        model.playback.pause();
        playback::update::seek(model, step.event.unwrap_or(step.to));
    }
}

/// Resolves a text, or returns the chunk that this needs.
pub fn read(model: &Model, text: &str, script: Option<&str>) -> Result<Reading, &'static File> {
    absent(text).map_or(Ok(()), Err)?;
    let running = || Some(model.run()?.script()?.source()?.1);
    // The first line may have named something else for a moment.
    let earlier = || Reading::of(model.text.current()?)?.script.as_deref();
    Ok(Reading::new(text, script.or_else(earlier).or_else(running).map(String::from)))
}

/// Replaces the run with that of the typed text.
fn run(model: &mut Model, text: String) -> Outcome {
    let reading = read(model, &text, None)?;
    // Undo is to return to the text that ran before.
    model.text.typed = None;
    let before = present_version(model);
    let mut is_new_run = false;
    if let Some(scenario) = reading.scenario().cloned() {
        // Otherwise every pause in typing would keep a run and close Share.
        model.playback.watched_until = Time::ZERO;
        let dialog = model.dialog.take();
        is_new_run = apply_edit(model, Edit::replacing(scenario.clone())).is_ok();
        model.dialog = dialog;
        model.edits.aimed_at.clear();
        model.playback.length = RunLength::default();
        model.story.opened = Some(scenario);
        model.story.is_bare = false;
    }

    // A text that has been deleted key by key gives no new run, but Undo is to bring it back too.
    if !is_new_run
        && let Some(before) = before
        && before.document.text.current().is_some_and(|old| replaces_most(&old.text, &text))
    {
        let scenario = before.document.scenario.clone();
        add_step(model, before, scenario.as_deref(), Time::ZERO);
    }
    adopt(model, text, reading);
    show_ending(model);

    let mut cmds = vec![Cmd::ShowLink, Cmd::ApplyTheme];
    cmds.extend(is_new_run.then_some(Cmd::FollowEdit));
    Ok(cmds)
}

/// Writes the edits that have made the open run of `before` into the written text, and runs that.
fn write_edit(model: &mut Model, before: &ValidScenario) -> Outcome {
    let after = model.run().and_then(|run| run.whole.clone());
    let Some((after, (text, script))) = after.zip(written_source(model, before)) else {
        model.text.edited_run = None;
        return Ok(Vec::new());
    };
    absent(&text).map_or(Ok(()), Err)?;
    let source = Source { text: &text, script: script.as_deref(), keys: "" };
    let amend = if model.text.keeps_times { amend_at_fixed_times } else { amend };
    let amended =
        amend(source, before, &after).map(|text| (text, script.as_deref())).or_else(|| {
            let (_, edited) = Script::of(&after)?.source()?;
            Some((with_script(source, (before, &after), SCRIPT_FILE)?, Some(edited)))
        });
    let Some((text, script)) = amended else {
        model.text.edited_run = None;
        return Ok(Vec::new());
    };

    let reading = read(model, &text, script)?;
    model.text.edited_run = None;
    if let Some(scenario) = reading.scenario() {
        // The text says how long its run is.
        model.playback.length.grows = false;
        if *scenario != after {
            follow_text(model, scenario);
        }
        // A reader's edit may make the author's notes false, but a writer has them in view.
        if model.editor.shows_write {
            model.story.opened = Some(scenario.clone());
        }
    }
    adopt(model, text, reading);
    Ok(vec![Cmd::ShowLink])
}

/// The text that was written for the run `before`, and the script that it may name.
pub fn written_source(model: &Model, before: &ValidScenario) -> Option<(String, Option<String>)> {
    let last = model.text.last.as_deref();
    let read = last.and_then(Reading::of);
    let text = model.text.typed.clone().or_else(|| source(last?))?;
    let running = || Some(Script::of(before)?.source()?.1.to_string());
    Some((text, read.and_then(|reading| reading.script.clone()).or_else(running)))
}

/// The words of a text; `None` if only its link has them, and that is damaged.
fn source(text: &ScenarioText) -> Option<String> {
    let is_unread = text.origin == Origin::Linked && text.reading.is_none();
    if is_unread { text_of_link(&text.link) } else { Some(text.text.clone()) }
}

/// Shows how the run ends, as soon as it is narrated.
pub fn show_ending(model: &mut Model) {
    model.playback.pause();
    model.story.restart = Some(Restart::AtEnd);
    if model.telling.is_told() {
        story::update::restart(model);
    }
}

/// Makes a typed text that of the open run.
pub fn adopt(model: &mut Model, text: String, reading: Reading) {
    model.text.typed = None;
    model.text.is_typing = false;
    model.text.is_current = false;
    model.editor.changes += 1;
    // The link is to have the run's hash. Resolving has shown that the run is within bounds.
    if reading.resolved.is_some() {
        model.runs.iter().for_each(|run| _ = run.player.borrow_mut().advance(u32::MAX));
        playback::update::take_in_progress(model);
    }
    // A step that can't happen is a question too, so the link has it after the run up to there.
    let payload = reading.resolved.as_ref().and_then(|_| scenario_link(model).ok());
    let link =
        payload.map(|payload| link_with_text(&payload, &text)).filter(|it| it.contains(LINK_KEY));
    set(model, Origin::Typed, text, link.unwrap_or_default(), reading);
}

/// Finds the text of the open run, which stays as it is: that of its link or its draft, or else a
/// printed one.
fn describe(model: &mut Model) -> Result<(), &'static File> {
    let Some(whole) = model.run().and_then(|run| run.whole.clone()) else {
        model.show_run(false);
        return Ok(());
    };
    if let Some(unread) = model.text.current().cloned() {
        if let Some(text) = source(&unread) {
            let mut reading = read(model, &text, None)?;
            reading.resolved.take_if(|resolved| !resolved.gives(&whole));
            // The writer of a draft has the error in the editor.
            if let Some(error) = &reading.error
                && model.drafts.open.is_none()
            {
                model.notices.banner = Some(text_error(error.line, &error.message));
            }
            set(model, unread.origin, text, unread.link.clone(), reading);
            return Ok(());
        }
        model.notices.banner = Some(LocalizedText::new(words::DAMAGED.en, words::DAMAGED.zh));
    }
    match print(&with_true_notes(model, whole), model.settings.lang, Some(SCRIPT_FILE)) {
        Ok(text) => {
            let reading = read(model, &text, None)?;
            set(model, Origin::Printed, text, String::new(), reading);
        }
        Err(error) => {
            model.show_run(false);
            model.notices.banner = Some(problems::sentence(&error.message()));
        }
    }
    Ok(())
}

/// The scenario with only the notes that are still true of its run.
fn with_true_notes(model: &Model, whole: ValidScenario) -> ValidScenario {
    let mut scenario = whole.to_scenario();
    scenario.story = valid_part(model, &whole.story);
    if model.telling.is_changed() && has_story_of_gallery(&whole) {
        scenario.story.clear_summary();
    }
    catalog::validate(scenario).unwrap_or(whole)
}

fn set(model: &mut Model, origin: Origin, text: String, link: String, reading: Reading) {
    model.text.set(Rc::new(ScenarioText { origin, text, link, reading: Some(Box::new(reading)) }));
}
