//! The parts of a node's state that are shown as text, and labels that are plain text.
//!
//! A built-in protocol builds its labels from data. Only those of a script or a trace are split at
//! ` · `.

use splitbrain_base::label::Label;
use splitbrain_base::lang::Lang;
use splitbrain_sim::protocol::{NodeId, Protocol, StateRows};

use crate::events::lanes::Holding;

/// A part of a node's state that is shown as text.
pub enum StatePart<'a, P: Protocol> {
    Memory(NodeId, &'a P::State),
    Disk(NodeId, &'a P::Durable),
    /// One row, with the timer's name.
    Timer(&'a P::Timer),
    /// A write that is not on disk yet.
    Write {
        me: NodeId,
        before: &'a P::Durable,
        after: &'a P::Durable,
    },
}

impl<P: Protocol> StatePart<'_, P> {
    /// The rows as the protocol itself has them, in English.
    pub fn own_rows(&self, protocol: &P) -> StateRows {
        match *self {
            StatePart::Memory(me, state) => protocol.memory(me, state),
            StatePart::Disk(me, disk) | StatePart::Write { me, after: disk, .. } => {
                protocol.disk(me, disk)
            }
            StatePart::Timer(timer) => vec![("timer", timer.to_string())],
        }
    }
}

/// What the bar of a holding shows if its text does not fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShortHolding {
    /// What follows the last ` · ` of the text, for a script.
    #[default]
    LastField,
    /// Its [`Holding::value`], for a protocol that describes its nodes as data.
    Value,
}

impl ShortHolding {
    pub fn of(self, holding: &Holding, lang: Lang) -> Option<String> {
        match self {
            ShortHolding::LastField => {
                let (_, last) = holding.text.get(lang).rsplit_once(Label::SEPARATOR)?;
                Some(last.to_string())
            }
            ShortHolding::Value => holding.value.map(|value| value.to_string()),
        }
    }
}

/// The first field of a label that is plain text, and the number of its fields.
pub fn split_label(text: &str) -> (&str, usize) {
    let mut fields = text.split(Label::SEPARATOR);
    (fields.next().unwrap_or_default(), 1 + fields.count())
}
