//! Stories: play stops at notes and where a promise breaks, and changed runs tell their own events.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_narration::story::explanation::EXPLAIN;
use splitbrain_scenario::scenario::{Author, StoryNote};
use splitbrain_scenario_testkit::runs;
use splitbrain_sim::time::Time;

use super::{fresh, opened, run, update as update_page};
use crate::features::open::open_fresh;
use crate::features::story;
use crate::state::edits::EditMsg;
use crate::state::model::{Model, Run};
use crate::state::msg::{Cmd, Msg};
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::story::{StoryMsg, ViolationStage};

/// Applies a message as the store does.
pub(super) fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    let cmds = update_page(model, msg);
    story::narrator::sync(model, &mut None, Some(EXPLAIN), &|| true);
    cmds
}

fn story(payload: &str) -> Model {
    let mut model = opened(payload);
    update(&mut model, Msg::Story(super::WAITING));
    model
}

/// Lets real time pass.
pub(super) fn wait(model: &mut Model, ms: u32) {
    let start = model.playback.frame_ms.unwrap_or_default();
    for frame in 1..=ms / 20 {
        update(
            model,
            Msg::Playback(PlaybackMsg::FrameArrived { now_ms: start + f64::from(20 * frame) }),
        );
    }
}

/// Lets time pass until play stops at a note or a violation.
fn play_to_stop(model: &mut Model) {
    for _ in 0..2_000 {
        wait(model, 20);
        let is_broken = model.story.progress.violation == ViolationStage::Shown;
        if model.story.progress.reading.is_some() || is_broken || !model.playback.is_playing() {
            return;
        }
    }
    panic!("play never stops");
}

#[test]
fn a_run_that_is_told_in_many_tasks_has_the_same_notes() {
    let tell = |has_time: bool, edits: &[u64]| {
        let (mut model, mut telling, mut tasks) = (story("paxos.crash"), None, 0);
        for seed in edits {
            update_page(&mut model, Msg::Edit(EditMsg::SeedChanged { seed: *seed }));
            story::narrator::sync(&mut model, &mut telling, Some(EXPLAIN), &|| has_time);
        }
        while telling.is_some() {
            story::narrator::sync(&mut model, &mut telling, Some(EXPLAIN), &|| has_time);
            tasks += 1;
        }
        (tasks, model.telling.told.narration.clone(), model.telling.told.schedule.clone())
    };
    // What was begun for the first edit is given up.
    let (at_once, divided) = (tell(true, &[7]), tell(false, &[5, 7]));
    assert!(at_once.0 == 0 && divided.0 > 10 && at_once.1.difference.is_some());
    assert_eq!((at_once.1, at_once.2), (divided.1, divided.2));
}

#[test]
fn the_name_of_a_story_waits_at_notes_and_anything_else_plays_through() {
    assert!(opened("paxos.crash").story.waits_at_notes);
    assert!(!opened("paxos.crash?adopt=ignore").story.waits_at_notes);
    assert!(!opened("paxos").story.waits_at_notes);
}

#[test]
fn play_waits_on_the_event_of_each_note() {
    let mut model = story("paxos.crash");
    let notes = model.telling.notes().to_vec();
    assert_eq!(notes.len(), run(&model).scenario.story.notes.len());
    update(&mut model, Msg::Playback(PlaybackMsg::Played));
    for (index, note) in notes.iter().enumerate() {
        play_to_stop(&mut model);
        assert_eq!(model.story.note, Some(index));
        assert_eq!(run(&model).playhead, note.moment);
        let total_ms = model.story.progress.reading.expect("a note is read").total_ms;
        assert!((3_000.0..=15_000.0).contains(&total_ms));
        wait(&mut model, total_ms as u32 - 100);
        assert_eq!(run(&model).playhead, note.moment, "the note can be read");
        update(&mut model, Msg::Story(StoryMsg::WentOn));
    }
    play_to_stop(&mut model);
    assert!(!model.playback.is_playing() && model.is_story_over());
}

#[test]
fn a_figure_that_is_told_to_pauses_at_each_note() {
    let mut model = fresh(Options { embed: true, pauses_at_notes: true, ..Options::default() });
    update(&mut model, Msg::LinkArrived { payload: String::from("paxos.crash") });
    assert!(!model.story.waits_at_notes);
    let mut times = model.note_times().to_vec();
    times.dedup();
    times.retain(|time| *time > Time::ZERO);
    assert!(times.len() > 3, "{times:?}");
    for time in times {
        update(&mut model, Msg::Playback(PlaybackMsg::Played));
        play_to_stop(&mut model);
        assert_eq!((model.playback.is_playing(), run(&model).playhead.time), (false, time));
    }
}

