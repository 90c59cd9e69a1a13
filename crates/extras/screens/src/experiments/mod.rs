//! The Experiments view: many runs of a scenario as plots, in which every point opens its run.

mod fields;
mod fixed;
mod form;
mod form_view;
pub mod job;
pub(crate) mod open;
pub(crate) mod page;
mod plots;
mod run_panel;
mod save;
pub mod state;
mod story;
mod strings;
#[cfg(test)]
mod tests;
mod tuner_panel;
pub(crate) mod update;
mod values;
pub(crate) mod way_back;
