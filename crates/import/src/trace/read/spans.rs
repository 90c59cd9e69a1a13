//! Makes a trace of spans: services are hosts, and a span depends on its parent. Where a span has
//! its parent in another service, arrows go there and back.

use std::collections::BTreeMap;

use crate::trace::read::left_out::LeftOut;
use crate::trace::read::limits::{EACH, EVENTS_MAX, HOSTS_MAX};
use crate::trace::read::names::Names;
use crate::trace::read::order::{Placing, Unplaced, placed};
use crate::trace::read::problem::{Expected, Problem, TraceError};
use crate::trace::read::trace::{Order, Trace};

/// The number of characters of a trace's identifier that are shown.
const ID_CHARS: usize = 7;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Span {
    pub trace: String,
    pub id: String,
    pub service: String,
    pub name: String,
    pub parent: Option<String>,
    /// The span consumes a message, so that its parent does not wait for it.
    pub is_consumer: bool,
    /// Other spans that led to this one, but don't wait for it: the trace and identifier of each.
    pub follows: Vec<(String, String)>,
    /// In ns since 1970.
    pub start: u64,
    pub end: u64,
    pub has_failed: bool,
    pub fields: Vec<(String, String)>,
    pub line: u32,
}

/// Makes a trace of the spans of one distributed trace, or of all of them.
pub fn trace(
    spans: Vec<Span>,
    mut left_out: LeftOut,
    part: Option<&str>,
    placing: Placing,
) -> Result<Trace, TraceError> {
    if spans.is_empty() {
        let expected = Problem::Shape { path: "spans".to_string(), expected: Expected::Spans };
        let none = || TraceError::whole(expected);
        return Err(left_out.first.unwrap_or_else(none));
    }
    let (parts, traces) = parts(&spans);
    let position = match part {
        None => 0,
        Some(part) => parts
            .iter()
            .position(|known| known == part)
            .ok_or_else(|| TraceError::whole(Problem::NoSuchPart { part: part.to_string() }))?,
    };
    let wanted = position.checked_sub(1).map(|nth| traces[nth].clone());
    let is_wanted = |span: &Span| wanted.as_ref().is_none_or(|wanted| span.trace == *wanted);
    let spans: Vec<Span> = spans.into_iter().filter(is_wanted).collect();
    let (hosts, events) = events(spans, &mut left_out)?;
    let (trace, _) = placed(hosts, events, Order::Named, placing);
    let parts = if parts.len() > 2 { parts } else { Vec::new() };
    let part = if parts.is_empty() { 0 } else { position };
    Ok(Trace { parts, part, left_out, ..trace })
}

/// All distributed traces together, and each alone, by the name of its first span; and their
/// identifiers.
fn parts(spans: &[Span]) -> (Vec<String>, Vec<String>) {
    let mut firsts: BTreeMap<&str, &Span> = BTreeMap::new();
    for span in spans {
        let first = firsts.entry(&span.trace).or_insert(span);
        if span.start < first.start {
            *first = span;
        }
    }
    let mut firsts: Vec<&Span> = firsts.into_values().collect();
    firsts.sort_by_key(|first| first.start);
    let label = |first: &&Span| {
        let id: String = first.trace.chars().take(ID_CHARS).collect();
        format!("{} ({id})", first.name)
    };
    let labels = std::iter::once(EACH.to_string()).chain(firsts.iter().map(label));
    (labels.collect(), firsts.iter().map(|first| first.trace.clone()).collect())
}

/// The beginning or the end of a span.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Moment {
    time: u64,
    is_end: bool,
    span: usize,
}

