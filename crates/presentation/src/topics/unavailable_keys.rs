//! The keys of a hash ring that no running node stores.

use splitbrain_base::lang::LocalizedText;

/// The keys whose replicas are all on crashed nodes, or lost. They can be neither read nor moved.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnavailableKeys {
    pub count: u64,
    /// The names of those that the ring's picture has, in sorted order.
    pub names: Vec<String>,
    /// A sentence with their number and their nodes, without its full stop.
    pub text: LocalizedText,
}
