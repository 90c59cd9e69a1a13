//! Hunts for violations in every schedule: broken rules are found within a stated budget and handed
//! back as scenarios that show them, intact protocols are exhausted at a stated bound.

use std::assert_matches;
use std::io::Write;

use splitbrain::catalog::{self, PROTOCOLS};
use splitbrain::check::violation_search::{SearchScope, ViolationSearch};
use splitbrain::check::{rule_search, search_violation};
use splitbrain::explorer::budget::Budget;
use splitbrain::explorer::exploration::Finding;
use splitbrain::explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain::lang::Lang;
use splitbrain::sim::params::ParamKind;
use splitbrain::sim::time::Time;
use splitbrain_scenario_testkit::runs::{finished, link_of, open, valid, violated_in};
use splitbrain_testkit::protocol_files::{self, shown};
use splitbrain_testkit::slow;

use crate::cli::commands::printed;
use crate::explorer::running_clocks::TIMED;

fn hunted(payload: &str, budget: &str) -> Box<dyn ViolationSearch> {
    hunted_from(payload, budget, 0, u64::MAX)
}

/// The number of events of the scenario's own run that go before a search.
fn events_before(payload: &str, from_ms: u64) -> u32 {
    match from_ms {
        0 => 0,
        ms => finished(&open(payload)).events_until(Time::from_ms(ms)),
    }
}

/// Hunts on from after so many milliseconds of the scenario's own run.
fn hunted_from(
    payload: &str,
    budget: &str,
    from_ms: u64,
    states_max: u64,
) -> Box<dyn ViolationSearch> {
    let scenario = open(payload);
    let budget = Budget::parse(budget).expect(budget);
    let events = events_before(payload, from_ms);
    let settings = Settings {
        symmetry: true,
        relevant_only: true,
        stop_at_violation: true,
        states_max,
        ..Settings::default()
    };
    let ground = SearchScope { events, budget, wanted: None };
    let mut hunt = search_violation(&valid(&scenario), ground, settings).expect(payload);
    hunt.allow(budget.arbitrary).expect(payload);
    while hunt.status() == SearchStatus::Running {
        hunt.advance(BLOCK, 1);
    }
    hunt
}

/// The names of the properties that a hunt saw broken.
fn broken(hunt: &dyn ViolationSearch) -> Vec<&'static str> {
    let findings = hunt.findings().into_iter().filter(Finding::is_violation);
    findings.map(|finding| finding.property).collect()
}

/// A row of a protocol's `searches.txt`: a scenario with a broken rule, and how little the explorer
/// needs to break something by it. Its columns, with `-` for nothing:
///
///   scenario  budget  from  steps  states  when  fixed  property
struct Row {
    payload: String,
    /// The faults and timers that the explorer may use.
    budget: String,
    /// Where a shortest run from the start lies too far, the scenario's own run goes first, so many
    /// milliseconds of it.
    from_ms: u64,
    /// The steps of a shortest run on from there.
    steps: usize,
    /// It is found among fewer states than these.
    states: u64,
    /// `slow` rows run when SLOW_TESTS is set, `quick` ones always.
    is_slow: bool,
    /// Whether nothing breaks under the same script by the right rules.
    is_fixed: bool,
    property: String,
}

fn table() -> Vec<Row> {
    let lines = protocol_files::lines("searches.txt").into_iter().map(|(_, line)| line);
    let lines = lines.filter(|line| !line.starts_with(UNBROKEN) && !line.starts_with(TIMED));
    let read = |line: String| {
        let columns: Vec<&str> = line.splitn(8, ' ').collect();
        let [payload, budget, from, steps, states, when, mended, property] = columns[..] else {
            panic!("not eight columns: {line}");
        };
        Row {
            payload: payload.to_string(),
            budget: if budget == "-" { String::new() } else { budget.to_string() },
            from_ms: if from == "-" { 0 } else { from.parse().expect(&line) },
            steps: steps.parse().expect(&line),
            states: states.parse().expect(&line),
            is_slow: when == "slow",
            is_fixed: mended == "yes",
            property: property.to_string(),
        }
    };
    lines.map(read).collect()
}

