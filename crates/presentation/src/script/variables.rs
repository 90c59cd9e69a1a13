//! The variables that a script shows at its nodes.

use splitbrain_sim::protocol::NodeId;

/// A variable at its node in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownVariable {
    pub node: NodeId,
    /// `count = 3`, or the name alone if the value is lost.
    pub text: String,
    pub emphasis: Emphasis,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    Plain,
    /// The last event has changed the value.
    Changed,
    /// A crash has taken the value.
    Lost,
    /// A violated property reads the value.
    Violating,
}
