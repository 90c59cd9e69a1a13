//! Seeds and shrinking, with results that the tests make up.

use splitbrain_maelstrom::{Nemesis, Options, Workload};
use splitbrain_runner::{Invocation, Row, Status};

use super::update::Effect;
use super::*;
use crate::code::work::{Channel, Command, Event, Module, Outcome};

fn build(hash: &str) -> (Module, Job) {
    let module = Module { name: "node.wasm".into(), hash: hash.into(), bytes: Rc::new([]) };
    let program = Invocation { module_hash: Some(hash.into()), ..Invocation::default() };
    let options = Options { nemeses: vec![Nemesis::Kill], ..Options::new(Workload::Broadcast) };
    (module, Job::new(program, &Plan::new(&options, 7).expect("valid options")))
}

fn finish(seeds: &mut Seeds, seed: u64, result: Result<Status, Failure>) {
    let row = |verdict| Row {
        seed,
        verdict,
        trace: "".into(),
        operations: 3,
        ok: 2,
        server_messages: 4,
        faults: None,
    };
    seeds.receive(Event::Finished(Channel::Seed(seed), result.map(row).map(Outcome::Tried)));
}

fn asked(effects: &[Effect]) -> &[u64] {
    match effects {
        [Effect::Command(Command::TrySeeds { seeds, .. })] => seeds,
        other => panic!("{other:?}"),
    }
}

fn started(count: usize) -> Seeds {
    let mut seeds = Seeds { count, ..Seeds::default() };
    let (module, job) = build("a");
    assert_eq!(asked(&seeds.update(SeedsMsg::Started, &module, &job)).len(), count);
    seeds
}

fn batch(seeds: &Seeds) -> &Batch {
    seeds.batch.as_ref().expect("a batch")
}

fn tally(seeds: &Seeds) -> String {
    strings::tally(batch(seeds).tally()).en
}

#[test]
fn a_seed_without_a_verdict_never_holds_and_runs_again() {
    let mut seeds = started(4);
    let (module, job) = build("a");
    finish(&mut seeds, 3, Ok(Status::Holds));
    finish(&mut seeds, 1, Ok(Status::Violated));
    finish(&mut seeds, 2, Err(Failure::Unresponsive));
    assert!(batch(&seeds).is_running);
    seeds.update(SeedsMsg::Canceled, &module, &job);
    assert_eq!(tally(&seeds), "4 seeds: 1 violated, 1 undecided, 1 holds, 1 not run yet.");
    assert_eq!(batch(&seeds).statistics(), Some((6_666, 133)));
    seeds.update(SeedsMsg::CountChanged(5), &module, &job);
    assert_eq!(asked(&seeds.update(SeedsMsg::Started, &module, &job)), [2, 4, 5]);
    [2, 4, 5].into_iter().for_each(|seed| finish(&mut seeds, seed, Ok(Status::Holds)));
    assert!(!batch(&seeds).is_running);
    assert_eq!(tally(&seeds), "5 seeds: 1 violated, 4 hold.");
}

#[test]
fn a_worker_that_cannot_start_stops_the_batch() {
    let mut seeds = started(2);
    finish(&mut seeds, 1, Err(Failure::NoWorker));
    assert_eq!(
        (batch(&seeds).is_running, &batch(&seeds).failure),
        (false, &Some(Failure::NoWorker))
    );
    assert_eq!(tally(&seeds), "2 seeds: 2 not run yet.");
}

#[test]
fn results_survive_edits_but_neither_another_build_nor_other_options() {
    let mut seeds = started(2);
    let (module, job) = build("a");
    finish(&mut seeds, 1, Ok(Status::Violated));
    assert!(seeds.follow(&module, &Job { seed: 1, plan: Some("end=5".into()), ..job }).is_empty());
    let old = batch(&seeds).tally();
    assert_eq!(old.violated, 1);

    let (module, mut job) = build("b");
    assert_eq!(asked(&seeds.follow(&module, &job)), [1, 2]);
    assert_eq!((batch(&seeds).tally().finished(), batch(&seeds).before), (0, Some(old)));

    job.program.args.push("--verbose".into());
    assert!(matches!(seeds.follow(&module, &job)[..], [Effect::Command(Command::CancelSeeds)]));
    assert!(seeds.batch.is_none());
}

#[test]
fn a_shrunk_plan_opens_and_is_remembered_only_while_it_is_shown() {
    let mut seeds = Seeds::default();
    let (module, job) = build("a");
    let small = Plan { requests: vec![3], ..job.to_plan().expect("a plan") };
    let shrunk = Job::new(job.program.clone(), &small);
    seeds.update(SeedsMsg::ShrinkAsked, &module, &job);
    let result = Ok(Outcome::Shrunk(Some(shrunk.clone())));
    let effects = seeds.receive(Event::Finished(Channel::Shrink, result));
    assert!(matches!(&effects[..], [Effect::Open(plan)] if *plan == small));
    seeds.follow(&module, &shrunk);
    assert!(seeds.shrinking.is_some());
    seeds.follow(&module, &job);
    assert!(seeds.shrinking.is_none());
}
