//! The interface of a protocol: pure reactions to messages, timers and requests. Time, randomness,
//! network, disk and choice are effects that a reaction returns.

use std::any::Any;
use std::fmt::{self, Debug, Display};
use std::hash::Hash;

use crate::params::{ParamError, ParamSpec, Params};
use crate::request_text::RequestText;
use crate::time::Span;
use crate::world_view::WorldView;

/// A process with its own state, disk and clock. Numbers begin at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u16);

impl NodeId {
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

/// A value that a world consists of. It can be compared and hashed, so that the explorer recognises
/// equal states.
pub trait StateValue: Clone + Debug + Eq + Ord + Hash + 'static {}

impl<T: Clone + Debug + Eq + Ord + Hash + 'static> StateValue for T {}

/// The rows of a state as text: label (in the protocol's own English) and value.
pub type StateRows = Vec<(&'static str, String)>;

/// A protocol. The value of `Self` is its configuration, including broken rules, and never changes
/// during a run. `examples/ping.rs` is a small one to copy.
///
/// Reactions are pure functions, which a test can call. Here a Paxos acceptor gives its promise:
///
/// ```
/// use splitbrain_protocols::paxos::{Ballot, Message, Paxos, Record};
/// use splitbrain_sim::params::Params;
/// use splitbrain_sim::protocol::{Configured, Effect, Effects, NodeId, Protocol};
///
/// let paxos = Paxos::from_params(&Params::default())?;
/// let (proposer, acceptor) = (NodeId(0), NodeId(2));
/// let ballot = Ballot { round: 1, proposer };
/// let mut fx = Effects::new(0);
/// let mut state = paxos.on_start(acceptor, &Record::default(), &mut fx);
/// paxos.on_message(acceptor, &mut state, proposer, &Message::Prepare(ballot), &mut fx);
///
/// let promise = Effect::Send { to: proposer, message: Message::Promise(ballot, None) };
/// assert_eq!(fx.take().last(), Some(&promise));
/// # Ok::<(), splitbrain_sim::params::ParamError>(())
/// ```
pub trait Protocol: StateValue {
    type Message: StateValue + Display;
    type Timer: StateValue + Display;
    /// An open decision that the scheduler takes at random, such as "yes or no".
    type Choice: StateValue + Display;
    type Request: StateValue + Display;
    type Response: StateValue + Display;
    /// A remark on an event, shown beside it.
    type Note: StateValue + Display;
    /// The record on disk, which survives a crash. The default is an empty disk.
    type Durable: StateValue + Default;
    /// The memory of a node, which a crash loses.
    type State: StateValue;
    /// The memory of the observer, for properties that depend on the past.
    type Observer: StateValue + Default;
    /// A conclusion of the observer.
    type Finding: StateValue + Display;

    /// Whether reactions use [`Effects::clock_us`]. Only then are clocks a part of the world.
    fn reads_clock(&self) -> bool {
        false
    }
    /// The time, in µs, for which the goal may be possible but not reached before the run counts as
    /// stalled.
    fn stall_timeout_us(&self) -> u64;

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Self::Request, String>;

    fn nodes(&self) -> u16;
    /// The name that users see, such as `P1`: letters and digits only.
    fn name(&self, node: NodeId) -> String;

    /// Groups of nodes that differ by nothing but their names. The explorer then visits one of all
    /// states that differ by an exchange of them, unless a reaction tells them apart.
    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        Vec::new()
    }

    /// Reacts to the first start and to every restart.
    fn on_start(&self, me: NodeId, disk: &Self::Durable, fx: &mut Effects<Self>) -> Self::State;
    fn on_message(
        &self,
        me: NodeId,
        state: &mut Self::State,
        from: NodeId,
        message: &Self::Message,
        fx: &mut Effects<Self>,
    );
    fn on_timer(
        &self,
        me: NodeId,
        state: &mut Self::State,
        timer: &Self::Timer,
        fx: &mut Effects<Self>,
    );
    fn on_request(
        &self,
        me: NodeId,
        state: &mut Self::State,
        request: &Self::Request,
        fx: &mut Effects<Self>,
    );
    /// Reacts to the option chosen after [`Effects::choose`]. Protocols whose `Choice` is [`Never`]
    /// leave this out.
    fn on_choice(
        &self,
        _me: NodeId,
        _state: &mut Self::State,
        _choice: &Self::Choice,
        _fx: &mut Effects<Self>,
    ) {
    }

    fn memory(&self, me: NodeId, state: &Self::State) -> StateRows;
    fn disk(&self, me: NodeId, disk: &Self::Durable) -> StateRows;

    /// Judges the world after each step of every run.
    fn observe(
        &self,
        seen: &mut Self::Observer,
        world: &dyn WorldView<Self>,
        found: &mut Vec<Observation<Self::Finding>>,
    );
    fn goal(&self, seen: &Self::Observer, world: &dyn WorldView<Self>) -> Goal;

    /// The steps that the protocol has taken so far, if it is a script. Nobody vouches for what a
    /// script costs, so that is counted. Protocols in Rust leave this and the next method out.
    fn steps_taken(&self) -> Option<u64> {
        None
    }
    /// The number of values in a script's state, record, message, note or any other of its types.
    fn values_in(&self, _part: &dyn Any) -> u32 {
        0
    }
}

/// A protocol that is made of parameters, as links and files name them.
pub trait Configured: Protocol {
    const PARAMS: &'static [ParamSpec];

