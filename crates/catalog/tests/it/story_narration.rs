//! Generated notes and verdicts, over all stories, their experiments and seeded edits, in both
//! languages.

use std::collections::BTreeSet;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_narration::blame::suspects;
use splitbrain_narration::highlights::{Highlights, Rank};
use splitbrain_presentation::cluster::roles::RoleSpan;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::notes::reading::lead_length;
use splitbrain_presentation::player::{ClusterInfo, Player};
use splitbrain_scenario::gallery::Entry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;

use crate::story_breaks::explained;

/// Text that was wrong once: cut short, miscounted, or an input told as a client's request.
const WRONG: [&str; 22] = [
    "And so on",
    "如此继续",
    " 1 keys",
    " 0 keys",
    " 1 writes",
    " 1 links",
    "X = ",
    "Y = ",
    "run for leader",
    "立即竞选",
    "would have gone",
    "not enough.",
    "  ",
    "..",
    "。。",
    " ,",
    " .",
    "{0}",
    "{node}",
    "{verb}",
    "{what}",
    "instead is",
];
/// What no client asks for.
const NOT_ASKED: [&str; 6] =
    ["to join", "to leave", "to transfer leadership", "to add S", "timeout", "times out"];

/// What is wrong with a text, whichever run it is about.
fn flaws(text: &str, lang: Lang, cluster: &ClusterInfo) -> Vec<String> {
    let mut flaws: Vec<String> =
        WRONG.into_iter().filter(|wrong| text.contains(wrong)).map(String::from).collect();
    let asked = text.split_once("A client asks ").map(|(_, rest)| &rest[..lead_length(rest)]);
    if asked.is_some_and(|asked| NOT_ASKED.iter().any(|input| asked.contains(input))) {
        flaws.push(String::from("no client asks that"));
    }
    for node in &cluster.nodes {
        let name = &node.name;
        let twice = [format!("{name} and {name} "), format!("{name}、{name} ")];
        let asks_itself =
            node.role.en == "client" && text.contains(&format!("client asks {name} "));
        if asks_itself || twice.iter().any(|twice| text.contains(twice)) {
            flaws.push(format!("names {name} twice"));
        }
    }
    if !text.ends_with(if lang == Lang::En { '.' } else { '。' }) {
        flaws.push(String::from("is no sentence"));
    }
    flaws.into_iter().map(|flaw| format!("“{text}”: {flaw}")).collect()
}

/// The spans in which a node has taken the lead. A Paxos proposer has a crown in every round.
fn takeovers(player: &dyn Player) -> Vec<&RoleSpan> {
    let spans = player.role_spans();
    let is_takeover = |(index, span): &(usize, &RoleSpan)| {
        let before = spans[..*index].iter().rfind(|before| before.node == span.node);
        let is_new = before.is_some_and(|before| !before.role.style.has_crown());
        // A coordinator has its crown back after a ballot, unless another node has had it since.
        let last = spans[..*index].iter().rfind(|before| before.role.style.has_crown());
        let is_kept = player.clients().kind() == Clients::Transactors
            && last.is_some_and(|last| last.node == span.node);
        span.role.style.has_crown() && is_new && !is_kept && span.role.name.en != "Proposer"
    };
    spans.iter().enumerate().filter(is_takeover).map(|(_, span)| span).collect()
}

/// What is wrong with the notes of a run. Faults that `original` lacks are the reader's.
fn complaints(original: &Scenario, scenario: &Scenario) -> Vec<String> {
    let player = runs::finished_sides(scenario).swap_remove(0).player;
    let mut highlights = Highlights::new(Some(original.faults.clone()));
    while highlights.is_behind(&*player) {
        highlights.scan(&*player);
    }
    let (notes, mut wrong) = (highlights.notes(0, None), Vec::new());
    for lang in [Lang::En, Lang::Zh] {
        let mut seen = BTreeSet::new();
        for text in notes.iter().map(|note| note.text.get(lang)) {
            wrong.extend(flaws(text, lang, player.cluster()));
            if !seen.insert(&text[..lead_length(text)]) {
                wrong.push(format!("“{text}”: is repeated"));
            }
        }
    }
    for span in takeovers(&*player) {
        let name = &player.cluster().nodes[span.node.index()].name;
        let told = notes.iter().find(|note| note.moment.applied == span.from.event + 1);
        if !told.is_some_and(|note| note.text.en.contains(name) && note.text.zh.contains(name)) {
            wrong.push(format!("{name} leads at {} untold", span.from.time));
        }
    }
    let series = suspects(&*player, u32::MAX).into_iter();
    let repeated: Vec<_> = series.flat_map(|losses| losses.into_iter().skip(1)).collect();
    let struck = player.fault_outcomes().into_iter().filter(|outcome| outcome.event.is_some());
    // Repeated losses share the first one's note.
    for outcome in struck.filter(|outcome| !repeated.contains(outcome)) {
        let is_told = |rank| (Rank::Edit..=Rank::Fault).contains(&rank);
        if !highlights.all().iter().any(|one| one.at.time >= outcome.at && is_told(one.rank)) {
            wrong.push(format!("{:?} is untold", outcome.fault));
        }
    }
    wrong
}

fn experiment(entry: &Entry) -> Option<Scenario> {
    let mut scenario = (entry.make)();
    (entry.lesson.experiment?.change)(&mut scenario);
    Some(scenario)
}

