//! Makes a trace of a sequence of states, as model checkers write them. States have no processes.
//! If variables map from their names, each name becomes a lane, and otherwise each variable. A lane
//! has an event wherever its values change.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_base::localized;

use crate::trace::read::axis;
use crate::trace::read::formats::Input;
use crate::trace::read::limits::{EACH, EVENTS_MAX, HOSTS_MAX};
use crate::trace::read::options::LANES;
use crate::trace::read::options::{FROM_VARIABLE, NONE, Setting};
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::report::{Reporter, listed, unknown_value};
use crate::trace::read::state_lanes::{self, Keyed};
use crate::trace::read::state_messages::{self, Behavior, Fate, Sent};
use crate::trace::read::state_network::{Packet, Search};
use crate::trace::read::trace::{Event, Fact, Message, Order, Trace};
use crate::trace::read::value::{State, Value};

/// The lane of variables that belong to no name.
pub(super) const OTHER: &str = "other";
/// The lane of all variables, if there is only one.
const ONLY: &str = "state";
/// Names of variables that usually hold the last action, the most telling first.
const ACTIONS: [&str; 7] = [
    "mbt::actionTaken",
    "action_taken",
    "actionTaken",
    "action",
    "lastAction",
    "last_action",
    "event",
];
/// The prefix of the variables that Quint adds to those of the specification.
const ADDED: &str = "mbt::";
/// The variable with the time of each state, in µs.
const TIME: &str = "time_us";
/// The most changes that the text of an event lists.
pub(crate) const CHANGES_LISTED_MAX: usize = 3;

#[derive(Clone, Debug, Default)]
pub struct States {
    pub vars: Vec<String>,
    pub states: Vec<State>,
    pub loops_to: Option<u32>,
    /// The action that led to each state, if the format has them beside the variables.
    pub actions: Vec<String>,
    /// The line of each state, from 1, if it is known.
    pub lines: Vec<u32>,
    /// Whether lists are functions of 1, 2, 3 …, as in TLA+, so that their indices may be
    /// processes.
    pub has_indexed_lists: bool,
    /// Whether the variables include vector clocks, from which the messages are derived instead.
    pub has_clocks: bool,
}

/// What the lanes are.
#[derive(Clone, Copy)]
enum Lanes<'a> {
    /// The keys of a variable.
    Keys(&'a Keyed<'a>),
    Variables,
    One,
}

/// Makes a trace. `part` is the variable whose keys become lanes, or [`EACH`]; older links have it
/// in place of the setting `host`.
pub fn trace(mut read: States, part: Option<&str>, input: &Input) -> Result<Trace, TraceError> {
    read.vars = without_shared_path(&read.vars);
    let read = &read;
    let keyed = state_lanes::keyed(&read.vars, &read.states, read.has_indexed_lists);
    let lanes = match read.has_clocks {
        // The clocks give the lanes. These only divide the variables among them.
        true => usual_lanes(read, &keyed, input.report),
        false => choose_lanes(read, &keyed, part, input.report)?,
    };
    let mut plan = plan(read, &keyed, lanes);
    let messages = messages(read, &mut plan, input)?;
    let mut trace = build_trace(read, &plan, lanes, &messages)?;
    trace.parts = keyed.iter().map(|keyed| keyed.name).chain([EACH]).map(String::from).collect();
    let is_chosen = |keyed: &Keyed| matches!(lanes, Lanes::Keys(chosen) if chosen.var == keyed.var);
    trace.part = keyed.iter().position(is_chosen).unwrap_or(keyed.len());
    trace.loops_to = read.loops_to;
    trace.order = Order::Steps;
    set_places(read, &mut trace, input.placing.by_time);
    add_messages(&mut trace, &messages);
    if !read.has_clocks {
        input.report.set_kinds(kinds(read, &trace, &messages));
        input.report.set_constant_lanes(constant_lanes(&trace, plan.lanes.len()));
    }
    Ok(trace)
}

