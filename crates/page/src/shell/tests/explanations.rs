//! A refusal offers its rule, and the aftermath of faults stays out of playback and of "Why?".

use super::endings::{opened_with, send};
use super::run;
use crate::features::playback::update::follow_simulation;
use crate::features::story::{narrator, rule_switch};
use crate::state::edits::EditMsg;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::text_scenario::TextMsg;

fn typed(text: &str) -> Model {
    let mut model = opened_with(Options::default(), "paxos");
    send(&mut model, TextMsg::Shown);
    send(&mut model, TextMsg::Written { text: text.into() });
    send(&mut model, TextMsg::Due);
    send(&mut model, PlaybackMsg::WentToEnd);
    model
}

#[test]
fn one_click_at_a_refusal_shows_what_its_rule_prevents() {
    let mut model =
        typed(include_str!("../../../../../tests/explanations/stale-candidate.scenario"));
    let (switch, event) = rule_switch::offered(&model).expect("an offer at the ending");
    let rows = &model.telling.answer().expect("an answer").rows;
    let mut told = rows.iter().flat_map(|row| &row.lines).filter(|line| !line.is_folded);
    assert!(told.any(|line| line.moment.applied == event + 1));
    send(&mut model, PlaybackMsg::SoughtToEvent { event });
    assert_eq!((switch.key, rule_switch::offered(&model)), ("newer", Some((switch, event))));
    send(&mut model, EditMsg::RuleTurnedOff { switch, event });
    assert!(model.playback.is_playing() && run(&model).playhead.applied <= event);
    let violation = model.telling.told.narration.violation.as_ref().expect("a violation");
    assert!(violation.reason.en.contains("Election restriction"), "{}", violation.reason.en);
}

#[test]
fn playback_ends_before_the_aftermath() {
    let mut model = typed(include_str!("../../../../../tests/explanations/failover.scenario"));
    let violation = model.telling.answer().and_then(|it| it.violation).expect("a violation");
    send(&mut model, PlaybackMsg::SoughtTo { time: violation.time + 1 });
    send(&mut model, PlaybackMsg::Played);
    for frame in 0..200 {
        send(&mut model, PlaybackMsg::FrameArrived { now_ms: f64::from(frame) * 100.0 });
    }
    assert!(!model.playback.is_playing() && model.is_at_ending());
    assert!(run(&model).playhead.time.since(violation.time) < 100_000);
}

#[test]
fn a_violation_gets_its_causes_when_the_code_for_reruns_has_loaded() {
    let mut model = super::fresh(Options::default());
    super::update(&mut model, Msg::LinkArrived { payload: "lock.fencing".into() });
    run(&model).player.borrow_mut().advance(u32::MAX);
    follow_simulation(&mut model);
    narrator::sync(&mut model, &mut None, None, &|| true);
    let has_rule = |model: &Model| {
        Some(model.telling.told.narration.violation.as_ref()?.rule_step().is_some())
    };
    assert_eq!(has_rule(&model), Some(false));
    send(&mut model, PlaybackMsg::Paused);
    assert_eq!(has_rule(&model), Some(true));
}

#[test]
fn a_run_that_is_not_narrated_yet_shows_no_note_of_the_previous_one() {
    let mut model = opened_with(Options::default(), "lock.fencing");
    assert!(model.telling.told.narration.violation.is_some());
    super::update(&mut model, EditMsg::RulesFixed.into());
    let mut unfinished = None;
    while unfinished.is_none() {
        run(&model).player.borrow_mut().advance(u32::MAX);
        follow_simulation(&mut model);
        narrator::sync(&mut model, &mut unfinished, None, &|| false);
    }
    assert!(model.telling.notes().is_empty() && model.telling.told.narration.violation.is_none());
}
