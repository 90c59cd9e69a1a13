//! Reads logs with vector clocks without an expression. A clock stands in a line with its host; the
//! text of the event is the rest of that line, or the line above or below.

use crate::trace::read::clock_text;
use crate::trace::read::clocks::{self, Log, Logged};
use crate::trace::read::formats::Input;
use crate::trace::read::formats::executions::{Execution, Executions, line_number};
use crate::trace::read::limits::EVENTS_MAX;
use crate::trace::read::names::Names;
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::stamp;
use crate::trace::read::trace::Trace;

/// The field with what stands before a clock, if the text of the event stands behind it.
const BEFORE: &str = "before";

/// A line of the log.
enum Line<'a> {
    /// A clock with its host. The texts before and behind them may be empty.
    Clock {
        event: Logged,
        before: &'a str,
        behind: &'a str,
    },
    /// What looks like a clock, but is none.
    Wrong(Problem),
    Text(&'a str),
}

/// Whether one of the first lines has a clock, or what was meant as one.
pub fn looks(text: &str) -> bool {
    let mut names = Names::default();
    text.lines().take(1_000).any(|line| !matches!(classify(line, &mut names), Line::Text(_)))
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let executions = divide(input.text);
    let (position, execution) = executions.choose(input.part)?;
    let log = events(input.text, execution)?;
    let trace = clocks::trace(log, input.placing)?;
    Ok(executions.named_in(trace, position))
}

/// Splits a log at lines such as `=== second run ===`.
fn divide(text: &str) -> Executions {
    let mut executions = Executions::default();
    let (mut from, mut label, mut at) = (0, None, 0);
    for line in text.split_inclusive('\n') {
        let name = line.trim().strip_prefix("===").and_then(|rest| rest.strip_suffix("==="));
        if let Some(name) = name {
            executions.add(text, label, from, at);
            label = Some(name.trim_matches(['=', ' ']).to_string());
            from = at + line.len();
        }
        at += line.len();
    }
    executions.add(text, label, from, text.len());
    executions
}

fn events(text: &str, execution: &Execution) -> Result<Log, TraceError> {
    let mut log = Log::default();
    let first_line = line_number(text, execution.from);
    let within = &text[execution.from..execution.to];
    let mut is_above = None;
    // The text above a clock, or the event whose text stands below.
    let (mut above, mut waiting): (Option<&str>, Option<Logged>) = (None, None);
    for (line, nth) in within.lines().zip(first_line..) {
        let is_blank = line.trim().is_empty();
        match classify(line, &mut log.names) {
            Line::Clock { event, before, behind } => {
                let event = Logged { line: nth as u32, ..event };
                let is_alone = before.is_empty() && behind.is_empty();
                let is_above = is_alone && *is_above.get_or_insert(above.is_some());
                let text = above.take().unwrap_or_default();
                log.left_out.add_lines(nth - 1, u32::from(!is_above && !text.is_empty()));
                log.events.extend(waiting.take());
                if log.events.len() >= EVENTS_MAX {
                    return Err(TraceError::at(nth, Problem::TooManyEvents { max: EVENTS_MAX }));
                }
                match (is_alone, is_above) {
                    (true, true) => log.events.push(told(event, text, "")),
                    (true, false) => waiting = Some(event),
                    (false, _) => log.events.push(told(event, behind, before)),
                }
            }
            Line::Wrong(problem) => {
                log.left_out.add(TraceError::at(nth, problem));
                above = None;
            }
            Line::Text(text) if is_clock_without_quotes(text, &log.names) => {
                let text = text.trim().to_string();
                log.left_out.add(TraceError::at(nth, Problem::Clock { text }));
                above = None;
            }
            Line::Text(text) => {
                if let Some(event) = waiting.take() {
                    log.events.push(told(event, text, ""));
                    continue;
                }
                let is_left = above.is_some_and(|above| !above.is_empty());
                log.left_out.add_lines(nth - 1, u32::from(is_left));
                above = (!is_blank || is_above == Some(true)).then(|| text.trim());
            }
        }
    }
    let last_line = first_line + within.lines().count() - 1;
    log.left_out.add_lines(last_line, u32::from(above.is_some_and(|above| !above.is_empty())));
    log.events.extend(waiting);
    Ok(log)
}

