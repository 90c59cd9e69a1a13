//! Data of the space-time diagram: a window of time, and the causes and effects of an event.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::event::EventCategory;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::events::event_view::MessageView;
use crate::topics::costs::RecordView;

/// The most messages that are drawn with head, label and a clickable area.
pub const LABELLED_MAX: usize = 260;

/// The part of a run that the space-time diagram shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Window {
    /// The messages in the window. Their labels may be empty if there are more than
    /// [`LABELLED_MAX`].
    pub messages: Vec<MessageView>,
    pub marks: Vec<Mark>,
    pub bands: Vec<Band>,
    /// There are more than `marks_max` messages or events: show the density instead.
    pub crowded: bool,
    /// The number of events in each of several equal slots.
    pub density: Vec<u32>,
}

/// An event as a dot on its lane, with a label if the protocol made a note.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub event: u32,
    pub time: Time,
    pub node: NodeId,
    pub kind: EventCategory,
    /// The message kind of a delivery, for its colour.
    pub message_kind: Option<u8>,
    /// The term that gives the message its colour, in a replicated log.
    pub term: Option<u32>,
    pub label: Option<LocalizedText>,
    /// The records that reached the disk in this event.
    pub records: Vec<RecordView>,
}

/// A coloured part of a lane, for instance while the node is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    pub node: NodeId,
    pub kind: BandKind,
    pub from: Time,
    /// The end of the band; `None` if it lasts until the end of the run.
    pub to: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BandKind {
    Crashed,
    Paused,
    /// The node is on the smaller side of a partition.
    CutOff,
    Writing,
    /// The node can't finish its work under the current conditions.
    Blocked,
}

/// The causes and effects of an event (happened-before), sorted, without the event itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cone {
    pub past: Vec<u32>,
    pub future: Vec<u32>,
}