/// The label of each arrow, by the events at its ends. A message without a kind shows its value.
fn kinds(read: &States, trace: &Trace, messages: &[Sent]) -> BTreeMap<(u32, u32), String> {
    let mut kinds: BTreeMap<(u32, u32), BTreeSet<String>> = BTreeMap::new();
    for &Sent { packet, step: sent, fate } in messages {
        let Fate::Delivered(step) = fate else { continue };
        let ends = event_of(trace, sent, packet.from).zip(event_of(trace, step, packet.to));
        let Some(ends) = ends else { continue };
        let kind = packet.label(&read.states[sent]);
        kinds.entry(ends).or_default().insert(kind.map_or(packet.value.display(), String::from));
    }
    kinds.into_iter().map(|(ends, kinds)| (ends, Vec::from_iter(kinds).join(", "))).collect()
}

/// The lanes after those of the `processes` that have only their initial state, unless nothing
/// else is left to draw.
fn constant_lanes(trace: &Trace, processes: usize) -> Vec<usize> {
    let later = trace.events.iter().filter(|event| event.step > 0);
    let changing: BTreeSet<usize> = later.map(|event| usize::from(event.host)).collect();
    let is_initial_drawn = trace.events.iter().take_while(|event| event.step == 0).any(|event| {
        usize::from(event.host) < processes || changing.contains(&usize::from(event.host))
    });
    if !is_initial_drawn {
        return Vec::new();
    }
    (processes..trace.hosts.len()).filter(|lane| !changing.contains(lane)).collect()
}

fn usual_lanes<'a>(read: &States, keyed: &'a [Keyed<'a>], report: &Reporter) -> Lanes<'a> {
    let otherwise = if read.vars.len() > HOSTS_MAX { Lanes::One } else { Lanes::Variables };
    state_lanes::of_processes(keyed, report).map_or(otherwise, Lanes::Keys)
}

/// Returns the lanes that the user asks for, or else the usual ones, and reports the choice.
fn choose_lanes<'a>(
    read: &States,
    keyed: &'a [Keyed<'a>],
    part: Option<&str>,
    report: &Reporter,
) -> Result<Lanes<'a>, TraceError> {
    let names: Vec<&str> = keyed.iter().map(|keyed| keyed.name).collect();
    let choices = [&[FROM_VARIABLE, NONE], &names[..]].concat();
    let named = |name: &str| {
        // Older links name variables with their whole path.
        let is_named = |keyed: &&Keyed| {
            name.strip_suffix(keyed.name)
                .is_some_and(|path| path.is_empty() || path.ends_with("::"))
        };
        keyed.iter().find(is_named).map(Lanes::Keys).or(match name {
            FROM_VARIABLE | EACH => Some(Lanes::Variables),
            NONE => Some(Lanes::One),
            _ => None,
        })
    };
    let no_part = |part: &str| TraceError::whole(Problem::NoSuchPart { part: part.to_string() });
    let of_part = part.map(|part| named(part).ok_or_else(|| no_part(part))).transpose()?;
    let of_host = report
        .given(Setting::Host)
        .map(|host| named(host).ok_or_else(|| unknown_value(Setting::Host, host, &choices)));
    let given = of_host.transpose()?.or(of_part);
    let lanes = given.unwrap_or_else(|| usual_lanes(read, keyed, report));
    let value = match lanes {
        Lanes::Keys(keyed) => keyed.name,
        Lanes::Variables => FROM_VARIABLE,
        Lanes::One => NONE,
    };
    report.assume(Setting::Host, value, &choices);
    if given.is_none() && matches!(lanes, Lanes::Variables) {
        let count = names.len();
        let names = listed(&names);
        report.advise("lanes_by_variable", count, &|interface| {
            localized!(
                "Each variable is a lane. If the keys of one are processes, name it with {}: \
                 {names}.",
                "每个变量是一条泳道。如果某个变量的键是进程，请指定它（{}）：{names}。",
                interface.name(LANES)
            )
        });
    }
    Ok(lanes)
}

