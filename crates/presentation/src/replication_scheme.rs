//! How a protocol replicates its data, in a few words.

use splitbrain_base::lang::StaticText;

/// The name and the order of steps that tell one way to replicate from another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicationScheme {
    /// What tells it from others, for instance `Majority backup`.
    pub name: StaticText,
    /// Who does what before a client is answered, in a few words.
    pub order: StaticText,
}