/// The whole length of the run that is found for a broken rule: the events before the search, and
/// the steps of its row, which [`complaint`] holds the search to.
pub fn whole_length(protocol: &str, setting: &str) -> u64 {
    let is_wanted = |row: &Row| {
        let mut parts = row.payload.split(['?', '&']);
        parts.next() == Some(protocol) && parts.any(|part| part == setting)
    };
    let length = |row: Row| u64::from(events_before(&row.payload, row.from_ms)) + row.steps as u64;
    table().into_iter().filter(is_wanted).map(length).min().expect(setting)
}

/// Hunts, and plays the link of what was found: what is not as the table says.
fn complaint(line: &Row) -> Option<String> {
    let Row { payload, budget, property, .. } = line;
    let hunt = hunted_from(payload, budget, line.from_ms, line.states);
    let findings = hunt.findings().into_iter().filter(Finding::is_violation);
    let steps = |finding: &Finding| finding.run.as_ref().map_or(0, Vec::len);
    let Some(found) = findings.min_by_key(steps) else {
        return Some(format!("{payload} with {budget}: nothing found"));
    };
    if (found.property, steps(&found)) != (property.as_str(), line.steps) {
        return Some(format!("{payload}: {} in {} steps", found.property, steps(&found)));
    }
    let Some(scenario) = hunt.counterexample() else {
        return Some(format!("{payload}: no script"));
    };
    let link = link_of(&scenario);
    let player = finished(&open(&link));
    let shown = violated_in(&*player);
    if !shown.contains(&property.as_str()) {
        return Some(format!("{payload}: {link} shows {shown:?}, not {property}"));
    }
    let story = &scenario.story;
    let last = story.notes.last().map_or("", |note| &note.text.en);
    let known = player.cluster().properties.iter().find(|known| known.is_called(property));
    let title = known.expect("a violated property").title(Lang::En);
    let is_told = story.title.en == format!("Counterexample: {title}")
        && last.replace(['“', '”'], "").starts_with(&format!("Violated: {title}"))
        && story.notes.iter().all(|note| !note.text.zh.is_empty());
    if !is_told {
        return Some(format!("{payload}: not told: {:?}, {last}", story.title.en));
    }
    let is_fixed = story.try_this.en.ends_with("the same requests and faults violate nothing.");
    (is_fixed != line.is_fixed).then(|| format!("{payload}: mended is {is_fixed}"))
}

fn assert_found(lines: impl Iterator<Item = Row>) {
    let complaints: Vec<String> = lines.filter_map(|line| complaint(&line)).collect();
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}

/// A line of `searches.txt` that begins with this names a value of a rule that breaks no safety
/// property, or none that is found by going through schedules: `unbroken backoff=fixed`.
const UNBROKEN: &str = "unbroken ";

