//! Imported traces: opening and searching them, and their panel.

mod assumptions;
mod controls;
pub(crate) mod events;
pub(crate) mod export;
pub(crate) mod intro;
pub(crate) mod open;
pub(crate) mod panel;
mod reading;
pub mod state;
mod strings;
pub mod tool;
pub(crate) mod update;

use splitbrain_base::lang::StaticText;
use splitbrain_page::state::tools::{Entrance, Permits, ToolInfo};
use splitbrain_page::ui::strings::STORY;

/// Its id is the address of a trace that did not come in the address, which holds nothing of it.
pub static INFO: ToolInfo = ToolInfo {
    entrance: Entrance::Dialog,
    keeps_file: true,
    permits: Permits {
        rows: false,
        // The stage would show nothing but the hosts' names.
        lists_events: true,
        column: STORY,
        sheet: strings::SEARCH,
        ..Permits::WATCHING
    },
    ..ToolInfo::new("trace", StaticText::new("Open a trace or a log…", "打开轨迹或日志…"))
};
