//! The interpreter: runs reactions, which return effects, and judges properties. Costs are counted
//! in steps and not in time, so that a limit is reached at the same place on every machine.
//!
//! The texts of its errors are in the hashes of stored runs. To reword one, leave them and add
//! `ScriptError::reworded`.

mod certainty;
mod costs;
mod disk;
mod evidence;
mod expressions;
pub mod formulas;
mod limits;
mod operators;
mod parts;
mod statements;
pub mod templates;

use splitbrain_base::lang::StaticText;

use crate::coverage::Coverage;
use crate::display::shortened;
use crate::error::{ScriptError, TextRange};
use crate::interpreter::disk::Unwritten;
use crate::program::{Body, Formula, On, Program, Storage};
use crate::requests;
use crate::value::{Node, TEXT_BYTES_MAX, Value};

/// The largest number of steps of a reaction.
pub const REACTION_STEPS_MAX: u32 = 10_000;
/// The largest number of steps for the starts of all nodes together.
const ALL_STARTS_STEPS_MAX: u32 = 60_000;
/// The largest number of steps for all constants together.
pub(crate) const CONSTANT_STEPS_MAX: u32 = 100_000;
/// The largest number of steps for a part of a node's picture.
const LOOK_STEPS_MAX: u32 = 1_000;
/// The largest number of steps for all properties together, after each event.
pub const PROPERTY_STEPS_MAX: u32 = 100_000;
/// How deep functions may call each other.
const CALLS_MAX: u32 = 32;
/// How deep expressions and blocks may stand in each other, across all calls.
const NESTING_STEPS_MAX: u32 = 200;
/// The number of values that a message can carry.
const MESSAGE_SIZE_MAX: u32 = 1_000;
/// The number of different parts that are kept of a traced reaction.
const RAN_MAX: usize = 200;

pub(crate) type Computed<T> = Result<T, ScriptError>;

/// What a reaction asks for, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Send {
        to: Node,
        message: u16,
        values: Vec<Value>,
    },
    /// Starts the timer with a duration in ms, from the least to the greatest.
    Start {
        timer: u16,
        min_ms: u64,
        max_ms: u64,
    },
    Stop {
        timer: u16,
    },
    /// Writes the record and waits until it is on disk.
    Force(Vec<Value>),
    /// Writes the record some time later.
    Write(Vec<Value>),
    Answer(Value),
    Note(Value),
    Choose(Vec<OpenChoice>),
}

/// One way in which a reaction can go on, with all that it knew when it came to the choice.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OpenChoice {
    pub branch: u16,
    pub locals: Vec<Value>,
    sender: Option<Node>,
    has_item: bool,
}

/// The hashes of released runs have just these fields. The branch implies the rest.
impl std::hash::Hash for OpenChoice {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        (self.branch, &self.locals, self.sender).hash(state);
    }
}

impl OpenChoice {
    /// The element, if the choice is that of a `choose`.
    pub fn item(&self) -> Option<&Value> {
        if self.has_item { self.locals.last() } else { None }
    }
}

/// What a node reacts to.
#[derive(Clone, Copy, Debug)]
pub enum Trigger<'a> {
    /// The first start, with an empty record, or a restart.
    Start {
        disk: &'a [Value],
    },
    Message {
        kind: u16,
        values: &'a [Value],
        from: Node,
    },
    Timer(u16),
    Request(&'a Value),
    /// A client of a register is asked to read it.
    Read,
    /// A client of a register is asked to write this.
    Write(&'a Value),
    Choice(&'a OpenChoice),
}

/// A part of the script that ran.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ran {
    pub range: TextRange,
    /// The value of a condition, or the new value of a variable, when it last ran.
    pub value: Option<Value>,
}

/// The circumstances in which a node reacts.
#[derive(Clone, Copy, Debug)]
pub struct Circumstances {
    pub clock_ms: i64,
    /// Whether the node is a client of a register and has a read to answer.
    pub is_reading: bool,
    pub is_traced: bool,
}

/// What came of a reaction.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// Those up to the error, if there was one.
    pub effects: Vec<Effect>,
    pub error: Option<ScriptError>,
    /// In the order in which they first ran; empty if the reaction was not traced.
    pub ran: Vec<Ran>,
}

