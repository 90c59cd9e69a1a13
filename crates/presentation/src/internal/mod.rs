//! What the workspace shares beside the released API.

pub mod markers;
pub mod names;
pub mod table;
