//! How a protocol replicates its data, in a few words.

use splitbrain_base::lang::StaticText;

/// A short description of how a protocol replicates data, for comparisons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicationScheme {
    /// The scheme's name, for instance `Majority backup`.
    pub name: StaticText,
    /// The steps that precede the response to a client, in a few words.
    pub order: StaticText,
}
