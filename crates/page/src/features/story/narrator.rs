//! Keeps the story in step with the current run: its notes, and what they highlight.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_narration::Narration;
use splitbrain_narration::highlights::Highlights;
use splitbrain_narration::highlights::latest_input::latest_input_note;
use splitbrain_narration::story::cues::{
    is_told_by_timeline, predictions_in, scenes_on_side, side_of,
};
use splitbrain_narration::story::explanation::Explain;
use splitbrain_narration::story::figure_notes;
pub use splitbrain_narration::story::subject::lesson;
use splitbrain_narration::story::subject::{
    self, Subject, ToldRun, entry_of, experiment_of, is_experiment_made,
};
use splitbrain_narration::story::telling::{Narrator, Told};
use splitbrain_presentation::cluster::hidden::Sign;
use splitbrain_presentation::notes::reading::{Named, named_nodes};
use splitbrain_presentation::notes::told::{Cast, NamedKind, told_messages};
use splitbrain_presentation::player::{LocalizedText, MessageView, Moment};
use splitbrain_presentation::text::writer_names::with_ids;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::protocol::NodeId;

use crate::features::edits::run_length;
use crate::features::figure::rest;
use crate::features::playback::pace;
use crate::features::selection::aim;
use crate::features::sharing::arrival::has_senders_story;
use crate::features::story::{answer, approach, giveaway, note_picture, strings as words, update};
use crate::state::model::{Model, Place, Run};
use crate::state::msg::{Cmd, PageCmd};
use crate::state::story::{GalleryFacts, LitKey, StoryState, ViolationStage, text_in_band};

/// Brings the notes up to date with the run and the playhead. Narration is incremental: if
/// `has_time` turns false first, `in_progress` holds its state for the next call. `explain` is
/// `None` until its chunk has loaded.
pub fn sync(
    model: &mut Model,
    in_progress: &mut Option<Narrator>,
    explain: Option<Explain>,
    has_time: &dyn Fn() -> bool,
) -> Vec<Cmd> {
    let begun = in_progress.take().filter(|narrator| narrator.generation == model.generation);
    let mut cmds = run_length::follow(model);

    if explain.is_some() && begun.is_none() && model.story.is_unexplained {
        model.story.told = None;
    }
    note_edit(model);
    let Some(run) = model.run() else { return cmds };

    if model.story.told != Some(model.generation) && model.finished() {
        let mut begun = match begun {
            Some(begun) => begun,
            None => {
                let narrator = Narrator::new(model.generation, subject(model, run), explain);
                // Of an author's run, only a violation has anything to explain.
                let is_violated = || !run.player.borrow().violations(Lang::En).is_empty();
                model.story.is_unexplained =
                    explain.is_none() && (is_violated() || !model.is_authors_run());
                narrator
            }
        };
        let Some(told) = begun.go_on(has_time) else {
            *in_progress = Some(begun);
            forget_other_run(model);
            return cmds;
        };
        take_in(model, told);
        cmds.extend(remember_pace(model));
        update::restart(model);
    }
    update::resume_lesson(model);
    answer::follow(model);
    rest::follow(model);

    let Some(at) = model.run().map(|run| run.playhead) else { return cmds };
    pace::follow(model);
    follow_note(model, at);
    model.story.hides_violation = model.hidden().has(Sign::Marks);
    update::follow_violation(model, at);
    model.story.approach = approach::at(model, at);

    let key = lit_key(model);
    let LitKey { told, note, shown, .. } = key;
    let is_new = model.story.lit_for != Some(key);

    if model.story.lit_for.is_none_or(|old| (old.told, old.note) != (told, note)) {
        announce_note(model, at);
    }
    if model.story.lit_for.is_none_or(|old| (old.told, old.shown) != (told, shown)) {
        follow_side(model);
    }
    aim::follow(model);

    if is_new {
        let (nodes, messages) = lit(model);
        model.story.named = Rc::new(nodes);
        model.story.messages = Rc::new(messages);
        model.story.lit_for = Some(key);
    }
    if is_new || model.story.pictures.as_ref().is_none_or(|(of, _)| *of != at) {
        model.story.pictures = note_picture::of_sides(model).map(|pictures| (at, pictures));
    }

    cmds.extend(update::remember(model));
    cmds
}

fn lit_key(model: &Model) -> LitKey {
    let StoryState { waits_at_notes, told, note, violation, pointed, .. } = model.story;
    let (is_on_way, shown) = (model.story.approach.is_some(), model.story.shown());
    let (is_at_answer, lang) = (model.story.is_at_answer(), model.settings.lang);
    LitKey { waits_at_notes, told, note, is_on_way, is_at_answer, shown, violation, pointed, lang }
}

