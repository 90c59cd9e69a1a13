//! The page with its tools, without a browser.

mod course;
mod foreign;
mod imported_files;
mod inputs;
mod model_check;
mod page;
mod searches;
mod servers;

use splitbrain_page::shell::headless::{Page, model};

pub use splitbrain_page::shell::headless::model::{press, run, seek, update};
use splitbrain_page::state::model::Model;
use splitbrain_page::state::options::Options;
use splitbrain_page::tool::register;

use crate::TOOLBOX;

pub fn fresh(options: Options) -> Model {
    register(&TOOLBOX);
    model::fresh(options)
}

pub fn opened(payload: &str) -> Model {
    register(&TOOLBOX);
    model::opened(payload)
}

pub fn open(payload: &str) -> Page {
    register(&TOOLBOX);
    Page::open(payload)
}

pub fn visit(address: &str) -> Page {
    register(&TOOLBOX);
    Page::visit(address)
}
