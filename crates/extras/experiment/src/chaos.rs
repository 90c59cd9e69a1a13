//! The key `chaos`: random faults.
//!
//! Each server, link or cluster alternates between working and failing, for exponentially
//! distributed times. Draws are keyed by the kind of fault and by the node's role and rank, so
//! adding a server leaves the faults of the others as they were.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::validate::{FAULTS_MAX, TIME_MAX};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::random::{Stream, draw, exponential, uniform};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

use crate::aim::Track;
use crate::experiment::Experiment;
use crate::limits::{Size, digits};
use crate::nodes::ranks;
use crate::roles::{LEADER, TARGET};

/// The chance, at most, that a run has more faults than [`Targets::size`] says.
const NEGLIGIBLE: f64 = 1e-16;
/// The upper bits of the keys of draws that are not those of an [`Outage`].
const SHIFT_KEY: u64 = 8 << 56;
const SIDE_KEY: u64 = 9 << 56;

/// One item of `chaos`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chaos {
    /// Outages that last `down_ms` and are `up_ms` apart, on average. The run starts in the steady
    /// state, so it may start with an outage.
    Outages { kind: Outage, up_ms: u32, down_ms: u32 },
    /// Heals everything at this time. No random fault follows.
    Heal { at_ms: u32 },
    /// Delays all of the scenario's own faults by one random time.
    Shift { by_ms_max: u32 },
}

/// The numbers are a part of the keys of draws, and must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outage {
    /// A server crashes, and restarts with its disk.
    Crash = 1,
    /// A server pauses and resumes.
    Pause = 2,
    /// A server crashes, and restarts with an empty disk.
    Wipe = 3,
    /// A link is cut in both directions, and heals.
    Cut = 4,
    /// Up to half of the servers are partitioned from all other nodes, until all cuts heal.
    Partition = 5,
}

impl Outage {
    pub const ALL: [Outage; 5] =
        [Outage::Crash, Outage::Pause, Outage::Wipe, Outage::Cut, Outage::Partition];

    /// Its word in links.
    pub fn key(self) -> &'static str {
        match self {
            Outage::Crash => "crash",
            Outage::Pause => "pause",
            Outage::Wipe => "wipe",
            Outage::Cut => "cut",
            Outage::Partition => "partition",
        }
    }
}

impl Chaos {
    /// Its word in links.
    pub fn key(self) -> &'static str {
        match self {
            Chaos::Outages { kind, .. } => kind.key(),
            Chaos::Heal { .. } => "heal",
            Chaos::Shift { .. } => "shift",
        }
    }
}

/// The time at which everything heals, if it does.
pub(crate) fn heal_time(chaos: &[Chaos]) -> Option<Time> {
    chaos.iter().find_map(|item| match item {
        Chaos::Heal { at_ms } => Some(Time::from_ms((*at_ms).into())),
        _ => None,
    })
}

/// The nodes and links of one setting that can fail.
#[derive(Clone, Debug)]
pub(crate) struct Targets {
    pub servers: Vec<NodeId>,
    /// For each node, 24 bits that don't depend on how many nodes there are.
    keys: Vec<u64>,
    /// Empty if the cluster is too large to list its links. Then all nodes are linked.
    links: Vec<Link>,
    /// Whether the servers are the disks of a stripe. Their wipes follow the durability formulas:
    /// all start intact, and those that have failed by the end are replaced then.
    are_disks: bool,
}

impl Targets {
    pub fn new(cluster: &ClusterInfo, servers: Vec<NodeId>, are_disks: bool) -> Targets {
        // Roles are numbered, not hashed, so that the servers of two protocols fail alike.
        let mut roles: [Vec<&str>; 2] = Default::default();
        let keys = ranks(cluster).into_iter().zip(&cluster.nodes).map(|((role, rank), node)| {
            let is_client = usize::from(servers.binary_search(&node.id).is_err());
            let roles = &mut roles[is_client];
            let role = roles.iter().position(|known| *known == role).unwrap_or_else(|| {
                roles.push(role);
                roles.len() - 1
            });
            (is_client as u64) << 23 | (role as u64) << 12 | u64::from(rank)
        });
        Targets { keys: keys.collect(), servers, links: cluster.links.clone(), are_disks }
    }

