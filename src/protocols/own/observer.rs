//! The observer of a script: judges its properties after every step, and tells of errors.

use std::cell::Cell;
use std::fmt::{self, Display};
use std::sync::Arc;

use crate::judge::clients::{BrokenAnswer, WatchedClients};
use crate::judge::session::Session;
use crate::protocols::own::program::NamedProgram;
use crate::protocols::own::{OwnProtocol, goals};
use crate::protocols::register_clients::{broken_answer_of, promise};
use crate::script::error::ScriptError;
use crate::script::interpreter::{self, ClusterView, PROPERTY_STEPS_MAX};
use crate::script::program::{Formula, PropertyKind, Storage};
use crate::script::value::{Node, SIZE_MAX, Value};
use crate::sim::protocol::{NodeId, Observation, Property};
use crate::sim::world_view::WorldView;

/// Broken by a reaction or a property that goes wrong.
pub const SCRIPT_RUNS: Property = Property::safety("The script runs");
/// More answers are not kept: each is three values at least, so `answers` is too large by then.
const ANSWERS_MAX: usize = SIZE_MAX as usize / 3 + 1;
/// What it costs to look an answer up, in steps.
const ANSWER_STEPS: u32 = 10;

/// What the observer remembers of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Memory {
    /// Whether there was an event.
    has_begun: bool,
    /// The values of `remember`, in the order of the script.
    remembered: Vec<Value>,
    /// What each `final` property has come to be, by the number of the property.
    finals: Vec<Value>,
    /// What clients were told: lists of a node and its answer, sorted.
    answers: Vec<Value>,
    /// What clients of a register asked for and were told.
    clients: WatchedClients,
    /// The properties that are broken now, one bit each. The last is [`SCRIPT_RUNS`].
    broken: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    /// The values because of which an `always` is broken.
    Fails(String),
    /// A `final` was something, and then something else.
    Changes { first: Value, then: Value },
    /// A reaction of the node went wrong.
    Stops { node: Node, place: [String; 2] },
    /// A property went wrong.
    Unjudged { place: [String; 2] },
    /// What a client of a register was told breaks a promise.
    Answer { client: Node, broken: BrokenAnswer },
    /// More messages are in flight than a run may have.
    Flood,
}

impl Finding {
    pub fn zh(&self) -> String {
        match self {
            Finding::Fails(values) => values.clone(),
            Finding::Changes { first, then } => format!("先是 {first}，然后是 {then}"),
            Finding::Stops { node, place: [_, zh] } => format!("{node}：{zh}"),
            Finding::Unjudged { place: [_, zh] } => zh.clone(),
            // The view has the words of all registers.
            Finding::Answer { .. } => self.to_string(),
            Finding::Flood => String::from("在途消息太多，运行到此为止"),
        }
    }
}

impl Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Fails(values) => f.write_str(values),
            Finding::Changes { first, then } => write!(f, "first {first}, then {then}"),
            Finding::Stops { node, place: [en, _] } => write!(f, "{node}: {en}"),
            Finding::Unjudged { place: [en, _] } => f.write_str(en),
            Finding::Answer { client, broken } => {
                f.write_str(&broken_answer_of(client.name(), *broken))
            }
            Finding::Flood => f.write_str("too many messages are in flight: the run ends here"),
        }
    }
}

/// The nodes as the properties of a script see them.
pub struct View<'a> {
    program: &'a NamedProgram,
    world: &'a dyn WorldView<OwnProtocol>,
    seen: &'a Memory,
    pub has_clocks: bool,
    /// Whether `answers` or something remembered was looked at.
    pub has_read_past: Cell<bool>,
}

impl<'a> View<'a> {
    pub fn new(
        program: &'a NamedProgram,
        world: &'a dyn WorldView<OwnProtocol>,
        seen: &'a Memory,
    ) -> View<'a> {
        View { program, world, seen, has_clocks: true, has_read_past: Cell::new(false) }
    }
}

