//! The messages of the chunk `code`.

use splitbrain_page::state::msg::{Msg, Opaque};

use crate::code::INFO;
use crate::code::fault_draft::FaultDraft;
use crate::code::plan_edit::Act;
use crate::code::seeds::SeedsMsg;
use crate::code::work::{Build, Event};

#[derive(Clone, Debug)]
pub enum CodeMsg {
    Work(Event),
    Seeds(SeedsMsg),
    /// Runs a build of the example, on the shown scenario if there is one.
    ExampleAsked(Build),
    /// Opens the remembered module with this hash.
    ModuleChosen {
        hash: String,
    },
    ModulesForgotten,
    /// The user has stopped the run that was in progress.
    Canceled,
    /// The field with this command-line flag has a new text.
    OptionTyped {
        flag: &'static str,
        text: String,
    },
    /// A command of Maelstrom or `splitbrain test` was typed to fill in the options.
    CommandTyped {
        text: String,
    },
    OptionsSubmitted,
    /// Opens the Setup tab, which holds the options form.
    OptionsAsked,
    /// Begins or ends a fault at the playhead.
    Acted(Act),
    /// Opens the form for a new fault, or for the one at this position in the plan.
    FaultFormOpened {
        index: Option<usize>,
    },
    /// The form for a fault has changed, or was closed.
    FaultDrafted(Option<FaultDraft>),
    FaultSubmitted,
    FaultRemoved {
        index: usize,
    },
    /// Selects an event and shows it. A phone has to change its tab for that.
    EventShown {
        event: u32,
    },
    /// Filters the standard error panel to one node; `None` shows all nodes.
    StderrFiltered {
        node: Option<u16>,
    },
    /// Toggles whether the share link includes the recording.
    LinkSwitched,
}

impl From<CodeMsg> for Msg {
    fn from(msg: CodeMsg) -> Msg {
        Msg::Tool { id: INFO.id, msg: Opaque::new(msg) }
    }
}
