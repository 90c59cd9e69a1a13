//! The state of the page. A run is derived from its scenario and may be thrown away; every edit
//! makes a new scenario.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::lanes::verdict::Promise;
use splitbrain_presentation::player::{ClusterInfo, LocalizedText, Moment, Player};
use splitbrain_scenario::comparison::ScriptMapping;
use splitbrain_scenario::link::Provenance;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::editor::{Draft, PointedLine};
use crate::explorer::Explorer;
use crate::imported_history::SharedHistoryPage;
use crate::imported_trace::ImportedTrace;
use crate::msg::{Copied, Msg};
use crate::options::{Layer, Options, Theme, View};
use crate::ring::{RingAct, RingOptions};
use crate::story::state::{Mode, StoryState};

/// Simulated microseconds in a real millisecond at speed 1×.
pub const PACE_US_PER_MS: f64 = 10.0;
/// The speeds to choose from, as multiples of the pace.
pub const SPEEDS: [f64; 8] = [0.1, 0.25, 0.5, 1.0, 2.0, 4.0, 10.0, 50.0];
pub const SPEED_NORMAL: usize = 3;

pub type SharedPlayer = Rc<RefCell<Box<dyn Player>>>;

pub struct Model {
    pub options: Options,
    pub lang: Lang,
    pub theme: Theme,
    pub system: System,
    pub layout: Layout,
    pub place: Place,
    /// The stories that were seen to their end, each followed by a space.
    pub seen: String,
    /// How often the search was asked for, and what is searched for.
    pub searches: u32,
    /// Whether the search was asked for and its field is not there yet.
    pub awaits_search: bool,
    /// How runs were shown, so that the browser's way back shows them the same.
    pub shown_as: Vec<(ValidScenario, Mode)>,
    pub query: String,
    /// The width of the page in CSS pixels.
    pub width: f64,
    /// The runs of all sides of the scenario; empty while nothing is open.
    pub runs: Vec<Run>,
    /// The side with the focus: selection and panels belong to it.
    pub side: usize,
    /// The time that the playhead moves to once it is simulated.
    pub seek_target: Option<Time>,
    /// The latest time that was shown. An edit before it keeps the old run as a branch.
    pub watched_until: Time,
    /// The engine and trace hash named by the link, until they are compared with the run.
    pub provenance: Option<Provenance>,
    pub problem: Option<Problem>,
    pub banner: Option<LocalizedText>,
    pub failed_download: Option<FailedDownload>,
    pub playing: bool,
    pub speed: usize,
    pub selection: Selection,
    pub menu: Option<Menu>,
    /// The property whose violation is being explained.
    pub violation_shown: Option<usize>,
    /// The rule that is highlighted because an explanation links to it.
    pub rule_shown: Option<&'static str>,
    /// The promise to clients whose break is explained.
    pub promise_chosen: Option<Promise>,
    /// Whether the time lines show an order that explains what clients were told.
    pub shows_order: bool,
    pub tool: Tool,
    pub tab: Tab,
    /// The content of the pane below the picture.
    pub lower_pane: LowerPane,
    pub story: StoryState,
    pub ring: RingOptions,
    pub explorer: Explorer,
    /// What is written in the editor, once something was.
    pub draft: Option<Rc<Draft>>,
    /// What was written for each exercise, as the browser keeps it.
    pub exercises_begun: String,
    pub pointed_line: PointedLine,
    pub imported_trace: Option<ImportedTrace>,
    /// The page of imported histories, once it was opened.
    pub imported_history: Option<SharedHistoryPage>,
    pub dialog: Option<Dialog>,
    pub undo: Vec<Version>,
    pub redo: Vec<Version>,
    pub branches: Vec<Branch>,
    pub branches_made: u32,
    pub announcement: String,
    pub keys_on: bool,
    pub copied: Option<Copied>,
    /// The time of the last frame; `None` while there are no frames.
    pub frame_ms: Option<f64>,
    /// The part of a microsecond that the playhead has yet to move.
    pub carry_us: f64,
    pub generation: u32,
}

/// What the page shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The front door, with a run to begin with.
    Start,
    Gallery,
    /// What clients of another system saw.
    History,
    Run,
}

/// Preferences of the device.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct System {
    pub dark: bool,
    pub reduced_motion: bool,
}

/// The run of a scenario or of one of its sides. The playheads of all sides stand at the same time.
#[derive(Clone)]
pub struct Run {
    /// The scenario with all of its sides. This is what is edited, linked and saved. An imported
    /// trace has none.
    pub whole: Option<ValidScenario>,
    /// The scenario of this side alone.
    pub scenario: Rc<Scenario>,
    pub script_mapping: Rc<ScriptMapping>,
    pub player: SharedPlayer,
    pub cluster: Rc<ClusterInfo>,
    pub playhead: Moment,
    pub finished: bool,
    pub simulated: Time,
    pub events: u32,
    /// The part that the space-time diagram shows, from and to; the diagram keeps it up to date.
    pub in_view: Cell<(Time, Time)>,
}

/// A failed download of a chunk, and the message that waits for it.
#[derive(Clone, Debug, PartialEq)]
pub struct FailedDownload {
    pub then: Option<Box<Msg>>,
}

