//! What the page says of a model check, and what it does not claim.

use std::rc::Rc;

use splitbrain_page::shell::headless::Page;
use splitbrain_page::shell::store::effect;
use splitbrain_page::state::editor::EditorMsg;
use splitbrain_page::state::model::Dialog;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::panels::{PanelMsg, Tab};

use super::{open, visit};
use crate::explorer::engine;
use crate::explorer::service::{Command, LINKS};
use crate::explorer::state::{Draft, ExplorerMsg};

/// Does a worker's job, for each round of the model check that has begun.
fn finish_check(page: &Page) {
    let started = |cmd: &_| match effect::downcast(cmd)? {
        Command::Start { request, .. } => Some(request.clone()),
        _ => None,
    };
    while let Some(request) = page.platform.effects.take().iter().rev().find_map(started) {
        let mut work = engine::begin((*request).clone(), LINKS.get().expect("the chunk"));
        let mut report = work(&|| 0.0, 1.0);
        while !report.outcome.is_over() {
            report = work(&|| 0.0, 1.0);
        }
        page.send(ExplorerMsg::Reported { report: Rc::new(report) });
    }
}

fn checked(link: &str) -> Page {
    let page = open(link);
    page.send(Msg::DialogOpened { dialog: Dialog::Explore });
    let draft = Box::new(Draft::default().round(0).expect("a first round"));
    page.send(ExplorerMsg::Started { draft });
    finish_check(&page);
    page
}

fn check_script(page: &Page, text: &str) {
    page.send(EditorMsg::Written { text: text.into() });
    page.rest();
    page.send(EditorMsg::SearchAsked);
    finish_check(page);
}

#[test]
fn a_check_in_which_no_timer_fired_says_so() {
    let page = open("own");
    let node = "node A { let n = 0\n every t(50) { n += 1 } }";
    check_script(&page, &format!("{node}\nalways \"small\": A.n < 99\nsearch lose=1"));
    let document = page.document();
    document.assert_says(".search-box", "No timer fired");
    document.assert_says(".search-box", "(?i)nothing happens");
    assert_eq!(document.count(".search-box .outcome.ok"), 0);
}

#[test]
fn a_missed_goal_agrees_with_its_picture_and_advises_no_faults() {
    let page = open("own");
    check_script(
        &page,
        "node P { let value = 0\n on request(v) { value = v; send Copy(v) to B } }\n\
         node B { let value = 0\n on Copy(v) { value = v } }\n\
         eventually \"agree\": B.value == P.value\nask P 1, P 2 at 5",
    );
    let document = page.document();
    document.assert_says(".search-box", "Violated with no faults");
    assert!(!document.text(".search-box").contains("No faults were injected"));
    assert!(page.html().contains("no message is in flight"));
    assert_eq!(document.count(".stage .message"), 0);
}

#[test]
fn a_budget_is_told_in_words() {
    let page = open("own");
    let node = "node A { let n = 0\n every t(50) { n += 1 } }\nalways \"small\": A.n < 99";
    check_script(&page, &format!("{node}\nsearch timer=1, crash=1 of A, restart=0"));
    let document = page.document();
    document.assert_says(".search-box", "Holds with at most 1 crash of A, 1 timeout, no restarts");
    document.assert_says(".search-box .outcome", "^[^=]*$");
}

#[test]
fn a_counterexample_has_its_requests_in_words() {
    let document = checked("commit?alone=abort&q=5-0-t1a2b30").document();
    document.assert_says("dialog .timed-steps", r"transfer \$30");
    document.assert_says("dialog .result", r"Found with at most 1 timeout, for 1 request \(C1: ");
    assert!(!document.text("dialog .timed-steps").contains("t1a2b30"));
    let page = visit("?ui=full#commit");
    page.seek(50);
    page.send(PanelMsg::EventsListed { all: true });
    let events = page.details(Tab::Events);
    events.assert_says(".log", r"Prepare T1 · transfer \$30");
}

