//! A protocol of one's own: a script, written in the language of `splitbrain_script`. Its text is
//! a parameter, so that links, files, comparisons and searches work as for every protocol.
//!
//! The properties are those of the script and one more: **the script runs**. It breaks when a
//! reaction or a property goes wrong, for instance by a division by zero or by too many steps. The
//! node then does nothing more until it restarts, and the run goes on, but no property passes.
//!
//! # Bounded work
//!
//! The interpreter bounds one reaction. Three more mechanisms keep a hostile script from freezing
//! the page:
//!
//! - `splitbrain_sim::recording::load` takes snapshots by steps, which bounds the cost of a seek.
//! - Showing an event runs the script again. Code that looks at many events therefore takes an
//!   `Allowance` of steps, and stops or goes on in the next frame when that is spent.
//! - The page divides the rest by the clock. It simulates, narrates and draws in separate tasks
//!   (`shell/store/tasks.rs`), and draws a few views in each frame (`shell/store/draw_queue.rs`).
//!   A view that a script can make large must go through `ui.draw_queue`.
//!
//! # Caveats
//!
//! - A record on disk is written as a whole: a forced write also writes what is lazy, unless the
//!   script says `writes reordered`.
//! - A node's answers count for properties when the node waits for no disk.
//! - A node with `on read` or `on write` is a client of a register that does one thing after
//!   another. What it is asked for meanwhile waits its turn, and is lost in a crash.
//! - A run ends early with too many messages in flight, or when its recording is full; see
//!   `splitbrain_sim::recording::load`.

mod backlog;
mod client;
mod formulas;
mod goals;
mod history;
mod hooks;
mod judgement;
mod meter;
mod names;
mod observer;
pub mod program;
mod sizes;
pub mod stories;
mod values;
pub mod view;
mod wording;

use std::sync::Arc;

use splitbrain_judge::operation::Action;
use splitbrain_script::interpreter::{
    self, Circumstances, Effect, Outcome, REACTION_STEPS_MAX, Ran, Trigger,
};
use splitbrain_script::program::WRITTEN_MAX;
use splitbrain_script::requests;
use splitbrain_script::tagged::Tagged;
use splitbrain_script::value::{Node, Value};
use splitbrain_sim::assumptions::{Assumptions, CUTS, CUTS_LAST, ME, ME_LOCAL};
use splitbrain_sim::fixed_choices::FixedChoices;
use splitbrain_sim::params::{ParamError, ParamKind, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, NodeId, Observation, Property, PropertyKind, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::script_hooks::ScriptHooks;
use splitbrain_sim::time::Span;
use splitbrain_sim::world_view::WorldView;

use crate::own::backlog::Backlog;
use crate::own::client::Client;
use crate::own::meter::Meter;
pub use crate::own::observer::{Finding, Memory, SCRIPT_RUNS};
use crate::own::observer::{GOAL_BIT, bit};
use crate::own::program::NamedProgram;
pub use crate::own::values::{Choice, Label, Message, Note, State, Timer};

/// The script that the protocol's bare id stands for.
pub const PLAIN: &str = include_str!("scripts/plain.sb");
/// The key of the parameter that holds the script.
pub const TEXT: &str = "text";
/// A goal has stalled when it takes this much longer than the whole run of its script.
const STALL_MARGIN_MS: u64 = 100;
/// An event, and each of its effects, takes the simulator about as long as so many steps.
const EVENT_STEPS: u32 = 80;

/// How a reaction ended.
#[derive(Default)]
struct ReactionEnd {
    /// A choice is open, after which the reaction goes on.
    is_open: bool,
    /// The node waits for its disk.
    writes: bool,
}

/// A protocol that was written as a script.
#[derive(Clone, Debug)]
pub struct OwnProtocol {
    pub program: Arc<NamedProgram>,
    choices: FixedChoices,
    /// A cut link does not excuse the goal.
    cuts_last: bool,
    has_local_messages: bool,
    meter: Arc<Meter>,
}

impl Configured for OwnProtocol {
    const PARAMS: &'static [ParamSpec] = &[
        ParamSpec { key: TEXT, kind: ParamKind::Text, default: PLAIN, is_rule: false },
        FixedChoices::PARAM,
        CUTS,
        ME,
    ];

    fn from_params(params: &Params) -> Result<OwnProtocol, ParamError> {
        let program = program::read_parameter(params.get(&Self::PARAMS[0]))?;
        let choices = FixedChoices::from_params(params)?;
        let cuts_last =
            params.get(&CUTS) == CUTS_LAST || program.script.assumptions.heals.is_some();
        let has_local_messages = params.get(&ME) == ME_LOCAL;
        Ok(OwnProtocol { program, choices, cuts_last, has_local_messages, meter: Arc::default() })
    }
}