/// The nodes as properties see them.
pub trait ClusterView {
    /// What a node has in a variable. Of one on disk it is what a restart would find.
    fn variable(&self, node: Node, variable: u16) -> Value;
    fn is_up(&self, node: Node) -> bool;
    /// The reading of a node's clock; `None` where no time passes.
    fn clock_ms(&self, node: Node) -> Option<i64>;
    /// The value of a `remember`.
    fn remembered(&self, index: u16) -> Value;
    /// What clients were told: a set of [node, answer].
    fn answers(&self) -> Value;
}

/// Runs the reaction of a node. `memory` has the node's variables, and is empty before the start.
/// Its steps are taken from `steps_left`.
pub fn react(
    program: &Program,
    me: Node,
    memory: &mut Vec<Value>,
    trigger: Trigger,
    circumstances: Circumstances,
    steps_left: &mut u32,
) -> Outcome {
    react_with_coverage(program, me, memory, trigger, circumstances, steps_left, None)
}

/// [`react`], which also marks what runs in `coverage`.
pub fn react_with_coverage(
    program: &Program,
    me: Node,
    memory: &mut Vec<Value>,
    trigger: Trigger,
    Circumstances { clock_ms, is_reading, is_traced }: Circumstances,
    steps_left: &mut u32,
    coverage: Option<&Coverage>,
) -> Outcome {
    let mut machine = Machine::new(program, memory, *steps_left);
    machine.coverage = coverage;
    (machine.me, machine.clock_ms, machine.is_reading) = (Some(me), clock_ms, is_reading);
    machine.ran = is_traced.then(Vec::new);
    let error = machine.react(trigger).err();
    *steps_left = machine.steps_left;
    Outcome { error, effects: machine.effects, ran: machine.ran.unwrap_or_default() }
}

/// The largest number of steps for the start of one node. All nodes start at once.
pub fn start_steps_max(program: &Program) -> u32 {
    (ALL_STARTS_STEPS_MAX / program.nodes.len().max(1) as u32).min(REACTION_STEPS_MAX)
}

/// The variables of a node before its first start; fewer if one of them goes wrong.
pub fn first_values(program: &Program, me: Node) -> Vec<Value> {
    let mut memory = Vec::new();
    let mut machine = Machine::new(program, &mut memory, start_steps_max(program));
    machine.me = Some(me);
    // The start of the node reports the error.
    let _ = machine.wake(&[]);
    memory
}

/// The value of an expression that is known before the run. Its steps are taken from `steps_left`.
pub fn constant(
    program: &Program,
    formula: &Formula,
    steps_left: &mut u32,
) -> Result<Value, ScriptError> {
    let mut memory = Vec::new();
    let mut machine = Machine::new(program, &mut memory, *steps_left);
    let value = machine.formula(formula);
    *steps_left = machine.steps_left;
    value
}

/// The value of a part of a node's picture, such as its badge.
pub fn look(
    program: &Program,
    me: Node,
    memory: &[Value],
    formula: &Formula,
) -> Result<Value, ScriptError> {
    look_with_steps(program, me, memory, formula).0
}

/// [`look`], and the steps that it took.
pub fn look_with_steps(
    program: &Program,
    me: Node,
    memory: &[Value],
    formula: &Formula,
) -> (Result<Value, ScriptError>, u32) {
    let mut memory = memory.to_vec();
    let mut machine = Machine::new(program, &mut memory, LOOK_STEPS_MAX);
    machine.me = Some(me);
    (machine.formula(formula), LOOK_STEPS_MAX - machine.steps_left)
}

/// The value of an expression that sees all nodes. Its steps are taken from `steps_left`.
pub fn judge(
    program: &Program,
    formula: &Formula,
    cluster: &dyn ClusterView,
    steps_left: &mut u32,
) -> Result<Value, ScriptError> {
    with_cluster(program, formula, cluster, steps_left, |machine| machine.eval(&formula.value))
}

