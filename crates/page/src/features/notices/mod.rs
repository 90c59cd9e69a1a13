//! What the page reports: problems, banners, failed downloads, and text for screen readers.

pub mod banner;
pub mod dialog_frame;
pub(crate) mod problem;
pub mod problems;
mod strings;
pub mod update;
