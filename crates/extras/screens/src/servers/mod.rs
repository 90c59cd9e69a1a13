//! The view "Your servers": which keys move when the user's own servers change.

mod answer;
mod answer_view;
mod form_view;
pub(crate) mod open;
pub(crate) mod page;
pub(crate) mod state;
mod strings;
pub mod tool;
pub(crate) mod update;
pub(crate) mod visit;

use splitbrain_base::lang::StaticText;
use splitbrain_page::state::model::Place;
use splitbrain_page::state::tools::ToolInfo;
use splitbrain_servers::link::ADDRESS;

pub static INFO: ToolInfo =
    ToolInfo::new(ADDRESS, StaticText::new("Hash keys to your servers", "把键哈希到你的服务器"));
pub const PLACE: Place = Place::Tool(&INFO);
