//! Texts of Paxos.

use splitbrain_base::lang::StaticText;

pub use crate::facts::paxos::{PROPERTIES, STATE_LABELS};

pub(crate) const PROPOSER: StaticText = StaticText::new("proposer", "提议者");
pub(crate) const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");
pub(crate) const LEARNER: StaticText = StaticText::new("learner", "学习者");
