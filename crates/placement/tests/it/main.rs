//! The integration tests of this crate, in one binary so that they are linked once.

mod algorithms;
mod ring;
mod theory;
mod vectors;
