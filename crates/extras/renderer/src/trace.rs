//! The trace of a real system to draw.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_import::trace::read::search::search;
use splitbrain_import::trace::read::{EVENTS_MAX, EVENTS_SHOWN_MAX, Reading, TraceLink, View};
use splitbrain_import::trace::view::ImportedTracePlayer;
use splitbrain_presentation::export::Format;
use splitbrain_presentation::player::Player;
use splitbrain_render::display::DisplayOptions;
use splitbrain_render::options::Options;
use splitbrain_render::picture::{Picture, Subject, Timeline};
use splitbrain_sim::time::Time;
use splitbrain_timeline::axis::Axis;

pub struct Trace {
    pub player: ImportedTracePlayer,
    /// The name of its file.
    pub name: String,
}

impl Subject for Trace {
    fn title(&self, lang: Lang) -> &str {
        if self.name.is_empty() { self.player.cluster().protocol.get(lang) } else { &self.name }
    }

    fn draw(&self, options: &Options) -> Result<Picture, String> {
        let player = &self.player;
        let (from, to) = player.on_axis(options.from.us(), options.at.map_or(u64::MAX, Time::us));
        let timeline = Timeline {
            noun: "trace",
            title: self.title(options.lang),
            player,
            from,
            at: options.at.map(|_| to),
            end: player.progress().simulated.max(Time::from_ms(1)),
            // A link would be the whole file.
            payload: "",
        };

        // The events of a trace say too little for rows.
        let display = DisplayOptions { axis: Some(Axis::Time), ..options.display.clone() };
        let mut picture = timeline.draw(&Options { display, ..options.clone() })?;
        if options.display.axis == Some(Axis::Rows) {
            picture.warning =
                Some("a trace has no rows, and is drawn in proportion to time".into());
        }
        Ok(picture)
    }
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
