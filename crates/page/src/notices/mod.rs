//! What the page reports: problems, banners, failed downloads, and text for screen readers.

pub mod banner;
pub mod problem;
pub mod problems;
pub mod strings;