impl OwnProtocol {
    fn node(&self, id: NodeId) -> Node {
        self.program.script.node(id.0)
    }

    /// The parameters, and what tells a script from its [examples](NamedProgram::examples).
    fn identity(&self) -> (&str, &FixedChoices, [bool; 2], usize) {
        (
            &self.program.script.text,
            &self.choices,
            [self.cuts_last, self.has_local_messages],
            self.program.script.examples.len(),
        )
    }

    fn react(
        &self,
        me: NodeId,
        state: &mut State,
        trigger: Option<Trigger>,
        fx: &mut Effects<Self>,
    ) {
        if state.stopped.is_some() {
            return;
        }
        if !self.keeps_backlog(me) {
            state.forget_observed();
            self.run_handlers(me, state, trigger, REACTION_STEPS_MAX, fx);
            return;
        }
        let backlog = match trigger {
            Some(Trigger::Start { disk }) => Backlog::on_disk(&self.program.script, me, disk),
            _ => state.backlog().clone(),
        };
        self.react_with_backlog(me, state, (trigger, backlog), fx);
    }

    /// Lets a node react, and returns the steps that this took. A client without an open operation
    /// then begins the next one that it was asked for, and there may be nothing else to react to.
    fn run_handlers(
        &self,
        me: NodeId,
        state: &mut State,
        trigger: Option<Trigger>,
        steps_max: u32,
        fx: &mut Effects<Self>,
    ) -> u32 {
        if state.stopped.is_some() {
            return 0;
        }
        // The operations that a client goes on with share the steps of the reaction.
        let steps_max = steps_max.min(match trigger {
            Some(Trigger::Start { .. }) => interpreter::start_steps_max(&self.program.script),
            _ => REACTION_STEPS_MAX,
        });
        let steps_left = &mut { steps_max };
        let mut end = match trigger {
            Some(trigger) => self.run(me, state, trigger, steps_left, fx),
            None => ReactionEnd::default(),
        };
        while !end.is_open && state.stopped.is_none() {
            let next = state.client.as_mut().and_then(Client::begin_next);
            let then = match next {
                None => break,
                Some(Action::Read(_)) => self.run(me, state, Trigger::Read, steps_left, fx),
                Some(action) => {
                    let value = action.result().map_or(Value::None, Value::Number);
                    self.run(me, state, Trigger::Write(&value), steps_left, fx)
                }
            };
            end = ReactionEnd { is_open: then.is_open, writes: end.writes || then.writes };
        }
        if let Some(client) = &mut state.client {
            client.react_ended(end.writes);
        }
        steps_max - *steps_left
    }

    /// Runs a reaction of the script and passes its effects on.
    fn run(
        &self,
        me: NodeId,
        state: &mut State,
        trigger: Trigger,
        steps_left: &mut u32,
        fx: &mut Effects<Self>,
    ) -> ReactionEnd {
        let circumstances = Circumstances {
            clock_ms: (fx.clock_us() / 1_000) as i64 + self.program.script.skew_ms(me.0),
            is_reading: state.client.as_ref().is_some_and(Client::is_reading),
            is_traced: self.meter.is_tracing(),
        };
        let (script, variables) = (&self.program.script, &mut state.variables);
        let (node, steps_before) = (self.node(me), *steps_left);
        let coverage = self.meter.coverage();

        let Outcome { effects, error, ran } = interpreter::react_with_coverage(
            script,
            node,
            variables,
            trigger,
            circumstances,
            steps_left,
            coverage.as_deref(),
        );
        let steps = steps_before - *steps_left + variables.len() as u32;
        self.meter.count(steps + EVENT_STEPS * (1 + effects.len() as u32), ran);

        let end = ReactionEnd {
            is_open: effects.iter().any(|effect| matches!(effect, Effect::Choose(_))),
            writes: effects.iter().any(|effect| matches!(effect, Effect::Force(_))),
        };
        for effect in effects {
            self.pass_on(me, effect, state, fx);
        }

        if let Some(error) = error {
            let error = Arc::new(error);
            fx.note(Note::Stops(error.clone()));
            state.stopped = Some(error);
        }
        end
    }

