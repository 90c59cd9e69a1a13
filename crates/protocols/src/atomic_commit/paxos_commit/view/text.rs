//! Texts of Paxos Commit.

use splitbrain_base::lang::StaticText;

pub use crate::facts::paxoscommit::{CAVEATS, PROTOCOL, param};

pub const ACCEPTOR: StaticText = StaticText::new("acceptor", "接受者");
