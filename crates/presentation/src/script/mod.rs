//! What only a script can tell. The ways to it are `ProtocolView::script` for the protocol and
//! `Player::script` for its run, which return `None` for everything else.

pub mod allowance;
pub mod marks;
pub mod requests;
pub mod run;
pub mod table;
pub mod table_samples;
pub mod view;
pub mod warning;
pub mod words;
