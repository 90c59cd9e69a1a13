//! Recorded runs: the run with its snapshots, and the compact trace.

mod cursor;
mod edit;
mod load;
pub mod run;
mod spaced;
pub mod trace;
pub mod unhashed;
