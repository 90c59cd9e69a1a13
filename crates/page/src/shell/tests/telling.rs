//! The notes and the answer depend on the user's work, and not on the way to it.

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use super::endings::{opened_with, send};
use super::headless::Page;
use super::{fresh, update};
use crate::features::open::open_fresh;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::{Dialog, Model};
use crate::state::msg::Msg;
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::story::WritingMsg;

const SHARE: Msg = Msg::DialogOpened { dialog: Dialog::Share };
const BLOCKED: &str = "commit?n=2&until=400&f=26c0";
/// Stories with and without a broken rule, plain runs, and runs that open at their answer.
const LINKS: [&str; 6] = [
    "paxos.crash",
    "paxos.crash?adopt=ignore",
    "lock.fencing",
    "paxos",
    BLOCKED,
    "raft?q=300-0-wx1&until=1500&f=290c2.290c3",
];
const ACTIONS: usize = 16;

/// A page that has shown nothing but the work that is open in `model`.
fn fresh_copy(model: &Model) -> Model {
    let document = model.document().expect("a document");
    let mut copy = fresh(Options::default());
    open_fresh(&mut copy, document.scenario.clone().expect("a scenario"), None);
    copy.restore(document);
    copy.playback.length.endless = model.playback.length.endless;
    send(&mut copy, PlaybackMsg::Paused);
    copy
}

fn act(page: &Page, chance: &mut Chance) {
    let node = chance.pick(&page.run().cluster.nodes).id;
    match chance.between(0, 11) {
        0 => page.follow(chance.pick::<&str>(&LINKS)),
        1 => page.send(EditMsg::SeedChanged { seed: chance.between(1, 99) }),
        2 => {
            let edits = [EditMsg::RulesFixed, EditMsg::OriginalRestored, EditMsg::ExperimentMade];
            page.send(chance.pick(&edits).clone());
        }
        3 => {
            page.send(SHARE);
            page.send(WritingMsg::AnswerTyped { text: "It depends.".into() });
            page.send(Msg::DialogClosed);
        }
        4 => page.send(chance.pick(&[EditMsg::Undone, EditMsg::Redone]).clone()),
        5 => page.send(FaultMsg::FaultRemoved { index: 0 }),
        6 | 7 => page.seek(chance.between(0, 300)),
        8 => {
            page.send(PlaybackMsg::Played);
            page.wait(8);
        }
        _ => {
            let faults = [Fault::Crash { node }, Fault::Restart { node }, Fault::Pause { node }];
            page.send(FaultMsg::FaultInjected { fault: chance.pick(&faults).clone() });
        }
    }
}

#[test]
fn an_edit_keeps_the_tag_but_no_note_or_answer_of_the_run_before_it() {
    let mut model = opened_with(Options::default(), BLOCKED);
    send(&mut model, PlaybackMsg::WentHome);
    send(&mut model, FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(1) } });
    let tag = model.telling.tag().cloned().expect("a tag");
    assert!(model.telling.answer().is_some() && !model.telling.notes().is_empty());

    update(&mut model, EditMsg::SeedChanged { seed: 7 }.into());
    assert_eq!(model.telling.tag(), Some(&tag));
    assert!(model.telling.answer().is_none() && model.telling.notes().is_empty());

    update(&mut model, Msg::LinkArrived { payload: "paxos.crash".into() });
    assert_eq!(model.telling.tag(), None);
}

#[test]
fn the_answer_stays_while_what_is_typed_in_share_is_narrated() {
    let mut model = opened_with(Options::default(), BLOCKED);
    send(&mut model, SHARE);
    let answer = model.telling.answer().cloned().expect("an answer");

    send(&mut model, WritingMsg::QuestionTyped { text: "Can 2PC block?".into() });
    update(&mut model, WritingMsg::HeadingLeft.into());
    assert!(!model.telling.was_told());
    assert_eq!(model.telling.answer(), Some(&answer));
}

mod thorough {
    use super::*;

    #[test]
    fn after_any_actions_a_fresh_page_tells_the_same() {
        let mut answers = 0;
        for seed in slow::seeds(12) {
            let mut chance = Chance::new(seed);
            let page = Page::visit(&format!("#{}", chance.pick(&LINKS)));
            for action in 0..ACTIONS {
                act(&page, &mut chance);
                let context = format!("seed {seed}, action {action}: {}", page.link());
                let (model, copy) = (page.model(), fresh_copy(&page.model()));
                assert!(model.telling.is_told(), "{context}");
                assert_eq!(model.telling.notes(), copy.telling.notes(), "{context}");
                assert_eq!(model.telling.answer(), copy.telling.answer(), "{context}");
                answers += usize::from(model.telling.answer().is_some());
            }
        }
        assert!(answers > 0);
    }
}
