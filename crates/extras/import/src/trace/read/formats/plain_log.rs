//! Reads any text as a log with one event per line. A timestamp and the name of a node are
//! recognized at the start of a line, and so are the messages that Maelstrom's nodes print.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_base::localized;

use crate::stamp::{self, Stamp};
use crate::trace::read::clocks::{Log, LogEvent};
use crate::trace::read::formats::{Input, maelstrom};
use crate::trace::read::limits::{EVENTS_MAX, HOSTS_MAX};
use crate::trace::read::log::columns::field;
use crate::trace::read::log::lanes::{NODE, names_files};
use crate::trace::read::log::{self, Layout, header, prose, times, untimed};
use crate::trace::read::options::PATTERN;
use crate::trace::read::options::{FROM_FILE, NONE, Setting};
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::report::Reporter;
use crate::trace::read::trace::{FileStart, Trace, place};

const CONTAINER: &str = "container";
/// The prefixes of a node's number: one of these letters, or one of `NODE_WORDS` in any case.
const NODE_LETTERS: [&str; 5] = ["S", "N", "n", "C", "c"];
const NODE_WORDS: [&str; 3] = ["node", "server", "replica"];

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    input.refuse_part()?;
    // Logs that were copied from a web page have non-breaking spaces.
    let text = input.text.replace('\u{a0}', " ");
    let report = input.report;
    let mut lines = lines(&text)?;
    let time_unit = take_counters(&mut lines);
    let mut log = Log { events: joined(lines, report), ..Log::default() };
    let has_messages = maelstrom::add_fields(&mut log.events, NODE);
    let has_nodes = has_messages || add_nodes(&mut log.events, time_unit.is_some());
    let host = Some(host(&log.events, has_nodes, has_messages, &report.files));
    let trace = log::trace(log, Layout { host, time_unit, ..Layout::default() }, input.placing)?;
    let has_one_lane = report.assumed(Setting::Host).is_some_and(|host| host == NONE);
    let is_unasked = has_one_lane && report.given(Setting::Host).is_none();
    report.advise("one_lane", usize::from(is_unasked), &|interface| {
        localized!(
            "No hosts were recognized. An expression with (?<host>…) names them ({}).",
            "未识别出主机。可以用含 (?<host>…) 的表达式指定（{}）。",
            interface.name(PATTERN)
        )
    });
    Ok(trace)
}

fn lines(text: &str) -> Result<Vec<LogEvent>, TraceError> {
    let lines = || text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty());
    if let Some((_, line)) = lines().nth(EVENTS_MAX) {
        return Err(TraceError::at(line as usize, Problem::TooManyEvents { max: EVENTS_MAX }));
    }
    let in_containers = lines().filter(|(line, _)| header::container(line).0.is_some());
    let has_containers = in_containers.count() * 2 > lines().count();
    let events = lines().map(|(text, line)| {
        let (container, text) = if has_containers { header::container(text) } else { (None, text) };
        let fields = Vec::from_iter(container.map(|name| (CONTAINER.into(), name.into())));
        LogEvent { line, text: text.trim_end().to_string(), fields, ..LogEvent::default() }
    });
    Ok(events.collect())
}

/// What the next line of one file and container follows.
#[derive(Default)]
struct Above {
    /// The index of the latest event, and the indentation of its line.
    event: Option<(usize, usize)>,
    /// The indentation of the latest event with a timestamp.
    timed_indent: Option<usize>,
}

