//! How a run ends, and what it shows about each property.

pub mod caveats;
pub mod checks;
pub mod ending;
pub mod final_state;
pub(crate) mod property_id;
pub(crate) mod property_view;
pub mod run_verdict;
pub mod settling;
