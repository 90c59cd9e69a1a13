//! The events and messages of a run, as the timeline reads them.

pub mod diagram;
pub(crate) mod event_view;
pub mod lanes;
pub mod timeline;
pub mod window;
