//! The tool that makes a twin, and the numbers of twins across edits.

use splitbrain_presentation::player::EventCategory;

use super::*;

const RAFT: &str = "raft?until=280&q=5-2-timeout.110-0-wx1.110-1-wx2";

fn click(model: &mut Model, node: u16) {
    update(model, Msg::Selection(SelectionMsg::NodeClicked { node: NodeId(node), at: None }));
}

fn faults(model: &Model) -> Vec<Fault> {
    run(model).edited().faults.iter().map(|timed| timed.fault.clone()).collect()
}

fn twin(node: u16, side: &[u16]) -> Fault {
    Fault::Twin { node: NodeId(node), side: side.iter().copied().map(NodeId).collect() }
}

#[test]
fn clicks_pick_the_node_and_its_side_while_play_waits() {
    let mut model = opened(RAFT);
    seek(&mut model, 100);
    press(&mut model, "k");
    press(&mut model, "t");
    [2, 3, 4, 1, 4].into_iter().for_each(|node| click(&mut model, node));
    assert_eq!((faults(&model), model.playback.is_playing()), (vec![twin(2, &[1, 3])], false));
    click(&mut model, 5);
    assert_eq!((model.selection.tool, model.playback.is_playing()), (Tool::Select, true));
}

#[test]
fn a_later_click_moves_the_side_in_a_fault_of_its_own() {
    let mut model = opened(&format!("{RAFT}&f=100y2-1-3"));
    seek(&mut model, 150);
    update(&mut model, Msg::Selection(SelectionMsg::TwinBegun { node: NodeId(5) }));
    click(&mut model, 4);
    assert_eq!(faults(&model), [twin(2, &[1, 3]), twin(2, &[1, 3, 4])]);
}

#[test]
fn a_fault_follows_its_twin_to_another_number_and_goes_with_it() {
    let mut model = opened(&format!("{RAFT}&f=100y2-1-3.150c5"));
    update(&mut model, Msg::Edit(EditMsg::ParamChanged { key: "n", value: "5".into() }));
    assert_eq!(faults(&model), [twin(2, &[1, 3]), Fault::Crash { node: NodeId(7) }]);
    update(&mut model, Msg::Fault(FaultMsg::FaultRemoved { index: 0 }));
    assert_eq!((faults(&model), &model.notices.problem), (Vec::new(), &None));
}

#[test]
fn a_click_on_a_twin_names_it_as_the_larger_side_does() {
    let mut model = opened(&format!("{RAFT}&f=100y2-1-3&beside=raft-n-5"));
    seek(&mut model, 150);
    update(&mut model, Msg::Selection(SelectionMsg::ToolPicked { tool: Tool::Crash }));
    click(&mut model, 5);
    assert_eq!(faults(&model)[1], Fault::Crash { node: NodeId(7) });
}

#[test]
fn a_fault_hits_a_message_that_a_later_twin_would_take_over() {
    for tool in [Tool::Drop, Tool::Delay, Tool::Duplicate, Tool::Corrupt, Tool::Cut, Tool::Slow] {
        let mut model = opened("paxos?net=f10000&f=12y2-0");
        seek(&mut model, 8);
        assert_eq!(run(&model).player.borrow().message(0).unwrap().name.to, NodeId(5));
        update(&mut model, Msg::Selection(SelectionMsg::ToolPicked { tool }));
        update(&mut model, Msg::Selection(SelectionMsg::MessageClicked { message: 0, at: None }));
        assert_eq!(faults(&model).len(), 2, "{tool:?}");
        seek(&mut model, 20);
        let player = run(&model).player.borrow();
        let event = player.outline(player.fault_outcomes()[0].event.unwrap()).unwrap();
        assert_ne!(event.kind, EventCategory::Missed, "{tool:?}");
    }
}
