//! The observer of a script: judges its properties after every step, and tells of errors.

use std::fmt::{self, Display};

use splitbrain_judge::clients::{IllegalResponse, WatchedClients};
use splitbrain_judge::session::Session;
use splitbrain_script::error::ScriptError;
use splitbrain_script::interpreter::{self, PROPERTY_STEPS_MAX};
use splitbrain_script::program::Remembered;
use splitbrain_script::value::{Item, Node, SIZE_MAX, Value};
use splitbrain_sim::protocol::{NodeId, Observation, Property};
use splitbrain_sim::world_view::{RunLimit, WorldView};

use crate::own::OwnProtocol;
use crate::own::history::{self, History, levels, records};
use crate::own::judgement::Judgement;
use crate::own::meter::TroubleKind;
use crate::own::program::NamedProgram;
use crate::own::sizes::{hashed_values, total_weight};
use crate::register_clients::{broken_answer_of, promise};

/// Broken by a reaction or a property that goes wrong.
pub const SCRIPT_RUNS: Property = Property::safety("The script runs");
/// What it costs to look an answer up, in steps, besides its values.
const ANSWER_STEPS: u32 = 10;

/// What the observer remembers of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Memory {
    /// Whether there was an event.
    pub(super) has_begun: bool,
    /// The values of `remember`, in the order of the script.
    pub(super) remembered: Vec<Value>,
    /// What each `final` property has come to be, by the number of the property.
    pub(super) finals: Vec<Value>,
    /// What clients were told: a set of lists, each of a node and its answer.
    pub(super) answers: Value,
    /// What clients of a register asked for and were told.
    pub(super) clients: WatchedClients,
    /// What the levels of `judge` are checked on.
    pub(super) history: History,
    /// Whether the first read of the history has been reported.
    pub(super) has_told_read: bool,
    /// The levels that the history checker gave up on, by the bits of their properties.
    pub(super) undecided: u64,
    /// The properties that are broken now, one bit each. The last is [`SCRIPT_RUNS`].
    pub(super) broken: u64,
    /// The properties that have read the state of a Byzantine node, one bit each.
    pub(super) skipped: u64,
    /// Whether a `remember` has read the state of a Byzantine node.
    pub(super) remembers_byzantine: bool,
    /// Whether a `limit` is false.
    pub(super) is_pruned: bool,
    /// The properties that have been neither true nor false, one bit each, and [`GOAL_BIT`].
    pub(super) unknown: u64,
    /// Each `remember` that could not be computed at some time, by its [`bit`].
    pub(super) stale: u64,
    /// Whether a node has halted at an error. The run says nothing about the design from then on.
    pub(super) has_halted: bool,
    /// Whether a goal fails to evaluate in a timed run, which then waits for it. A search leaves it
    /// unknown.
    pub(super) misses_goal_by_error: bool,
    /// Whether every `eventually always` is true; `None` if that is unknown or not asked yet.
    pub(super) is_settled: Option<bool>,
    /// The goals that have been true, one bit each, in a run that waits for its first request.
    pub(super) reached_early: u64,
}

pub(super) const GOAL_BIT: u64 = 1 << 63;

/// The bit of an index in a set. Those from 63 on share one.
pub(super) fn bit(index: usize) -> u64 {
    1 << index.min(63)
}

impl Memory {
    /// The number of values in it.
    pub fn values(&self) -> u32 {
        let kept = total_weight(&self.remembered).saturating_add(total_weight(&self.finals));
        kept.saturating_add(
            self.answers.weight() + hashed_values(&self.clients) + self.history.values(),
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    /// The values because of which an `always` is broken, or an `eventually always` is lost. In
    /// English and Chinese.
    Fails([String; 2]),
    /// A `final` was something, and then something else.
    Changes { first: Value, then: Value },
    /// A reaction of the node went wrong.
    Stops { node: Node, place: [String; 2] },
    /// A property went wrong.
    Unjudged { place: [String; 2] },
    /// What a client of a register was told breaks a promise.
    Answer { client: Node, broken: IllegalResponse },
    /// The run ends here, before its time.
    Ends(RunLimit),
}

impl Finding {
    pub fn zh(&self) -> String {
        match self {
            Finding::Fails([_, zh]) => zh.clone(),
            Finding::Changes { first, then } => format!("先是 {first}，然后是 {then}"),
            Finding::Stops { node, place: [_, zh] } => format!("{node}：{zh}"),
            Finding::Unjudged { place: [_, zh] } => zh.clone(),
            // The view has the words of all registers.
            Finding::Answer { .. } => self.to_string(),
            Finding::Ends(RunLimit::InFlight) => String::from("在途消息过多，运行到此终止"),
            Finding::Ends(RunLimit::Memory) => String::from("事件和值超出记录上限，运行到此终止"),
        }
    }
}

impl Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Fails([en, _]) => f.write_str(en),
            Finding::Changes { first, then } => write!(f, "first {first}, then {then}"),
            Finding::Stops { node, place: [en, _] } => write!(f, "{node}: {en}"),
            Finding::Unjudged { place: [en, _] } => f.write_str(en),
            Finding::Answer { client, broken } => {
                f.write_str(&broken_answer_of(client.name(), *broken))
            }
            Finding::Ends(RunLimit::InFlight) => {
                f.write_str("the run stops here: too many messages are in flight")
            }
            Finding::Ends(RunLimit::Memory) => {
                f.write_str("the run stops here: it has too many events and values to record")
            }
        }
    }
}