    fn links(&self) -> impl Iterator<Item = Link> + '_ {
        let nodes = if self.links.is_empty() { self.keys.len() as u16 } else { 0 };
        let all = (0..nodes).flat_map(move |a| (a + 1..nodes).map(move |b| (NodeId(a), NodeId(b))));
        self.links.iter().copied().chain(all)
    }

    /// The number of things that fail independently of each other.
    pub fn count(&self, kind: Outage) -> u64 {
        match kind {
            Outage::Cut => self.links().count() as u64,
            Outage::Partition => u64::from(self.keys.len() > 1 && !self.servers.is_empty()),
            _ => self.servers.len() as u64,
        }
    }

    /// The most that random faults add to a run, for any seed.
    pub fn size(&self, chaos: &[Chaos], until: Time) -> Size {
        let end = heal_time(chaos).unwrap_or(until);
        let node_len = digits(self.keys.len() as u64) + 1;
        let time_len = digits(end.us()) + "uc.".len() as u64;
        let size = |item: &Chaos| match *item {
            Chaos::Outages { kind, up_ms, down_ms } => {
                let (up_us, down_us) = (f64::from(up_ms) * 1e3, f64::from(down_ms) * 1e3);
                let each = (end.us() as f64 + down_us) / (up_us + down_us);
                let outages = poisson_bound(self.count(kind) as f64 * each);
                let nodes = match kind {
                    Outage::Cut => 4,
                    Outage::Partition => self.side_max(),
                    _ => 2,
                };
                let bytes = outages.saturating_mul(2 * time_len + nodes * node_len);
                Size { items: outages.saturating_mul(2), bytes }
            }
            Chaos::Heal { .. } => Size { items: 1, bytes: time_len },
            Chaos::Shift { .. } => Size::default(),
        };
        chaos.iter().map(size).fold(Size::default(), Size::plus)
    }

    fn side_max(&self) -> u64 {
        (self.servers.len() as u64 / 2).max(1)
    }

    /// Returns one fault of each kind that `chaos` can cause, as early as it can.
    pub fn typical(&self, chaos: &[Chaos]) -> Vec<TimedFault> {
        let typical = chaos.iter().filter_map(|item| {
            let fault = match item {
                Chaos::Outages { kind: Outage::Crash | Outage::Wipe, .. } => {
                    Fault::Crash { node: *self.servers.first()? }
                }
                Chaos::Outages { .. } | Chaos::Heal { .. } => Fault::HealEverything,
                Chaos::Shift { .. } => return None,
            };
            Some(TimedFault { at: heal_time(&[*item]).unwrap_or(Time::ZERO), fault })
        });
        typical.collect()
    }

    /// Returns the faults of one run: the scenario's own, and the random ones.
    pub fn faults(
        &self,
        Experiment { chaos, at_leader, .. }: &Experiment,
        (until, seed): (Time, u64),
        scripted: &[TimedFault],
        aimed: &[TimedFault],
    ) -> Schedule {
        let end = heal_time(chaos).unwrap_or(until);
        let (mut scripted, mut own) = (scripted.to_vec(), aimed.to_vec());
        let (mut random, mut aimed) = (Vec::new(), Vec::new());
        for item in chaos {
            match *item {
                Chaos::Outages { kind, up_ms, down_ms } => {
                    let means_us = [up_ms, down_ms].map(|ms| u64::from(ms) * 1_000);
                    let is_aimed = at_leader.contains(&kind);
                    let is_up_at_ends = is_aimed || self.are_disks && kind == Outage::Wipe;
                    let process = Process { kind, means_us, seed, end, is_up_at_ends };
                    if is_aimed {
                        aimed.push(process.at_leader());
                    } else {
                        self.add_outages(&process, &mut random);
                    }
                }
                Chaos::Heal { .. } => {
                    random.push(TimedFault { at: end, fault: Fault::HealEverything })
                }
                Chaos::Shift { by_ms_max } => {
                    let bits = draw(seed, Stream::Tool, SHIFT_KEY, 0);
                    let by_us = uniform(bits, 0, u64::from(by_ms_max) * 1_000);
                    scripted
                        .iter_mut()
                        .chain(&mut own)
                        .for_each(|timed| timed.at = Time(timed.at.us() + by_us).min(TIME_MAX));
                }
            }
        }
        aimed.insert(0, Track::scripted(own));
        Schedule { scripted, random, aimed }
    }

    fn add_outages(&self, process: &Process, faults: &mut Vec<TimedFault>) {
        let key = |node: NodeId| self.keys[node.index()];
        let mut add = |key: u64, begin: &dyn Fn(u64) -> Fault, end: Fault| {
            for (nth, (at, fails)) in process.changes(key).enumerate() {
                let fault = if fails { begin(nth as u64) } else { end.clone() };
                faults.push(TimedFault { at, fault });
            }
        };
        match process.kind {
            Outage::Crash | Outage::Pause | Outage::Wipe => {
                for &node in &self.servers {
                    let (begin, end) = process.faults(node, node);
                    add(key(node), &|_| begin.clone(), end);
                }
            }
            Outage::Cut => {
                for (a, b) in self.links() {
                    let both = key(a).min(key(b)) << 24 | key(a).max(key(b));
                    add(both, &|_| Fault::Cut { a, b }, Fault::Heal { a, b });
                }
            }
            Outage::Partition => {
                let begin = |nth| Fault::Partition { side: self.side(process.seed, nth) };
                add(0, &begin, Fault::HealCuts);
            }
        }
    }

    /// Draws between one server and half of them.
    fn side(&self, seed: u64, nth: u64) -> Vec<NodeId> {
        let bits = |key: u64| draw(seed, Stream::Tool, SIDE_KEY | key, nth);
        let mut side = self.servers.clone();
        side.sort_by_cached_key(|node| bits(1 + self.keys[node.index()]));
        side.truncate(uniform(bits(0), 1, self.side_max()) as usize);
        side.sort();
        side
    }
}