/// The messages that are delivered or removed. A process without variables gets a lane.
fn messages<'a>(
    read: &'a States,
    plan: &mut Plan,
    input: &Input,
) -> Result<Vec<Sent<'a>>, TraceError> {
    if read.has_clocks || plan.lanes.is_empty() {
        return Ok(Vec::new());
    }
    let is_process = |name: &str| plan.lanes.iter().any(|lane| lane == name);
    let search = Search { states: &read.states, is_process: &is_process, functions: &plan.mapped };
    let state = |step: usize, name: &str| lane_state(read, plan, &read.states[step], name);
    let actions = (0..read.states.len()).map(|step| action(read, plan, step).unwrap_or_default());
    let behavior = Behavior {
        network: &search.changes(input.report)?,
        actions: &actions.collect::<Vec<_>>(),
        changes: &|step, name| step > 0 && !is_same(&state(step - 1, name), &state(step, name)),
    };
    let mut all = state_messages::messages(&behavior, input.report)?;
    all.retain(|sent| sent.fate != Fate::Pending);
    for name in all.iter().flat_map(|sent| [sent.packet.from, sent.packet.to]) {
        if plan.lanes.len() <= HOSTS_MAX && plan.lanes.iter().all(|lane| lane != name) {
            plan.lanes.push(name.to_string());
        }
    }
    Ok(all)
}

/// Adds an arrow for each delivered message, and annotates each event with the messages that it
/// receives or removes.
fn add_messages(trace: &mut Trace, messages: &[Sent]) {
    let mut arrows = Vec::new();
    let mut removals: BTreeMap<u32, Vec<Packet>> = BTreeMap::new();
    for &Sent { packet, step: sent, fate } in messages {
        let (Fate::Delivered(step) | Fate::Removed(step)) = fate else { continue };
        let ends = event_of(trace, sent, packet.from).zip(event_of(trace, step, packet.to));
        let Some((from, to)) = ends else { continue };
        let field = if fate == Fate::Removed(step) {
            removals.entry(to).or_default().push(packet);
            "removed"
        } else {
            arrows.push(Message { from, to });
            "message"
        };
        trace.events[to as usize].fields.push((field.to_string(), packet.value.display()));
    }
    for (event, packets) in removals {
        let what = match packets[..] {
            [packet] => format!("{} from {}", packet.kind().unwrap_or("message"), packet.from),
            _ => format!("{} messages", packets.len()),
        };
        let text = &mut trace.events[event as usize].text;
        *text = format!("{text} (removed: {what})").trim_start().to_string();
    }
    trace.tie(arrows);
}

/// The event of a step on a lane.
fn event_of(trace: &Trace, step: usize, lane: &str) -> Option<u32> {
    let first = trace.events.partition_point(|event| (event.step as usize) < step);
    let mut events = trace.events[first..].iter().take_while(|event| event.step as usize == step);
    events.find(|event| trace.hosts[usize::from(event.host)] == lane).map(|event| event.number)
}

/// The names of variables without the modules that all of them lie in.
fn without_shared_path(vars: &[String]) -> Vec<String> {
    let mut own = vars.iter().filter(|name| !name.starts_with(ADDED));
    let path = |name: &String| name.rfind("::").map_or("", |end| &name[..end + 2]).to_string();
    let Some(mut shared) = own.next().map(path) else { return vars.to_vec() };
    for name in own {
        while !name.starts_with(&shared) {
            let outer = shared.trim_end_matches("::").rfind("::");
            shared.truncate(outer.map_or(0, |end| end + 2));
        }
    }
    vars.iter().map(|name| name.trim_prefix(&shared).to_string()).collect()
}

/// Places the events by the time of their states if there is one, otherwise step by step.
fn set_places(read: &States, trace: &mut Trace, by_time: bool) {
    let time = read.vars.iter().position(|name| name == TIME);
    let ns = |state: &State| match &*state[time?] {
        Value::Plain(us) => us.parse::<u64>().ok()?.checked_mul(1_000),
        _ => None,
    };
    let times: Option<Vec<u64>> = read.states.iter().map(ns).collect();
    let is_time = |times: &Vec<u64>| times.is_sorted() && times.first() != times.last();
    let times = times.filter(is_time);
    trace.has_time = times.is_some();
    let times = if by_time { times } else { None };
    let Some(times) = times else {
        trace.events.iter_mut().for_each(|event| event.at = u64::from(event.step) * 1_000);
        return;
    };
    let (axis, places) = axis::places(&times);
    trace.axis = axis;
    trace.events.iter_mut().for_each(|event| event.at = places[event.step as usize]);
}

