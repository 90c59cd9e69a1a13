//! Texts of the disk array.

use splitbrain_base::lang::StaticText;

pub use crate::facts::disks::{CAVEATS, PROPERTIES, PROTOCOL, STATE_LABELS, param};

pub const CONTROLLER: StaticText = StaticText::new("controller", "控制器");
pub const DISK: StaticText = StaticText::new("disk", "磁盘");
