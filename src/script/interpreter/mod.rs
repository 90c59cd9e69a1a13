//! The interpreter: runs reactions, which return effects, and judges properties. Costs are counted
//! in steps and not in time, so that a limit is reached at the same place on every machine.

mod evidence;
mod expressions;
mod limits;
mod operators;
mod parts;
mod statements;

use crate::script::error::{ScriptError, TextRange};
use crate::script::program::{Body, Formula, Program, Storage};
use crate::script::value::{Node, Value, shortened};

/// The largest number of steps of a reaction.
pub const REACTION_STEPS_MAX: u32 = 10_000;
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
/// The lines that are kept of a traced reaction.
const RAN_MAX: usize = 500;

type Computed<T> = Result<T, ScriptError>;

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
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpenChoice {
    pub branch: u16,
    locals: Vec<Value>,
    sender: Option<Node>,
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

/// A part of the script that ran, in the order of running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ran {
    pub range: TextRange,
    /// The value of a condition, or the new value of a variable.
    pub value: Option<Value>,
}

/// The circumstances in which a node reacts.
#[derive(Clone, Copy, Debug)]
pub struct Circumstances {
    pub clock_ms: i64,
    /// Whether the node is a client of a register and has a read to answer.
    pub is_reading: bool,
    /// The output of the node since its start: what a run has to keep of it, counted in values.
    pub output: u32,
    pub is_traced: bool,
}

/// What came of a reaction.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// Those up to the error, if there was one.
    pub effects: Vec<Effect>,
    pub error: Option<ScriptError>,
    pub steps: u32,
    /// The output of the node since its start, with that of this reaction.
    pub output: u32,
    /// Empty if the reaction was not traced.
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
pub fn react(
    program: &Program,
    me: Node,
    memory: &mut Vec<Value>,
    trigger: Trigger,
    Circumstances { clock_ms, is_reading, output, is_traced }: Circumstances,
) -> Outcome {
    let mut machine = Machine::new(program, memory, REACTION_STEPS_MAX);
    (machine.me, machine.clock_ms) = (Some(me), clock_ms);
    (machine.is_reading, machine.output) = (is_reading, output);
    machine.ran = is_traced.then(Vec::new);
    let result = machine.react(trigger);
    Outcome {
        error: result.err(),
        steps: REACTION_STEPS_MAX - machine.steps_left,
        output: machine.output,
        effects: machine.effects,
        ran: machine.ran.unwrap_or_default(),
    }
}

/// The variables of a node before its first start; fewer if one of them goes wrong.
pub fn first_values(program: &Program, me: Node) -> Vec<Value> {
    let mut memory = Vec::new();
    let mut machine = Machine::new(program, &mut memory, REACTION_STEPS_MAX);
    machine.me = Some(me);
    // The start of the node reports the error.
    let _ = machine.wake(&[]);
    memory
}

/// The value of an expression that is known before the run.
pub fn constant(program: &Program, formula: &Formula) -> Result<Value, ScriptError> {
    Machine::new(program, &mut Vec::new(), REACTION_STEPS_MAX).formula(formula)
}

/// The value of a part of a node's picture, such as its badge.
pub fn look(
    program: &Program,
    me: Node,
    memory: &[Value],
    formula: &Formula,
) -> Result<Value, ScriptError> {
    let mut memory = memory.to_vec();
    let mut machine = Machine::new(program, &mut memory, LOOK_STEPS_MAX);
    machine.me = Some(me);
    machine.formula(formula)
}

/// The value of an expression that sees all nodes. Its steps are taken from `steps_left`.
pub fn judge(
    program: &Program,
    formula: &Formula,
    cluster: &dyn ClusterView,
    steps_left: &mut u32,
) -> Result<Value, ScriptError> {
    let mut memory = Vec::new();
    let mut machine = Machine::new(program, &mut memory, *steps_left);
    machine.cluster = Some(cluster);
    let value = machine.formula(formula);
    *steps_left = machine.steps_left;
    value
}

