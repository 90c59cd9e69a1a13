//! Named requests, background timers, and the notes on faults outside a script's fault model.

use splitbrain_base::lang::Lang;
use splitbrain_catalog::{setup_of, validate};
use splitbrain_presentation::clients::history::{ClientEventKind, client_history};
use splitbrain_presentation::cluster::roles::MessageClass;
use splitbrain_presentation::verdict::caveats::beyond_tolerance;
use splitbrain_presentation::verdict::settling::EndState;
use splitbrain_scenario_testkit::runs::{finished, grown, scripted, told, violated};
use splitbrain_sim::{Fault, MessageName, NodeId, RequestText};

const BANK: &str = include_str!("../scripts/bank.sb");
const C1: NodeId = NodeId(0);
const D: NodeId = NodeId(2);

#[test]
fn requests_are_queued_answered_and_refused_in_both_languages() {
    let (player, end) = grown(&scripted(BANK, &[]));
    assert_eq!(end, EndState::Settled);
    let kinds = client_history(&*player, u32::MAX).into_iter().map(|event| event.kind);
    use ClientEventKind::{Fail, Invoke, Ok};
    assert_eq!(kinds.collect::<Vec<_>>(), [Invoke, Invoke, Ok, Fail]);
    let en = told(&*player, Lang::En);
    assert!(en.contains("to withdraw 150 from x"), "{en}");
    assert!(en.contains("C1 refuses the request: the balance is too low"), "{en}");
    let zh = told(&*player, Lang::Zh);
    assert!(zh.contains("取出 150，账户为 x") && zh.contains("拒绝请求：余额不足"), "{zh}");
}

#[test]
fn an_unanswered_request_is_pending_until_its_node_crashes() {
    let lossy = BANK.replace("network reliable, ordered", "");
    let drop = (8, Fault::Drop { message: MessageName { from: C1, to: D, nth: 1 } });
    let (player, end) = grown(&scripted(&lossy, std::slice::from_ref(&drop)));
    let stall = player.violations(Lang::En).pop().unwrap();
    assert_eq!(end, EndState::Stuck);
    assert!(stall.text.ends_with("C1 has not answered the request “withdrawx”"), "{}", stall.text);
    let (player, end) = grown(&scripted(&lossy, &[drop, (50, Fault::Crash { node: C1 })]));
    assert_eq!(end, EndState::Settled);
    assert!(told(&*player, Lang::En).contains("C1’s 2 pending requests end without an answer"));
}

#[test]
fn each_node_offers_and_takes_only_its_own_requests() {
    let mut scenario = scripted(BANK, &[]);
    let player = finished(&scenario);
    let forms = player.script().unwrap().forms_by_node();
    let offers = |node| {
        let forms = forms.of(player.cluster(), NodeId(node)).iter();
        forms.map(|form| (form.verb.en, form.offers[0])).collect::<Vec<_>>()
    };
    assert_eq!(offers(1), [("withdraw 150 from", "withdrawx"), ("deposit", "putx1")]);
    assert_eq!(offers(3), [("reset", "reset")]);
    for (word, is_taken) in [("puty30", true), ("puty0", false), ("put", false), ("reset", false)] {
        scenario.requests[0].word = RequestText::new(word).unwrap();
        let error = validate(scenario.clone()).err().map(|error| error.to_string());
        assert_eq!(error.is_none(), is_taken, "{word}");
        assert!(error.is_none_or(|it| it.contains("it takes withdraw<x|y>, put<x|y><number>")));
    }
}

#[test]
fn a_label_is_a_template_whose_translation_may_reorder_the_arguments() {
    let text = "node A { on request pay(to_whom in ['x'], n: number) 'Pay { to_whom } {n}' { } }
        node B { on request pay(key in ['x'], n: number) 'Refund {n} of {key}' { } }
        ask A pay('x', 3), B pay('x', 4)
        chinese {'Refund {n} of {key}': '退还 {key} 的 {n}'}";
    let player = finished(&scripted(text, &[]));
    let en = told(&*player, Lang::En);
    assert!(en.contains("A to pay x 3") && en.contains("B to refund 4 of x"), "{en}");
    assert!(told(&*player, Lang::Zh).contains("退还 x 的 4"));
}

#[test]
fn a_bare_word_goes_to_the_handler_without_a_name() {
    let text = "node P { let log = []\n on request(word) \"Produce {word}\" { log.push(word) }\n\
        on request flush { log.push(0) } }\nask P \"a\", P flush at 1, P \"flushed\" at 2\n\
        eventually \"all\": P.log == [\"a\", 0, \"flushed\"]";
    assert_eq!(grown(&scripted(text, &[])).1, EndState::Settled);
}

#[test]
fn added_has_what_one_step_appended() {
    let text = "node A { let xs = []\n on request(n) { xs += [n, n] } }\nask A 1, A 2 at 1\n\
        always \"new\": [[], [1, 1], [2, 2]].has(added(A.xs))\n\
        always \"no 2\": !added(A.xs).has(2)";
    assert_eq!(violated(&scripted(text, &[(5, Fault::Crash { node: NodeId(0) })])), ["no 2"]);
}

#[test]
fn a_background_timer_lets_a_run_settle_and_its_messages_are_heartbeats() {
    let text =
        "node A { let n = 0\n every tick(50) { n += 1; send Beat() to me }\n on Beat() { } }";
    assert_eq!(grown(&scripted(text, &[])).1, EndState::Limit);
    let (player, end) = grown(&scripted(&text.replace("every", "background every"), &[]));
    assert_eq!((end, player.message_class(0)), (EndState::Settled, MessageClass::Heartbeat));
}

#[test]
fn a_fault_outside_the_model_says_so() {
    let crash = |node| Fault::Crash { node: NodeId(node) };
    let restart = Fault::Restart { node: C1 };
    let rows = [
        (vec![crash(0), restart, crash(1)], None),
        (vec![crash(0), crash(1)], Some("at most 1 Server node is down at a time")),
        (vec![crash(2)], Some("C does not crash")),
        (vec![crash(0), Fault::RestartDiskLost { node: C1 }], Some("S1’s disk survives")),
        (vec![Fault::Cut { a: C1, b: D }], Some("no link is cut")),
        (vec![Fault::Pause { node: D }], None),
    ];
    let text = "node Server * 2 { }\nnode Client { }\ntolerate crash 1 of Server, pause";
    for (faults, assumed) in rows {
        let scenario = scripted(text, &(1..).zip(faults).collect::<Vec<_>>());
        let caveat = beyond_tolerance(&setup_of(&scenario).unwrap()).unwrap_or_default().en;
        for said in [told(&*finished(&scenario), Lang::En), caveat] {
            let found = said.split_once("outside the fault model, which assumes that ");
            assert_eq!(found.map(|(_, rest)| rest.trim_end_matches('.')), assumed, "{said}");
        }
    }
}
