//! What images and exports make of the notes that a user has written.

use crate::cli::commands::{printed, refused};
use crate::cli::timeline::{rendered, texts};

const RECOVER: &str = include_str!("../../inputs/recover.scenario");

/// A scenario with a note before, during and after a fault.
fn around(fault: &str, recovery: &str) -> String {
    format!(
        "scenario raft.normal n=3\nwait 20ms\nnote Before.\n{fault}\nwait 300ms\nnote During.\n\
         {recovery}\nwait 300ms\nnote After."
    )
}

/// The notes of [`around`] that an image has.
fn notes_in(svg: &str) -> Vec<&'static str> {
    let mut notes = vec!["Before.", "During.", "After."];
    notes.retain(|note| svg.contains(&format!(">{note}<")));
    notes
}

#[test]
fn a_writers_figure_names_a_broken_rule_but_not_one_that_the_paper_lacks() {
    let figure = |text: &str| printed(&["render", "-", "--view", "player"], text);
    assert!(figure("scenario raft.normal\n").contains("PreVote"));
    assert!(!figure("scenario raft.normal\nnote Mine.\n").contains("is off"));
    assert!(figure("scenario raft.normal noop=off\nnote Mine.\n").contains("is off"));
}

#[test]
fn a_figure_rests_at_the_last_note_with_a_fault_in_force() {
    for (fault, recovery) in [
        ("crash S1", "restart S1"),
        ("pause S1", "resume S1"),
        ("partition S1", "heal"),
        ("slow_node S1 5ms", "wait 1ms\nslow_node S1 0ms"),
        ("slow_link S1 S2 20ms", "wait 1ms\nslow_link S1 S2 0ms"),
        ("drift_clock S1 1500", "wait 1ms\ndrift_clock S1 1000"),
    ] {
        let image = |recovery| rendered(&["-", "--view", "player"], &around(fault, recovery));
        assert_eq!(notes_in(&image(recovery)), ["During."], "{fault}");
        assert_eq!(notes_in(&image("")), ["After."], "{fault} without {recovery}");
    }
}

#[test]
fn without_a_fault_or_with_a_time_a_figure_rests_as_asked() {
    assert_eq!(notes_in(&rendered(&["-", "--view", "player"], &around("", ""))), ["After."]);
    let crash = around("crash S1", "restart S1");
    let late = rendered(&["-", "--view", "player", "--at", "9s"], &crash);
    assert_eq!(notes_in(&late), ["After."]);
}

#[test]
fn an_animation_and_a_cluster_show_the_fault_too() {
    let svg = printed(&["render", "-", "--animate"], &around("crash S1", "restart S1"));
    let first = svg.split("<g id=\"frame1-").next().expect("a frame");
    assert_eq!(notes_in(first), ["During."]);

    let has_crash = |more: &[&str]| {
        let svg = rendered(&[&["-", "--view", "cluster"], more].concat(), RECOVER);
        svg.contains(">Crashed<")
    };
    assert!(has_crash(&[]) && !has_crash(&["--at", "9s"]));
}

#[test]
fn beside_written_notes_generated_sentences_are_only_tooltips() {
    let cut_off = include_str!("../../inputs/cutoff.scenario");
    for (scenario, generated) in [(cut_off, "CheckQuorum"), (RECOVER, "unilateral")] {
        let image = |text: &str| rendered(&["-", "--view", "spacetime", "--width", "680"], text);
        let svg = image(scenario);
        let drawn = texts(&svg).join(" ");
        assert!(!drawn.contains(generated) && !drawn.contains("stickiness"), "{drawn}");
        let mut tooltips = svg.split("<title>").filter_map(|rest| rest.split('<').next());
        assert!(tooltips.any(|tooltip| tooltip.contains(generated)), "{generated}");

        let steps = Vec::from_iter(scenario.lines().filter(|line| !line.starts_with("note")));
        assert!(texts(&image(&steps.join("\n"))).join(" ").contains(generated), "{generated}");
    }
}

fn mermaid(more: &[&str], scenario: &str) -> String {
    printed(&[&["export", "mermaid", "-"], more].concat(), scenario)
}

#[test]
fn notes_add_lines_to_a_mermaid_diagram_and_change_none() {
    let (plain, noted) = (mermaid(&[], RECOVER), mermaid(&["--notes"], RECOVER));
    let (kept, added): (Vec<&str>, Vec<&str>) =
        noted.lines().partition(|line| plain.lines().any(|old| old == *line));
    assert_eq!(kept, Vec::from_iter(plain.lines()));
    let expected = [
        "    title A bank crashes after it has voted",
        "    Note over C1,R2: Both banks have promised to commit.",
        "    Note over C1,R2: The second bank crashes before the decision<br/>arrives.",
        "    Note over C1,R2: It restarts, learns the decision, and commits.",
    ];
    assert_eq!(added, expected);

    let place = |words| noted.find(words).expect(words);
    let order = ["R2: Prepare", "Both banks", "R2: crash", "second bank", "R2: restart", "It re"];
    assert!(order.map(place).is_sorted(), "{noted}");
}