/// Appends each line to the event above, of its file and container, if it is indented further or
/// part of a traceback.
fn joined(lines: Vec<LogEvent>, report: &Reporter) -> Vec<LogEvent> {
    let mut events = Vec::<LogEvent>::new();
    let mut streams = BTreeMap::<_, Above>::new();
    let mut indented = Vec::new();
    for line in lines {
        let container = field(&line, CONTAINER).map(str::to_string);
        let above = streams.entry((place(&report.files, line.line).0, container)).or_default();
        let text = line.text.trim_start();
        let indent = line.text.len() - text.len();
        let is_timed = field(&line, "time").is_some() || header::written_time(&line.text).is_some();
        // A test runner indents a whole log under its own heading.
        let is_at_margin = is_timed && above.timed_indent.is_none_or(|timed| indent <= timed);
        if let Some((event, _)) = above.event.filter(|(_, own)| indent > *own && !is_at_margin) {
            events[event].text.extend(["\n", &line.text]);
            indented.push(line.line);
            continue;
        }
        if let Some((event, _)) = above.event
            && !is_timed
            && untimed::continues_traceback(&events[event].text, text)
        {
            events[event].text.extend(["\n", text]);
            continue;
        }
        let is_untimed = !is_timed && above.timed_indent.is_some();
        above.event = Some((events.len(), indent));
        if is_timed && !times::starts_like_duration(text) {
            above.timed_indent = Some(indent);
        }
        events.push(LogEvent { text: text.to_string(), is_untimed, ..line });
    }
    note_indented(&indented, report);
    events
}

fn note_indented(lines: &[u32], report: &Reporter) {
    let Some(first) = lines.first() else { return };
    let count = lines.len();
    let line = report.line(*first);
    report.advise("indented_lines", count, &|interface| {
        localized!(
            "Indented lines that continue the event above: {count} (first: {}). The expression \
             (?<event>.+) makes each an event ({}).",
            "{count} 个缩进的行并入了上一个事件（首个：{}）。表达式 (?<event>.+) 可让每行各成一个事件（{}）。",
            line,
            interface.name(PATTERN)
        )
    });
}

/// If most lines start with a rising number, moves it to the field `time`. Returns the unit if the
/// numbers have the six digits of MIT's Raft labs.
fn take_counters(events: &mut [LogEvent]) -> Option<&'static str> {
    let counter = |event: &LogEvent| {
        let rest = event.text.trim_start_matches(['[', ' ']);
        let start = event.text.len() - rest.len();
        let (Stamp::Number { billionths, unit }, length) = stamp::number(rest)? else {
            return None;
        };
        let is_time = unit.is_some() || length >= 4 || rest[..length].contains('.');
        let is_alone = rest[length..].starts_with([' ', ']', '\t']);
        let is_other = || header::timestamp(&event.text).is_some_and(|(_, at)| at.start == start);
        let size = billionths.saturating_mul(unit.unwrap_or(1).into());
        (is_time && is_alone && !is_other()).then_some((size, start..start + length))
    };
    let found: Vec<_> = events.iter().map(counter).collect();
    let sizes: Vec<i128> = found.iter().flatten().map(|(size, _)| *size).collect();
    let falls = sizes.array_windows().filter(|[a, b]| b < a).count();
    // Half of a stack trace's lines are indented, at least, and three more frame it.
    let indented = events.iter().filter(|event| event.text.starts_with([' ', '\t'])).count();
    let others = events.len().saturating_sub(2 * indented + 3 * indented.min(1));
    let has_clocks = || events.iter().any(|event| header::timestamp(&event.text).is_some());
    let is_rare = sizes.len() * 2 < events.len() && (sizes.len() * 2 < others || has_clocks());
    if sizes.len() < 2 || is_rare || falls * 3 >= sizes.len() {
        return None;
    }
    let mut is_lab = true;
    for (event, (_, range)) in events.iter_mut().zip(found).filter_map(|(a, b)| Some((a, b?))) {
        let time = event.text[range.clone()].to_string();
        is_lab &= time.len() == 6 && time.bytes().all(|byte| byte.is_ascii_digit());
        event.text = header::without(&event.text, range);
        event.fields.push(("time".to_string(), time));
    }
    is_lab.then_some("100us")
}