/// The alternation of one kind of outage in one run.
struct Process {
    kind: Outage,
    /// The mean time up, then down.
    means_us: [u64; 2],
    seed: u64,
    end: Time,
    /// The target starts up instead of in the steady state, and its last outage stops at `end`.
    is_up_at_ends: bool,
}

impl Process {
    /// The faults that begin an outage of `node`, and that end one of `same`.
    fn faults(&self, node: NodeId, same: NodeId) -> (Fault, Fault) {
        match self.kind {
            Outage::Crash => (Fault::Crash { node }, Fault::Restart { node: same }),
            Outage::Pause => (Fault::Pause { node }, Fault::Resume { node: same }),
            Outage::Wipe => (Fault::Crash { node }, Fault::RestartDiskLost { node: same }),
            Outage::Cut | Outage::Partition => {
                (Fault::Partition { side: vec![node] }, Fault::HealCuts)
            }
        }
    }

    /// The outages of whichever server leads.
    fn at_leader(&self) -> Track {
        let (begin, end) = self.faults(LEADER, TARGET);
        let timed =
            |(at, fails)| TimedFault { at, fault: if fails { &begin } else { &end }.clone() };
        Track::random(self.changes(0).map(timed).collect(), self.end)
    }

    /// The times at which the target with this key fails (`true`) or recovers.
    fn changes(&self, key: u64) -> impl Iterator<Item = (Time, bool)> + '_ {
        let bits = move |nth| draw(self.seed, Stream::Tool, (self.kind as u64) << 56 | key, nth);
        let [up_us, down_us] = self.means_us;
        // An exponential time has no memory, so the steady state needs only this one draw.
        let starts_down = !self.is_up_at_ends && uniform(bits(0), 1, up_us + down_us) <= down_us;
        let later = (1..).scan((0, starts_down), move |(us, is_down), nth| {
            *us += exponential(bits(nth), self.means_us[usize::from(*is_down)]).max(1);
            *is_down = !*is_down;
            Some((Time(*us), *is_down))
        });
        let first = starts_down.then_some((Time::ZERO, true));
        let all = first.into_iter().chain(later);
        let kept = all.take_while(|(at, fails)| *at < self.end || self.is_up_at_ends && !fails);
        kept.map(|(at, fails)| (at.min(self.end), fails))
    }
}

