//! The formats of traces by their names.

/// The format of a trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// A log with vector clocks, or with an expression that finds its events.
    #[default]
    ShiViz,
    /// A sequence of states, by Apalache or Quint.
    Itf,
    /// A counterexample that TLC has printed.
    Tlc,
    /// A log with a JSON object in every line.
    JsonLines,
    /// The event log that this program writes.
    Events,
    /// Spans of OpenTelemetry.
    Otlp,
    /// Spans of Jaeger.
    Jaeger,
    /// Spans of Zipkin.
    Zipkin,
}

impl Origin {
    pub const ALL: [Origin; 8] = [
        Origin::ShiViz,
        Origin::Itf,
        Origin::Tlc,
        Origin::JsonLines,
        Origin::Events,
        Origin::Otlp,
        Origin::Jaeger,
        Origin::Zipkin,
    ];

    /// The name in links.
    pub fn name(self) -> &'static str {
        match self {
            Origin::ShiViz => "shiviz",
            Origin::Itf => "itf",
            Origin::Tlc => "tlc",
            Origin::JsonLines => "json-lines",
            Origin::Events => "events",
            Origin::Otlp => "otlp",
            Origin::Jaeger => "jaeger",
            Origin::Zipkin => "zipkin",
        }
    }

    pub fn extension(self) -> &'static str {
        match self {
            Origin::ShiViz => "log",
            Origin::Itf => "itf.json",
            Origin::Tlc => "txt",
            Origin::JsonLines | Origin::Events => "jsonl",
            Origin::Otlp | Origin::Jaeger | Origin::Zipkin => "json",
        }
    }

    /// Whether the trace is made of spans.
    pub fn has_spans(self) -> bool {
        matches!(self, Origin::Otlp | Origin::Jaeger | Origin::Zipkin)
    }

    /// Whether the trace is a sequence of states.
    pub fn has_states(self) -> bool {
        matches!(self, Origin::Itf | Origin::Tlc)
    }

    /// Whether several files of this format make one trace.
    pub(crate) fn is_joinable(self) -> bool {
        !self.has_states() && self != Origin::Events
    }
}
