//! Reads logs by an expression, as ShiViz does. Its groups `host` and `event` find the events, and
//! `clock` their vector clocks; all other groups are fields. The expression may stand in the first
//! line of the log; the second line is then a delimiter that separates executions, or empty.

use crate::trace::read::clocks::{Log, LogEvent};
use crate::trace::read::formats::executions::{Execution, Executions, line_number};
use crate::trace::read::formats::{Input, Rule};
use crate::trace::read::limits::EVENTS_MAX;
use crate::trace::read::log::{self, Layout};
use crate::trace::read::pattern::{Found, Pattern, StepBudget, TooSlow};
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::trace::Trace;

/// The expressions by which a log is read.
struct Compiled {
    pattern: Pattern,
    delimiter: Option<Pattern>,
    /// The position at which the log itself begins.
    start: usize,
}

/// The events of one execution, and its index among all executions.
struct Matches {
    log: Log,
    layout: Layout,
    executions: Executions,
    position: usize,
}

/// Whether the first line is an expression.
pub fn recognizes(text: &str) -> bool {
    let first = text.trim_start().split('\n').next().unwrap_or_default();
    first.contains("(?<event>") || first.contains("(?<clock>") || first.contains("(?P<event>")
}

/// Reads one execution of a log: the one that is wanted, or the first.
pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let mut found = matches(input.text, input);
    // Spaces at the end of a line are invisible, so an expression does not expect them.
    let is_whole =
        |matches: &Matches| matches.log.left_out.lines + matches.log.left_out.events == 0;
    if !found.as_ref().is_ok_and(is_whole)
        && input.text.lines().any(|line| line.ends_with([' ', '\t']))
    {
        let trimmed: String = input.text.lines().flat_map(|line| [line.trim_end(), "\n"]).collect();
        let again = matches(&trimmed, input);
        let count = |found: &Result<Matches, _>| {
            found.as_ref().map_or(0, |matches| matches.log.events.len())
        };
        if count(&again) > count(&found) {
            found = again;
        }
    }
    let Matches { log, layout, executions, position } = found?;
    let trace = log::trace(log, layout, input.placing)?;
    Ok(executions.named_in(trace, position))
}

fn matches(text: &str, input: &Input) -> Result<Matches, TraceError> {
    let rule = match input.rule {
        Some(rule) => given(text, rule)?,
        None => in_first_lines(text)?,
    };
    let executions = divide(text, &rule)?;
    let (position, execution) = executions.choose(input.part)?;
    let log = events(text, &rule, execution)?;
    let host = rule.pattern.names().any(|name| name == "host").then_some("host");
    Ok(Matches { log, layout: Layout { host, ..Layout::default() }, executions, position })
}

/// Compiles a rule that the user supplied separately from the log.
fn given(text: &str, rule: &Rule) -> Result<Compiled, TraceError> {
    let whole = |error| TraceError::whole(Problem::Rule(error));
    let pattern = Pattern::new(rule.expression.trim()).map_err(whole)?;
    check(&pattern).map_err(TraceError::whole)?;
    let delimiter = match rule.delimiter.trim() {
        "" => None,
        delimiter => Some(Pattern::new(delimiter).map_err(whole)?),
    };
    // A log that brings an expression of its own begins below it.
    let start = if recognizes(text) { in_first_lines(text).map_or(0, |own| own.start) } else { 0 };
    Ok(Compiled { pattern, delimiter, start })
}

fn in_first_lines(text: &str) -> Result<Compiled, TraceError> {
    let start = text.len() - text.trim_start().len();
    let first = line_at(text, start);
    let line = line_number(text, start);
    let at_line = |problem| TraceError::at(line, problem);
    let pattern = Pattern::new(first.trim()).map_err(|error| at_line(Problem::Rule(error)))?;
    check(&pattern).map_err(at_line)?;
    let second_at = (start + first.len() + 1).min(text.len());
    let second = line_at(text, second_at);
    let below = (second_at + second.len() + 1).min(text.len());
    let mut rule = Compiled { pattern, delimiter: None, start: second_at };
    if second.trim().is_empty() {
        rule.start = below;
    } else if let Ok(delimiter) = Pattern::new(second.trim())
        && !is_event(&rule.pattern, second, &text[second_at..])
    {
        // An expression that separates nothing is a line of the log.
        let rest = &text[below..];
        let divides = delimiter.find(rest, 0, &mut StepBudget::of(rest)).map_err(too_slow)?;
        if divides.is_some_and(|found| found.range().0 < found.range().1) {
            rule.start = below;
            rule.delimiter = Some(delimiter);
        }
    }
    Ok(rule)
}

/// Whether an event starts in the first line of a text, which does not look like a delimiter.
fn is_event(pattern: &Pattern, line: &str, text: &str) -> bool {
    const LINES_LOOKED_AT: usize = 20;
    let head = &text[..text.split_inclusive('\n').take(LINES_LOOKED_AT).map(str::len).sum()];
    let found = pattern.find(head, 0, &mut StepBudget::of(head)).ok().flatten();
    let is_delimiter = line.contains("<trace>") || line.starts_with('^');
    !is_delimiter && found.is_some_and(|found| found.range().0 < line.len())
}

