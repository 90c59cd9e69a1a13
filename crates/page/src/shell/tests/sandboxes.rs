//! Sandboxes as a visitor watches them: frame by frame on a fake clock, without seeking.

use splitbrain_catalog::lessons::lesson_steps;
use splitbrain_catalog::sandboxes::sandboxes;
use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_narration::first_difference;
use splitbrain_presentation::text::words::property_name;
use splitbrain_presentation::topics::ring_data::RingChange;
use splitbrain_protocols::lessons::{EXPECTED as LESSON_CLAIMS, LESSONS};
use splitbrain_scenario_testkit::runs;
use splitbrain_sim::request_text::RequestText;

use super::endings::{opened_with, send};
use super::headless::Page;
use super::*;
use crate::features::failures;
use crate::features::story::lesson::next_step;
use crate::shell::chunks::current_link;
use crate::state::model::Run;
use crate::state::panels::Dropdown;
use crate::state::ring::RingMsg;

const FRAME_MS: f64 = 50.0;
/// The longest that a step of a lesson may play before its ending.
const LESSON_MS: f64 = 60_000.0;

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
        let latest = model.telling.notes().iter().rfind(|note| note.moment.applied <= now);
        if let (Some(shown), Some(latest)) = (model.note_now(), latest) {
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
fn try_next(model: &mut Model) -> &'static str {
    let step = next_step(model).expect("a step");
    send(model, EditMsg::StepTaken);
    step.label.en
}

fn ring_change(model: &Model) -> Option<RingChange> {
    run(model).player.borrow().ring().picture(None, run(model).playhead)?.change.clone()
}

/// The violated properties by name, which an ending leaves to evidence such as "Lost update: …".
fn violated(model: &Model) -> String {
    let run = run(model);
    let violations = run.player.borrow().violations(Lang::En);
    let names = violations.iter().map(|it| property_name(&run.cluster, it.property).en);
    names.map(|name| format!("{name} is violated.")).collect::<Vec<_>>().join(" ")
}

/// Follows a lesson from a first press after `delay_ms`. Returns the steps whose runs don't show
/// what they claim.
fn false_steps(name: &str, delay_ms: f64) -> Vec<String> {
    let mut model = sandbox(name);
    watch(&mut model, delay_ms, |_| false);
    let mut wrong = Vec::new();
    for (.., claims) in LESSON_CLAIMS.iter().filter(|(sandbox, ..)| *sandbox == name) {
        let step = next_step(&model).expect(name);
        try_next(&mut model);
        assert_eq!(model.notices.problem, None, "{name}: {}", step.label.en);
        let is_over = |model: &Model| model.is_at_ending() || !model.playback.is_playing();
        let took_ms = watch(&mut model, LESSON_MS, is_over);
        let notes = model.telling.notes().iter().filter(|note| note.moment.time >= step.from);
        let notes = notes.map(|note| note.text.en.as_str()).collect::<Vec<_>>().join("\n");
        // The point stands in for the computed outcome, which has to agree with it.
        let outcome = format!("{} {}", model.telling.told.endings[0].text.en, violated(&model));
        let computed = notes.replace(step.point.en, &outcome);
        let is_shown = computed != notes && claims.iter().all(|claim| computed.contains(claim));
        let has_effect =
            run(&model).player.borrow().fault_outcomes().iter().all(|it| it.event.is_some());
        if took_ms.is_none() || !is_shown || !has_effect {
            let (label, time) = (step.label.en, run(&model).playhead.time);
            wrong.push(format!("{name}, {label}, at {time} after {took_ms:?} ms:\n{notes}"));
        }
        let link = current_link(&model).expect("a link");
        assert!(link.len() < 400, "{link}");
    }
    wrong
}

#[test]
fn every_sandbox_has_a_lesson_that_loses_no_step() {
    let built_in = PROTOCOLS.iter().map(|info| info.id).filter(|id| *id != "own");
    for name in built_in.chain(sandboxes().iter().map(|sandbox| sandbox.name)) {
        let written = LESSONS.iter().find(|lesson| lesson.sandbox == name).expect(name);
        let steps = lesson_steps(&catalog::sandbox(name).expect(name));
        assert_eq!(steps.len(), (written.steps)().len(), "{name}");
    }
}

#[test]
fn a_lesson_discards_no_edit_and_goes_on_after_its_undo() {
    let mut model = sandbox("commit");
    assert_eq!(try_next(&mut model), "Drop a Commit");
    send(&mut model, EditMsg::SeedChanged { seed: 7 });
    send(&mut model, EditMsg::StepTaken);
    assert_eq!(run(&model).scenario.seed, 7);
    send(&mut model, EditMsg::Undone);
    send(&mut model, PlaybackMsg::Played);
    watch(&mut model, LESSON_MS, |model| model.is_at_ending()).expect("an ending");
    assert_eq!(try_next(&mut model), "Crash C1 after the votes");
}

