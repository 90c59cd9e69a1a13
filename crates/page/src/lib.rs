//! The page in Elm's shape: a model, messages in the past tense, a pure update, views of it. The
//! only layer that names yew.

pub mod app;
#[cfg(target_arch = "wasm32")]
pub mod browser;
pub mod context;
pub mod controls;
pub mod derived;
pub mod dialogs;
pub mod editor;
pub mod explorer;
pub mod fault_draft;
pub mod figure;
pub mod gallery;
pub mod host_events;
pub mod imported_history;
pub mod imported_trace;
pub mod keyboard;
pub mod lanes;
pub mod lazy;
pub mod logs;
pub mod model;
pub mod msg;
pub mod options;
pub mod page_cmd;
pub mod panels;
pub mod paper;
pub mod platform;
pub mod progress;
pub mod ring_options;
pub mod run;
pub mod side_rows;
pub mod store;
pub mod story;
pub mod story_state;
pub mod strings;
pub mod update;
