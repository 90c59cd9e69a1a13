//! The integration tests of this crate, in one binary so that they are linked once.

mod published_models;
mod reference_specs;
