//! Reads spans of Zipkin as JSON (version 2 of its interface): in a list, or one after the other.

use std::rc::Rc;

use crate::trace::read::formats::span_files::{LineOf, has_json};
use crate::trace::read::spans::{Kind, SERVICE, Span, SpanEvent, field};
use crate::trace::read::text_json::TextJson;

pub fn recognizes(text: &str) -> bool {
    has_json(text)
        && ["\"traceId\"", "\"id\"", "\"localEndpoint\""].iter().all(|key| text.contains(key))
}

pub fn spans(json: &TextJson, line_of: &LineOf) -> Option<Vec<Span>> {
    let trace = json.get("traceId")?.text()?;
    let id = json.get("id")?.text()?;
    let mut resource = json.get("localEndpoint").map_or_default(TextJson::flat);
    for (name, _) in resource.iter_mut().filter(|(name, _)| name == "serviceName") {
        *name = SERVICE.to_string();
    }
    let fields = json.get("tags").map_or_default(TextJson::flat);
    let error = field(&fields, "error");
    let start = json.ns_at("timestamp").filter(|start| *start > 0);
    let event = |annotation: &TextJson| SpanEvent {
        time: annotation.ns_at("timestamp"),
        name: annotation.text_at("value").to_string(),
        fields: Vec::new(),
    };
    Some(vec![Span {
        trace: trace.to_string(),
        id: id.to_string(),
        parent: json.get("parentId").and_then(TextJson::text).map(str::to_string),
        resource: Rc::new(resource),
        name: json.text_at("name").to_string(),
        kind: Kind::named(json.text_at("kind")),
        is_shared: json.get("shared") == Some(&TextJson::Bool(true)),
        start,
        end: start.zip(json.ns_at("duration")).map(|(start, ns)| start.saturating_add(ns)),
        has_failed: error.is_some(),
        // The tag is the failure's message, but some tracers only set it to true.
        status: error.filter(|error| *error != "true").unwrap_or_default().to_string(),
        events: json.list_at("annotations").iter().map(event).collect(),
        line: line_of(id),
        fields,
        ..Span::default()
    }])
}
