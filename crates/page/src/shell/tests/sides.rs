//! Several runs side by side: one script, one transport, one focus.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::Status;
use splitbrain_scenario::link;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::headless::Page;
use crate::shell::chunks::current_link;
use crate::shell::tests::{fresh, opened, press, run, seek, update};
use crate::state::comparison::SideMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::notices::NoticeMsg;
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{Selection, SelectionMsg};

const R1: NodeId = NodeId(1);
const DOUBT: &str = "commit.doubt";

fn times(model: &Model) -> Vec<Time> {
    model.runs.iter().map(|run| run.playhead.time).collect()
}

fn statuses(model: &Model, node: NodeId) -> Vec<Status> {
    let status =
        |run: &crate::state::model::Run| run.player.borrow().node(node, run.playhead).status;
    model.runs.iter().map(status).collect()
}

#[test]
fn one_transport_moves_all_sides() {
    let mut model = opened(DOUBT);
    assert_eq!(model.runs.len(), 3);
    seek(&mut model, 300);
    assert_eq!(times(&model), [Time::from_ms(300); 3]);
    let applied: Vec<u32> = model.runs.iter().map(|run| run.playhead.applied).collect();
    let counted: Vec<u32> =
        model.runs.iter().map(|run| run.player.borrow().events_until(Time::from_ms(300))).collect();
    assert_eq!(applied, counted);
    assert!(applied[0] != applied[2], "{applied:?}");
    update(&mut model, Msg::Playback(PlaybackMsg::Stepped { events: 3 }));
    assert!(times(&model).iter().all(|time| *time == times(&model)[0]));
    update(&mut model, Msg::Playback(PlaybackMsg::Played));
    for frame in 0..10 {
        update(
            &mut model,
            Msg::Playback(PlaybackMsg::FrameArrived { now_ms: f64::from(frame) * 20.0 }),
        );
    }
    assert!(times(&model).iter().all(|time| *time == times(&model)[0] && time.us() > 300_000));
    update(&mut model, Msg::Playback(PlaybackMsg::WentToEnd));
    update(&mut model, Msg::Playback(PlaybackMsg::FrameArrived { now_ms: 300.0 }));
    assert!(!model.playback.is_playing());
}

#[test]
fn a_fault_strikes_all_sides_and_is_undone_on_all() {
    let mut model = opened(DOUBT);
    seek(&mut model, 40);
    let before = current_link(&model);
    update(&mut model, Msg::Side(SideMsg::Picked { side: 2 }));
    update(&mut model, Msg::Fault(FaultMsg::FaultInjected { fault: Fault::Crash { node: R1 } }));
    assert_eq!(statuses(&model, R1), [Status::Crashed; 3]);
    assert_eq!(model.side, 2);
    update(&mut model, Msg::Edit(EditMsg::Undone));
    assert_eq!(statuses(&model, R1), [Status::Up; 3]);
    assert_eq!(current_link(&model), before);
    update(&mut model, Msg::Edit(EditMsg::Redone));
    assert_eq!(statuses(&model, R1), [Status::Crashed; 3]);
}

#[test]
fn rules_are_of_the_side_with_the_focus() {
    let mut model = opened(DOUBT);
    let hashes = |model: &Model| -> Vec<u64> {
        model.runs.iter().map(|run| run.player.borrow().trace_hash()).collect()
    };
    let before = hashes(&model);
    press(&mut model, "o");
    assert_eq!(model.side, 1);
    let set = Msg::Edit(EditMsg::ParamChanged { key: "alone", value: "abort".to_string() });
    update(&mut model, set);
    let after = hashes(&model);
    assert_eq!((after[0], after[2]), (before[0], before[2]));
    assert_eq!(after[1], before[2]);
    press(&mut model, "o");
    press(&mut model, "o");
    assert_eq!(model.side, 0);
}

#[test]
fn the_link_of_all_sides_opens_them_again() {
    let mut model = opened(DOUBT);
    update(&mut model, Msg::Fault(FaultMsg::FaultInjected { fault: Fault::Crash { node: R1 } }));
    let payload = current_link(&model).expect("a link");
    let again = opened(&payload);
    assert_eq!(run(&again).whole, run(&model).whole);
    assert_eq!(again.trace_hash(), model.trace_hash());
    assert_eq!(again.notices.banner, None);
    // A link that saw another run of any side is found out.
    let whole = run(&model).whole.as_ref().expect("a scenario");
    let wrong = link::encode(whole, Some(1), splitbrain_catalog::PROTOCOLS);
    assert!(opened(&wrong.expect("a link")).notices.banner.is_some());
}

