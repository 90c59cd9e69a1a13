//! Reference models for the model checker, `splitbrain-explorer`: small specifications of protocols
//! such as two-phase commit, Paxos and Raft. A model with a published number of states follows its
//! publication exactly, so that the number tests the model checker. The protocols that the web page
//! simulates are in `splitbrain-protocols`.
//!
//! Start with [`MODELS`], or look a model up by name with [`find`].

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

mod abd;
mod abstract_pbft;
mod abstract_raft;
mod acp;
mod chain;
mod coarse_raft;
mod consensus;
mod craq;
mod equation;
mod idle;
mod increment;
mod lease;
mod lease_drift;
mod logless_reconfiguration;
mod multi_paxos;
#[cfg(test)]
mod orbits;
mod paxos;
pub mod paxos_clients;
mod paxos_commit;
mod ping_pong;
mod primary_backup;
mod quorum;
mod raft_election;
mod raft_messages;
mod raft_reads;
mod raft_reconfig;
mod raft_rot;
mod raft_server;
mod raft_snapshot;
mod redlock;
pub mod register;
mod sequence;
mod single_copy;
mod sloppy_quorum;
mod tcommit;
mod three_phase;
pub mod two_phase;
mod two_phase_backup;
mod two_phase_block;
mod viewstamped;
mod voting;
mod write_hole;

use splitbrain_explorer::exploration::{Exploration, explore, explore_with_liveness};
use splitbrain_explorer::model::Model;
use splitbrain_explorer::settings::Settings;
use splitbrain_sim::params::{ParamError, ParamSpec, Params};

/// A search of a model's state space that has been started, or the reason why the model's
/// parameters are invalid.
pub type StartResult = Result<Box<dyn Exploration>, ParamError>;

/// A reference model as [`MODELS`] lists it: its name, its parameters and a way to check it.
pub struct Entry {
    /// The name by which [`find`] and `splitbrain explore` look the model up.
    pub name: &'static str,
    /// The parameters that the model accepts.
    pub params: &'static [ParamSpec],
    /// Whether the model supports symmetry reduction.
    pub symmetric: bool,
    /// Builds the model from its parameters, and starts a search of its state space.
    pub explore: fn(&Params, Settings) -> StartResult,
}

/// Builds the [`Entry`] of the model `$module::$model`, which the function `$explore` searches. Add
/// `?` if the module's `from_params` returns a `Result`, because the parameters can conflict.
///
/// The entry holds a named function, because a closure in a constant is compiled again in every
/// crate that uses the constant.
macro_rules! entry {
    ($name:literal, $module:ident::$model:ident, $explore:ident $(, $try:tt)?) => {{
        fn start(params: &Params, settings: Settings) -> StartResult {
            Ok($explore($module::from_params(params)$($try)?, settings))
        }
        let symmetric = $module::$model::SYMMETRIC;
        Entry { name: $name, params: $module::PARAMS, symmetric, explore: start }
    }};
}

/// All reference models.
pub const MODELS: &[Entry] = &[
    entry!("tcommit", tcommit::TransactionCommit, explore),
    entry!("2pc", two_phase::TwoPhase, explore),
    entry!("2pc-block", two_phase_block::TwoPhaseBlock, explore),
    entry!("2pc-backup", two_phase_backup::TwoPhaseBackup, explore),
    entry!("acp", acp::Acp, explore),
    entry!("3pc", three_phase::ThreePhase, explore),
    entry!("paxos", paxos::Paxos, explore, ?),
    entry!("voting", voting::Voting, explore, ?),
    entry!("paxos-commit", paxos_commit::PaxosCommit, explore, ?),
    entry!("lease", lease::Lease, explore),
    entry!("raft-election", raft_election::RaftElection, explore, ?),
    entry!("abstract-raft", abstract_raft::AbstractRaft, explore),
    entry!("raft-messages", raft_messages::RaftMessages, explore),
    entry!("raft-snapshot", raft_snapshot::RaftSnapshot, explore),
    entry!("raft-reads", raft_reads::RaftReads, explore),
    entry!("raft-reconfig", raft_reconfig::RaftReconfig, explore, ?),
    entry!("logless-reconfiguration", logless_reconfiguration::LoglessReconfiguration, explore),
    entry!("multi-paxos", multi_paxos::MultiPaxos, explore),
    entry!("viewstamped", viewstamped::Viewstamped, explore),
    entry!("quorum", quorum::Quorum, explore, ?),
    entry!("sloppy", sloppy_quorum::SloppyQuorum, explore, ?),
    entry!("chain", chain::Chain, explore),
    entry!("craq", craq::Craq, explore),
    entry!("primary-backup", primary_backup::PrimaryBackup, explore, ?),
    entry!("lease-drift", lease_drift::LeaseDrift, explore),
    entry!("redlock", redlock::Redlock, explore, ?),
    entry!("abstract-pbft", abstract_pbft::Pbft, explore, ?),
    entry!("raft-rot", raft_rot::RaftRot, explore),
    entry!("write-hole", write_hole::WriteHole, explore),
    entry!("increment", increment::Increment, explore_with_liveness),
    entry!("consensus", consensus::Consensus, explore_with_liveness),
    entry!("equation", equation::Equation, explore),
    entry!("idle", idle::Idle, explore),
    entry!("ping-pong", ping_pong::PingPong, explore_with_liveness),
    Entry {
        name: "single-copy",
        params: register::PARAMS,
        symmetric: false,
        explore: explore_single_copy,
    },
    Entry { name: "abd", params: register::PARAMS, symmetric: false, explore: explore_abd },
    Entry {
        name: "paxos-clients",
        params: register::PARAMS,
        symmetric: false,
        explore: explore_paxos_clients,
    },
];

fn explore_single_copy(params: &Params, settings: Settings) -> StartResult {
    Ok(explore(register::from_params(params, |_| single_copy::SingleCopy), settings))
}

fn explore_abd(params: &Params, settings: Settings) -> StartResult {
    let make = |servers| abd::Abd { majority: majority(servers) };
    Ok(explore(register::from_params(params, make), settings))
}

fn explore_paxos_clients(params: &Params, settings: Settings) -> StartResult {
    let make = |servers| paxos_clients::PaxosServers { majority: majority(servers) };
    Ok(explore(register::from_params(params, make), settings))
}

fn majority(servers: u8) -> usize {
    usize::from(servers / 2 + 1)
}

/// Finds a reference model by its name.
pub fn find(name: &str) -> Option<&'static Entry> {
    MODELS.iter().find(|entry| entry.name == name)
}
