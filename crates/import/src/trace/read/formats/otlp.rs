//! Reads spans of OpenTelemetry as JSON (OTLP 1.x, "JSON Protobuf Encoding"): a request, the lines
//! of the collector's file exporter, or the answer of Jaeger's and Tempo's interfaces.

use crate::trace::read::formats::{Input, documents};
use crate::trace::read::left_out::LeftOut;
use crate::trace::read::problem::TraceError;
use crate::trace::read::spans::{self, Span};
use crate::trace::read::text_json::{Lines, TextJson, position};
use crate::trace::read::trace::Trace;

/// The names of the lists of resources, and of the scopes in them, in present and older versions.
const RESOURCES: [&str; 2] = ["resourceSpans", "batches"];
const SCOPES: [&str; 2] = ["scopeSpans", "instrumentationLibrarySpans"];
/// The kind of a span that nobody waits for: a consumer of messages.
const CONSUMER: [&str; 2] = ["5", "SPAN_KIND_CONSUMER"];
const ERROR: [&str; 2] = ["2", "STATUS_CODE_ERROR"];

pub fn looks(text: &str) -> bool {
    text.trim_start().starts_with('{')
        && SCOPES.iter().any(|name| text.contains(&format!("\"{name}\"")))
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let lines = Lines::of(input.text);
    let mut left_out = LeftOut::default();
    let mut spans = Vec::new();
    documents(input.text, &lines, &mut left_out, |json| {
        for resource in resources(&json) {
            let attributes = resource.get("resource").and_then(|inner| inner.get("attributes"));
            let service = attributes.and_then(|list| attribute(list, "service.name"));
            let service = service.unwrap_or_else(|| "unknown".to_string());
            let scopes = SCOPES.iter().filter_map(|name| resource.get(name));
            let found = scopes.flat_map(TextJson::list).filter_map(|scope| scope.get("spans"));
            for json in found.flat_map(TextJson::list) {
                spans.push(span(json, &service, input.text, &lines));
            }
        }
    });
    spans::trace(spans, left_out, input.part, input.placing)
}

/// The lists of resources, at most two objects deep.
fn resources<'a, 'b>(json: &'b TextJson<'a>) -> impl Iterator<Item = &'b TextJson<'a>> {
    let inner = json.fields().iter().map(|(_, value)| value);
    let lists = std::iter::once(json).chain(inner);
    lists
        .flat_map(|object| RESOURCES.iter().filter_map(|name| object.get(name)))
        .flat_map(TextJson::list)
}

fn span(json: &TextJson, service: &str, text: &str, lines: &Lines) -> Span {
    let string = |name: &str| json.get(name).and_then(TextJson::text).unwrap_or_default();
    let time = |name: &str| json.get(name).and_then(TextJson::whole).unwrap_or_default();
    let is = |json: Option<&TextJson>, known: &[&str]| {
        json.and_then(TextJson::plain).is_some_and(|plain| known.contains(&&*plain))
    };
    let parent = Some(string("parentSpanId").to_string()).filter(|id| !id.is_empty());
    let is_consumer = is(json.get("kind"), &CONSUMER);
    let links = json.get("links").map_or(&[][..], TextJson::list).iter();
    let links = links.filter_map(|link| {
        let trace = link.get("traceId").and_then(TextJson::text).unwrap_or(string("traceId"));
        Some((trace.to_string(), link.get("spanId")?.text()?.to_string()))
    });
    let attributes = json.get("attributes").map_or(&[][..], TextJson::list).iter();
    let id = string("spanId");
    Span {
        trace: string("traceId").to_string(),
        id: id.to_string(),
        service: service.to_string(),
        name: string("name").to_string(),
        parent,
        is_consumer,
        follows: links.collect(),
        start: time("startTimeUnixNano"),
        end: time("endTimeUnixNano"),
        has_failed: is(json.get("status").and_then(|status| status.get("code")), &ERROR),
        fields: attributes.filter_map(pair).collect(),
        line: position(text, id).map_or(0, |at| lines.line(at)),
    }
}

fn attribute(list: &TextJson, name: &str) -> Option<String> {
    list.list().iter().filter_map(pair).find(|(key, _)| key == name).map(|(_, value)| value)
}

/// Name and value of an attribute: `{"key": "a", "value": {"stringValue": "b"}}`.
fn pair(json: &TextJson) -> Option<(String, String)> {
    let values = json.get("value")?.flat();
    let values: Vec<String> = values.into_iter().map(|(_, value)| value).collect();
    Some((json.get("key")?.text()?.to_string(), values.join(", ")))
}
