//! The panels of the page.

pub mod banner;
pub mod branches;
pub mod challenge;
pub mod comparison;
pub mod costs;
pub mod fault_sentence;
pub mod faults;
pub mod header;
pub mod inspector;
pub mod load;
pub mod log;
pub mod menu;
pub mod problem;
pub mod properties;
pub mod request_sentence;
pub mod ring_tools;
pub mod rules;
pub mod setup;
pub mod stage;
pub mod story;
pub mod transport;
pub mod undo;
pub mod violations;
