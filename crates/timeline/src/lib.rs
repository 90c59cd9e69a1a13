//! The timeline as a sequence diagram: each broadcast, each set of replies and each local step has
//! a row, and the row owns its label.
//!
//! [`reader`] turns a run's events into [`step`]s, [`rows`] assigns those to rows, and [`layout`]
//! gives the rows their pixels. All three go on where they stopped when a run grows.
//!
//! A level arrow hides its flight, so these invariants are what make the picture true:
//!
//! - Each lane's sends, faults and receipts are in their true order. The exceptions are marked:
//!   hollow dots, heartbeats, and rows of repeats.
//! - No arrow goes up, reaches a stopped node or crosses a cut.
//! - Landmarks and findings are in their true order, across all lanes.
//! - A step changes only the last row, rows with messages in flight, and the row whose write it
//!   completes.
//! - No text touches another text or an arrow.

pub mod aim;
pub mod axis;
pub mod ground;
pub mod layout;
pub mod overlay;
pub mod reader;
pub mod rows;
pub mod shape;
pub mod step;
mod timeline;
pub mod words;

pub use crate::timeline::Timeline;
