//! The interface of a protocol. A protocol is a set of pure event handlers, called reactions, for
//! messages, timers and requests. A reaction does no I/O: it returns effects, such as sending a
//! message, setting a timer or writing to disk, and the simulator carries them out.

use std::fmt::{Debug, Display};
use std::hash::Hash;

use crate::assumptions::Assumptions;
use crate::params::{ParamError, ParamSpec, Params};
use crate::request_text::RequestText;
use crate::script_hooks::ScriptHooks;
use crate::time::Span;
use crate::world_view::WorldView;

pub use crate::node_id::NodeId;

/// The bounds on every type that is part of a simulated state. Such values can be compared and
/// hashed, so that the model checker recognises a state that it has already visited.
pub trait StateValue: Clone + Debug + Eq + Ord + Hash + 'static {}

impl<T: Clone + Debug + Eq + Ord + Hash + 'static> StateValue for T {}

/// A node's state as rows of text for display. Each row has a label, which is not translated, and a
/// value.
pub type StateRows = Vec<(&'static str, String)>;

/// A distributed protocol, defined by its event handlers (reactions) and the properties to check.
/// The value of `Self` is its configuration, including any rules that are broken on purpose, and
/// never changes during a run. The [crate documentation](crate) has a small protocol to copy.
///
/// Reactions are pure functions, which a test can call. Here `Relay` is a protocol whose second
/// node replies to the client with the number that it receives:
///
/// ```
/// # include!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/doc/relay.rs"));
/// # fn main() {
/// let mut fx = Effects::new(0);
/// Relay.on_message(NodeId(1), &mut (), NodeId(0), &7, &mut fx);
/// assert_eq!(fx.take(), [Effect::Reply(7)]);
/// # }
/// ```
pub trait Protocol: StateValue {
    /// What nodes send to each other.
    type Message: StateValue + Display;
    /// Identifies a timer. A node has at most one running timer for each value.
    type Timer: StateValue + Display;
    /// One option of a nondeterministic choice, such as a vote of yes or no. See
    /// [`Effects::choose`].
    type Choice: StateValue + Display;
    /// What a client asks of a node.
    type Request: StateValue + Display;
    /// What a node replies to a client.
    type Response: StateValue + Display;
    /// An annotation that a reaction attaches to its event, with [`Effects::note`] or
    /// [`Effects::explain`].
    type Note: StateValue + Display;
    /// The record on disk, which survives a crash. The default is an empty disk.
    type Durable: StateValue + Default;
    /// The memory of a node, which a crash loses.
    type State: StateValue;
    /// The state of the observer, which sees all nodes and checks the properties. It holds the
    /// history variables of properties that depend on the past.
    type Observer: StateValue + Default;
    /// A fact that the observer reports, such as that a value was chosen or an invariant violated.
    type Finding: StateValue + Display;

    /// Returns whether reactions use [`Effects::clock_us`]. Only then are clock readings a part of
    /// the simulated state.
    fn reads_clock(&self) -> bool {
        false
    }
    /// Returns what the protocol assumes about its network and clocks.
    fn assumptions(&self) -> Assumptions {
        Assumptions::default()
    }
    /// Returns the liveness timeout in µs. A run counts as stalled if its goal stays possible but
    /// unreached for longer than this.
    fn stall_timeout_us(&self) -> u64;

    /// Parses a request to `node` as links and scenario files spell it, or says why it is invalid.
    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Self::Request, String>;

    /// Returns the number of nodes. Their ids count from 0.
    fn nodes(&self) -> u16;
    /// Returns the node's name as users see it, such as `P1`. It has letters and digits only.
    fn name(&self, node: NodeId) -> String;

    /// Returns groups of nodes that differ only by their names, for the model checker's symmetry
    /// reduction. If a reaction turns out to tell such nodes apart, the model checker stops using
    /// groups, beginning with the last.
    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        Vec::new()
    }

    /// Returns a node's initial volatile state, given what is on its disk. It is called at the
    /// first start and at every restart after a crash.
    fn on_start(&self, me: NodeId, disk: &Self::Durable, fx: &mut Effects<Self>) -> Self::State;
    /// Returns the disk with which a node restarts after it has lost the disk `lost`: an empty one
    /// by default. A protocol that derives unique ids from a counter on disk should keep that
    /// counter, to model a fresh id from another source, such as a clock or a UUID.
    fn replacement_disk(&self, _me: NodeId, _lost: &Self::Durable) -> Self::Durable {
        Self::Durable::default()
    }
    /// Reacts to a message from the node `from`.
    fn on_message(
        &self,
        me: NodeId,
        state: &mut Self::State,
        from: NodeId,
        message: &Self::Message,
        fx: &mut Effects<Self>,
    );
    /// Reacts to a timer that has fired.
    fn on_timer(
        &self,
        me: NodeId,
        state: &mut Self::State,
        timer: &Self::Timer,
        fx: &mut Effects<Self>,
    );
    /// Reacts to a client's request.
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

    /// Returns the messages that a Byzantine `from` might send in place of this one, for
    /// [`Fault::Lie`](crate::Fault::Lie). Links refer to them by position, so keep their order.
    fn lies(&self, _from: NodeId, _to: NodeId, _message: &Self::Message) -> Vec<Self::Message> {
        Vec::new()
    }
    /// Returns whether the node may be made Byzantine, by a twin or a lie. Clients may not, because
    /// properties are about what they see: the model checker skips them, and nothing is checked
    /// once one has a twin.
    fn may_be_byzantine(&self, _node: NodeId) -> bool {
        true
    }
    /// Returns the properties that are still checked once a node is Byzantine. The observer must
    /// judge these by honest nodes alone ([`WorldView::is_byzantine`]). Violations of all other
    /// properties are discarded from then on, and so are stalls unless one of these is about
    /// liveness.
    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        Vec::new()
    }

    /// Returns the number of places, such as bits or log entries, that
    /// [`Fault::Rot`](crate::Fault::Rot) can damage now. `state` is `None` while the node is down.
    fn rot_places(&self, _me: NodeId, _disk: &Self::Durable, _state: Option<&Self::State>) -> u32 {
        0
    }
    /// Applies bit rot to one of the node's [places](Protocol::rot_places), counted from 0. A
    /// running node replaces its whole record with each write, so the damage lasts only if it is
    /// applied to `state` too. Writes in progress are damaged by further calls without a state.
    fn rot(
        &self,
        _me: NodeId,
        _place: u32,
        _disk: &mut Self::Durable,
        _state: Option<&mut Self::State>,
    ) {
    }

    /// Describes a node's volatile state for display. The rows may be empty.
    fn memory(&self, me: NodeId, state: &Self::State) -> StateRows;
    /// Describes a node's durable state for display. The rows may be empty.
    fn disk(&self, me: NodeId, disk: &Self::Durable) -> StateRows;

    /// Checks the safety properties after each step of every run, and appends what it finds to
    /// `found`. `seen` is the observer's memory of earlier steps.
    fn observe(
        &self,
        seen: &mut Self::Observer,
        world: &dyn WorldView<Self>,
        found: &mut Vec<Observation<Self::Finding>>,
    );
    /// Returns the status of the liveness goal.
    fn goal(&self, seen: &Self::Observer, world: &dyn WorldView<Self>) -> Goal;

    /// Returns `None` unless the protocol is written in Splitbrain's script language.
    #[doc(hidden)]
    fn hooks(&self) -> Option<&dyn ScriptHooks<Self>> {
        None
    }
}

