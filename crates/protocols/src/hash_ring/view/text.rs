//! Texts of the hash ring.

use splitbrain_base::lang::StaticText;

pub use crate::facts::ring::{PROPERTIES, STATE_LABELS};

pub(crate) const MEMBER: StaticText = StaticText::new("member", "成员");
pub const SPARE: StaticText = StaticText::new("spare, may join", "备用，可加入");