    fn from_params(params: &Params) -> Result<Self, ParamError>;
}

/// A type without values, for what a protocol does not have: `type Choice = Never;`
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Never {}

impl Display for Never {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

/// A claim about the runs of a protocol, which its observer judges. Protocols declare each as a
/// constant: `const AGREEMENT: Property = Property::safety("Agreement");`
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Property {
    /// The name in English, by which tests, challenges and the command line know it.
    pub name: &'static str,
    pub kind: PropertyKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PropertyKind {
    /// Something bad never happens. The observer reports a violation.
    Safety,
    /// Something good happens in the end. [`Protocol::goal`] says how it stands.
    Liveness,
}

impl Property {
    pub const fn safety(name: &'static str) -> Property {
        Property { name, kind: PropertyKind::Safety }
    }

    pub const fn liveness(name: &'static str) -> Property {
        Property { name, kind: PropertyKind::Liveness }
    }
}

/// Something the observer found, and the properties it bears on.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observation<F> {
    pub finding: F,
    /// The properties that it is part of the evidence for.
    pub bears_on: &'static [Property],
    /// The property that it breaks.
    pub violates: Option<Property>,
}

impl<F> Observation<F> {
    /// The finding breaks the property.
    pub fn violation(finding: F, property: Property) -> Observation<F> {
        Observation { finding, bears_on: &[], violates: Some(property) }
    }

    /// The finding is worth telling, and breaks nothing.
    pub fn evidence(finding: F, bears_on: &'static [Property]) -> Observation<F> {
        Observation { finding, bears_on, violates: None }
    }
}

/// How the liveness goal stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Goal {
    /// Nobody has asked for it yet.
    Idle,
    Reached,
    /// Enough nodes are up and can reach each other.
    Possible,
    Impossible,
}

/// An effect of a reaction, in order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Effect<P: Protocol> {
    Send {
        to: NodeId,
        message: P::Message,
    },
    /// Starts the timer, or restarts it if it is running.
    SetTimer {
        timer: P::Timer,
        span: Span,
    },
    CancelTimer {
        timer: P::Timer,
    },
    /// A forced write of the whole record. The node and all later effects wait until the record is
    /// on disk.
    Persist(P::Durable),
    /// A lazy write: nothing waits for it, and a crash may lose it.
    Write(P::Durable),
    Choose(Vec<P::Choice>),
    Reply(P::Response),
    Note(P::Note),
}

/// Collects the effects of one reaction. Variables of this type are named `fx`.
///
/// Effects take place in order. What stands behind a forced write waits until it is on disk:
///
/// ```
/// use splitbrain_protocols::paxos::{Message, Paxos, Record};
/// use splitbrain_sim::protocol::{Effect, Effects, NodeId};
///
/// let mut fx: Effects<Paxos> = Effects::new(0);
/// fx.write_forced(Record { round: 1, ..Record::default() });
/// fx.send(NodeId(1), Message::Alive);
/// assert!(matches!(fx.take()[..], [Effect::Persist(_), Effect::Send { .. }]));
/// ```
#[derive(Debug)]
pub struct Effects<P: Protocol> {
    clock_us: u64,
    list: Vec<Effect<P>>,
}

impl<P: Protocol> Effects<P> {
    pub fn new(clock_us: u64) -> Effects<P> {
        Effects { clock_us, list: Vec::new() }
    }

    /// The reading of the node's clock, for protocols with [`Protocol::reads_clock`].
    pub fn clock_us(&self) -> u64 {
        self.clock_us
    }

    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.list.push(Effect::Send { to, message });
    }

    pub fn set_timer(&mut self, timer: P::Timer, span: Span) {
        self.list.push(Effect::SetTimer { timer, span });
    }

    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.list.push(Effect::CancelTimer { timer });
    }

    pub fn write_forced(&mut self, record: P::Durable) {
        self.list.push(Effect::Persist(record));
    }

    pub fn write_lazy(&mut self, record: P::Durable) {
        self.list.push(Effect::Write(record));
    }

    /// Ends a reaction with the write, if there is one, and then all its messages: they wait for a
    /// forced write, whenever they were sent.
    pub fn write_before_sending(&mut self, write: Option<Effect<P>>) {
        self.list.extend(write);
        let mut first_message = 0;
        for position in 0..self.list.len() {
            if !matches!(self.list[position], Effect::Send { .. }) {
                self.list[first_message..=position].rotate_right(1);
                first_message += 1;
            }
        }
    }

    pub fn choose(&mut self, choices: Vec<P::Choice>) {
        self.list.push(Effect::Choose(choices));
    }

    pub fn reply(&mut self, response: P::Response) {
        self.list.push(Effect::Reply(response));
    }

    pub fn note(&mut self, note: P::Note) {
        self.list.push(Effect::Note(note));
    }

    pub fn push(&mut self, effect: Effect<P>) {
        self.list.push(effect);
    }

    pub fn take(self) -> Vec<Effect<P>> {
        self.list
    }
}
