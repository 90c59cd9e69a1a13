//! The fields of faults: how links and scenario files spell them, and how their values become
//! numbers.

use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::NodeId;

/// One field of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    /// The key in scenario files and in `FaultSpec::sentence`.
    pub key: &'static str,
    /// What stands for it where the form of a link is explained.
    pub placeholder: &'static str,
    pub value: Value,
}

/// What the number in a field means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    Node,
    /// Several nodes, one number for each.
    Nodes,
    /// One end of a link.
    From,
    /// The other end of a link.
    To,
    /// The place of a message, from 1, among those that went over its link.
    Nth,
    DurationUs,
    /// A duration that may be negative.
    ShiftUs,
    RatePermille,
    /// A position, from 0, in a list that the protocol defines: its lies, or its places for rot.
    Index,
}

pub const NODE: Field = Field { key: "node", placeholder: "NODE", value: Value::Node };
pub const SIDE: Field = Field { key: "side", placeholder: "NODE-NODE-…", value: Value::Nodes };
pub const A: Field = Field { key: "a", placeholder: "NODE", value: Value::From };
pub const B: Field = Field { key: "b", placeholder: "NODE", value: Value::To };
pub const FROM: Field = Field { key: "from", placeholder: "FROM", value: Value::From };
pub const TO: Field = Field { key: "to", placeholder: "TO", value: Value::To };
pub const NTH: Field = Field { key: "nth", placeholder: "NTH", value: Value::Nth };
pub const RATE: Field =
    Field { key: "rate_permille", placeholder: "PERMILLE", value: Value::RatePermille };
pub const SHIFT: Field = Field { key: "by_us", placeholder: "MICROSECONDS", value: Value::ShiftUs };
pub const VARIANT: Field = Field { key: "variant", placeholder: "VARIANT", value: Value::Index };
pub(crate) const PLACE: Field = Field { key: "place", placeholder: "PLACE", value: Value::Index };
pub const BY: Field = duration("by_us");
pub const STEP: Field = duration("step_us");
pub const EXTRA: Field = duration("extra_us");

const fn duration(key: &'static str) -> Field {
    Field { key, placeholder: "MICROSECONDS", value: Value::DurationUs }
}

/// A type that fields of [`splitbrain_sim::fault::Fault`] have, as numbers.
pub trait FieldType {
    fn write(&self) -> Vec<i128>;
    fn read(numbers: &mut dyn Iterator<Item = i128>) -> Self;
}

/// Numbers that have been checked fit; there is one for each field.
macro_rules! number_fields {
    ($($number:ty),*) => {
        $(impl FieldType for $number {
            fn write(&self) -> Vec<i128> {
                vec![(*self).into()]
            }

            fn read(numbers: &mut dyn Iterator<Item = i128>) -> $number {
                numbers.next().unwrap_or_default() as $number
            }
        })*
    };
}

number_fields!(u16, u32, u64, i64);

impl FieldType for NodeId {
    fn write(&self) -> Vec<i128> {
        self.0.write()
    }

    fn read(numbers: &mut dyn Iterator<Item = i128>) -> NodeId {
        NodeId(FieldType::read(numbers))
    }
}

impl FieldType for Vec<NodeId> {
    fn write(&self) -> Vec<i128> {
        self.iter().map(|node| node.0.into()).collect()
    }

    fn read(numbers: &mut dyn Iterator<Item = i128>) -> Vec<NodeId> {
        numbers.map(|number| NodeId(number as u16)).collect()
    }
}

impl FieldType for MessageName {
    fn write(&self) -> Vec<i128> {
        vec![self.from.0.into(), self.to.0.into(), self.nth.into()]
    }

    fn read(numbers: &mut dyn Iterator<Item = i128>) -> MessageName {
        let (from, to) = (FieldType::read(numbers), FieldType::read(numbers));
        MessageName { from, to, nth: FieldType::read(numbers) }
    }
}
