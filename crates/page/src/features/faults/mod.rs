//! The faults and client requests of a scenario: how the reader adds and changes them.

mod draft;
mod fault_sentence;
pub(crate) mod idle;
pub(crate) mod list;
pub(crate) mod lookup;
pub(crate) mod numbering;
pub(crate) mod offer;
mod order;
pub(crate) mod request_form;
mod request_sentence;
pub(crate) mod strings;
pub mod timing;
pub(crate) mod unsent;
pub(crate) mod update;
mod verbs;
