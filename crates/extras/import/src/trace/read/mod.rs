//! Imported traces: what engineers have of their own systems. Logs with vector clocks, JSON lines,
//! spans, and sequences of states of model checkers are read into one form. A trace is no scenario:
//! it can be viewed and searched, but not run, and no faults can be injected. Its link holds all of
//! its text.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod axis;
mod beside;
mod clock_text;
mod clocks;
mod ending;
pub mod formats;
mod left_out;
mod limits;
mod link;
pub(crate) mod log;
mod midnight;
mod names;
pub mod options;
mod order;
mod origin;
pub mod pattern;
mod pattern_matcher;
mod pattern_program;
mod pattern_reader;
mod problem;
mod report;
pub mod search;
mod source;
mod spans;
mod state_lanes;
mod state_messages;
mod state_network;
pub(crate) mod states;
mod text_json;
mod trace;
mod value;
mod view;

pub(crate) use crate::trace::read::formats::is_list;
pub use crate::trace::read::formats::{Rule, format_names};
pub use crate::trace::read::left_out::LeftOut;
pub use crate::trace::read::limits::{
    EACH, EVENTS_MAX, EVENTS_SHOWN_MAX, HOSTS_MAX, TRACE_BYTES_MAX,
};
pub use crate::trace::read::link::{
    EncodeError, TraceLink, decode, decode_with, encode, encode_with, from_json, is_linked, to_json,
};
pub use crate::trace::read::options::{
    FROM_FILE, FROM_MESSAGE, FROM_TEXT, FROM_VARIABLE, NONE, Options, Setting,
};
pub use crate::trace::read::origin::Origin;
pub use crate::trace::read::problem::{Problem, TraceError};
pub use crate::trace::read::report::{Assumption, Note, Reading, Report};
pub use crate::trace::read::source::Source;
pub(crate) use crate::trace::read::source::is_scenario;
pub use crate::trace::read::trace::{Event, Fact, FileStart, Message, Order, Trace};
pub use crate::trace::read::view::View;
