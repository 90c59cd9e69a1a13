//! The messages and interface of an imported history's page, as far as the first download needs
//! them.

use std::any::Any;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use crate::state::imported_file::ImportedFile;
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

/// The state of the history page, behind a trait so that its code stays in its chunk.
pub trait HistoryPage: Any {
    /// Continues parsing and checking while `has_time` holds. Returns whether it has finished.
    fn work(&mut self, has_time: &dyn Fn() -> bool) -> bool;
    /// Whether its history was pasted, so that no file has it.
    fn is_pasted(&self) -> bool;
    /// The history as its tab keeps it, once there is one.
    fn file(&self) -> Option<ImportedFile>;
    fn update(&mut self, msg: HistoryMsg) -> Vec<Cmd>;
}

pub type SharedHistoryPage = Rc<RefCell<dyn HistoryPage>>;
