//! What clients saw: bars for their operations on the lanes of the diagram, and the verdict on
//! their answers above it. It comes with the protocols that have such clients.

pub(crate) mod derived;
mod next_break;
mod statements;
mod strings;
pub(crate) mod update;
pub(crate) mod verdicts;

use splitbrain_presentation::lanes::verdict::Promise;

/// View options of the lanes.
#[derive(Debug, Default)]
pub struct LaneOptions {
    /// The promise to clients whose break is explained.
    pub promise_chosen: Option<Promise>,
    /// Whether the timelines show an order that explains what clients were told.
    pub shows_order: bool,
}

/// Messages about the verdict on what clients saw.
#[derive(Clone, Debug, PartialEq)]
pub enum LaneMsg {
    /// A promise to clients was clicked; it broke with this event.
    PromisePicked { promise: Promise, event: Option<u32> },
    /// An order that explains what clients were told is to be shown, or no longer.
    OrderSwitched,
    /// The next answer that breaks a promise to clients was asked for.
    BreakSought,
}
