//! Requests, the empty stage, problems in front of dialogs, and changes of the ring.

use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;

use super::{opened, press, run, seek, update};
use crate::shell::keyboard::{self, Focus, Modifier, Press};
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::{Dialog, Model};
use crate::state::msg::Msg;
use crate::state::ring::{RingMsg, Slider};

fn word(text: &str) -> RequestText {
    RequestText::new(text).expect("a word")
}

#[test]
fn a_problem_stands_in_front_of_the_dialog_it_arose_in() {
    let mut model = opened("commit.transfer");
    let node = NodeId(0);
    update(&mut model, Msg::DialogOpened { dialog: Dialog::Request { node } });
    let request = TimedRequest { at: Time::ZERO, node, word: word("hello") };
    update(&mut model, Msg::Fault(FaultMsg::RequestAdded { request }));
    let problem = model.notices.problem.as_ref().expect("a problem");
    assert!(problem.is_edit && problem.text.en.contains("hello"), "{problem:?}");
    press(&mut model, "Escape");
    assert_eq!((&model.notices.problem, &model.dialog), (&None, &Some(Dialog::Request { node })));
    press(&mut model, "Escape");
    assert_eq!(model.dialog, None);
}

#[test]
fn an_empty_stage_has_no_story() {
    let mut model = opened("paxos.crash?n=5");
    update(&mut model, Msg::Edit(EditMsg::StageEmptied));
    let scenario = run(&model).scenario.clone();
    assert!(scenario.requests.is_empty() && scenario.faults.is_empty());
    assert!(scenario.base.is_none() && scenario.story.title.is_empty());
    assert_eq!(run(&model).cluster.nodes.len(), 5);
    update(&mut model, Msg::Edit(EditMsg::ParamChanged { key: "n", value: "5".to_string() }));
    assert!(run(&model).scenario.story.title.is_empty());
    update(&mut model, Msg::Edit(EditMsg::Undone));
    update(&mut model, Msg::Edit(EditMsg::Undone));
    assert_eq!(run(&model).scenario.base, Some("paxos.crash"));
}

#[test]
fn control_and_y_redo() {
    let mut model = opened("paxos.crash");
    update(
        &mut model,
        Msg::Fault(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(2) } }),
    );
    let mut chord = |key: &str| {
        let press = Press {
            key: key.to_string(),
            shift: false,
            modifier: Modifier::Command,
            on: Focus::Page,
        };
        let msg = keyboard::message_for(&model, &press).expect("a message");
        update(&mut model, msg);
        run(&model).scenario.faults.len()
    };
    assert_eq!([chord("z"), chord("y")], [3, 4]);
    let alt_z = Press { key: "z".into(), shift: false, modifier: Modifier::Alt, on: Focus::Page };
    assert!(keyboard::message_for(&model, &alt_z).is_none());
}

/// The members of the ring that is drawn, and the places of their points.
fn ring(model: &Model) -> (Vec<u16>, Vec<u32>) {
    let run = run(model);
    let ring = run.player.borrow().ring().picture(model.ring.viewer, run.playhead).expect("a ring");
    let members = ring.members.iter().filter(|member| member.up);
    (
        members.map(|member| member.node.0).collect(),
        ring.points.iter().map(|point| point.position).collect(),
    )
}

#[test]
fn a_point_that_is_moved_at_the_start_stays_where_it_was_put() {
    let mut model = opened("ring.vnodes1");
    update(&mut model, Msg::Ring(RingMsg::RequestMade { node: NodeId(0), word: word("m1x8000") }));
    assert!(ring(&model).1.contains(&0x8000_0000), "{:?}", run(&model).playhead);
}

#[test]
fn one_use_of_a_slider_is_one_step_of_undo() {
    for slider in [Slider::VirtualNodes, Slider::Weight(NodeId(1))] {
        let mut model = opened("ring.first");
        let slide = |model: &mut Model, values: &[u32]| {
            for &value in values {
                update(model, Msg::Ring(RingMsg::SliderMoved { slider, value }));
            }
            (model.edits.undo.len(), run(model).scenario.clone())
        };
        let (_, first) = slide(&mut model, &[]);
        let (steps, dragged) = slide(&mut model, &[2, 3, 4]);
        assert!(steps == 1 && dragged != first, "{slider:?}");

        update(&mut model, Msg::Ring(RingMsg::SliderReleased));
        assert_eq!(slide(&mut model, &[6, 8]).0, 2);
        // Another edit ends it too, and so does Undo.
        update(&mut model, Msg::Edit(EditMsg::SeedChanged { seed: 9 }));
        assert_eq!(slide(&mut model, &[12]).0, 4);
        update(&mut model, Msg::Edit(EditMsg::Undone));
        assert_eq!(slide(&mut model, &[16]).0, 4);

        for _ in 0..3 {
            update(&mut model, Msg::Edit(EditMsg::Undone));
        }
        assert_eq!(slide(&mut model, &[]), (1, dragged));
        update(&mut model, Msg::Edit(EditMsg::Undone));
        assert_eq!(slide(&mut model, &[]), (0, first));
    }
}

#[test]
fn whoever_joins_is_drawn_with_all_others() {
    let mut model = opened("ring.join");
    // E joins at this time, and nobody but E knows.
    seek(&mut model, 1_001);
    assert_eq!(ring(&model).0, [0, 1, 2, 3, 4]);
    update(&mut model, Msg::Ring(RingMsg::NodeAdded));
    assert_eq!(ring(&model).0, [0, 1, 2, 3, 4, 5]);
}
