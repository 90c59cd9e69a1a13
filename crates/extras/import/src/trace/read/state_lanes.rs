//! Decides which keys of a model checker's variables are processes.
//!
//! TLC prints a function of strings as a record, and one of 1, 2, 3 … as a tuple. So these may be
//! indexed by processes, but more often their keys are fields and positions. They make lanes only
//! with evidence, because a lane for each variable is never wrong.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{Discriminant, discriminant};

use crate::trace::read::limits::HOSTS_MAX;
use crate::trace::read::report::Reporter;
use crate::trace::read::state_network::Search;
use crate::trace::read::value::{State, Value};

/// The variable in which PlusCal keeps the label of each process.
const PROGRAM_COUNTER: &str = "pc";

/// A variable that has keys in every state.
pub struct Keyed<'a> {
    pub var: usize,
    pub name: &'a str,
    /// The keys, in the order in which they appear.
    pub keys: Vec<String>,
    states: &'a [State],
}

/// The type of a value, as far as its text shows it.
#[derive(PartialEq)]
enum Shape<'a> {
    Number,
    Boolean,
    Record(BTreeSet<&'a str>),
    Other(Discriminant<Value>),
}

impl Shape<'_> {
    fn of(value: &Value) -> Shape<'_> {
        match value {
            Value::Plain(text) if text.parse::<i128>().is_ok() => Shape::Number,
            Value::Plain(text) if ["TRUE", "FALSE", "true", "false"].contains(&&**text) => {
                Shape::Boolean
            }
            Value::Record(fields) => Shape::Record(fields.iter().map(|(key, _)| &**key).collect()),
            other => Shape::Other(discriminant(other)),
        }
    }
}

/// Returns the variables that have keys. With `has_indexed_lists`, so do lists of constant length.
pub fn keyed<'a>(
    vars: &'a [String],
    states: &'a [State],
    has_indexed_lists: bool,
) -> Vec<Keyed<'a>> {
    let keyed = vars.iter().enumerate().filter_map(|(var, name)| {
        let keys = match &*states.first()?[var] {
            Value::List(first) if has_indexed_lists => indices(states, var, first.len())?,
            _ => keys(states, var)?,
        };
        Some(Keyed { var, name, keys, states })
    });
    keyed.collect()
}

fn indices(states: &[State], var: usize, length: usize) -> Option<Vec<String>> {
    // A list that grows or shrinks is a queue.
    let is_as_long =
        |state: &State| matches!(&*state[var], Value::List(now) if now.len() == length);
    let is_function = (2..=HOSTS_MAX).contains(&length) && states.iter().all(is_as_long);
    is_function.then(|| (1..=length).map(|index| index.to_string()).collect())
}

fn keys(states: &[State], var: usize) -> Option<Vec<String>> {
    let mut keys: Vec<String> = Vec::new();
    for state in states {
        for key in state[var].keys()? {
            if !keys.contains(&key) {
                keys.push(key);
            }
            if keys.len() > HOSTS_MAX {
                return None;
            }
        }
    }
    (!keys.is_empty()).then_some(keys)
}

impl<'a> Keyed<'a> {
    fn key_set(&self) -> BTreeSet<&str> {
        self.keys.iter().map(String::as_str).collect()
    }

    fn is_function(&self) -> bool {
        matches!(*self.states[0][self.var], Value::Map(_))
    }

    fn is_tuple(&self) -> bool {
        matches!(*self.states[0][self.var], Value::List(_))
    }

    fn members(&self, state: &'a State) -> impl Iterator<Item = Option<&'a Value>> {
        self.keys.iter().map(|key| state[self.var].member(key))
    }

    fn has_records(&self) -> bool {
        self.members(&self.states[0]).any(|member| matches!(member, Some(Value::Record(_))))
    }

    /// The shape that all members have in some state. In others, some may hold a placeholder.
    fn shape(&self) -> Option<Shape<'a>> {
        self.states.iter().find_map(|state| {
            let mut shapes = self.members(state).map(|member| member.map(Shape::of));
            let first = shapes.next()?;
            shapes.all(|shape| shape == first).then_some(first)?
        })
    }

