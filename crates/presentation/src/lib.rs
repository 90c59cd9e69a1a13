//! Turns simulated runs into plain data and text: what each node shows, the notes that explain a
//! run, verdicts and exports. The page draws this data, and the command line prints it.
//!
//! To read a run, start with [`player::Player`], which [`playback::Playback`] implements for every
//! protocol, and [`narration::tell_run`] for its notes. To show a protocol of your own, start with
//! [`protocol_view::ProtocolView`], the data in [`shown`], and the optional traits in [`views`].

pub mod clients;
pub mod cluster;
pub mod comparison;
pub mod dyn_protocol;
pub mod events;
pub mod export;
pub mod measures;
pub mod naming;
pub mod notes;
pub mod playback;
pub mod player;
pub mod protocol_view;
pub mod refusal;
pub mod remark;
pub mod request_form;
pub mod run_text;
pub mod run_views;
pub mod script;
pub mod shown;
pub mod text;
pub mod topics;
pub mod verdict;
pub mod views;

pub use splitbrain_base::{lang, localized};
