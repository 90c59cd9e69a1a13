//! What clients have asked, and what they were answered.

pub mod history;
pub mod ledger;
pub(crate) mod session_history;
