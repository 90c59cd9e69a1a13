//! What each step does to a run.

use std::assert_matches;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_catalog::PROTOCOLS;
use splitbrain_presentation::verdict::settling::{EndState, settling};
use splitbrain_scenario::fault_table::{FAULTS, FaultParts};
use splitbrain_scenario::link::faults::print_fault;
use splitbrain_scenario::scenario::{Author, NextStep, StoryNote};
use splitbrain_scenario::{file, link};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;
use splitbrain_steps::print;

use crate::support::{played, resolved};

/// Prepares leave at 2 ms and arrive at 12 ms. Promises leave at 14 ms, and accepts at 24 ms.
const PAXOS: &str = "scenario paxos net=f10000 disk=f2000.20000; P1: propose blue";

fn faults(steps: &str) -> String {
    let scenario = resolved(&format!("{PAXOS}; {steps}")).scenario;
    Vec::from_iter(scenario.faults.iter().map(print_fault)).join(".")
}

fn timeline(text: &str) -> String {
    played(&resolved(text).scenario).timeline()
}

#[test]
fn a_step_acts_just_after_what_it_follows() {
    assert_eq!(faults("crash P1"), "1uc0");
    assert_eq!(faults("wait until A1 writes; crash A1"), "12001uc2");
    assert_eq!(faults("wait until A1 receives Prepare; crash A1"), "14001uc2");
    assert_eq!(faults("wait until A1 A2 send Promise to P1; crash A1 A2"), "14001uc2.14001uc3");
    assert_eq!(faults("wait until any sends Accept; pause P1"), "24001up0");
    assert_eq!(faults("at 5ms; wait 1.5ms; crash P2"), "6500uc1");
}

#[test]
fn any_leads_waits_for_the_successor_of_an_isolated_leader() {
    let waits = |fault: &str, node: &str| {
        let start = "scenario raft n=5; S1: timeout; wait until S1 leads";
        let step = resolved(&format!("{start}; {fault}; wait until {node} leads")).steps.pop();
        step.is_some_and(|step| step.to.since(step.from) > 1_000)
    };
    assert!(waits("partition S1 S2", "any") && waits("pause S1", "any"));
    assert!(!waits("partition S4 S5", "any") && !waits("partition S1 S2", "S1"));
}

#[test]
fn a_read_is_awaited_by_its_value() {
    let read = "scenario raft; C1: write x = 7; wait until C1 answers; C2: read x";
    let run = |answer: &str| resolved(&format!("{read}; wait until C2 answers {answer}")).steps;
    assert_eq!(run("7"), run("x is 7"));
}

#[test]
fn a_drop_takes_one_message_for_each_receiver_in_mid_flight() {
    assert_eq!(faults("drop Accept to A2"), "29d0-3-2");
    assert_eq!(faults("drop Prepare"), "7d0-2-1.7d0-3-1.7d0-4-1");
    assert_eq!(faults("drop Promise"), "19d2-0-1");
    assert_eq!(faults("drop message to A1; drop message to A1"), "7d0-2-1.29d0-2-2");
    assert_eq!(faults("at 3ms; drop Prepare to A1"), "3d0-2-1");
}

#[test]
fn every_takes_retries_until_heal_or_the_end() {
    assert!(!timeline(&format!("{PAXOS}; drop every Prepare")).contains("deliver"));
    let healed =
        resolved(&format!("{PAXOS}; drop every Prepare; at 2s; heal; wait until P1 answers"));
    assert!(healed.scenario.faults.len() > 3);
    let raft = timeline("scenario raft; drop every message to S3");
    assert!(!raft.lines().any(|line| line.contains("deliver") && line.contains("→S3")));
    assert_eq!(faults("duplicate every Prepare to A1"), "2001um0-2-1");
}

#[test]
fn a_filter_neither_outlasts_the_run_nor_cuts_it_short() {
    let short = resolved("scenario paxos until=5; P1: propose blue; drop Accept").scenario;
    assert_eq!(short.faults, []);
    let blocked = "scenario commit; C1: transfer 30 from Checking to Savings; drop every Commit; \
                   wait until C1 sends Commit; crash C1";
    let end = settling(&*played(&resolved(blocked).scenario)).expect("an ending");
    assert_eq!(end.state, EndState::Stuck);
}

#[test]
fn held_messages_arrive_in_order_and_never_early() {
    let held = "hold Prepare to A2 A1";
    assert_eq!(faults(&format!("{held}; at 30ms; release")), "2001ul0-3-1-18002.2001ul0-2-1-18001");
    assert_eq!(faults(&format!("{held}; at 5ms; release")), "2001ul0-3-1-1.2001ul0-2-1-0");
    let unreleased = resolved(&format!("{PAXOS}; hold Prepare to A1"));
    assert_eq!(unreleased.warnings.len(), 1);
    assert!(!played(&unreleased.scenario).timeline().contains("deliver P1→A1 #1 "));
}

#[test]
fn what_was_sent_into_a_cut_stays_lost() {
    assert_eq!(faults("partition A1; at 5ms; heal"), "1ux2.5d0-2-1.5h");
    assert_eq!(faults("at 3ms; partition A1; at 5ms; heal"), "3x2.5h");
}

#[test]
fn roles_are_those_at_the_step() {
    let text =
        "scenario raft n=5; S2: timeout; wait until any leads; crash leader follower follower";
    let scenario = resolved(text).scenario;
    let crashed = scenario.faults.iter().map(|it| FaultParts::of(&it.fault).numbers[0]);
    assert_eq!(Vec::from_iter(crashed), [3, 2, 4]);
}

