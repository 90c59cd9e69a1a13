//! Runs experiments: one scenario is simulated with many seeds, while up to two of its parameters
//! vary. The command line and the web page share this crate, which does no I/O.
//!
//! Start with [`link::read`], which parses an experiment's link, or validate an
//! [`experiment::Experiment`] with [`valid::ValidExperiment::new`]. A [`sweep::Sweep`] divides the
//! runs into batches and collects their results in a [`table::Table`]. A [`summary::Summary`] holds
//! the statistics of one measure, such as latency.

mod aim;
pub mod chaos;
pub mod csv;
pub mod error;
pub mod experiment;
pub mod findings;
pub mod fixed;
pub mod goal;
pub mod limits;
pub mod link;
pub mod load;
mod nodes;
mod notes;
pub mod numbers;
pub mod one_run;
pub mod plot;
pub mod protocols;
pub mod regions;
pub mod roles;
pub mod setting;
pub mod shard;
mod spreadsheet;
pub mod statistics;
pub mod summary;
pub mod sweep;
pub mod table;
mod template;
pub mod tied;
pub mod tuner;
pub mod valid;
pub mod vary;
