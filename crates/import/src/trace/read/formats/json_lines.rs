//! Reads logs in which every line is a JSON object: with a host and perhaps a vector clock, or at
//! least with a message.

use std::borrow::Cow;

use crate::trace::read::clock_text::{self, Counts};
use crate::trace::read::clocks::{self, Log, Logged};
use crate::trace::read::formats::listed_clocks::{self, ListedClock};
use crate::trace::read::formats::{Input, ONLY_HOST, is_list, json_error};
use crate::trace::read::limits::{EVENTS_MAX, HOSTS_MAX};
use crate::trace::read::names::Names;
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::stamp;
use crate::trace::read::text_json::{self, TextJson};
use crate::trace::read::trace::Trace;

/// The usual names of fields, the most telling first.
const HOSTS: [&str; 13] = [
    "host",
    "node",
    "hostname",
    "server",
    "process",
    "service",
    "service.name",
    "instance",
    "pod",
    "replica",
    "actor",
    "pid",
    "host.name",
];
const SERVICES: [&str; 2] = ["service", "service.name"];
const MESSAGES: [&str; 2] = ["message", "msg"];
const CLOCKS: [&str; 6] = ["clock", "vc", "vclock", "vectorclock", "vector_clock", "vcstring"];
const TEXTS: [&str; 8] = ["message", "msg", "event", "text", "action", "name", "op", "type"];
const TIMES: [&str; 5] = ["time", "timestamp", "@timestamp", "ts", "datetime"];
/// So many lines tell the format.
const LINES_LOOKED_AT: usize = 50;
/// Fields lie in objects of this depth at most.
const DEPTH: usize = 3;
/// A text as short as this is completed with the other fields.
const SHORT: usize = 2;

/// Whether most of the first lines are objects, with a host or with messages; or whether the text
/// is a list of objects with hosts.
pub fn looks(text: &str) -> bool {
    let has_host = |json: &TextJson| host(json).is_some();
    if is_list(text) {
        let list = text_json::parse(text);
        return list.is_ok_and(|json| json.list().iter().take(LINES_LOOKED_AT).any(has_host));
    }
    let objects = first_objects(text);
    objects.iter().any(has_host) || is_of_one_program(&objects)
}

/// The objects in the first lines; none if most of these lines are something else.
fn first_objects(text: &str) -> Vec<TextJson<'_>> {
    let lines = text.lines().filter(|line| !line.trim().is_empty()).take(LINES_LOOKED_AT);
    let read = lines.clone().filter_map(|line| text_json::parse(line).ok());
    let objects: Vec<TextJson> = read.filter(|json| !json.fields().is_empty()).collect();
    if objects.len() * 2 >= lines.count() { objects } else { Vec::new() }
}

/// Whether several objects have a message, and none has a host or a clock.
fn is_of_one_program(objects: &[TextJson]) -> bool {
    objects.iter().filter(|json| find(json, &MESSAGES).is_some()).count() > 1
        && objects.iter().all(|json| host(json).is_none() && find(json, &CLOCKS).is_none())
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let (mut log, mut listed) = (Log::default(), Vec::new());
    if is_list(input.text) {
        let json = text_json::parse(input.text).map_err(|fault| json_error(input.text, fault))?;
        // Objects in a list have no lines of their own.
        if json.list().len() > EVENTS_MAX {
            return Err(TraceError::whole(Problem::TooManyEvents { max: EVENTS_MAX }));
        }
        json.list().iter().for_each(|json| take(&mut log, &mut listed, json, 0, None));
    } else {
        let lane = is_of_one_program(&first_objects(input.text)).then_some(ONLY_HOST);
        let lines = input.text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty());
        for (line, nth) in lines {
            match text_json::parse(line) {
                Ok(json) => take(&mut log, &mut listed, &json, nth, lane),
                Err(fault) => log.left_out.add(TraceError::at(nth, Problem::Json(fault))),
            }
            if log.events.len() > EVENTS_MAX {
                return Err(TraceError::at(nth, Problem::TooManyEvents { max: EVENTS_MAX }));
            }
        }
    }
    let unread = listed_clocks::assign(&mut log, &listed);
    log.is_without_clocks = log.events.iter().all(|event| event.clock.is_empty());
    if !log.is_without_clocks {
        return clocks::trace(log, input.placing);
    }
    separate_services(&mut log);
    let mut trace = clocks::trace(log, input.placing)?;
    unread.into_iter().for_each(|error| trace.left_out.add(error));
    Ok(trace)
}

