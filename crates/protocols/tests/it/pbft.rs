//! PBFT against the paper's formulas, and what its signatures, timers and disks guarantee.
//! `fault_schedules.rs` tests its safety and progress, and its folder `runs` each broken rule.

use std::collections::BTreeSet;

use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::logs::explanation::explain;
use splitbrain_presentation::topics::logs::table::{CommitsAtCrashes, LogTable};
use splitbrain_protocols::pbft::{Digest, Message, Pbft, Proposal, Timer, ViewChange};
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, link_of, open, violated};
use splitbrain_scenario_testkit::schedules::models::model_for;
use splitbrain_scenario_testkit::schedules::play;
use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::{Configured, Effect, NodeId};
use splitbrain_sim::scheduler::Simulation;
use splitbrain_sim::signed::Signed;
use splitbrain_sim::time::{Span, Time};
use splitbrain_testkit::slow;

fn configured(settings: &[(&str, u32)]) -> Option<Pbft> {
    let mut params = Params::default();
    for (key, value) in settings {
        params.set(Pbft::PARAMS, key, &value.to_string()).expect(key);
    }
    Pbft::from_params(&params).ok()
}

fn events(scenario: &Scenario) -> Vec<Event<Pbft>> {
    let setup = registry::setup::<Pbft>(scenario).expect("a valid scenario");
    let mut simulation = Simulation::new(&setup);
    std::iter::from_fn(|| simulation.step(&setup)).collect()
}

fn at_ms(player: &dyn Player, ms: u64) -> Moment {
    let time = Time::from_ms(ms);
    Moment { applied: player.events_until(time), time }
}

/// The number of messages of each of these kinds in a whole run.
fn sent<const N: usize>(link: &str, kinds: [&str; N]) -> [u32; N] {
    let player = finished(&open(link));
    let costs =
        player.simulation().costs(at_ms(&*player, player.progress().simulated.us() / 1_000));
    let known = &player.cluster().message_kinds;
    kinds.map(|kind| costs.messages[known.iter().position(|it| it.name == kind).expect(kind)])
}

#[test]
fn a_quorum_is_the_smallest_of_which_any_two_share_an_honest_replica() {
    for n in 3..=100 {
        for f in 1..=33 {
            let Some(pbft) = configured(&[("n", n), ("tolerate", f)]) else {
                assert!(n <= 2 * f, "{n} replicas, f = {f}");
                continue;
            };
            let q = pbft.quorum() as u32;
            assert_eq!((1..=n).find(|size| 2 * size > n + f), Some(q), "{n} replicas, f = {f}");
            assert_eq!(q + f <= n, n > 3 * f, "the honest ones of {n} are a quorum, f = {f}");
        }
    }
}

#[test]
fn a_result_takes_five_message_delays_and_three_forced_writes() {
    let events = events(&open("pbft?q=20-0-wx1"));
    let replies = |it: &&Event<Pbft>| it.effects.iter().any(|it| matches!(it, Effect::Reply(_)));
    assert_eq!(events.iter().find(replies).map(|it| it.time), Some(Time::from_ms(20 + 50 + 3)));
}

#[test]
fn the_timeout_doubles_with_each_view_and_starts_over_after_a_request() {
    let link = "pbft?n=10&until=2500&q=20-0-wx1.1700-0-wx2&f=10c2.10c3.10c4.1600r2.1690c5";
    let last = NodeId(11);
    let spans = events(&open(link)).into_iter().filter(|it| it.kind.node() == Some(last));
    let spans = spans.flat_map(|event| event.effects).filter_map(|effect| match effect {
        Effect::SetTimer { timer: Timer::ViewChange, span } => Some(span),
        _ => None,
    });
    let mut spans: Vec<Span> = spans.collect();
    spans.dedup();
    assert_eq!(spans, [150, 300, 600, 150].map(|ms| Span::exactly(ms * 1_000)));
}

#[test]
fn a_replica_that_times_out_alone_changes_nothing_and_does_not_run_ahead() {
    let link = "pbft?until=900&q=5-5-timeout.10-5-timeout.15-5-timeout.20-0-wx1";
    let player = finished(&open(link));
    let roles = player.roles(at_ms(&*player, 900));
    let views: Vec<u32> = roles.iter().filter_map(|role| Some(role.term?.number)).collect();
    assert_eq!(views, [0, 0, 0, 1]);
    assert!(player.timeline().contains("wrote x = 1"));
}

#[test]
fn three_replicas_are_safe_but_one_silent_replica_stops_them() {
    assert_eq!(violated(&open("pbft.three?quorum=safe&until=4000")), [""; 0]);
    assert!(finished(&open("pbft?n=3")).timeline().contains("reads x = 1"));
    assert_eq!(sent("pbft?n=3&until=1000&f=10c4", ["Reply"]), [0]);
}

#[test]
fn more_than_f_byzantine_replicas_make_honest_ones_diverge() {
    let link = "pbft?until=90&q=20-0-wx1.20-1-wx2&f=10y2-1-5.10y3-1-5-6.11y2-1-5-7";
    assert_eq!(violated(&open(link)), ["State machines"]);
}

#[test]
fn a_restarted_replica_keeps_its_vote_and_a_wiped_one_forgets_it() {
    let link = |restart| {
        format!(
            "pbft?until=130&q=20-0-wx1.80-1-wx2&f=10y2-1.35d2-5-1.70c4.71{restart}4.71x4.80y2-1-4-5.85h"
        )
    };
    assert_eq!(violated(&open(&link('r'))), [""; 0]);
    assert_eq!(violated(&open(&link('w'))), ["State machines"]);
}

