//! The integration tests of this crate, in one binary so that they are linked once.

mod export;
mod history;
mod logs;
mod side_rows;
