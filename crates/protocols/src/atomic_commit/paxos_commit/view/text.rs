//! Texts of Paxos Commit.

use splitbrain_base::lang::StaticText;

pub const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");