    fn pass_on(&self, me: NodeId, effect: Effect, state: &mut State, fx: &mut Effects<Self>) {
        match effect {
            Effect::Send { to, message: kind, values } => {
                if to.id == me.0 {
                    self.meter.note_message_to_itself();
                }
                let name = self.program.message(kind);
                fx.send(NodeId(to.id), Message { kind, name, values });
            }
            Effect::Start { timer, min_ms, max_ms } => {
                let span = Span::between(min_ms * 1_000, max_ms * 1_000);
                fx.set_timer(self.timer(me, timer), span);
            }
            Effect::Stop { timer } => fx.cancel_timer(self.timer(me, timer)),
            Effect::Force(record) => fx.write_forced(record),
            Effect::Write(record) => fx.write_lazy(record),
            Effect::Answer(value) => {
                if self.program.script.reads_answers {
                    state.answers.push(value.clone());
                }
                if let Some(client) = &mut state.client {
                    client.answer(&value);
                }
                fx.reply(value);
            }
            Effect::Note(value) if Tagged::of(&value).is_some_and(|tagged| tagged.is_record()) => {
                if !self.program.levels.is_empty() {
                    state.answers.push(value);
                }
            }
            Effect::Note(value) => fx.note(Note::Said(value)),
            Effect::Choose(choices) => {
                let named = |open: interpreter::OpenChoice| Choice {
                    name: self.program.branch(open.branch),
                    open,
                };
                fx.choose(choices.into_iter().map(named).collect());
            }
        }
    }

    /// Whether a set of the observer has the property's bit.
    fn is_among(&self, property: Property, bits: u64) -> bool {
        if bits == 0 || property.kind == PropertyKind::Liveness {
            return bits & GOAL_BIT != 0;
        }
        let index = self.program.properties.iter().position(|(known, _)| *known == property);
        index.is_some_and(|index| bits & bit(index) != 0)
    }

    fn timer(&self, me: NodeId, index: u16) -> Timer {
        Timer { index, name: self.program.timer(me.0, index) }
    }

    /// The parts of the script that run while `react` lets a node react.
    pub fn trace(&self, react: &mut dyn FnMut()) -> Vec<Ran> {
        self.meter.trace(react)
    }
}

impl Protocol for OwnProtocol {
    type Message = Message;
    type Timer = Timer;
    type Choice = Choice;
    type Request = Value;
    type Response = Value;
    type Note = Note;
    /// The variables that are kept on disk, in their order; empty before the first write.
    type Durable = Vec<Value>;
    type State = State;
    type Observer = Memory;
    type Finding = Finding;

    fn reads_clock(&self) -> bool {
        self.program.script.reads_clock
    }

    fn assumptions(&self) -> Assumptions {
        let assumed = self.program.script.assumptions;
        Assumptions {
            untimed: assumed.untimed,
            delay: assumed.delay_ms.map(|(min, max)| Span::between(min * 1_000, max * 1_000)),
            drift_permille: assumed.drift_permille,
            connections: assumed.ordered && !assumed.reliable,
        }
    }