#[test]
fn a_violation_has_one_verdict_and_one_button() {
    let document = checked("commit?n=2&alone=commit").document();
    assert_eq!(document.text("dialog .verdict").matches("iolated").count(), 1);
    assert_eq!(document.count("dialog details .property-verdicts"), 1);
    assert_eq!(document.count("dialog details[open]"), 0);
    let unfolded =
        document.count("dialog .explore button") - document.count("dialog details button");
    assert_eq!((unfolded, document.texts("dialog .primary")), (1, vec!["Open counterexample"]));
}

/// Checks a link without faults.
fn checked_once(link: &str) -> Page {
    let page = open(link);
    page.send(ExplorerMsg::Started { draft: Box::default() });
    finish_check(&page);
    page
}

#[test]
fn a_rule_that_is_off_gets_no_tick_but_the_search_that_shows_it() {
    for (link, violated) in
        [("commit?n=2&alone=commit", "Validity"), ("chain?lease=off&q=none", "Lineariz")]
    {
        let page = checked_once(link);
        let document = page.document();
        document.assert_says("dialog .verdict", "^[^✓]*request.*a rule is off");
        assert_eq!(document.count("dialog .ok"), 0, "{link}");
        document.assert_says("dialog .primary", "Search a scenario that needs this rule");

        page.send(ExplorerMsg::RuleSearched { position: 0 });
        finish_check(&page);
        page.document().assert_says("dialog .verdict", &format!("{violated}.*Violated"));
        page.document().assert_says("dialog .result", "its own scenario");
    }
}

#[test]
fn a_rule_without_a_search_offers_its_run_and_all_rules_get_a_tick() {
    let document = checked_once("paxos?backoff=fixed").document();
    assert_eq!(document.texts("dialog .result a"), ["Open a run that needs this rule"]);

    let document = checked_once("commit?n=2").document();
    document.assert_says("dialog .verdict", "^✓ Holds with no faults, for 1 request");
}

mod thorough {
    use super::*;

    #[test]
    fn a_check_in_which_clocks_stood_still_says_so_and_has_no_tick() {
        let page = visit("?ui=full#own.late");
        let run = page.run();
        let (scripts, text) = run.script().and_then(|it| it.source()).expect("a script");
        let given = (scripts.shown)(text);
        let answer = "{ note clock; if token >= log.last { log.push(token) } }";
        check_script(&page, &given.replacen("{ log.push(token) }", answer, 1));
        let document = page.document();
        assert!(document.texts("a").iter().any(|link| link.starts_with("Next: Exercise 4")));
        document.assert_says(".search-box", "^[^✓]*not checked · it may depend on the time");
        document.assert_says(".exercise .solved", "^Accepted, but not proved");
    }

    #[test]
    fn the_search_for_a_rule_that_needs_time_runs_the_clocks() {
        for link in [
            "lock?margin=0&q=none",
            "lock?ephemeral=off&q=none",
            "register?tag=clock&q=none",
            "raft?transfer=lease&q=none",
        ] {
            let page = checked_once(link);
            page.send(ExplorerMsg::RuleSearched { position: 0 });
            finish_check(&page);
            page.document().assert_says("dialog .result .primary", "Open counterexample");
        }
    }

    #[test]
    fn the_shortest_run_comes_before_one_with_running_clocks() {
        let document = checked("lock?work=0&fence=off").document();
        document.assert_says("dialog .verdict", "the shortest counterexample");
        document.assert_says("dialog .result .primary", "Open counterexample");
    }

    #[test]
    fn a_rule_that_needs_time_is_violated_with_running_clocks() {
        let page = checked("lock?clock=wall");
        let verdict = "(?s)Mutual exclusion.*random run with running clocks";
        page.document().assert_says("dialog .verdict", verdict);
        page.send(ExplorerMsg::Opened);
        page.document().assert_says("main", "both think they hold the lock");
    }
}
