//! Sandboxes as a visitor watches them: frame by frame on a fake clock, without seeking.

use splitbrain_catalog::internal::{sandbox_of, sandboxes};
use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_presentation::narration::highlights::Rank;

use splitbrain_presentation::ring_data::RingChange;
use splitbrain_sim::request_text::RequestText;

use super::endings::{opened_with, send};
use super::*;
use crate::features::failures;
use crate::features::story::try_next::suggestion;
use crate::shell::chunks::current_link;
use crate::state::ring::RingMsg;

const FRAME_MS: f64 = 50.0;
const PATIENCE_MS: f64 = 10_000.0;

fn sandbox(protocol: &str) -> Model {
    opened_with(Options::default(), &format!("{protocol}.sandbox"))
}

/// Plays until `is_done`, and returns how long that took; `None` if not within `limit_ms`.
fn watch(model: &mut Model, limit_ms: f64, is_done: impl Fn(&Model) -> bool) -> Option<f64> {
    let start_ms = model.playback.frame_ms.unwrap_or_default();
    let mut elapsed_ms = 0.0;
    while elapsed_ms <= limit_ms {
        send(model, PlaybackMsg::FrameArrived { now_ms: start_ms + elapsed_ms });
        let now = run(model).playhead.applied;
        let latest = model.story.notes().iter().rfind(|note| note.moment.applied <= now);
        if let (Some(shown), Some(latest)) = (model.story.note_now(), latest) {
            let is_ahead = latest.moment.time > run(model).playhead.time;
            assert!(shown == latest || is_ahead, "“{}” lags behind the picture", shown.text.en);
        }
        if is_done(model) {
            return Some(elapsed_ms);
        }
        elapsed_ms += FRAME_MS;
    }
    None
}

/// Presses the button beside the note, and returns its label.
fn try_next(model: &mut Model) -> String {
    let picture = run(model).player.borrow().picture(run(model).playhead);
    let suggested = suggestion(model, run(model), 0, &picture).expect("a suggestion");
    send(model, suggested.edit);
    suggested.label.en
}

fn ring_change(model: &Model) -> Option<RingChange> {
    run(model).player.borrow().ring(None, run(model).playhead)?.change.clone()
}

#[test]
fn every_suggestion_shows_its_consequence_within_ten_seconds() {
    assert_consequences(PROTOCOLS.iter().map(|info| info.id));
}

/// The consequence is the first outcome or answer after the fault, or else how the run ends.
fn assert_consequences(names: impl Iterator<Item = &'static str>) {
    let mut late = Vec::new();
    for name in names {
        let steps = sandbox_of(name).map_or(3, |sandbox| (sandbox.suggestions)().len());
        for delay_ms in [500.0, 3_000.0, 12_000.0] {
            let mut model = sandbox(name);
            watch(&mut model, delay_ms, |_| false);
            for _ in 0..steps {
                let since = run(&model).playhead.time;
                let label = try_next(&mut model);
                let shows = |model: &Model| {
                    let note = model.story.note_now().filter(|note| note.moment.time > since);
                    let event = note.and_then(|note| note.moment.applied.checked_sub(1));
                    let best = event.and_then(|event| model.story.highlights.best_at(event));
                    best.is_some_and(|best| best.rank <= Rank::Answer)
                        || note.is_some() && model.story.is_at_ending()
                };
                let took_ms = watch(&mut model, PATIENCE_MS, shows);
                let note = model.story.note_now().map(|note| &note.text.en);
                let case = format!("{name} at {delay_ms}, {label}: {note:?}");
                late.extend(took_ms.is_none().then_some(case));
            }
        }
    }
    assert_eq!(late, [""; 0]);
}

#[test]
fn the_keys_of_a_crashed_node_move_within_five_seconds() {
    let mut model = sandbox("ring");
    watch(&mut model, 2_000.0, |_| false);
    try_next(&mut model);
    assert!(watch(&mut model, 5_000.0, |model| ring_change(model).is_some()).is_some());
    let change = ring_change(&model).expect("a change");
    assert!(change.flows.iter().all(|(from, ..)| *from == NodeId(0)), "{change:?}");
    assert_eq!((change.moved, change.keys), (6, 24));
}

#[test]
fn an_idle_commit_suggests_a_transfer_and_then_the_crash_that_blocks_it() {
    let mut model = sandbox("commit");
    watch(&mut model, 20_000.0, |model| model.story.is_at_ending()).expect("an ending");
    assert_eq!(try_next(&mut model), "Send request");
    watch(&mut model, 1_000.0, |_| false);
    assert_eq!(try_next(&mut model), "Crash C1");
    watch(&mut model, PATIENCE_MS, |model| model.story.is_at_ending()).expect("an ending");
    let ending = &model.story.note_now().expect("a note").text.en;
    assert!(ending.contains("R1 and R2 are blocked"), "{ending}");
}