#[test]
fn a_side_is_put_beside_and_taken_away() {
    let mut model = opened("commit.told");
    update(&mut model, Msg::Side(SideMsg::Added { protocol: "commit" }));
    assert_eq!((model.runs.len(), model.side), (2, 1));
    let hash = |model: &Model, side: usize| model.runs[side].player.borrow().trace_hash();
    assert_eq!(hash(&model, 0), hash(&model, 1));
    update(&mut model, Msg::Side(SideMsg::Added { protocol: "paxos" }));
    assert_eq!((model.runs.len(), model.side), (3, 2));
    // There is room for three.
    update(&mut model, Msg::Side(SideMsg::Added { protocol: "paxos" }));
    assert!(model.notices.problem.is_some() && model.runs.len() == 3);
    update(&mut model, Msg::Notice(NoticeMsg::ProblemClosed));
    let three = run(&model).whole.clone();
    update(&mut model, Msg::Side(SideMsg::Removed { side: 0 }));
    assert_eq!((model.runs.len(), model.side), (2, 1));
    assert_eq!(run(&model).scenario.protocol, "paxos");
    update(&mut model, Msg::Side(SideMsg::Removed { side: 1 }));
    assert_eq!((model.runs.len(), model.side), (1, 0));
    assert_eq!(run(&model).edited(), &run(&model).scenario);
    update(&mut model, Msg::Side(SideMsg::Removed { side: 0 }));
    assert_eq!(model.runs.len(), 1);
    update(&mut model, Msg::Edit(EditMsg::Undone));
    update(&mut model, Msg::Edit(EditMsg::Undone));
    assert_eq!(run(&model).whole, three);
}

#[test]
fn one_side_is_kept_and_the_others_come_back() {
    let mut model = opened(DOUBT);
    let hash = model.runs[1].player.borrow().trace_hash();
    update(&mut model, Msg::Side(SideMsg::Kept { side: 1 }));
    assert_eq!((model.runs.len(), model.trace_hash()), (1, hash));
    update(&mut model, Msg::Edit(EditMsg::Undone));
    assert_eq!(model.runs.len(), 3);
}

#[test]
fn a_comparison_goes_on_until_it_shows_the_difference() {
    // In two-phase commit the participants ask the crashed coordinator forever.
    let mut model = opened("commit.transfer?f=26c0");
    let locked = |model: &Model, side: usize| {
        let run = &model.runs[side];
        let picture = run.player.borrow().picture(run.moment(run.until()));
        picture.nodes.iter().filter(|node| !node.locks.is_empty()).count()
    };
    assert_eq!(locked(&model, 0), 2);
    update(&mut model, Msg::Side(SideMsg::Added { protocol: "threephase" }));
    assert_eq!([locked(&model, 0), locked(&model, 1)], [2, 0]);
}

#[test]
fn the_selection_stays_where_it_means_the_same() {
    let mut model = opened(DOUBT);
    update(&mut model, Msg::Selection(SelectionMsg::NodeSelected { node: R1 }));
    update(&mut model, Msg::Side(SideMsg::Picked { side: 1 }));
    assert_eq!(model.selection.current, Selection::Node(R1));
    update(&mut model, Msg::Selection(SelectionMsg::EventClicked { event: 4 }));
    update(&mut model, Msg::Side(SideMsg::Picked { side: 0 }));
    assert_eq!(model.selection.current, Selection::Nothing);
    update(&mut model, Msg::Side(SideMsg::Picked { side: 7 }));
    assert_eq!(model.side, 0);
}

#[test]
fn read_only_sides_stay() {
    let mut model = fresh(Options { readonly: true, ..Options::default() });
    update(&mut model, Msg::LinkArrived { payload: DOUBT.to_string() });
    update(&mut model, Msg::Side(SideMsg::Added { protocol: "paxos" }));
    update(&mut model, Msg::Side(SideMsg::Removed { side: 0 }));
    assert_eq!((model.runs.len(), &model.notices.problem), (3, &None));
}

#[test]
fn each_side_has_its_picture_and_its_verdict() {
    let page = Page::visit("?ui=full&t=500#commit.doubt");
    let document = page.document();
    assert_eq!([".sides .side .cluster", "footer.transport"].map(|it| document.count(it)), [3, 1]);
    let [waits, asks, guesses] = document.texts(".side-head .verdict")[..] else { panic!("three") };
    assert!(!waits.contains("Atomicity") && !asks.contains("Atomicity"));
    assert!(guesses.contains("✗Atomicity"), "{guesses}");
    let is_safe =
        |side: usize| page.model().runs[side].player.borrow().violations(Lang::En).is_empty();
    assert_eq!([0, 1, 2].map(is_safe), [true, true, false]);
}

#[test]
fn what_one_side_lacks_is_marked_as_skipped_there() {
    let page = Page::open("paxos?n=3&beside=commit&q=5-0-blue.6-0-t1a2b30&f=30c4");
    let document = page.document();
    assert_eq!(document.texts(".side-head .missed"), ["Skips 1 request and 1 fault"]);
}

#[test]
fn a_side_gets_no_tick_before_anything_is_checked() {
    let document = Page::visit(&format!("?ui=full&t=0#{DOUBT}")).document();
    assert_eq!(document.count(".side-head .verdict"), 3);
    assert_eq!(document.count(".side-head .verdict .ok"), 0);
}

#[test]
fn equal_outcomes_are_said_once_and_a_heading_has_one_colon() {
    let page = Page::open("raft?q=400-0-wx1&until=600&beside=raft-reads-lease");
    let title = "ReadIndex: lease reads, which rely on clocks";
    assert_eq!(page.document().texts(".side-title")[1], title);
    let page = Page::open("commit.blocked");
    page.send(SideMsg::Added { protocol: "commit" });
    page.press("End");
    let document = page.document();
    let outcomes = document.texts(".answer p");
    assert!(outcomes.len() == 1 && outcomes[0].starts_with("Both runs · "), "{outcomes:?}");
}
