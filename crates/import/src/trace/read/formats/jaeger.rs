//! Reads traces of Jaeger as its page saves them and its interface `/api/traces` answers.

use crate::trace::read::formats::{Input, documents};
use crate::trace::read::left_out::LeftOut;
use crate::trace::read::problem::TraceError;
use crate::trace::read::spans::{self, Span};
use crate::trace::read::text_json::{Lines, TextJson, position};
use crate::trace::read::trace::Trace;

pub fn looks(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
        && ["\"spans\"", "\"processes\"", "\"operationName\""].iter().all(|key| text.contains(key))
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let lines = Lines::of(input.text);
    let mut left_out = LeftOut::default();
    let mut spans = Vec::new();
    documents(input.text, &lines, &mut left_out, |json| {
        let many = json.get("data").unwrap_or(&json).list();
        let traces = if many.is_empty() { std::slice::from_ref(&json) } else { many };
        for trace in traces {
            let found = trace.get("spans").map_or(&[][..], TextJson::list);
            spans.extend(found.iter().map(|json| span(json, trace, input.text, &lines)));
        }
    });
    spans::trace(spans, left_out, input.part, input.placing)
}

fn span(json: &TextJson, trace: &TextJson, text: &str, lines: &Lines) -> Span {
    let string = |name: &str| json.get(name).and_then(TextJson::text).unwrap_or_default();
    let ns = |name: &str| {
        json.get(name).and_then(TextJson::whole).unwrap_or_default().saturating_mul(1_000)
    };
    // Some versions keep the process in the span itself.
    let process = json.get("process").or_else(|| trace.get("processes")?.get(string("processID")));
    let service = process.and_then(|process| process.get("serviceName")?.text());
    let references = json.get("references").map_or(&[][..], TextJson::list).iter();
    let trace_of = |reference: &TextJson| {
        reference.get("traceID").and_then(TextJson::text).unwrap_or(string("traceID")).to_string()
    };
    let (waiting, following): (Vec<&TextJson>, Vec<&TextJson>) = references.partition(|of| {
        of.get("refType").and_then(TextJson::text) == Some("CHILD_OF")
            && trace_of(of) == string("traceID")
    });
    let id_of = |reference: &&TextJson| Some(reference.get("spanID")?.text()?.to_string());
    let parent = waiting.iter().find_map(id_of);
    let older = json.get("parentSpanID").and_then(TextJson::text).filter(|id| !id.is_empty());
    let tags = json.get("tags").map_or(&[][..], TextJson::list).iter();
    let fields: Vec<(String, String)> = tags.filter_map(pair).collect();
    let (id, start) = (string("spanID"), ns("startTime"));
    Span {
        trace: string("traceID").to_string(),
        id: id.to_string(),
        service: service.unwrap_or("unknown").to_string(),
        name: string("operationName").to_string(),
        parent: parent.or_else(|| older.map(str::to_string)),
        is_consumer: fields.iter().any(|(key, value)| key == "span.kind" && value == "consumer"),
        follows: following.iter().filter_map(|of| Some((trace_of(of), id_of(of)?))).collect(),
        start,
        end: start.saturating_add(ns("duration")),
        has_failed: fields.iter().any(|(key, value)| key == "error" && value == "true"),
        fields,
        line: position(text, id).map_or(0, |at| lines.line(at)),
    }
}

fn pair(tag: &TextJson) -> Option<(String, String)> {
    Some((tag.get("key")?.text()?.to_string(), tag.get("value")?.plain()?.into_owned()))
}
