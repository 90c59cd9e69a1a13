//! Reads spans of OpenTelemetry as JSON (OTLP 1.x, "JSON Protobuf Encoding"): a request, the lines
//! of the collector's file exporter, or the answer of Jaeger's and Tempo's interfaces. Protobuf's
//! own printers write the names of fields in snake case.

use std::rc::Rc;

use crate::trace::read::formats::span_files::{LineOf, has_json};
use crate::trace::read::spans::{Fields, Kind, Span, SpanEvent};
use crate::trace::read::text_json::TextJson;

/// The names of the lists of resources, and of the scopes in them, in present and older versions.
const RESOURCES: [&str; 3] = ["resourceSpans", "resource_spans", "batches"];
const SCOPES: [&str; 4] =
    ["scopeSpans", "scope_spans", "instrumentationLibrarySpans", "instrumentation_library_spans"];
const TRACE_ID: [&str; 2] = ["traceId", "trace_id"];
const SPAN_ID: [&str; 2] = ["spanId", "span_id"];
const ERROR: [&str; 2] = ["2", "STATUS_CODE_ERROR"];

pub fn recognizes(text: &str) -> bool {
    has_json(text) && SCOPES.iter().any(|name| text.contains(&format!("\"{name}\"")))
}

pub fn spans(json: &TextJson, line_of: &LineOf) -> Option<Vec<Span>> {
    let mut spans = Vec::new();
    for of_resource in json.first_of(&RESOURCES)?.list() {
        let resource = Rc::new(of_resource.get("resource").map_or_default(attributes));
        let scopes = of_resource.first_of(&SCOPES).map_or(&[][..], TextJson::list);
        let found = scopes.iter().flat_map(|scope| scope.list_at("spans"));
        spans.extend(found.map(|json| Span { resource: resource.clone(), ..span(json, line_of) }));
    }
    Some(spans)
}

fn span(json: &TextJson, line_of: &LineOf) -> Span {
    let id = |json: &TextJson, names: &[&str]| Some(json.first_of(names)?.text()?.to_string());
    let time = |json: &TextJson, names: &[&str]| json.first_of(names)?.whole().filter(|ns| *ns > 0);
    let trace = id(json, &TRACE_ID).unwrap_or_default();
    let link = |link: &TextJson| {
        Some((id(link, &TRACE_ID).unwrap_or_else(|| trace.clone()), id(link, &SPAN_ID)?))
    };
    let event = |event: &TextJson| SpanEvent {
        time: time(event, &["timeUnixNano", "time_unix_nano"]),
        name: event.text_at("name").to_string(),
        fields: attributes(event),
    };
    let status = json.get("status").unwrap_or(&TextJson::Null);
    Span {
        follows: json.list_at("links").iter().filter_map(link).collect(),
        trace,
        id: id(json, &SPAN_ID).unwrap_or_default(),
        parent: id(json, &["parentSpanId", "parent_span_id"]),
        name: json.text_at("name").to_string(),
        kind: Kind::named(&json.get("kind").and_then(TextJson::plain).unwrap_or_default()),
        start: time(json, &["startTimeUnixNano", "start_time_unix_nano"]),
        end: time(json, &["endTimeUnixNano", "end_time_unix_nano"]),
        has_failed: status
            .get("code")
            .and_then(TextJson::plain)
            .is_some_and(|code| ERROR.contains(&&*code)),
        status: status.text_at("message").to_string(),
        fields: attributes(json),
        events: json.list_at("events").iter().map(event).collect(),
        line: json.first_of(&SPAN_ID).and_then(TextJson::text).map_or(0, line_of),
        ..Span::default()
    }
}

fn attributes(json: &TextJson) -> Fields {
    json.list_at("attributes").iter().filter_map(pair).collect()
}

/// Name and value of an attribute: `{"key": "a", "value": {"stringValue": "b"}}`.
fn pair(json: &TextJson) -> Option<(String, String)> {
    let values = json.get("value")?.flat();
    let values: Vec<String> = values.into_iter().map(|(_, value)| value).collect();
    Some((json.get("key")?.text()?.to_string(), values.join(", ")))
}
