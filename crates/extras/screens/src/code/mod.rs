//! Tests of real programs: a WASI module runs in a worker, and the page shows the trace of its run.

pub(crate) mod address;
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

pub(crate) mod tools;
pub(crate) mod update;
pub mod work;

use yew::{Html, html};

/// Returns the `<style>` element of tests. The CSS ships in this chunk to keep it out of the first
/// download.
fn styles() -> Html {
    const STYLES: &str = concat!(
        include_str!("../../../../../www/styles/code.css"),
        include_str!("../../../../../www/styles/seeds.css"),
    );
    html! { <style>{ STYLES }</style> }
}
