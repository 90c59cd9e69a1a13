//! A writer's names in the page: where they show, the form Rename, and the edits that keep them.

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use super::headless::Page;
use super::text_scenario::{text, type_text};
use crate::features::sharing::quotation::quotation;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::grid::GridMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;

const SHOP: &str = "scenario commit n=2\nname C1 Orders\nname R2 Stock\nname Checking Wallet\n\
    Orders: transfer 30 from Wallet to Savings\nwait until R1 commits\ncrash Orders\n";

fn rename(page: &Page, node: u16, name: &str) {
    let node = NodeId(node);
    page.send(Msg::DialogOpened { dialog: Dialog::Rename { node, refusal: None } });
    page.send(EditMsg::NodeRenamed { node, name: name.into() });
    page.rest();
}

fn labels(page: &Page) -> Vec<String> {
    page.document().texts(".cluster .own-name").into_iter().map(String::from).collect()
}

#[test]
fn a_link_has_names_in_its_labels_lanes_and_answer_and_ids_in_its_discs() {
    let writing = Page::open("commit");
    type_text(&writing, SHOP);
    let page = Page::open(&writing.link());
    page.rest();

    let document = page.document();
    assert_eq!(labels(&page), ["Orders", "Stock"]);
    assert_eq!(document.texts(".cluster text.name"), ["C1", "R1", "R2"]);
    document.assert_says(".cluster", "Wallet");
    let told =
        [document.text(".answer"), &quotation(&page.model(), "").expect("an answer")].concat();
    assert!(
        told.contains("Orders, the coordinator, crashes") && told.contains("from Wallet"),
        "{told}"
    );
    assert!(!["C1", "R2", "Checking"].iter().any(|id| told.contains(id)), "{told}");
}

#[test]
fn the_timeline_to_scale_has_names_and_messages() {
    let page = Page::visit("?axis=time&t=100#paxos.crash");
    page.document().assert_says(".spacetime", "Prepare");
    rename(&page, 0, "Ann");
    page.document().assert_says(".spacetime", "Prepare");
    page.document().assert_says(".spacetime", "Ann");
}

#[test]
fn a_grid_names_the_node_that_is_pointed_at() {
    let page = Page::open("swim?n=30");
    rename(&page, 2, "edge-7");
    page.send(GridMsg::Pointed { node: Some(NodeId(2)) });
    assert!(page.html().contains("edge-7"));
}

#[test]
fn renaming_keeps_the_run_and_its_story_and_survives_a_fault() {
    let page = Page::open("paxos.crash");
    page.rest();
    let hash = page.run().player.borrow().trace_hash();
    rename(&page, 0, "<b>Ann</b>");
    assert_eq!(labels(&page), ["<b>Ann</b>"]);
    assert_eq!(page.run().player.borrow().trace_hash(), hash);
    assert!(!page.model().telling.is_changed() && page.model().edits.earlier.is_empty());

    page.send(FaultMsg::FaultInjected { fault: Fault::Pause { node: NodeId(3) } });
    page.rest();
    assert_eq!(labels(&Page::open(&page.link())), ["<b>Ann</b>"]);

    page.send(EditMsg::Undone);
    page.send(EditMsg::Undone);
    assert!(labels(&page).is_empty());
}

#[test]
fn a_refused_name_leaves_the_form_open_with_the_reason() {
    let page = Page::open("paxos");
    rename(&page, 0, "Promise");
    page.document().assert_says("dialog [role=alert]", "“Promise” already means something");
    assert!(labels(&page).is_empty() && page.model().edits.undo.is_empty());
}

#[test]
fn renaming_and_faults_by_hand_keep_a_text_whole() {
    let page = Page::open("commit");
    type_text(&page, SHOP);
    rename(&page, 0, "Checkout");
    assert_eq!(text(&page), SHOP.replace("Orders", "Checkout"));

    page.seek(20);
    page.send(FaultMsg::FaultInjected { fault: Fault::Pause { node: NodeId(2) } });
    page.rest();
    assert!(text(&page).contains("pause R2"), "{}", text(&page));
    assert_eq!(labels(&page), ["Checkout", "Stock"]);
}