/// Each value of a rule but the default has a row or is excused, in protocols that have the file.
#[test]
fn every_rule_that_can_be_broken_is_in_the_table() {
    let (table, lines) = (table(), protocol_files::lines("searches.txt"));
    let mut missing = Vec::new();
    for info in PROTOCOLS {
        let timed =
            lines.iter().filter_map(|(_, line)| line.strip_prefix(TIMED)?.split(' ').next());
        let payloads = table.iter().map(|row| row.payload.as_str()).chain(timed);
        let mut own = payloads.filter_map(|payload| payload.split_once('?'));
        let begins = |line: &str| line.strip_prefix(info.id).is_some_and(|r| r.starts_with('?'));
        let Some((folder, _)) = lines.iter().find(|(_, line)| begins(line)) else {
            // Written straight out, for the output of a test that passes is not shown.
            let _ = writeln!(std::io::stderr(), "note: {} has no searches.txt yet", info.id);
            continue;
        };
        let settings: Vec<&str> = own
            .by_ref()
            .filter(|(id, _)| *id == info.id)
            .flat_map(|(_, settings)| settings.split('&'))
            .collect();
        for spec in info.specs.iter().filter(|spec| spec.is_rule) {
            let values = match spec.kind {
                ParamKind::Choice(values) => values,
                _ => &["1"],
            };
            for value in values.iter().filter(|value| **value != spec.default) {
                let setting = format!("{}={value}", spec.key);
                let excuse = format!("{UNBROKEN}{setting}");
                let is_excused = lines.iter().any(|(of, line)| of == folder && *line == excuse);
                if is_excused == settings.contains(&setting.as_str()) {
                    missing.push(format!("{}/searches.txt: {setting}", shown(folder)));
                }
            }
        }
    }
    assert!(
        missing.is_empty(),
        "each value that breaks a rule has a row, or a line `{UNBROKEN}…`, and not both:\n{}",
        missing.join("\n")
    );
}

/// Scenarios of intact protocols, each with a budget of faults within which nothing breaks.
fn unbroken() -> Vec<(&'static str, &'static str)> {
    vec![
        ("paxos", "lose=1,crash=1"),
        ("commit?n=2", "crash=1,timer=1"),
        ("commit?n=2", "lose=1,crash=1,timer=1"),
        ("commit?n=3", "lose=1,timer=1"),
        ("paxoscommit?n=2&tolerate=0", "lose=1,crash=1,timer=1"),
        ("paxoscommit?n=2", "timer=1"),
        ("paxoscommit?n=2", "crash=1"),
        ("commit?n=2&presume=abort", "crash=1,timer=1"),
        ("commit?n=2&presume=commit", "crash=1,timer=1"),
        ("commit?n=2&ro=on", "crash=1,timer=1"),
        ("commit?n=2&coop=off", "crash=1,timer=1"),
        ("commit?n=2&lock=waitdie", "crash=1,timer=1"),
        ("commit?n=2&coord=2&q=2-0-t1a2b30.3-1-t1a2b30", ""),
        ("commit?n=2&q=2-0-t1a2b30.3-0-r1a2b", ""),
        ("threephase?n=2", "crash=1,timer=1"),
        ("threephase?n=3&lock=waitdie", "crash=1"),
        ("backup?clients=1&n=2&q=1-0-wx1", "crash=1,timer=1"),
        ("chain?clients=1&n=2&q=1-0-wx1", "crash=1,timer=1"),
        ("chain?reads=ask&n=2&q=1-0-wx1.2-1-rx.3-1-rx", "timer=1"),
        ("dynamo?n=2&spare=1&q=1-0-addbook", "crash=1,timer=2"),
        ("dynamo?n=2&spare=0&r=1&w=1&q=1-0-addbook.2-1-addpen", ""),
        ("ring?n=2&r=1&v=1&keys=20&q=5-2-join", "timer=1"),
        ("ring?n=1&r=1&keys=90&q=5-1-join.6-1-gkey1", "timer=1"),
        ("ring?n=3&spare=0&v=1&r=3&keys=20&reads=spread&q=5-0-pkey1.6-2-gkey1", "lose=1"),
        ("ring?n=4&spare=0&r=1&bound=10&keys=1000&q=5-1-leave", ""),
        ("ring?n=3&spare=0&r=1&keys=240&algo=anchor&q=5-1-leave", ""),
        ("lock?work=0", "pause=1,timer=1"),
        ("lock?work=0", "crash=1,timer=1"),
        ("lock?work=0&delay=on", "lose=1,timer=1"),
        ("lock?kind=queue&work=0", "timer=2"),
        ("lock?kind=queue&work=0", "crash=1,timer=1"),
        ("lock?kind=redlock&work=0", ""),
        // Three servers, one term, two entries.
        ("raft?clients=1&prevote=off&q=1-1-timeout.2-0-wx1", ""),
        ("raft?clients=1&q=1-1-timeout", ""),
        ("raft?clients=1&n=2&q=1-1-timeout.1-2-timeout", "crash=1,restart=1"),
        ("raft?clients=1&n=2&q=1-1-timeout.1-2-timeout.2-0-wx1", "lose=1"),
        // A leader that was replaced may still commit, and does no harm: a question of Raft's quiz.
        ("raft?clients=1&quorum=off&prevote=off&sticky=off&q=1-1-timeout.1-2-timeout", ""),
        ("multipaxos?clients=1&q=1-1-timeout.2-0-wx1", "crash=1"),
        ("multipaxos?clients=1&q=1-1-timeout.2-0-wx1.3-2-timeout", ""),
        ("multipaxos?clients=2&q=1-2-timeout.2-0-wx1.3-1-wx2", ""),
        ("vr?clients=1&q=1-0-wx1", "timer=1"),
        ("vr?clients=1&q=1-3-timeout", "crash=1,restart=1"),
        ("disks?code=xor&k=2&rebuild=0&q=5-0-wa5", "crash=2,disk=1"),
    ]
}