impl ClusterView for View<'_> {
    fn variable(&self, node: Node, variable: u16) -> Value {
        let (at, index) = (self.world.node(NodeId(node.id)), usize::from(variable));
        match self.program.script.role(node.id).variables[index].storage {
            Storage::Memory => {
                let value = at.state.and_then(|state| state.variables.get(index));
                value.cloned().unwrap_or_default()
            }
            Storage::Disk | Storage::LazyDisk => self.program.on_disk(node.id, index, at.synced),
        }
    }

    fn is_up(&self, node: Node) -> bool {
        self.world.node(NodeId(node.id)).state.is_some()
    }

    fn clock_ms(&self, node: Node) -> Option<i64> {
        self.world
            .clock_us(NodeId(node.id))
            .filter(|_| self.has_clocks)
            .map(|us| (us / 1_000) as i64)
    }

    fn remembered(&self, index: u16) -> Value {
        self.has_read_past.set(true);
        self.seen.remembered.get(usize::from(index)).cloned().unwrap_or_default()
    }

    fn answers(&self) -> Value {
        self.has_read_past.set(true);
        Value::set(self.seen.answers.clone())
    }
}

/// Judges the world after a step, and returns the steps that this took.
pub fn observe(
    program: &NamedProgram,
    seen: &mut Memory,
    world: &dyn WorldView<OwnProtocol>,
    found: &mut Vec<Observation<Finding>>,
) -> u32 {
    let script = &program.script;
    if !seen.has_begun {
        seen.has_begun = true;
        let first = script.remembered.iter().map(|one| interpreter::constant(script, &one.first));
        seen.remembered = first.map(Result::unwrap_or_default).collect();
        seen.finals = vec![Value::None; program.properties.len()];
    }
    let answers = note_answers(program, seen, world);
    judge_clients(program, seen, world, found);
    let mut step =
        Judgement { program, world, found, steps_left: PROPERTY_STEPS_MAX, broken: 0, error: None };
    // Properties can compare the present with what was remembered before. What is remembered now
    // is judged as well, since there may be no next step.
    step.judge_safety(seen);
    if step.remember(seen) {
        step.judge_safety(seen);
    }
    let error =
        step.error.take().or_else(|| goals::error(program, seen, world, &mut step.steps_left));
    let unjudged = |error: ScriptError| Finding::Unjudged { place: error.with_place(&script.text) };
    if let Some(wrong) = stopped(program, world).or_else(|| error.map(unjudged))
        && step.mark_broken(seen, program.properties.len())
    {
        step.found.push(Observation::violation(wrong, SCRIPT_RUNS));
    }
    seen.broken = step.broken;
    PROPERTY_STEPS_MAX - step.steps_left + answers * ANSWER_STEPS
}

/// The judgement of the world after one step.
struct Judgement<'a> {
    program: &'a NamedProgram,
    world: &'a dyn WorldView<OwnProtocol>,
    found: &'a mut Vec<Observation<Finding>>,
    steps_left: u32,
    /// The properties that are broken after this step, one bit each.
    broken: u64,
    /// The first error in a property.
    error: Option<ScriptError>,
}