/// Why something could not be opened or changed. The present run stays.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// Whether an edit was refused, and nothing was to be opened.
    pub is_edit: bool,
    pub title: LocalizedText,
    pub text: LocalizedText,
    /// The characters of a cut link that arrived, and how many it had.
    pub arrived: Option<(usize, usize)>,
    pub payload: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Selection {
    #[default]
    Nothing,
    Node(NodeId),
    Event(u32),
    Message(u32),
}

impl Selection {
    pub fn node(self) -> Option<NodeId> {
        match self {
            Selection::Node(node) => Some(node),
            _ => None,
        }
    }
}

/// An open menu for a clicked node or message, and where on the screen; without a position it is
/// beside the focused element.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Menu {
    pub of: Selection,
    pub at: Option<(f64, f64)>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    #[default]
    Select,
    Crash,
    Restart,
    Pause,
    Cut,
    Drop,
    Delay,
    Duplicate,
    Corrupt,
    Clock,
    Slow,
    LoseDisk,
    Ask,
    Leave,
    Weight,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Events,
    State,
    Faults,
    Rules,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LowerPane {
    #[default]
    Diagram,
    Log,
    /// A comparison of placement algorithms, if there is a ring.
    Comparison,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    Share,
    /// The choice of a run to compare with.
    Compare,
    Explore,
    Help,
    More,
    /// A form for a new fault, or for the one at this position in the script.
    Fault {
        index: Option<usize>,
        start: TimedFault,
    },
    Ask {
        node: NodeId,
    },
    /// A form for a request to a member of the ring.
    Place {
        act: RingAct,
        node: NodeId,
    },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    #[default]
    Wide,
    Medium,
    Narrow,
}

impl Layout {
    pub const fn of_width(width: f64) -> Layout {
        if width >= 900.0 {
            Layout::Wide
        } else if width >= 640.0 {
            Layout::Medium
        } else {
            Layout::Narrow
        }
    }
}

/// An earlier scenario and its playhead, for undo and redo.
#[derive(Clone, Debug)]
pub struct Version {
    pub scenario: ValidScenario,
    pub playhead: Moment,
}

/// A run that was kept when its past was edited.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    pub name: LocalizedText,
    pub scenario: ValidScenario,
    pub playhead: Moment,
}

impl Model {
    pub fn new(options: Options, lang: Lang, theme: Theme, system: System) -> Model {
        let (speed, keys_on) = (options.speed.map_or(SPEED_NORMAL, nearest_speed), options.keys);
        let shows_cluster = options.view == View::Topology;
        let pane = if options.view == View::Table { LowerPane::Log } else { LowerPane::Diagram };
        Model {
            options,
            lang,
            theme,
            system,
            layout: Layout::Wide,
            place: Place::Run,
            seen: String::new(),
            searches: 0,
            awaits_search: false,
            shown_as: Vec::new(),
            query: String::new(),
            width: 0.0,
            runs: Vec::new(),
            side: 0,
            seek_target: None,
            watched_until: Time::ZERO,
            provenance: None,
            problem: None,
            banner: None,
            failed_download: None,
            playing: false,
            speed,
            selection: Selection::Nothing,
            menu: None,
            violation_shown: None,
            rule_shown: None,
            promise_chosen: None,
            shows_order: false,
            tool: Tool::Select,
            tab: Tab::Events,
            lower_pane: pane,
            story: StoryState::default(),
            ring: RingOptions { shows_cluster, ..RingOptions::default() },
            explorer: Explorer::default(),
            draft: None,
            exercises_begun: String::new(),
            pointed_line: PointedLine::default(),
            imported_trace: None,
            imported_history: None,
            dialog: None,
            undo: Vec::new(),
            redo: Vec::new(),
            branches: Vec::new(),
            branches_made: 0,
            announcement: String::new(),
            keys_on,
            copied: None,
            frame_ms: None,
            carry_us: 0.0,
            generation: 0,
        }
    }

    /// The run that has the focus.
    pub fn run(&self) -> Option<&Run> {
        self.runs.get(self.side)
    }

    /// Whether every side is simulated to its end.
    pub fn finished(&self) -> bool {
        self.runs.iter().all(|run| run.finished)
    }

    /// The time up to which all sides are simulated.
    pub fn simulated(&self) -> Time {
        self.runs.iter().map(|run| run.simulated).min().unwrap_or_default()
    }

    pub fn reduced_motion(&self) -> bool {
        self.options.reduced_motion.unwrap_or(self.system.reduced_motion)
    }

    pub fn is_dark(&self) -> bool {
        match self.theme {
            Theme::Auto => self.system.dark,
            Theme::Dark => true,
            Theme::Light | Theme::Contrast => false,
        }
    }

    /// The theme that is drawn, with `auto` resolved.
    pub fn shown_theme(&self) -> &'static str {
        match self.theme {
            Theme::Contrast => "contrast",
            _ if self.is_dark() => "dark",
            _ => "light",
        }
    }

    pub fn layer(&self) -> Layer {
        self.options.layer
    }

    pub fn editable(&self) -> bool {
        !self.options.readonly && self.imported_trace.is_none()
    }
}

pub fn nearest_speed(wanted: f64) -> usize {
    let mut best = SPEED_NORMAL;
    for (index, speed) in SPEEDS.iter().enumerate() {
        if (speed - wanted).abs() < (SPEEDS[best] - wanted).abs() {
            best = index;
        }
    }
    best
}