/// Gives each service a lane, if several share a host and there are lanes enough.
fn separate_services(log: &mut Log) {
    let mut hosts = Names::default();
    let mut lanes = Names::default();
    let mut of_services = Names::default();
    let mut numbers = Vec::with_capacity(log.events.len());
    for event in &log.events {
        let host = log.names.name(event.host);
        let service = event.fields.iter().find(|(path, _)| SERVICES.contains(&path.as_str()));
        let Some((_, service)) = service else {
            numbers.push(lanes.number(host));
            continue;
        };
        let lane = format!("{service}@{host}");
        hosts.number(host);
        of_services.number(&lane);
        numbers.push(lanes.number(&lane));
    }
    if of_services.len() > hosts.len() && lanes.len() <= HOSTS_MAX {
        log.events.iter_mut().zip(numbers).for_each(|(event, lane)| event.host = lane);
        log.names = lanes;
    }
}

/// Adds an event. An object without a host goes to `lane`, or is left out.
fn take(
    log: &mut Log,
    listed: &mut Vec<ListedClock>,
    json: &TextJson,
    line: usize,
    lane: Option<&str>,
) {
    let Some(event) = event(json, line, lane, &mut log.names) else {
        return log.left_out.add_lines(line, 1);
    };
    if event.clock.is_empty()
        && let Some((path, TextJson::List(counts))) = find(json, &CLOCKS)
        && let Some(counts) = counts.iter().map(TextJson::whole).collect()
    {
        listed.push(ListedClock { event: log.events.len(), path, counts });
    }
    log.events.push(event);
}

/// The host with its path. In the Elastic Common Schema it is an object with a name.
fn host<'a>(json: &'a TextJson) -> Option<(String, Cow<'a, str>)> {
    let named = |names: &[&str]| {
        let (path, found) = find(json, names)?;
        match ["name", "hostname"].into_iter().find_map(|key| Some((key, found.get(key)?))) {
            Some((key, name)) => Some((below(&path, key), name.plain()?)),
            None => Some((path, found.plain()?)),
        }
    };
    named(&HOSTS).or_else(|| HOSTS.chunks(1).find_map(named))
}

fn event(json: &TextJson, line: usize, lane: Option<&str>, names: &mut Names) -> Option<Logged> {
    let (host_at, host) = host(json).or_else(|| Some((String::new(), Cow::Borrowed(lane?))))?;
    let clock = clock(json, &host, names);
    let (text_at, text) = find(json, &TEXTS).unzip();
    let text = text.and_then(TextJson::plain).unwrap_or_default();
    let time = find(json, &TIMES).and_then(|(_, time)| stamp::time_in(&time.plain()?));
    let (clock_at, clock) = clock.unzip();
    let is_own = |path: &str| {
        path == host_at
            || text_at.as_deref() == Some(path)
            || clock_at.as_deref().is_some_and(|clock| is_below(path, clock))
    };
    let mut fields = json.flat();
    fields.retain(|(path, _)| !is_own(path));
    let mut text = text.into_owned();
    if text.chars().count() <= SHORT {
        let short = |path: &str| path.rsplit('.').next().unwrap_or_default().to_string();
        let rest = fields.iter().map(|(path, value)| format!("{} {value}", short(path)));
        text = format!("{text} {}", rest.collect::<Vec<_>>().join(", ")).trim().to_string();
    }
    Some(Logged {
        host: names.number(&host),
        clock: clock.unwrap_or_default(),
        line: line as u32,
        text,
        fields,
        time,
        ..Logged::default()
    })
}

fn is_below(path: &str, parent: &str) -> bool {
    path.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// The field with the first of these names, and its path. Outer fields come before inner ones.
fn find<'a, 'b>(json: &'b TextJson<'a>, names: &[&str]) -> Option<(String, &'b TextJson<'a>)> {
    let mut level = vec![(String::new(), json)];
    for _ in 0..DEPTH {
        for name in names {
            for (path, object) in &level {
                let mut fields = object.fields().iter();
                if let Some((key, value)) = fields.find(|(key, _)| key.eq_ignore_ascii_case(name)) {
                    return Some((below(path, key), value));
                }
            }
        }
        let inner = level.iter().flat_map(|(path, object)| {
            object.fields().iter().map(move |(key, value)| (below(path, key), value))
        });
        level = inner.filter(|(_, value)| !value.fields().is_empty()).collect();
    }
    None
}

fn below(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_string() } else { format!("{path}.{key}") }
}

/// The vector clock with its path: an object or a text with a count for each host.
fn clock(json: &TextJson, host: &str, names: &mut Names) -> Option<(String, Counts)> {
    let (path, found) = find(json, &CLOCKS)?;
    if let Some(text) = found.text() {
        let (counts, _) = clock_text::read(text, text.find('{')?, names).ok()?;
        return Some((path, counts));
    }
    let counts =
        found.fields().iter().map(|(name, count)| Some((names.number(name), count.whole()?)));
    let counts: Counts = counts.collect::<Option<_>>()?;
    let host = names.find(host);
    counts.iter().any(|(name, _)| Some(*name) == host).then_some((path, counts))
}