impl Judgement<'_> {
    /// Judges every `always` and `final`.
    fn judge_safety(&mut self, seen: &mut Memory) {
        let (program, script) = (self.program, &self.program.script);
        let safety = script.properties.iter().filter(|one| one.kind != PropertyKind::Eventually);
        for (index, property) in safety.enumerate() {
            let Some(value) = self.value(seen, &property.condition) else { continue };
            let finding = if property.kind == PropertyKind::Final {
                changed(&mut seen.finals[index], value).filter(|_| self.mark_broken(seen, index))
            } else if !value.holds() && self.mark_broken(seen, index) {
                let view = View::new(program, self.world, seen);
                Some(Finding::Fails(interpreter::evidence(script, &property.condition, &view)))
            } else {
                None
            };
            if let Some(finding) = finding {
                self.found.push(Observation::violation(finding, program.properties[index].0));
            }
        }
    }

    /// Computes every `remember` anew, and returns whether one has changed.
    fn remember(&mut self, seen: &mut Memory) -> bool {
        let mut next = seen.remembered.clone();
        for (one, kept) in self.program.script.remembered.iter().zip(&mut next) {
            if let Some(value) = self.value(seen, &one.next) {
                *kept = value;
            }
        }
        let has_changed = next != seen.remembered;
        seen.remembered = next;
        has_changed
    }

    /// The value of a formula; `None` if it goes wrong.
    fn value(&mut self, seen: &Memory, formula: &Formula) -> Option<Value> {
        let view = View::new(self.program, self.world, seen);
        let value = interpreter::judge(&self.program.script, formula, &view, &mut self.steps_left);
        value.map_err(|error| self.error.get_or_insert(error)).ok()
    }

    /// Marks a property as broken and returns whether that is new: it is reported when it breaks,
    /// and not again while it stays broken.
    fn mark_broken(&mut self, seen: &Memory, index: usize) -> bool {
        let bit = 1 << index;
        let is_new = (seen.broken | self.broken) & bit == 0;
        self.broken |= bit;
        is_new
    }
}

/// Keeps what clients were told, and returns the number of answers that it has looked at. An answer
/// leaves its node when the disk has what it depends on.
fn note_answers(
    program: &NamedProgram,
    seen: &mut Memory,
    world: &dyn WorldView<OwnProtocol>,
) -> u32 {
    if !program.script.reads_answers || seen.answers.len() >= ANSWERS_MAX {
        return 0;
    }
    let mut count = 0;
    for node in &program.script.nodes {
        let at = world.node(NodeId(node.id));
        let Some(state) = at.state.filter(|_| !at.writing) else { continue };
        count += state.answers.len() as u32;
        for answer in &state.answers {
            let told = Value::list(vec![Value::Node(*node), answer.clone()]);
            if let Err(place) = seen.answers.binary_search(&told) {
                seen.answers.insert(place, told);
            }
        }
    }
    count
}

/// Judges what clients of a register were told.
fn judge_clients(
    program: &NamedProgram,
    seen: &mut Memory,
    world: &dyn WorldView<OwnProtocol>,
    found: &mut Vec<Observation<Finding>>,
) {
    let script = &program.script;
    for client in script.nodes.iter().filter(|node| script.role(node.id).is_client()) {
        let at = world.node(NodeId(client.id));
        let state = at.state.and_then(|state| state.client.as_ref());
        let sessions = state.map(|state| state.sessions(at.writing)).unwrap_or_default();
        let mut looks: Vec<Option<&Session>> =
            Session::after(seen.clients.seen(client.id), &sessions)
                .iter()
                .copied()
                .map(Some)
                .collect();
        if state.is_none() {
            looks.push(None);
        }
        for session in looks {
            for broken in seen.clients.look(client.id, session) {
                let finding = Finding::Answer { client: *client, broken };
                found.push(Observation::violation(finding, promise(broken)));
            }
        }
    }
}

/// The first node at which the script stopped, or a flood of messages.
fn stopped(program: &NamedProgram, world: &dyn WorldView<OwnProtocol>) -> Option<Finding> {
    let stops = program.script.nodes.iter().find_map(|node| {
        let error: &Arc<ScriptError> = world.node(NodeId(node.id)).state?.stopped.as_ref()?;
        Some(Finding::Stops { node: *node, place: error.with_place(&program.script.text) })
    });
    stops.or_else(|| world.is_flooded().then_some(Finding::Flood))
}

/// Whether a `final` property has changed. The first value other than `none` stays. A later `none`
/// is no change: it is what a node that is down has in its memory.
fn changed(first: &mut Value, then: Value) -> Option<Finding> {
    match (&*first, then) {
        (_, Value::None) => None,
        (Value::None, then) => {
            *first = then;
            None
        }
        (first, then) if *first == then => None,
        (first, then) => Some(Finding::Changes { first: first.clone(), then }),
    }
}
