//! Reads the lines that etcd's Raft library logs: a member's id, then a fixed sentence.

use std::collections::{BTreeMap, BTreeSet};

use crate::trace::read::clocks::{Log, LogEvent};
use crate::trace::read::log::columns::field;
use crate::trace::read::log::lanes;
use crate::trace::read::log::matching::{Endpoint, hash};
use crate::trace::read::options::NONE;
use crate::trace::read::report::Reporter;

/// The name of the field with the member's id, as in etcd's own structured logs.
const MEMBER: &str = "local-member-id";

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Local,
    Send,
    Receive,
    /// Receives a request for a vote, and sends the response.
    Reply,
}

/// How sentences begin, without their parts in brackets. `%m` is the type of a message, `%p` its
/// other end, `%t` its term, and `%_` any other word.
const SENTENCES: [(Role, &str); 22] = [
    (Role::Send, "sent %m request to %p at term %t"),
    (Role::Send, "sends %m to %p immediately"),
    (Role::Send, "sent %m to %p after received"),
    (Role::Reply, "cast %m for %p at term %t"),
    (Role::Reply, "rejected %m from %p at term %t"),
    (Role::Receive, "received %m from %p at term %t"),
    (Role::Receive, "received %m rejection from %p at term %t"),
    (Role::Receive, "received a %m message with higher term from %p %t"),
    (Role::Receive, "ignored a %m message with lower term from %p %t"),
    (Role::Receive, "received %m from %p and starts"),
    (Role::Receive, "ignored %m from %p"),
    (Role::Local, "became %_ at term"),
    (Role::Local, "is starting a new election at term"),
    (Role::Local, "has received %_ %m votes"),
    (Role::Local, "switched to configuration"),
    (Role::Local, "elected leader %p at term"),
    (Role::Local, "lost leader %p at term"),
    (Role::Local, "changed leader from %p"),
    (Role::Local, "no leader at term"),
    (Role::Local, "stepped down to follower since"),
    (Role::Local, "starts to transfer leadership to %p"),
    (Role::Local, "restored snapshot"),
];

struct Sentence<'a> {
    role: Role,
    member: &'a str,
    kind: &'a str,
    peer: &'a str,
    term: &'a str,
}

fn is_id(word: &str) -> bool {
    (1..=16).contains(&word.len())
        && word.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

/// The sentence that begins a text, or follows a logger's header.
fn sentence(text: &str) -> Option<Sentence<'_>> {
    const HEADERS_MAX: usize = 8;
    let line = text.lines().next()?;
    let after_headers = line.match_indices([':', '\t']).map(|(at, _)| &line[at + 1..]);
    let starts =
        after_headers.filter(|rest| !rest.starts_with(char::is_numeric) || line.contains('\t'));
    [line].into_iter().chain(starts).take(HEADERS_MAX).find_map(|start| {
        let (member, rest) = start.trim_start().split_once(' ').filter(|(id, _)| is_id(id))?;
        let outside = rest.split(['[', ']']).step_by(2).flat_map(str::split_whitespace);
        let term =
            rest.rsplit_once("[term: ").and_then(|(_, after)| Some(after.split_once(']')?.0));
        SENTENCES.iter().find_map(|&(role, form)| {
            let mut found = Sentence { role, member, kind: "", peer: "", term: "" };
            let mut words = outside.clone().chain(term);
            for part in form.split(' ') {
                match (part, words.next()?) {
                    ("%m", word) if word.starts_with("Msg") => found.kind = word,
                    ("%p", word) if is_id(word) => found.peer = word,
                    ("%t", word) => found.term = word,
                    (_, word) if part == word || part == "%_" => {}
                    _ => return None,
                }
            }
            Some(found)
        })
    })
}

/// Gives Raft's lines their member as a field. Returns that field if nothing else names the lanes.
pub(crate) fn add_members(
    events: &mut [LogEvent],
    host: Option<&str>,
    report: &Reporter,
) -> Option<&'static str> {
    let mut count = 0;
    for event in events.iter_mut() {
        let Some(found) = sentence(field(event, "msg").unwrap_or(&event.text)) else { continue };
        let member = field(event, MEMBER).is_none().then(|| (MEMBER.into(), found.member.into()));
        event.fields.extend(member);
        count += 1;
    }
    report.note(
        "etcd_lines",
        count,
        format!("Lines of etcd's Raft: {count}. It logs few messages, and often only one end."),
        format!("{count} 行来自 etcd 的 Raft。它只记录少数消息，而且常常只记录一端。"),
    );
    let has_host = |event: &LogEvent| {
        event.fields.iter().any(|(path, _)| path != MEMBER && lanes::is_host(path))
    };
    (count > 0 && host.map_or(!events.iter().all(has_host), |host| host == NONE)).then_some(MEMBER)
}

/// The ends of the messages that the log states; `None` if it is not etcd's.
pub(crate) fn endpoints(log: &mut Log) -> Option<Vec<Endpoint>> {
    let events = log.events.iter().enumerate();
    let found: Vec<_> =
        events.filter_map(|(at, event)| Some((at, sentence(&event.text)?))).collect();
    // Any Raft may write `1 became leader at term 2`.
    found.iter().find(|(_, sentence)| sentence.role != Role::Local || sentence.member.len() > 8)?;
    let hosts: BTreeMap<_, _> =
        found.iter().map(|(at, sentence)| (sentence.member, log.events[*at].host)).collect();
    let mut ends = Vec::new();
    let mut received = BTreeSet::new();
    for (event, Sentence { role, member, kind, peer, term }) in found {
        let host = Some(hosts.get(peer).copied().unwrap_or_else(|| log.names.number(peer)));
        let mut add = |is_send, message: [&str; 4]| {
            ends.push(Endpoint { event, is_send, peer: host, is_sure: true, key: hash(&message) });
        };
        // A request that raises the term is logged again with its vote.
        let is_receive = matches!(role, Role::Receive | Role::Reply);
        if is_receive && (kind != "MsgVote" || received.insert([peer, member, term])) {
            add(false, [peer, member, kind, term]);
        }
        match role {
            Role::Send => add(true, [member, peer, kind, term]),
            Role::Reply => add(true, [member, peer, &format!("{kind}Resp"), term]),
            Role::Local | Role::Receive => {}
        }
    }
    Some(ends)
}
