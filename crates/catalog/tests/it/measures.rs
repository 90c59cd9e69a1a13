//! The measures of single runs: they agree with what a player shows, and never flatter a run.

use splitbrain_catalog::{self as catalog, PROTOCOLS, own_scripts};
use splitbrain_presentation::clients::history::{ClientEventKind, client_history};
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::measures::Measure::{self, *};
use splitbrain_presentation::measures::{Cutoff, Measurement, Row, Subject, Unit, measure};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::generate;
use splitbrain_scenario_testkit::runs::{self, link_of, open};

pub fn subject(scenario: &Scenario) -> Subject {
    Subject::of(&catalog::setup_of(scenario).expect("a valid scenario"))
}

pub fn row_of(scenario: &Scenario, wanted: &[Measure]) -> Row {
    measure(catalog::setup_of(scenario).expect("a valid scenario"), wanted)
}

/// All measures that apply.
pub fn whole_row(scenario: &Scenario) -> Row {
    row_of(scenario, &subject(scenario).applicable())
}

fn script(text: &str) -> Scenario {
    own_scripts::scenario(text).unwrap_or_else(|error| panic!("{}", error.with_line(text)))
}

fn generated() -> impl Iterator<Item = Scenario> {
    PROTOCOLS
        .iter()
        .flat_map(|info| (0..8).map(|seed| generate::scenario(seed, &generate::anything(info))))
}

fn answers(player: &dyn Player) -> u64 {
    // A history calls a compare-and-swap that finds another value a failure, but it is answered.
    if player.clients().kind() == Clients::Nodes {
        return player.clients().lanes().operations.iter().filter_map(|it| it.answered()).count()
            as u64;
    }
    let history = client_history(player, u32::MAX).into_iter();
    history.filter(|it| it.kind == ClientEventKind::Ok && !it.is_stored).count() as u64
}

#[test]
fn a_run_that_stops_early_has_checked_nothing() {
    let row = row_of(&open("raft"), &[Leader]);
    assert_eq!(row.unchecked.len(), runs::finished(&open("raft")).cluster().properties.len());
}

#[test]
fn only_what_applies_is_offered() {
    let keys = |scenario: &Scenario| {
        let all = subject(scenario).applicable().into_iter().map(Measure::key);
        all.filter(|key| !key.contains('_')).collect::<Vec<_>>().join(" ")
    };
    for (link, expected) in [
        (
            "raft?q=none&f=0c3",
            "leader leaderless messages writes majority broken reelection elections",
        ),
        ("raft?q=5-2-timeout", "leader leaderless messages writes majority broken elections"),
        (
            "register?q=5-0-wx1&f=50c3",
            "latency answered messages writes majority broken available service queued",
        ),
        (
            "register?f=20c3",
            "recovery baseline latency answered stale messages writes majority broken available \
             service queued",
        ),
        (
            "paxos?f=20c3",
            "recovery latency answered messages writes majority broken available service queued",
        ),
        ("commit", "latency answered messages writes broken available"),
        ("ring?q=100-4-join", "messages writes moved peak broken"),
        ("ring?keys=0&q=100-0-gk", "latency answered stale messages writes broken available"),
    ] {
        assert_eq!(keys(&open(link)), expected, "{link}");
    }
    let mute = script("node A { let x = 0\n on request { x = 1 }\n leads x == 1 }\nask A");
    assert_eq!(keys(&mute), "leader leaderless messages writes majority broken elections");
    assert!(subject(&open("raft")).why_not(Recovery).is_some());
    assert!(subject(&open("raft")).with_random_faults().why_not(Recovery).is_none());
}

#[test]
fn latency_includes_the_wait_at_a_paused_or_busy_client() {
    let link = "register?clients=1&back=off&net=f10000&q=10-0-rx.10-0-rx";
    let row = whole_row(&open(link));
    assert_eq!([row.get(Latency), row.get(LatencyMax)], [Some(20_000), Some(40_000)]);
    let paused = whole_row(&open(&format!("{link}&f=5p0.50g0")));
    assert_eq!([paused.get(Latency), paused.get(LatencyMax)], [Some(60_000), Some(80_000)]);
}