#[test]
fn a_step_waits_until_the_one_before_has_shown_its_point() {
    let mut model = sandbox("commit");
    try_next(&mut model);
    send(&mut model, EditMsg::StepTaken);
    assert_eq!(model.edits.undo.len(), 1);
    watch(&mut model, LESSON_MS, |model| model.is_at_ending()).expect("an ending");
    watch(&mut model, 1_000.0, |_| false);
    send(&mut model, PlaybackMsg::SoughtTo { time: Time::ZERO });
    assert_eq!(try_next(&mut model), "Crash C1 after the votes");
}

#[test]
fn a_step_that_only_changes_a_rule_starts_at_its_first_difference() {
    let mut model = sandbox("lock");
    for _ in 0..2 {
        try_next(&mut model);
        watch(&mut model, LESSON_MS, |model| model.is_at_ending()).expect("an ending");
    }
    let before = run(&model).player.clone();
    assert_eq!(try_next(&mut model), "Turn fencing off");
    let Run { player, playhead, .. } = run(&model);
    let difference =
        first_difference(&**player.borrow(), &**before.borrow()).expect("a difference");
    let last_shared = player.borrow().outline(difference - 1).expect("an event");
    assert_eq!(last_shared.time, playhead.time + 1);
}

#[test]
fn a_bare_name_keeps_its_run_and_plays_with_its_lesson() {
    for name in ["raft", "ring", "2pc", "kafka"] {
        let model = opened_with(Options::default(), name);
        assert_eq!(run(&model).scenario.requests, runs::open(name).requests, "{name}");
        assert!(model.playback.is_playing() && next_step(&model).is_some(), "{name}");
    }
}

#[test]
fn the_keys_of_a_crashed_node_move_within_five_seconds() {
    let mut model = sandbox("ring");
    watch(&mut model, 2_000.0, |_| false);
    try_next(&mut model);
    assert!(watch(&mut model, 5_000.0, |model| ring_change(model).is_some()).is_some());
    let change = ring_change(&model).expect("a change");
    assert!(change.flows.iter().all(|(from, ..)| *from == NodeId(1)), "{change:?}");
    assert_eq!((change.moved, change.keys), (3, 8));
}

#[test]
fn the_page_leads_to_the_small_ring() {
    let page = Page::visit("?ui=full#ring.join");
    page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Protocol) });
    let html = page.html();
    assert!(html.contains("#ring.small.sandbox") && !html.contains("#ring.sandbox"));
    page.send(EditMsg::StageEmptied);
    let small = catalog::sandbox("ring.small").expect("a sandbox");
    assert_eq!(page.run().scenario.params, small.params);

    let mut model = sandbox("ring.small");
    assert!(model.is_sandbox() && run(&model).scenario.requests.is_empty());
    for (name, members) in [("D", 4), ("E", 5), ("F", 6)] {
        let time = run(&model).playhead.time + 100_000;
        send(&mut model, PlaybackMsg::SoughtTo { time });
        send(&mut model, Msg::Ring(RingMsg::NodeAdded));
        let has_joined = |model: &Model| {
            ring_change(model)
                .is_some_and(|it| it.text.en.starts_with(&format!("{name} joined at")))
        };
        assert!(watch(&mut model, 5_000.0, has_joined).is_some(), "{name}");
        assert_eq!(run(&model).cluster.nodes.len(), members);
    }
}

#[test]
fn a_crash_at_the_start_keeps_the_preloaded_keys() {
    let page = Page::visit("?ui=full&t=0#ring?r=1&q=none&until=200");
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(1) } });
    assert_eq!(page.run().scenario.faults[0].at, Time(1_001));
    assert_eq!(page.run().playhead.time, Time(1_001));
    page.send(EditMsg::Undone);
    assert_eq!(page.run().playhead.time, Time::ZERO);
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
    watch(&mut model, 30_000.0, |model| model.is_at_ending()).expect("an ending");
    let change = ring_change(&model).expect("a change");
    assert_eq!(change.text.en, "B left, E joined, F joined since the start");
    assert!(change.flows.iter().all(|(from, to, _)| from.0 == 1 || to.0 >= 4), "{change:?}");
    // The ending tells their sum.
    let notes = model.telling.notes().iter().rev().skip(1).map(|note| note.text.en.as_str());
    let told: usize = notes.map(|text| text.matches(" of 24 keys move").count()).sum();
    assert_eq!(told, 3, "{:#?}", model.telling.notes());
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
        assert_eq!(
            (run(&model).scenario.protocol, model.story.waits_at_notes),
            (protocol, is_story)
        );
    }
}