/// The story with a few random faults, and time for their consequences.
fn edited(entry: &Entry, seed: u64) -> Option<Scenario> {
    let (mut scenario, mut chance) = ((entry.make)(), Chance::new(seed));
    let nodes = catalog::open(&scenario).ok()?.cluster().nodes.len() as u16;
    for _ in 0..chance.between(1, 3) {
        let at = Time(chance.between(1, scenario.until.us()));
        scenario.faults.push(TimedFault { at, fault: chance.fault(nodes.max(2)) });
    }
    scenario.faults.sort_by_key(|fault| fault.at);
    scenario.until = scenario.until + 600_000;
    catalog::validate(scenario.clone()).ok().map(|_| scenario)
}

#[test]
fn a_run_that_is_scanned_as_it_grows_has_the_same_highlights() {
    for id in ["raft.figure8", "backup.redis", "commit.told", "lock.etcd"] {
        let mut player = catalog::open(&runs::open(id)).expect("a story");
        let mut grown = Highlights::new(None);
        while !player.advance(7).finished || grown.is_behind(&*player) {
            grown.scan(&*player);
        }
        assert_eq!(grown.all(), Highlights::of(&*player).all(), "{id}");
    }
}

#[test]
fn a_partition_without_a_majority_says_so() {
    let scenario = runs::open("raft?n=9&until=2000&q=900-0-wx1&f=500x0-2-3-4.500x5-6-7");
    let notes = Highlights::of(&*runs::finished(&scenario)).notes(0, None);
    let split = "The network splits into 3 groups. No group has a majority.";
    assert!(notes.iter().any(|note| note.text.en == split), "{notes:?}");
}

#[test]
fn a_refused_request_of_an_operator_names_no_client() {
    let scenario = runs::open(
        "raft.removals?until=1800&f=60x0-2.87716up5.300h.301x0-2-4.700h.767864uo1-2.871704uc1&e=3",
    );
    let notes = Highlights::of(&*runs::finished(&scenario)).notes(0, None);
    let refusal = "S2 turns down the request, because";
    assert!(notes.iter().any(|note| note.text.en.contains(refusal)), "{notes:?}");
}

#[test]
fn an_event_that_violates_two_invariants_has_a_highlight_for_each() {
    let script = "node A {\n let x = 0\n on request { x = 2 }\n}\n\
        always \"zero\": A.x == 0\nalways \"small\": A.x < 2\nask A\n";
    let scenario = splitbrain_catalog::own_scripts::scenario(script).unwrap();
    let highlights = Highlights::of(&*splitbrain_scenario_testkit::runs::finished(&scenario));
    let violations = highlights.all().iter().filter(|highlight| highlight.rank == Rank::Violation);
    let titles: Vec<&str> = violations.map(|highlight| highlight.title.en.as_str()).collect();
    assert_eq!(titles, ["Invariant violated: zero", "Invariant violated: small"]);
}

mod thorough {
    use super::*;

    #[test]
    fn notes_are_whole_sentences_and_tell_every_fault_and_change_of_leader() {
        let (mut wrong, mut edits) = (Vec::new(), 0);
        for (index, entry) in (0..).zip(catalog::entries()) {
            let original = (entry.make)();
            let changed: Vec<Scenario> =
                (0..2).filter_map(|nth| edited(entry, 2 * index + nth)).collect();
            edits += changed.len();
            for scenario in [original.clone()].into_iter().chain(experiment(entry)).chain(changed) {
                let found = complaints(&original, &scenario).into_iter();
                wrong.extend(found.map(|flaw| format!("{}: {flaw}", runs::link_of(&scenario))));
            }
        }
        assert!(edits > 150, "only {edits} edits were valid");
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn verdicts_are_whole_sentences() {
        let mut wrong = Vec::new();
        for entry in catalog::entries() {
            for scenario in [(entry.make)()].into_iter().chain(experiment(entry)) {
                let player = runs::finished_sides(&scenario).swap_remove(0).player;
                let Some(violation) = explained(entry, &scenario, &*player) else { continue };
                let texts =
                    violation.steps.iter().map(|step| &step.text).chain([&violation.headline]);
                for (text, lang) in texts.flat_map(|text| [(text, Lang::En), (text, Lang::Zh)]) {
                    let found = flaws(text.get(lang), lang, player.cluster()).into_iter();
                    wrong.extend(found.map(|flaw| format!("{}: {flaw}", entry.id)));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn why_opens_at_the_step_that_the_rule_forbids() {
        for (id, ms, parts) in [
            ("raft.figure8", 642, ["S1", "commits up to index 2", "S1 may not do that yet"]),
            (
                "backup.redis",
                204,
                ["S1 sends Answer", "“Synchronous replication” on", "S1 may not do that yet"],
            ),
            ("register.cart", 106, ["C1", "set to “a majority”", "C1 may not do that yet"]),
            ("lock.fencing", 188, ["D", "With “Fencing tokens” on", "rejects token 33"]),
            ("ring.modulo", 1_000, ["An operator adds E", "set to “ring”", "232 of 1000 keys"]),
        ] {
            let entry = catalog::entry(id).expect("a story");
            let scenario = (entry.make)();
            let violation = explained(entry, &scenario, &*runs::finished(&scenario)).expect(id);
            let step = &violation.steps[violation.first_step()];
            assert!(parts.iter().all(|part| step.text.en.contains(part)), "{id}: {}", step.text.en);
            assert!(
                (step.moment.time.us() / 1_000).abs_diff(ms) <= 1,
                "{id}: {}",
                step.moment.time
            );
        }
    }
}
