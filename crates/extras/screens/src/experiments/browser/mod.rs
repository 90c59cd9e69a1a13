//! The workers of experiments, and their pool.

pub mod pool;
pub mod worker;