/// The events of all spans: the beginning of each, and the end where something waits for it.
fn events(
    spans: Vec<Span>,
    left_out: &mut LeftOut,
) -> Result<(Vec<String>, Vec<Unplaced>), TraceError> {
    let mut names = Names::default();
    let hosts: Vec<u32> = spans.iter().map(|span| names.number(&span.service)).collect();
    if names.len() > HOSTS_MAX {
        return Err(TraceError::whole(Problem::TooManyHosts { max: HOSTS_MAX }));
    }
    let by_id: BTreeMap<(&str, &str), usize> =
        spans.iter().enumerate().map(|(at, span)| ((&*span.trace, &*span.id), at)).collect();
    let find = |trace: &str, id: &str| by_id.get(&(trace, id)).copied();
    let parents: Vec<Option<usize>> =
        spans.iter().map(|span| find(&span.trace, span.parent.as_deref()?)).collect();
    count_orphans(&spans, &parents, left_out);
    let mut has_end = vec![false; spans.len()];
    for (at, parent) in parents.iter().enumerate() {
        let Some(parent) = parent.filter(|parent| hosts[*parent] != hosts[at]) else { continue };
        if waits_for(&spans[parent], &spans[at]) {
            (has_end[at], has_end[parent]) = (true, true);
        }
    }
    let starts = spans.iter().enumerate();
    let starts = starts.map(|(span, of)| Moment { time: of.start, is_end: false, span });
    let ends = spans.iter().enumerate().filter(|(span, _)| has_end[*span]);
    let ends = ends.map(|(span, of)| Moment { time: of.end, is_end: true, span });
    let mut moments: Vec<Moment> = starts.chain(ends).collect();
    if moments.len() > EVENTS_MAX {
        return Err(TraceError::whole(Problem::TooManyEvents { max: EVENTS_MAX }));
    }
    moments.sort_unstable();
    let mut place = vec![(0, None); spans.len()];
    for (moment, at) in moments.iter().zip(0..) {
        let slot = &mut place[moment.span];
        if moment.is_end { slot.1 = Some(at) } else { slot.0 = at }
    }
    let mut events: Vec<Unplaced> = moments
        .iter()
        .map(|moment| told(&spans[moment.span], moment, has_end[moment.span]))
        .collect();
    for (at, span) in spans.iter().enumerate() {
        let (start, end) = place[at];
        let follows = span.follows.iter().filter_map(|(trace, id)| find(trace, id));
        let causes = parents[at].into_iter().chain(follows).filter(|cause| *cause != at);
        let mut causes: Vec<u32> = causes.map(|cause| place[cause].0).collect();
        // A consumer often links to its own parent.
        causes.dedup();
        events[start as usize].causes = causes;
        end.into_iter().for_each(|end| events[end as usize].causes.push(start));
        let waits = parents[at].filter(|parent| waits_for(&spans[*parent], span) && *parent != at);
        if let Some(parent) = waits.and_then(|parent| place[parent].1) {
            events[parent as usize].causes.push(end.unwrap_or(start));
        }
    }
    for (event, moment) in events.iter_mut().zip(&moments) {
        event.host = hosts[moment.span] as u16;
    }
    let hosts = (0..names.len()).map(|host| names.name(host as u32).to_string()).collect();
    Ok((hosts, events))
}

/// A parent that ends later has waited, unless it has only sent a message.
fn waits_for(parent: &Span, child: &Span) -> bool {
    !child.is_consumer && child.end <= parent.end
}

/// Counts the spans whose parent was not found. Some programs write zeros where there is none.
fn count_orphans(spans: &[Span], parents: &[Option<usize>], left_out: &mut LeftOut) {
    for (span, found) in spans.iter().zip(parents) {
        if found.is_none() && span.parent.as_ref().is_some_and(|id| id.contains(|c| c != '0')) {
            left_out.orphans += 1;
            left_out.first_orphan.get_or_insert_with(|| (span.service.clone(), span.name.clone()));
        }
    }
}

fn told(span: &Span, moment: &Moment, has_end: bool) -> Unplaced {
    let failed = if span.has_failed && has_end == moment.is_end { "✗ " } else { "" };
    let ends = if moment.is_end { " ends" } else { "" };
    let us = span.end.saturating_sub(span.start) / 1_000;
    let duration = ("duration".to_string(), format!("{}.{:03} ms", us / 1_000, us % 1_000));
    Unplaced {
        line: span.line,
        text: format!("{failed}{}{ends}", span.name),
        fields: match moment.is_end {
            true => Vec::new(),
            false => std::iter::once(duration).chain(span.fields.iter().cloned()).collect(),
        },
        time: Some(moment.time),
        ..Unplaced::default()
    }
}
