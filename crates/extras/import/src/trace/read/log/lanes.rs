//! Decides which host each event of a log belongs to.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_base::localized;

use crate::interface::Interface;
use crate::trace::read::clocks::{Log, LogEvent};
use crate::trace::read::limits::HOSTS_MAX;
use crate::trace::read::log::columns::{Column, Columns, field, is_named};
use crate::trace::read::log::endpoints::Peers;
use crate::trace::read::log::prose::{self, Direction};
use crate::trace::read::options::{FROM_FILE, FROM_MESSAGE, NONE, Setting};
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::report::Reporter;
use crate::trace::read::trace::FileStart;

/// The lane of events that name no host.
pub(crate) const ONLY_HOST: &str = "log";
/// The field with the name that begins a line of a plain log.
pub const NODE: &str = "node";
const SPECIAL: [&str; 3] = [FROM_FILE, FROM_MESSAGE, NONE];

const MACHINES: &[&str] = &["host", "hostname", "hosthostname", "machine"];
const NODES: &[&str] = &[
    "node",
    "nodeid",
    "nodename",
    "nid",
    "replica",
    "replicaid",
    "serverid",
    "memberid",
    "localmemberid",
    "raftid",
    "me",
    "myid",
    "self",
    "instance",
    "instanceid",
    "pod",
    "podname",
    "container",
    "containername",
];
const SERVICES: &[&str] = &["service", "servicename"];
/// Names of fields that are weak evidence of the host: they may name a peer, or change with every
/// restart.
const WEAK: &[&str] =
    &["server", "servername", "process", "processname", "actor", "pid", "processid"];

/// Whether a field is one that usually names the host.
pub fn is_host(path: &str) -> bool {
    [MACHINES, NODES, SERVICES, WEAK].iter().any(|names| is_named(path, names))
}

/// Sets the host of every event. `fixed` is the reader's own choice. An event that names no host
/// is left out, unless `keeps_all` is set.
pub(crate) fn assign(
    log: &mut Log,
    columns: &Columns,
    peers: &Peers,
    (fixed, keeps_all): (Option<&str>, bool),
    report: &Reporter,
) -> Result<(), TraceError> {
    // Stored links name this field for plain logs in which it is no longer found.
    let is_gone = fixed.is_some() && report.given(Setting::Host) == Some(NODE);
    let given = columns.given(Setting::Host, &SPECIAL, report);
    let given = if is_gone { given.unwrap_or_default() } else { given? };

    let chosen = given.or(fixed.map(|path| vec![path.to_string()]));
    // Other usual fields stand in, as when several loggers write to one file.
    let others = if chosen.is_none() { candidates(columns, log.events.len()) } else { Vec::new() };
    let paths = chosen.unwrap_or_else(|| choose(log, columns, &others, peers, &report.files));

    report.assume(Setting::Host, &paths.join(","), &columns.choices(&SPECIAL));
    let unused = others.first().filter(|column| paths == [FROM_FILE] && column.varies());
    if let Some(Column { path, .. }) = unused {
        note_unused_host(path, report);
    }

    let files = file_lanes(&report.files);
    let file = |event: &LogEvent| file_of(event, &report.files);
    let is_journal = paths == [FROM_MESSAGE] && peers.has_directions(&log.events);
    let mut hosts = Vec::with_capacity(log.events.len());
    for event in &mut log.events {
        let name = match paths[0].as_str() {
            NONE => Some(ONLY_HOST.to_string()),
            FROM_FILE => Some(files.get(file(event)).map_or(ONLY_HOST, String::as_str).to_string()),
            FROM_MESSAGE if is_journal && peers.direction(event) == Some(Direction::Receive) => {
                peers.receiver(event).map(str::to_string)
            }
            FROM_MESSAGE => peers.sender(event).map(str::to_string),
            _ => take_name(event, &paths, peers).or_else(|| {
                others.iter().find_map(|column| take_name(event, &[&column.path], peers))
            }),
        };
        let above = if event.is_untimed { hosts.last().copied().flatten() } else { None };
        hosts.push(name.map(|name| log.names.number(&name)).or(above));
    }

    // In a file with a single host, events that name none are its events too.
    let mut of_files: BTreeMap<usize, BTreeSet<u32>> = BTreeMap::new();
    for (event, host) in log.events.iter().zip(&hosts) {
        of_files.entry(file(event)).or_default().extend(*host);
    }

    let keeps_all = keeps_all || paths == [FROM_MESSAGE] || peers.has(&paths[0]);
    let mut hosts = hosts.into_iter();
    log.events.retain_mut(|event| {
        let named = &of_files[&file(event)];
        let host = hosts.next().flatten().or_else(|| match (named.len(), files.len() > 1) {
            (1, is_joined) if keeps_all || is_joined => named.first().copied(),
            (0, true) => Some(log.names.number(&files[file(event)])),
            _ => keeps_all.then(|| log.names.number(ONLY_HOST)),
        });
        match host {
            Some(host) => event.host = host,
            None => log.left_out.add_lines(event.line as usize, 1),
        }
        host.is_some()
    });
    check_count(&log.events)
}

