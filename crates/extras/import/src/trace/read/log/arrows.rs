//! Gives a log without vector clocks its messages, and says how they were found.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

use crate::interface::Interface;
use crate::trace::read::clocks::{Log, LogEvent};
use crate::trace::read::limits::{EVENTS_MAX, HOSTS_MAX};
use crate::trace::read::log::columns::{Columns, field};
use crate::trace::read::log::endpoints::Peers;
use crate::trace::read::log::matching::{Endpoint, IDS, KIND, Matcher, OBJECT, Pair, TERM, TYPES};
use crate::trace::read::log::prose::Direction;
use crate::trace::read::log::texts::MESSAGES;
use crate::trace::read::log::{etcd, prose};
use crate::trace::read::options::FROM_MESSAGE_LABEL;
use crate::trace::read::options::{FROM_MESSAGE, FROM_TEXT, NONE, Setting};
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::report::{Reporter, listed};

const SPECIAL: [&str; 5] = [FROM_TEXT, KIND, TERM, OBJECT, NONE];
/// The most earlier sends that a line about a lost message is compared with.
const SENDS_COMPARED: usize = 1_000;

/// Sets the messages of a log whose events are in order. `times` are the fields with timestamps.
pub fn add(
    log: &mut Log,
    columns: &Columns,
    peers: &Peers,
    times: &[String],
    report: &Reporter,
) -> Result<(), TraceError> {
    let given = columns.given(Setting::MatchBy, &SPECIAL, report)?;
    let of_etcd = if peers.is_given { None } else { etcd::endpoints(log) };
    let is_etcd = of_etcd.is_some();
    let mut ends = of_etcd.unwrap_or_else(|| peers.endpoints(log, columns, report));
    let is_to_itself = |end: &Endpoint| end.peer == Some(log.events[end.event].host);
    let to_itself = ends.iter().filter(|end| end.is_send && is_to_itself(end)).count();
    ends.retain(|end| !is_to_itself(end));
    let is_prose = report.assumed(Setting::Sender).is_some_and(|sender| sender == FROM_TEXT);
    let events = &log.events;
    let files = &report.files;
    let is_given = given.is_some();
    let matcher = Matcher { events, ends: &ends, files, is_prose, is_given };
    let unused = [times, &peers.senders, &peers.receivers].concat();
    let given = given.or(is_etcd.then(Vec::new));
    let mut keys = given.unwrap_or_else(|| matcher.keys(columns, &peers.senders, &unused));
    keys.retain(|key| key != NONE);
    if ends.iter().all(|end| end.peer.is_none() && !matcher.has_id(end, &keys)) {
        return Ok(());
    }
    let value = if keys.is_empty() { NONE.to_string() } else { keys.join(",") };
    report.assume(Setting::MatchBy, &value, &columns.choices(&SPECIAL));
    let pairs = without_cycles(&log.events, &ends, matcher.pairs(&keys));
    let mut is_matched = vec![false; ends.len()];
    pairs.iter().for_each(|pair| (is_matched[pair.0], is_matched[pair.1]) = (true, true));
    let left =
        ends.iter().zip(is_matched).filter(|(_, is_matched)| !is_matched).map(|(end, _)| *end);
    let left = left.filter(|end| end.is_sure || matcher.has_id(end, &keys));
    let is_list = is_list(&log.events, &ends, peers, report);
    let lost = if is_list { lost_sends(&log.events, columns, peers) } else { BTreeSet::new() };
    let is_whole = |end: &Endpoint| {
        let has_both = end.peer.is_some() && peers.has_both(&log.events[end.event]);
        is_list && has_both && !lost.contains(&end.event)
    };
    let (inferred, unmatched): (Vec<_>, Vec<_>) = left.partition(is_whole);
    note_matches(pairs.len(), &keys, inferred.len(), to_itself, report);
    note_unmatched(&log.events, &unmatched, report);
    report.note(
        "guessed_messages",
        if is_prose { pairs.len() } else { 0 },
        "The arrows are guessed from the hosts that the texts name, so a lost message may be \
         drawn as delivered."
            .into(),
        "箭头是根据文本中提到的主机推测的，因此丢失的消息可能被画成已送达。".into(),
    );
    log.messages = pairs.iter().map(|pair| (ends[pair.0].event, ends[pair.1].event)).collect();
    add_types(&mut log.events, &ends, columns);
    add_other_ends(log, &inferred, columns);
    if log.events.len() > EVENTS_MAX {
        return Err(TraceError::whole(Problem::TooManyEvents { max: EVENTS_MAX }));
    }
    Ok(())
}