#[test]
fn edits_that_pile_up_on_the_ring_are_counted_once() {
    let mut model = sandbox("ring");
    let leave = RequestText::new("leave").expect("a word");
    let edits = [
        RingMsg::NodeAdded,
        RingMsg::NodeAdded,
        RingMsg::RequestMade { node: NodeId(1), word: leave },
    ];
    for edit in edits {
        send(&mut model, Msg::Ring(edit));
        let time = run(&model).playhead.time + 1_000;
        send(&mut model, PlaybackMsg::SoughtTo { time });
    }
    watch(&mut model, 30_000.0, |model| model.story.is_at_ending()).expect("an ending");
    let change = ring_change(&model).expect("a change");
    assert!(change.text.en.starts_with("B left at"), "{change:?}");
    assert!(change.flows.iter().all(|(from, ..)| *from == NodeId(1)), "{change:?}");
    let notes = model.story.notes().iter().map(|note| note.text.en.as_str());
    let told: usize = notes.map(|text| text.matches("owner changes for").count()).sum();
    assert_eq!(told, 3, "{:#?}", model.story.notes());
}

#[test]
fn a_failure_opens_its_story_and_back_returns_to_the_edited_sandbox() {
    for name in PROTOCOLS.iter().map(|info| info.id).chain(["consumer"]) {
        for failure in failures::of_scenario(&catalog::sandbox(name).expect("a sandbox")) {
            let mut model = sandbox(name);
            watch(&mut model, 1_000.0, |_| false);
            try_next(&mut model);
            let address = current_link(&model).expect("a link");
            send(&mut model, Msg::LinkArrived { payload: failure.story.to_string() });
            assert!(model.story.is_story() && !model.story.notes().is_empty(), "{}", failure.story);
            send(&mut model, Msg::LinkArrived { payload: address });
            assert!(model.is_sandbox() && !model.story.is_story(), "{}", failure.story);
            assert_eq!((run(&model).scenario.faults.len(), model.edits.undo.len()), (1, 1));
        }
    }
}

#[test]
fn abbreviations_and_sandboxes_are_names() {
    for (name, protocol, is_story) in [
        ("2pc", "commit", false),
        ("3PC", "threephase", false),
        ("2pc.blocked", "commit", true),
        ("2pc.sandbox", "commit", false),
        ("ring.sandbox?v=8", "ring", false),
        ("kafka", "own", false),
        ("own.log.sandbox?acksAll=false", "own", false),
    ] {
        let model = opened(name);
        assert_eq!((run(&model).scenario.protocol, model.story.is_story()), (protocol, is_story));
    }
}

#[test]
fn an_unknown_name_is_searched_for_and_the_run_stays() {
    let mut model = fresh(Options::default());
    update(&mut model, Msg::LinkArrived { payload: "two-phase".to_string() });
    assert_eq!((model.place, model.search.query.as_str()), (Place::Gallery, "two phase"));

    let mut model = sandbox("paxos");
    update(&mut model, Msg::LinkArrived { payload: "zab".to_string() });
    assert_eq!((&model.dialog, model.search.query.as_str()), (&Some(Dialog::Search), "zab"));
    assert!(model.is_sandbox() && model.notices.problem.is_some());
}

#[test]
fn an_ending_leads_with_the_violation() {
    let mut model = opened_with(Options::default(), "paxos.gap?seed=2");
    send(&mut model, EditMsg::KeptRunning);
    let ending = &model.story.notes().last().expect("an ending").text.en;
    assert!(ending.starts_with("This run violated Agreement."), "{ending}");
}

mod thorough {
    use super::*;

    #[test]
    fn every_suggestion_of_a_topic_shows_its_consequence_within_ten_seconds() {
        assert_consequences(sandboxes().iter().map(|sandbox| sandbox.name));
    }

    #[test]
    fn a_topic_suggests_what_it_declares_and_its_link_holds_no_script() {
        for declared in sandboxes() {
            let mut model = sandbox(declared.name);
            for suggestion in (declared.suggestions)() {
                watch(&mut model, 500.0, |_| false);
                assert_eq!(try_next(&mut model), suggestion.label.en, "{}", declared.name);
                assert_eq!(model.notices.problem, None, "{}", declared.name);
            }
            assert!(declared.untried(&run(&model).scenario).is_empty(), "{}", declared.name);
            let link = current_link(&model).expect("a link");
            assert!(link.starts_with(&format!("{}?", declared.name)) && link.len() < 400, "{link}");
        }
    }
}
