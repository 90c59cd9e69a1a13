//! Reads the counterexamples that TLC prints: `State 2: <Next line 10, …>`, and below it a line
//! `/\ name = value` for each variable.

use crate::trace::read::clock_text;
use crate::trace::read::clocks::{self, Log, Logged};
use crate::trace::read::formats::executions::{Execution, Executions, line_number};
use crate::trace::read::formats::{Input, tla_value};
use crate::trace::read::order::Placing;
use crate::trace::read::problem::TraceError;
use crate::trace::read::states::{self, States};
use crate::trace::read::trace::{Event, Trace};
use crate::trace::read::value::Value;

/// The variables with which a specification writes vector clocks for ShiViz.
const HOST: &str = "Host";
const CLOCK: &str = "Clock";

/// A state with its variables, as they are written.
struct Printed<'a> {
    line: usize,
    action: &'a str,
    vars: Vec<(&'a str, Value)>,
}

pub fn looks(text: &str) -> bool {
    text.lines().any(|line| header(line).is_some_and(|(number, _)| number == 1))
}

/// Reads one counterexample of TLC's output: the one that is wanted, or the first.
pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let executions = divide(input.text);
    let is_one = executions.count() < 2;
    let (position, execution) = executions.choose(input.part.filter(|_| !is_one))?;
    let (states, verdict) = states(input.text, execution);
    let (host, clock) = (position_of(&states, HOST), position_of(&states, CLOCK));
    let trace = match (host, clock) {
        (Some(host), Some(clock)) => with_clocks(states, (host, clock), input.placing)?,
        _ => states::trace(states, input.part.filter(|_| is_one), input.placing)?,
    };
    let trace = Trace { verdict: verdict.to_string(), ..trace };
    Ok(executions.named_in(trace, position))
}

/// Number and action of a line `State 2: <Next line 10, col 3 to line 12, col 10 of module M>`, or
/// without the word `State`, as tools print it.
fn header(line: &str) -> Option<(u64, &str)> {
    let line = line.trim();
    let named = line.strip_prefix("State ");
    let (number, action) = named.unwrap_or(line).split_once(": ")?;
    let action = match action.strip_prefix('<') {
        Some(action) => {
            let action = action.trim_end_matches('>');
            action.split(" line ").next().unwrap_or(action)
        }
        None if named.is_some() => action,
        None => return None,
    };
    Some((number.parse().ok()?, action))
}

/// Each counterexample has the name of what it violates.
fn divide(text: &str) -> Executions {
    let mut executions = Executions::default();
    let (mut from, mut label, mut next_label, mut at) = (None, None, None, 0);
    for line in text.split_inclusive('\n') {
        next_label = verdict_in(line).map(str::to_string).or(next_label);
        if header(line).is_some_and(|(number, _)| number == 1) {
            from.into_iter().for_each(|from| executions.add(text, label.take(), from, at));
            (from, label) = (Some(at), next_label.take());
        }
        at += line.len();
    }
    from.into_iter().for_each(|from| executions.add(text, label.take(), from, text.len()));
    executions
}

/// What TLC says is broken: `Invariant Inv is violated`.
fn verdict_in(line: &str) -> Option<&str> {
    let said = line.trim().strip_prefix("Error: ").unwrap_or(line.trim()).trim_end_matches('.');
    let is_verdict = said.ends_with("violated") || said == "Deadlock reached";
    is_verdict.then_some(said)
}

