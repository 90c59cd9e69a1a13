//! SWIM (Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group
//! Membership Protocol", 2002) with Lifeguard (Dadgar, Phillips and Currey, "Lifeguard: Local
//! Health Awareness for More Accurate Failure Detection", 2018). The constants are the defaults of
//! HashiCorp's memberlist.
//!
//! Every node is to learn of every crash, at a cost per node that does not grow with the cluster.
//! Each node pings one member per period, and gossips what it finds on those pings and their acks.
//!
//! Rules:
//!
//! 1. If a ping is not acknowledged within half a period, the node asks three other members to
//!    ping the target for it (`relays`).
//! 2. A failed probe makes its target a suspect. It is declared dead only if it does not refute
//!    that within 4 · max(1, log₁₀ n) periods (`suspect`).
//! 3. An update overrides another if its incarnation is higher or, at the same incarnation, if its
//!    status is worse. Only a node itself raises its incarnation (`incarnation`).
//! 4. A node probes every member once per round, in random order (`order`).
//! 5. A message carries up to six updates, the least sent first. A node sends each update
//!    4 · ⌈log₁₀(n + 1)⌉ times (`repeats`).
//! 6. When a round reaches a dead member, the node tries to reconnect to it before it moves on.
//!    This is not in the paper (`rejoin`).
//! 7. A node that misses acks and nacks, or has to refute, stretches its own period up to eight
//!    times. A suspicion lasts six times as long, and shrinks to the usual length as two more
//!    members confirm it. A ping to a suspect tells it of the suspicion (`lifeguard`).
//!
//! The caveats are in `protocol.toml`.

mod gossip;
mod membership;
mod messages;
mod observer;
mod order;
mod probe;
pub mod stories;
mod timeouts;
pub mod view;

use litemap::LiteMap;
use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;
use splitbrain_sim::world_view::WorldView;

use self::gossip::GossipQueue;
use self::membership::Suspicion;
pub use self::membership::{Entry, Members, Status};
pub use self::messages::{Body, Census, ListMembers, Message, Note, Timer, Update};
use self::messages::{Name, listed};
pub use self::observer::{Finding, Observer, Spread};
use self::order::Round;
pub use self::order::Salt;
use self::probe::Probe;

use crate::view::phrases::{PhrasedState, Phrases};

/// No node is declared dead unless it has crashed. Enough delay violates this under any rules.
pub(crate) const ACCURATE: Property = Property::safety("Accurate");
/// A dead member comes back only with a higher incarnation.
pub(crate) const NO_RETURN: Property = Property::safety("No return");
/// Every running node declares every crashed node dead.
pub(crate) const COMPLETE: Property = Property::liveness("Complete");

/// The size of the cluster, its timing, and the rules in force.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Swim {
    count: u16,
    period_us: u64,
    /// The suspicion timeout after two confirmations, one, and none.
    suspicion_us: [u64; 3],
    /// Rule 1.
    relays: usize,
    /// Rule 2.
    suspects_first: bool,
    /// Rule 3.
    orders_updates: bool,
    /// Rule 4.
    probes_in_rounds: bool,
    /// Rule 5.
    repeats: u8,
    /// Rule 6.
    reconnects: bool,
    /// Rule 7.
    has_lifeguard: bool,
}

/// The memory of a node. Its size depends on the failures that the node knows of, not on `n`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    members: Members,
    suspicions: LiteMap<NodeId, Suspicion>,
    gossip: GossipQueue,
    round: Round,
    /// The number of the latest probe.
    seq: u32,
    /// The probe of this period, until it is acknowledged.
    probe: Option<Probe>,
    /// Lifeguard's local health multiplier: 0 while the node has no reason to doubt itself.
    health: u8,
}

/// One node while it reacts to an event.
struct Node<'a> {
    swim: &'a Swim,
    me: NodeId,
    state: &'a mut State,
    fx: &'a mut Effects<Swim>,
}

impl Configured for Swim {
    const PARAMS: &'static [ParamSpec] = &[
        ParamSpec::number("n", 3, 1_000, "8"),
        ParamSpec::number("period", 10, 60_000, "1000"),
        ParamSpec::number("suspicion", 1, 30, "4"),
        ParamSpec::rule("relays", &["3", "0", "1", "2", "4", "5"], "3"),
        ParamSpec::rule("suspect", &["on", "off"], "on"),
        ParamSpec::rule("incarnation", &["on", "off"], "on"),
        ParamSpec::rule("order", &["rounds", "random"], "rounds"),
        ParamSpec::rule("repeats", &["log", "1"], "log"),
        ParamSpec::rule("rejoin", &["on", "off"], "on"),
        ParamSpec::rule("lifeguard", &["on", "off"], "on"),
    ];

    fn from_params(params: &Params) -> Result<Swim, ParamError> {
        let values = params.values(Swim::PARAMS);
        let (count, period_ms) = (values.number("n") as u16, values.number("period").into());
        Ok(Swim {
            count,
            period_us: period_ms * 1_000,
            suspicion_us: timeouts::suspicion_us(count, period_ms, values.number("suspicion")),
            relays: values.number("relays") as usize,
            suspects_first: values.is("suspect", "on"),
            orders_updates: values.is("incarnation", "on"),
            probes_in_rounds: values.is("order", "rounds"),
            repeats: if values.is("repeats", "log") { gossip::repeats(count) } else { 1 },
            reconnects: values.is("rejoin", "on"),
            has_lifeguard: values.is("lifeguard", "on"),
        })
    }
}

