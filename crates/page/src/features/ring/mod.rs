//! The hash ring: its view options, and requests to its members.

mod comparison;
mod key_field;
mod load;
pub(crate) mod place;
pub(crate) mod ring_tools;
pub mod strings;
pub(crate) mod update;
pub(crate) mod views;
pub(crate) mod vnodes;
