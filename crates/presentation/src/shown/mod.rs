//! What a protocol shows of its nodes and messages, as plain data. The stage draws it, and the
//! timeline's chips are its changes.
//!
//! A node has [`Slots`], which stay the same throughout a run, and at each moment a [`Shown`] with
//! the items that fill them. An item is what its node knows. What only an observer knows is a
//! [`ShownMark`].
//!
//! ```
//! use splitbrain_presentation::lang::StaticText;
//! use splitbrain_presentation::shown::{Cell, Shown, Slot, Slots, Tint};
//!
//! const ACCEPTED: Slot = Slot::ranked(0, StaticText::new("Accepted", "已接受"));
//!
//! let slots = Slots::new(&[ACCEPTED]).on_right();
//! let mut shown = Shown::default();
//! shown.put(ACCEPTED, Cell::of(&"blue").tinted(Tint::name(&"blue")));
//! assert_eq!(shown.items[0].place, slots.slots[0].place());
//! ```

mod item;
mod mark;
mod message;
mod slot;

use std::fmt::Display;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_sim::protocol::NodeId;

use crate::cluster::cluster_info::Hue;
use crate::cluster::palette::fixed_hue;
pub use crate::shown::item::{Cell, Count, Expiry, Item, Lease, Report, Tone};
pub use crate::shown::mark::{FINDINGS_MAX, Observed, ShownMark};
pub use crate::shown::message::ShownMessage;
pub use crate::shown::slot::{ChipStyle, Place, Slot, SlotKind, Slots};

/// A node at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shown {
    /// At most three words, in place of the node's role.
    pub status: Option<LocalizedText>,
    /// What follows the status, in place of the role's term or the fate of a client's request.
    pub detail: Option<LocalizedText>,
    /// The node's colour, in place of that of its term or its first tinted cell.
    pub tint: Option<Tint>,
    /// Those that have no slot are not shown.
    pub items: Vec<ShownItem>,
}

/// An item at its place.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownItem {
    pub place: Place,
    /// The heading of its column in a list; may be empty.
    pub heading: LocalizedText,
    pub item: Item,
}

impl Shown {
    /// A node with a status, and without items so far.
    pub fn with_status(status: LocalizedText) -> Shown {
        Shown { status: Some(status), ..Shown::default() }
    }

    /// Fills a slot.
    pub fn put(&mut self, slot: Slot, item: impl Into<Item>) {
        self.push(slot.place(), LocalizedText::default(), item.into());
    }

    /// Adds an item to a list. Items with the same key stand under each other, and higher keys are
    /// newer.
    pub fn list(&mut self, slot: Slot, key: u32, heading: LocalizedText, item: impl Into<Item>) {
        self.push(slot.at(key), heading, item.into());
    }

    fn push(&mut self, place: Place, heading: LocalizedText, item: Item) {
        self.items.push(ShownItem { place, heading, item });
    }

    /// Its cells in one line, or else its status, for a place that has no room for slots.
    pub fn summary(&self, lang: Lang) -> Option<String> {
        let cells = self.items.iter().filter_map(|shown| match &shown.item {
            Item::Cell(cell) if cell.text.is_empty() => None,
            Item::Cell(cell) if shown.heading.is_empty() => Some(cell.text.get(lang).to_string()),
            Item::Cell(cell) => {
                Some(format!("{} {}", shown.heading.get(lang), cell.text.get(lang)))
            }
            _ => None,
        });
        let status = || Some(self.status.as_ref().or(self.detail.as_ref())?.get(lang).to_string());
        cells.reduce(|line, cell| format!("{line} · {cell}")).or_else(status)
    }

    pub fn item(&self, place: Place) -> Option<&Item> {
        self.items.iter().find(|shown| shown.place == place).map(|shown| &shown.item)
    }
}

/// The thing whose colour a message or an item has. A protocol should use one kind of them, so that
/// its colours have one meaning.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Tint {
    #[default]
    None,
    /// A value, or a lock's token.
    Number(i64),
    /// A value, or a transaction.
    Name(String),
    Term(u32),
    /// The owner of keys on a ring.
    Owner(NodeId),
    Fixed(Hue),
}

impl Tint {
    pub fn of_value(value: Option<i64>) -> Tint {
        value.map_or(Tint::None, Tint::Number)
    }

    pub fn name(name: &dyn Display) -> Tint {
        Tint::Name(name.to_string())
    }

    /// Its hue, if that is the same in every run, or else grey.
    pub fn hue(&self) -> Hue {
        fixed_hue(self).unwrap_or(Hue::Ink)
    }
}
