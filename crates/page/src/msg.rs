//! Messages, which report what has happened, and commands, which the page gives to the browser in
//! return.

use std::rc::Rc;

use splitbrain_base::chunk::File;
use splitbrain_presentation::search_job::FullJobRequest;

use crate::code::Opaque;
use crate::comparison::SideMsg;
use crate::editor::EditorMsg;
use crate::editor::typing::Typing;
use crate::edits::EditMsg;
use crate::experiments::ExperimentMsg;
use crate::explorer::ExplorerMsg;
use crate::faults::FaultMsg;
use crate::gallery::DemoMsg;
use crate::grid::GridMsg;
use crate::imported_history::HistoryMsg;
use crate::imported_trace::ImportedTraceMsg;
use crate::lanes::LaneMsg;
use crate::model::Dialog;
use crate::notices::NoticeMsg;
use crate::panels::PanelMsg;
use crate::playback::PlaybackMsg;
use crate::ring::RingMsg;
use crate::search::SearchMsg;
use crate::selection::SelectionMsg;
use crate::settings::SettingsMsg;
use crate::sharing::{Copied, ExportMsg};
use crate::story::state::{StoryMsg, WritingMsg};

/// A message of one feature, or one that concerns the page as a whole.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// A [`crate::code::msg::CodeMsg`].
    Code(Opaque),
    Demo(DemoMsg),
    Edit(EditMsg),
    Editor(EditorMsg),
    Experiment(ExperimentMsg),
    Explorer(ExplorerMsg),
    Export(ExportMsg),
    Fault(FaultMsg),
    Grid(GridMsg),
    ImportedHistory(HistoryMsg),
    ImportedTrace(ImportedTraceMsg),
    Lane(LaneMsg),
    Notice(NoticeMsg),
    Panel(PanelMsg),
    Playback(PlaybackMsg),
    Ring(RingMsg),
    Search(SearchMsg),
    Selection(SelectionMsg),
    Settings(SettingsMsg),
    Side(SideMsg),
    Story(StoryMsg),
    Writing(WritingMsg),
    /// The payload in the address, or a message in its place.
    LinkArrived {
        payload: String,
    },
    LinkPasted {
        text: String,
    },
    /// A file that was chosen, dropped or pasted: its beginning, or all of it if it is short.
    FileRead {
        /// Empty if the text was pasted.
        name: String,
        bytes: Vec<u8>,
    },
    /// Several files that were chosen or dropped together, with their names.
    FilesRead {
        files: Vec<(String, Vec<u8>)>,
    },
    DialogOpened {
        dialog: Dialog,
    },
    DialogClosed,
    SeedAsked,
    TextCopied {
        what: Copied,
    },
    CopyAsked {
        text: String,
        what: Copied,
    },
    FileAsked,
}

macro_rules! from_feature {
    ($($variant:ident($type:ty)),* $(,)?) => {
        $(impl From<$type> for Msg {
            fn from(msg: $type) -> Msg {
                Msg::$variant(msg)
            }
        })*
    };
}

from_feature! {
    Demo(DemoMsg),
    Edit(EditMsg),
    Editor(EditorMsg),
    Experiment(ExperimentMsg),
    Explorer(ExplorerMsg),
    Export(ExportMsg),
    Fault(FaultMsg),
    Grid(GridMsg),
    ImportedHistory(HistoryMsg),
    ImportedTrace(ImportedTraceMsg),
    Lane(LaneMsg),
    Notice(NoticeMsg),
    Panel(PanelMsg),
    Playback(PlaybackMsg),
    Ring(RingMsg),
    Search(SearchMsg),
    Selection(SelectionMsg),
    Settings(SettingsMsg),
    Side(SideMsg),
    Story(StoryMsg),
    Writing(WritingMsg),
}

/// A command that the platform carries out.
#[derive(Clone, Debug, PartialEq)]
pub enum Cmd {
    /// Shows the payload in the address bar; `push` adds an entry to the history.
    ShowPayload {
        payload: String,
        push: bool,
    },
    /// Shows the link to the present scenario in the address bar.
    ShowLink,
    /// Applies theme and language to the document.
    ApplyTheme,
    Remember {
        key: &'static str,
        value: String,
    },
    Copy {
        text: String,
        what: Copied,
    },
    PickFile,
    Download {
        name: String,
        text: String,
    },
    /// Saves an SVG picture as a PNG file with the payload in it.
    DownloadPixels {
        name: String,
        svg: String,
        payload: String,
    },
    ToggleFullscreen,
    /// Scrolls to the picture, where something new is to be seen.
    ScrollToTop,
    DrawSeed,
    /// Types into the editor.
    Type(Typing),
    Page(PageCmd),
    /// Applies the message after so many milliseconds.
    Wait(i32, Box<Msg>),
    /// Loads a chunk, and then applies the message.
    Fetch {
        file: &'static File,
        then: Box<Msg>,
    },
    /// Starts this search in place of any other. `next` follows if it finds nothing, and may begin
    /// at once where there is a processor for it.
    Explore {
        request: Rc<FullJobRequest>,
        next: Option<Rc<FullJobRequest>>,
    },
    /// Ends the check of an imported history, and starts another one if there is a request.
    CheckHistory {
        request: Option<String>,
    },
    /// Starts, redirects or stops the workers, as the open experiment requires.
    RunExperiment,
    /// A command for the workers that run real programs.
    Code(Opaque),
    ExplorerPause(bool),
    ExplorerStop,
    /// Simulates for some milliseconds of real time.
    Simulate,
}

/// A command about the page itself: its address, its focus, its fields.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PageCmd {
    /// Finds the line of the script at a point of the screen, or that of the caret.
    FindLine(Option<(f64, f64)>),
    /// Takes the focus from a drawing that was clicked, so that Space goes on.
    LeaveDrawing,
    /// Says in the address whether a story is told, so that a reload shows the same.
    ShowMode { is_story: bool },
}
