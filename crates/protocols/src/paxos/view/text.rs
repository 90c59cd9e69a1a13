//! Texts of Paxos.

use splitbrain_base::lang::StaticText;

pub use crate::facts::paxos::{PROPERTIES, STATE_LABELS};

pub const PROPOSER: StaticText = StaticText::new("proposer", "提议者");
pub const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");
pub const LEARNER: StaticText = StaticText::new("learner", "学习者");
