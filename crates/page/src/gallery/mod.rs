//! The front door and the gallery. Both tell of every story without the chunk of any protocol.

pub mod details;
pub mod icons;
pub mod index;
pub mod progress;
mod results;
pub mod search;
pub mod search_box;
pub mod small_picture;
pub mod start;
pub mod stories;
pub mod strings;
pub mod top;