/// Whether the log is a list of whole messages, each line standing for both ends: the lines name
/// sender and receiver, and none records the opposite end. Where a log does record it, a missing
/// end may mean a lost message.
fn is_list(events: &[LogEvent], ends: &[Endpoint], peers: &Peers, report: &Reporter) -> bool {
    let named = ends.iter().filter_map(|end| end.peer);
    let hosts: BTreeSet<u32> = events.iter().map(|event| event.host).chain(named).collect();
    let may_be_list = hosts.len() <= HOSTS_MAX
        && ends.iter().any(|end| peers.has_both(&events[end.event]))
        && ends.array_windows().all(|[a, b]| a.is_send == b.is_send);
    if !may_be_list || report.given(Setting::Host) == Some(FROM_MESSAGE) {
        return may_be_list;
    }
    let (lines, mut others): (Vec<_>, Vec<_>) =
        events.iter().partition(|event| peers.has_both(event));
    others.retain(|event| !event.is_untimed);
    let says = |event: &&LogEvent| peers.direction(event).or_else(|| prose::direction(&event.text));
    // Among other lines, `from` and `to` may be about something else, such as a change of leader.
    let are_messages =
        lines.len() > others.len() || lines.iter().all(|event| says(event).is_some());
    let logs_receives =
        ends[0].is_send && others.iter().any(|event| says(event) == Some(Direction::Receive));
    let is_list = are_messages && !logs_receives;
    report.advise("one_end_only", usize::from(!is_list), &|interface| match interface {
        Interface::CommandLine => localized!(
            "If each line is a delivered message, --host @message draws its arrow.",
            "如果每行都是一条已送达的消息，可用 --host @message 画出箭头。"
        ),
        Interface::Page => localized!(
            "If each line is a delivered message, set “{}” to “{}” to draw its arrow.",
            "如果每行都是一条已送达的消息，可将“{}”设为“{}”以画出箭头。",
            Setting::Host.label(),
            FROM_MESSAGE_LABEL
        ),
    });
    is_list
}

/// Returns the indices of the send events whose loss a later line reports. Such a line refers to
/// the latest send with the same sender, receiver, id and type.
fn lost_sends(events: &[LogEvent], columns: &Columns, peers: &Peers) -> BTreeSet<usize> {
    let keys = [columns.named(IDS), columns.named(TYPES)].concat();
    let mut sends: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    let mut lost = BTreeSet::new();
    for (at, event) in events.iter().enumerate().filter(|(_, event)| peers.has_both(event)) {
        let channel = sends.entry((peers.sender(event), peers.receiver(event))).or_default();
        if !peers.may_report_loss(event) {
            channel.extend(peers.direction(event).map(|_| at));
            continue;
        }
        let is_same = |send: &usize| {
            let own = keys.iter().filter_map(|key| Some((key, field(event, &key.path)?)));
            let mut own = own.filter(|(_, value)| prose::direction(value).is_none());
            own.all(|(key, value)| {
                field(&events[*send], &key.path).is_none_or(|sent| sent == value)
            })
        };
        let latest = channel.iter().rev().take(SENDS_COMPARED).position(is_same);
        lost.extend(latest.map(|back| channel.remove(channel.len() - 1 - back)));
    }
    lost
}

/// Adds the message's type to texts that only say `send` or `receive`, since they label arrows.
fn add_types(events: &mut [LogEvent], ends: &[Endpoint], columns: &Columns) {
    let types = [columns.named(TYPES), columns.named(MESSAGES)].concat();
    for end in ends {
        let event = &mut events[end.event];
        let is_verb = event.text.bytes().all(|byte| byte.is_ascii_lowercase())
            && prose::direction(&event.text).is_some();
        let name = types.iter().find_map(|column| field(event, &column.path));
        if let Some(name) = name.filter(|name| is_verb && *name != event.text) {
            event.text = format!("{} {name}", event.text);
        }
    }
}

/// Adds the missing end of each of these messages as a new event at the peer, next to the logged
/// end.
fn add_other_ends(log: &mut Log, ends: &[Endpoint], columns: &Columns) {
    if ends.is_empty() {
        return;
    }
    let types = columns.named(TYPES);
    let mut by_event = ends.chunk_by(|one, next| one.event == next.event).peekable();
    let mut events = Vec::new();
    let mut places = Vec::new();
    let mut added = Vec::new();
    for (at, event) in std::mem::take(&mut log.events).into_iter().enumerate() {
        let ends = by_event.next_if(|ends| ends[0].event == at).unwrap_or_default();
        let is_send = ends.first().is_none_or(|end| end.is_send);
        let label =
            types.iter().find_map(|column| field(&event, &column.path)).unwrap_or(&event.text);
        let is_verb =
            |word: &str| !word.contains(char::is_uppercase) && prose::direction(word).is_some();
        let label = label
            .split_once(' ')
            .filter(|(first, _)| is_verb(first))
            .map_or(label, |(_, rest)| rest);
        let others = ends.iter().filter_map(|end| end.peer).map(|host| LogEvent {
            host,
            line: event.line,
            time: event.time,
            text: format!("({} {label})", if is_send { "receives" } else { "sends" }),
            ..LogEvent::default()
        });
        let others: Vec<LogEvent> = others.collect();
        let first = events.len();
        if is_send {
            places.push(first);
            added.extend((1..=others.len()).map(|nth| (first, first + nth)));
            events.extend([event].into_iter().chain(others));
        } else {
            places.push(first + others.len());
            added.extend((0..others.len()).map(|nth| (first + nth, first + others.len())));
            events.extend(others.into_iter().chain([event]));
        }
    }
    log.events = events;
    log.messages.iter_mut().for_each(|pair| *pair = (places[pair.0], places[pair.1]));
    log.messages.extend(added);
}

