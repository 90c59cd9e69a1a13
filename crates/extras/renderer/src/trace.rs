//! The trace of a real system to draw.

use std::rc::Rc;

use splitbrain_import::trace::read::search::search;
use splitbrain_import::trace::read::{EVENTS_MAX, EVENTS_SHOWN_MAX, Reading, TraceLink, View};
use splitbrain_import::trace::view::ImportedTracePlayer;
use splitbrain_presentation::export::Format;

pub struct Trace {
    pub player: ImportedTracePlayer,
    /// The name of its file.
    pub name: String,
}

/// What a trace is read for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// A picture or a diagram, in which constant variables have no lanes.
    Drawing,
    Events,
}

impl Purpose {
    pub fn of_export(format: Format) -> Purpose {
        if format == Format::Mermaid { Purpose::Drawing } else { Purpose::Events }
    }
}

/// The player for the part of a trace that its link shows.
pub fn player(
    link: &TraceLink,
    reading: Reading,
    purpose: Purpose,
) -> Result<ImportedTracePlayer, String> {
    let Reading { trace: whole, report, .. } = reading;
    let is_usual = link.lanes.is_empty() && purpose == Purpose::Drawing;
    let lanes = if is_usual { &report.usual_lanes(&whole) } else { &link.lanes };
    let found = search(&whole, &link.find).map_err(|error| error.message().en)?;
    let only = (link.only && !found.is_empty()).then_some(found.as_slice());
    let max = if link.from > 0 { EVENTS_SHOWN_MAX } else { EVENTS_MAX };
    let shown = whole.part(View { lanes, only, from: link.from, max });
    Ok(ImportedTracePlayer::with_report(Rc::new(shown.unwrap_or(whole)), Rc::new(report)))
}
