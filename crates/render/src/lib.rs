//! Draws a run or a diagram as an SVG image, without a browser. The command `render`, the npm
//! package, the Python wheel and the page's Share dialog all use this crate.
//!
//! Start with [`picture::Subject::draw`], which takes the [`options::Options`] and returns a
//! [`picture::Picture`] with the SVG text. `splitbrain-renderer` opens links and files, and has the
//! subjects of the tools.

pub mod animation;
pub mod destination;
pub mod display;
mod extent;
pub mod input;
pub mod mermaid;
pub mod options;
pub mod picture;
pub mod player;
pub mod rows;
pub mod run;
pub mod still;
pub mod words;
