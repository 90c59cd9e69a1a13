//! Every protocol over generated schedules of faults, within its fault model: no safety property is
//! violated, and once no new faults occur it makes progress whenever its observer says that it can.
//! `make schedules` runs 100,000 for each protocol, or as many as `FAULT_SCHEDULES` says.

use std::assert_matches;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use splitbrain_catalog::PROTOCOLS;
use splitbrain_judge::operation::{Action, Update};
use splitbrain_judge::verdict::Level;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Status};
use splitbrain_protocols::atomic_commit::paxos_commit::PaxosCommit;
use splitbrain_protocols::atomic_commit::three_phase::ThreePhase;
use splitbrain_protocols::atomic_commit::two_phase::TwoPhase;
use splitbrain_protocols::backup::PrimaryBackup;
use splitbrain_protocols::chain::ChainReplication;
use splitbrain_protocols::disks::Disks;
use splitbrain_protocols::dynamo::Dynamo;
use splitbrain_protocols::hash_ring::HashRing;
use splitbrain_protocols::lock::DistributedLock;
use splitbrain_protocols::multi_paxos::MultiPaxos;
use splitbrain_protocols::paxos::Paxos;
use splitbrain_protocols::pbft::Pbft;
use splitbrain_protocols::raft::Raft;
use splitbrain_protocols::register::QuorumRegister;
use splitbrain_protocols::swim::Swim;
use splitbrain_protocols::viewstamped::Viewstamped;
use splitbrain_scenario::gallery::Gallery;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, link_of, number, open, set, violated};
use splitbrain_scenario_testkit::schedules::models::{FaultModel, LostDisks, MODELS, model_for};
use splitbrain_scenario_testkit::schedules::verdict::STALL;
use splitbrain_scenario_testkit::schedules::{count, play, shrink_failure};
use splitbrain_testkit::slow::first_seed;

const USUAL: u64 = 1_500;
/// A test stops after this many failures.
const FAILURES_MAX: u64 = 3;
/// The first schedules are also replayed from their links.
const REPLAYED: u64 = 20;
/// A broken rule has to show within this many schedules.
const ATTEMPTS: u64 = 3_000;

/// Timeouts are random, so one in so many schedules may wait for longer than the stall timeout.
const LATE_ONE_IN: u64 = 200;
/// The stall timeout of a replicated log leaves time for several elections.
const LOG_LATE_ONE_IN: u64 = 1_000;

