//! What clients and replicas note about their own steps.

use std::fmt;

use crate::pbft::Digest;
use crate::replicated_log::{ClientNote, ServerId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Client(ClientNote),
    /// A client has no result yet, and sends its request to every replica.
    AsksAll,
    /// A client gets a reply that contradicts an earlier one.
    RepliesDiffer(ServerId),
    Prepared {
        sequence: u32,
        digest: Digest,
    },
    Executes {
        sequence: u32,
        digest: Digest,
    },
    RejectsForgedRequest,
    /// The primary has assigned the sequence number to another request before.
    RejectsConflict {
        sequence: u32,
    },
    RejectsViewChange(ServerId),
    RejectsNewView {
        view: u32,
    },
    TimesOut {
        view: u32,
    },
    Joins {
        view: u32,
    },
    Enters {
        view: u32,
    },
    // Explanations. They come last, because the position of a variant is hashed.
    /// The last prepared request that a new primary proposes again.
    CarriesOver {
        sequence: u32,
        digest: Digest,
    },
    /// No `ViewChange` in a new primary's quorum shows a prepared request.
    CarriesNothing,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Client(note) => note.fmt(f),
            Note::AsksAll => f.write_str("times out and asks all replicas"),
            Note::RepliesDiffer(replica) => write!(f, "gets a conflicting reply from {replica}"),
            Note::Prepared { sequence, digest } => {
                write!(f, "is prepared for {digest} at sequence number {sequence}")
            }
            Note::Executes { sequence, digest } => {
                write!(f, "executes {digest} at sequence number {sequence}")
            }
            Note::RejectsForgedRequest => {
                f.write_str("rejects a request that its client did not sign")
            }
            Note::RejectsConflict { sequence } => {
                write!(f, "rejects a second request for sequence number {sequence}")
            }
            Note::RejectsViewChange(replica) => {
                write!(f, "rejects an invalid ViewChange from {replica}")
            }
            Note::RejectsNewView { view } => {
                write!(f, "rejects an invalid NewView for view {view}")
            }
            Note::TimesOut { view } => write!(f, "times out and asks for view {view}"),
            Note::Joins { view } => write!(f, "joins the view change to view {view}"),
            Note::Enters { view } => write!(f, "enters view {view}"),
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