#[test]
fn a_picture_tells_most_at_the_note_before_a_promise_breaks() {
    let model = story("paxos.crash?adopt=ignore");
    let state = &model.telling;
    let broken = state.told.narration.violation.as_ref().expect("a violation").moment.time;
    let telling =
        state.telling_time(&run(&model).player, &run(&model).scenario).expect("a note before it");
    assert!(telling < broken);
    assert!(model.note_times().iter().all(|time| *time <= telling || *time >= broken));
}

#[test]
fn notes_end_at_the_first_event_that_differs() {
    let mut model = story("paxos.crash");
    let notes = model.telling.notes().to_vec();
    update(&mut model, Msg::Edit(EditMsg::ExperimentMade));
    assert!(model.playback.is_playing(), "the changed run plays by itself");
    let difference = model.telling.told.narration.difference.expect("another run");
    let told = model.telling.notes().to_vec();
    let by_author = told.iter().take_while(|note| note.has_author()).count();
    assert!(by_author > 0 && by_author < notes.len() && told.len() > by_author);
    assert_eq!(told[..by_author], notes[..by_author]);
    let (answer, own) = told[by_author..].split_last().expect("notes of its own");
    assert!(own.iter().all(|note| !note.has_author() && note.moment.applied > difference));
    assert!(answer.has_author() && answer.text.en.contains("now “green” is chosen too"));
    let place = model.story.note.expect("a note before the runs part");
    assert_eq!(place, by_author - 1, "from the last note before the runs part");
    update(&mut model, Msg::Edit(EditMsg::OriginalRestored));
    assert_eq!(model.telling.notes(), notes);
}

#[test]
fn all_rules_are_switched_back_on_together() {
    let mut model = story("paxos.all");
    let violation = model.telling.told.narration.violation.clone().expect("nothing gets chosen");
    assert!(violation.is_mended_by_rules);
    let reason = &violation.reason.en;
    assert!(reason.contains("A3 crashes.") && reason.contains("It takes both"), "{reason}");
    update(&mut model, Msg::Edit(EditMsg::RulesFixed));
    assert!(run(&model).scenario.params.changed().next().is_none());
    assert_eq!(model.telling.told.narration.violation, None);
    let told: Vec<&str> = model.telling.notes().iter().map(|note| note.text.en.as_str()).collect();
    assert!(!told.iter().any(|note| note.contains("all three")), "of another rule: {told:?}");
    assert!(told.last().is_some_and(|last| last.ends_with("so “blue” is chosen.")), "{told:?}");
}

#[test]
fn the_run_with_every_rule_kept_stands_beside_the_broken_one() {
    let mut model = story("paxos.crash?adopt=ignore");
    update(&mut model, Msg::Edit(EditMsg::RulesCompared));
    let broken = |run: &Run| run.player.borrow().violations(Lang::En).len();
    let broken: Vec<usize> = model.runs.iter().map(broken).collect();
    assert!(broken.len() == 2 && broken[0] > 0 && broken[1] == 0, "{broken:?}");
}

#[test]
fn a_stricter_rule_is_told_and_can_be_tried_with_the_crash() {
    let mut model = story("paxos.first");
    update(&mut model, Msg::Edit(EditMsg::ParamChanged { key: "q2", value: "all".to_string() }));
    let told: Vec<&str> = model.telling.notes().iter().map(|note| note.text.en.as_str()).collect();
    assert!(!told.iter().any(|note| note.contains("its value is chosen")), "{told:?}");
    assert!(
        told.last().is_some_and(|last| last.contains("with “Phase 2 quorum” changed")),
        "{told:?}"
    );
    assert!(model.telling.facts().is_experiment_open);
    update(&mut model, Msg::Edit(EditMsg::ExperimentMade));
    let violation = model.telling.told.narration.violation.as_ref().expect("A3 is needed");
    assert!(violation.reason.en.contains("A3 crashes."), "{}", violation.reason.en);
}

#[test]
fn a_story_goes_on_until_it_is_known_that_it_gets_nowhere() {
    let mut model = story("lock.first");
    update(&mut model, Msg::Edit(EditMsg::ExperimentMade));
    assert_eq!(model.telling.told.narration.violation, None);
    let until = run(&model).scenario.until;
    update(
        &mut model,
        Msg::Edit(EditMsg::ParamChanged { key: "ephemeral", value: "off".to_string() }),
    );
    assert!(run(&model).scenario.until > until);
    // The lock is never given back.
    let violation =
        model.telling.told.narration.violation.as_ref().map(|violation| &violation.headline);
    let said = violation.or(model.telling.notes().last().map(|note| &note.text)).expect("an end");
    assert!(
        said.en.contains("a client is waiting, and no running client holds the lock."),
        "{said:?}"
    );
    update(&mut model, Msg::Edit(EditMsg::RulesFixed));
    assert_eq!(run(&model).scenario.until, until, "the run that was there before");
}

