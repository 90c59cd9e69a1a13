//! The rows of single roles, in English only.

use splitbrain_sim::protocol::{NodeId, StateRows};

use crate::atomic_commit::shared::bank::BankPolicy;
use crate::replicated_log::{Log, LogEntry, log_text_in};
use crate::view::phrases::Phrases;
use crate::{atomic_commit, backup, chain, disks, dynamo, lock, paxos, register};

/// The last entries of a log, each with its index.
#[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
pub fn log_text<E: LogEntry>(log: &Log<E>, entry: impl Fn(&E) -> String) -> String {
    log_text_in(log, entry, Phrases::ENGLISH)
}

#[doc(hidden)]
impl backup::Client {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self, backup: &backup::PrimaryBackup) -> StateRows {
        self.rows_in(backup, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl backup::Monitor {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl backup::Server {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self, backup: &backup::PrimaryBackup) -> StateRows {
        self.rows_in(backup, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl chain::Client {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self, protocol: &chain::ChainReplication) -> StateRows {
        self.rows_in(protocol, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl chain::Server {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self, protocol: &chain::ChainReplication) -> StateRows {
        self.rows_in(protocol, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl disks::Metadata {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl disks::Controller {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl disks::Disk {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(self, check: disks::check::Check) -> StateRows {
        self.rows_in(check, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl dynamo::Client {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl dynamo::Task {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn row(&self, dynamo: &dynamo::Dynamo) -> (&'static str, String) {
        self.row_in(dynamo, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl lock::Client {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl register::Client {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn rows(&self, register: &register::QuorumRegister) -> StateRows {
        self.rows_in(register, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl paxos::Learner {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self, paxos: &paxos::Paxos) -> StateRows {
        self.rows_in(paxos, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl paxos::Proposer {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self, paxos: &paxos::Paxos) -> StateRows {
        self.rows_in(paxos, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl atomic_commit::shared::bank::Bank {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self, terms: BankPolicy, at: u16) -> StateRows {
        self.rows_in(terms, at, Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl atomic_commit::shared::log::Log {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl atomic_commit::paxos_commit::acceptor::Acceptor {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl atomic_commit::two_phase::coordinator::Coordinator {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

#[doc(hidden)]
impl atomic_commit::three_phase::participant::Participant {
    #[deprecated(note = "use `Protocol::memory` or `Protocol::disk`")]
    pub fn facts(&self, config: &atomic_commit::three_phase::ThreePhase, me: NodeId) -> StateRows {
        self.rows_in(config, me, Phrases::ENGLISH)
    }
}