/// A protocol that can be built from named parameters, such as those in a URL or a scenario file.
pub trait Configured: Protocol {
    /// The parameters that the protocol has.
    const PARAMS: &'static [ParamSpec];

    /// Builds the protocol, or says why the parameters do not fit together.
    fn from_params(params: &Params) -> Result<Self, ParamError>;
}

/// A type without values, for an associated type that a protocol does not use:
/// `type Choice = Never;`
pub type Never = !;

/// A named safety or liveness property, which the protocol's observer checks. Protocols declare
/// each as a constant: `const AGREEMENT: Property = Property::safety("Agreement");`
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Property {
    /// The English name, which identifies the property in tests, in challenges and on the command
    /// line.
    pub name: &'static str,
    /// Whether this is a safety or a liveness property.
    pub kind: PropertyKind,
}

/// The two classes of properties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PropertyKind {
    /// Something bad never happens. The observer reports a violation.
    Safety,
    /// Something good eventually happens. [`Protocol::goal`] reports its status.
    Liveness,
}

impl Property {
    /// Declares a safety property.
    pub const fn safety(name: &'static str) -> Property {
        Property { name, kind: PropertyKind::Safety }
    }

    /// Declares a liveness property.
    pub const fn liveness(name: &'static str) -> Property {
        Property { name, kind: PropertyKind::Liveness }
    }
}