/// The states of a counterexample, and what it violates.
fn states<'a>(text: &'a str, execution: &Execution) -> (States, &'a str) {
    let before = text[..execution.from].lines().rev().take(100).find_map(verdict_in);
    let mut printed: Vec<Printed> = Vec::new();
    let mut loops_to = None;
    let mut variable: Option<(usize, usize)> = None;
    let (mut at, mut is_inside) = (execution.from, false);
    let first_line = line_number(text, execution.from);
    let finish = |variable: &mut Option<(usize, usize)>, printed: &mut Vec<Printed<'a>>| {
        let Some((from, to)) = variable.take() else { return };
        let Some((name, value)) = text[from..to].split_once('=') else { return };
        if let Some(state) = printed.last_mut() {
            state.vars.push((name.trim(), tla_value::read(value)));
        }
    };
    let lines = text[execution.from..execution.to].split_inclusive('\n');
    for (line, nth) in lines.zip(first_line..) {
        let end = at + line.len();
        let back =
            line.trim().strip_prefix("Back to state ").and_then(|rest| rest.split(':').next());
        if let Some((_, action)) = header(line) {
            finish(&mut variable, &mut printed);
            printed.push(Printed { line: nth, action, vars: Vec::new() });
            is_inside = true;
        } else if let Some(state) = back.and_then(|state| state.parse::<u32>().ok()) {
            loops_to = state.checked_sub(1);
        } else if line.trim().is_empty() {
            finish(&mut variable, &mut printed);
            is_inside = false;
        } else if is_inside && (line.trim_start().starts_with("/\\") || variable.is_none()) {
            finish(&mut variable, &mut printed);
            let sign = if line.trim_start().starts_with("/\\") { 2 } else { 0 };
            variable = Some((at + line.len() - line.trim_start().len() + sign, end));
        } else if let Some((_, to)) = &mut variable {
            *to = end;
        }
        at = end;
    }
    finish(&mut variable, &mut printed);
    (whole(printed, loops_to), before.unwrap_or_default())
}

/// All states with all variables. A state without any repeats the one before.
fn whole(printed: Vec<Printed>, loops_to: Option<u32>) -> States {
    let mut vars: Vec<String> = Vec::new();
    for (name, _) in printed.iter().flat_map(|state| &state.vars) {
        if !vars.iter().any(|known| known == name) {
            vars.push(name.to_string());
        }
    }
    let mut states = States { loops_to, has_indexed_lists: true, ..States::default() };
    for state in printed {
        let mut values = vec![Value::Plain(String::new()); vars.len()];
        if let Some(before) = states.states.last().filter(|_| state.vars.is_empty()) {
            values.clone_from(before);
        }
        for (name, value) in state.vars {
            if let Some(at) = vars.iter().position(|known| known == name) {
                values[at] = value;
            }
        }
        states.states.push(values);
        states.actions.push(state.action.to_string());
        states.lines.push(state.line as u32);
    }
    let count = states.states.len() as u32;
    States { vars, loops_to: loops_to.filter(|state| *state < count), ..states }
}

fn position_of(states: &States, name: &str) -> Option<usize> {
    states.vars.iter().position(|known| known == name)
}

/// States that tell the host and the vector clock of each step are a log with messages.
fn with_clocks(
    states: States,
    (host, clock): (usize, usize),
    placing: Placing,
) -> Result<Trace, TraceError> {
    let text = |value: &Value| match value {
        Value::Plain(text) => text.clone(),
        other => other.told(),
    };
    let told: Vec<(String, String)> =
        states.states.iter().map(|state| (text(&state[host]), text(&state[clock]))).collect();
    let drawn = states::trace(states, None, placing)?;
    let mut log = Log::default();
    for (step, (host, clock)) in told.iter().enumerate() {
        let Some(start) = clock.find('{') else { continue };
        let Ok((clock, _)) = clock_text::read(clock, start, &mut log.names) else { continue };
        let from = drawn.events.partition_point(|event| (event.step as usize) < step);
        let of_step = drawn.events[from..].iter().take_while(|event| event.step as usize == step);
        let is_own = |event: &&Event| drawn.hosts[usize::from(event.host)] == *host;
        let own = of_step.clone().find(is_own).or(of_step.clone().next());
        let Some(event) = own else { continue };
        log.events.push(Logged {
            host: log.names.number(host),
            clock,
            line: event.line,
            text: event.text.clone(),
            facts: event.facts.clone(),
            ..Logged::default()
        });
    }
    clocks::trace(log, placing)
}