/// Whether a line has a known host and a clock whose names lack their quotes, as in `a {a:1}`.
fn is_clock_without_quotes(line: &str, names: &Names) -> bool {
    let Some((host, clock)) = line.split_once('{') else { return false };
    let (first, count) = clock.split_once(':').unwrap_or_default();
    let is_count = count.trim_start().starts_with(|c: char| c.is_ascii_digit());
    is_count && names.find(host.trim()).is_some() && names.find(first.trim()).is_some()
}

/// An event with its text; what stands before the clock is the text if nothing stands behind it.
fn told(event: Logged, behind: &str, before: &str) -> Logged {
    let text = if behind.is_empty() { before } else { behind };
    let is_rest = !behind.is_empty() && !before.is_empty();
    let time = stamp::time_in(before).or_else(|| stamp::time_in(behind));
    Logged {
        text: text.trim().to_string(),
        fields: is_rest.then(|| (BEFORE.to_string(), before.to_string())).into_iter().collect(),
        time,
        ..event
    }
}

fn classify<'a>(line: &'a str, names: &mut Names) -> Line<'a> {
    let mut from = 0;
    while let Some(start) = line[from..].find('{').map(|at| from + at) {
        from = start + 1;
        let inside = line[from..].trim_start();
        if !inside.starts_with(['"', '\\']) {
            continue;
        }
        let before = line[..start].trim();
        // A clock that names no host of its line may be any other JSON.
        let is_clock_line = !before.is_empty() && !before.contains(char::is_whitespace);
        match clock_text::read(line, start, names) {
            Ok((clock, end)) => {
                let behind = line[end..].trim();
                if let Some((host, before, behind)) = host(&clock, before, behind, names) {
                    let event = Logged { host, clock, ..Logged::default() };
                    return Line::Clock { event, before, behind };
                }
                if is_clock_line && behind.is_empty() {
                    return Line::Wrong(Problem::NotInOwnClock { host: before.to_string() });
                }
            }
            Err(_) if is_clock_line => {
                return Line::Wrong(Problem::Clock { text: line[start..].to_string() });
            }
            Err(_) => {}
        }
    }
    Line::Text(line)
}

/// The host of a clock, and the texts before and behind without it. It stands before the clock, or
/// is the name in the clock that is mentioned nearest to it.
fn host<'a>(
    clock: &[(u32, u64)],
    before: &'a str,
    behind: &'a str,
    names: &Names,
) -> Option<(u32, &'a str, &'a str)> {
    let is_in_clock = |name: &str| {
        let number = names.find(name)?;
        clock.iter().find(|(host, count)| *host == number && *count > 0).map(|(host, _)| *host)
    };
    if let Some(host) = is_in_clock(before) {
        return Some((host, "", behind));
    }
    let last = before.rsplit(char::is_whitespace).next().unwrap_or_default();
    if let Some(host) = is_in_clock(last) {
        return Some((host, before[..before.len() - last.len()].trim(), behind));
    }
    let whole = |text: &str, at: usize, name: &str| {
        let is_part = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '_');
        !is_part(text[..at].chars().next_back()) && !is_part(text[at + name.len()..].chars().next())
    };
    let known = clock.iter().filter(|(host, count)| *count > 0 && !names.name(*host).is_empty());
    let nearest = known.clone().filter_map(|(host, _)| {
        let name = names.name(*host);
        let mut found = before.rmatch_indices(name).map(|(at, _)| at);
        found.find(|at| whole(before, *at, name)).map(|at| (at, *host))
    });
    if let Some((_, host)) = nearest.max() {
        return Some((host, before, behind));
    }
    let next = known.filter_map(|(host, _)| {
        let name = names.name(*host);
        let mut found = behind.match_indices(name).map(|(at, _)| at);
        found.find(|at| whole(behind, *at, name)).map(|at| (at, *host))
    });
    next.min().map(|(_, host)| (host, before, behind))
}
