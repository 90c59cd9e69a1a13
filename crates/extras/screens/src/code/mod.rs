//! Tests of real programs: a WASI module runs in a worker, and the page shows the trace of its run.

pub(crate) mod address;
#[cfg(all(browser, not(test)))]
mod browser;
pub(crate) mod diagram;
mod example;
mod failure;
mod fault_draft;
pub(crate) mod faults_panel;
mod form;
mod form_view;
pub(crate) mod injection;
pub mod msg;
pub(crate) mod open;
mod plan_edit;
pub mod pool;
pub mod remembered;
mod remembered_list;
pub(crate) mod results;
pub(crate) mod runs;
mod seeds;
pub(crate) mod setup;
pub(crate) mod share;
pub(crate) mod state;
mod statistics;
mod status;
pub(crate) mod stderr;
mod strings;
#[cfg(test)]
mod tests;
pub mod tool;
pub(crate) mod tools;
pub(crate) mod update;
pub mod work;

use splitbrain_base::lang::StaticText;
use splitbrain_page::state::model::{Model, Place, RunSource};
use splitbrain_page::state::tools::{Permits, ToolInfo};
use splitbrain_renderer::destination::CODE;
use yew::{Html, html};

const TEST: StaticText = StaticText::new("Test", "测试");

pub static INFO: ToolInfo = ToolInfo {
    permits: Permits {
        faults: true,
        // A test has no story to present.
        presentation: false,
        column: TEST,
        sheet: TEST,
        opens_at_sheet: true,
        tab: Some(StaticText::new("Stderr", "标准错误")),
        ..Permits::WATCHING
    },
    ..ToolInfo::new(CODE, StaticText::new("Test your code", "测试你的代码"))
};
/// The screen "Test your code". The page shows it until the user's program has run, and then
/// shows that run.
pub const PLACE: Place = Place::Tool(&INFO);

/// Whether the open run is that of a test.
pub fn has_test(model: &Model) -> bool {
    model.run_source() == RunSource::Tool(&INFO)
}

/// Whether the user is testing a program: the screen "Test your code" is shown, or the open run is
/// that program's.
pub fn is_testing(model: &Model) -> bool {
    model.place == PLACE || has_test(model)
}

/// Returns the `<style>` element of tests. The CSS ships in this chunk to keep it out of the first
/// download.
fn styles() -> Html {
    const STYLES: &str = concat!(
        include_str!("../../../../../www/styles/code.css"),
        include_str!("../../../../../www/styles/seeds.css"),
    );
    html! { <style>{ STYLES }</style> }
}
