//! Options and messages of the diagram's lanes.

use splitbrain_presentation::events::diagram::hideable::{Hideable, HideableSet};
use splitbrain_presentation::events::lanes::verdict::Promise;
use splitbrain_presentation::player::Moment;
use splitbrain_timeline::axis::Axis;

/// View options of the lanes.
#[derive(Debug, Default)]
pub struct LaneOptions {
    /// The consistency guarantee whose violation the user chose to have explained.
    pub promise_chosen: Option<Promise>,
    /// Whether the timeline shows an order of operations that explains the clients' responses.
    pub shows_order: bool,
    /// The parts of the diagram that are hidden by default and were switched on.
    pub shown: HideableSet,
    /// Whether the timeline draws quiet stretches at their full length.
    pub shows_idle_time: bool,
    /// The folds of the timeline that are open, each by the moment at which it begins.
    pub open_folds: Vec<Moment>,
}

/// Messages about what the lanes show.
#[derive(Clone, Debug, PartialEq)]
pub enum LaneMsg {
    /// A consistency guarantee was clicked. `event` is the one that violates it, if any.
    PromisePicked {
        promise: Promise,
        event: Option<u32>,
    },
    /// Toggles the order of operations that explains the clients' responses.
    OrderSwitched,
    /// Moves to the next response that violates a consistency guarantee.
    BreakSought,
    AxisPicked {
        axis: Axis,
    },
    IdleTimeSwitched,
    /// Opens or closes the fold that begins at this moment.
    FoldToggled {
        at: Moment,
    },
    /// A filter chip of the diagram was pressed.
    Toggled {
        part: Hideable,
    },
}