/// Lets a machine that sees all nodes work on a formula.
pub(crate) fn with_cluster<T>(
    program: &Program,
    formula: &Formula,
    cluster: &dyn ClusterView,
    steps_left: &mut u32,
    work: impl FnOnce(&mut Machine) -> T,
) -> T {
    let mut memory = Vec::new();
    let mut machine = Machine::new(program, &mut memory, *steps_left);
    machine.cluster = Some(cluster);
    machine.locals = vec![Value::None; usize::from(formula.locals)];
    let result = work(&mut machine);
    *steps_left = machine.steps_left;
    result
}

/// Why a condition doesn't hold: the values that decide it, such as `Store.log = [2, 1]`. It is
/// empty if `steps_left` is not enough to find them.
pub fn evidence(
    program: &Program,
    formula: &Formula,
    cluster: &dyn ClusterView,
    steps_left: &mut u32,
) -> String {
    let facts = with_cluster(program, formula, cluster, steps_left, |machine| {
        machine.evidence(&formula.value, false)
    });
    let mut values = Vec::new();
    for value in facts.unwrap_or_default() {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    shortened(values.join(", "), TEXT_BYTES_MAX)
}

pub(crate) struct Machine<'a> {
    program: &'a Program,
    me: Option<Node>,
    sender: Option<Node>,
    clock_ms: i64,
    is_reading: bool,
    /// The variables of the node.
    memory: &'a mut Vec<Value>,
    /// The `disk` and the `lazy disk` variables that have changed, sorted by their places.
    unforced: Vec<Unwritten>,
    lazy: Vec<Unwritten>,
    /// Where a variable of the node was last changed.
    changed: Option<TextRange>,
    cluster: Option<&'a dyn ClusterView>,
    /// The locals of all functions that are being called, the innermost last.
    locals: Vec<Value>,
    /// Where those of the innermost function begin.
    base: usize,
    steps_left: u32,
    calls: u32,
    nesting: u32,
    effects: Vec<Effect>,
    ran: Option<Vec<Ran>>,
    coverage: Option<&'a Coverage>,
}

