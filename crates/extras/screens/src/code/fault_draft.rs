//! A fault while it is being entered in the form.

use splitbrain_base::lang::StaticText;
use splitbrain_maelstrom::{Fault, FaultKind, Plan};

use crate::code::strings as words;

const DAY_MS: i64 = 86_400_000;

/// A kind of fault, and the fields that it has.
#[derive(Debug, PartialEq)]
pub struct Kind {
    /// The kind's name in the text form of a plan.
    pub name: &'static str,
    pub label: StaticText,
    pub target: Target,
    pub amount: Option<Amount>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Target {
    Network,
    Node,
    Link,
    /// The nodes on one side of a partition.
    Side,
    /// All nodes in a ring.
    Ring,
}

#[derive(Debug, PartialEq)]
pub struct Amount {
    pub label: StaticText,
    pub usual: i64,
    pub min: i64,
    pub max: i64,
}

const fn kind(name: &'static str, label: StaticText, target: Target) -> Kind {
    Kind { name, label, target, amount: None }
}

impl Kind {
    const fn with(self, label: StaticText, usual: i64, min: i64, max: i64) -> Kind {
        Kind { amount: Some(Amount { label, usual, min, max }), ..self }
    }
}

pub static KINDS: [Kind; 14] = [
    kind("kill", words::KILL, Target::Node),
    kind("disk-loss", words::DISK_LOSS, Target::Node),
    kind("pause", words::PAUSE, Target::Node),
    kind("partition", words::PARTITION, Target::Side),
    kind("ring", words::RING, Target::Ring),
    kind("cut", words::CUT, Target::Link),
    kind("one-way", words::ONE_WAY, Target::Link),
    kind("clock-jump", words::CLOCK_JUMP, Target::Node).with(words::BY_MS, 1_000, -DAY_MS, DAY_MS),
    kind("clock-drift", words::CLOCK_DRIFT, Target::Node).with(words::RATE, 1_500, 1, 100_000),
    kind("slow-node", words::SLOW_NODE, Target::Node).with(words::STEP_MS, 20, 0, DAY_MS),
    kind("slow-link", words::SLOW_LINK, Target::Link).with(words::DELAY_MS, 300, 0, DAY_MS),
    kind("loss", words::LOSS, Target::Network).with(words::PERCENT, 10, 0, 100),
    kind("duplicate", words::DUPLICATE, Target::Network).with(words::PERCENT, 10, 0, 100),
    kind("reorder", words::REORDER, Target::Network).with(words::DELAY_MAX_MS, 100, 0, DAY_MS),
];

#[derive(Clone, Debug, PartialEq)]
pub struct FaultDraft {
    /// The existing fault that is being edited; `None` for a new fault.
    pub replaces: Option<Fault>,
    pub kind: &'static Kind,
    /// The target node in `[0]`, or the sender and the receiver of a link.
    pub ends: [u16; 2],
    /// The side of a partition, or the order of a ring.
    pub nodes: Vec<u16>,
    pub amount: String,
    pub from_ms: String,
    pub until_ms: String,
    pub mistake: Option<StaticText>,
}

impl FaultDraft {
    /// Returns the default draft: a crash of the selected node from `at_ms` to the end of the plan.
    /// It starts at 0 if `at_ms` is past that end.
    pub fn new(plan: &Plan, at_ms: u64, selected: Option<u16>) -> FaultDraft {
        let node = selected.filter(|node| *node < plan.options.node_count).unwrap_or(0);
        let from_ms = if at_ms < plan.end_ms { at_ms } else { 0 };
        let crash = Fault { kind: FaultKind::Kill(node), from_ms, until_ms: plan.end_ms };
        FaultDraft { replaces: None, ..FaultDraft::of(&crash) }
    }

    pub fn of(fault: &Fault) -> FaultDraft {
        let (name, nodes, amount) = fault.kind.parts();
        let kind = KINDS.iter().find(|kind| kind.name == name).unwrap_or(&KINDS[0]);
        let first = nodes.first().copied().unwrap_or(0);
        FaultDraft {
            replaces: Some(fault.clone()),
            kind,
            ends: [first, nodes.get(1).copied().unwrap_or(u16::from(first == 0))],
            nodes,
            amount: amount.map(|amount| amount.to_string()).unwrap_or_default(),
            from_ms: fault.from_ms.to_string(),
            until_ms: fault.until_ms.to_string(),
            mistake: None,
        }
    }

    pub fn set_kind(&mut self, name: &str, node_count: u16) {
        let Some(kind) = KINDS.iter().find(|kind| kind.name == name) else { return };
        self.kind = kind;
        self.amount =
            kind.amount.as_ref().map(|amount| amount.usual.to_string()).unwrap_or_default();
        self.nodes = match kind.target {
            Target::Ring => (0..node_count).collect(),
            _ => vec![self.ends[0]],
        };
    }

    /// Moves a node to the other side of a partition.
    pub fn switch(&mut self, node: u16) {
        if self.nodes.contains(&node) {
            self.nodes.retain(|other| *other != node);
        } else {
            self.nodes.push(node);
            self.nodes.sort_unstable();
        }
    }

    /// Returns the fault, or what is wrong with the form.
    pub fn fault(&self, plan: &Plan) -> Result<Fault, StaticText> {
        let count = plan.options.node_count;
        let [a, b] = self.ends;
        let nodes = match self.kind.target {
            Target::Network => &[][..],
            Target::Node => &self.ends[..1],
            Target::Link if a == b || a.max(b) >= count => return Err(words::BAD_LINK),
            Target::Link => &self.ends,
            Target::Side if !(1..count.into()).contains(&self.nodes.len()) => {
                return Err(words::BAD_SIDE);
            }
            Target::Side | Target::Ring => &self.nodes,
        };

        let mut word = self.kind.name.to_string();
        for (index, node) in nodes.iter().enumerate() {
            word += &format!("{}n{node}", if index == 0 { ':' } else { '+' });
        }

        if let Some(Amount { min, max, .. }) = self.kind.amount {
            let amount =
                self.amount.trim().parse().ok().filter(|value| (min..=max).contains(value));
            word += &format!(":{}", amount.ok_or(words::BAD_AMOUNT)?);
        }

        let time = |text: &str| text.trim().parse::<u64>().map_err(|_| words::BAD_INTERVAL);
        match (time(&self.from_ms)?, time(&self.until_ms)?) {
            (from_ms, _) if from_ms >= plan.end_ms => Err(words::TOO_LATE),
            (from_ms, until_ms) if until_ms <= from_ms => Err(words::BAD_INTERVAL),
            (from_ms, until_ms) => {
                format!("{word}@{from_ms}-{until_ms}").parse().map_err(|_| words::BAD_AMOUNT)
            }
        }
    }
}
