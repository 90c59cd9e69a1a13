//! A plot as a standalone SVG file.

use splitbrain_base::lang::Lang;
use splitbrain_draw::figure::player::plot::with_result;
use splitbrain_draw::figure::{Document, PALETTE};
use splitbrain_experiment::plot::{Mark, PlotData, PlotKind};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_layout::Size;
use yew::prelude::*;

use crate::layout::{PlotSpec, layout};
use crate::{STYLES, shapes};

/// The room around the plot, in px.
const MARGIN: f64 = 16.0;

pub struct PlotFigure<'a> {
    pub data: &'a PlotData,
    pub kind: PlotKind,
    /// What the line plot and the heat map show.
    pub statistic: Statistic,
    pub selected: Option<Mark>,
    /// In px. A heat map with too many cells is wider.
    pub width: f64,
    pub lang: Lang,
    /// One of [`THEMES`](splitbrain_draw::figure::THEMES).
    pub theme: &'static str,
    /// The title of the file. If it is empty, the plot's own is used.
    pub title: &'a str,
    /// The payload of the link to the experiment.
    pub payload: &'a str,
}

impl PlotFigure<'_> {
    /// Returns the SVG document.
    pub fn svg(&self) -> String {
        let PlotFigure { theme, payload, .. } = *self;
        let (drawing, size, title) = &self.drawing();
        let document = Document { size: *size, ground: "--panel", theme, title, payload };
        document.svg(drawing, &[PALETTE, STYLES])
    }

    /// Returns the SVG document of a saved player, in which `result` is the note and `runs` stands
    /// for the time.
    pub fn as_player(&self, height: f64, result: &str, runs: &str) -> Option<String> {
        let PlotFigure { width, theme, payload, .. } = *self;
        let (size, title) = (Size::new(width, height), &self.drawing().2);
        let document = Document { size, ground: "--panel", theme, title, payload };
        let plot = |room: Size| {
            let (drawing, size, _) = PlotFigure { width: room.width, ..*self }.drawing();
            Some((drawing, size))
        };
        with_result(&document, &plot, STYLES, result, runs)
    }

    /// The plot with its margin, its size, and the title of the file.
    fn drawing(&self) -> (Html, Size, String) {
        let PlotFigure { data, kind, statistic, selected, lang, .. } = *self;
        let width = self.width - 2.0 * MARGIN;
        let scene = layout(&PlotSpec { data, kind, statistic, selected, width, lang });
        let transform = format!("translate({0} {0})", splitbrain_draw::svg::px(MARGIN));
        let size = Size::new(scene.size.width + 2.0 * MARGIN, scene.size.height + 2.0 * MARGIN);
        let drawing = html! { <g class="plot" {transform}>{ shapes::scene(&scene) }</g> };
        (drawing, size, if self.title.is_empty() { scene.title } else { self.title.to_string() })
    }
}