impl<'a> Machine<'a> {
    fn new(program: &'a Program, memory: &'a mut Vec<Value>, steps_left: u32) -> Machine<'a> {
        Machine {
            program,
            me: None,
            sender: None,
            clock_ms: 0,
            is_reading: false,
            memory,
            unforced: Vec::new(),
            lazy: Vec::new(),
            changed: None,
            cluster: None,
            locals: Vec::new(),
            base: 0,
            steps_left,
            calls: 0,
            nesting: 0,
            effects: Vec::new(),
            ran: None,
            coverage: None,
        }
    }

    fn react(&mut self, trigger: Trigger) -> Computed<()> {
        let Some(me) = self.me else { return Ok(()) };
        let role = self.program.role(me.id);

        self.cover_handler(me, trigger);
        match trigger {
            Trigger::Start { disk } => {
                self.wake(disk)?;
                for (index, timer) in (0..).zip(&role.timers) {
                    if timer.repeats {
                        self.start_timer(index)?;
                    }
                }
                self.run(role.on_start.as_ref(), &[])?;
            }
            Trigger::Message { kind, values, from } => {
                self.sender = Some(from);
                self.run(role.on_message[usize::from(kind)].as_ref(), values)?;
            }
            Trigger::Timer(index) => {
                let timer = &role.timers[usize::from(index)];
                // The clock may have jumped back, or the deadline moved, while the timer ran.
                let is_early = timer.is_deadline && self.ms_until_past(&timer.span.min)? > 0;
                // First, so that the body can stop it.
                if timer.repeats || is_early {
                    self.start_timer(index)?;
                }
                self.run(if is_early { None } else { Some(&timer.body) }, &[])?;
            }
            Trigger::Request(word) if !role.requests.is_empty() => {
                if let Some((handler, arguments)) = requests::find(role, &word.to_string()) {
                    self.coverage.inspect(|coverage| coverage.mark(handler.range));
                    self.run(Some(&handler.body), &arguments)?;
                }
            }
            Trigger::Request(word) => {
                self.run(role.on_request.as_ref(), std::slice::from_ref(word))?;
            }
            Trigger::Read => self.run(role.on_read.as_ref(), &[])?,
            Trigger::Write(value) => {
                self.run(role.on_write.as_ref(), std::slice::from_ref(value))?;
            }
            Trigger::Choice(choice) => {
                self.sender = choice.sender;
                let body = &self.program.branches[usize::from(choice.branch)].body;
                self.locals = choice.locals.clone();
                self.locals.resize(usize::from(body.locals), Value::None);
                self.block(&body.statements)?;
            }
        }

        let Some(range) = self.changed else { return Ok(()) };
        self.check_node(range)?;
        self.write_at_end(range)
    }

    fn cover_handler(&self, me: Node, trigger: Trigger) {
        let Some(coverage) = self.coverage else { return };
        let on = match trigger {
            Trigger::Start { .. } => On::Start,
            Trigger::Message { kind, .. } => On::Message(kind),
            Trigger::Timer(index) => On::Timer(index),
            Trigger::Request(_) if !self.program.role(me.id).requests.is_empty() => return,
            Trigger::Request(_) => On::Request,
            Trigger::Read => On::Read,
            Trigger::Write(_) => On::Write,
            Trigger::Choice(_) => return,
        };
        let role = self.program.role_of[usize::from(me.id)];
        let mut handlers = self.program.handlers.iter();
        if let Some(handler) = handlers.find(|one| (one.role, one.on) == (role, on)) {
            coverage.mark(handler.range);
        }
    }

    /// Gives all variables their first values, or those that are on disk.
    fn wake(&mut self, disk: &[Value]) -> Computed<()> {
        let Some(me) = self.me else { return Ok(()) };
        let mut disk = disk.iter();
        for variable in &self.program.role(me.id).variables {
            let kept = if variable.storage == Storage::Memory { None } else { disk.next() };
            let value = match kept {
                Some(value) => value.clone(),
                None => self.formula(&variable.first)?,
            };
            self.memory.push(value);
            self.changed = Some(variable.first.value.range);
        }
        self.changed.map_or(Ok(()), |range| self.check_node(range))
    }

    fn run(&mut self, body: Option<&Body>, values: &[Value]) -> Computed<()> {
        let Some(body) = body else { return Ok(()) };
        self.locals.clear();
        self.locals.extend(values.iter().take(usize::from(body.parameters)).cloned());
        self.locals.extend(self.sender.map(Value::Node));
        let room = self.locals.len().max(usize::from(body.locals));
        self.locals.resize(room, Value::None);
        self.block(&body.statements)?;
        Ok(())
    }

    /// The value of an expression with locals of its own.
    fn formula(&mut self, formula: &Formula) -> Computed<Value> {
        let (base, length) = (self.base, self.locals.len());
        self.base = length;
        self.locals.resize(length + usize::from(formula.locals), Value::None);
        let value = self.eval(&formula.value);
        self.locals.truncate(length);
        self.base = base;
        value
    }

    /// Notes that a part has run. Of one that runs several times the last value is kept.
    fn trace(&mut self, range: TextRange, value: Option<&Value>) {
        let Some(ran) = &mut self.ran else { return };
        let value = value.cloned();
        match ran.iter().position(|part| part.range == range) {
            Some(place) => ran[place].value = value,
            None if ran.len() < RAN_MAX => ran.push(Ran { range, value }),
            None => {}
        }
    }
}

/// The name of a value's kind in both languages.
fn kind_of(value: &Value) -> StaticText {
    match value {
        Value::None => StaticText::new("none", "none"),
        Value::Bool(_) => StaticText::new("true or false", "真假值"),
        Value::Number(_) => StaticText::new("a number", "数"),
        Value::Text(_) => StaticText::new("a text", "文字"),
        Value::Node(_) => StaticText::new("a node", "节点"),
        Value::List(_) => StaticText::new("a list", "列表"),
        Value::Set(_) => StaticText::new("a set", "集合"),
        Value::Map(_) => StaticText::new("a map", "映射"),
    }
}