/// Judges the world after a step, and returns the steps that this took.
pub fn observe(
    protocol: &OwnProtocol,
    seen: &mut Memory,
    world: &dyn WorldView<OwnProtocol>,
    found: &mut Vec<Observation<Finding>>,
) -> u32 {
    let (program, script) = (&*protocol.program, &protocol.program.script);
    let mut steps_left = PROPERTY_STEPS_MAX;
    let mut firsts = Vec::new();

    if !seen.has_begun {
        seen.has_begun = true;
        let first = |one: &Remembered| interpreter::constant(script, &one.first, &mut steps_left);
        firsts = script.remembered.iter().map(first).collect();
        seen.finals = vec![Value::None; program.properties.len()];
        seen.answers = Value::set(Vec::new());
    }

    let answer_steps = note_answers(program, seen, world);
    judge_clients(program, seen, world, found);
    let mut step = Judgement::new(protocol, world, found, steps_left);
    let history_steps = history::observer::observe(protocol, seen, world, &mut step);

    step.remember_firsts(seen, firsts);
    // Properties can compare the present with what was remembered before. What is remembered now
    // is judged as well, since there may be no next step.
    step.judge_safety(seen);
    if step.remember(seen) {
        step.judge_safety(seen);
    }
    step.try_examples(seen);

    seen.is_pruned = step.is_beyond_limit(seen);
    step.judge_goals(seen);

    let (error, stopped) = (step.error.take(), stopped(program, world));
    if let Some((_, error)) = stopped {
        seen.has_halted = true;
        protocol.meter.doubt(TroubleKind::Halt, None, error);
    }
    let is_wrong = stopped.is_some() || error.is_some();
    if is_wrong && step.mark_broken(seen, program.properties.len()) {
        let place = |error: &ScriptError| error.with_place(&script.text);
        let stops = stopped.map(|(node, error)| Finding::Stops { node, place: place(error) });
        let wrong = stops.or_else(|| Some(Finding::Unjudged { place: place(&error?) }));
        step.found.extend(wrong.map(|wrong| Observation::violation(wrong, SCRIPT_RUNS)));
    }

    let ends = world.limit().map(Finding::Ends);
    step.found.extend(ends.map(|ends| Observation::violation(ends, SCRIPT_RUNS)));
    seen.broken = step.broken;

    step.steps_taken() + answer_steps + history_steps
}

/// Keeps what honest nodes told clients, and returns the steps that this took. An answer leaves
/// its node when the disk has what it depends on.
fn note_answers(
    program: &NamedProgram,
    seen: &mut Memory,
    world: &dyn WorldView<OwnProtocol>,
) -> u32 {
    // A property that looks at so many goes wrong, however many more there are.
    if !program.script.reads_answers || seen.answers.size() > SIZE_MAX {
        return 0;
    }
    let (mut steps, mut new) = (0, Vec::new());
    for id in world.changed().filter(|id| !world.is_byzantine(NodeId(*id))) {
        let (node, at) = (program.script.node(id), world.node(NodeId(id)));
        if at.writing {
            continue;
        }
        let Some(state) = at.state else { continue };
        for answer in state.answers.iter().filter(|answer| !records::is_internal(answer)) {
            steps += ANSWER_STEPS + answer.size();
            let told = Value::list(vec![Value::Node(node), answer.clone()]);
            let Value::Set(known) = &seen.answers else { continue };
            if known.list.binary_search(&told).is_err() {
                new.push(told);
            }
        }
    }
    if !new.is_empty() {
        steps += seen.answers.size();
        seen.answers = Value::set([seen.answers.items().unwrap_or_default(), new].concat());
    }
    steps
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
        let sessions = state.map_or_default(|state| state.sessions(at.writing));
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
            if !program.levels.is_empty() {
                for step in Session::steps(seen.clients.seen(client.id), session) {
                    seen.history.follow(*client, step, levels::are_timed(&program.levels));
                }
            }
            for broken in seen.clients.look(client.id, session) {
                let finding = Finding::Answer { client: *client, broken };
                found.push(Observation::violation(finding, promise(broken)));
            }
        }
    }
}

/// The first node at which the script stopped, and why.
fn stopped<'a>(
    program: &NamedProgram,
    world: &'a dyn WorldView<OwnProtocol>,
) -> Option<(Node, &'a ScriptError)> {
    let error = |id: NodeId| world.node(id).state?.stopped.as_deref();
    let nodes = program.script.nodes.iter().map(|node| (*node, NodeId(node.id)));
    let twins = world.twins().iter().map(|twin| (program.script.node(twin.original.0), twin.id));
    nodes.chain(twins).find_map(|(node, id)| Some((node, error(id)?)))
}