#[test]
fn requests_lost_in_a_client_crash_are_unanswered() {
    let link = "register?clients=1&back=off&net=f10000&q=10-0-rx.11-0-rx.30-0-rx.60-0-rx";
    let row = whole_row(&open(&format!("{link}&f=15c0.40r0")));
    assert_eq!([row.get(Answered), row.get(Latency)], [Some(250_000), None]);
    assert_eq!([row.get(Recovery), row.get(Baseline)], [Some(40_000), Some(30_000)]);
}

#[test]
fn an_abort_is_not_an_answer() {
    assert_eq!(whole_row(&open("commit.transfer")).get(Answered), Some(1_000_000));
    let row = whole_row(&open("commit.no"));
    assert_eq!([row.get(Answered), row.get(MessagesPerAnswer)], [Some(0), None]);
}

#[test]
fn without_client_nodes_recovery_ends_at_the_goal() {
    let text = "node A { disk done = false\n on start { start work }\n \
        timer work(30) { done = true } }\neventually \"done\": A.done";
    let mut scenario = script(text);
    scenario.faults = open("paxos?f=10c0.50r0").faults;
    scenario.until = open("paxos?until=200").until;
    // The timer restarts at 50 ms, and the write takes 1 ms.
    assert_eq!(whole_row(&scenario).get(Recovery), Some(31_000));
    scenario.faults.pop();
    assert_eq!(row_of(&scenario, &[Recovery]).values, [(Recovery, None)]);
}

#[test]
fn paused_and_crashed_servers_count_against_the_majority() {
    let row = whole_row(&open("raft?until=1000&f=100c2.200p3.300c0.450g3"));
    assert_eq!(row.get(Majority), Some(750_000));
    // The plain script has two clients and one server.
    assert_eq!(whole_row(&open("own?f=0c0.0c1")).get(Majority), Some(1_000_000));
    assert_eq!(whole_row(&open("own?f=0c2")).get(Majority), Some(0));
}

#[test]
fn an_unchecked_property_does_not_count_as_unbroken() {
    let nothing = whole_row(&open("raft?q=none&until=100"));
    assert_eq!((nothing.get(Broken), nothing.violated.len()), (None, 0));
    assert_eq!(whole_row(&script("node A { on request { answer 1 } }\nask A")).get(Broken), None);
    let elected = whole_row(&open("raft?q=none&until=500"));
    assert_eq!(elected.get(Broken), Some(0));
    assert!(elected.unchecked.iter().any(|id| id == "Linearizable"));
    let stale = whole_row(&open("register.small"));
    assert!(stale.is_unsafe && stale.get(Broken) == Some(1));
}

#[test]
fn keys_and_rows_survive_a_round_trip() {
    assert!(Measure::ALL.iter().all(|it| Measure::from_key(it.key()) == Some(*it)));
    let row = whole_row(&open("raft.crash"));
    let text = serde_json::to_string(&row).expect("plain data");
    assert_eq!(serde_json::from_str::<Row>(&text).expect("a row"), row);
}

mod thorough {
    use super::*;

    #[test]
    fn rows_agree_with_players() {
        let stories = catalog::entries().map(|entry| (entry.make)());
        let stories =
            stories.filter(|it| it.compared_with.is_empty() && it.until.us() <= 1_000_000);
        for scenario in generated().chain(stories) {
            let (row, player) = (whole_row(&scenario), runs::finished(&scenario));
            let link = link_of(&scenario);
            assert_eq!(row.violated, runs::violated_in(&*player), "{link}");
            if row.cutoff.is_some() {
                continue;
            }
            let costs = player
                .simulation()
                .costs(Moment { applied: player.event_count(), time: scenario.until });
            assert_eq!(row.get(Messages), Some(costs.sent().into()), "{link}");
            assert_eq!(row.get(Writes), Some(costs.writes_of(|_| true).forced.into()), "{link}");
            if row.has(Leader) {
                let mut spans = player.role_spans().iter();
                let first = spans.find(|span| span.role.style.has_crown());
                assert_eq!(row.get(Leader), first.map(|span| span.from.time.us()), "{link}");
            }
            // Lanes leave out Dynamo's carts.
            if row.has(Answered) && scenario.protocol != "dynamo" {
                let per_answer = (u64::from(costs.sent()) * 1_000).checked_div(answers(&*player));
                assert_eq!(row.get(MessagesPerAnswer), per_answer, "{link}");
            }
            // The protocol's observer finds stale reads in another way.
            let has_fresh =
                player.cluster().properties.iter().any(|it| it.property.name == "Fresh");
            if row.has(Stale) && has_fresh && !row.unchecked.iter().any(|id| id == "Fresh") {
                let is_violated = row.violated.iter().any(|id| id == "Fresh");
                assert_eq!(row.get(Stale) > Some(0), is_violated, "{link}");
            }
        }
    }

