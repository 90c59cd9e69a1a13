//! What tests of the real protocols share: generated scenarios, fault schedules and finished runs.

pub mod beacon;
pub mod docs;
pub mod generate;
pub mod runs;
pub mod scenarios;
pub mod schedules;
#[cfg(feature = "proptest")]
pub mod strategies;
