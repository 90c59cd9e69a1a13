//! Links, files, pictures, embedded figures and print: how a run leaves the page and comes back.

pub mod dialog;
pub mod embed_code;
pub mod embeds;
pub mod import_export;
pub mod paper;
pub mod strings;
