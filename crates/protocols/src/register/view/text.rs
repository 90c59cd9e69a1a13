//! Texts of the quorum register.

use splitbrain_base::lang::StaticText;

pub use crate::facts::register::{CAVEATS, PROTOCOL, STATE_LABELS, param};

pub const REPLICA: StaticText = StaticText::new("replica", "副本");