/// The state of a lane, as names and values.
type Lane<'a> = Vec<(String, &'a Value)>;

/// Whether two states of a lane are equal. A value that both share is not looked at.
fn is_same(one: &Lane, other: &Lane) -> bool {
    let mut rows = one.iter().zip(other);
    one.len() == other.len() && rows.all(|(a, b)| a.0 == b.0 && is_equal(a.1, b.1))
}

fn is_equal(one: &Value, other: &Value) -> bool {
    std::ptr::eq(one, other) || one == other
}

/// The assignment of variables to lanes.
struct Plan {
    lanes: Vec<String>,
    /// Variables whose keys are the lanes' names.
    mapped: Vec<usize>,
    /// The variable that holds the last action.
    action: Option<usize>,
    other: Vec<usize>,
}

fn plan(read: &States, keyed: &[Keyed], lanes: Lanes) -> Plan {
    let vars = 0..read.vars.len();
    let is_plain =
        |var: usize| read.states.iter().all(|state| matches!(*state[var], Value::Plain(_)));
    let named = |name: &str| read.vars.iter().position(|var| var == name);
    let action = ACTIONS.iter().find_map(|name| named(name).filter(|var| is_plain(*var)));
    let action = if read.actions.is_empty() { action } else { None };
    let (lanes, mapped) = match lanes {
        Lanes::Keys(chosen) => {
            let mapped = keyed.iter().filter(|other| chosen.shares_lanes(other));
            (chosen.keys.clone(), mapped.map(|other| other.var).collect())
        }
        Lanes::Variables | Lanes::One => (Vec::new(), Vec::new()),
    };
    let other = vars.filter(|var| !mapped.contains(var) && action != Some(*var)).collect();
    Plan { lanes, mapped, action, other }
}

fn build_trace(
    read: &States,
    plan: &Plan,
    lanes: Lanes,
    messages: &[Sent],
) -> Result<Trace, TraceError> {
    let mut active: BTreeSet<(usize, &str)> = BTreeSet::new();
    for Sent { packet, step: sent, fate } in messages {
        if let Fate::Delivered(step) | Fate::Removed(step) = fate {
            active.extend([(*sent, packet.from), (*step, packet.to)]);
        }
    }
    let (mut hosts, each) = match lanes {
        Lanes::Variables => (Vec::new(), plan.other.clone()),
        _ => (plan.lanes.clone(), Vec::new()),
    };
    hosts.extend(each.iter().map(|var| read.vars[*var].clone()));
    if hosts.len() > HOSTS_MAX {
        return Err(TraceError::whole(Problem::TooManyHosts { max: HOSTS_MAX }));
    }
    let lane_count = hosts.len();
    let mut trace = Trace::default();
    let mut last: Vec<Lane> = vec![Vec::new(); lane_count + 1];
    for (step, state) in read.states.iter().enumerate() {
        let lane = |host: usize| match lanes {
            Lanes::Variables => rows_of(&read.vars[each[host]], &state[each[host]]),
            _ => lane_state(read, plan, state, &hosts[host]),
        };
        let mut now: Vec<Lane> = (0..lane_count).map(lane).collect();
        let of_other = match lanes {
            Lanes::Variables => Lane::new(),
            _ => {
                plan.other.iter().flat_map(|var| rows_of(&read.vars[*var], &state[*var])).collect()
            }
        };
        now.push(of_other);
        let is_active = |host: usize| host < lane_count && active.contains(&(step, &*hosts[host]));
        let mut changed: Vec<usize> = (0..=lane_count)
            .filter(|host| !is_same(&now[*host], &last[*host]) || is_active(*host))
            .collect();
        if step == 0 {
            changed = (0..lane_count).collect();
            changed.extend((!now[lane_count].is_empty()).then_some(lane_count));
        }
        if changed.is_empty() {
            changed.push(lane_count);
        }
        for host in changed {
            if trace.events.len() == EVENTS_MAX {
                return Err(TraceError::whole(Problem::TooManyEvents { max: EVENTS_MAX }));
            }
            let number = trace.events.len() as u32;
            let of = (host, step, number);
            trace.events.push(event(read, plan, of, &last[host], &now[host]));
        }
        last = now;
    }
    if trace.events.iter().any(|event| usize::from(event.host) == lane_count) {
        hosts.push(if matches!(lanes, Lanes::One) { ONLY } else { OTHER }.to_string());
    }
    trace.hosts = hosts;
    Ok(trace)
}

