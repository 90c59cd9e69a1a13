//! The page that checks an imported history: the invocations and responses of a real system's
//! clients.

#[cfg(all(browser, not(test)))]
mod browser;
mod check;
mod close_up;
mod details;
mod examples;
mod import;
pub mod msg;
mod open;
pub(crate) mod opened;
mod options;
mod overview;
pub(crate) mod page;
mod search;
mod strings;
pub mod tool;
mod verdict;

use splitbrain_base::lang::StaticText;
use splitbrain_page::state::model::Place;
use splitbrain_page::state::tools::ToolInfo;
use splitbrain_renderer::destination::HISTORY;

pub static INFO: ToolInfo = ToolInfo {
    class: "history-page",
    keys: &["j", "ArrowDown", "ArrowUp", "Enter"],
    keeps_file: true,
    ..ToolInfo::new(HISTORY, StaticText::new("Check a history", "检查历史记录"))
};
pub const PLACE: Place = Place::Tool(&INFO);
