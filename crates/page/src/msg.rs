//! Messages, which report what has happened, and commands, which the page gives to the browser in
//! return.

use std::rc::Rc;

use splitbrain_base::chunk::File;
use splitbrain_base::lang::Lang;
use splitbrain_draw::figure::FigureKind;
use splitbrain_presentation::export::Format;
use splitbrain_presentation::lanes::verdict::Promise;
use splitbrain_presentation::search_job::JobRequest;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;

use crate::editor::EditorMsg;
use crate::editor::typing::Typing;
use crate::explorer::ExplorerMsg;
use crate::imported_history::HistoryMsg;
use crate::imported_trace::ImportedTraceMsg;
use crate::model::{Dialog, LowerPane, Tab, Tool};
use crate::options::Theme;
use crate::page_cmd::PageCmd;
use crate::ring::RingMsg;
use crate::story::state::{StoryMsg, WritingMsg};

/// A position on the screen in CSS pixels.
pub type Point = (f64, f64);

/// The text that was copied last, so that its button can confirm it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copied {
    Link,
    Embed,
    /// The setup code of a documentation site.
    Setup,
    /// The operations of a proof, as a history of their own.
    Test,
    /// A sequence diagram.
    Diagram,
    Failed,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    // Opening scenarios.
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
    /// Moves to the search, and opens the gallery where there is none.
    SearchAsked,
    /// The search field has the focus.
    SearchReached,
    SearchTyped {
        text: String,
    },
    ProblemClosed,
    BannerClosed,
    /// A chunk could not be loaded; `then` is the message that waits for it.
    FetchFailed {
        then: Option<Box<Msg>>,
    },
    FetchedAgain,
    FetchGivenUp,
    // Time.
    FrameArrived {
        now_ms: f64,
    },
    PlayToggled,
    Played,
    Paused,
    Stepped {
        events: i32,
    },
    NoteStepped {
        notes: i32,
    },
    SoughtTo {
        time: Time,
    },
    SoughtToEvent {
        event: u32,
    },
    WentHome,
    WentToEnd,
    SpeedChanged {
        by: i32,
    },
    SpeedPicked {
        index: usize,
    },
    // Selecting.
    /// A node was chosen in a list or by a key, whatever tool is picked.
    NodeSelected {
        node: NodeId,
    },
    /// A node was clicked in the picture: the picked tool acts on it. `at` is `None` if it was
    /// pressed by a key.
    NodeClicked {
        node: NodeId,
        at: Option<Point>,
    },
    MessageClicked {
        message: u32,
        at: Option<Point>,
    },
    /// A message was clicked in the diagram.
    ArrowClicked {
        message: u32,
        at: Option<Point>,
    },
    EventClicked {
        event: u32,
    },
    Deselected,
    /// A promise to clients was clicked; it broke with this event.
    PromisePicked {
        promise: Promise,
        event: Option<u32>,
    },
    /// An order that explains what clients were told is to be shown, or no longer.
    OrderSwitched,
    /// The next answer that breaks a promise to clients was asked for.
    BreakSought,
    /// A side of a comparison got the focus.
    SidePicked {
        side: usize,
    },
    SideSwitched,
    MenuClosed,
    ViolationShown {
        property: usize,
    },
    RuleShown {
        key: &'static str,
    },
    ToolPicked {
        tool: Tool,
    },
    TabPicked {
        sheet: Tab,
    },
    LowerPanePicked {
        pane: LowerPane,
    },
    Story(StoryMsg),
    Writing(WritingMsg),
    Editor(EditorMsg),
    Ring(RingMsg),
    Explorer(ExplorerMsg),
    ImportedTrace(ImportedTraceMsg),
    ImportedHistory(HistoryMsg),
    DialogOpened {
        dialog: Dialog,
    },
    FaultFormOpened {
        index: Option<usize>,
    },
    DialogClosed,
    LangPicked,
    /// The embedding page set the language, which is not remembered.
    LangSet {
        lang: Lang,
    },
    ThemeSet {
        theme: Theme,
    },
    ThemePicked {
        theme: Theme,
    },
    KeysSwitched,
    // Edits of the scenario.
    /// Begin with nothing: the protocol as it comes, without requests, faults and story.
    StageEmptied,
    FaultInjected {
        fault: Fault,
    },
    DiskLost {
        node: NodeId,
    },
    CutDrawn {
        side: Vec<NodeId>,
    },
    LinkCut {
        a: NodeId,
        b: NodeId,
    },
    AllHealed,
    /// A new node joins the ring.
    NodeAdded,
    /// A request to a member of the ring, at the playhead.
    RequestMade {
        node: NodeId,
        word: RequestText,
    },
    RequestAdded {
        request: TimedRequest,
    },
    RequestChanged {
        index: usize,
        request: TimedRequest,
    },
    RequestRemoved {
        index: usize,
    },
    FaultChanged {
        index: usize,
        fault: TimedFault,
    },
    FaultAdded {
        fault: TimedFault,
    },
    FaultRemoved {
        index: usize,
    },
    ParamChanged {
        key: &'static str,
        value: String,
    },
    /// The experiment that the story proposes was asked for.
    ExperimentMade,
    /// The default values of all rules were asked for in the explanation of a violation.
    RulesMended,
    /// The same run with every rule kept is to stand beside the broken one.
    RulesCompared,
    /// All edits are taken back, so that the author's notes hold again.
    OriginalRestored,
    SideAdded {
        protocol: &'static str,
    },
    SideRemoved {
        side: usize,
    },
    /// One side is to be shown alone.
    SideKept {
        side: usize,
    },
    SeedAsked,
    SeedChanged {
        seed: u64,
    },
    UntilChanged {
        until: Time,
    },
    LossChanged {
        ppm: u32,
    },
    Undone,
    Redone,
    Branched,
    BranchPicked {
        index: usize,
    },
    BranchRemoved {
        index: usize,
    },
    // The browser.
    Resized {
        width: f64,
    },
    SchemeChanged {
        dark: bool,
    },
    MotionChanged {
        reduced: bool,
    },
    TextCopied {
        what: Copied,
    },
    CopyAsked {
        text: String,
        what: Copied,
    },
    FileAsked,
    SaveAsked,
    ExportAsked {
        format: Format,
    },
    /// Copies the part that the space-time diagram shows, as a sequence diagram.
    DiagramCopied,
    PictureAsked {
        of: FigureKind,
        png: bool,
    },
    FullscreenAsked,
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
        request: Rc<JobRequest>,
        next: Option<Rc<JobRequest>>,
    },
    /// Judges the weaker promises to the clients of an imported history.
    JudgeLevels {
        request: String,
    },
    ExplorerPause(bool),
    ExplorerStop,
    /// Simulates for some milliseconds of real time.
    Simulate,
}
