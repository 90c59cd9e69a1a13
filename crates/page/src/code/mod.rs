//! Tests of real programs: a WASI module runs in a worker, and the page shows the trace of its run.
//! Here is what the first download needs to know of it. All else is in the chunk `code`.

pub(crate) mod address;
mod diagram;
mod example;
mod failure;
mod fault_draft;
mod faults_panel;
mod form;
mod form_view;
mod injection;
pub mod msg;
mod open;
mod plan_edit;
pub mod pool;
pub mod remembered;
mod remembered_list;
mod results;
pub(crate) mod route;
mod runs;
mod seeds;
mod setup;
mod share;
mod state;
mod statistics;
mod status;
mod stderr;
mod strings;
#[cfg(test)]
mod tests;
mod timing;
mod tools;
mod update;
pub mod work;

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use yew::{Html, html};

/// The styles come with the chunk, because the page's style sheet is a part of the first download.
fn styles() -> Html {
    const STYLES: &str = concat!(
        include_str!("../../../../www/styles/code.css"),
        include_str!("../../../../www/styles/seeds.css"),
    );
    html! { <style>{ STYLES }</style> }
}

/// A message or a command of the chunk `code`. Its type is erased so that the first download has
/// no code to clone, compare or drop it.
#[derive(Clone)]
pub struct Opaque(Rc<dyn Any>);

impl Opaque {
    pub fn new(value: impl Any) -> Opaque {
        Opaque(Rc::new(value))
    }

    pub fn get<T: Any>(&self) -> Option<&T> {
        self.0.downcast_ref()
    }
}

impl PartialEq for Opaque {
    fn eq(&self, other: &Opaque) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for Opaque {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Opaque")
    }
}
