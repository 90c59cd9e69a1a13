//! The provenance of a link or a file: the engine that made it and the hash of the run that it saw,
//! `EPOCH` or `EPOCH.HASH`.

use splitbrain_sim::fault::Fault;

use crate::frozen;
use crate::link::syntax::{Expected, SourceSpan, SyntaxError};
use crate::scenario::{ENGINE_EPOCH, Scenario};

const HASH_DIGITS: usize = 8;

/// The protocols in which epoch 3 changed runs that lose no disk.
const CHANGED_IN_EPOCH_3: [&str; 8] =
    ["backup", "chain", "lock", "multipaxos", "raft", "register", "ring", "vr"];

/// The engine that made a link, and the beginning of the trace hash it saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Provenance {
    pub epoch: u32,
    pub hash: Option<u32>,
}

/// How a run here compares with the run the link was made from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    Same,
    /// The link has no hash.
    Unsaid,
    /// Older or newer engines may run differently.
    OlderEngine,
    NewerEngine,
    /// The same engine and another run: a bug.
    Differs,
}

impl Provenance {
    /// The provenance of what this engine makes. `trace_hash` is that of the finished run.
    pub fn here(trace_hash: Option<u64>) -> Provenance {
        Provenance { epoch: ENGINE_EPOCH, hash: trace_hash.map(short_hash) }
    }

    /// Like [`Provenance::here`], with the oldest epoch since 3 that runs the scenario the same, so
    /// that links which an epoch does not concern stay as they are.
    pub fn of(scenario: &Scenario, trace_hash: Option<u64>) -> Provenance {
        let mut epoch = epoch_of_settings(scenario);
        if scenario.requests.iter().any(|it| it.word.as_str().starts_with(['p', 'g'])) {
            let sides = scenario.compared_with.iter().map(|side| side.protocol);
            let corrected =
                sides.chain([scenario.protocol]).filter_map(frozen::traffic_corrected_in);
            epoch = corrected.fold(epoch, u32::max);
        }
        Provenance { epoch, ..Provenance::here(trace_hash) }
    }

    /// The same provenance for a run in which the ring has put off no retry, so that epoch 10 does
    /// not concern it. Where there is a hash, that says so already.
    pub fn without_retry_put_off(self, scenario: &Scenario) -> Provenance {
        let is_unchanged = self.hash.is_none() && self.epoch >= epoch_of_settings(scenario);
        let epoch = if is_unchanged { Provenance::of(scenario, None).epoch } else { 0 };
        Provenance { epoch: epoch.max(self.epoch), ..self }
    }

    pub fn compare(self, trace_hash: u64) -> Comparison {
        match self.hash {
            Some(hash) if hash == short_hash(trace_hash) => Comparison::Same,
            _ if self.epoch < ENGINE_EPOCH => Comparison::OlderEngine,
            _ if self.epoch > ENGINE_EPOCH => Comparison::NewerEngine,
            Some(_) => Comparison::Differs,
            None => Comparison::Unsaid,
        }
    }

    /// Like [`Provenance::compare`], but an old link counts as one of this engine if nothing that
    /// its scenario uses has changed since.
    pub fn compare_run(self, scenario: &Scenario, trace_hash: u64) -> Comparison {
        let epoch = match self {
            Provenance { epoch: 2, hash: None } if !may_differ_from_epoch_2(scenario) => 3,
            _ => self.epoch,
        };
        // Whether a script halted at the limit on variables, which epoch 6 has raised, shows only
        // in the hash.
        let may_have_halted = scenario.protocol == "own" && self.hash.is_some();
        let is_same_engine = (Provenance::of(scenario, None).epoch..=ENGINE_EPOCH).contains(&epoch);
        if is_same_engine && !may_have_halted {
            Provenance { epoch: ENGINE_EPOCH, ..self }.compare(trace_hash)
        } else {
            self.compare(trace_hash)
        }
    }

    pub fn print(self) -> String {
        match self.hash {
            Some(hash) => format!("{}.{hash:08x}", self.epoch),
            None => self.epoch.to_string(),
        }
    }

    pub fn parse(piece: SourceSpan) -> Result<Provenance, SyntaxError> {
        let (epoch, hash) = match piece.split_once('.') {
            Some((epoch, hash)) => (epoch, Some(hash)),
            None => (piece, None),
        };
        let bad = || piece.bad(Expected::Made);
        let epoch = epoch.number(1, u32::MAX.into()).map_err(|_| bad())? as u32;
        let hash = hash.map(|hash| read_hash(hash.text).ok_or_else(bad)).transpose()?;
        Ok(Provenance { epoch, hash })
    }
}

/// The oldest epoch since 3 that gives the scenario's story, settings and faults their meaning.
fn epoch_of_settings(scenario: &Scenario) -> u32 {
    let network = &scenario.network;
    let may_be_ordered = network.default.fifo
        || !network.links.is_empty()
        || scenario.protocol == "own"
        || !scenario.compared_with.is_empty();
    let duplicates = scenario.faults.iter().any(|it| matches!(it.fault, Fault::Duplicate { .. }));
    let of_engine = if may_be_ordered && duplicates { 4 } else { 3 };
    let mut epoch = scenario.base.and_then(frozen::since).unwrap_or(of_engine);
    let sides = scenario.compared_with.iter().map(|side| (side.protocol, &side.params));
    for (protocol, params) in sides.chain([(scenario.protocol, &scenario.params)]) {
        for (key, value) in params.changed() {
            epoch = epoch.max(frozen::corrected_in(protocol, key, value).unwrap_or(0));
        }
    }
    epoch
}

fn may_differ_from_epoch_2(scenario: &Scenario) -> bool {
    let sides = scenario.compared_with.iter().map(|side| side.protocol);
    sides.chain([scenario.protocol]).any(|protocol| CHANGED_IN_EPOCH_3.contains(&protocol))
        || scenario.faults.iter().any(|timed| matches!(timed.fault, Fault::RestartDiskLost { .. }))
}

/// The first eight of a trace hash's sixteen digits.
fn short_hash(trace_hash: u64) -> u32 {
    (trace_hash >> 32) as u32
}

fn read_hash(digits: &str) -> Option<u32> {
    let digit = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    let fits = digits.len() == HASH_DIGITS && digits.bytes().all(digit);
    if fits { u32::from_str_radix(digits, 16).ok() } else { None }
}