    /// The number of members that each step changes.
    fn changes(&self) -> impl Iterator<Item = usize> {
        self.states.array_windows().map(|[before, after]| {
            let members = self.members(before).zip(self.members(after));
            members.filter(|(before, after)| before != after).count()
        })
    }

    /// Whether the members of `other` belong on the lanes that this variable's keys make. A tuple
    /// of mixed members has as many only by chance.
    pub fn shares_lanes(&self, other: &Keyed) -> bool {
        let is_mixed = |keyed: &Keyed| keyed.is_tuple() && keyed.shape().is_none();
        self.key_set() == other.key_set() && (!is_mixed(other) || is_mixed(self))
    }
}

/// The variable whose keys should be lanes: the first with those keys of processes that most
/// variables share. Functions count double.
pub fn of_processes<'a, 'b>(all: &'b [Keyed<'a>], report: &Reporter) -> Option<&'b Keyed<'a>> {
    let mut groups: BTreeMap<BTreeSet<&str>, Vec<&Keyed>> = BTreeMap::new();
    for keyed in all.iter().filter(|keyed| keyed.is_function() || keyed.shape().is_some()) {
        groups.entry(keyed.key_set()).or_default().push(keyed);
    }
    let mut groups: Vec<Vec<&Keyed>> = groups.into_values().collect();
    // A function may be a constant, and a process of PlusCal may change only global variables.
    // Records are the states of nodes, even if these have yet to act.
    let is_pluscal = all.iter().any(|keyed| keyed.name == PROGRAM_COUNTER);
    let are_nodes = |group: &[&Keyed]| !is_pluscal && group.iter().any(|it| it.has_records());
    groups.retain(|group| are_nodes(group) || !are_idle(group, report));
    groups.sort_by_cached_key(|group| {
        let weight: usize = group.iter().map(|keyed| 1 + usize::from(keyed.is_function())).sum();
        (std::cmp::Reverse((weight, group[0].keys.len())), group[0].var)
    });
    groups.iter().find(|group| are_processes(group, report)).map(|group| group[0])
}

/// Whether the lanes of these variables' keys would get none of the steps.
fn are_idle(group: &[&Keyed], report: &Reporter) -> bool {
    let most_changes = group.iter().flat_map(|keyed| keyed.changes()).max();
    most_changes == Some(0) && !have_messages(group[0], report)
}

/// Whether the states hold messages between the keys.
fn have_messages(keyed: &Keyed, report: &Reporter) -> bool {
    let is_process = |name: &str| keyed.keys.iter().any(|key| key == name);
    Search { states: keyed.states, is_process: &is_process, functions: &[] }.has_messages(report)
}

/// Whether there is evidence that the keys are processes, for variables that have the same keys and
/// each one shape of member.
fn are_processes(group: &[&Keyed], report: &Reporter) -> bool {
    let first = group[0];
    if group.iter().any(|keyed| keyed.is_function() || keyed.name == PROGRAM_COUNTER) {
        return true;
    }
    // Processes take turns, whereas a pair such as <<value, bit>> is assigned as a whole.
    let changes = || group.iter().flat_map(|keyed| keyed.changes());
    let take_turns = changes().any(|count| count == 1) || changes().all(|count| count == 0);
    first.keys.len() > 1
        && (group.len() > 1 && take_turns || are_names(first) || have_messages(first, report))
}

/// Whether a record's keys are names: a series such as `r1`, `r2` whose members are more than
/// numbers, or values that the states hold elsewhere.
fn are_names(keyed: &Keyed) -> bool {
    if keyed.is_tuple() {
        return false;
    }
    let keys = keyed.key_set();
    let stems: BTreeSet<&str> =
        keys.iter().map(|key| key.trim_end_matches(|c: char| c.is_ascii_digit())).collect();
    let are_letters = keys.iter().zip('a'..).all(|(key, letter)| key.chars().eq([letter]));
    if (stems.len() == 1 || are_letters) && keyed.shape() != Some(Shape::Number) {
        return true;
    }
    let is_held = |key: &&&str| keyed.states.iter().flatten().any(|value| value.contains(key));
    // One field may be named like some value by chance.
    keys.iter().filter(is_held).nth(1).is_some()
}
