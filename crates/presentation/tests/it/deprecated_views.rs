//! The deprecated methods of `ProtocolView` keep working, for protocols that override them and for
//! programs that call them.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_judge::operation::Action;
use splitbrain_judge::session::{Access, Session};
use splitbrain_presentation::costs::{Attribution, Block, Lock, Written};
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::export::Format;
use splitbrain_presentation::history::{ClientAct, Completion, Edn, Operation, Outcome};
use splitbrain_presentation::lanes::requests::{Reaction, RequestStep};
use splitbrain_presentation::lanes::{Clients, OperationEnd};
use splitbrain_presentation::logs::{LogMessage, Logs, Origin};
use splitbrain_presentation::playback::Playback;
use splitbrain_presentation::player::*;
use splitbrain_presentation::replication_scheme::ReplicationScheme;
// A glob must not bring in traits whose methods have the same names.
use splitbrain_presentation::protocol_view::*;
use splitbrain_presentation::ring_data::{Comparing, ComparisonRow, KeyPath, RingPicture};
use splitbrain_protocols::atomic_commit::shared::transaction::Id;
use splitbrain_protocols::atomic_commit::two_phase::{self, TwoPhase};
use splitbrain_protocols::hash_ring::HashRing;
use splitbrain_protocols::raft::{self, Raft};
use splitbrain_scenario::gallery::build::plain;
use splitbrain_scenario::registry;
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world_view::WorldView;

const CLIENT: NodeId = NodeId(0);
const SERVER: NodeId = NodeId(1);
const WRITE: Access = Access { key: b'x', action: Action::Write(Some(1)) };
const SCHEME: ReplicationScheme =
    ReplicationScheme { name: StaticText::same("Echo"), order: StaticText::same("none") };

/// The client logs a request and sends 1, and the server answers with 2. Its view is written as
/// before the optional traits existed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Echo {
    has_outside_clients: bool,
}

impl Protocol for Echo {
    type Message = u32;
    type Timer = Never;
    type Choice = Never;
    type Request = RequestText;
    type Response = u32;
    type Note = Never;
    type Durable = u32;
    type State = Session;
    type Observer = bool;
    type Finding = u32;

    fn stall_timeout_us(&self) -> u64 {
        1_000_000
    }
    fn parse_request(&self, _: NodeId, word: RequestText) -> Result<RequestText, String> {
        Ok(word)
    }
    fn nodes(&self) -> u16 {
        2
    }
    fn name(&self, node: NodeId) -> String {
        node.to_string()
    }
    fn on_start(&self, _: NodeId, _: &u32, _: &mut Effects<Echo>) -> Session {
        Session::default()
    }
    fn on_request(&self, _: NodeId, state: &mut Session, _: &RequestText, fx: &mut Effects<Echo>) {
        state.invoke(WRITE);
        fx.write_forced(7);
        fx.send(SERVER, 1);
    }
    fn on_message(
        &self,
        me: NodeId,
        state: &mut Session,
        _: NodeId,
        message: &u32,
        fx: &mut Effects<Echo>,
    ) {
        if me == SERVER {
            return fx.send(CLIENT, 2);
        }
        state.respond(None);
        fx.reply(*message);
    }
    fn on_timer(&self, _: NodeId, _: &mut Session, _: &Never, _: &mut Effects<Echo>) {}
    fn memory(&self, _: NodeId, _: &Session) -> StateRows {
        Vec::new()
    }
    fn disk(&self, _: NodeId, _: &u32) -> StateRows {
        Vec::new()
    }
    /// Finds that three entries are committed, once the client has its response.
    fn observe(
        &self,
        seen: &mut bool,
        world: &dyn WorldView<Echo>,
        found: &mut Vec<Observation<u32>>,
    ) {
        if !*seen && world.node(CLIENT).state.is_some_and(|client| client.answered.is_some()) {
            *seen = true;
            found.push(Observation::evidence(3, &[]));
        }
    }
    fn goal(&self, _: &bool, _: &dyn WorldView<Echo>) -> Goal {
        Goal::Impossible
    }
}

impl ProtocolView for Echo {
    fn cluster(&self) -> ClusterInfo {
        let role = StaticText::same("node");
        let node =
            |id| ClusterNode { id, name: self.name(id), role, hue: Hue::Blue, place: (0.5, 0.5) };
        ClusterInfo {
            nodes: vec![node(CLIENT), node(SERVER)],
            message_kinds: vec![MessageKind::new("Echo", Hue::Blue, Glyph::Disc)],
            properties: vec![PropertyText { property: Property::liveness("Goal"), text: role }],
            ..ClusterInfo::default()
        }
    }
    fn message_kind(&self, _: &u32) -> u8 {
        0
    }

