//! The explorer as the page uses it: orders and reports as text, jobs in slices, the past of a run,
//! random futures, challenges.

use std::cell::Cell;
use std::collections::HashSet;

use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_check::search_job::{
    Budget, Escape, Job, Limits, Outcome, SearchReport, SearchRequest, SearchTask, Share,
};
use splitbrain_check::search_violation;
use splitbrain_check::violation_search::{self, SearchScope};
use splitbrain_explorer::model::Model;
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::protocol_search::escape::find_escape;
use splitbrain_presentation::player::Player;
use splitbrain_protocols::paxos::Paxos;
use splitbrain_scenario::challenge::{Challenge, ChallengeStatus, judge};
use splitbrain_scenario::gallery::Entry;
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, open, valid, violated_in};
use splitbrain_sim::protocol::Configured;

const LIMITS: Limits = Limits { states: 400_000, megabytes: 256, seconds: 600 };

fn order(payload: &str, quest: SearchTask, budget: &str) -> SearchRequest {
    let budget = Budget::parse(budget).expect(budget);
    SearchRequest { task: quest, payload: payload.to_string(), budget, wanted: None }
}

fn search(payload: &str, events: u32, limits: Limits, budget: &str) -> SearchRequest {
    order(payload, SearchTask::Violation { events, limits }, budget)
}

/// A job whose clock ticks by a millisecond whenever somebody looks at it.
fn job(order: &SearchRequest) -> (Job, impl Fn() -> f64) {
    let order = SearchRequest::parse(&order.text()).expect("an order is read back");
    let scenario = valid(&open(&order.payload));
    let begin = move |ground, settings| {
        search_violation(&scenario, ground, settings).map_err(|error| error.to_string())
    };
    let now = Cell::new(0.0);
    let clock = move || {
        now.set(now.get() + 1.0);
        now.get()
    };
    let link = |scenario: &Scenario| link::encode(&valid(scenario), None, PROTOCOLS).ok();
    (Job::new(order, Box::new(begin), link), clock)
}

/// Every report of a job until it is over.
fn reports(order: &SearchRequest) -> Vec<SearchReport> {
    let (mut job, clock) = job(order);
    let mut reports: Vec<SearchReport> = Vec::new();
    while reports.last().is_none_or(|report| !report.outcome.is_over()) {
        let report = job.work(&clock, 50.0);
        assert_eq!(SearchReport::parse(&report.text()), Some(report.clone()));
        reports.push(report);
    }
    reports
}

fn last(order: &SearchRequest) -> SearchReport {
    reports(order).pop().expect("a job says how it ended")
}

/// The property that a report's run breaks, as the run itself says.
fn broken_by(report: &SearchReport) -> Box<dyn Player> {
    let payload = report.payload.as_ref().expect("a script");
    finished(&open(payload))
}

#[test]
fn what_is_broken_already_is_found_at_once() {
    let scenario = open("paxos.forget");
    let events = finished(&scenario).events_until(scenario.until);
    let found = last(&search("paxos.forget", events, LIMITS, ""));
    assert_eq!((found.outcome, found.steps.len()), (Outcome::Found, 0));
}

#[test]
fn futures_of_a_broken_run_come_to_break_for_sure() {
    let scenario = open("paxos.forget");
    let player = finished(&scenario);
    let broken = player.violations(splitbrain_base::lang::Lang::En)[0].event;
    let events = vec![0, broken / 2, broken, broken + 1];
    let quest = SearchTask::Futures { events, futures: 20 };
    let report = last(&order("paxos.forget", quest, "crash=1,timer=2"));
    assert_eq!((&report.outcome, report.shares.len()), (&Outcome::Counted, 4));
    let Share { broken: first, of, .. } = report.shares[0];
    assert!(of == 20 && first < 20, "{:?}", report.shares);
    assert_eq!(
        report.shares[3],
        Share { event: broken + 1, broken: 20, of: 20, escape: Escape::Impossible }
    );
}

/// Whether some schedule ends without a violation, by the plain transition relation.
fn has_escape(model: &ProtocolModel<Paxos>) -> bool {
    let (mut waiting, mut seen) = (model.initial(), HashSet::new());
    while let Some(state) = waiting.pop() {
        if state.broken == 0 && seen.insert(state.clone()) {
            let mut actions = Vec::new();
            model.actions(&state, &mut actions);
            if actions.is_empty() {
                return true;
            }
            waiting.extend(actions.iter().filter_map(|action| model.next(&state, action)));
        }
    }
    false
}

#[test]
fn a_violation_is_inevitable_where_no_schedule_escapes_it() {
    let scenario = open("paxos?n=2&adopt=ignore&q=0-0-blue.30-1-green");
    let violations = finished(&scenario).violations(splitbrain_base::lang::Lang::En);
    let broken = violations.iter().map(|violation| violation.event).min().expect("a violation");
    let model = |events, budget| {
        let scope =
            SearchScope { events, budget: Budget::parse(budget).expect(budget), wanted: None };
        violation_search::model(&scenario, Paxos::from_params, scope).expect("a model")
    };
    let mut found = Vec::new();
    for budget in ["crash=0", "lose=1"] {
        for events in broken - 10..=broken {
            let escape = find_escape(model(events, budget), u64::MAX);
            let expected = if has_escape(&model(events, budget)) {
                Escape::Exists
            } else {
                Escape::Impossible
            };
            assert_eq!(escape, expected, "{budget}, after {events} events");
            found.push(escape);
        }
    }
    assert!(found.contains(&Escape::Exists) && found.contains(&Escape::Impossible), "{found:?}");
    assert_eq!(find_escape(model(0, "crash=0"), 10), Escape::Unknown);
}

