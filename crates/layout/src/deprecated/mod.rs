//! Superseded items, kept for programs that use them under their released paths.

#![allow(deprecated, reason = "the deprecated items are implemented here")]

pub mod cluster;
pub mod cluster_map;
pub mod cut_gesture;
pub mod lane_bars;
pub mod messages;
pub mod over_time;
pub mod partition_line;
mod scene;
