//! The integration tests of this crate, in one binary so that they are linked once.

mod comparison;
mod file;
mod link;
mod old_links;
mod packed_link;
mod repaired_link;
