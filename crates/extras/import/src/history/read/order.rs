//! Puts events in real-time order. Lines, indices and times may each tell it, and may disagree.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::controls::ORDER;
use crate::history::read::error::{Location, Problem};
use crate::history::read::events::{Event, Kind};
use crate::history::read::options::{Format, Order};
use crate::history::read::source::Source;
use crate::history::read::time::Time;
use crate::interface::Interface;

/// Sorts events into real-time order. Unless the user has chosen, that is by time if the times
/// contradict the other orders, else by index, else by line. Lines with equal times may have been
/// merged in any order, so then the times decide too.
pub fn sort(events: &mut Vec<Event>, source: &mut Source) -> Result<(), Problem> {
    let chosen = source.options.order;
    let by_index = match chosen {
        None | Some(Order::Index) => sort_by_index(events, chosen.is_some(), source),
        Some(Order::Lines | Order::Time) => Ok(false),
    };
    let written = if matches!(by_index, Ok(true)) { Order::Index } else { Order::Lines };
    let needs_merging = source.places.has_several_files() && written == Order::Lines;
    let is_one_log = source.format == Some(Format::Log) && !needs_merging;
    let late = late_events(events);
    let untimed = events.iter().find(|event| event.is_ordered() && event.time.is_none());
    let order = match (chosen, untimed.map(|event| event.location), late.first()) {
        (Some(Order::Lines | Order::Index), ..) => by_index.map(|_| written)?,
        (Some(Order::Time), Some(location), _) => {
            return Err((location, localized!("the event has no time", "这个事件没有时间")));
        }
        (Some(Order::Time), None, _) => Order::Time,
        (None, None, None) if written == Order::Lines && has_ties(events) => Order::Time,
        (None, ..) if is_one_log && !is_concatenated(events) => Order::Lines,
        (None, Some(location), _) if needs_merging => return Err(cannot_merge(location, source)),
        (None, Some(location), Some(late)) => {
            return Err(cannot_sort(events[*late].location, location, source));
        }
        (None, Some(_), None) => by_index.map(|_| written)?,
        (None, None, _) if needs_merging => Order::Time,
        (None, None, Some(_)) if by_index.is_ok() && repeat_invocations(events, &late) => written,
        (None, None, Some(_)) => Order::Time,
        (None, None, None) => written,
    };
    if needs_merging && order == Order::Time {
        separate_processes(events, source);
    } else if let Some(first) = late.first() {
        note_late(late.len(), events[*first].location, order, source);
    }
    if order == Order::Time {
        if chosen.is_none() {
            check_monotonic_times(events, source)?;
        }
        sort_by_time(events);
    } else if !late.is_empty() || source.format == Some(Format::Log) {
        events.iter_mut().for_each(|event| event.time = None);
    }
    source.order = Some(order);
    Ok(())
}

/// Sorts by index and returns `true` if every event has a unique one. Fails if indices contradict
/// the lines, or are required, and are missing or repeated.
fn sort_by_index(
    events: &mut [Event],
    is_required: bool,
    source: &Source,
) -> Result<bool, Problem> {
    let indices = || events.iter().filter_map(|event| Some((event.index?, event.location)));
    let is_increasing = indices().is_sorted_by(|one, next| one.0 < next.0);
    if let Some(event) = events.iter().find(|event| event.index.is_none()) {
        if is_increasing && !is_required {
            return Ok(false);
        }
        let problem = localized!(
            "the event has no index, so indices can't order the events; {} if the lines are in real-time order",
            "这个事件没有 index，因此无法按 index 排序；如果各行已按真实时间排列，请{}",
            by_lines(source)
        );
        return Err((event.location, problem));
    }
    if !is_increasing {
        let mut sorted: Vec<(i64, Location)> = indices().collect();
        sorted.sort_by_key(|(index, _)| *index);
        if let Some([_, (index, location)]) = sorted.array_windows().find(|[a, b]| a.0 == b.0) {
            let problem = localized!(
                "index {index} occurs twice, and there are no times to order the events; {} if the lines are in real-time order",
                "index {index} 出现了两次，又没有时间可供排序；如果各行已按真实时间排列，请{}",
                by_lines(source)
            );
            return Err((*location, problem));
        }
        events.sort_by_key(|event| event.index);
    }
    Ok(true)
}

/// Returns the indices of the events whose time is before that of an earlier event.
fn late_events(events: &[Event]) -> Vec<usize> {
    let mut latest = Time::MIN;
    let ordered = events.iter().enumerate().filter(|(_, event)| event.is_ordered());
    let late = ordered.filter(|(_, event)| {
        latest = latest.max(event.time.unwrap_or(latest));
        event.time.is_some_and(|time| time < latest)
    });
    late.map(|(at, _)| at).collect()
}

/// Whether adjacent events of different processes have equal times.
fn has_ties(events: &[Event]) -> bool {
    let ordered = || events.iter().filter(|event| event.is_ordered());
    let mut pairs = ordered().zip(ordered().skip(1));
    pairs.any(|(one, next)| one.time == next.time && one.process != next.process)
}

/// Whether a log looks like those of several clients, one after another: its time goes back, but
/// only where a process begins. In a single log, threads race for the next line and clocks are set.
fn is_concatenated(events: &[Event]) -> bool {
    let mut processes = BTreeSet::new();
    let mut previous = None;
    let mut goes_back = false;
    for event in events.iter().filter(|event| event.is_ordered()) {
        let is_new = processes.insert(&event.process);
        if event.time.is_some() && event.time < previous {
            if !is_new {
                return false;
            }
            goes_back = true;
        }
        previous = event.time.or(previous);
    }
    goes_back
}

