//! An imported trace, what is shown of it, and its messages.

use std::rc::Rc;

use splitbrain_import::trace::read::{Options, Report, Rule, Setting, Source, Trace, TraceLink};
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::{Msg, Opaque};
use splitbrain_page::state::tools::Highlighted;
use splitbrain_presentation::player::LocalizedText;

use crate::imported_trace::INFO;

/// An open trace. While there is one, the page shows no run of a scenario.
#[derive(Clone)]
pub struct ImportedTrace {
    pub source: Rc<Source>,
    /// The user's overrides of what the parser infers.
    pub options: Options,
    pub whole: Rc<Trace>,
    pub report: Rc<Report>,
    /// The whole trace, or the part that is shown of it.
    pub shown: Rc<Trace>,
    pub search: Search,
    /// The hosts that are shown, in this order; empty for the usual ones.
    pub lanes: Rc<Vec<String>>,
    /// The index of the first event shown, if there are too many to show all.
    pub from: u32,
    /// Why the text could not be parsed as intended.
    pub problem: Option<LocalizedText>,
    /// Whether only the start of the text was parsed, as a preview while the parsing expression is
    /// typed.
    pub is_beginning: bool,
    /// Whether the text came in a link, so that another link discloses nothing.
    pub is_from_link: bool,
    /// Whether that link was the page's address. No other trace enters the address bar.
    pub is_in_address: bool,
}

#[derive(Clone, Default)]
pub struct Search {
    pub query: String,
    pub problem: Option<LocalizedText>,
    /// The matching events, as indices into the whole trace.
    pub all: Rc<Vec<u32>>,
    /// The matching events that are shown, as indices into the shown trace.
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
    /// Show another execution of the log.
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
    /// Switches the axis to or from the log's own timestamps.
    TimeSwitched,
    /// Overrides a setting that the parser infers. An empty value restores the inference.
    SettingPicked {
        setting: Setting,
        value: String,
    },
    /// The parsing expression changed. Only the start of the log is parsed with it, as a preview.
    RuleTyped {
        rule: Rule,
    },
    /// The parsing expression was confirmed, so the whole log is parsed.
    RuleEntered,
}

impl From<ImportedTraceMsg> for Msg {
    fn from(msg: ImportedTraceMsg) -> Msg {
        Msg::Tool { id: INFO.id, msg: Opaque::new(msg) }
    }
}

impl ImportedTrace {
    pub fn of(model: &Model) -> Option<&ImportedTrace> {
        model.run_states.get()
    }

    /// Stores it with the open run, which must be its own.
    pub fn store(self, model: &mut Model) {
        model.run_states.insert(Highlighted(self.search.found.clone()));
        model.run_states.insert(self);
    }

    pub fn linked(&self) -> TraceLink {
        TraceLink {
            source: (*self.source).clone(),
            find: self.search.query.clone(),
            only: self.search.only,
            lanes: self.lanes.to_vec(),
            from: self.from,
        }
    }

    /// The hosts that have lanes, in their order.
    pub(crate) fn shown_hosts(&self) -> Vec<String> {
        if self.lanes.is_empty() {
            self.report.usual_lanes(&self.whole)
        } else {
            self.lanes.to_vec()
        }
    }
}