/// Says what the reader's edit has done, while the new run is still being narrated.
fn note_edit(model: &mut Model) {
    let (story, generation) = (&model.story, model.generation);
    if story.edit_note.as_ref().is_some_and(|(of, _)| *of == generation) {
        return;
    }
    let is_due = story.highlights_of != Some(generation) && !model.edits.undo.is_empty();
    model.story.edit_note = match model.run() {
        Some(run) if is_due => {
            let note = latest_input_note(&**run.player.borrow(), run.playhead.time);
            note.map(|text| (generation, text))
        }
        _ => None,
    };
}

/// Drops the notes of the previous run, whose nodes and properties this one may lack, since this
/// one is drawn before it is narrated.
fn forget_other_run(Model { story, generation, sharing, edits, .. }: &mut Model) {
    if story.highlights_of != Some(*generation) {
        (story.narration, story.highlights, story.pictures, story.messages) = Default::default();
        (story.figure_stops, story.scenes, story.approach, story.predictions) = Default::default();
        (story.note, story.lit_for, story.explanation) = (None, None, None);
        // Words that were typed in Share have left the run as it was.
        if sharing.as_ref().is_none_or(|it| it.saved_at_step != Some(edits.undo.len())) {
            story.answer = None;
        }
        story.violation = ViolationStage::Ahead;
    }
}

fn take_in(model: &mut Model, told: Told) {
    let Told {
        narration,
        highlights,
        schedule,
        endings,
        has_ending_note,
        switched,
        explanation,
        answer,
    } = told;

    let Some(run) = model.run() else { return };
    let (facts, is_told_by_timeline) = (facts(run), is_told_by_timeline(run.edited()));
    let is_found = run.edited().story.is_found();
    let predictions = predictions_in(&narration, run.edited());
    let is_open = is_experiment_open(run.edited());
    let is_made = is_experiment_made(run.edited());
    let tag = tag(run, &narration, &switched);

    let mut scenes = Vec::new();
    for (side, shown) in model.runs.iter().enumerate() {
        scenes.push(scenes_on_side(&narration, run.edited(), side, &**shown.player.borrow()));
    }

    // An explanation that arrives late must not interrupt the reader.
    let is_retold = model.story.highlights_of == Some(model.generation) && model.is_authors_run();
    if !is_retold || model.story.narration.notes != narration.notes {
        model.story.violation = ViolationStage::Ahead;
        model.story.has_seen_reasons = false;
        model.story.reading = None;
        model.story.approach = None;
    }

    model.story.scenes = Rc::new(scenes);
    model.story.facts = facts;
    model.story.is_told_by_timeline = is_told_by_timeline;
    model.story.is_found = is_found;
    if model.story.predictions != predictions {
        model.story.predictions = predictions;
        model.story.pick = None;
    }
    model.story.tag = tag;
    model.story.switched = Rc::new(switched);
    model.story.is_experiment_open = is_open;
    model.story.is_experiment_made = is_made;

    model.story.figure_stops = Rc::new(figure_notes::stops(&narration));
    model.story.narration = Rc::new(narration);
    model.story.schedule = Rc::new(schedule);
    model.story.highlights = Rc::new(highlights);
    model.story.highlights_of = Some(model.generation);
    model.story.told = Some(model.generation);
    model.story.endings = Rc::new(endings);
    model.story.has_ending_note = has_ending_note;
    model.story.explanation = explanation;
    model.story.giveaway = giveaway::first_event(model);

    answer::take_in(model, answer);
    model.story.edit_note = None;
}

/// Lets a screen reader hear a note that playback passes. One that it waits at is announced then.
fn announce_note(model: &mut Model, at: Moment) {
    let story = &model.story;
    let lang = model.settings.lang;
    // The band of a violation is an alert, and an answer is announced when it is shown.
    let is_heard = story.waits_at_notes
        || story.is_at_violation()
        || story.is_at_answer()
        || model.place != Place::Run;
    if !is_heard && let Some((run, note)) = model.run().zip(story.note_now()) {
        model.notices.announcement = format!("{} ms. {}", at.time, run.named(&note.text, lang));
    }
}

/// Brings the side of a comparison that the note is about into view.
fn follow_side(model: &mut Model) {
    let side = match (model.story.shown_note(), model.run()) {
        (Some(note), Some(run)) if model.runs.len() > 1 => {
            side_of(note, run.edited()).or(model.story.side)
        }
        _ => None,
    };
    model.story.side = side;
}

/// Shows the latest note at or before the playhead.
fn follow_note(model: &mut Model, at: Moment) {
    let note = model.story.note_at(at);
    if model.story.note != note {
        model.story.note = note;
        model.story.reading = None;
    }
}

/// Remembers for a reload whether playback waits at notes. An unedited story of the gallery needs
/// no mark in the address, because it waits by default.
pub(crate) fn remember_pace(model: &Model) -> Vec<Cmd> {
    if model.place != Place::Run {
        return Vec::new();
    }
    let Some(whole) = model.run().and_then(|run| run.whole.clone()) else { return Vec::new() };
    let is_named = entry_of(&whole).is_some_and(|entry| (entry.make)() == **whole.shared());
    // Somebody's own story does so too, and its link is to open at the answer.
    let waits_at_notes = model.story.waits_at_notes && !is_named && !has_senders_story(&whole);
    vec![Cmd::Page(PageCmd::ShowPace { waits_at_notes })]
}