/// Whether responses merely repeat the time of their invocation, and only they are out of order.
fn repeat_invocations(events: &[Event], late: &[usize]) -> bool {
    let mut invoked = BTreeMap::new();
    let mut ordered = events.iter().filter(|event| event.is_ordered());
    late.iter().all(|at| events[*at].kind != Kind::Invoke)
        && ordered.all(|event| {
            let before = invoked.insert(&event.process, event.time);
            event.kind == Kind::Invoke || before == Some(event.time)
        })
}

/// The advice to order events by their lines.
fn by_lines(source: &Source) -> LocalizedText {
    source.interface().set(ORDER, Order::Lines.name())
}

fn cannot_merge(untimed: Location, source: &Source) -> Problem {
    let problem = localized!(
        "several files are merged by time, but this event has none{}; {} if each file continues the one before",
        "多个文件要按时间合并，但这个事件没有时间{}；如果各文件首尾相接，请{}",
        source.field_hint("time"),
        by_lines(source)
    );
    (untimed, problem)
}

fn cannot_sort(late: Location, untimed: Location, source: &Source) -> Problem {
    let problem = localized!(
        "the time goes backwards here, and the events can't be sorted because {} has no time; {} to ignore the times",
        "时间在这里倒退，而{}没有时间，因此无法排序；如需忽略时间，请{}",
        source.places.line(untimed.line),
        by_lines(source)
    );
    (late, problem)
}

fn note_late(count: usize, first: Location, order: Order, source: &mut Source) {
    let line = source.places.line(first.line);
    let s = if count == 1 { "" } else { "s" };
    let late = localized!(
        "The time goes backwards at {count} event{s}, first on {}",
        "有 {count} 个事件的时间倒退，首次出现于{}",
        line
    );
    source.note(match order {
        Order::Time => {
            localized!("{}. Events were sorted by time.", "{}。事件已按时间排序。", late)
        }
        _ => localized!("{}. The times were ignored.", "{}。这些时间已被忽略。", late),
    });
}

/// Qualifies process names by their files if several files use the same name, because clients that
/// each write a file often all call themselves process 0. It does not if a process begins with a
/// response, which shows that its file continues another.
fn separate_processes(events: &mut [Event], source: &mut Source) {
    let mut files: BTreeMap<&Option<Arc<str>>, u32> = BTreeMap::new();
    let mut is_shared = false;
    let mut is_continued = false;
    for event in events.iter().filter(|event| event.is_ordered()) {
        let before = files.insert(&event.process, event.location.file);
        is_shared |= before.is_some_and(|file| file != event.location.file);
        is_continued |= before != Some(event.location.file) && event.kind != Kind::Invoke;
    }
    if !is_shared || is_continued && !source.lacks_invocations {
        return;
    }
    for event in events.iter_mut().filter(|event| !event.is_nemesis()) {
        let file = source.places.locate(event.location.line).0.unwrap_or_default();
        event.process = Some(match &event.process {
            Some(process) => format!("{process} of {file}").into(),
            None => file.into(),
        });
    }
    source.note(localized!(
        "Processes of the same name in different files are different clients.",
        "不同文件中的同名进程视为不同的客户端。"
    ));
}

/// Fails if the time goes backwards within one process of one file, whose events are sequential.
fn check_monotonic_times(events: &[Event], source: &Source) -> Result<(), Problem> {
    let mut latest: BTreeMap<(u32, &Option<Arc<str>>), &Event> = BTreeMap::new();
    for event in events.iter().filter(|event| event.is_ordered()) {
        let before = latest.insert((event.location.file, &event.process), event);
        if let Some(before) = before.filter(|before| before.time > event.time) {
            let hint = source.field_hint("process");
            if event.process.is_none() && !hint.is_empty() {
                let problem = localized!(
                    "the time goes backwards, and the event names no process{}",
                    "时间在这里倒退，而事件没有进程{}",
                    hint
                );
                return Err((event.location, problem));
            }
            let give = match source.interface() {
                Interface::CommandLine => localized!("pass", "传入"),
                Interface::Page => localized!("open", "打开"),
            };
            let problem = localized!(
                "the time is before that on {}, which is of the same process; {} to ignore the times, or {} each client's file separately",
                "这里的时间早于同一进程在{}的时间；请{} 以忽略时间，或分别{}各客户端的文件",
                source.places.line(before.location.line),
                by_lines(source),
                give
            );
            return Err((event.location, problem));
        }
    }
    Ok(())
}

/// Sorts events by time. Those with equal times stay in the order of their lines, and of their
/// files by the times that these span, because a process may continue in another file.
fn sort_by_time(events: &mut Vec<Event>) {
    let mut latest: BTreeMap<(u32, &Option<Arc<str>>), Time> = BTreeMap::new();
    let mut spans: BTreeMap<u32, (Time, Time)> = BTreeMap::new();
    let mut times: Vec<Time> = Vec::with_capacity(events.len());
    for event in events.iter() {
        let file = event.location.file;
        let before = latest.get(&(file, &event.process)).copied();
        // The end of an operation with an unknown outcome only has to follow its invocation.
        let time = if event.is_ordered() { event.time } else { event.time.max(before) };
        let time = time.or(times.last().copied()).unwrap_or(Time::MIN);
        latest.insert((file, &event.process), time);
        spans.entry(file).or_insert((time, time)).1 = time;
        times.push(time);
    }
    let mut timed: Vec<_> = times.into_iter().zip(events.drain(..)).collect();
    timed.sort_by_key(|(time, event)| (*time, spans[&event.location.file]));
    events.extend(timed.into_iter().map(|(_, event)| event));
}
