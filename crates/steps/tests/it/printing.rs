//! A scenario that is printed as text and read again gives the same run.

use std::fmt::Write;

use splitbrain_base::lang::Lang;
use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_steps::{Source, print, resolve, vocabulary};
use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;

use crate::support::resolved;

fn round_trip(scenario: &ValidScenario) -> String {
    let text = print(scenario, Lang::En, None).expect("a text");
    let read = resolve(Source { text: &text, ..Source::default() });
    let read = read.unwrap_or_else(|failure| panic!("{text}{}", failure.error));
    let inputs =
        |it: &Scenario| Scenario { base: None, story: Story::default(), ..it.clone().unnamed() };
    assert!(inputs(&read.scenario) == inputs(scenario), "{text}");
    text
}

fn of_link(link: &str) -> String {
    round_trip(&link::decode(link, PROTOCOLS).expect("a link").scenario)
}

#[test]
fn requests_are_phrases_and_messages_have_their_kind() {
    assert_eq!(
        of_link("paxos?until=90&q=0-0-blue&f=2d0-2-1.2500ul0-3-1-50.30c0"),
        "scenario paxos until=90\nP1: propose blue\nat 2ms\ndrop Prepare from P1 to A1\n\
         at 2.5ms\ndelay Prepare from P1 to A2 by 0.05ms\nat 30ms\ncrash P1\n"
    );
}

#[test]
fn what_no_step_can_say_stays_in_the_first_line() {
    let text = of_link("paxos?until=90&q=9-0-blue&f=2r1.5c0");
    assert_eq!(text, "scenario paxos f=2r1 q=9-0-blue until=90\nat 5ms\ncrash P1\n");
    for link in ["paxos?net=u0-0&f=2d0-2-1.2c3", "paxos?f=1y2-0.2r5", "paxos?f=1y2", "raft?until=5"]
    {
        of_link(link);
    }
}

#[test]
fn what_was_written_is_printed() {
    let text = round_trip(
        &resolved("scenario paxos; P1: propose blue; summary: In short.; note Mine.").scenario,
    );
    assert_eq!(text.matches("note").count(), 1, "{text}");
    assert!(text.contains("\nsummary In short.\n"), "{text}");
}

#[test]
fn a_users_script_is_named_or_packed() {
    let script = Some("node A {\n  on request { send Hi() to B }\n}\nnode B {\n  on Hi() { }\n}\n");
    let text = "scenario my.sb\nA: go\nwait until B receives Hi\ncrash B";
    let scenario = resolve(Source { text, script, keys: "" }).expect("a run").scenario;
    assert!(round_trip(&scenario).starts_with("scenario own text="));
    let named = print(&scenario, Lang::En, Some("my.sb")).expect("a text");
    assert!(named.starts_with("scenario my.sb until="), "{named}");
    assert_eq!(
        resolve(Source { text: &named, script, keys: "" }).expect("a run").scenario,
        scenario
    );
}

mod thorough {
    use super::*;

    #[test]
    fn every_story_gives_the_same_run() {
        let mut coded = Vec::new();
        for entry in catalog::entries() {
            let scenario = catalog::built_in(entry.id).expect("a story");
            let text = round_trip(&scenario);
            if scenario.compared_with.is_empty()
                && [" f=", " q="].iter().any(|it| text.contains(it))
            {
                coded.push(text.lines().next().map(String::from));
            }
        }
        assert_eq!(coded, [], "stories with inputs that do nothing");
    }

    /// Users' texts depend on these words. Add to them, but don't change or remove one.
    #[test]
    fn the_golden_words_of_texts_stay() {
        let topics = catalog::sandboxes::sandboxes().iter().map(|sandbox| sandbox.name);
        let mut all = String::new();
        for name in PROTOCOLS.iter().map(|info| info.id).chain(topics) {
            let words = vocabulary(&catalog::built_in(name).expect("a scenario")).expect("words");
            let messages = Vec::from_iter(words.messages.iter().map(|it| &*it.name)).join(", ");
            let requests = words.requests.iter().map(|request| {
                let step = format!("{}: {}", request.nodes[0], request.example);
                // A paused node takes any request, whatever its state.
                let text = format!("scenario {name} until=1; pause {}; {step}", request.nodes[0]);
                format!("{step} ({})", resolved(&text).scenario.requests[0].word)
            });
            let requests = Vec::from_iter(requests).join(", ");
            writeln!(all, "{name}\n  {requests}\n  {messages}").expect("a string");
            if !words.verbs.is_empty() {
                writeln!(all, "  {}", words.verbs.join(", ")).expect("a string");
            }
        }
        assert_snapshot(repo_path("crates/steps/tests/words.txt"), &all);
    }
}
