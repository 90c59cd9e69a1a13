//! What every layer of Splitbrain may use: texts in two languages, and chunks of code that the page
//! downloads on demand.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

pub mod chunk;
pub mod lang;
mod macros;
