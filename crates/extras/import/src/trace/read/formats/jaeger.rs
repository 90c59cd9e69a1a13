//! Reads Jaeger's traces, as its UI saves them and its `/api/traces` endpoint returns them.

use std::rc::Rc;

use crate::trace::read::formats::span_files::{LineOf, has_json};
use crate::trace::read::spans::{Fields, Kind, SERVICE, Span, SpanEvent, field};
use crate::trace::read::text_json::TextJson;

pub fn recognizes(text: &str) -> bool {
    let has = |key: &str| text.contains(&format!("\"{key}\""));
    has_json(text)
        && ["spanID", "operationName"].into_iter().all(has)
        && ["processes", "process"].into_iter().any(has)
}

/// The spans of a trace, or a span alone.
pub fn spans(json: &TextJson, line_of: &LineOf) -> Option<Vec<Span>> {
    let alone = json.get("operationName").map(|_| std::slice::from_ref(json));
    let found = alone.or_else(|| Some(json.get("spans")?.list()))?;
    let processes = json.get("processes").map_or(&[][..], TextJson::fields).iter();
    let processes: Vec<_> = processes.map(|(id, process)| (id, resource(process))).collect();
    let read = |json: &TextJson| {
        let listed = processes.iter().find(|(id, _)| *id == json.text_at("processID"));
        // Some versions keep the process in the span itself.
        let own = json.get("process").filter(|process| !process.fields().is_empty()).map(resource);
        let resource = own.or(listed.map(|(_, resource)| resource.clone())).unwrap_or_default();
        Span { resource, ..span(json, line_of) }
    };
    Some(found.iter().map(read).collect())
}

fn resource(process: &TextJson) -> Rc<Fields> {
    let service = process.get("serviceName").and_then(TextJson::text);
    let service = service.map(|name| (SERVICE.to_string(), name.to_string()));
    Rc::new(service.into_iter().chain(tags(process)).collect())
}

fn span(json: &TextJson, line_of: &LineOf) -> Span {
    let trace = json.text_at("traceID");
    let mut parent = None;
    let mut follows = Vec::new();
    for reference in json.list_at("references") {
        let of_trace = reference.get("traceID").and_then(TextJson::text).unwrap_or(trace);
        let id = reference.text_at("spanID").to_string();
        match reference.text_at("refType") {
            "CHILD_OF" if of_trace == trace && parent.is_none() => parent = Some(id),
            _ => follows.push((of_trace.to_string(), id)),
        }
    }
    let fields = tags(json);
    let start = json.ns_at("startTime").filter(|start| *start > 0);
    Span {
        trace: trace.to_string(),
        id: json.text_at("spanID").to_string(),
        parent: parent.or_else(|| Some(json.get("parentSpanID")?.text()?.to_string())),
        follows,
        name: json.text_at("operationName").to_string(),
        kind: Kind::named(field(&fields, "span.kind").unwrap_or_default()),
        start,
        end: start.zip(json.ns_at("duration")).map(|(start, ns)| start.saturating_add(ns)),
        has_failed: field(&fields, "error") == Some("true")
            || field(&fields, "otel.status_code") == Some("ERROR"),
        status: field(&fields, "otel.status_description").unwrap_or_default().to_string(),
        events: json.list_at("logs").iter().map(event).collect(),
        line: line_of(json.text_at("spanID")),
        fields,
        ..Span::default()
    }
}

/// Converts a log record to an event, named by its fields `event` and `message`, or else by all of
/// them.
fn event(log: &TextJson) -> SpanEvent {
    let fields = pairs(log, "fields");
    let named: Vec<&str> =
        ["event", "message"].iter().filter_map(|name| field(&fields, name)).collect();
    let all = fields.iter().map(|(key, value)| format!("{key} {value}"));
    let name = if named.is_empty() { all.collect::<Vec<_>>().join(", ") } else { named.join(": ") };
    SpanEvent { time: log.ns_at("timestamp"), name, fields }
}

/// The tags of a span or a process. Elasticsearch may have some in `tag`, with `@` for dots.
fn tags(json: &TextJson) -> Fields {
    let fields = json.get("tag").map_or_default(TextJson::flat).into_iter();
    let fields = fields.map(|(key, value)| (key.replace('@', "."), value));
    pairs(json, "tags").into_iter().chain(fields).collect()
}

fn pairs(json: &TextJson, name: &str) -> Fields {
    let pair = |tag: &TextJson| {
        Some((tag.get("key")?.text()?.to_string(), tag.get("value")?.plain()?.into_owned()))
    };
    json.list_at(name).iter().filter_map(pair).collect()
}
