//! Reads the spans that OpenTelemetry's console exporters print in Python, JavaScript and Go.

use std::rc::Rc;

use crate::trace::read::formats::span_files::LineOf;
use crate::trace::read::log::calendar;
use crate::trace::read::spans::{Fields, Kind, Span, SpanEvent};
use crate::trace::read::text_json::TextJson;

/// What the output of each exporter contains.
const MARKERS: [&[&str]; 3] = [
    &["\"SpanKind.", "\"span_id\"", "\"parent_id\"", "\"start_time\""],
    &[" traceId: '", " id: '", " timestamp: ", " duration: "],
    &["\"SpanContext\"", "\"SpanKind\"", "\"StartTime\""],
];
/// The kinds of spans, indexed by their numbers in JavaScript, which are one less than in OTLP.
const KINDS: [Kind; 5] = [Kind::Other, Kind::Server, Kind::Client, Kind::Producer, Kind::Consumer];

pub fn recognizes(text: &str) -> bool {
    MARKERS.iter().any(|markers| markers.iter().all(|marker| text.contains(marker)))
}

pub fn spans(json: &TextJson, line_of: &LineOf) -> Option<Vec<Span>> {
    let span = python(json).or_else(|| javascript(json)).or_else(|| go(json))?;
    let first_name = json.fields().first().map(|(name, _)| &**name);
    Some(vec![Span { line: first_name.map_or(0, line_of), ..span }])
}

fn python(json: &TextJson) -> Option<Span> {
    let ids = |json: &TextJson| ids(json.get("context")?, ["trace_id", "span_id"]);
    let (trace, id) = ids(json)?;
    let status = json.get("status")?;
    let event = |event: &TextJson| SpanEvent {
        time: date(event, "timestamp"),
        name: event.text_at("name").to_string(),
        fields: attributes(event),
    };
    Some(Span {
        trace,
        id,
        parent: Some(json.text_at("parent_id").to_string()),
        follows: json.list_at("links").iter().filter_map(ids).collect(),
        resource: resource(json),
        name: json.text_at("name").to_string(),
        kind: Kind::named(json.text_at("kind")),
        start: date(json, "start_time"),
        end: date(json, "end_time"),
        has_failed: status.text_at("status_code") == "ERROR",
        status: status.text_at("description").to_string(),
        fields: attributes(json),
        events: json.list_at("events").iter().map(event).collect(),
        ..Span::default()
    })
}

fn javascript(json: &TextJson) -> Option<Span> {
    let (trace, id) = ids(json, ["traceId", "id"])?;
    let status = json.get("status")?;
    let parent = json.get("parentSpanContext").map(|context| context.text_at("spanId"));
    let link = |link: &TextJson| ids(link.get("context")?, ["traceId", "spanId"]);
    let event = |event: &TextJson| SpanEvent {
        time: match event.list_at("time") {
            [s, ns] => {
                s.whole().and_then(|s| s.checked_mul(1_000_000_000)?.checked_add(ns.whole()?))
            }
            _ => None,
        },
        name: event.text_at("name").to_string(),
        fields: attributes(event),
    };
    let kind = json.get("kind").and_then(|kind| KINDS.get(usize::try_from(kind.whole()?).ok()?));
    let start = json.ns_at("timestamp");
    Some(Span {
        trace,
        id,
        parent: Some(parent.unwrap_or(json.text_at("parentId")).to_string()),
        follows: json.list_at("links").iter().filter_map(link).collect(),
        resource: resource(json),
        name: json.text_at("name").to_string(),
        kind: kind.copied().unwrap_or_default(),
        start,
        end: start.zip(json.ns_at("duration")).map(|(start, ns)| start.saturating_add(ns)),
        has_failed: status.get("code").and_then(TextJson::whole) == Some(2),
        status: status.text_at("message").to_string(),
        fields: attributes(json),
        events: json.list_at("events").iter().map(event).collect(),
        ..Span::default()
    })
}

fn go(json: &TextJson) -> Option<Span> {
    let ids = |json: &TextJson| ids(json.get("SpanContext")?, ["TraceID", "SpanID"]);
    let (trace, id) = ids(json)?;
    let status = json.get("Status")?;
    let pair = |pair: &TextJson| {
        let (_, value) = pair.get("Value")?.get("Value")?.flat().pop()?;
        Some((pair.text_at("Key").to_string(), value))
    };
    let pairs = |json: &TextJson, name| json.list_at(name).iter().filter_map(pair).collect();
    let event = |event: &TextJson| SpanEvent {
        time: date(event, "Time"),
        name: event.text_at("Name").to_string(),
        fields: pairs(event, "Attributes"),
    };
    Some(Span {
        trace,
        id,
        parent: json.get("Parent").map(|parent| parent.text_at("SpanID").to_string()),
        follows: json.list_at("Links").iter().filter_map(ids).collect(),
        resource: Rc::new(pairs(json, "Resource")),
        name: json.text_at("Name").to_string(),
        kind: Kind::named(&json.get("SpanKind")?.plain()?),
        start: date(json, "StartTime"),
        end: date(json, "EndTime"),
        has_failed: status.text_at("Code") == "Error",
        status: status.text_at("Description").to_string(),
        fields: pairs(json, "Attributes"),
        events: json.list_at("Events").iter().map(event).collect(),
        ..Span::default()
    })
}

/// The identifiers of a trace and of a span in it.
fn ids(json: &TextJson, [trace, span]: [&str; 2]) -> Option<(String, String)> {
    Some((json.get(trace)?.text()?.to_string(), json.get(span)?.text()?.to_string()))
}

fn date(json: &TextJson, name: &str) -> Option<u64> {
    calendar::full_time(json.text_at(name))
}

fn attributes(json: &TextJson) -> Fields {
    json.get("attributes").map_or_default(TextJson::flat)
}

/// Returns the attributes of a span's resource. Older versions print them without an `attributes`
/// object around them.
fn resource(json: &TextJson) -> Rc<Fields> {
    let attributes =
        json.get("resource").map(|resource| resource.get("attributes").unwrap_or(resource));
    Rc::new(attributes.map_or_default(TextJson::flat))
}
