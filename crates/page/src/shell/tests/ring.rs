//! What the page says of a hash ring: moved keys, views, and other algorithms.

use splitbrain_draw::cluster::cells::CellClick;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use super::document::Document;
use super::headless::Page;
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::Tab;
use crate::state::ring::RingMsg;
use crate::state::selection::SelectionMsg;
use crate::state::settings::SettingsMsg;

/// The numbers of moved keys and of all keys, from the middle of the ring.
fn moved(document: &Document) -> [f64; 2] {
    let centre = document.texts(".ring .centre text");
    let keys = centre[1].split(' ').nth(1).expect("a number of keys");
    [centre[0], keys].map(|number| number.parse().expect("a number"))
}

#[test]
fn a_join_moves_few_keys_where_mod_n_would_move_most() {
    let page = Page::visit("?ui=full#ring.join");
    let members = page.details(Tab::State).count(".bars .bar");
    page.press("End");
    let document = page.document();
    assert!(document.count(".bars .bar") > members);
    let [moved, _] = moved(&document);
    let mut words = document.text(".ring .remark").split([' ', '.']);
    let modulo: f64 = words.find_map(|word| word.parse().ok()).expect("a number");
    assert!(moved > 0.0 && 2.0 * moved < modulo, "{moved} and {modulo}");
}

#[test]
fn shares_and_transfers_stand_in_the_column() {
    let document = Page::visit("?ui=full&t=1778#ring.sandbox?f=500c0").document();
    assert_eq!(document.texts(".ring-shares .number"), ["0", "6", "7", "11"]);
    assert_eq!(document.count(".ring-shares .given"), 1);
    assert!(document.count(".ring-nodes .message") > 0);
    assert_eq!((document.count(".ring .message"), document.text(".ring .zero")), (0, "0"));
}

#[test]
fn members_that_see_another_ring_are_marked() {
    let document = Page::visit("?ui=full&t=1060#ring.join").details(Tab::State);
    assert_eq!(document.texts(".viewer option"), ["any: A", "A", "B", "≠ C", "≠ D", "E"]);
}

#[test]
fn the_comparison_is_there_before_any_change_and_follows_each() {
    let page = Page::visit("?ui=full#ring.crash");
    page.send(Msg::DialogOpened { dialog: Dialog::Compare });
    let before = page.document();
    assert!(before.count(".cmp tbody tr") >= 7 && !before.text(".cmp tbody").contains('…'));
    assert_eq!(before.text(".cmp tr.on td"), "–");
    page.seek(3_000);
    let after = page.document();
    let [moved, keys] = moved(&after);
    assert_eq!(after.text(".cmp tr.on td"), format!("{:.1} %", 100.0 * moved / keys));
    after.assert_says(".cmp thead", "B went down");
}

#[test]
fn the_view_of_each_of_200_members_is_offered() {
    let page = Page::open("ring.join?n=200&v=4&until=10");
    assert_eq!(page.details(Tab::State).count(".viewer option"), 201);
}

#[test]
fn a_paused_node_does_not_speak_for_its_side() {
    let page = Page::visit("?ui=full&t=5000#ring.sandbox?until=5000&f=20c0.60x1.90p2");
    page.document().assert_says(".ring .fact", "Every key has two owners");
}

#[test]
fn any_key_is_looked_up_with_its_way_and_its_replicas() {
    let page = Page::visit("?ui=full#ring.crash");
    for name in ["user:42", "购物车/7"] {
        page.send(RingMsg::KeyPicked { name: Some(name.into()) });
        let replicas = page.run().player.borrow().ring().key_path(name, None, page.run().playhead);
        let letter =
            |nth: usize| ["A", "B", "C", "D"][replicas.as_ref().unwrap().replicas[nth].index()];
        let document = page.document();
        let slot = replicas.as_ref().unwrap().position >> 20;
        assert!(document.text(".ring .hash").starts_with(&format!("{name} hashes to {slot}.")));
        let stops = document.texts(".straightened .stop");
        assert_eq!([stops[1], stops[stops.len() - 1]], [letter(0), letter(1)]);
        assert_eq!(document.count(".ring .looked-up.key"), 2, "on the ring and beside it");
    }
}

#[test]
fn gossip_and_member_lists_show_only_after_a_fault() {
    for ms in [82, 86, 90, 100, 150] {
        let document = Page::visit(&format!("?ui=full&t={ms}#ring.first")).document();
        assert_eq!(document.text(".ring").matches("member list").count(), 0);
        let shown = [document.text(".bench"), document.text(".sequence")].concat();
        assert!(!shown.contains("Gossip") && !shown.contains("Holds"), "{shown}");
    }
}

