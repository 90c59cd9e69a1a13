//! Runs experiments with the built-in protocols, which `splitbrain-experiment` does not know. A
//! change to a protocol therefore compiles only this crate again, and not that one.
//!
//! Start with [`read_experiment`] and [`run_batch`]. [`repeat`] makes an experiment of a scenario's
//! text.

mod built_in;
mod repetition;

pub use crate::built_in::{
    ExperimentDecoding, decode_experiment, experiment_of, measure_batch, measurement,
    read_experiment, resolve_roles, run_batch, run_measurement, set_fixed, validate_experiment,
    variables,
};
pub use crate::repetition::{Repetition, asks_for_experiment, repeat};
