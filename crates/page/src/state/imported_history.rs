//! What the first download knows of an imported history, and its messages.

use std::any::Any;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use crate::state::msg::Cmd;

#[derive(Clone, Debug, PartialEq)]
pub enum HistoryMsg {
    ExampleOpened {
        example: usize,
    },
    /// An option of `splitbrain judge` overrides what is inferred. An empty value resets it.
    OptionSet {
        name: &'static str,
        value: String,
    },
    /// A key of the history, by its place.
    KeyPicked {
        key: usize,
    },
    KeyStepped {
        forward: bool,
    },
    /// The next key with an answer that no order explains, or the one before.
    BreakStepped {
        forward: bool,
    },
    /// The history has been read, and a worker is to check it.
    CheckAwaited,
    /// The worker's verdicts so far. Without a reply the page has to do the check.
    CheckReplied {
        reply: String,
    },
    CheckCanceled,
    /// A weaker promise that was broken is to be explained.
    LevelPicked {
        level: usize,
    },
    /// Another part of the time is looked at.
    SpanPicked {
        span: Range<u64>,
    },
    OperationPicked {
        operation: Option<usize>,
    },
    /// A client, a key or a value is looked for.
    Searched {
        text: String,
    },
    /// An operation is picked and brought into view, whatever its key is.
    OperationSought {
        operation: usize,
    },
    /// The picked operation is shown as large as there is room.
    OperationEnlarged,
    /// The operations of the proof are copied, as the file has them.
    ProofCopied,
}

/// The state of the page. Its chunk makes it, and knows what it is.
pub trait HistoryPage: Any {
    /// Goes on with reading and judging while there is time. Returns whether nothing is left to do.
    fn work(&mut self, has_time: &dyn Fn() -> bool) -> bool;
    fn update(&mut self, msg: HistoryMsg) -> Vec<Cmd>;
}

pub type SharedHistoryPage = Rc<RefCell<dyn HistoryPage>>;
