//! The links of experiments: what they mean, and how bad ones are refused.

use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_experiment::link::{self, KEYS, is_experiment};
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::{read_experiment, variables};
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::link::KERNEL_KEYS;
use splitbrain_sim::time::Time;

const FULL: &str = "raft?n=5&seed=7&until=3000&q=none&runs=20&vary=spread-20-100.latency-500u-11\
    &measure=recovery&load=50-30&chaos=crash-2000-200.heal-2000\
    &goal=least-p90-recovery-while-mean-answered-at-least-99.5";

pub fn read(text: &str) -> ValidExperiment {
    read_experiment(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

pub fn refusal(text: &str) -> String {
    let error = read_experiment(text).expect_err(text);
    assert_ne!(error.cause.en, error.cause.zh, "{text}");
    error.to_string()
}

#[test]
fn no_protocol_has_a_parameter_named_like_a_key_of_experiments() {
    let params = PROTOCOLS.iter().flat_map(|info| info.specs).map(|spec| spec.key);
    for key in params.clone().chain(KERNEL_KEYS.iter().copied()) {
        assert!(!KEYS.contains(&key), "{key}");
    }
    assert!(params.clone().all(|key| key != "latency" && key != "loss"));
    assert!(!is_experiment("raft?n=5") && !is_experiment("https://example.org/?runs=5#raft"));
}

#[test]
fn a_link_is_written_as_it_was_read() {
    let experiment = read(FULL);
    let written = link::write(&experiment);
    let pairs = FULL.strip_prefix("raft?").expect("an id");
    assert!(
        written.starts_with("raft?c=") && written.ends_with(&format!("&{pairs}&e=3")),
        "{written}"
    );
    let pasted = format!("See <https://example.org/?lang=zh#{}>.", written.replace('&', "&amp;"));
    assert!(is_experiment(&pasted));
    assert_eq!(read(&pasted).to_experiment(), experiment.to_experiment());
    let labels: Vec<&str> = experiment.settings().iter().map(|it| it.label.as_str()).collect();
    assert_eq!(
        labels[..3],
        ["spread=20, latency=0.5", "spread=20, latency=11", "spread=100, latency=0.5"]
    );
}

#[test]
fn a_damaged_link_is_never_another_experiment() {
    let written = link::write(&read(FULL));
    for end in "raft?".len()..written.len() {
        assert!(refusal(&written[..end]).contains("truncated"), "{end}");
    }
    assert!(refusal(&written.replace("runs=20", "runs=30")).contains("changed"));
}

#[test]
fn keys_can_be_appended_to_a_shared_link() {
    let mut scenario = read("raft?n=5&runs=1&measure=messages").scenario.clone();
    let encode = |scenario| {
        let valid = catalog::validate(scenario).expect("valid");
        splitbrain_scenario::link::encode(&valid, Some(1), PROTOCOLS).expect("a link")
    };
    let sealed = encode(scenario.clone());
    scenario.story.title.en = String::from("Mine");
    let packed = encode(scenario);
    let expected = read("raft?n=5&runs=7&measure=leader");
    for start in [format!("{sealed}&"), format!("{packed}?"), format!("{packed}&")] {
        let text = format!("https://example.org/#{start}runs=7&measure=leader");
        assert!(is_experiment(&text), "{text}");
        assert_eq!(read(&text), expected);
    }
    assert_eq!(read(&format!("{packed}?until=900&runs=7")).scenario.until, Time::from_ms(900));
}

#[test]
fn runs_that_wait_for_something_get_ten_seconds() {
    for (text, measure, until_ms) in [
        ("raft?runs=5", Measure::Leader, 10_000),
        ("raft?until=240&runs=5", Measure::Leader, 240),
        ("raft?measure=messages", Measure::Messages, 240),
        ("raft?load=50", Measure::Latency, 10_000),
        ("raft?vary=n-3-5&goal=mean-messages", Measure::Messages, 240),
    ] {
        for experiment in [read(text), read(read(text).link())] {
            let found = (experiment.measure, experiment.scenario.until);
            assert_eq!(found, (measure, Time::from_ms(until_ms)), "{text}");
        }
    }
}

#[test]
fn an_error_has_its_cause_and_its_place() {
    for (text, at, cause) in [
        ("raft?runs=0", "0", "a number from 1 to 100000"),
        ("raft?runs=5&runs=6", "runs=6", "set twice"),
        ("raft?n=5&runs=", "runs", "no value"),
        ("raft?runs=5&n=99&measure=leader", "99", "n is \"99\""),
        ("raft?runs=5&meassure=leader", "meassure", "runs, vary, measure"),
        ("raft?vary=n-3,5", ",", "unexpected character"),
        ("raft?vary=n-3.latency", "latency", "a parameter and its values"),
        ("raft?vary=nodes-3-5", "nodes", "\"nodes\" can't be varied (known: clients, n,"),
        ("raft?vary=n-3-99", "n-3", "with n=99: n is \"99\""),
        ("raft?vary=n-3-3", "n-3", "the value 3 twice"),
        ("raft?vary=n-3.n-5", "n-3", "varied twice"),
        ("raft?net=u0-0&vary=latency-1-2", "latency", "without latency"),
        ("raft?measure=speed", "speed", "one of leader,"),
        ("register?measure=leader", "leader", "elects no leader"),
        ("raft?beside=register&measure=leader", "leader", "with register:"),
        ("raft?load=50-101", "101", "from 0 to 100"),
        ("raft?until=40&load=50", "50", "too short"),
        ("raft?chaos=crash-5", "crash", "crash-UP-DOWN"),
        ("raft?chaos=crash-5-0", "0", "from 1 to"),
        ("raft?chaos=heal-5.heal-6", "heal", "twice"),
        ("raft?until=900&chaos=heal-900", "heal", "raise \"until\""),
        ("raft?vary=n-3-5&goal=least-p90-speed", "speed", "in \"goal\""),
        ("raft?goal=least-p90-leader", "least", "add \"vary\""),
    ] {
        let (message, place) = (refusal(text), text.find(at).expect(at) + 1);
        let is_right = message.contains(cause) && message.ends_with(&format!("character {place})"));
        assert!(is_right, "{text}: {message}");
    }
}

#[test]
fn a_refusal_names_the_limit() {
    let values = |count: u32| (1..=count).map(|it| format!("-{it}")).collect::<String>();
    for (text, limit) in [
        ("raft?runs=100001".into(), "100,001 runs for each setting, but the limit is 100,000"),
        (format!("raft?runs=100000&vary=latency{}", values(11)), "the limit is 1,000,000"),
        ("raft?vary=n-3.loss-0.latency-1".into(), "3 varied parameters, but the limit is 2"),
        (format!("raft?vary=latency{}", values(65)), "the limit is 64"),
        (format!("raft?vary=latency{0}.loss{0}", values(17)), "289 settings, but the limit is 256"),
        (format!("raft?vary=latency{0}.loss{0}&goal=leader", values(9)), "81 candidates"),
        ("raft?until=1000000000&runs=1".into(), "5,000,000 node-seconds"),
        (format!("raft?seed={}&runs=2", u64::MAX), "the first seed"),
        ("raft?until=20000&load=1".into(), "requests in a run, but the limit is 10,000"),
        ("raft?until=9000&load=1".into(), "bytes, but the limit is 65,536"),
        ("raft?until=100000&chaos=crash-1-1".into(), "faults, but the limit is 10,000"),
        ("raft?until=15000&vary=n-1-9&chaos=crash-20-20".into(), "with n=9: a run's link"),
    ] {
        let message = refusal(&text);
        assert!(message.contains(limit), "{text}: {message}");
    }
}

/// The value of a parameter in each setting.
fn in_settings(experiment: &ValidExperiment, key: &str) -> Vec<String> {
    let value = |setting| {
        let variables = variables(&experiment.scenario(setting, 1)).unwrap();
        variables.into_iter().find(|it| it.key == key).expect(key).present
    };
    (0..experiment.settings().len()).map(value).collect()
}

#[test]
fn a_new_experiment_draws_election_timeouts_from_t_to_twice_t() {
    let new = read("raft?vary=election-500-1000&runs=2");
    assert_eq!(in_settings(&new, "spread"), ["500", "1000"]);
    assert_eq!(in_settings(&read(new.link()), "spread"), ["500", "1000"]);
    let chosen = read("raft?spread=150&vary=election-500-1000&runs=2");
    assert_eq!(in_settings(&read(chosen.link()), "spread"), ["150", "150"]);
    assert_eq!(in_settings(&read("raft?election=900&vary=spread-20-40"), "spread"), ["20", "40"]);
    assert_eq!(in_settings(&read("vr?vary=election-500-1000"), "spread"), ["0", "0"]);
    assert!(refusal("ring?spread=election").contains("both parameters"));
    assert!(refusal("raft?spread=election&spread=20").contains("spread"));
}

#[test]
fn a_new_experiment_on_balance_has_enough_keys() {
    let new = read("ring?q=none&vary=n-3-12&measure=peak");
    assert_eq!(in_settings(&read(new.link()), "keys"), ["24000", "24000"]);
    let few = read(read("ring?q=none&keys=240&measure=peak").link());
    assert_eq!(in_settings(&few, "keys"), ["240"]);
    let warns = |it: &ValidExperiment| it.notes().iter().any(|note| note.en.contains("chance"));
    assert!(warns(&few) && !warns(&new));
}

#[test]
fn the_fixed_numbers_are_those_that_are_not_varied() {
    let experiment = read("raft?heartbeat=40&loss=25000&vary=election-500-1000.latency-3-11");
    let labels: Vec<String> = experiment.fixed()[0].iter().map(|fixed| fixed.label()).collect();
    for label in ["heartbeat=40", "spread=election", "loss=2.5%", "disk.forced=1 ms"] {
        assert!(labels.iter().any(|it| it == label), "{label}: {labels:?}");
    }
    assert!(!labels.iter().any(|it| it.starts_with("election=") || it.starts_with("latency=")));
}

mod thorough {
    use super::*;

    #[test]
    fn changing_any_character_of_a_link_gives_an_experiment_or_an_error() {
        let mut accepted = 0;
        for at in 0..FULL.len() {
            for other in ["", "0", "-", "&", "é"] {
                let text = format!("{}{other}{}", &FULL[..at], &FULL[at + 1..]);
                match read_experiment(&text) {
                    Ok(experiment) => accepted += usize::from(experiment.run_link(0, 7).is_ok()),
                    Err(error) => {
                        assert!(error.position <= Some(text.len() + 1), "{text}: {error}")
                    }
                }
            }
        }
        assert!(accepted > 20, "{accepted}");
    }
}