    #[test]
    fn stopping_early_and_slicing_change_no_value() {
        for scenario in generated().step_by(2) {
            let (whole, link) = (whole_row(&scenario), link_of(&scenario));
            for measure in [Leader, Recovery, LatencyP90, Stale, Reelection, Available]
                .into_iter()
                .filter(|it| whole.has(*it))
            {
                let alone = row_of(&scenario, &[measure]);
                assert!(
                    alone.get(measure) == whole.get(measure) || whole.cutoff.is_some(),
                    "{link}"
                );
                assert!(!alone.has(Broken));
            }
            let setup = catalog::setup_of(&scenario).expect("a valid scenario");
            let mut sliced = Measurement::new(setup, &subject(&scenario).applicable());
            while sliced.advance(7) {}
            assert_eq!(sliced.finish(), whole, "{link}");

            for (measure, value) in &whole.values {
                if measure.unit() == Unit::Micros
                    && value.is_some()
                    && ![Baseline, Leaderless].contains(measure)
                {
                    let setup = catalog::setup_of(&scenario).expect("a valid scenario");
                    let period = Measurement::new(setup, &[*measure]).finish_period(*measure);
                    let span_us = period.and_then(|it| Some(it.to?.since(it.from)));
                    assert_eq!(span_us, *value, "{link}: the period of {measure:?}");
                }
            }
        }
    }

    #[test]
    fn errors_and_limits_void_every_measure() {
        let fails = "node A { on request { answer 1; start later }\n \
            timer later(10) { let zero = 0\n note 1 / zero } }\nask A";
        let floods = "node A * 2 { on request { answer 1; send M() to others }\n \
            on M() { reply M(); reply M() } }\nask A1";
        for (text, cutoff) in [(fails, Cutoff::ScriptError), (floods, Cutoff::Limit)] {
            let row = whole_row(&script(text));
            assert_eq!(row.cutoff, Some(cutoff));
            assert!(row.has(Latency));
            let known: Vec<_> =
                row.values.into_iter().filter(|(_, value)| value.is_some()).collect();
            assert_eq!(known, [(Broken, Some(1))]);
        }
        assert_eq!(row_of(&script(fails), &[Latency]).get(Latency), None);
    }

    #[test]
    fn ring_measures_are_those_of_the_comparison_table() {
        for settings in ["salt=0", "salt=7", "algo=modulo", "algo=rendezvous&salt=3", "algo=jump"] {
            let scenario = open(&format!("ring?{settings}&until=1500&q=100-4-join"));
            let (row, player) = (whole_row(&scenario), runs::finished(&scenario));
            let end = Moment { applied: player.event_count(), time: scenario.until };
            let mut table = player.ring().comparison(None, end).expect("a ring");
            while !table.rows().iter().any(|it| it.current && it.measured.is_some()) && table.work()
            {
            }
            let shown = table.rows().iter().find(|it| it.current).and_then(|it| it.measured);
            let shown = shown.map(|it| (it.moved_ppm.into(), it.peak_permille.into()));
            assert_eq!(row.get(Moved).zip(row.get(Peak)), shown, "{settings}");
            assert!(row.get(Moved) > Some(0));
        }
    }
}
