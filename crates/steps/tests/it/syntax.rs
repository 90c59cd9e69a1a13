//! Spellings, colours and links of texts.

use std::fs;

use splitbrain_catalog::PROTOCOLS;
use splitbrain_scenario::link;
use splitbrain_scenario::text::{TokenKind, is_scenario, link_with_text, text_of_link, tokens};
use splitbrain_testkit::repo_path;

use crate::support::resolved;

#[test]
fn a_text_may_be_typed_in_other_ways() {
    let plain = "scenario paxos n=5; P1: propose blue; drop Accept to A2 A3; wait 5ms; \
                 wait until P1 answers blue; crash A1 A2";
    let typed = "\u{feff}# A comment\r\n  Scenario Paxos N = 5\r\n\r\np1：Propose “blue”\r\
                 DROP\taccept to a2, A3 # why\nwait\u{a0}5 ms\nwait until P1 answers ‘blue’\n\
                 crash A1，and A2";
    assert_eq!(resolved(typed).scenario, resolved(plain).scenario);
    let write = |phrase| resolved(&format!("scenario register; C1: {phrase}")).scenario;
    assert_eq!([write("write x=1"), write("wx1")], [write("write x = 1"), write("Write X 1")]);
}

#[test]
fn links_and_logs_are_no_scenarios() {
    assert!(is_scenario("# Why\n\nscenario raft n=5\n"));
    for other in
        ["#paxos.duel\nScenario one", "Scenario: a user logs in", "scenario 3 has started", ""]
    {
        assert!(!is_scenario(other), "{other}");
    }
}

#[test]
fn a_line_is_coloured_up_to_its_error() {
    use TokenKind::*;
    let text = "drop Vote to S1 # c\nwait soon\nnote a # b";
    let found = Vec::from_iter(tokens(text).into_iter().map(|(span, kind)| (&text[span], kind)));
    let (words, kinds): (Vec<_>, Vec<_>) = found.into_iter().unzip();
    assert_eq!(words, ["drop", "Vote", "to", "S1", "# c", "wait", "note", "a # b"]);
    assert_eq!(kinds, [Keyword, Message, Keyword, Node, Comment, Keyword, Keyword, Text]);
}

#[test]
fn every_node_of_a_wait_is_coloured_as_one() {
    let text = "wait until Pay and Stock vote yes\nwait until A B join\nname R2 Stock";
    let nodes = tokens(text).into_iter().filter(|(_, kind)| *kind == TokenKind::Node);
    assert!(nodes.map(|(span, _)| &text[span]).eq(["Pay", "Stock", "A", "B", "R2"]));
}

#[test]
fn a_link_opens_its_run_whatever_happens_to_its_text() {
    for text in ["scenario paxos\ncrash A1", "scenario kafka\ntitle 标题\ncrash B1"] {
        let scenario = resolved(text).scenario;
        let payload = link::encode(&scenario, None, PROTOCOLS).expect("a link");
        let whole = format!("https://example.org/#{}", link_with_text(&payload, text));
        let cut = &whole[..whole.len() - 12];
        assert_eq!([text_of_link(&whole), text_of_link(cut)], [Some(text.to_string()), None]);
        for link in [&whole, cut] {
            assert_eq!(link::decode(link, PROTOCOLS).expect("the run").scenario, scenario);
        }
    }
}

#[test]
fn list_marks_final_periods_and_hard_spaces_change_nothing() {
    let plain =
        resolved("scenario lock; title A.; C1: lock a; wait 1.5s; expect breaks no stale writes");
    for (mark, end) in [("1. ", "."), ("- ", ""), ("(2) ", "!"), ("3、", "。"), ("• ", "；")] {
        let steps = ["C1: lock a", "wait 1.5s", "expect breaks no stale writes"];
        let steps =
            steps.map(|step| format!("{mark}{step}{end}\n").replace(' ', "\u{a0}")).concat();
        let typed = resolved(&format!("scenario lock\n{mark}title A.\n{steps}"));
        assert_eq!((&typed.scenario, &typed.expectations), (&plain.scenario, &plain.expectations));
    }
}

#[test]
fn ten_lines_with_a_title_and_a_note_fit_in_600_characters() {
    for name in ["checkout", "minority"] {
        let text =
            fs::read_to_string(repo_path(format!("tests/inputs/{name}.scenario"))).expect(name);
        let payload = link::encode(&resolved(&text).scenario, Some(0), PROTOCOLS).expect("a link");
        let link = format!("https://example.org/splitbrain/#{}", link_with_text(&payload, &text));
        println!("{name}: {} characters", link.len());
        assert!(link.len() <= 600, "{link}");
        assert_eq!(text_of_link(&link), Some(text));
    }
}
