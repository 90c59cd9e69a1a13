//! What the page reports: problems, banners, failed downloads, and text for screen readers.

pub(crate) mod banner;
pub(crate) mod problem;
pub(crate) mod problems;
mod strings;
pub(crate) mod update;
