//! The updates, views and texts of each feature.

pub mod code;
pub(crate) mod comparison;
pub(crate) mod dialogs;
pub mod editor;
pub mod edits;
pub mod experiments;
pub mod explorer;
pub(crate) mod faults;
pub mod gallery;
pub(crate) mod grid;
pub mod imported_history;
pub(crate) mod imported_trace;
pub(crate) mod lanes;
pub(crate) mod logs;
pub mod notices;
pub(crate) mod open;
pub(crate) mod panels;
pub(crate) mod pictures;
pub mod playback;
pub(crate) mod ring;
pub mod search;
pub mod selection;
pub mod settings;
pub mod sharing;
pub mod story;
pub(crate) mod stripe;
