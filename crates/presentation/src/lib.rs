//! Turns simulated runs into plain data and text: what each node shows, the notes that explain a
//! run, verdicts and exports. The page draws this data, and the command line prints it.
//!
//! To read a run, start with [`player::Player`], which [`playback::Playback`] implements for every
//! protocol, and [`narration::tell_run`] for its notes. To show a protocol of your own, start with
//! [`protocol_view::ProtocolView`], the data in [`shown`], and the optional traits in [`views`].

pub mod allowance;
pub mod byzantine;
pub mod caveats;
pub mod checks;
pub mod cluster_info;
pub mod cluster_view;
pub mod comparison;
pub mod costs;
pub mod description;
pub mod diagram;
pub mod durability;
pub mod dyn_protocol;
pub mod ending;
mod event_text;
mod event_view;
pub mod export;
pub mod fault_words;
mod final_state;
pub mod grid;
pub mod grid_threshold;
pub mod groups;
pub mod hidden;
pub mod history;
pub mod identity;
pub mod lanes;
pub mod leader;
pub mod ledger;
pub mod logs;
pub mod measures;
pub mod membership;
pub mod model_check;
pub mod naming;
pub mod narration;
pub mod notation;
pub mod notes;
pub mod pace;
mod palette;
pub mod picture;
pub mod playback;
pub mod player;
mod property_id;
mod property_view;
pub mod protocol_view;
pub mod refusal;
pub mod remark;
pub mod replication_scheme;
pub mod request_form;
pub mod ring_data;
pub mod ring_report;
pub mod roles;
pub mod run_text;
pub mod run_verdict;
pub mod run_views;
pub mod script;
pub mod scripted;
pub mod search_job;
mod session_history;
pub mod settling;
pub mod shown;
pub mod side_row;
pub mod stripe;
pub mod table;
pub mod table_samples;
pub mod timeline;
pub mod unavailable_keys;
pub mod views;
pub mod violation_search;
pub mod window;
pub mod worker_message;
pub mod writer_names;

pub use splitbrain_base::{lang, localized};