#[test]
fn a_part_of_a_mermaid_diagram_has_only_its_own_notes() {
    for (range, has_first, has_last) in
        [(["--to", "50"], true, false), (["--from", "50"], false, true)]
    {
        let text = mermaid(&[&["--notes"], &range[..]].concat(), RECOVER);
        let found = (text.contains("Both banks"), text.contains("It restarts"));
        assert_eq!(found, (has_first, has_last), "{text}");
    }

    let steps = "scenario commit n=2\nwait 10ms\nnote Early.\nwait 100ms\nnote Late.";
    let link = printed(&["link", "encode", "-"], steps);
    let text = printed(&["export", "mermaid", link.trim(), "--notes", "--until", "50"], "");
    assert!(text.contains("Early.") && !text.contains("Late."), "{text}");
}

#[test]
fn a_title_and_a_note_are_no_mermaid_syntax() {
    let hostile = "wrap: a; end #1 <b> %%{init: {}}%%";
    let text = mermaid(&["--notes"], &format!("scenario commit\ntitle {hostile}\nnote {hostile}"));
    let escaped = "wrap#58; a#59; end #35;1 #60;b> #37;%{init: {}}#37;%\n";
    assert_eq!(text.matches(escaped).count(), 2, "{text}");
}

#[test]
fn notes_are_refused_where_there_are_none() {
    assert!(refused(&["export", "itf", "paxos.crash", "--notes"], "").contains("for mermaid"));
    let log = r#"{"host": "a", "msg": "starts"}"#;
    assert!(refused(&["export", "mermaid", "-", "--notes"], log).contains("has no notes"));
}

const BLOCKED: &str = "scenario commit n=2\nC1: transfer 30 from Checking to Savings\n\
                       wait until R1 R2 send Yes\n";

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let places = Vec::from_iter(parts.iter().map(|part| text.find(part)));
    assert!(places[0].is_some() && places.is_sorted(), "{parts:?} in {text}");
}

/// The frames of an animation that have these words.
fn frames_with(text: &str, words: &str) -> usize {
    printed(&["render", "-", "--view", "player", "--animate"], text).matches(words).count()
}

#[test]
fn a_note_stands_between_a_fault_and_a_request_of_its_instant() {
    let text = "scenario lock net=f10000\nC1: lock a\nwait until C1 acquires\npause C1\n\
                note The first worker stalls.\nC2: lock b\nwait until C2 answers";
    let svg = rendered(&["-", "--width", "680"], text);
    assert_in_order(&svg, &["“a”</text>", ">The first worker stalls.</text>", "“b”</text>"]);
}

#[test]
fn a_note_before_a_crash_is_shown_before_it() {
    for wait in ["", "wait 500ms\n", "at 500ms\n"] {
        let text = format!("scenario raft.normal\n{wait}note Healthy.\ncrash S1\n");
        let between = format!("{text}note One.\ncrash S2\nnote Two.");
        let order = ["Healthy.", "S1: crash", "One.", "S2: crash", "Two."];
        assert_in_order(&printed(&["export", "mermaid", "-", "--notes"], &between), &order);
        let shown = texts(&rendered(&["-"], &between)).join("\n");
        assert_in_order(&shown, &["Healthy.", "crash", "One.", "Two."]);
        assert_in_order(&shown[shown.find("One.").unwrap()..], &["crash", "Two."]);

        let figure = rendered(&["-", "--view", "player"], &text);
        assert!(figure.contains(">Healthy.<") && !figure.contains(">Crashed<"), "{wait}");
        assert!(rendered(&["-", "--view", "player"], &between).contains(">Crashed<"));
        assert_eq!(frames_with(&between, "Healthy. One."), 0, "{wait}");
    }
}

#[test]
fn an_animation_goes_on_to_the_outcome_of_the_last_step() {
    let crashed = format!("{BLOCKED}note Both have voted.\ncrash C1\n");
    assert!(frames_with(&crashed, ">Crashed<") > 0);
    assert_eq!(frames_with(&crashed, ">abort<"), 0);
    assert!(frames_with(&format!("{crashed}wait 200ms\nrestart C1"), ">abort<") > 0);
}

#[test]
fn mermaid_with_notes_folds_repeats() {
    let text = format!("{BLOCKED}crash C1\nnote Both are blocked.\nwait 1s\nrestart C1");
    let whole = printed(&["export", "mermaid", "-"], &text);
    let folded = printed(&["export", "mermaid", "-", "--notes"], &text);
    assert_in_order(
        &folded,
        &["Both are blocked.", "Inquire", " repeats until ", "C1: restart", "Abort"],
    );
    assert!(folded.lines().count() + 12 < whole.lines().count(), "{folded}");
}

#[test]
fn mermaid_with_notes_ends_in_one_round_of_heartbeats_and_a_note() {
    for link in ["raft?until=1000", "raft?until=1000&f=400c4", "multipaxos?until=1000"] {
        let diagram = printed(&["export", "mermaid", link, "--notes"], "");
        let ending = Vec::from_iter(
            diagram
                .lines()
                .rev()
                .take_while(|it| !it.contains("Note over C") || it.contains(" repeats until ")),
        );
        assert!(ending.iter().any(|line| line.contains(" repeats until ")), "{diagram}");
        assert!(ending.len() <= 12, "{diagram}");
    }
}

#[test]
fn the_authors_answer_and_the_simulated_result_are_told_apart() {
    let text = format!("{BLOCKED}crash C1\nsummary It blocks.");
    let both = ["Author’s answer: It blocks.", "Simulated result: The transaction is undecided"];
    assert_in_order(&printed(&["run", "-", "--explain"], &text), &both);
    for at in [&[][..], &["--at", "12"]] {
        let figure = rendered(&[&["-", "--view", "player"], at].concat(), &text);
        assert_in_order(&texts(&figure).join(" "), &both);
    }
}