#[test]
fn an_unknown_name_has_one_message_that_offers_a_search() {
    let query = |model: &Model| model.notices.problem.as_ref().and_then(|it| it.query.clone());
    let mut model = fresh(Options::default());
    update(&mut model, Msg::LinkArrived { payload: "two-phase".to_string() });
    assert_eq!((query(&model).as_deref(), model.search.is_open), (Some("two phase"), false));

    let mut model = sandbox("paxos");
    update(&mut model, Msg::LinkArrived { payload: "zab".to_string() });
    assert_eq!((query(&model).as_deref(), &model.dialog), (Some("zab"), &None));
    assert!(model.is_sandbox());
}

#[test]
fn the_stories_and_the_exercises_have_the_addresses_that_people_guess() {
    for (address, section) in [("stories", ""), ("exercises", "exercises")] {
        let model = opened_with(Options::default(), address);
        assert_eq!((model.place, model.gallery.section.as_str()), (Place::Gallery, section));
    }
}

#[test]
fn an_ending_leads_with_the_violation() {
    let mut model = opened_with(Options::default(), "paxos.gap?seed=2");
    send(&mut model, EditMsg::KeptRunning);
    let ending = &model.telling.notes().last().expect("an ending").text.en;
    let result = "Two values are chosen, first “blue” and now “green”, so Agreement is violated. ";
    assert!(ending.starts_with(result), "{ending}");
}

#[test]
fn a_failure_links_to_its_story_with_the_rules_that_it_turns_off() {
    for (protocol, failure, title, rules_off) in [
        ("paxos", "Dueling proposers", "(?i)livelock", 1),
        ("commit", "Blocked participant", "(?i)blocks", 0),
        ("raft", "Stale read", "(?i)stale read", 2),
        ("swim", "Live node declared dead", "(?i)pause", 1),
    ] {
        let page = Page::open(&format!("{protocol}.sandbox"));
        page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Title) });
        let menu = page.document();
        let nth =
            menu.texts(".dropdown-list a").iter().position(|it| *it == failure).expect(failure);
        page.follow(menu.attributes(".dropdown-list a", "href")[nth]);
        let story = page.document();
        story.assert_says("h1", title);
        assert_eq!(story.count(".told-note .nav"), 1, "{failure}");
        assert_eq!(story.count(".changed-rule") - story.count(".changed-rule.on"), rules_off);
    }
}

#[test]
fn a_step_that_ends_in_a_violation_states_its_point_and_offers_the_next() {
    let page = Page::open("spanner.sandbox");
    for label in ["Write to both shards", "Skip the commit wait"] {
        assert_eq!(page.document().text(".try-next .step"), label);
        page.send(EditMsg::StepTaken);
        page.wait_until(|model| model.is_at_ending() || !model.playback.is_playing());
    }
    page.document().assert_says(".told-note", "The later write gets the earlier timestamp");
    page.document().assert_says(".try-next .step", "^Wait again");
    page.send(EditMsg::StepTaken);
    assert_eq!(page.document().count(".changed-rule"), page.document().count(".changed-rule.on"));
}

mod thorough {
    use super::*;

    #[test]
    fn every_step_of_a_lesson_shows_what_it_claims_whenever_the_lesson_is_begun() {
        for delay_ms in [0.0, 5_000.0, 30_000.0] {
            let wrong = LESSONS.iter().flat_map(|lesson| false_steps(lesson.sandbox, delay_ms));
            let wrong: Vec<String> = wrong.collect();
            assert!(wrong.is_empty(), "after {delay_ms} ms:\n{}", wrong.join("\n\n"));
        }
    }

    #[test]
    fn a_failure_opens_its_story_and_back_returns_to_the_edited_sandbox() {
        for name in PROTOCOLS.iter().map(|info| info.id).chain(["consumer"]) {
            for failure in failures::of_scenario(&catalog::sandbox(name).expect("a sandbox")) {
                let page = Page::open(&format!("{name}.sandbox"));
                page.send(EditMsg::SeedChanged { seed: 7 });
                page.follow(failure.story);
                let has_notes = !page.model().telling.notes().is_empty();
                assert!(page.model().story.waits_at_notes && has_notes, "{}", failure.story);
                page.go(-1);
                let model = page.model();
                assert!(model.is_sandbox() && !model.story.waits_at_notes, "{}", failure.story);
                assert_eq!((run(&model).scenario.seed, model.edits.undo.len()), (7, 1));
            }
        }
    }
}
