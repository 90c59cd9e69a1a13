//! Reads traces of Zipkin as JSON (version 2 of its interface): a list of spans, or a list of such
//! lists.

use crate::trace::read::formats::{Input, documents};
use crate::trace::read::left_out::LeftOut;
use crate::trace::read::problem::TraceError;
use crate::trace::read::spans::{self, Span};
use crate::trace::read::text_json::{Lines, TextJson, position};
use crate::trace::read::trace::Trace;

/// Client and server may share one identifier. That of the client's part gets this ending.
const CLIENT: &str = "/client";

pub fn looks(text: &str) -> bool {
    text.trim_start().starts_with('[')
        && ["\"traceId\"", "\"localEndpoint\""].iter().all(|key| text.contains(key))
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let lines = Lines::of(input.text);
    let mut left_out = LeftOut::default();
    let mut spans = Vec::new();
    documents(input.text, &lines, &mut left_out, |json| {
        let lists = json.list().iter().filter(|trace| !trace.list().is_empty());
        let read = |json: &TextJson| span(json, input.text, &lines);
        spans.extend(lists.flat_map(TextJson::list).map(read));
        spans.extend(json.list().iter().filter(|json| !json.fields().is_empty()).map(read));
    });
    let (servers, mut spans): (Vec<Shared>, Vec<Shared>) =
        spans.into_iter().partition(|span| span.is_shared);
    let mut shared: Vec<(&str, &str)> =
        servers.iter().map(|server| (&*server.span.trace, &*server.span.id)).collect();
    shared.sort_unstable();
    for Shared { span, .. } in &mut spans {
        if shared.binary_search(&(&*span.trace, &*span.id)).is_ok() {
            span.id += CLIENT;
        }
    }
    let servers = servers.into_iter().map(|Shared { span, .. }| {
        let parent = Some(format!("{}{CLIENT}", span.id));
        Span { parent, ..span }
    });
    let spans = spans.into_iter().map(|span| span.span).chain(servers).collect();
    spans::trace(spans, left_out, input.part, input.placing)
}

/// A span, and whether it is the server's part of one that the client began.
struct Shared {
    span: Span,
    is_shared: bool,
}

fn span(json: &TextJson, text: &str, lines: &Lines) -> Shared {
    let string = |name: &str| json.get(name).and_then(TextJson::text).unwrap_or_default();
    let us = |name: &str| json.get(name).and_then(TextJson::whole).unwrap_or_default();
    let service = json.get("localEndpoint").and_then(|end| end.get("serviceName")?.text());
    let parent = Some(string("parentId").to_string()).filter(|id| !id.is_empty());
    let start = us("timestamp").saturating_mul(1_000);
    let fields = json.get("tags").map(TextJson::flat).unwrap_or_default();
    let span = Span {
        trace: string("traceId").to_string(),
        id: string("id").to_string(),
        service: service.unwrap_or("unknown").to_string(),
        name: string("name").to_string(),
        parent,
        is_consumer: string("kind") == "CONSUMER",
        follows: Vec::new(),
        start,
        end: start.saturating_add(us("duration").saturating_mul(1_000)),
        has_failed: fields.iter().any(|(key, _)| key == "error"),
        fields,
        line: position(text, string("id")).map_or(0, |at| lines.line(at)),
    };
    Shared { span, is_shared: json.get("shared") == Some(&TextJson::Bool(true)) }
}
