//! The cluster: its nodes and their roles, and its picture at one moment.

pub mod byzantine;
pub mod cluster_info;
pub mod cluster_view;
pub mod description;
pub mod grid;
pub mod grid_threshold;
pub mod groups;
pub mod hidden;
pub mod leader;
pub mod membership;
pub(crate) mod palette;
pub mod picture;
pub mod roles;
