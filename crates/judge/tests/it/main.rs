//! The integration tests of this crate, in one binary so that they are linked once.

mod bounded;
mod calls;
mod definitions;
mod generated;
mod numbers;
mod objects;
mod published;
mod recorded;
mod sums;
mod transactions;
mod workloads;
