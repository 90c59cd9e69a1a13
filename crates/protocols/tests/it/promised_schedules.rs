//! The ticks of the table in `docs/replication.md`, in every schedule of some requests: whatever is
//! late or overtakes something, clients are told nothing that breaks these promises.

use std::collections::BTreeMap;
use std::fmt;

use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::{Exploration, TypedExploration};
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain_judge::judge;
use splitbrain_judge::operation::{Operation, Outcome};
use splitbrain_judge::session::{Access, Session, SessionStep};
use splitbrain_judge::verdict::{Level, Verdict};
use splitbrain_protocols::backup::{self, PrimaryBackup};
use splitbrain_protocols::register::{self, QuorumRegister};
use splitbrain_protocols::register_clients::LINEARIZABLE;
use splitbrain_scenario_testkit::runs::open;
use splitbrain_sim::protocol::{
    Configured, Effect, Effects, Goal, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

/// The weaker promises of the table, each with a property by which the explorer knows it. That of
/// the strongest one belongs to the protocols themselves.
const PROMISES: [(Level, Property); 4] = [
    (Level::Sequential, Property::safety("Sequential")),
    (Level::Causal, Property::safety("Causal")),
    (Level::ReadYourWrites, Property::safety("Reads own writes")),
    (Level::MonotonicReads, Property::safety("Never backwards")),
];

/// A protocol whose clients keep their operations in their state.
trait HasClients: Configured {
    fn session(state: &Self::State) -> Option<&Session>;
}

impl HasClients for QuorumRegister {
    fn session(state: &register::State) -> Option<&Session> {
        match state {
            register::State::Client(client) => Some(&client.workload.session),
            register::State::Replica(_) => None,
        }
    }
}

impl HasClients for PrimaryBackup {
    fn session(state: &backup::State) -> Option<&Session> {
        match state {
            backup::State::Client(client) => Some(&client.workload.session),
            _ => None,
        }
    }
}

/// The protocol with an observer that judges the weaker promises, too.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Judged<P>(P);

/// What each client has asked for so far, with the answers, and how it was seen last.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Asked {
    by_client: BTreeMap<NodeId, AskedByOne>,
}

/// The operations of one client, with whether they were answered, and its session as last seen.
type AskedByOne = (Vec<(Access, bool)>, Option<Session>);

impl Asked {
    /// Returns whether a client was answered.
    fn look(&mut self, client: NodeId, now: Option<&Session>) -> bool {
        let (operations, before) = self.by_client.entry(client).or_default();
        let steps = Session::steps(before.as_ref(), now);
        *before = now.cloned();
        let mut is_answered = false;
        for step in steps {
            match step {
                SessionStep::Begun(access) => operations.push((access, false)),
                SessionStep::Answered(access) => {
                    operations.pop();
                    operations.push((access, true));
                    is_answered = true;
                }
                SessionStep::Ended => {}
            }
        }
        is_answered
    }

    /// All operations in an order that keeps that of each client. These promises ask for no other.
    fn history(&self) -> Vec<Operation> {
        let sessions = self.by_client.iter().flat_map(|(client, (operations, _))| {
            operations.iter().zip(0_u32..).map(|((access, is_answered), nth)| {
                let asked = 2 * (100 * nth + u32::from(client.0));
                Operation {
                    session: client.0.into(),
                    key: access.key.into(),
                    action: access.action,
                    asked,
                    outcome: if *is_answered { Outcome::Ok(asked + 1) } else { Outcome::Unknown },
                }
            })
        });
        let mut history: Vec<Operation> = sessions.collect();
        history.sort_by_key(|operation| operation.asked);
        history
    }
}

/// The name of a broken promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Broken(&'static str);

impl fmt::Display for Broken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}

/// Lets the protocol react, and takes its effects over.
fn react<P: HasClients, T>(
    fx: &mut Effects<Judged<P>>,
    react: impl FnOnce(&mut Effects<P>) -> T,
) -> T {
    let mut own = Effects::new(fx.clock_us());
    let result = react(&mut own);
    for effect in own.take() {
        fx.push(match effect {
            Effect::Send { to, message } => Effect::Send { to, message },
            Effect::SetTimer { timer, span } => Effect::SetTimer { timer, span },
            Effect::CancelTimer { timer } => Effect::CancelTimer { timer },
            Effect::Persist(record) => Effect::Persist(record),
            Effect::Write(record) => Effect::Write(record),
            Effect::Choose(choices) => Effect::Choose(choices),
            Effect::Reply(response) => Effect::Reply(response),
            Effect::Note(note) => Effect::Note(note),
        });
    }
    result
}

impl<P: HasClients> Protocol for Judged<P> {
    type Message = P::Message;
    type Timer = P::Timer;
    type Choice = P::Choice;
    type Request = P::Request;
    type Response = P::Response;
    type Note = P::Note;
    type Durable = P::Durable;
    type State = P::State;
    type Observer = Asked;
    type Finding = Broken;

    fn reads_clock(&self) -> bool {
        self.0.reads_clock()
    }