impl Protocol for Swim {
    type Message = Message;
    type Timer = Timer;
    type Choice = Salt;
    type Request = ListMembers;
    type Response = Census;
    type Note = Note;
    /// The latest incarnation; `None` before the first start.
    type Durable = Option<u32>;
    type State = State;
    type Observer = Observer;
    type Finding = Finding;

    /// A refutation that was still spreading at the crash can start the detection over.
    fn stall_timeout_us(&self) -> u64 {
        2 * self.detection_bound_us()
    }

    fn parse_request(&self, _: NodeId, word: RequestText) -> Result<ListMembers, String> {
        match word.as_str() {
            "members" => Ok(ListMembers),
            _ => Err(String::from("the only request is \"members\"")),
        }
    }

    fn nodes(&self) -> u16 {
        self.count
    }

    fn name(&self, node: NodeId) -> String {
        Name(node).to_string()
    }

    fn on_start(&self, me: NodeId, disk: &Option<u32>, fx: &mut Effects<Swim>) -> State {
        let mut state = State::default();
        // Nodes are not synchronized: each begins its periods at a random phase.
        fx.set_timer(Timer::Period, Span::between(1, self.period_us));
        match disk {
            None => fx.write_forced(Some(0)),
            Some(last) => {
                Node { swim: self, me, state: &mut state, fx }.announce(last.saturating_add(1));
            }
        }
        state
    }

    /// The counter stands for an incarnation from another source, such as the wall clock.
    fn replacement_disk(&self, _: NodeId, lost: &Option<u32>) -> Option<u32> {
        *lost
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Swim>,
    ) {
        let mut node = Node { swim: self, me, state, fx };
        for update in &message.updates {
            node.hear(*update);
        }
        node.receive(from, message.body);
    }

    fn on_timer(&self, me: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<Swim>) {
        let mut node = Node { swim: self, me, state, fx };
        match *timer {
            Timer::Period => node.end_period(),
            Timer::Ack => node.ask_relays(),
            Timer::Nack { origin, seq } => node.send(origin, Body::Nack { seq }),
            Timer::Suspicion(member) => node.suspicion_timeout(member),
        }
    }

    fn on_choice(&self, me: NodeId, state: &mut State, salt: &Salt, fx: &mut Effects<Swim>) {
        state.round.salt = Some(*salt);
        Node { swim: self, me, state, fx }.begin_period();
    }

    fn on_request(&self, _: NodeId, state: &mut State, _: &ListMembers, fx: &mut Effects<Swim>) {
        let count = |status| state.members.with_status(status).count() as u16;
        let (suspect, dead) = (count(Status::Suspect), count(Status::Dead));
        fx.reply(Census { alive: self.count - suspect - dead, suspect, dead });
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn disk(&self, _: NodeId, disk: &Option<u32>) -> StateRows {
        disk.iter().map(|incarnation| ("incarnation", incarnation.to_string())).collect()
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        vec![ACCURATE, NO_RETURN]
    }

    fn observe(
        &self,
        seen: &mut Observer,
        world: &dyn WorldView<Swim>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(world, found);
    }

    fn goal(&self, seen: &Observer, _: &dyn WorldView<Swim>) -> Goal {
        seen.goal()
    }
}

impl PhrasedState for Swim {
    fn memory_in(&self, me: NodeId, state: &State, phrases: Phrases) -> StateRows {
        let with_status = |status| listed(state.members.with_status(status).map(Name));
        let multiplier = self.has_lifeguard.then(|| format!("×{}", state.health + 1));
        let rows = [
            ("incarnation", Some(state.members.get(me).incarnation.to_string())),
            ("suspects", with_status(Status::Suspect)),
            ("declared dead", with_status(Status::Dead)),
            ("probing", state.probe.as_ref().map(|probe| Name(probe.target).to_string())),
            ("gossip", listed(state.gossip.updates().map(|update| update.phrased(phrases)))),
            ("health multiplier", multiplier),
        ];
        rows.into_iter().filter_map(|(label, value)| Some((label, value?))).collect()
    }
}

impl State {
    /// What the node believes about the members, itself included.
    pub fn members(&self) -> &Members {
        &self.members
    }
}