/// Suggests the field at `path` in place of the files as lanes.
fn note_unused_host(path: &str, report: &Reporter) {
    report.advise("lanes_by_file", 1, &|interface| {
        let advice = match interface {
            Interface::CommandLine => localized!("use --host {path}", "使用 --host {path}"),
            Interface::Page => interface.set(Setting::Host.control(), path),
        };
        localized!(
            "Each file is a lane. If {path} names the writer of a line, {}.",
            "每个文件是一条泳道。如果 {path} 才是写下该行的节点，请{}。",
            advice
        )
    });
}

fn check_count(events: &[LogEvent]) -> Result<(), TraceError> {
    let mut hosts = BTreeSet::new();
    match events.iter().find(|event| hosts.insert(event.host) && hosts.len() > HOSTS_MAX) {
        Some(event) => {
            Err(TraceError::at(event.line as usize, Problem::TooManyHosts { max: HOSTS_MAX }))
        }
        None => Ok(()),
    }
}

/// Returns an event's host name: the values of these fields, joined by `@`. The last field is
/// removed unless it names an end of a message, because the lane shows it.
fn take_name(event: &mut LogEvent, paths: &[impl AsRef<str>], peers: &Peers) -> Option<String> {
    let values = paths.iter().filter_map(|path| field(event, path.as_ref())).map(str::trim);
    let name = values.filter(|value| !value.is_empty()).collect::<Vec<_>>().join("@");
    let last = paths.last()?.as_ref();
    if !peers.has(last) {
        event.fields.retain(|(path, _)| path != last);
    }
    Some(name).filter(|name| !name.is_empty())
}

/// The fields with usual names, if most events have one of them.
fn candidates(columns: &Columns, events: usize) -> Vec<&Column> {
    let mut named = columns.named(&[MACHINES, NODES, SERVICES, WEAK].concat());
    // MongoDB has the details of a message there, such as the host that it is about.
    named.retain(|column| !column.path.starts_with("attr."));
    let is_enough = named.iter().map(|column| column.count).sum::<usize>() * 2 >= events;
    if is_enough { named } else { Vec::new() }
}

