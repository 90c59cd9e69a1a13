//! An imported trace, what is shown of it, and its messages.

use std::rc::Rc;

use splitbrain_import::trace::read::{Options, Report, Rule, Setting, Source, Trace, TraceLink};
use splitbrain_presentation::player::LocalizedText;

/// The result of a run that was played without being shown: its trace hash, and its events as text.
pub type Replay = (String, String);

/// An open trace. While there is one, the page shows no run of a scenario.
#[derive(Clone)]
pub struct ImportedTrace {
    pub source: Rc<Source>,
    /// What the user chose instead of the reader's assumptions.
    pub options: Options,
    pub whole: Rc<Trace>,
    pub report: Rc<Report>,
    /// The whole trace, or the part that is shown of it.
    pub shown: Rc<Trace>,
    pub search: Search,
    /// The hosts that are shown, in this order; empty for all of them.
    pub lanes: Rc<Vec<String>>,
    /// The number of the first event that is shown, if there are too many.
    pub from: u32,
    /// Why the text is not read as it should be.
    pub problem: Option<LocalizedText>,
    /// Only the beginning of the text was read, while the expression is typed.
    pub is_beginning: bool,
}

#[derive(Clone, Default)]
pub struct Search {
    pub query: String,
    pub problem: Option<LocalizedText>,
    /// The found events, by their positions in the whole trace.
    pub all: Rc<Vec<u32>>,
    /// Those that are shown, by their positions there.
    pub found: Rc<Vec<u32>>,
    /// Whether all other events are hidden.
    pub only: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum ImportedTraceMsg {
    Searched {
        query: String,
    },
    /// Go to the next found event, or to the one before.
    Stepped {
        forward: bool,
    },
    OnlySwitched,
    /// Show another execution of the log, or lanes by another variable.
    PartPicked {
        part: String,
    },
    /// Show another execution beside this one, or none.
    PartCompared {
        part: Option<String>,
    },
    /// Hide a host, or show it again.
    HostSwitched {
        host: String,
    },
    /// Move a host before the one above it.
    HostRaised {
        host: String,
    },
    /// Show the events from this one on.
    WindowMoved {
        from: u32,
    },
    /// The axis is the log's own time, or no longer.
    TimeSwitched,
    /// Override an assumption. An empty value leaves it to the reader again.
    SettingPicked {
        setting: Setting,
        value: String,
    },
    /// An expression is typed. The beginning of the log is read by it.
    RuleTyped {
        rule: Rule,
    },
    /// The expression is done.
    RuleEntered,
}

impl ImportedTrace {
    pub fn linked(&self) -> TraceLink {
        TraceLink {
            source: (*self.source).clone(),
            find: self.search.query.clone(),
            only: self.search.only,
            lanes: self.lanes.to_vec(),
            from: self.from,
        }
    }

    /// Whether a host has a lane.
    pub fn shows(&self, host: &str) -> bool {
        self.lanes.is_empty() || self.lanes.iter().any(|lane| lane == host)
    }
}
