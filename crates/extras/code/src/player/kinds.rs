//! The kinds of a trace's messages: one for each `type`, with a color and a shape.

use std::cell::RefCell;
use std::collections::BTreeSet;

use splitbrain_maelstrom::{NodeKind, Trace, TraceMessage};
use splitbrain_presentation::cluster::roles::MessageClass;
use splitbrain_presentation::player::{Glyph, Hue, MessageKind};

use crate::player::text::{fields, printable};

/// Further types share one kind.
const KINDS_MAX: usize = 40;
/// The names that are kept for as long as the page lives.
const NAMES_MAX: usize = 10_000;
const OTHER: MessageKind = MessageKind::new("other", Hue::Ink, Glyph::Disc).called("其他");
const UNTYPED: MessageKind = MessageKind::new("no type", Hue::Ink, Glyph::Disc).called("无类型");
/// Red is for errors.
const HUES: [Hue; 5] = [Hue::Blue, Hue::Orange, Hue::Green, Hue::Pink, Hue::Sky];
const GLYPHS: [Glyph; 3] = [Glyph::Square, Glyph::Disc, Glyph::Triangle];

/// Returns the kinds, and for each of the trace's types the position of its kind.
///
/// A reply has the color of its request. The workload's types come first and the rest by name, so
/// that an edit which changes the order of messages doesn't change their colors.
pub fn kinds(trace: &Trace) -> (Vec<MessageKind>, Vec<u8>) {
    let count = trace.types.len();
    let (mut request_of, mut is_of_clients) = (vec![None; count], vec![false; count]);
    for message in &trace.messages {
        let request = message.request.map(|id| trace.messages[id as usize].kind as usize);
        let known = &mut request_of[message.kind as usize];
        *known = known.or(request.filter(|request| *request != message.kind as usize));
        is_of_clients[message.kind as usize] |= is_client(trace, message.from);
    }

    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by_key(|it| (request_of[*it].is_some(), !is_of_clients[*it], &trace.types[*it]));

    let (mut kinds, mut positions) = (Vec::<MessageKind>::new(), vec![None::<usize>; count]);
    let mut requests = 0;
    for index in order.into_iter().take(KINDS_MAX) {
        let Some(name) = lasting(&printable(&trace.types[index])) else { continue };
        let request = request_of[index].and_then(|request| positions[request]);
        let kind = match (name, request) {
            ("", _) => UNTYPED,
            ("error", _) => MessageKind::new(name, Hue::Red, Glyph::Ring),
            ("init_ok" | "topology_ok", _) => MessageKind::new(name, Hue::Ink, Glyph::Ring),
            (_, Some(request)) => MessageKind::new(name, kinds[request].hue, Glyph::Ring),
            (_, None) => {
                let (hue, round) = (HUES[requests % HUES.len()], requests / HUES.len());
                requests += 1;
                MessageKind::new(name, hue, GLYPHS[round % GLYPHS.len()])
            }
        };
        positions[index] = Some(kinds.len());
        kinds.push(kind);
    }

    let other = kinds.len();
    kinds.extend(positions.contains(&None).then_some(OTHER));
    (kinds, positions.into_iter().map(|position| position.unwrap_or(other) as u8).collect())
}

/// Returns what a message is for, as far as its ends and its type tell.
pub fn class(trace: &Trace, message: &TraceMessage) -> MessageClass {
    let request = message.request.map(|id| &trace.messages[id as usize]);
    match request {
        _ if is_client(trace, message.from) => MessageClass::Request,
        _ if is_client(trace, message.to) => MessageClass::Reply,
        Some(request) if is_heartbeat(trace, request) => MessageClass::HeartbeatReply,
        Some(_) => MessageClass::Reply,
        None if is_heartbeat(trace, message) => MessageClass::Heartbeat,
        None => MessageClass::Data,
    }
}

/// The diagram hides heartbeats at first, so only what is surely one counts: a message of that
/// name, or Raft's AppendEntries without entries.
fn is_heartbeat(trace: &Trace, message: &TraceMessage) -> bool {
    let name = &trace.types[message.kind as usize];
    let is_called = |names: [&str; 2]| names.iter().any(|it| it.eq_ignore_ascii_case(name));
    let has_no_entries = || {
        let entries = fields(&message.body).find(|(name, _)| name.eq_ignore_ascii_case("entries"));
        entries.is_some_and(|(_, entries)| matches!(entries.text(), "[]" | "null"))
    };
    is_called(["heartbeat", "ping"])
        || is_called(["MsgHeartbeat", "MsgHeartbeatResp"])
        || is_called(["append_entries", "AppendEntries"]) && has_no_entries()
}

fn is_client(trace: &Trace, node: u16) -> bool {
    trace.nodes[usize::from(node)].kind == NodeKind::Client
}

/// Returns a copy of the name that is never freed, which a [`MessageKind`] needs.
fn lasting(name: &str) -> Option<&'static str> {
    thread_local! {
        static NAMES: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
    }
    NAMES.with_borrow_mut(|names| {
        if !names.contains(name) && names.len() < NAMES_MAX {
            names.insert(String::from(name).leak());
        }
        names.get(name).copied()
    })
}
