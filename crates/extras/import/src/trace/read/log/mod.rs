//! What all logs share once they are split into events with fields: choosing the text, the host
//! and the time, and finding the messages.

mod arrows;
pub(crate) mod calendar;
mod clock_fields;
pub(crate) mod columns;
pub(crate) mod endpoints;
mod etcd;
pub mod header;
pub mod lanes;
pub(crate) mod listed_clocks;
pub(crate) mod matching;
pub mod prose;
mod texts;
pub(crate) mod times;
pub mod untimed;

use crate::trace::read::clocks::{self, Log};
use crate::trace::read::log::columns::Columns;
use crate::trace::read::log::endpoints::Peers;
use crate::trace::read::log::untimed::Aside;
use crate::trace::read::order::Placing;
use crate::trace::read::problem::TraceError;
use crate::trace::read::trace::Trace;

/// What a format's reader knows about the fields of its events. The user's overrides come first.
#[derive(Clone, Copy, Debug, Default)]
pub struct Layout {
    /// Whether the log is structured, like JSON or logfmt: events have no texts yet, and the
    /// meaning of their fields has to be guessed.
    pub is_structured: bool,
    /// The value of the setting `host`.
    pub host: Option<&'static str>,
    /// The field that has the timestamp among other text.
    pub time: Option<&'static str>,
    /// The unit of times that are plain numbers.
    pub time_unit: Option<&'static str>,
}

/// Makes a trace of events that have fields and perhaps clocks, but no hosts and times yet.
pub fn trace(mut log: Log, layout: Layout, placing: Placing) -> Result<Trace, TraceError> {
    let report = placing.report;
    if log.events.is_empty() {
        return clocks::trace(log, placing);
    }
    let aside = if layout.is_structured { Aside::take(&mut log) } else { Aside::default() };
    let found = clock_fields::take(&mut log, layout.is_structured, report)?;
    let member = etcd::add_members(&mut log.events, layout.host, report);
    let columns = Columns::of(&log.events);
    texts::assign(&mut log.events, &columns, layout.is_structured, report)?;
    let peers = Peers::choose(&columns, report)?;
    let host = (member.or(layout.host), member.is_some() || !layout.is_structured);
    lanes::assign(&mut log, &columns, &peers, host, report)?;
    let unread = found.check(&mut log, &columns, report);
    aside.restore(&mut log);
    let times = times::assign(&mut log, &columns, layout, placing)?;
    if layout.is_structured {
        texts::complete(&mut log.events, &times);
    }
    if log.is_without_clocks {
        times::sort(&mut log.events, placing);
        arrows::add(&mut log, &columns, &peers, &times, report)?;
    }
    let mut trace = clocks::trace(log, placing)?;
    unread.into_iter().for_each(|error| trace.left_out.add(error));
    Ok(trace)
}
