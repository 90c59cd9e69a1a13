//! The topics that are written as scripts, before the model checker and the judge.

use std::collections::BTreeSet;

use splitbrain::catalog::{self, own_scripts};

use crate::cli::commands::{printed, splitbrain};

/// The exit status and the output of a command that reads `input`.
fn run(line: &str, input: &str) -> (i32, String) {
    let output = splitbrain(&line.split(' ').collect::<Vec<_>>(), input);
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

/// The script of a story with all rules on.
fn script(id: &str) -> String {
    let sandbox = catalog::sandboxes::sandbox_named(&format!("{id}.sandbox")).ok().flatten();
    own_scripts::text(&sandbox.expect(id)).to_string()
}

fn judged(link: &str, until_ms: u32) -> String {
    let history = printed(&["export", "history", link, "--until", &until_ms.to_string()], "");
    run("judge -", &history).1
}

fn experiment(id: &str) -> String {
    let entry = catalog::entry(id).unwrap();
    let mut scenario = (entry.make)();
    (entry.lesson.experiment.unwrap().change)(&mut scenario);
    let valid = catalog::validate(scenario).unwrap();
    splitbrain::scenario::link::encode(&valid, None, &catalog::protocols()).unwrap()
}

fn assert_between(told: &str, violated: &str, kept: &str) {
    assert!(told.contains(&format!("✗ {violated}\n")), "{violated}: {told}");
    assert!(told.contains(&format!("✓ {kept}\n")), "{kept}: {told}");
}

#[test]
fn no_topic_is_named_like_a_reference_model() {
    for model in splitbrain::explorer::reference_specs::MODELS {
        assert!(!catalog::sandboxes::is_sandbox_name(model.name), "{}", model.name);
    }
}

#[test]
fn an_add_that_is_lost_with_its_reused_tag_is_a_violation() {
    let link = "crdt?until=600&q=5-0-add.70-1-remove.200-0-add&f=150x0.160c0.180w0.260h";
    let (status, told) = run(&format!("run {link} --check"), "");
    assert!(status == 1 && told.contains("R1 has lost the add 1@R1"), "{told}");
    assert_eq!(run(&format!("run {} --check", link.replace("180w0", "180r0")), "").0, 0);
}

#[test]
fn an_older_link_keeps_the_clocks_that_did_not_follow_epsilon() {
    assert_eq!(run("run spanner?epsilon=7 --check", "").0, 0);
    assert_eq!(run("run spanner?epsilon=7&e=5 --check", "").0, 1);
}

mod thorough {
    use super::*;

    #[test]
    fn every_script_holds_with_its_rules_and_is_violated_without_each() {
        let stories = catalog::entries().filter(|entry| entry.protocol == "own");
        let mut scripts: BTreeSet<String> = stories.map(|entry| script(entry.id)).collect();
        scripts.retain(|script| !own_scripts::rules(script).is_empty());
        assert!(own_scripts::TOPICS.iter().all(|topic| scripts.contains(&script(topic.id))));
        // These need searches of their own, which `kafka.rs` has.
        scripts.retain(|script| !script.starts_with("// Kafka-style"));
        // Overload depends on how long things take, so its lesson tests its rules in runs.
        scripts.retain(|script| !script.starts_with("// Retry storm"));
        for script in scripts {
            let (status, told) = run("explore - --check", &script);
            if script.contains("\nskew ") {
                // The search does not advance clocks, so it proves nothing.
                assert!(status == 3 && told.contains("nothing found in"), "{script}{told}");
            } else {
                assert!(status == 0 && !told.contains("not checked"), "{script}{told}");
            }
            assert!(script.contains("\nsometimes "), "nothing need happen in {script}");
            for rule in own_scripts::rules(&script) {
                assert!(!rule.meaning.zh.is_ascii(), "{} has no translation", rule.name);
                // The last of a rule's values is the weakest.
                let off = rule.values.last().map_or("false", |value| &value.en);
                let line = format!("explore - --check --first --set {}={off}", rule.name);
                let (status, told) = run(&line, &script);
                assert!(status == 1 && told.contains("Violated: "), "{}: {told}", rule.name);
                assert!(!told.contains("violated The script runs"), "{}: {told}", rule.name);
            }
        }
    }

    #[test]
    fn kafka_takes_400_records() {
        let (status, told) = run("sweep kafka?load=20&until=20000&runs=1", "");
        assert!(
            status == 0 && told.contains("latency") && !told.contains("runtime error"),
            "{told}"
        );
    }

    #[test]
    fn no_value_of_a_constant_breaks_a_topic_without_faults() {
        let (mut wrong, mut runs) = (Vec::new(), 0);
        for sandbox in catalog::sandboxes::sandboxes() {
            let text = script(sandbox.name);
            let rules = own_scripts::rules(&text);
            for constant in own_scripts::constants(&text) {
                if rules.iter().any(|rule| rule.name == constant.name) {
                    continue;
                }
                for value in [1, 2, 3, 5, 7, 30, 200] {
                    let line = format!("run {} --set {}={value}", sandbox.name, constant.name);
                    let (status, told) = run(&format!("{line} --until 1500"), "");
                    runs += usize::from(status == 0);
                    wrong.extend(told.contains('✗').then_some(line));
                }
            }
        }
        assert!(wrong.is_empty() && runs > 20, "{runs} runs: {wrong:#?}");
    }

    #[test]
    fn two_generals_fail_with_one_loss_however_many_messages_they_send() {
        let script = script("own.generals");
        for messages in 1..=6 {
            let line = format!("explore - --check --set messages={messages} --budget timer=2");
            assert_eq!(run(&line, &script).0, 0);
            assert!(run(&format!("{line},lose=1"), &script).1.contains("violated Agreement"));
        }
    }

    #[test]
    fn the_judge_names_the_anomaly_and_the_level_of_each_transaction_story() {
        for (id, is_broken, anomaly, violated, kept) in [
            ("own.isolation", false, "read skew", "Read atomic", "Read committed"),
            ("own.lostupdate", true, "Lost update", "Snapshot isolation", "Read atomic"),
            ("own.writeskew", true, "write skew", "Serializable", "Snapshot isolation"),
            ("own.locking", false, "write skew", "Serializable", "Snapshot isolation"),
            ("own.phantom", true, "accounts[z]", "Serializable", "Read committed"),
            ("own.percolator", false, "read skew", "Read atomic", "Read committed"),
        ] {
            let (story, changed) = (judged(id, 400), judged(&experiment(id), 400));
            let (broken, intact) = if is_broken { (story, changed) } else { (changed, story) };
            assert!(intact.contains("✓ Strictly serializable"), "{id}: {intact}");
            assert!(broken.contains(anomaly), "{id}: {broken}");
            assert_between(&broken, violated, kept);
        }
    }

    #[test]
    fn every_command_takes_the_name_of_a_topic() {
        for (line, expected) in [
            ("run kafka", "\ntrace "),
            ("run own.log.sandbox?acksAll=false&f=30c1", "\ntrace "),
            ("link encode kafka.sandbox?acksAll=false", "&acksAll=false&e=5."),
            ("sweep kafka?acksAll=false&runs=2 --csv -", ",kafka?c="),
            ("render crdt --view cluster", "<svg"),
            ("explore sequencer ordered=false --first", "\nlink sequencer?c="),
            ("explore own.total --set ordered=false --first", "&ordered=false&"),
        ] {
            let (status, told) = run(line, "");
            assert!(status == 0 && told.contains(expected), "{line}: {told}");
        }
        for (line, meant) in [
            ("run kafak", "kafka"),
            ("run kafka.acks", "own.acks"),
            ("render rafft", "raft"),
            ("sweep spaner?runs=2", "spanner"),
            ("explore isolaton", "isolation"),
        ] {
            let (status, told) = run(line, "");
            assert!(status != 0 && told.contains(&format!("did you mean \"{meant}\"?")), "{told}");
        }
    }
}
