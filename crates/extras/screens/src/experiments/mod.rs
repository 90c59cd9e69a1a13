//! The Experiments view: many runs of a scenario as plots, in which every point opens its run.

#[cfg(all(browser, not(test)))]
pub(crate) mod browser;
mod fields;
mod fixed;
mod form;
mod form_view;
pub mod job;
pub mod msg;
pub(crate) mod open;
pub(crate) mod page;
mod plots;
mod run_panel;
mod save;
mod share;
pub mod state;
mod story;
mod strings;
#[cfg(test)]
mod tests;
pub mod tool;
mod tuner_panel;
pub(crate) mod update;
mod values;
pub(crate) mod way_back;

use splitbrain_base::lang::StaticText;
use splitbrain_page::state::model::Place;
use splitbrain_page::state::tools::{Entrance, ToolInfo};
use splitbrain_page::ui::strings::EXPERIMENTS;

pub static INFO: ToolInfo = ToolInfo {
    entrance: Entrance::Address("gallery.experiments"),
    mode: Some(EXPERIMENTS),
    class: "experiment-page",
    keys: &["s"],
    ..ToolInfo::new("experiment", StaticText::new("Run experiments", "运行实验"))
};
pub const PLACE: Place = Place::Tool(&INFO);
