//! The labels of arrows and events.

use std::borrow::Cow;

use crate::trace::read::log::columns::is_named;
use crate::trace::read::log::endpoints::{RECEIVES, SENDS};
use crate::trace::read::log::header::is_level;
use crate::trace::read::log::matching::TYPES;
use crate::trace::read::log::prose::{self, Direction};
use crate::trace::read::{Event, Order, Origin, Trace};
use crate::trace::view::ImportedTracePlayer;

/// The most words of a line's header, such as its level, its logger and its host.
const HEADER_WORDS_MAX: usize = 4;

impl ImportedTracePlayer {
    /// An event's text as a label has it: in a log, without its level and the name of its lane.
    pub(super) fn gist<'a>(&self, event: &'a Event) -> Cow<'a, str> {
        if self.trace.order != Order::Hosts || self.trace.origin.has_states() {
            return event.text.as_str().into();
        }
        let gist = without_header(&event.text, &self.trace.hosts[usize::from(event.host)]);
        if gist.trim().is_empty() { event.text.as_str().into() } else { gist.into() }
    }

    /// What an arrow says: the kind of its message if the input names it, or else the text of the
    /// end that describes it.
    pub(super) fn arrow_text<'a>(&'a self, from: &'a Event, to: &'a Event) -> Cow<'a, str> {
        if let Some(kind) = self.report.kinds.get(&(from.number, to.number)) {
            return kind.into();
        }
        // A span has the name of its call, and our own deliveries that of their message.
        if self.trace.order != Order::Hosts || self.trace.origin == Origin::Events {
            return to.text.as_str().into();
        }
        if let Some(kind) = self.logged_kind(from, to) {
            return kind.into();
        }
        let describes = |event: &Event, way: Direction| {
            prose::direction(&event.text) == Some(way) && !prose::object(&event.text).is_empty()
        };
        let is_receiver_clearer =
            describes(to, Direction::Receive) && !describes(from, Direction::Send);
        self.gist(if is_receiver_clearer { to } else { from })
    }

    /// The value of a field such as `type` that both ends have, or the only end with such fields.
    /// An event's own type, such as `send` or `timeout`, differs between the ends.
    fn logged_kind<'a>(&self, from: &'a Event, to: &'a Event) -> Option<&'a str> {
        let types = |event: &'a Event| {
            let fields = event.fields.iter().filter(|field| {
                is_type(&field.0) && !field.1.is_empty() && !self.constant_fields.contains(field)
            });
            Vec::from_iter(fields.map(|(_, value)| value.as_str()))
        };
        let (sent, received) = (types(from), types(to));
        let is_agreed =
            |kind: &&str| [&sent, &received].iter().all(|all| all.is_empty() || all.contains(kind));
        let mut kinds = sent.iter().chain(&received).copied().filter(is_agreed);
        kinds.find(|kind| !prose::is_among(kind, &SENDS) && !prose::is_among(kind, &RECEIVES))
    }
}

/// A line without the level and the name `host` in its header. A word in lower case is a level only
/// beside a sign or the host, unlike that in `log compacted`.
fn without_header(text: &str, host: &str) -> String {
    let (mut kept, mut rest) = (String::new(), text.trim_start());
    for _ in 0..HEADER_WORDS_MAX {
        let (word, after) = rest.split_once([' ', '\t']).unwrap_or((rest, ""));
        let is_framed = word.starts_with(['[', '(', '<']) || word.ends_with([':', ']']);
        let is_marked = is_framed || !word.contains(char::is_lowercase);
        let is_own_level = is_level(word.trim_prefix("level="))
            && (is_marked || word.contains('=') || after_host(after.trim_start(), host).is_some());
        if (kept.is_empty() || is_framed)
            && let Some(after) = after_host(rest, host)
        {
            rest = after;
        } else if is_own_level || kept.is_empty() && matches!(word, "-" | "|") {
            rest = after;
        } else if after.is_empty() || word.contains('\n') || word.chars().all(char::is_alphabetic) {
            break;
        } else {
            kept.extend([word, " "]);
            rest = after;
        }
        rest = rest.trim_start_matches([' ', '\t']);
    }
    kept + rest
}

/// What follows the name of the host, and the signs around it, at the start of a text.
fn after_host<'a>(text: &'a str, host: &str) -> Option<&'a str> {
    let (name, rest) = text.trim_start_matches(['[', '(', '<']).split_at_checked(host.len())?;
    let rest = rest.trim_start_matches([']', ')', '>', ':']);
    let is_whole = rest.is_empty() || rest.starts_with([' ', '\t']);
    (name.eq_ignore_ascii_case(host) && is_whole).then_some(rest)
}

/// The fields that all events have with one value, even those without messages: they say nothing
/// about a message.
pub fn constant_fields(trace: &Trace) -> Vec<(String, String)> {
    let is_local = |event: &&Event| event.sent.is_empty() && event.received.is_empty();
    let mut fields = trace.events.iter().find(is_local).map_or_default(|it| it.fields.clone());
    fields.retain(|field| {
        is_type(&field.0) && trace.events.iter().all(|it| it.fields.contains(field))
    });
    fields
}

fn is_type(path: &str) -> bool {
    is_named(path, TYPES) || is_named(path, &["kind", "mtype"])
}
