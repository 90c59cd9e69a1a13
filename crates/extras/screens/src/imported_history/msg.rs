//! The messages of an imported history's page, and its command.

use std::ops::Range;

use splitbrain_page::shell::store::effect::Effect;
use splitbrain_page::state::msg::{Msg, Opaque};

use crate::imported_history::INFO;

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
    /// A key of the history was picked, by index.
    KeyPicked {
        key: usize,
    },
    KeyStepped {
        forward: bool,
    },
    /// Moves to the next or previous key with a violation.
    BreakStepped {
        forward: bool,
    },
    /// The history has been read, and a worker is to check it.
    CheckAwaited,
    /// The worker's verdicts so far. An empty reply means that the page must run the check itself.
    CheckReplied {
        reply: String,
    },
    CheckCanceled,
    /// A violated consistency level was picked for explanation.
    LevelPicked {
        level: usize,
    },
    /// Another time range was picked for the detail view.
    SpanPicked {
        span: Range<u64>,
    },
    OperationPicked {
        operation: Option<usize>,
    },
    /// The user searched for a client, a key or a value.
    Searched {
        text: String,
    },
    /// An operation is picked and brought into view, whatever its key is.
    OperationSought {
        operation: usize,
    },
    /// Zooms in on the picked operation.
    OperationEnlarged,
    /// The operations of the proof are copied, as the file has them.
    ProofCopied,
}

impl From<HistoryMsg> for Msg {
    fn from(msg: HistoryMsg) -> Msg {
        Msg::Tool { id: INFO.id, msg: Opaque::new(msg) }
    }
}

/// Cancels the worker's check, and starts the one with this request, if any.
pub struct CheckHistory(pub Option<String>);

impl Effect for CheckHistory {
    #[cfg(all(browser, not(test)))]
    fn run(&self, store: &std::rc::Rc<splitbrain_page::shell::store::Store>) {
        crate::imported_history::browser::judge(store, self.0.clone());
    }
}