    fn stall_timeout_us(&self) -> u64 {
        self.0.stall_timeout_us()
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<P::Request, String> {
        self.0.parse_request(node, word)
    }

    fn nodes(&self) -> u16 {
        self.0.nodes()
    }

    fn name(&self, node: NodeId) -> String {
        self.0.name(node)
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        self.0.interchangeable()
    }

    fn on_start(&self, me: NodeId, disk: &P::Durable, fx: &mut Effects<Self>) -> P::State {
        react(fx, |fx| self.0.on_start(me, disk, fx))
    }

    fn replacement_disk(&self, me: NodeId, lost: &P::Durable) -> P::Durable {
        self.0.replacement_disk(me, lost)
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut P::State,
        from: NodeId,
        message: &P::Message,
        fx: &mut Effects<Self>,
    ) {
        react(fx, |fx| self.0.on_message(me, state, from, message, fx));
    }

    fn on_timer(&self, me: NodeId, state: &mut P::State, timer: &P::Timer, fx: &mut Effects<Self>) {
        react(fx, |fx| self.0.on_timer(me, state, timer, fx));
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut P::State,
        request: &P::Request,
        fx: &mut Effects<Self>,
    ) {
        react(fx, |fx| self.0.on_request(me, state, request, fx));
    }

    fn memory(&self, me: NodeId, state: &P::State) -> StateRows {
        self.0.memory(me, state)
    }

    fn disk(&self, me: NodeId, disk: &P::Durable) -> StateRows {
        self.0.disk(me, disk)
    }

    fn observe(
        &self,
        seen: &mut Asked,
        world: &dyn WorldView<Self>,
        found: &mut Vec<Observation<Broken>>,
    ) {
        let mut is_answered = false;
        for client in world.changed().map(NodeId) {
            let session = world.node(client).state.and_then(P::session);
            if session.is_some() || seen.by_client.contains_key(&client) {
                is_answered |= seen.look(client, session);
            }
        }
        if !is_answered {
            return;
        }
        let verdicts = judge(&seen.history(), &BTreeMap::new());
        for (level, property) in PROMISES {
            if *verdicts.of(level) != Verdict::Holds {
                found.push(Observation::violation(Broken(property.name), property));
            }
        }
    }

    fn goal(&self, _: &Asked, _: &dyn WorldView<Self>) -> Goal {
        Goal::Idle
    }
}

/// Reads and writes, how many timers may go off too early, and the promises that break in some
/// schedule. Where the last ones break, the table has crosses: so the judge would find something in
/// the others, too.
type Schedules<const COUNT: usize> = [(&'static str, &'static str, &'static [&'static str]); COUNT];

const BACKUPS: Schedules<5> = [
    (
        "backup?ack=majority&lease=off&session=on&n=2&q=1-0-wx1.2-0-wx2.3-0-rx.4-1-rx.5-1-rx",
        "",
        &[],
    ),
    ("backup?ack=majority&lease=off&session=on&n=2&q=1-0-wx1.2-1-rx.3-1-rx", "timer=1", &[]),
    ("backup?reads=any&session=on&n=2&q=1-0-wx1.2-0-wx2.3-0-rx.4-1-rx.5-1-rx", "", &[]),
    ("backup?reads=any&session=on&n=2&q=1-0-wx1.2-1-rx.3-1-rx", "timer=1", &[]),
    ("backup?reads=any&session=on&ack=majority&q=1-0-wx1.2-0-rx.3-1-rx.4-1-rx", "", &[]),
];

const QUORUMS: Schedules<3> = [
    ("register?back=off&q=1-0-wx1.2-0-rx.3-1-rx", "", &[]),
    ("register?back=off&q=1-0-wx1.2-1-rx.3-1-rx", "", &["Sequential", "Causal", "Never backwards"]),
    (
        "register?r=1&w=1&clients=1&n=2&q=1-0-wx1.2-0-rx",
        "",
        &["Sequential", "Causal", "Reads own writes"],
    ),
];

/// The properties that break in some schedule of the scenario's requests.
fn broken<P: Protocol>(
    protocol: P,
    (payload, budget): (&str, &str),
    properties: &[Property],
) -> Vec<&'static str> {
    let requests = open(payload)
        .requests
        .into_iter()
        .map(|asked| (asked.node, protocol.parse_request(asked.node, asked.word).expect(payload)));
    let requests = requests.collect();
    let names = properties.iter().map(|property| property.name).collect();
    let budget = Budget::parse(budget).expect(budget);
    let model = ProtocolModel::new(protocol, requests, budget, names, Vec::new());
    let settings = Settings { relevant_only: true, symmetry: true, ..Settings::default() };
    let mut search = TypedExploration::of_protocol(model, settings);
    while search.status() == SearchStatus::Running {
        search.advance(BLOCK, 1);
    }
    assert_eq!(search.status(), SearchStatus::Exhausted, "{payload}");
    let findings = search.findings().into_iter().filter(|found| found.run.is_some());
    findings.map(|found| found.property).collect()
}

fn assert_kept<P: HasClients>(schedules: &[(&str, &str, &[&str])]) {
    for (payload, budget, expected) in schedules {
        let protocol = P::from_params(&open(payload).params).expect(payload);
        let weaker = PROMISES.map(|(_, property)| property);
        let found = broken(Judged(protocol), (payload, budget), &weaker);
        assert_eq!(found, *expected, "{payload} with {budget}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn weaker_promises_are_kept_in_every_schedule() {
        assert_kept::<PrimaryBackup>(&BACKUPS);
        assert_kept::<QuorumRegister>(&QUORUMS);
    }

    /// Where one order explains all answers, the weaker promises are kept, too.
    #[test]
    fn one_order_explains_the_answers_in_every_schedule() {
        let asked = "q=1-0-wx1.2-1-rx.3-1-rx";
        let (register, backup) = (format!("register?{asked}"), format!("backup?n=2&{asked}"));
        let register = broken(
            QuorumRegister::from_params(&open(&register).params).expect("its parameters"),
            (&register, ""),
            &[LINEARIZABLE],
        );
        let backup = broken(
            PrimaryBackup::from_params(&open(&backup).params).expect("its parameters"),
            (&backup, "timer=1"),
            &[LINEARIZABLE],
        );
        assert_eq!((register, backup), (vec![], vec![]));
    }
}