/// What the simulator does with an [`Observation`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ObservationKind {
    /// It is recorded with the properties that it bears on or violates.
    Finding,
    /// It is only for readers, and in no output for programs.
    Explanation,
    /// It is recorded, and says that a goal which must eventually stay true has turned false again.
    GoalLost,
}

/// A finding of the observer, with the property that it violates or the properties that it is
/// evidence for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observation<F> {
    /// What was found.
    pub finding: F,
    /// The properties for which the finding is evidence.
    pub bears_on: &'static [Property],
    /// The property that the finding violates, if any.
    pub violates: Option<Property>,
    /// What the simulator does with it.
    pub kind: ObservationKind,
}

impl<F> Observation<F> {
    /// Reports a finding that violates `property`.
    pub fn violation(finding: F, property: Property) -> Observation<F> {
        Observation { violates: Some(property), ..Observation::evidence(finding, &[]) }
    }

    /// Reports a finding that violates nothing but helps to explain these properties.
    pub fn evidence(finding: F, bears_on: &'static [Property]) -> Observation<F> {
        Observation { finding, bears_on, violates: None, kind: ObservationKind::Finding }
    }

    /// Reports a finding that is only for readers, such as a deadlock. Like
    /// [`Effects::explain`], it is in no output for programs.
    pub fn explanation(finding: F) -> Observation<F> {
        Observation { kind: ObservationKind::Explanation, ..Observation::evidence(finding, &[]) }
    }

    /// Reports that a script's goal, which must eventually stay true, has turned false again.
    #[doc(hidden)]
    pub fn goal_lost(finding: F) -> Observation<F> {
        Observation { kind: ObservationKind::GoalLost, ..Observation::evidence(finding, &[]) }
    }
}

/// The status of the liveness goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Goal {
    /// No client has requested anything yet.
    Idle,
    /// The goal is reached.
    Reached,
    /// The goal is not reached, although enough nodes are up and connected. A run that stays here
    /// for longer than [`Protocol::stall_timeout_us`] has stalled.
    Possible,
    /// Faults rule out progress for now, so waiting does not count as a stall.
    Impossible,
}

/// Something that a reaction asks the simulator to do. The effects of one reaction take place in
/// order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Effect<P: Protocol> {
    /// Sends a message.
    Send {
        /// The receiver.
        to: NodeId,
        /// The content.
        message: P::Message,
    },
    /// Starts the timer, or restarts it if it is running.
    SetTimer {
        /// The timer.
        timer: P::Timer,
        /// The range from which its duration is drawn.
        span: Span,
    },
    /// Stops the timer if it is running.
    CancelTimer {
        /// The timer.
        timer: P::Timer,
    },
    /// A forced write of the whole record. The node and all later effects wait until the record is
    /// on disk.
    Persist(P::Durable),
    /// A lazy write: nothing waits for it, and a crash may lose it.
    Write(P::Durable),
    /// A nondeterministic choice: the scheduler picks one option at random, and the explorer tries
    /// each. [`Protocol::on_choice`] is called with it.
    Choose(Vec<P::Choice>),
    /// Replies to the client.
    Reply(P::Response),
    /// Annotates the event in the trace.
    Note(P::Note),
}

