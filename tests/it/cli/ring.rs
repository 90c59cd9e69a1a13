//! The hash ring that `splitbrain render` draws.

use crate::cli::timeline::{rendered, texts};

fn ring_texts(arguments: &[&str]) -> Vec<String> {
    texts(&rendered(arguments, ""))
}

fn has(texts: &[String], wanted: &str) -> bool {
    texts.iter().any(|text| text == wanted)
}

/// Whether the count in a picture's centre or corner is so many of all keys.
fn counts(texts: &[String], moved: &str, all: &str) -> bool {
    texts.array_windows().any(|[a, b]| *a == moved && b.starts_with(&format!("of {all} keys")))
}

#[test]
fn a_failed_node_leaves_its_discs_and_the_centre_names_it() {
    let shown = ring_texts(&["ring.crash", "--at", "2527"]);
    // Its eight virtual nodes, and its row.
    assert_eq!(shown.iter().filter(|text| *text == "B").count(), 9);
    assert!(counts(&shown, "78", "240") && has(&shown, "change owner from B"), "{shown:?}");
    assert!(shown.iter().any(|text| text.starts_with("Hash mod n would move ")));
}

#[test]
fn a_story_is_drawn_at_its_key_moment() {
    for view in ["player", "ring"] {
        let shown = ring_texts(&["ring.modulo", "--view", view]);
        assert!(counts(&shown, "784", "1\u{202f}000"), "{shown:?}");
    }
}

#[test]
fn a_figure_has_room_for_the_names_of_twelve_keys() {
    let text = "scenario ring n=4 v=3 r=1 keys=12\n\
        title Adding a fifth cache\n\
        wait 10ms\n\
        E: join\n\
        wait 300ms\n\
        note Only the keys on E's arcs have moved.\n";
    let shown = texts(&rendered(&["-", "--view", "player", "--width", "680"], text));
    assert!((0..12).all(|number| has(&shown, &format!("key{number}"))), "{shown:?}");
}

#[test]
fn a_story_that_declares_the_timeline_has_it_as_its_figure() {
    assert!(has(&ring_texts(&["own.lamport", "--view", "player"]), "ms"));
    assert!(!has(&ring_texts(&["?view=topology#own.lamport", "--view", "player"]), "ms"));
}

#[test]
fn a_requested_key_has_its_owner_before_and_after_a_join() {
    for (ms, owner) in [("20", "457"), ("140", "3409")] {
        let shown = ring_texts(&["ring.first", "--at", ms]).join("|");
        let numbers = format!("|2706|key4|3245|owner|{owner}|");
        assert!(shown.contains(&numbers) && shown.contains("key4 hashes to 3245."), "{shown}");
    }
}

#[test]
fn each_side_of_a_partition_has_its_ring_and_its_owner() {
    let shown = ring_texts(&["ring.views"]);
    let place = |text: &str| shown.iter().position(|it| it == text).expect(text);
    assert!(["blue → A", "blue → C"].map(place).is_sorted());
    assert!(["The ring as A and B see it", "The ring as C and D see it"].map(place).is_sorted());
}

#[test]
fn a_small_ring_names_its_keys() {
    for link in ["ring.first?keys=8&q=none", "ring.first?keys=8&q=none&algo=modulo"] {
        let shown = ring_texts(&[link, "--at", "5"]);
        assert!((0..8).all(|number| has(&shown, &format!("key{number}"))), "{shown:?}");
    }
}
