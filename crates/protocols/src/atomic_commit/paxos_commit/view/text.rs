//! Texts of Paxos Commit.

use splitbrain_base::lang::StaticText;

pub(crate) const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");