/// The same with more requests, nodes or faults: up to 1.2 million states each.
fn unbroken_at_length() -> Vec<(&'static str, &'static str)> {
    vec![
        ("paxos?q=2-0-blue.3-1-green", "crash=1"),
        ("commit?n=3", "lose=1,crash=1,timer=2"),
        ("commit?n=4", "lose=1,crash=1,timer=1"),
        ("threephase?n=3", "crash=1,timer=1"),
        ("paxoscommit?n=2", "lose=1,crash=1"),
        (
            "ring?n=3&spare=0&v=1&r=3&keys=20&reads=spread&q=5-0-pkey1.6-2-gkey1",
            "lose=1,crash=1,timer=1",
        ),
        ("register?n=3&q=1-0-wx1.2-1-rx", "lose=1"),
        ("lock?work=0", "lose=1,crash=1,pause=1,timer=2"),
        ("backup?clients=1&n=3&q=1-0-wx1", "lose=1,crash=1,timer=1"),
        ("raft?clients=1&q=1-1-timeout.2-0-wx1", "crash=1,restart=1"),
    ]
}

fn assert_unbroken(rows: Vec<(&str, &str)>) {
    for (payload, budget) in rows {
        let hunt = hunted(payload, budget);
        assert_eq!(hunt.status(), SearchStatus::Exhausted, "{payload} with {budget}");
        assert_eq!(broken(&*hunt), Vec::<&str>::new(), "{payload} with {budget}");
        assert!(hunt.counterexample().is_none());
    }
}

/// No lease runs out in a search, so this one begins when a server has left and joined again.
#[test]
fn a_chain_that_has_changed_survives_every_crash() {
    let link = "chain?net=f10000&until=900&q=500-0-wx1.546-1-rx&f=10c2.200r2";
    assert_eq!(hunted_from(link, "crash=1", 479, 100_000).status(), SearchStatus::Exhausted);
}

#[test]
fn the_command_line_prints_the_link_of_a_counterexample() {
    let text =
        printed(&["explore", "commit?n=2&alone=abort", "--budget", "timer=1", "--first"], "");
    let budget = "budget lose=0,duplicate=0,crash=0,torn=0,restart=0,disk=0,pause=0,cut=0,timer=1";
    let mut lines = text.lines();
    assert_eq!(
        lines.next(),
        Some("commit: violated with timer=1, for 1 request (C1: transfer $30)")
    );
    assert_eq!(lines.next(), Some("scenario commit?n=2&alone=abort"));
    assert!(lines.next().is_some_and(|line| line.starts_with("searching the code of")), "{text}");
    assert_eq!(lines.next(), Some(budget));
    let link = lines.next().and_then(|line| line.strip_prefix("link ")).expect("a link");
    assert!(printed(&["run", link], "").contains(" ✗ "), "{link}");
    // Half a transfer also changes the total.
    assert!(
        text.contains("violated Atomicity in 11 steps\nviolated Conservation in 11 steps"),
        "{text}"
    );
}

