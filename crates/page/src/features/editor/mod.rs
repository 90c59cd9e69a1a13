//! The editor for protocols of one's own.

mod code;
pub(crate) mod column;
mod constants;
pub(crate) mod curves;
pub mod examples;
pub mod exercise;
pub(crate) mod field;
pub mod lesson;
mod lines;
pub mod mistakes;
mod pointed_line;
mod search;
pub mod strings;
pub mod update;
pub(crate) mod width;
