//! What every layer of Splitbrain may use: texts in two languages, and chunks of code that the page
//! downloads on demand.
//!
//! Start with [`lang::StaticText`] for a fixed text, [`localized!`] for a formatted one, and
//! [`chunk::Chunk`] for code that is loaded later.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod chunk;
#[doc(hidden)]
pub mod internal;
mod label;
pub mod lang;
mod macros;
mod text;
