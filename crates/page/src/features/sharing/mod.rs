//! Links, files, pictures, embedded figures and print: how a run leaves the page and comes back.

pub(crate) mod address;
pub(crate) mod arrival;
pub(crate) mod dialog;
pub(crate) mod embed_code;
pub mod embeds;
pub mod exports;
pub(crate) mod file_name;
pub(crate) mod gif_encoder;
pub(crate) mod gif_recording;
pub(crate) mod image_tab;
pub mod import_export;
pub mod link_tab;
pub(crate) mod moments;
pub mod paper;
pub(crate) mod preview;
pub(crate) mod props;
pub(crate) mod quotation;
pub mod strings;