/// The state of one lane, from all variables.
fn lane_state<'a>(read: &States, plan: &Plan, state: &'a State, name: &str) -> Lane<'a> {
    let mut lane = Lane::new();
    for var in &plan.mapped {
        let Some(value) = state[*var].member(name) else { continue };
        match (value.parts(), plan.mapped.len()) {
            // The name of the only variable is left out.
            (Some(parts), 1) => {
                lane.extend(parts.into_iter().flat_map(|(name, value)| rows_of(&name, value)));
            }
            _ => lane.extend(rows_of(&read.vars[*var], value)),
        }
    }
    lane
}

/// Flattens a value into labelled rows: one for each named part, or else one for the whole.
fn rows_of<'a>(name: &str, value: &'a Value) -> Lane<'a> {
    match value.parts() {
        Some(parts) => {
            parts.into_iter().map(|(part, value)| (format!("{name}.{part}"), value)).collect()
        }
        None => vec![(name.to_string(), value)],
    }
}

/// The name of the action that leads to a state.
fn action(read: &States, plan: &Plan, step: usize) -> Option<String> {
    let of_variable = || plan.action.map(|var| read.states[step][var].display());
    read.actions.get(step).cloned().or_else(of_variable).filter(|text| !text.is_empty())
}

fn event(
    read: &States,
    plan: &Plan,
    (host, step, number): (usize, usize, u32),
    before: &Lane,
    now: &Lane,
) -> Event {
    let state = &read.states[step];
    let mut olds: BTreeMap<&str, &Value> = BTreeMap::new();
    for (label, value) in before {
        olds.entry(label).or_insert(value);
    }
    let old = |label: &str| if step > 0 { olds.get(label).copied() } else { None };
    let fact = |(label, value): &(String, &Value)| {
        let old = old(label);
        let changed = step > 0 && old.is_none_or(|old| !is_equal(old, value));
        let change = if changed { old.and_then(|old| value.change_since(old)) } else { None };
        let change = change.unwrap_or_default();
        Fact { label: label.clone(), value: value.display(), changed, change }
    };
    let mut facts: Vec<Fact> = now.iter().map(fact).collect();
    let describe = |fact: &Fact| match old(&fact.label) {
        Some(_) if !fact.change.is_empty() => format!("{}: {}", fact.label, fact.change),
        Some(old) => format!("{}: {} → {}", fact.label, old.display(), fact.value),
        None => format!("{} = {}", fact.label, fact.value),
    };
    let news: Vec<&Fact> = facts.iter().filter(|fact| fact.changed || step == 0).collect();
    let mut lines: Vec<String> =
        news.iter().take(CHANGES_LISTED_MAX).map(|fact| describe(fact)).collect();
    let labels: BTreeSet<&String> = now.iter().map(|(label, _)| label).collect();
    let gone = before.iter().filter(|(label, _)| !labels.contains(label));
    lines.extend(gone.clone().take(CHANGES_LISTED_MAX).map(|(label, _)| format!("{label} = ∅")));
    if news.len() > CHANGES_LISTED_MAX {
        lines.push("…".to_string());
    }
    // An empty map has a row of its own, which its first entries replace.
    let has_parts = |name: &String| {
        let prefix = format!("{name}.");
        labels.range::<String, _>(&prefix..).next().is_some_and(|it| it.starts_with(&prefix))
    };
    facts.extend(gone.filter(|(label, _)| !has_parts(label)).map(|(label, _)| Fact {
        label: label.clone(),
        value: "∅".to_string(),
        changed: true,
        change: String::new(),
    }));
    let fields = plan.action.iter();
    Event {
        host: host as u16,
        step: step as u32,
        number,
        line: read.lines.get(step).copied().unwrap_or_default(),
        text: action(read, plan, step).unwrap_or_else(|| lines.join(", ")),
        fields: fields.map(|var| (read.vars[*var].clone(), state[*var].display())).collect(),
        facts,
        ..Event::default()
    }
}