/// Checks that the expression has the required groups: `event`, and `host` if it has `clock`.
fn check(pattern: &Pattern) -> Result<(), Problem> {
    let is_there = |name: &str| pattern.names().any(|own| own == name);
    match (is_there("event"), is_there("host"), is_there("clock")) {
        (false, ..) => Err(Problem::NoGroup { name: "event" }),
        (_, false, true) => Err(Problem::NoGroup { name: "host" }),
        _ => Ok(()),
    }
}

fn too_slow(_: TooSlow) -> TraceError {
    TraceError::whole(Problem::TooSlow)
}

fn line_at(text: &str, at: usize) -> &str {
    text[at..].split('\n').next().unwrap_or_default()
}

/// Splits the log at its delimiters. The name of an execution is the group `trace` of the
/// delimiter before it, or else a number.
fn divide(text: &str, rule: &Compiled) -> Result<Executions, TraceError> {
    let mut executions = Executions::default();
    let mut from = rule.start;
    let mut label = None;
    let mut budget = StepBudget::of(text);
    if let Some(delimiter) = &rule.delimiter {
        let mut at = from;
        while let Some(found) = delimiter.find(text, at, &mut budget).map_err(too_slow)? {
            let (start, end) = found.range();
            if start < end {
                executions.add(text, label, from, start);
                label = delimiter.group(&found, "trace", text).map(str::to_string);
                from = end;
            }
            at = after(text, (start, end));
        }
    }
    executions.add(text, label, from, text.len());
    Ok(executions)
}

/// Returns where to search for the next match: at the end of this one, or one character later if it
/// is empty.
fn after(text: &str, (start, end): (usize, usize)) -> usize {
    if start < end {
        return end;
    }
    end + text.get(end..).and_then(|rest| rest.chars().next()).map_or(1, char::len_utf8)
}

/// The events of an execution. Lines between them belong to none.
fn events(text: &str, rule: &Compiled, execution: &Execution) -> Result<Log, TraceError> {
    let within = &text[..execution.to];
    let mut budget = StepBudget::of(&text[execution.from..execution.to]);
    let mut at = execution.from;
    let mut line_from = execution.from;
    let mut line = line_number(text, execution.from);
    let mut log = Log::default();
    // Each of several files may begin with the expression.
    let own_line = Some(line_at(text.trim_start(), 0)).filter(|line| recognizes(line));
    let mut end = execution.from;
    while let Some(found) = rule.pattern.find(within, at, &mut budget).map_err(too_slow)? {
        let range = found.range();
        leave_out(&mut log, text, (end, range.0));
        line += text[line_from..range.0].bytes().filter(|byte| *byte == b'\n').count();
        line_from = range.0;
        at = after(within, range);
        end = range.1;
        if range.0 == range.1 || own_line.is_some_and(|own| text[range.0..].starts_with(own)) {
            continue;
        }
        if log.events.len() == EVENTS_MAX {
            return Err(TraceError::at(line, Problem::TooManyEvents { max: EVENTS_MAX }));
        }
        match event(within, rule, &found, line) {
            Ok(event) => log.events.push(event),
            Err(error) => log.left_out.add(error),
        }
    }
    leave_out(&mut log, text, (end.min(execution.to), execution.to));
    Ok(log)
}

/// Counts the non-blank lines between two matches as left out.
fn leave_out(log: &mut Log, text: &str, (from, to): (usize, usize)) {
    let between = text.get(from..to).unwrap_or_default();
    let has_text = |line: &&str| !line.trim().is_empty();
    let count = between.split('\n').filter(has_text).count();
    if count == 0 {
        return;
    }
    let blanks = between.len() - between.trim_start().len();
    // Only the first place is kept, and to find it takes a walk through the text.
    let first = if log.left_out.lines == 0 { line_number(text, from + blanks) } else { 0 };
    log.left_out.add_lines(first, count as u32);
}

fn event(text: &str, rule: &Compiled, found: &Found, line: usize) -> Result<LogEvent, TraceError> {
    let group = |name: &str| rule.pattern.group(found, name, text).unwrap_or_default();
    let line_of = |name: &str| {
        // A group that took no part in the match has no position.
        let before =
            text.substr_range(group(name)).and_then(|it| text.get(found.range().0..it.start));
        line + before.map_or(0, |before| before.bytes().filter(|byte| *byte == b'\n').count())
    };
    let has = |name: &str| rule.pattern.names().any(|own| own == name);
    let clock = group("clock");
    let line = line_of(if clock.is_empty() { "event" } else { "clock" });
    if has("host") && group("host").trim().is_empty() {
        return Err(TraceError::at(line, Problem::NoHost));
    }
    let names = rule.pattern.names().filter(|name| *name != "event" && !group(name).is_empty());
    let fields = names.map(|name| (name.to_string(), group(name).to_string())).collect();
    let text = group("event").trim().to_string();
    Ok(LogEvent { line: line as u32, text, fields, ..LogEvent::default() })
}