#[test]
fn a_key_in_a_bucket_is_looked_up_and_its_division_is_printed() {
    let page = Page::visit("?ui=full&t=200#ring.first?keys=8&algo=modulo");
    page.send(SelectionMsg::CellClicked { click: CellClick::Key("key7".into()) });
    let document = page.document();
    assert_eq!(document.text(".ring .hash"), "key7: hash 2461 mod 4 = 1, so B");
    assert_eq!(document.text(".ring .owner"), "Before: 2461 mod 3 = 1, so B.");
    assert_eq!(document.texts(".tile.looked-up text"), ["key7", "2461 mod 4 = 1"]);
}

#[test]
fn a_node_beyond_the_sixth_has_one_colour_everywhere() {
    let page = Page::visit("?ui=full&t=100#ring?n=8&spare=0&v=1&keys=8&q=10-6-gkey1");
    let (document, details) = (page.document(), page.details(Tab::State));
    for mark in [".vnode", ".arcs .arc", ".ring-nodes .node", ".ring-shares .row", ".lane-head"] {
        assert_eq!(document.count(&format!("{mark}.h-teal")), 1, "{mark}");
    }
    assert_eq!([".bars .bar.h-teal", ".inspector .dot.h-teal"].map(|it| details.count(it)), [1, 1]);
}

#[test]
fn a_selection_does_not_hide_the_change_that_follows_it() {
    let page = Page::visit("?ui=full&t=100#ring.small.sandbox?until=4000");
    let raised = |class: &str| page.document().count(&format!(".arcs .raised.{class}"));
    page.send(SelectionMsg::NodeSelected { node: NodeId(1) });
    assert_eq!([raised("selected.h-green"), raised("moved")], [1, 0]);
    page.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(1) } });
    page.seek(3_900);
    assert_eq!([raised("selected"), raised("moved.h-blue")], [0, 1]);

    let page = Page::visit("?ui=full&t=100#ring.small.sandbox");
    page.send(SelectionMsg::NodeSelected { node: NodeId(0) });
    page.send(RingMsg::NodeAdded);
    page.seek(500);
    assert_eq!(page.document().count(".arcs .raised.moved.h-pink"), 1);
}

#[test]
fn the_rule_and_your_servers_stand_beside_the_what_if_button() {
    let document = Page::visit("?ui=full&t=200#ring.first").document();
    for part in [".changed-rule", ".to-servers", ".dare-it"] {
        assert_eq!(
            [document.count(part), document.count(&format!(".acts {part}"))],
            [1, 1],
            "{part}"
        );
    }
}

#[test]
fn without_room_in_the_band_a_changed_rule_stays_under_the_ring() {
    let counts = |page: &Page| {
        [".stage .changed-rule", ".acts .changed-rule"].map(|it| page.document().count(it))
    };
    assert_eq!(counts(&Page::visit("?ui=full&hide=story#ring?algo=modulo")), [1, 0]);
    let page = Page::visit("?ui=full#ring.modulo");
    assert_eq!(counts(&page), [0, 1]);
    page.send(SettingsMsg::Resized { width: 360.0, height: 640.0 });
    assert_eq!(counts(&page), [1, 0]);
}

#[test]
fn details_has_the_selected_nodes_own_view() {
    let page = Page::visit("?ui=full&t=5000#ring?q=none&until=5000&f=100x0-1");
    for node in [1, 2] {
        page.send(SelectionMsg::NodeSelected { node: NodeId(node) });
        let own = page
            .run()
            .player
            .borrow()
            .ring()
            .picture(Some(NodeId(node)), page.run().playhead)
            .unwrap();
        let keys = own.members[usize::from(node)].keys;
        let details = page.details(Tab::State);
        assert_eq!(details.count(".load .card .alarm"), 0, "it is running");
        assert_eq!(details.texts(".load .card td")[0], keys.to_string());
        details.assert_says(".inspector", &format!("{keys} keys"));
        assert_eq!(details.text(".load").contains("C’s own view"), node == 2);
    }
}

#[test]
fn a_phone_has_add_node_beside_the_ring_and_marks_a_spare_node() {
    let page = Page::visit("?ui=full&t=100#ring?q=none&until=200");
    assert_eq!(page.document().count(".add-node"), 0, "a laptop has it in the toolbar");
    page.send(SettingsMsg::Resized { width: 360.0, height: 640.0 });
    let document = page.document();
    assert_eq!(document.text(".ring-board .add-node"), "Add node");
    assert_eq!(document.texts(".ring-nodes .node.spare .name"), ["E"]);
}
