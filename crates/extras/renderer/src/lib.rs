//! Adds the tools to `splitbrain-render`: opens any link or file, and draws traces and experiments.
//! The command line, the npm package and the Python wheel use this crate.
//!
//! Start with [`open::open_link`] and [`open::open_file`], which parse the input. [`trace::Trace`]
//! and [`plot::Plot`] each implement [`Subject`](splitbrain_render::picture::Subject).

pub mod destination;
pub mod input;
pub mod open;
pub mod plot;
pub mod trace;