fn choose(
    log: &Log,
    columns: &Columns,
    named: &[&Column],
    peers: &Peers,
    files: &[FileStart],
) -> Vec<String> {
    let events = &log.events;
    let one = |path: &str| vec![path.to_string()];
    if let Some(column) = named_by_clocks(log, named.iter().copied().chain(columns.all())) {
        return one(&column.path);
    }

    let most = named.iter().map(|column| column.count).max().unwrap_or(0);
    let common: Vec<&Column> =
        named.iter().copied().filter(|column| column.count * 2 > most).collect();
    let fits = |column: &&Column| column.varies() && column.values.len() <= HOSTS_MAX;
    let varying = |is_weak: bool| {
        common.iter().copied().filter(fits).find(|column| is_named(&column.path, WEAK) == is_weak)
    };

    if files.len() > 1 && events.iter().all(|event| event.clock.is_empty()) {
        let refined = varying(false).map(|column| refined(events, column, &common));
        // The same node in every file: these are its rotated logs.
        let node = || {
            common
                .iter()
                .find(|column| is_named(&column.path, NODES))
                .map(|column| one(&column.path))
        };
        let is_own = |paths: &Vec<String>| {
            names_files(events, paths, files) || are_addressed(events, paths, peers, files)
        };
        return refined.or_else(node).filter(is_own).unwrap_or_else(|| one(FROM_FILE));
    }
    if let Some(column) = varying(false) {
        return refined(events, column, &common);
    }
    if files.len() > 1 {
        return one(FROM_FILE);
    }

    let usual = || columns.all().iter().filter(fits).find(|column| peers.is_own(events, column));
    if let Some(column) = usual().or_else(|| varying(true)) {
        return one(&column.path);
    }

    let messages = events.iter().filter(|event| peers.has_both(event)).count();
    // A name that only some lines have may be that of a peer.
    match common.iter().find(|column| column.varies() || is_nearly_all(column.count, events.len()))
    {
        _ if peers.has_directions(events) => one(FROM_MESSAGE),
        _ if named.is_empty() && messages * 2 >= events.len().max(1) => one(&peers.senders[0]),
        column => one(column.map_or(NONE, |column| &column.path)),
    }
}

fn is_nearly_all(count: usize, all: usize) -> bool {
    count * 10 >= all * 9
}

fn file_of(event: &LogEvent, files: &[FileStart]) -> usize {
    files.partition_point(|file| file.line <= event.line).max(1) - 1
}

/// Whether these fields name the node that wrote each file: nearly all lines of a file have them,
/// with the same value, and that is not the name of another file. Otherwise they may name peers.
pub(crate) fn names_files(events: &[LogEvent], paths: &[String], files: &[FileStart]) -> bool {
    let mut lines = vec![(0, 0); files.len()];
    let mut names: Vec<BTreeSet<Vec<&str>>> = vec![BTreeSet::new(); files.len()];
    for event in events {
        let file = file_of(event, files);
        let name: Option<Vec<&str>> = paths.iter().map(|path| field(event, path)).collect();
        lines[file].0 += usize::from(name.is_some());
        lines[file].1 += 1;
        names[file].extend(name);
    }
    let lanes = file_lanes(files);
    let is_of = |name: &[&str], lane: &String| name.iter().any(|part| is_same_name(part, lane));
    let is_own = |(names, lane): (&BTreeSet<Vec<&str>>, &String)| {
        let is_of_another =
            |name: &Vec<&str>| !is_of(name, lane) && lanes.iter().any(|other| is_of(name, other));
        names.len() <= 1 && !names.iter().any(is_of_another)
    };
    // A node may have several files, and a machine or a service several nodes.
    let all = names.iter().flatten();
    let is_apart = all.clone().collect::<BTreeSet<_>>().len() == all.count()
        || paths.iter().any(|path| is_named(path, NODES));
    is_apart
        && lines.iter().all(|(named, all)| is_nearly_all(*named, *all))
        && names.iter().zip(&lanes).all(is_own)
}

/// Whether a value and the name of a file are of the same node, as `node1:7000` and `node1.log.1`
/// are, or `2` and `n2`.
fn is_same_name(value: &str, file: &str) -> bool {
    let start = |name: &str| {
        let stem = name.split([':', '/']).next().unwrap_or(name);
        stem.split(".log").next().unwrap_or(stem).to_lowercase()
    };
    let value = start(value);
    let file = start(file);
    let number = |name| prose::node_key(name).map(|(_, number)| number);
    value == file || number(&value).is_some_and(|own| Some(own) == number(&file))
}

/// Whether a field names the writer of each line in files that mix several nodes: its values occur
/// as the other end of messages, and none is the name of a file.
fn are_addressed(
    events: &[LogEvent],
    paths: &[String],
    peers: &Peers,
    files: &[FileStart],
) -> bool {
    let [path] = paths else { return false };
    let names: BTreeSet<&str> = events.iter().filter_map(|event| field(event, path)).collect();
    let lanes = file_lanes(files);
    let is_addressed = |event: &LogEvent| {
        let mut ends = [peers.sender(event), peers.receiver(event)].into_iter().flatten();
        let own = field(event, path);
        own.is_some() && ends.any(|end| Some(end) != own && names.contains(end))
    };
    events.iter().any(is_addressed)
        && !names.iter().any(|name| lanes.iter().any(|lane| is_same_name(name, lane)))
}

