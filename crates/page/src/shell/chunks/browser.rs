//! The parts of the chunks that call the browser.

use splitbrain_base::chunk;

use crate::shell::browser::lazy_commands::{self, LazyCommands};
use crate::shell::browser::viewing_commands::{self, ViewingCommands};
use crate::shell::chunks::{EDITING, VIEWING};

chunk! {
    pub static VIEWING_COMMANDS: ViewingCommands =
        "viewing" beside(VIEWING.file, "1") of viewing_commands::ALL;
    pub static LAZY_COMMANDS: LazyCommands =
        "editing" beside(EDITING.file, "1") of lazy_commands::ALL;
}
