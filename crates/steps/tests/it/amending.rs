//! An edit of a run becomes lines of its text.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_catalog as catalog;
use splitbrain_scenario::scenario::{Author, Scenario, StoryNote};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_steps::{EXAMPLES, Source, amend, print, resolve};

use crate::support::{attempt, played, resolved};

/// The run of a text, as far as its steps can be taken.
fn run_of(text: &str) -> ValidScenario {
    match resolve(Source { text, ..Source::default() }) {
        Ok(resolved) => resolved.scenario,
        Err(failure) => failure.before.expect("a first line").scenario,
    }
}

fn amended(text: &str, edit: impl FnOnce(&mut Scenario)) -> String {
    let before = run_of(text);
    let mut after = before.to_scenario();
    edit(&mut after);
    let after = ValidScenario::sorted(after, &catalog::protocols()).expect("a valid edit");
    amend(Source { text, ..Source::default() }, &before, &after).expect("a text")
}

fn crash(node: u16, at: Time) -> TimedFault {
    TimedFault { at, fault: Fault::Crash { node: NodeId(node) } }
}

#[test]
fn a_fault_gets_the_plainest_wait_that_leads_to_its_time() {
    let text = "scenario paxos\nP1: propose blue\nwait 50ms\ncrash A3 # late\n";
    let at = |us| amended(text, |it| it.faults.push(crash(2, Time(us))));
    assert_eq!(at(0), text.replace("P1:", "crash A1\nP1:"));
    assert_eq!(at(3_500), text.replace("wait 50", "wait 3.5ms\ncrash A1\nwait 46.5"));
    assert_eq!(at(50_000), format!("{text}crash A1\n"));
    let promised = resolved("scenario paxos; P1: propose blue; wait until A1 promises").steps[1].to;
    assert!(at(promised.us()).contains("blue\nwait until A1 promises"), "{}", at(promised.us()));
}

#[test]
fn a_fault_follows_the_faults_of_its_instant_and_precedes_its_requests() {
    let text = "scenario paxos\ncrash A2\nwait 5ms\npause A3\nrestart A2\nP1: propose blue\n";
    let new = amended(text, |it| it.faults.push(crash(2, Time::from_ms(5))));
    assert_eq!(new, text.replace("P1:", "crash A1\nP1:"));
}

#[test]
fn a_request_does_not_overtake_the_crash_of_its_node() {
    let text = "scenario paxos\nwait 5ms\ncrash P1\n";
    let request = run_of("scenario paxos\nwait 5ms\nP1: propose blue").requests[0].clone();
    assert_eq!(amended(text, |it| it.requests.push(request)), format!("{text}P1: propose blue\n"));
}

#[test]
fn a_drop_just_after_an_awaited_event_leaves_that_wait_whole() {
    let text = "scenario paxos\nP1: propose blue\nwait until A1 promises\ncrash A3\n";
    let at = run_of(text).faults[0].at;
    let message = MessageName { from: NodeId(2), to: NodeId(0), nth: 1 };
    let new = amended(text, |it| it.faults.push(TimedFault { at, fault: Fault::Drop { message } }));
    assert_eq!(new, format!("{text}at {at}ms\ndrop Promise from A1 to P1\n"));
}

fn noted(text: &str, at: Time) -> String {
    let note = StoryNote::new(
        at,
        LocalizedText { en: "Look.".into(), zh: String::new() },
        Author::Storyteller,
    );
    amended(text, |it| it.story.notes.push(note))
}

#[test]
fn a_note_inside_a_wait_splits_it() {
    let start = "scenario commit n=2\nC1: transfer 30 from Checking to Savings\n";
    let text = noted(&format!("{start}wait 20ms # enough\ncrash C1\n"), Time(10_001));
    assert_eq!(
        text,
        format!("{start}wait 10.001ms\nnote Look.\nwait 9.999ms # enough\ncrash C1\n")
    );
}

