//! The integration tests of this crate, in one binary so that they are linked once.

mod export;
mod groups;
mod history;
mod log_table;
mod logs;
mod side_rows;
mod worker_messages;