fn challenges() -> impl Iterator<Item = (&'static Entry, Challenge)> {
    catalog::entries().filter_map(|entry| Some((entry, entry.challenge?)))
}

#[test]
fn a_challenge_is_not_met_by_more_than_it_allows() {
    let (entry, challenge) = challenges().next().expect("there are challenges");
    let first = (entry.make)();
    let judged = |payload: &str| judge(&challenge, &first, &open(payload), true);
    assert_eq!(judged("paxos.dare?f=40c3"), ChallengeStatus::Met);
    assert_eq!(judged("paxos.dare?f=40c3.50c2"), ChallengeStatus::TooMuch);
    assert_eq!(judged("paxos.dare?f=40p3"), ChallengeStatus::TooMuch);
    assert_eq!(judged("paxos.dare?adopt=ignore"), ChallengeStatus::OtherRules);
    assert_eq!(judged("paxos.dare?q=5-0-green"), ChallengeStatus::OtherRules);
    assert_eq!(judged("paxos.dare?loss=50000"), ChallengeStatus::OtherRules);
}

mod thorough {
    use super::*;

    #[test]
    fn what_is_found_in_slices_is_what_is_found_at_once() {
        let order = search("paxos?adopt=ignore&q=2-0-blue.3-1-green", 0, LIMITS, "");
        let reports = reports(&order);
        assert!(reports.len() > 2);
        assert!(reports.iter().any(|report| report.outcome == Outcome::Shrinking));
        assert!(reports.array_windows().all(|[a, b]| a.counts.distinct <= b.counts.distinct));
        let found = reports.last().expect("a report");
        assert_eq!((&found.outcome, found.steps.len()), (&Outcome::Found, 22));
        let player = broken_by(found);
        let property = player.cluster().properties[found.property.expect("a property")].property;
        assert!(violated_in(&*player).contains(&property.name));
    }

    #[test]
    fn limits_end_a_search_honestly() {
        let within =
            |limits| last(&search("paxos?q=2-0-blue.3-1-green", 0, limits, "crash=1")).outcome;
        assert_eq!(within(Limits { states: 1_000, ..LIMITS }), Outcome::StoppedAtStates);
        assert_eq!(within(Limits { megabytes: 1, ..LIMITS }), Outcome::StoppedAtMemory);
        assert_eq!(within(Limits { seconds: 1, ..LIMITS }), Outcome::StoppedAtTime);
        let whole = last(&search("commit?n=2", 0, LIMITS, "timer=1"));
        assert_eq!((whole.outcome, whole.property), (Outcome::Exhausted, None));
    }

    #[test]
    fn the_largest_limits_do_not_overflow() {
        let limits = Limits { states: u64::MAX, megabytes: 1 << 44, seconds: u64::MAX };
        let order = search("paxos?adopt=ignore&q=2-0-blue.3-1-green", 0, limits, "");
        assert_eq!(last(&order).outcome, Outcome::Found);
    }

    #[test]
    fn every_challenge_is_open_and_the_explorer_meets_it() {
        for (entry, challenge) in challenges() {
            let id = entry.id;
            let first = (entry.make)();
            let breaks = |scenario: &Scenario| {
                violated_in(&*finished(scenario)).contains(&challenge.property.name)
            };
            let judged =
                |scenario: &Scenario| judge(&challenge, &first, scenario, breaks(scenario));
            assert_eq!(judged(&first), ChallengeStatus::NotYet, "{id}");
            let quest = SearchTask::Violation { events: 0, limits: LIMITS };
            let budget = Budget::new(challenge.bounds, challenge.timers);
            let wanted = finished(&first).cluster().index_of(challenge.property);
            let found =
                last(&SearchRequest { task: quest, payload: id.to_string(), budget, wanted });
            let answer =
                open(found.payload.as_deref().unwrap_or_else(|| panic!("{id}: {found:?}")));
            assert_eq!(judged(&answer), ChallengeStatus::Met, "{id}: {:?}", found.payload);
            assert_eq!(catalog::challenge_of(&answer).map(|(entry, _)| entry.id), Some(id));
        }
    }

    /// A run up to some moment, and then everything: what was found begins as the run did.
    #[test]
    fn a_search_from_here_begins_with_what_the_run_has_done() {
        let payload = "commit.dare";
        let scenario = open(payload);
        let player = finished(&scenario);
        assert_eq!(violated_in(&*player), Vec::<&str>::new());
        // Both have voted and are prepared; nothing but the decision is still to come.
        for ms in [10, 20, 25] {
            let events = player.events_until(splitbrain_sim::time::Time::from_ms(ms));
            let found = last(&search(payload, events, LIMITS, "timer=1"));
            assert_eq!(found.outcome, Outcome::Found, "{ms} ms");
            assert!(found.steps.len() < 11, "{ms} ms: {} steps", found.steps.len());
            assert!(violated_in(&*broken_by(&found)).contains(&"Atomicity"), "{ms} ms");
        }
        let end = last(&search(payload, player.events_until(scenario.until), LIMITS, "timer=1"));
        assert_eq!(end.outcome, Outcome::Exhausted);
    }
}