#[test]
fn a_note_that_was_shown_with_a_violation_is_not_read_again() {
    let mut model = story("paxos.gap");
    update(&mut model, Msg::Playback(PlaybackMsg::Played));
    while model.story.progress.violation != ViolationStage::Shown {
        play_to_stop(&mut model);
        update(&mut model, Msg::Story(StoryMsg::WentOn));
    }
    wait(&mut model, 1_000);
    update(&mut model, Msg::Story(StoryMsg::WentOn));
    assert_eq!(model.story.note, Some(2));
    assert!(
        model.story.progress.violation == ViolationStage::Passed
            && model.story.progress.reading.is_none()
    );
}

#[test]
fn a_change_without_effect_keeps_the_notes() {
    let mut model = story("paxos.first");
    let notes = model.telling.notes().to_vec();
    update(
        &mut model,
        Msg::Edit(EditMsg::ParamChanged { key: "adopt", value: "ignore".to_string() }),
    );
    assert_eq!(model.telling.told.narration.difference, None);
    assert_eq!(model.telling.notes(), notes);
    assert!(model.is_edit_without_effect());
}

#[test]
fn a_broken_promise_stops_play_once() {
    let mut model = story("paxos.crash?adopt=ignore");
    let violation = model.telling.told.narration.violation.clone().expect("two values are chosen");
    assert_eq!(violation.headline.en, "Two values are chosen, first “blue” and now “green”.");
    assert!(violation.rule_step().is_some_and(|step| step.text.en.contains("own value, “green”")));
    update(&mut model, Msg::Playback(PlaybackMsg::Played));
    for _ in 0..20 {
        play_to_stop(&mut model);
        if model.story.progress.violation == ViolationStage::Shown {
            break;
        }
        update(&mut model, Msg::Story(StoryMsg::WentOn));
    }
    assert_eq!(run(&model).playhead, violation.moment);
    update(&mut model, Msg::Story(StoryMsg::WentOn));
    assert_eq!(
        model.story.progress.violation,
        ViolationStage::Shown,
        "a late press passes nothing by"
    );
    wait(&mut model, 1_000);
    assert!(!model.playback.is_playing());
    update(&mut model, Msg::Story(StoryMsg::ReasonShown { step: Some(0) }));
    assert_eq!(run(&model).playhead, violation.steps[0].moment);
    for _ in &violation.steps {
        update(&mut model, Msg::Story(StoryMsg::WentOn));
    }
    assert_eq!(model.story.progress.violation, ViolationStage::Shown);
    update(&mut model, Msg::Story(StoryMsg::WentOn));
    for _ in 0..20 {
        play_to_stop(&mut model);
        assert_eq!(model.story.progress.violation, ViolationStage::Passed);
        if !model.playback.is_playing() {
            return;
        }
        update(&mut model, Msg::Story(StoryMsg::WentOn));
    }
    panic!("the run never ends");
}

/// The ids of the messages that stay drawn at each note. `reword` replaces the notes' texts.
fn drawn_at_notes(mut model: Model, reword: Option<&str>) -> Vec<Vec<u32>> {
    if let Some(text) = reword {
        for note in
            &mut Rc::get_mut(&mut model.telling.told).expect("no view has it").narration.notes
        {
            note.text = LocalizedText::same(text);
        }
    }
    let drawn = (0..model.telling.notes().len()).map(|index| {
        model.telling.lit.key = None;
        update(&mut model, Msg::Story(StoryMsg::NotePicked { index }));
        model.telling.lit.messages.iter().map(|message| message.id).collect()
    });
    drawn.collect()
}

#[test]
fn rewording_a_built_in_note_keeps_its_messages() {
    let expected = drawn_at_notes(story("paxos.first"), None);
    assert!(expected[0].is_empty() && expected[1].len() == 3, "{expected:?}");
    for text in ["Something happens.", "A2 promises and accepts."] {
        assert_eq!(drawn_at_notes(story("paxos.first"), Some(text)), expected);
    }
}

#[test]
fn the_words_of_a_users_note_select_its_messages() {
    let drawn = |text: &str| {
        let mut scenario = runs::open("paxos.first");
        let note = &mut scenario.story.notes[2];
        *note = StoryNote::new(note.at, LocalizedText::same(text), Author::Annotator);
        let mut model = opened("paxos.first");
        open_fresh(&mut model, runs::valid(&scenario), None);
        update(&mut model, Msg::Story(super::WAITING));
        drawn_at_notes(model, None)[2].len()
    };
    assert_eq!(
        [drawn("A2 promises."), drawn("A2 sends Promise."), drawn("All send Promise.")],
        // A note that names no message has all since the previous note.
        [6, 1, 3]
    );
}
