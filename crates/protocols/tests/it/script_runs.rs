//! Scripts as protocols: what they do, what stops them, and what the page asks of their runs.

use splitbrain_base::lang::Lang;
use splitbrain_catalog::{self as catalog, PROTOCOLS, own_scripts};
use splitbrain_scenario::gallery::build::{add_fault, crash, restart};
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, valid, violated_in};
use splitbrain_sim::time::Time;
use splitbrain_testkit::repo_path;

fn scenario(text: &str) -> Scenario {
    own_scripts::scenario(text).unwrap_or_else(|error| panic!("{}", error.with_line(text)))
}

/// The notes of a script that are shown beside its events.
fn notes(text: &str) -> Vec<String> {
    let timeline = finished(&scenario(text)).timeline();
    let notes = timeline.lines().filter_map(|line| line.trim_start().strip_prefix("* "));
    notes.map(str::to_string).collect()
}

/// What expressions are worth, as the reference tells it.
#[test]
fn values_are_what_the_reference_says() {
    const VALUES: &[(&str, &str)] = &[
        ("7 / 2 * 2 + 7 % 2", "7"),
        ("-7 / 2", "-4"),
        ("-7 % 2", "1"),
        ("[1].indexOf(3)", "none"),
        ("{max: 3}.max", "3"),
        ("{a: 3}.values.min", "3"),
        ("none ?? 3", "3"),
        ("false ?? 3", "false"),
        ("0 && \"zero holds\"", "zero holds"),
        ("none || \"nothing does not\"", "nothing does not"),
        ("[1, [2]] == [1, [2]]", "true"),
        ("{a: 1, b: 2} == {b: 2, a: 1}", "true"),
        ("none < 0", "true"),
        ("[2, 1] > [1, 9]", "true"),
        ("set(2, 1, 2).size", "2"),
        ("set(1, 2) + [3] - set(1)", "{2, 3}"),
        ("set(2, 4, 6) + [5, 1, 4, 1, 7]", "{1, 2, 4, 5, 6, 7}"),
        ("set(2, 4, 6) - [7, 4, 1]", "{2, 6}"),
        ("set(3, 1, 2).filter(x => x != 2)", "{1, 3}"),
        ("{b: 1, a: 2, b: 3}", "{a: 2, b: 3}"),
        ("[set(1), [2], set(1, 3)].sum", "{1, 2, 3}"),
        ("[1, 2] + [3]", "[1, 2, 3]"),
        ("[1, 2, 3].take(2)", "[1, 2]"),
        ("[1, 2, 3].drop(2)", "[3]"),
        ("[4, 5].indexOf(5)", "1"),
        ("[3, 1, 2].sorted.last", "3"),
        ("[[1], [2, 3]].sum", "[1, 2, 3]"),
        ("[].max", "none"),
        ("[1, 1].same", "true"),
        ("[1, 1].distinct", "false"),
        ("{a: 1}.b", "none"),
        ("{a: 1}.a", "1"),
        ("{a: 3, b: 1}.filter(k => k == \"a\")", "{a: 3}"),
        ("[1, 2, 3].filter(x => x > 1).map(x => x * 2).sum", "10"),
        ("[1, 2].find(x => x > 1)", "2"),
        ("majority(nodes)", "1"),
        ("\"a\" + 1", "a1"),
        ("me.name + \"!\"", "A!"),
        ("1 < 2 ? \"yes\" : \"no\"", "yes"),
    ];
    let lines: Vec<String> = VALUES.iter().map(|(source, _)| format!("note {source}")).collect();
    let found = notes(&format!("node A {{ on start {{\n{}\n}} }}", lines.join("\n")));
    let expected: Vec<&str> = VALUES.iter().map(|(_, value)| *value).collect();
    assert_eq!(found, expected);
}

#[test]
fn a_variable_of_memory_is_lost_in_a_crash_and_one_on_disk_is_not() {
    let text = "node A { disk d = 0\n let m = 0\n on start { note [d, m] }\n\
                on request { d += 1; m += 1 } }\nask A at 10, A at 20";
    let mut crashed = scenario(text);
    add_fault(&mut crashed, 50, crash(0));
    add_fault(&mut crashed, 60, restart(0));
    let timeline = finished(&crashed).timeline();
    assert!(timeline.contains("* [0, 0]") && timeline.contains("* [2, 0]"), "{timeline}");
}