#[test]
fn an_entry_that_is_not_prepared_says_who_signed_it() {
    let player = finished(&open("pbft?q=20-0-wx1.20-1-wx2&f=10y2-1-3"));
    let table = LogTable::at(&*player, at_ms(&*player, 100), &mut CommitsAtCrashes::default());
    let table = table.expect("logs");
    let why = explain(&table, player.cluster(), 1..=4, Some((NodeId(3), 1))).expect("a reason");
    assert_eq!(why.headline.en, "S2 has not prepared x=2 at 1.");
    assert_eq!(why.answer.en, "It has signatures only from S1 and S2, and needs 3.");
    assert_eq!(
        table.tally(NodeId(3), 1).map(|(tally, quorum)| (tally.count, quorum)),
        Some((2, 3))
    );
    assert_eq!(table.tally(NodeId(4), 1), None);
}

/// Every signature in a message, each as its signer and a description of what it covers.
#[derive(Default)]
struct Signatures {
    genuine: BTreeSet<(NodeId, String)>,
    forged: usize,
}

impl Signatures {
    fn of(message: &Message) -> Signatures {
        let mut all = Signatures::default();
        match message {
            Message::Request(request) => all.add("Request", request),
            Message::PrePrepare(vote) => all.add_vote("PrePrepare", vote),
            Message::Prepare(vote) => all.add_vote("Prepare", vote),
            Message::Commit(vote) => all.add_vote("Commit", vote),
            Message::ViewChange(signed) => all.add_view_change(signed),
            Message::NewView(signed) => {
                all.add("NewView", signed);
                signed.body.view_changes.iter().for_each(|it| all.add_view_change(it));
                signed.body.pre_prepares.iter().for_each(|it| all.add_vote("PrePrepare", it));
            }
            Message::Reply { .. } | Message::Status { .. } => {}
        }
        all
    }

    fn add(&mut self, kind: &str, signed: &Signed<impl std::hash::Hash>) {
        if signed.is_genuine {
            let body = splitbrain_sim::fingerprint::of(&signed.body);
            self.genuine.insert((signed.by, format!("{kind} {body}")));
        } else {
            self.forged += 1;
        }
    }

    fn add_vote(&mut self, kind: &str, vote: &Signed<Proposal>) {
        self.add(kind, vote);
        if let Digest::Of(request) = &vote.body.digest {
            self.add("Request", request);
        }
    }

    fn add_view_change(&mut self, signed: &Signed<ViewChange>) {
        self.add("ViewChange", signed);
        for certificate in &signed.body.prepared {
            self.add_vote("PrePrepare", &certificate.pre_prepare);
            certificate.prepares.iter().for_each(|vote| self.add_vote("Prepare", vote));
        }
    }
}

mod thorough {
    use super::*;

    /// The figures come from a Python program that shares no code with this one.
    #[test]
    fn a_request_and_a_view_change_cost_what_an_independent_count_gives() {
        let cases = [
            (4, 1, 3, [1, 3, 9, 12, 4], [9, 3]),
            (5, 1, 4, [1, 4, 16, 20, 5], [16, 4]),
            (7, 2, 5, [1, 6, 36, 42, 7], [36, 6]),
            (10, 3, 7, [1, 9, 81, 90, 10], [81, 9]),
            (31, 10, 21, [1, 30, 900, 930, 31], [900, 30]),
            (100, 33, 67, [1, 99, 9_801, 9_900, 100], [9_801, 99]),
        ];
        for (n, f, q, request, view_change) in cases {
            let pbft = configured(&[("n", n)]).expect("a cluster");
            assert_eq!((pbft.tolerated(), pbft.quorum()), (f, q));
            let link = format!("pbft?n={n}&until=400&q=20-0-wx1");
            assert_eq!(
                sent(&link, ["Request", "PrePrepare", "Prepare", "Commit", "Reply"]),
                request
            );
            assert_eq!(sent(&format!("{link}&f=10c2"), ["ViewChange", "NewView"]), view_change);
        }
    }

    #[test]
    fn every_genuine_signature_in_flight_was_first_sent_by_its_signer() {
        let (mut passed_on, mut forged) = (0, 0);
        for seed in slow::seeds(60) {
            let (scenario, _) = play(&model_for("pbft", seed), seed);
            let setup = registry::setup::<Pbft>(&scenario).expect("a valid scenario");
            let mut simulation = Simulation::new(&setup);
            let (mut senders, mut made) = (Vec::new(), BTreeSet::new());
            while let Some(event) = simulation.step(&setup) {
                let twins = simulation.world().twins();
                let original =
                    |id| twins.iter().find(|it| it.id == id).map_or(id, |it| it.original);
                senders.extend(event.sent.iter().map(|sent| original(sent.from)));
                let lie = match &event.kind {
                    EventKind::Lied { id, lie, .. } => Some((*id, lie)),
                    _ => None,
                };
                for (id, message) in event.sent.iter().map(|it| (it.id, &it.message)).chain(lie) {
                    let signatures = Signatures::of(message);
                    forged += signatures.forged;
                    for signature in signatures.genuine {
                        if signature.0 == senders[id as usize] {
                            made.insert(signature);
                        } else {
                            passed_on += 1;
                            assert!(made.contains(&signature), "{message}: {}", link_of(&scenario));
                        }
                    }
                }
            }
        }
        assert!(passed_on > 1_000 && forged > 10, "{passed_on} passed on, {forged} forged");
    }
}
