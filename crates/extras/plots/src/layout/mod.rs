//! The geometry of plots: an experiment's CDF, line with a band and heat map, and a run's curves.

mod cdf;
mod facets;
mod frame;
mod heat_map;
mod line;
mod line_labels;
pub mod over_time;
mod scale;
mod scene;

pub use scene::{
    BASELINE, Cell, Cursor, DEPTHS, Dot, PlotSpec, Scene, Series, Target, TextRole, hatching,
};
use splitbrain_experiment::plot::PlotKind;

/// Lays out a plot. Only a heat map with too many cells becomes wider than [`PlotSpec::width`].
pub fn layout(spec: &PlotSpec) -> Scene {
    match spec.kind {
        PlotKind::Cdf => cdf::layout(spec),
        PlotKind::Line => line::layout(spec),
        PlotKind::HeatMap => heat_map::layout(spec),
    }
}