/// Collects the effects of one reaction. Variables of this type are named `fx`.
///
/// Effects take place in order. Those after a forced write wait until it is on disk:
///
/// ```
/// # include!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/doc/relay.rs"));
/// # fn main() {
/// let mut fx: Effects<Relay> = Effects::new(0);
/// fx.write_forced(7);
/// fx.send(NodeId(1), 7);
/// assert_eq!(fx.take(), [Effect::Persist(7), Effect::Send { to: NodeId(1), message: 7 }]);
/// # }
/// ```
#[derive(Debug)]
pub struct Effects<P: Protocol> {
    clock_us: u64,
    list: Vec<Effect<P>>,
    /// What [`Effects::explain`] has recorded.
    #[doc(hidden)]
    pub explanations: Vec<Explanation<P::Note>>,
}

/// A note that is only for readers.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Explanation<N> {
    pub note: N,
    /// The number of forced writes that it waits for, as the effects after them do.
    pub forced_writes: usize,
}

impl<P: Protocol> Effects<P> {
    /// Creates an empty list of effects for a reaction during which the node's clock reads
    /// `clock_us`.
    pub fn new(clock_us: u64) -> Effects<P> {
        Effects { clock_us, list: Vec::new(), explanations: Vec::new() }
    }

    /// Returns the reading of the node's clock in µs. A protocol that calls this must return `true`
    /// from [`Protocol::reads_clock`].
    pub fn clock_us(&self) -> u64 {
        self.clock_us
    }

    /// Sends a message to the node `to`.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.list.push(Effect::Send { to, message });
    }

    /// Starts the timer, or restarts it if it is running.
    pub fn set_timer(&mut self, timer: P::Timer, span: Span) {
        self.list.push(Effect::SetTimer { timer, span });
    }

    /// Stops the timer if it is running.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.list.push(Effect::CancelTimer { timer });
    }

    /// Replaces the durable state. The node and all later effects wait until it is on disk.
    pub fn write_forced(&mut self, record: P::Durable) {
        self.list.push(Effect::Persist(record));
    }

    /// Replaces the durable state in the background. A crash may lose the write.
    pub fn write_lazy(&mut self, record: P::Durable) {
        self.list.push(Effect::Write(record));
    }

    /// Appends `write`, if there is one, and moves all `Send` effects to the end of the list.
    /// Called at the end of a reaction with a forced write, it makes the node persist its state
    /// before any of the reaction's messages leave.
    pub fn write_before_sending(&mut self, write: Option<Effect<P>>) {
        self.list.extend(write);

        // Each other effect moves in front of the messages, so both kinds keep their order.
        let mut first_message = 0;
        for position in 0..self.list.len() {
            if !matches!(self.list[position], Effect::Send { .. }) {
                self.list[first_message..=position].rotate_right(1);
                first_message += 1;
            }
        }
    }

    /// Offers a nondeterministic choice; see [`Effect::Choose`].
    pub fn choose(&mut self, choices: Vec<P::Choice>) {
        self.list.push(Effect::Choose(choices));
    }

    /// Replies to the client.
    pub fn reply(&mut self, response: P::Response) {
        self.list.push(Effect::Reply(response));
    }

    /// Annotates the event in the trace.
    pub fn note(&mut self, note: P::Note) {
        self.list.push(Effect::Note(note));
    }

    /// Tells readers why the reaction takes this branch, such as why it ignores a message. Unlike a
    /// note, an explanation is no effect: it is outside the run's hash, the model checker's states
    /// and all output for programs, so adding one changes no run.
    pub fn explain(&mut self, note: P::Note) {
        let forced_writes = self.list.iter().filter(|it| matches!(it, Effect::Persist(_))).count();
        self.explanations.push(Explanation { note, forced_writes });
    }

    /// Appends any effect.
    pub fn push(&mut self, effect: Effect<P>) {
        self.list.push(effect);
    }

    /// Consumes the list and returns its effects in order.
    pub fn take(self) -> Vec<Effect<P>> {
        self.list
    }
}