#[test]
fn a_record_is_written_only_if_a_variable_on_disk_has_another_value() {
    for (does, expected) in [
        ("d = 0; send M() to me", ""),
        ("d = 1; d = 0; l = 1; l = 0; send M() to me", ""),
        ("l = 1; send M() to me; l = 2", "writes d 0, l 2."),
        ("l = 1; d = 1; send M() to me", "forces d 1, l 1."),
        ("d = 1; send M() to me; d = 0", "forces d 1, l 0.forces d 0, l 0."),
        ("l = 1; d = 1; answer 1; l = 0", "forces d 1, l 1.writes d 1, l 0."),
    ] {
        let node = "disk d = 0\n lazy disk l = 0\n on M() { }";
        let text = format!("node A {{ {node}\n on request {{ {does} }} }}\nask A");
        let timeline = finished(&scenario(&text)).timeline();
        let lines = timeline.lines().map(str::trim_start);
        let writes = lines.filter(|line| line.starts_with("forces") || line.starts_with("writes"));
        assert_eq!(writes.map(|line| format!("{line}.")).collect::<String>(), expected, "{does}");
    }
}

#[test]
fn the_parts_that_ran_are_known_for_every_event() {
    let text = "node A { let n = 1\n on start { n = 2 }\n timer t(5) { }\n\
                on request { if n > 5 { n = 9 } else { n = 3 } } }\nask A at 10";
    let player = finished(&scenario(text));
    let ran = |event: u32| -> Vec<(String, Option<String>)> {
        let parts = player.script().map_or_default(|script| script.ran(event)).into_iter();
        let source = |(from, to): (u32, u32)| text[from as usize..to as usize].to_string();
        parts.map(|part| (source(part.range), part.value)).collect()
    };
    let part = |source: &str, value: &str| (source.to_string(), Some(value.to_string()));
    assert_eq!(ran(0), [part("n", "2")]);
    assert_eq!(ran(1), [part("n > 5", "false"), part("n", "3")]);
    assert_eq!(ran(99), []);
    let looped = "node A { let n = 0\n on start { for x in [4, 5] { n = x } } }";
    let looped = finished(&scenario(looped));
    let values = looped.script().unwrap().ran(0).into_iter().filter_map(|part| part.value);
    assert_eq!(values.collect::<Vec<_>>(), ["5"], "of what ran twice the last value counts");
    // Looking changes nothing.
    assert_eq!(player.trace_hash(), finished(&scenario(text)).trace_hash());
}

#[test]
fn links_hold_the_whole_script() {
    let mut texts: Vec<String> =
        vec![String::from("node A { on request(w) { note \"“中文” & <b>\" } }")];
    for file in std::fs::read_dir(repo_path("examples/scripts")).expect("the examples") {
        texts.push(std::fs::read_to_string(file.expect("a file").path()).expect("a script"));
    }
    assert!(texts.len() > 5);
    for text in texts {
        let whole = valid(&scenario(&text));
        let payload = link::encode(&whole, Some(7), PROTOCOLS).expect("a link");
        assert!(payload.len() < 2_500, "{}", payload.len());
        let read = link::decode(&payload, PROTOCOLS).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(read.scenario, whole);
        assert_eq!(own_scripts::text(&read.scenario), text);
    }
}

#[test]
fn requests_stay_until_the_script_asks_for_others() {
    let text = |word: &str| format!("node A {{ on request(w) {{ }} }}\nask A \"{word}\"");
    let mut first = scenario(&text("one"));
    let words = |scenario: &Scenario| -> Vec<String> {
        scenario.requests.iter().map(|request| request.word.to_string()).collect()
    };
    let second = own_scripts::with_text(&first, &text("two")).expect("a script");
    assert_eq!((words(&first), words(&second)), (vec!["one".into()], vec!["two".into()]));
    first.requests.clear();
    let same = own_scripts::with_text(&first, &format!("{}\n", text("one"))).expect("a script");
    assert!(same.requests.is_empty());
    assert!(own_scripts::with_text(&first, "node").is_err());
}

/// What is said of all that breaks in the run of a script.
fn broken(text: &str) -> String {
    let violations = finished(&scenario(text)).violations(Lang::En);
    violations.into_iter().map(|violation| violation.text + ".").collect()
}

#[test]
fn what_a_script_says_has_an_end() {
    let many = "node A * 40 { on start { for x in nodes { for y in nodes { note 1 } } } }";
    assert!(broken(many).contains("too many steps"));
    assert!(broken(&many.replace("note", "answer")).contains("too many steps"));
    let big = "const a = [1, 1, 1, 1, 1, 1, 1, 1, 1], b = [a, a, a, a, a, a, a, a, a]\n\
               const c = [b, b, b, b, b, b, b, b, b]\nnode B * 39 { }\n";
    let shown = notes(&format!("{big}node A {{ on start {{ note c }} }}")).remove(0);
    assert!(shown.len() < 1_010 && shown.ends_with('…'), "{shown}");
}

