//! Drafts: the user's work, as the browser's storage keeps it.

use std::rc::Rc;

use splitbrain_presentation::player::Moment;

/// The start of each draft's storage key.
pub const PREFIX: &str = "draft.";
/// The address of work that no link can hold. The entry of the browser's history names its draft.
pub const DRAFT_ADDRESS: &str = "draft";
/// The storage keys under which versions up to 0.3 kept the last script, and all exercises.
pub const OLD_SCRIPT: &str = "script";
pub const OLD_EXERCISES: &str = "exercises";

#[derive(Debug, Default)]
pub struct DraftState {
    /// The draft of the open run, as this tab last read or wrote it.
    pub open: Option<Rc<Item>>,
    /// The open run's work if the storage does not have it. Its key is empty.
    pub unsaved: Option<Rc<Item>>,
    /// The generation and the editor's number of changes, while the user has changed nothing.
    pub untouched: Option<(u32, u32)>,
    /// The runs that the last message has left, until the store has kept them.
    pub left: Vec<LeftRun>,
    /// The generation during which the page says that the latest earlier run is kept.
    pub notice: Option<u32>,
    /// The editor's document for which the user has closed the warning that it is not saved.
    pub warning_closed: Option<u32>,
}

impl DraftState {
    /// The user's work on the open run, whether or not the storage has taken it.
    pub fn present(&self) -> Option<&Rc<Item>> {
        self.unsaved.as_ref().or(self.open.as_ref())
    }
}

/// A run that the user has made and then left.
#[derive(Debug)]
pub struct LeftRun {
    /// Its draft at that time, with the steps that lead to it.
    pub draft: Item,
    pub playhead: Moment,
    pub reason: Reason,
}

/// Why an earlier run is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// An edit after Undo, or a return to the original, has discarded it.
    Discarded,
    /// An edit has changed a part of it that the user has watched.
    Changed,
    /// The user has asked for it.
    Asked,
    /// The user has opened another run of the visit.
    Switched,
}

/// A draft as the browser's storage has it. The key is empty if only this tab's memory has it.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub key: String,
    pub value: String,
    /// Its steps of Undo and Redo. Empty for the open draft, whose steps the model has.
    pub steps: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum DraftMsg {
    Opened(Rc<Item>),
    /// The browser has moved to an entry at [`DRAFT_ADDRESS`], which names this draft.
    Reopened(Rc<Item>),
    /// The link of an earlier entry of the browser's history has opened, which had this besides.
    Returned {
        draft: Option<Rc<Item>>,
        playhead: Moment,
        earlier: Vec<Rc<Item>>,
    },
    /// The user asked to keep the open run as it is now.
    KeepAsked,
    NoticeClosed,
    WarningClosed,
}