/// Drops the pairs that would make an event its own cause.
///
/// It plays the hosts' receives in order. A receive is kept once its sender has no earlier receive
/// left, and otherwise waits for the sender. A cycle of waiting hosts is a causal cycle, and is
/// broken by dropping one of its pairs.
fn without_cycles(events: &[LogEvent], ends: &[Endpoint], pairs: Vec<Pair>) -> Vec<Pair> {
    if pairs.iter().all(|(send, receive)| send < receive) {
        return pairs;
    }
    let host = |end: usize| events[ends[end].event].host;
    // For each host, its pairs with the next one last.
    let mut waiting: BTreeMap<u32, Vec<Pair>> = BTreeMap::new();
    pairs.into_iter().rev().for_each(|pair| waiting.entry(host(pair.1)).or_default().push(pair));
    let mut kept = Vec::new();
    let hosts: Vec<u32> = waiting.keys().copied().collect();
    for start in hosts {
        // Each host on the path waits for the next one.
        let mut path = vec![start];
        while let Some(last) = path.last().copied() {
            let next = |host: u32| waiting.get(&host).and_then(|pairs| pairs.last()).copied();
            let Some(pair) = next(last) else {
                path.pop();
                continue;
            };
            let sender = host(pair.0);
            let dropped = match path.iter().position(|host| *host == sender) {
                _ if next(sender).is_none_or(|(_, receive)| receive > pair.0) => None,
                // The receive that is furthest ahead of its send is the least likely.
                Some(at) => (at..path.len()).max_by_key(|at| {
                    next(path[*at]).map(|(send, receive)| send.saturating_sub(receive))
                }),
                None => {
                    path.push(sender);
                    continue;
                }
            };
            kept.extend(dropped.is_none().then_some(pair));
            let at = dropped.unwrap_or(path.len() - 1);
            waiting.get_mut(&path[at]).and_then(Vec::pop);
            path.truncate(at.max(1));
        }
    }
    kept
}

fn note_matches(
    matched: usize,
    keys: &[String],
    inferred: usize,
    to_itself: usize,
    report: &Reporter,
) {
    let equal = match keys {
        [] => LocalizedText::default(),
        keys => LocalizedText::new(
            format!(", with equal {}", listed(keys)),
            format!("，且 {} 相同", listed(keys)),
        ),
    };
    report.note(
        "matched_messages",
        matched,
        format!(
            "Messages matched by sender and receiver{}: {matched}. If several sends fit, a receive \
             takes the latest one that keeps them in order.",
            equal.en
        ),
        format!(
            "已匹配 {matched} 条消息，依据是发送方和接收方相同{}。若有多次发送符合条件，则在保持顺序的前提下取最近的一次。",
            equal.zh
        ),
    );
    report.note(
        "inferred_events",
        inferred,
        format!(
            "Messages with only one end in the log: {inferred}. The other end is drawn in \
             parentheses at the same time: arrival times are unknown, and so are unlogged losses."
        ),
        format!("{inferred} 条消息在日志中只有一端。另一端加括号画在同一时刻，到达时间未知，未记录的丢失也无从得知。"),
    );
    report.note(
        "messages_to_self",
        to_itself,
        format!("Messages from a host to itself, which have no arrow: {to_itself}."),
        format!("{to_itself} 条消息是主机发给自己的，不画箭头。"),
    );
}

fn note_unmatched(events: &[LogEvent], unmatched: &[Endpoint], report: &Reporter) {
    for (is_send, kind, en, zh) in [
        (true, "unmatched_sends", "Sends without a matching receive", "次发送没有对应的接收"),
        (false, "unmatched_receives", "Receives without a matching send", "次接收没有对应的发送"),
    ] {
        let mut ends = unmatched.iter().filter(|end| end.is_send == is_send);
        let Some(first) = ends.next() else { continue };
        let count = ends.count() + 1;
        let line = report.line(events[first.event].line);
        report.note(
            kind,
            count,
            format!("{en}: {count} (first: {}).", line.en),
            format!("{count} {zh}（首个：{}）。", line.zh),
        );
    }
}