#[test]
fn a_run_is_long_enough_for_its_requests_and_timers() {
    let text = |timer: &str, start: &str, at_ms: u64| {
        format!(
            "const long = 500\nnode A {{ let done = false\n timer t({timer}) {{ done = true }}\n\
             on request {{ start {start} }} }}\nask A at {at_ms}\neventually \"done\": A.done"
        )
    };
    let short = scenario(&text("10", "t", 0));
    assert_eq!(short.until, Time::from_ms(400));
    for (text, until_ms) in [
        (text("10", "t", 500), 910),
        (text("200", "t", 300), 900),
        (text("1000..5000", "t", 0), 5_400),
        (text("10", "t(2 * long)", 0), 1_400),
    ] {
        assert_eq!(scenario(&text).until, Time::from_ms(until_ms), "{text}");
        assert_eq!(own_scripts::with_text(&short, &text), Ok(scenario(&text)));
        assert_eq!(broken(&text), "", "{text}");
    }
}

#[test]
fn properties_mean_what_the_reference_says() {
    let node = "node A { let n = 0\n on request { n = 5 } }\nask A at 5\n";
    for (properties, expected) in [
        ("remember most = 0: max(most, A.n)\nalways \"small\": most <= 1", Some("")),
        ("remember before = 0: A.n\nalways \"small steps\": A.n - before <= 1", Some("before = 5")),
        ("remember before = 0: A.n\nalways \"grows\": A.n >= before", None),
        ("final \"stays\": A.n == 5", Some("first false, then true")),
        ("final \"stays\": A.n == 0 || none", None),
        ("remember was = none: was ?? A.n\nalways \"stays\": was == none || A.n == was", Some("")),
        ("eventually \"x\": 1 / (A.n - 5) == 1", Some("division by zero")),
        ("always \"small\": {a: A.n}.max <= 1", Some("write .values.max or .keys.max")),
    ] {
        let told = broken(&format!("{node}{properties}"));
        assert_eq!(told.is_empty(), expected.is_none(), "{properties}: {told}");
        assert!(told.contains(expected.unwrap_or_default()), "{properties}: {told}");
    }
}

#[test]
fn any_answer_ends_a_write_but_a_read_finds_a_number() {
    let text = "node C { let x = none\n on write(v) { x = v; answer \"ok\" }\n\
                on read { answer x } }\nask C write 3, C read at 40";
    assert_eq!(broken(text), "");
    assert!(broken(&text.replace("answer x", "answer \"x\"")).contains("a number or none"));
}

#[test]
fn a_script_may_begin_with_a_byte_order_mark() {
    assert!(own_scripts::is_script("\u{feff}node A { }"));
    let player = finished(&scenario("\u{feff}// Title\nnode A { }"));
    assert_eq!(player.cluster().protocol.en, "Title");
}

mod thorough {
    use super::*;

    /// A call that simulates returns soon, whatever the script does.
    #[test]
    fn simulation_pauses_when_a_script_works_hard() {
        let text =
            "node A * 20 { every t(1) { for a in nodes { for b in nodes { let c = a == b } } } }";
        let mut player = catalog::open(&scenario(text)).expect("well-formed");
        let progress = player.advance(100_000);
        assert!(!progress.finished && player.event_count() < 200, "{}", player.event_count());
        while !player.advance(100_000).finished {}
        assert!(player.event_count() > 5_000);
    }

    /// Scripts that would never end, or would fill the memory, and what stops them.
    #[test]
    fn nothing_runs_for_ever() {
        const ENDLESS: &[(&str, &str)] = &[
            (
                "node A { fn f(n) { return f(n + 1) }\n on start { f(0) } }",
                "functions call each other",
            ),
            (
                "node A { on start { for a in nodes { for b in nodes { for c in nodes { } } } } }\n\
                 node B * 39 { }",
                "too many steps",
            ),
            ("node A { let l = [1]\n every t(1) { l += l } }", "more than 10000 values"),
            ("node A { let l = []\n every t(1) { l = [l] } }", "more than 32 deep"),
            ("node A { let t = \"ab\"\n every s(1) { t += t } }", "longer than 1000 bytes"),
            ("node A { let n = 1\n every t(1) { n = n * 9 } }", "this number is too large"),
            ("node A { every t(1) { let x = 1 / (clock - clock) } }", "division by zero"),
            (
                "node A * 40 { let a = [1], b = [], c = []\n\
                 every t(1) { a.push(clock); b.push(clock); c.push(clock) } }",
                "the variables of this node hold more than 1250 values",
            ),
            (
                "node A { let l = [1]\n every t(1) { if l.size < 900 { l += l }\n send M(l + l) to me }\n\
                 on M(all) { } }",
                "this message carries more than 1000 values",
            ),
            (
                "node A { on start { send M() to me }\n on M() { send M() to nodes; reply M() } }\n\
                 node B * 9 { on M() { send M() to nodes } }",
                "too many messages are in flight",
            ),
        ];
        for (text, expected) in ENDLESS {
            let player = finished(&Scenario { until: Time::from_ms(3_000), ..scenario(text) });
            let violations = player.violations(Lang::En);
            let told = violations.iter().any(|violation| violation.text.contains(expected));
            assert!(told, "{text}: {violations:?}");
            assert_eq!(violated_in(&*player), ["The script runs"], "{text}");
        }
    }
}
