//! The web page, in the Elm architecture: a model, messages in the past tense, a pure update, and
//! views. Each feature has one folder with its state, messages, update, views and strings.

pub mod app;
#[cfg(target_arch = "wasm32")]
pub mod browser;
pub mod code;
mod comparison;
mod context;
mod controls;
mod deferred;
mod derived;
pub mod editor;
pub mod edits;
pub mod experiments;
pub mod explorer;
mod faults;
mod figure;
pub mod gallery;
mod glossary;
mod grid;
pub mod host_events;
pub mod imported_history;
mod imported_trace;
pub mod keyboard;
mod lanes;
pub mod lazy;
mod logs;
pub mod model;
pub mod msg;
pub mod notices;
pub mod options;
mod panels;
pub mod platform;
pub mod playback;
mod ring;
mod run;
pub mod search;
pub mod selection;
pub mod settings;
pub mod sharing;
pub mod store;
pub mod story;
pub mod strings;
mod stripe;
pub mod update;
