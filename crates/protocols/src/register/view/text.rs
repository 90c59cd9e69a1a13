//! Texts of the quorum register.

use splitbrain_base::lang::StaticText;

pub use crate::facts::register::STATE_LABELS;

pub(crate) const REPLICA: StaticText = StaticText::new("replica", "副本");