/// Returns the nodes and messages to highlight: those that the band's text is about or, while a
/// word is hovered, only what that word names.
fn lit(model: &Model) -> (Vec<NodeId>, Vec<MessageView>) {
    let story = &model.story;
    let Some(run) = model.run() else { return Default::default() };

    if !story.waits_at_notes && story.pointed.is_none() {
        return Default::default();
    }
    if (story.is_at_answer() || story.is_note_faded()) && story.pointed.is_none() {
        return Default::default();
    }

    let text = text_in_band(story);
    let plain = with_ids(text.get(model.settings.lang), &**run.player.borrow());
    let mut nodes = named_nodes(&plain, &run.cluster);
    let kinds = match (story.pointed, note_picture::scene_in_band(model, model.side)) {
        (Some(Named::Node(node)), _) => return (vec![node], Vec::new()),
        (Some(Named::Message(kind)), _) => vec![NamedKind { kind, is_by_name: true }],
        (_, Some(scene)) if !story.shows_violation_band() => {
            return (nodes, scene.messages.clone());
        }
        // Kinds of messages have English names, so the English text names them in both languages.
        _ => Cast::of(&text.en, &run.cluster).kinds,
    };
    let cast = Cast { nodes: nodes.clone(), kinds };

    let at = match story.shown_note() {
        Some(note) if !story.shows_violation_band() => note.moment,
        _ => run.playhead,
    };
    let before = story.notes().iter().map(|note| note.moment).rfind(|moment| *moment < at);
    let from = before.unwrap_or_default();
    let told = told_messages(&**run.player.borrow(), &cast, from.min(at), at);

    if story.pointed.is_some() {
        nodes = told.iter().flat_map(|told| [told.name.from, told.name.to]).collect();
        nodes.sort_unstable();
        nodes.dedup();
    }
    (nodes, told)
}

fn facts(run: &Run) -> GalleryFacts {
    let lesson = lesson(run.edited());
    let is_exercise = run.edited().base.and_then(catalog::entry).is_some_and(|one| one.is_exercise);
    GalleryFacts {
        lesson,
        source: run.edited().base.and_then(catalog::source),
        experiment: run.edited().base.and_then(catalog::experiment_story),
        is_exercise,
    }
}

/// Whether the story's suggested experiment still applies: it would add a fault or change a rule,
/// and the user has added no faults of their own.
fn is_experiment_open(script: &Scenario) -> bool {
    entry_of(script).and_then(experiment_of).is_some_and(|(original, changed)| {
        let has_rules = original.params == changed.params || script.params == changed.params;
        let has_own = script.faults.iter().any(|fault| !changed.faults.contains(fault));
        let has_more = changed.faults.iter().any(|fault| !script.faults.contains(fault));
        !has_own && (!has_rules || has_more)
    })
}

/// Returns the "Your run" tag with the number of rules that the user turned off; empty if the run
/// is the author's.
fn tag(run: &Run, narration: &Narration, switched: &[&'static str]) -> LocalizedText {
    if narration.difference.is_none() {
        return LocalizedText::default();
    }
    let rules = run.cluster.params.iter().filter(|param| switched.contains(&param.spec.key));
    words::your_run(rules.filter(|rule| rule.is_off(run.scenario.params.get(&rule.spec))).count())
}

/// Collects the narrator's input for a run. Returns `None` for an imported run, which has no story.
fn subject(model: &Model, run: &Run) -> Option<Subject> {
    let told = ToldRun {
        script: run.whole.as_ref()?.shared().clone(),
        scenario: run.scenario.clone(),
        mapping: run.script_mapping.clone(),
        player: run.player.clone(),
        cluster: run.cluster.clone(),
    };
    let all_sides = model.runs.iter().map(|side| side.player.clone()).collect();
    // A link's reader has no earlier run. Only notes need that, to tell which are still true.
    let is_for_reader = model.sharing.is_some() && !run.edited().story.has_notes();
    let opened = if is_for_reader { None } else { model.story.opened.as_ref() };
    let mut subject = Subject::new(told, model.side, all_sides, opened);
    subject.is_endless = model.is_endless();
    if model.story.highlights_of == Some(model.generation) {
        subject.highlights = Highlights::clone(&model.story.highlights);
        let mut earlier = Narration::clone(&model.story.narration);
        if model.story.is_unexplained {
            earlier.violation = None;
        }
        subject.earlier = Some(Rc::new(earlier));
        subject.explanation = model.story.explanation.clone();
    }
    Some(subject)
}

/// Returns the scenario that the notes were written for, if it differs from `script`.
pub fn original(model: &Model, script: &Scenario) -> Option<ValidScenario> {
    subject::original(script, model.story.opened.as_ref())
}
