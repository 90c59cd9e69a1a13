//! Recorded runs: the run with its snapshots, and the compact trace.

mod edit;
mod load;
pub mod run;
mod spaced;
pub mod trace;