/// Returns a count that a Poisson variable with this mean all but never exceeds. The number of
/// outages varies less than such a variable.
fn poisson_bound(mean: f64) -> u64 {
    let mut count = mean as u64 + 1;
    // The probability of `count`, relative to that of the most likely count.
    let mut chance = 1.0;
    while chance > NEGLIGIBLE && mean <= FAULTS_MAX as f64 {
        count += 1;
        chance *= mean / count as f64;
    }
    count
}

/// The faults of one run, by their origin.
pub(crate) struct Schedule {
    pub scripted: Vec<TimedFault>,
    pub random: Vec<TimedFault>,
    pub aimed: Vec<Track>,
}

impl Schedule {
    /// The faults that name no role, sorted by time.
    pub fn merged(&self) -> Vec<TimedFault> {
        merge(self.scripted.clone(), self.random.clone())
    }
}

/// Merges both lists by time. A node is down for as long as any cause keeps it down, so a random
/// restart doesn't undo a crash in the scenario, nor does a crash cut short the loss of a disk.
fn merge(scripted: Vec<TimedFault>, random: Vec<TimedFault>) -> Vec<TimedFault> {
    let scripted = scripted.into_iter().map(|timed| (timed, false));
    let mut all: Vec<_> = scripted.chain(random.into_iter().map(|timed| (timed, true))).collect();
    all.sort_by_key(|(timed, _)| timed.at);
    let mut causes = Causes::default();
    let kept = all.into_iter().filter_map(|(TimedFault { at, fault }, is_random)| {
        let fault = if is_random { causes.random(fault)? } else { causes.scripted(fault) };
        Some(TimedFault { at, fault })
    });
    kept.collect()
}

/// Why nodes are down or paused.
#[derive(Default)]
struct Causes {
    /// By the scenario's own faults.
    crashed: BTreeSet<NodeId>,
    paused: BTreeSet<NodeId>,
    /// The number of random outages that a node is in.
    outages: BTreeMap<NodeId, u8>,
    wiped: BTreeSet<NodeId>,
}

impl Causes {
    fn scripted(&mut self, fault: Fault) -> Fault {
        match fault {
            Fault::Crash { node } | Fault::TearWrite { node } => _ = self.crashed.insert(node),
            Fault::Restart { node } | Fault::RestartDiskLost { node } => {
                _ = self.crashed.remove(&node)
            }
            Fault::Pause { node } => _ = self.paused.insert(node),
            Fault::Resume { node } => _ = self.paused.remove(&node),
            Fault::HealEverything => (self.crashed, self.paused) = Default::default(),
            _ => {}
        }
        fault
    }

    /// Returns what becomes of a random fault; `None` if another cause overrides it.
    fn random(&mut self, fault: Fault) -> Option<Fault> {
        match fault {
            Fault::Crash { node } => {
                let outages = self.outages.entry(node).or_default();
                *outages += 1;
                (*outages == 1 && !self.crashed.contains(&node)).then_some(fault)
            }
            Fault::Restart { node } | Fault::RestartDiskLost { node } => {
                if matches!(fault, Fault::RestartDiskLost { .. }) {
                    self.wiped.insert(node);
                }
                let outages = self.outages.entry(node).or_default();
                *outages = outages.saturating_sub(1);
                (*outages == 0 && !self.crashed.contains(&node)).then(|| {
                    match self.wiped.remove(&node) {
                        true => Fault::RestartDiskLost { node },
                        false => Fault::Restart { node },
                    }
                })
            }
            Fault::Pause { node } | Fault::Resume { node } => {
                (!self.paused.contains(&node) && !self.crashed.contains(&node)).then_some(fault)
            }
            _ => Some(fault),
        }
    }
}