    fn stall_timeout_us(&self) -> u64 {
        (self.program.run_ms + STALL_MARGIN_MS) * 1_000
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Value, String> {
        if usize::from(node.0) >= self.program.script.nodes.len() {
            return Err(String::from("there is no such node"));
        }
        let (role, text) = (self.program.script.role(node.0), word.as_str());
        if role.is_client() {
            let written = if role.can_write() { text.strip_prefix("write") } else { None };
            return match written.and_then(|value| value.parse::<i64>().ok()) {
                Some(value @ 1..=WRITTEN_MAX) => Ok(Value::text(&format!("write {value}"))),
                None if text == "read" && role.can_read() => Ok(Value::text(text)),
                _ => Err(format!("{} takes only requests such as read or write3", self.name(node))),
            };
        }
        if !requests::handlers(role).is_empty() {
            return requests::find(role, text).map(|_| Value::text(text)).ok_or_else(|| {
                let usage = requests::usage(role);
                format!("{} has no request \"{text}\"; it takes {usage}", self.name(node))
            });
        }
        if !self.program.script.takes_requests(node.0) {
            return Err(format!("{} has no \"on request\"", self.name(node)));
        }
        // A whole number is one in the script, too.
        let number = text.parse::<i64>().ok().filter(|number| number.to_string() == text);
        Ok(number.map_or_else(|| Value::text(text), Value::Number))
    }

    fn nodes(&self) -> u16 {
        self.program.script.nodes.len() as u16
    }

    fn name(&self, node: NodeId) -> String {
        self.node(node).to_string()
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        let groups = self.program.script.alike_nodes().into_iter();
        groups.map(|group| group.into_iter().map(NodeId).collect()).collect()
    }

    fn on_start(&self, me: NodeId, disk: &Vec<Value>, fx: &mut Effects<Self>) -> State {
        let client = self.program.script.role(me.0).is_client().then(Client::new);
        let mut state = State {
            variables: Vec::new(),
            backlog: None,
            answers: Vec::new(),
            stopped: None,
            client,
        };
        self.react(me, &mut state, Some(Trigger::Start { disk }), fx);
        // An error leaves variables out.
        let variables = self.program.script.role(me.0).variables.len();
        state.variables.resize(variables, Value::None);
        state
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Self>,
    ) {
        if !self.program.script.reacts_to(me.0, message.kind) {
            history::records::forget(&mut state.answers);
            fx.note(Note::Ignores);
            return;
        }
        let from = self.node(from);
        let trigger = Trigger::Message { kind: message.kind, values: &message.values, from };
        self.react(me, state, Some(trigger), fx);
    }

    fn on_timer(&self, me: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<Self>) {
        self.react(me, state, Some(Trigger::Timer(timer.index)), fx);
    }

    fn on_request(&self, me: NodeId, state: &mut State, request: &Value, fx: &mut Effects<Self>) {
        if let Some(client) = &mut state.client {
            if client.is_busy() {
                self.meter.note_queue(me);
            }
            client.add(request);
            return self.react(me, state, None, fx);
        }
        if !requests::handlers(self.program.script.role(me.0)).is_empty() {
            let mut backlog = state.backlog().clone();
            backlog.queued.push(request.clone());
            return self.react_with_backlog(me, state, (None, backlog), fx);
        }
        self.react(me, state, Some(Trigger::Request(request)), fx);
    }

    fn on_choice(&self, me: NodeId, state: &mut State, choice: &Choice, fx: &mut Effects<Self>) {
        self.react(me, state, Some(Trigger::Choice(&choice.open)), fx);
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        let mut rows = self.program.rows(me.0, false, &state.variables);
        rows.extend(state.client.iter().flat_map(Client::rows));
        let Backlog { open, queued, .. } = state.backlog().clone();
        let open = (open.len() > 1).then(|| Value::list(open.clone())).or(open.into_iter().next());
        rows.extend(open.map(|open| ("request", open.to_string())));
        rows.extend((!queued.is_empty()).then(|| ("queued", Value::list(queued).to_string())));
        if let Some(error) = &state.stopped {
            rows.push(("stopped", error.en.clone()));
        }
        rows
    }

    fn disk(&self, me: NodeId, disk: &Vec<Value>) -> StateRows {
        let variables = self.program.with_disk(me.0, None, disk);
        self.program.rows(me.0, true, &variables)
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        !self.program.script.role(node.0).is_client()
    }

    /// The observer itself skips a property whenever that reads the state of a Byzantine node.
    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        let own = self.program.properties.iter().map(|(property, _)| *property);
        own.chain(crate::register_clients::OF_HISTORIES).chain([observer::SCRIPT_RUNS]).collect()
    }

    fn observe(
        &self,
        seen: &mut Memory,
        world: &dyn WorldView<Self>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        let steps = observer::observe(self, seen, world, found);
        self.meter.count(steps, Vec::new());
    }

    fn goal(&self, seen: &Memory, world: &dyn WorldView<Self>) -> Goal {
        let (goal, steps) = goals::goal(self, seen, world);
        self.meter.count(steps, Vec::new());
        goal
    }

    fn hooks(&self) -> Option<&dyn ScriptHooks<Self>> {
        Some(self)
    }
}

/// Protocols are equal if their parameters are.
impl PartialEq for OwnProtocol {
    fn eq(&self, other: &OwnProtocol) -> bool {
        self.identity() == other.identity()
    }
}

impl Eq for OwnProtocol {}

impl PartialOrd for OwnProtocol {
    fn partial_cmp(&self, other: &OwnProtocol) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for OwnProtocol {
    fn cmp(&self, other: &OwnProtocol) -> std::cmp::Ordering {
        self.identity().cmp(&other.identity())
    }
}

impl std::hash::Hash for OwnProtocol {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.program.script.text.hash(state);
    }
}