    fn work(&self, _: Attribution<Echo>) -> Option<String> {
        Some("T1".into())
    }
    fn written(&self, _: &u32, _: &u32) -> Option<Written> {
        Some(Written { name: "request".into(), work: Some("T1".into()) })
    }
    /// The server's message is free.
    fn co_located(&self, from: NodeId, _: NodeId) -> bool {
        from == SERVER
    }
    fn locks(&self, _: NodeId, _: Option<&Session>, disk: &u32) -> Vec<Lock> {
        let lock = Lock { key: "x".into(), holder: "T1".into(), waiters: Vec::new() };
        if *disk == 0 { Vec::new() } else { vec![lock] }
    }
    fn blocked(&self, _: &dyn WorldView<Echo>) -> Vec<Block> {
        let (work, keys, waits_for) = ("T1".into(), "x".into(), LocalizedText::same("nobody"));
        vec![Block { node: SERVER, work, state: "stuck", keys, waits_for, is_down: false }]
    }

    fn clients(&self) -> Clients {
        if self.has_outside_clients { Clients::Readers } else { Clients::Nodes }
    }
    fn manner(&self) -> Option<ReplicationScheme> {
        Some(SCHEME)
    }
    fn request_steps(&self, of: &Reaction<Echo>) -> Vec<RequestStep> {
        of.request.iter().map(|word| RequestStep::GaveUp { key: word.to_string() }).collect()
    }
    fn session<'a>(&self, state: &'a Session) -> Option<&'a Session> {
        Some(state)
    }
    fn operation(&self, _: &RequestText) -> Operation {
        Operation { f: "echo", value: Edn::Nil }
    }
    fn completion(&self, _: &u32) -> Completion {
        Completion { outcome: Outcome::Unknown, value: None }
    }

    fn logs(&self, _: &dyn WorldView<Echo>, committed: Option<&u32>) -> Option<Logs> {
        let (servers, commands, groups) = Default::default();
        Some(Logs { servers, committed: *committed?, commands, groups, keeps_terms: true })
    }
    fn tells_commitment(&self, _: &u32) -> bool {
        true
    }
    fn committed_origin(&self, committed: &u32, index: u32) -> Option<Origin> {
        (index <= *committed).then_some(Origin::Server)
    }
    fn log_message(&self, message: &u32) -> LogMessage {
        LogMessage::OfTerm(*message)
    }

    fn carried(&self, message: &u32) -> Vec<((u32, u32), u32)> {
        vec![((10, 20), *message)]
    }
    fn ring(&self, _: &dyn WorldView<Echo>, _: Option<NodeId>) -> Option<RingPicture> {
        Some(some_ring())
    }
    fn ring_stamp(&self, _: &dyn WorldView<Echo>, _: Option<NodeId>) -> Option<u64> {
        Some(0)
    }
    fn ring_key(&self, _: &dyn WorldView<Echo>, _: Option<NodeId>, name: &str) -> Option<KeyPath> {
        Some(KeyPath { name: name.into(), steps: Vec::new(), position: 15, replicas: Vec::new() })
    }
    fn comparison(&self, _: &dyn WorldView<Echo>, _: Option<NodeId>) -> Option<Box<dyn Comparing>> {
        Some(Box::new(NoRivals))
    }
}

struct NoRivals;

impl Comparing for NoRivals {
    fn work(&mut self) -> bool {
        false
    }
    fn rows(&self) -> Vec<ComparisonRow> {
        Vec::new()
    }
}

fn some_ring() -> RingPicture {
    let player = finished(&open("ring?until=1"));
    RingPicture::clone(&player.ring(None, end(&*player)).expect("a ring"))
}

fn play(protocol: impl ProtocolView) -> Box<dyn Player> {
    let scenario = plain("echo", 100, &[(5, CLIENT.0, "x")]);
    let mut player = Playback::new(registry::setup_of(protocol, &scenario).expect("a request"));
    while !player.advance(100).finished {}
    Box::new(player)
}

/// The protocol with its own types, and with its types erased as on the page.
fn players(has_outside_clients: bool) -> [Box<dyn Player>; 2] {
    let echo = Echo { has_outside_clients };
    [play(echo.clone()), play(DynProtocol::new(echo))]
}