/// Why a condition doesn't hold: the values that decide it, such as `Store.log = [2, 1]`.
pub fn evidence(program: &Program, formula: &Formula, cluster: &dyn ClusterView) -> String {
    let mut memory = Vec::new();
    let mut machine = Machine::new(program, &mut memory, PROPERTY_STEPS_MAX);
    machine.cluster = Some(cluster);
    machine.locals = vec![Value::None; usize::from(formula.locals)];
    shortened(machine.evidence(&formula.value, false).unwrap_or_default().join(", "))
}

struct Machine<'a> {
    program: &'a Program,
    me: Option<Node>,
    sender: Option<Node>,
    clock_ms: i64,
    is_reading: bool,
    output: u32,
    /// The variables of the node.
    memory: &'a mut Vec<Value>,
    /// The disk's record as it was last written; `None` while nothing on disk has changed.
    written: Option<Vec<Value>>,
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
}

impl<'a> Machine<'a> {
    fn new(program: &'a Program, memory: &'a mut Vec<Value>, steps_left: u32) -> Machine<'a> {
        Machine {
            program,
            me: None,
            sender: None,
            clock_ms: 0,
            is_reading: false,
            output: 0,
            memory,
            written: None,
            changed: None,
            cluster: None,
            locals: Vec::new(),
            base: 0,
            steps_left,
            calls: 0,
            nesting: 0,
            effects: Vec::new(),
            ran: None,
        }
    }

    fn react(&mut self, trigger: Trigger) -> Computed<()> {
        let Some(me) = self.me else { return Ok(()) };
        let role = self.program.role(me.id);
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
                // First, so that the body can stop it.
                if timer.repeats {
                    self.start_timer(index)?;
                }
                self.run(Some(&timer.body), &[])?;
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
        if let Some(range) = self.changed {
            self.check_node(range)?;
        }
        self.save(true);
        Ok(())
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
        }
        Ok(())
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

    /// The variables that are kept on disk.
    fn record(&self) -> Vec<Value> {
        let Some(me) = self.me else { return Vec::new() };
        let variables = self.program.role(me.id).variables.iter().zip(self.memory.iter());
        let kept = variables.filter(|(variable, _)| variable.storage != Storage::Memory);
        kept.map(|(_, value)| value.clone()).collect()
    }

    /// Writes what has changed on disk. Before the end of a reaction, only what must be on disk
    /// before anything leaves the node.
    fn save(&mut self, is_end: bool) {
        let (Some(me), Some(written)) = (self.me, &self.written) else { return };
        let record = self.record();
        let variables = self.program.role(me.id).variables.iter();
        let mut kept = variables.filter(|variable| variable.storage != Storage::Memory);
        let mut changes = record.iter().zip(written);
        let is_forced = changes.any(|(new, old)| {
            kept.next().is_some_and(|variable| variable.storage == Storage::Disk) && new != old
        });
        if is_forced {
            self.effects.push(Effect::Force(record.clone()));
        } else if is_end && record != *written {
            self.effects.push(Effect::Write(record.clone()));
        } else {
            return;
        }
        self.written = Some(record);
    }

    fn trace(&mut self, range: TextRange, value: Option<&Value>) {
        if let Some(ran) = self.ran.as_mut().filter(|ran| ran.len() < RAN_MAX) {
            ran.push(Ran { range, value: value.cloned() });
        }
    }
}

/// The name of a value's kind in both languages.
fn kind_of(value: &Value) -> (&'static str, &'static str) {
    match value {
        Value::None => ("none", "none"),
        Value::Bool(_) => ("true or false", "真假值"),
        Value::Number(_) => ("a number", "数"),
        Value::Text(_) => ("a text", "文字"),
        Value::Node(_) => ("a node", "节点"),
        Value::List(_) => ("a list", "列表"),
        Value::Set(_) => ("a set", "集合"),
        Value::Map(_) => ("a map", "映射"),
    }
}