#[test]
fn a_pass_with_a_rule_off_names_its_requests_and_the_search_that_fails() {
    let text = printed(&["explore", "paxos?store=none", "--safety"], "");
    let verdict = "paxos: holds with no faults, for 1 request (P1: blue); a rule is off";
    assert!(text.starts_with(verdict), "{text}");

    let command = text.lines().find_map(|line| line.split_once("this search does: splitbrain "));
    let words = shlex::split(command.expect(&text).1).expect("a command");
    let words = Vec::from_iter(words.iter().map(String::as_str).chain(["--first"]));
    let text = printed(&words, "");
    assert!(
        text.starts_with("paxos: violated with crash=1") && !text.contains("warning"),
        "{text}"
    );
}

/// A rule that only shortens the search for another one is not blamed for its violation.
#[test]
fn each_row_is_offered_for_its_own_rule() {
    let offered = |link: &str| {
        let scenario = valid(&open(link));
        let scope = SearchScope { events: 0, budget: Budget::default(), wanted: None };
        let check = catalog::model_check(&scenario, scope, Settings::default()).expect(link);
        let rules = check.report().rules_off.iter();
        Vec::from_iter(rules.filter_map(|it| rule_search(scenario.info(), it)).map(|it| it.link))
    };
    for link in ["paxos?promise=break", "paxos?adopt=ignore", "raft?vote=forget", "lock?clock=wall"]
    {
        let (_, pair) = link.split_once('?').expect("a pair");
        assert_matches!(&offered(link)[..], [search] if search.contains(pair), "{link}");
    }
    assert!(offered("paxos?n=5&q1=2")[0].contains("q1=1"));
    for link in
        ["raft", "raft?prevote=off", "raft?sticky=off", "raft?vote=members", "raft?reads=lease"]
    {
        assert_eq!(offered(link), [""; 0], "{link}");
    }
}

#[test]
fn the_command_line_begins_where_the_run_is_and_breaks_what_is_asked() {
    let explore = |more: &[&str]| {
        let first = ["explore", "commit.dare", "--budget", "timer=1"];
        printed(&[&first, more].concat(), "")
    };
    assert!(explore(&["--property", "Atom"]).ends_with("violated Atomicity in 11 steps\n"));
    assert!(explore(&["--from", "20", "--first"]).contains("violated Atomicity in 5 steps\n"));
    assert!(!explore(&["--property", "durability"]).contains("violated"));
}

mod thorough {
    use super::*;

    #[test]
    fn broken_rules_are_found_within_stated_budgets_and_shown() {
        assert_found(table().into_iter().filter(|line| slow::is_asked_for() || !line.is_slow));
    }

    #[test]
    fn intact_protocols_are_exhausted() {
        assert_unbroken(unbroken());
        if slow::is_asked_for() {
            assert_unbroken(unbroken_at_length());
        }
    }

    #[test]
    fn every_protocol_can_be_hunted_through() {
        for info in PROTOCOLS {
            let budget = Budget::parse("lose=1,crash=1,timer=1").expect("a budget");
            let settings =
                Settings { states_max: 3_000, stop_at_violation: true, ..Settings::default() };
            let mut hunt = search_violation(
                &valid(&(info.plain)()),
                SearchScope { events: 0, budget, wanted: None },
                settings,
            )
            .expect(info.id);
            while hunt.status() == SearchStatus::Running {
                hunt.advance(500, 2);
            }
            assert!(hunt.counts().distinct > 10, "{}", info.id);
            // The first script that people see is there to be broken.
            let expected: &[&str] =
                if info.id == "own" { &["the server sees every question once"] } else { &[] };
            assert_eq!(broken(&*hunt), expected, "{}", info.id);
        }
    }
}