#[test]
fn a_fault_without_effect_goes_into_the_first_line_and_stops_no_step() {
    let text = "scenario paxos\ncrash A1\nwait 50ms\nP1: propose blue\n";
    let again = amended(text, |it| it.faults.push(crash(2, Time::from_ms(5))));
    assert_eq!(again, text.replace("paxos", "paxos f=5c2"));
}

#[test]
fn a_fault_without_effect_does_not_overtake_the_step_of_its_instant() {
    let text = "scenario paxos\nwait 5ms\ncrash A1\nP1: propose blue\n";
    let again = amended(text, |it| it.faults.push(it.faults[0].clone()));
    assert_eq!(again, text);
    let text = "scenario paxos\ncrash A1\nwait 5ms\nrestart A1\n";
    let again = amended(text, |it| it.faults.push(it.faults[1].clone()));
    assert_eq!(again, text);
}

#[test]
fn a_removed_fault_takes_its_line_and_leaves_the_others_of_that_line() {
    let text = "scenario paxos f=1r0\nP1: propose blue\nwait 5ms\ncrash A1 A2\npause A3\n";
    let without = |index| amended(text, |it| drop(it.faults.remove(index)));
    assert_eq!(without(0), text.replace(" f=1r0", ""));
    assert_eq!(without(1), text.replace("crash A1 A2\npause A3", "pause A3\ncrash A2"));
    assert_eq!(without(3), text.replace("pause A3\n", ""));
}

#[test]
fn a_setting_is_changed_in_its_place_and_only_a_length_alone_is_fixed() {
    let text = "# Mine\nscenario paxos seed=3 n=5 # five\nP1: propose blue\n";
    let edit = |it: &mut Scenario| (it.seed, it.until) = (4, Time::from_ms(999));
    assert_eq!(amended(text, edit), text.replace("seed=3", "seed=4"));
    let longer = amended(text, |it| it.until = Time::from_ms(999));
    assert_eq!(longer, text.replace("n=5", "n=5 until=999"));
}

#[test]
fn a_step_that_an_edit_leaves_without_its_message_does_not_undo_that_edit() {
    let text = "scenario paxos\nP1: propose blue\ndrop Accept\n";
    let text = amended(text, |it| it.faults = vec![crash(0, Time(500)), it.faults[0].clone()]);
    assert_eq!(run_of(&text).faults[0], crash(0, Time(500)), "{text}");
}

#[test]
fn a_crash_before_sending_waits_for_the_step_and_is_printed_as_one() {
    let start = "scenario commit n=2; C1: transfer 30 from Checking to Savings";
    let decided = resolved(&format!("{start}; wait until C1 decides; crash C1 before it sends"));
    let named = resolved(&format!("{start}; crash C1 before it sends Commit"));
    assert_eq!((decided.scenario.faults.len(), &decided.scenario), (3, &named.scenario));
    let printed = print(&decided.scenario, Lang::En, None).expect("a text");
    assert!(printed.ends_with("Savings\ncrash C1 before it sends Commit\n"), "{printed}");

    // Only a time tells a retry from the first message of its kind.
    let retry = resolved(&format!("{start}; drop Commit; at 30ms; crash C1 before it sends"));
    let printed = print(&retry.scenario, Lang::En, None).expect("a text");
    assert_eq!(run_of(&printed).faults, retry.scenario.faults, "{printed}");
    let error = attempt(&format!("{start}; crash C1 before it sends Abort")).expect_err("none");
    assert!(error.error.message.en.starts_with("C1 never sends Abort."), "{}", error.error);
}

