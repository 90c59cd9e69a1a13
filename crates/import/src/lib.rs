//! Imports what real systems recorded: [traces](trace) of their nodes and [histories](history) of
//! their clients.

pub mod history;
pub mod trace;