/// The first field whose values are hosts in the events' own clocks.
fn named_by_clocks<'a>(log: &Log, columns: impl Iterator<Item = &'a Column>) -> Option<&'a Column> {
    const EVENTS_LOOKED_AT: usize = 200;
    const FIELDS_LOOKED_AT: usize = 100;
    let events = log.events.iter().filter(|event| !event.clock.is_empty()).take(EVENTS_LOOKED_AT);
    let events: Vec<&LogEvent> = events.collect();
    let is_in_clock = |event: &LogEvent, column: &Column| {
        let host = field(event, &column.path).and_then(|name| log.names.find(name.trim()));
        event.clock.iter().any(|(name, count)| Some(*name) == host && *count > 0)
    };
    columns.take(FIELDS_LOOKED_AT).find(|column| {
        events.iter().filter(|event| is_in_clock(event, column)).count() * 2 > events.len()
    })
}

/// Returns the fields that together name a host: `first`, refined by others where one of its values
/// covers several nodes or services.
fn refined(events: &[LogEvent], first: &Column, common: &[&Column]) -> Vec<String> {
    let lanes = |columns: &[&Column]| {
        let values = |event| {
            columns.iter().map(|column| field(event, &column.path)).collect::<Option<Vec<_>>>()
        };
        events.iter().filter_map(values).collect::<BTreeSet<_>>().len()
    };
    let mut chosen = vec![first];
    for other in
        common.iter().copied().filter(|column| column.varies() && !is_named(&column.path, WEAK))
    {
        // A node that moves to another machine is still the same node.
        let is_node = |column: &Column| is_named(&column.path, NODES);
        if other.path == first.path || is_node(chosen[0]) {
            continue;
        }
        let both = [&[other], &chosen[..]].concat();
        let count = lanes(&both);
        if count > lanes(&chosen) && count <= HOSTS_MAX {
            chosen = if is_node(other) && count == other.values.len() { vec![other] } else { both };
        }
    }
    // A service is shown with its machine: `web@pc`.
    if chosen.len() == 1 && is_named(&chosen[0].path, SERVICES) {
        chosen.extend(
            common.iter().find(|column| is_named(&column.path, MACHINES) && !column.varies()),
        );
    }
    chosen.into_iter().map(|column| column.path.clone()).collect()
}

/// A name for each file: its path without the extension, and without the directories and the
/// base name that all files share.
fn file_lanes(files: &[FileStart]) -> Vec<String> {
    let paths = files.iter().map(|file| file.name.split(['/', '\\']).collect::<Vec<_>>());
    let mut paths: Vec<Vec<&str>> = paths.collect();
    let is_shared = |paths: &[Vec<&str>], end: fn(&[&str]) -> String| {
        paths.len() > 1 && paths.iter().all(|path| path.len() > 1 && end(path) == end(&paths[0]))
    };
    while is_shared(&paths, |path| path[0].to_string()) {
        paths.iter_mut().for_each(|path| _ = path.remove(0));
    }
    let mut has_extensions = true;
    while is_shared(&paths, |path| path[path.len() - 1].to_string()) {
        paths.iter_mut().for_each(|path| _ = path.pop());
        has_extensions = false;
    }
    let names: Vec<String> = paths.iter().map(|path| path.join("/")).collect();
    let stems = names.iter().map(|name| match name.rsplit_once('.') {
        Some((stem, end))
            if has_extensions && !stem.is_empty() && end.chars().all(char::is_alphabetic) =>
        {
            stem
        }
        _ => name,
    });
    let is_unique = stems.clone().collect::<BTreeSet<_>>().len() == names.len();
    if is_unique { stems.map(str::to_string).collect() } else { names }
}