/// Runs the protocol's schedules on all processors.
fn check(protocol: &str, late_one_in: u64) {
    let count = count(USUAL);
    let [next, failed, late, replies] = [0; 4].map(AtomicU64::new);
    let work = || {
        let numbers = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let is_wanted = |nth: &u64| *nth < count && failed.load(Ordering::Relaxed) < FAILURES_MAX;
        for nth in numbers.take_while(is_wanted) {
            let seed = first_seed() + nth;
            let model = model_for(protocol, seed);
            let (scenario, verdict) = play(&model, seed);
            late.fetch_add(verdict.is_late.into(), Ordering::Relaxed);
            replies.fetch_add(verdict.replies, Ordering::Relaxed);
            if nth < REPLAYED {
                let link = link_of(&scenario);
                assert_eq!(finished(&open(&link)).trace_hash(), verdict.trace_hash, "{link}");
            }
            if let Some(failure) = verdict.failure {
                failed.fetch_add(1, Ordering::Relaxed);
                let link = link_of(&shrink_failure(&model, scenario, &failure));
                println!("schedule {seed}: {}: {link}", failure.name);
            }
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    let [failed, late, replies] = [failed, late, replies].map(AtomicU64::into_inner);
    assert_eq!(failed, 0, "{protocol}: the links of the failures are above");
    println!("{protocol}: {count} schedules, no failure, {replies} replies, {late} late");
    assert!(late <= 1 + count / late_one_in, "{protocol}: {late} schedules end late");
    assert!(replies >= 2 * count, "{protocol}: the faults leave too little running");
}

/// The schedules are hard enough: with each of these settings, one of them fails in this way.
fn assert_noticed(protocol: &str, broken: &[(&str, &str)]) {
    for (settings, name) in broken {
        let noticed = (0..ATTEMPTS).find_map(|seed| {
            let model = model_for(protocol, seed);
            let settings = format!("{} {settings}", model.settings);
            let model = FaultModel { settings: &settings, ..model };
            let (scenario, verdict) = play(&model, seed);
            let failure = verdict.failure.filter(|failure| failure.name == *name)?;
            Some(shrink_failure(&model, scenario, &failure))
        });
        let shrunk = noticed.unwrap_or_else(|| panic!("{protocol}: {settings} never fails {name}"));
        let shown = if *name == STALL { "Progress" } else { name };
        assert!(violated(&shrunk).contains(&shown), "{}", link_of(&shrunk));
    }
}

/// Declares a test for each protocol: how rarely it may be late, and rules whose absence shows.
macro_rules! protocols {
    ($($test:ident: $protocol:ty, $late_one_in:expr, $broken:expr;)*) => {
        $(
            #[test]
            fn $test() {
                check(<$protocol>::ID, $late_one_in);
                assert_noticed(<$protocol>::ID, &$broken);
            }
        )*

        #[test]
        fn every_built_in_protocol_has_a_fault_model_and_a_test() {
            let built_in = PROTOCOLS.iter().map(|info| info.id).filter(|id| *id != "own");
            let mut modeled: Vec<&str> = MODELS.iter().map(|model| model.protocol).collect();
            modeled.dedup();
            assert_eq!(built_in.collect::<Vec<_>>(), modeled);
            assert_eq!(modeled, [$(<$protocol>::ID),*]);
        }
    };
}

/// Returns what the clients of a protocol see under a schedule that all three tolerate.
fn judged(protocol: &str, seed: u64, sessions: &str) -> (JudgedLanes, Status) {
    let model = FaultModel { lost_disks: LostDisks::Clients, ..model_for("vr", 0) };
    let (script, _) = play(&model, seed);
    let sizes = ["clients", "n"].map(|key| (key, number(&script, key).to_string()));
    let Scenario { until, network, requests, faults, .. } = script;
    let mut scenario = Scenario { seed, until, network, requests, faults, ..open(protocol) };
    sizes.iter().for_each(|(key, size)| set(&mut scenario, key, size));
    set(&mut scenario, "sessions", sessions);
    let player = finished(&scenario);
    let judged = JudgedLanes::new(player.clients().lanes(), Clients::Nodes);
    let standing = judged.verdicts.at(Level::Linearizable, player.event_count());
    (judged, standing)
}

mod thorough {
    use super::*;

    protocols! {
        paxos: Paxos, LATE_ONE_IN, [("adopt=ignore", "Stability"), ("store=lazy", "Stability")];
        two_phase_commit: TwoPhase, LATE_ONE_IN,
            [("fprep=lazy", "Durability"), ("alone=abort", "Atomicity")];
        three_phase_commit: ThreePhase, LATE_ONE_IN,
            [("pre=skip", "Atomicity"), ("recover=alone", "Atomicity")];
        paxos_commit: PaxosCommit, LATE_ONE_IN,
            [("adopt=ignore", "Atomicity"), ("choose=one", "Atomicity")];
        hash_ring: HashRing, LATE_ONE_IN, [("handover=after", "Freshness"), ("w=1", "Freshness")];
        quorum_register: QuorumRegister, LATE_ONE_IN,
            [("back=off", "Linearizable"), ("keep=latest", "Linearizable")];
        lock: DistributedLock, LATE_ONE_IN,
            [("fence=off", "No stale write"), ("store=none", "One holder"), ("ephemeral=off", STALL)];
        primary_backup: PrimaryBackup, LATE_ONE_IN,
            [("promote=any", "Durable"), ("fence=off", "Prefix"), ("lease=off", "One primary")];
        chain_replication: ChainReplication, LATE_ONE_IN,
            [("resend=off", "Propagation"), ("reads=clean", "Linearizable")];
        dynamo: Dynamo, LATE_ONE_IN, [("conflict=last", "Nothing forgotten")];
        raft: Raft, LOG_LATE_ONE_IN,
            [("newer=off", "Completeness"), ("reads=local", "Linearizable"), ("cut=always", "Durable")];
        multi_paxos: MultiPaxos, LOG_LATE_ONE_IN,
            [("adopt=ignore", "Agreement"), ("sessions=off", "Exactly once")];
        viewstamped_replication: Viewstamped, LOG_LATE_ONE_IN,
            [("recovery=off", "Kept"), ("sessions=off", "Exactly once")];
        pbft: Pbft, LOG_LATE_ONE_IN,
            [("replies=1", "Linearizable"), ("carry=off", "State machines")];
        swim: Swim, LATE_ONE_IN, [("incarnation=off", "No return")];
        disks: Disks, LATE_ONE_IN, [("hole=off", "Intact"), ("code=shamir fresh=off", "Secret")];
    }

    #[test]
    fn the_three_siblings_get_one_verdict_on_the_same_scripts() {
        for protocol in ["raft", "multipaxos", "vr"] {
            let (mut added, mut swapped, mut refused) = (0, 0, 0);
            for seed in 0..200 {
                let (judged, standing) = judged(protocol, seed, "on");
                assert_matches!(
                    standing,
                    Status::Holds | Status::Unasked,
                    "{protocol}, seed {seed}"
                );
                let answered =
                    judged.lanes.operations.iter().filter(|one| one.answered().is_some());
                for action in answered.map(|one| one.access.action) {
                    match action {
                        Action::Update(Update::Add(_), _) => added += 1,
                        Action::Update(..) if action.changes() => swapped += 1,
                        Action::Update(..) => refused += 1,
                        _ => {}
                    }
                }
            }
            assert!(
                added.min(swapped).min(refused) >= 10,
                "{protocol}: {added}, {swapped}, {refused}"
            );
            // The scripts are hard enough for the judge to notice a command that counts twice.
            let is_broken = |seed| matches!(judged(protocol, seed, "off").1, Status::Broken(_));
            assert!((0..200).any(is_broken), "{protocol}");
        }
    }
}
