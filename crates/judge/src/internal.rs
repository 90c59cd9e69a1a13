//! What only Splitbrain's own programs need. It may change in any release.

pub use crate::bounded::levels::session_violations;
pub use crate::evidence::*;
pub use crate::sums::Sums;
pub use crate::transactions::read_uncommitted::{decide_read_uncommitted, judge_read_uncommitted};
