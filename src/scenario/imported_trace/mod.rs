//! Imported traces: what engineers have of their own systems. Logs with vector clocks, JSON lines,
//! spans, and sequences of states of model checkers are read into one form. A trace is no scenario:
//! it can be viewed and searched, but not run, and no faults can be injected. Its link holds all of
//! its text.

pub mod axis;
mod beside;
mod clock_text;
mod clocks;
mod encoding;
mod formats;
mod left_out;
mod limits;
mod link;
mod midnight;
mod names;
mod order;
mod origin;
pub mod pattern;
mod pattern_reader;
mod problem;
pub mod search;
mod source;
mod spans;
mod stamp;
mod states;
mod text_json;
mod trace;
mod value;
mod view;

pub use crate::scenario::imported_trace::formats::Rule;
pub use crate::scenario::imported_trace::left_out::LeftOut;
pub use crate::scenario::imported_trace::limits::{
    EACH, EVENTS_MAX, EVENTS_SHOWN_MAX, HOSTS_MAX, TRACE_BYTES_MAX,
};
pub use crate::scenario::imported_trace::link::{
    EncodeError, TraceLink, decode, encode, is_linked,
};
pub use crate::scenario::imported_trace::origin::Origin;
pub use crate::scenario::imported_trace::problem::{Problem, TraceError};
pub use crate::scenario::imported_trace::source::Source;
pub use crate::scenario::imported_trace::trace::{Event, Fact, FileStart, Message, Order, Trace};
pub use crate::scenario::imported_trace::view::View;