#[test]
fn a_twin_may_begin_without_a_side() {
    let scenario = resolved(&format!("{PAXOS}; twin A1")).scenario;
    let twin = &scenario.faults[0].fault;
    assert_matches!(twin, Fault::Twin { side, .. } if side.is_empty(), "{twin:?}");
}

#[test]
fn every_fault_has_a_step() {
    let texts = [
        &format!(
            "{PAXOS}; at 3ms; delay P1 A1 #1 1ms; duplicate P1 A1 #1; corrupt P1 A2 #1; \
             drop P1 A3 #1; wait until A1 writes; tear_write A1; restart A1; crash A2; \
             restart_disk_lost A2; pause A3; resume A3; cut P1 A1; heal P1 A1; cut_one_way P1 A2; \
             heal_cuts; jump_clock P1 -5ms; drift_clock P1 1500; slow_node A1 1ms; \
             slow_link P1 A1 5ms; twin A1 P2; partition A1'; heal_everything"
        ),
        "scenario pbft; C1: write x = 1; wait until S1 sends PrePrepare; lie S1 S2 #1 0",
        "scenario disks; rot D1 0",
    ];
    let all = Vec::from_iter(texts.iter().flat_map(|text| resolved(text).scenario.faults.clone()));
    for spec in FAULTS {
        assert!(
            all.iter().any(|it| FaultParts::of(&it.fault).spec.kind == spec.kind),
            "{}",
            spec.key
        );
    }
}

#[test]
fn only_a_written_note_is_stored_and_it_changes_no_event() {
    let text = format!("{PAXOS}; wait until A1 sends Promise; note Mine.; crash A1");
    let scenario = resolved(&text).scenario;
    let notes = &scenario.story.notes;
    assert_eq!((notes.len(), notes[0].at.us(), &*notes[0].text.en), (1, 14_000, "Mine."));
    assert_eq!(timeline(&text), timeline(&text.replace("note Mine.; ", "")));
}

#[test]
fn a_note_keeps_its_place_among_the_steps_of_its_instant() {
    let text = |steps: &str| format!("{PAXOS}; at 5ms; crash A1; at 50ms; {steps}");
    for (steps, before) in [
        ("note N; restart A1", Some(NextStep::Fault(0))),
        ("note N; crash A2", Some(NextStep::Fault(0))),
        ("crash A2; note N; restart A1", Some(NextStep::Fault(1))),
        ("crash A2; note N; P2: propose green", Some(NextStep::Request(0))),
        ("restart A1; note N", None),
        ("note N; wait 1ms; restart A1", None),
    ] {
        let scenario = resolved(&text(steps)).scenario;
        let note = &scenario.story.notes[0];
        assert_eq!((note.at.us(), note.before), (50_000, before), "{steps}");

        // The note moves no step, and a link, a file and a printed text all keep its place.
        let untold = resolved(&text(steps).replace("; note N", "")).scenario;
        assert_eq!((&scenario.faults, &scenario.requests), (&untold.faults, &untold.requests));
        assert!(resolved(&text(steps)).gives(&scenario), "{steps}");
        let link = link::encode(&scenario, None, PROTOCOLS).unwrap();
        assert_eq!(link::decode(&link, PROTOCOLS).unwrap().scenario.story, scenario.story);
        let json = file::to_json(&scenario, None, PROTOCOLS).unwrap();
        assert_eq!(file::from_json(&json, PROTOCOLS).unwrap().scenario.story, scenario.story);
        let printed = print(&scenario, Lang::En, None).unwrap();
        assert_eq!(resolved(&printed).scenario.story, scenario.story, "{printed}");
    }

    // An older link has the note without its place, or 1 µs earlier, and keeps its text.
    for at_us in [49_999, 50_000] {
        let today = resolved(&text("note N; restart A1"));
        let mut older = today.scenario.to_scenario();
        older.story.notes =
            vec![StoryNote::new(Time(at_us), LocalizedText::same("N"), Author::Annotator)];
        assert!(today.gives(&splitbrain_catalog::validate(older).unwrap()));
    }
}

mod thorough {
    use splitbrain_catalog::{self as catalog, PROTOCOLS};
    use splitbrain_sim::event::EventCategory;
    use splitbrain_steps::vocabulary;

    use crate::support::{attempt, played};

    #[test]
    fn filters_and_waits_work_for_every_protocol_and_topic() {
        let topics = catalog::sandboxes::sandboxes().iter().map(|sandbox| sandbox.name);
        let mut wrong = Vec::new();
        for name in PROTOCOLS.iter().map(|info| info.id).chain(topics) {
            let words = vocabulary(&catalog::built_in(name).expect("a scenario")).expect("words");
            // Some nodes answer without a message, so two are asked.
            let request = &words.requests[0];
            let asked =
                request.nodes.iter().take(2).map(|it| format!("; {it}: {}", request.example));
            let start = format!("scenario {name} until=2000{}", asked.collect::<String>());
            for steps in [
                "hold every message; wait until any sends message; wait 40ms; release; \
                 wait until any receives message",
                "duplicate message; delay message by 5ms; wait until any receives message",
                "drop every message; wait until any sends message; wait 40ms; heal",
            ] {
                match attempt(&format!("{start}; {steps}")) {
                    Ok(it) => {
                        let player = played(&it.scenario);
                        let mut kinds = (0..).map_while(|index| Some(player.outline(index)?.kind));
                        assert!(!it.scenario.faults.is_empty(), "{start}; {steps}");
                        assert!(kinds.all(|it| it != EventCategory::Missed), "{start}; {steps}");
                    }
                    Err(failure) => wrong.push(format!("{start}; {steps}: {}", failure.error)),
                }
            }
        }
        assert_eq!(wrong, [""; 0]);
    }
}