/// Adds the field `node`, if most lines have a syslog header or begin with the name of a node.
fn add_nodes(events: &mut [LogEvent], has_topics: bool) -> bool {
    let name = |line: &str| syslog_host(line).or_else(|| leading_node(line, has_topics));
    let names: Vec<Option<String>> = events.iter().map(|event| name(&event.text)).collect();
    let lanes: BTreeMap<_, _> =
        names.iter().flatten().rev().map(|name| (name.to_lowercase(), name)).collect();
    // An untimed line without a name is of the node above it.
    let unnamed =
        events.iter().zip(&names).filter(|(event, name)| name.is_none() && !event.is_untimed);
    if names.iter().flatten().count() < unnamed.count() || lanes.len() > HOSTS_MAX {
        return false;
    }
    for (event, name) in events.iter_mut().zip(&names) {
        event
            .fields
            .extend(name.iter().map(|name| (NODE.into(), lanes[&name.to_lowercase()].clone())));
    }
    true
}

/// Returns the host in a syslog header: `Jan  2 09:00:00 web sshd: …`, or any timestamp before
/// `web sshd[7]: …`.
fn syslog_host(line: &str) -> Option<String> {
    let (_, range) = header::timestamp(line).filter(|(_, range)| range.start == 0)?;
    let mut words = line[range.end..].split_whitespace();
    let host = words.next()?;
    let program = words.next()?.strip_suffix(':')?;
    let is_host = host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let is_level = header::is_level(host) || host.chars().all(char::is_uppercase);
    let is_classic =
        range.len() == "Jan  2 09:00:00".len() && line.starts_with(char::is_alphabetic);
    let pid = program.strip_suffix(']').and_then(|rest| rest.split_once('['));
    let has_pid = pid.is_some_and(|(name, pid)| !name.is_empty() && pid.parse::<u32>().is_ok());
    ((is_classic || has_pid) && is_host && !is_level).then(|| host.to_string())
}

/// Returns a node's name such as `S1`, `Node 2` or `[3]`, if it is the first word after the
/// timestamp, the level and Go's `file.go:7:`. In MIT's Raft labs, a topic such as `VOTE` takes the
/// place of the level.
fn leading_node(line: &str, has_topics: bool) -> Option<String> {
    let message = header::timestamp(line).map_or(line.into(), |(_, at)| header::without(line, at));
    let of_glog = message
        .split_once("] ")
        .filter(|(head, _)| head.split_whitespace().count() == 3 && head.contains(".go:"));
    let mut rest = of_glog.map_or(message.as_str(), |(_, rest)| rest);
    while let Some((word, after)) = rest.split_once([' ', '\t']) {
        let is_topic = has_topics && word.bytes().take_while(u8::is_ascii_uppercase).count() > 2;
        let is_sign = matches!(word, "" | "-" | "|");
        if !(is_topic && word.len() == 4
            || is_sign
            || header::is_level(word)
            || word.contains(".go:"))
        {
            break;
        }
        rest = after;
    }
    let name = rest.trim_prefix('[');
    let (word, number, length) = prose::word_and_number(name)?;
    let is_framed = word.is_empty() && number.len() <= 2 && name[length..].starts_with(']');
    let is_named = NODE_LETTERS.contains(&word) || NODE_WORDS.contains(&&*word.to_lowercase());
    (is_framed || is_named && number.len() <= 3)
        .then(|| name[..length].replace(['[', '(', '{'], " "))
}

/// Chooses the `host` setting of a plain log. With several files, each is a lane unless its lines
/// name one node as their own, because a name in a line may be a peer's.
fn host(
    events: &[LogEvent],
    has_nodes: bool,
    has_messages: bool,
    files: &[FileStart],
) -> &'static str {
    let nodes =
        events.iter().filter_map(|event| Some((place(files, event.line).0, field(event, NODE)?)));
    let in_files: BTreeSet<_> = nodes.collect();
    let nodes: BTreeSet<&str> = in_files.iter().map(|(_, node)| *node).collect();
    let with_nodes: BTreeSet<_> = in_files.iter().map(|(file, _)| file).collect();
    let is_one_each = [nodes.len(), with_nodes.len()] == [in_files.len(); 2];
    let is_own = || has_messages || names_files(events, &[NODE.to_string()], files);
    if files.len() > 1 {
        if has_nodes && is_one_each && is_own() { NODE } else { FROM_FILE }
    } else if events.iter().any(|event| field(event, CONTAINER).is_some()) {
        CONTAINER
    } else if has_nodes {
        NODE
    } else {
        NONE
    }
}
