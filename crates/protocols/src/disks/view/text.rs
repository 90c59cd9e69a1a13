//! Texts of the disk array.

use splitbrain_base::lang::StaticText;

pub use crate::facts::disks::STATE_LABELS;

pub const CONTROLLER: StaticText = StaticText::new("controller", "控制器");
pub const DISK: StaticText = StaticText::new("disk", "磁盘");