fn end(player: &dyn Player) -> Moment {
    Moment { applied: player.event_count(), time: player.progress().simulated }
}

#[test]
fn overridden_cost_methods_are_shown() {
    for player in players(false) {
        let end = end(&*player);
        let costs = player.costs(end);
        let [work] = &costs.works[..] else { panic!("{costs:?}") };
        assert_eq!((work.name.as_str(), work.messages, work.writes.forced), ("T1", 1, 1));
        assert!(work.locked_us > 0);
        assert_eq!(player.picture(end).nodes[CLIENT.index()].locks[0].key, "x");
        assert_eq!(player.properties(end, Lang::En)[0].blocked[0].block.state, "stuck");
    }
}

#[test]
fn overridden_client_methods_are_shown() {
    for player in players(false) {
        assert_eq!((player.clients(), player.manner()), (Clients::Nodes, Some(SCHEME)));
        let [write] = &player.lanes().operations[..] else { panic!("{:?}", player.lanes()) };
        assert_eq!((write.client, write.access), (CLIENT, WRITE));
        assert!(matches!(write.end, OperationEnd::Answered(_)));
        let acts: Vec<_> =
            (0..player.event_count()).flat_map(|at| player.client_acts(at)).collect();
        assert!(matches!(
            acts[..],
            [
                ClientAct::Asked(Operation { f: "echo", .. }),
                ClientAct::Answered(Completion { outcome: Outcome::Unknown, .. })
            ]
        ));
    }
    for player in players(true) {
        let steps: Vec<_> = player.lanes().steps.iter().map(|timed| &timed.step).collect();
        assert_eq!(steps, [&RequestStep::GaveUp { key: "x".into() }]);
    }
}

#[test]
fn overridden_log_methods_are_shown() {
    for player in players(false) {
        assert_eq!(player.logs(end(&*player)).expect("logs").committed, 3);
        assert_eq!(player.commitment(3).map(|(_, origin)| origin), Some(Origin::Server));
        assert_eq!(player.log_message(1), Some(LogMessage::OfTerm(2)));
    }
}

#[test]
fn overridden_ring_methods_are_shown() {
    for player in players(false) {
        let end = end(&*player);
        assert_eq!(player.ring(None, end).as_deref(), Some(&some_ring()));
        assert_eq!(player.ring_key("x", None, end).expect("a path").position, 15);
        assert!(player.comparison(None, end).is_some());
        let moments = (0..end.applied).map(|applied| Moment { applied, time: Time::ZERO });
        let transfers = moments.flat_map(|at| player.transfers(at));
        let carried: Vec<_> = transfers.map(|transfer| (transfer.arc, transfer.keys)).collect();
        assert_eq!(carried, [((10, 20), 1), ((10, 20), 2)]);
    }
}

#[test]
#[expect(deprecated)]
fn calls_reach_the_optional_views() {
    let two_phase = TwoPhase::from_params(&Params::default()).expect("defaults");
    let id = Id { coordinator: 0, start: 1, number: 1 };
    let ack = two_phase::Message::Ack(id);
    assert_eq!(two_phase.work(Attribution::Message(&ack)), Some(id.to_string()));
    assert_eq!(two_phase.clients(), Clients::Transactors);
    assert_eq!(DynProtocol::new(two_phase).clients(), Clients::Transactors);

    let raft = Raft::from_params(&Params::default()).expect("defaults");
    assert_eq!(raft.log_message(&raft::Message::TimeoutNow { term: 4 }), LogMessage::OfTerm(4));
    let client = raft.on_start(CLIENT, &Default::default(), &mut Effects::new(0));
    assert_eq!(raft.session(&client), Some(&Session::default()));
    assert_eq!(raft.sessions(&client, false), [&Session::default()]);

    let run =
        Run::new(registry::setup::<HashRing>(&open("ring?until=1")).expect("a ring")).finish();
    assert_eq!(run.setup().protocol.ring(run.latest().world(), None), Some(some_ring()));
}

/// This used to take a call of `print_whole_values`.
#[test]
fn erased_values_of_any_protocol_are_exported_with_their_types() {
    let [typed, erased] = players(false).map(|player| Format::Itf.write(&*player, 0..u32::MAX));
    assert!(typed.contains(r#""memory":{"type":"Session""#), "{typed}");
    assert_eq!(typed, erased);
}