#[test]
fn a_wait_takes_the_states_that_nodes_display() {
    let time = |text: &str| resolved(text).steps.last().expect("a step").to;
    let raft = "scenario raft; S1: timeout; wait until S1";
    assert_eq!(time(&format!("{raft} is the leader")), time(&format!("{raft} leads")));
    assert!(time(&format!("{raft} is a candidate")) < time(&format!("{raft} is leader")));
    assert_eq!(time("scenario raft; wait until S2 and S3 are followers"), Time::ZERO);
    let commit = "scenario commit; C1: transfer 30 from Checking to Savings; wait until R1";
    assert!(time(&format!("{commit} is prepared")) < time(&format!("{commit} is committed")));
    let error = attempt(&format!("{raft} is king")).expect_err("no such state").error;
    assert!(error.message.en.contains("In the end S1 is “leader”"), "{error}");
}

mod thorough {
    use splitbrain_presentation::player::{Moment, Status};
    use splitbrain_testkit::chance::Chance;
    use splitbrain_testkit::property::check;

    use super::*;

    fn is_timed_wait(line: &str) -> bool {
        line.starts_with("wait ") && !line.starts_with("wait until")
    }

    #[test]
    fn a_note_leaves_the_run_as_it_is() {
        check(100, 0..u64::MAX, |seed| {
            let mut chance = Chance::new(seed);
            let text = chance.pick(EXAMPLES).text(Lang::En);
            let before = run_of(&text);
            let player = played(&before);
            let event = chance.between(0, u64::from(player.event_count().min(200)) - 1) as u32;
            let gap = if chance.one_in(2) { 0 } else { chance.between(1, 3_000) };
            let new = noted(&text, player.outline(event).expect("an event").time + gap);
            let after = Scenario { until: before.until, ..resolved(&new).scenario.to_scenario() };
            let after = ValidScenario::sorted(after, &catalog::protocols()).expect("a valid run");
            assert_eq!(played(&after).trace_hash(), player.trace_hash(), "{text}\n{new}");
        });
    }

    #[test]
    fn a_click_moves_no_timed_step() {
        check(100, 0..u64::MAX, |seed| {
            let mut chance = Chance::new(seed);
            let mut text = String::from("scenario paxos\nP1: propose blue\n");
            for step in ["crash A2", "restart A2", "pause A3"] {
                text += &format!("wait {}ms\n{step}\n", Time(chance.between(1, 20_000)));
            }
            let click = crash(2, Time(chance.between(0, 70_000)));
            let new = amended(&text, |it| it.faults.push(click.clone()));
            let mut faults = run_of(&new).faults.clone();
            faults.retain(|fault| *fault != click);
            assert_eq!(faults, run_of(&text).faults, "{text}\n{new}");
        });
    }

    #[test]
    fn after_any_click_all_lines_remain_in_order_and_the_fault_lands_at_its_moment() {
        check(150, 0..u64::MAX, |seed| {
            let mut chance = Chance::new(seed);
            let mut text = chance.pick(EXAMPLES).text(Lang::En) + "# The end.\nexpect holds\n";
            for _ in 0..2 {
                let player = played(&run_of(&text));
                let event = chance.between(0, u64::from(player.event_count().min(200)) - 1) as u32;
                let gap = if chance.one_in(2) { 1 } else { chance.between(1, 3_000) };
                let at = player.outline(event).expect("an event").time + gap;
                let node = chance.node(player.cluster().nodes.len() as u16);
                let fault = match chance.between(0, 2) {
                    0 => Fault::SlowNode { node, step_us: chance.between(1, 900) },
                    1 => Fault::JumpClock { node, by_us: 5_000 },
                    _ => Fault::Crash { node },
                };
                let moment = Moment { applied: player.events_until(at), time: at };
                if player.node(node, moment).status == Status::Crashed {
                    continue;
                }
                let timed = TimedFault { at, fault };
                let new = amended(&text, |it| it.faults.push(timed.clone()));
                let mut lines = new.lines();
                let mut kept = text.lines().filter(|line| !is_timed_wait(line));
                assert!(kept.all(|old| lines.any(|it| it == old)), "{text}\n{new}");
                assert!(new.lines().count() <= text.lines().count() + 2, "{new}");
                assert!(run_of(&new).faults.contains(&timed), "{timed:?}\n{new}");
                text = new;
            }
        });
    }
}
