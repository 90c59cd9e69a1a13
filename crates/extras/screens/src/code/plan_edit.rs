//! Edits that the tools make to a test's plan. A fault is an interval, so a crash begins one and a
//! restart ends it.

use splitbrain_base::lang::StaticText;
use splitbrain_maelstrom::{Fault, FaultKind, Plan};

use crate::code::strings as words;

#[derive(Clone, Debug, PartialEq)]
pub enum Act {
    /// Begins a fault that lasts until the end of the plan. A lost disk takes a millisecond.
    Begin(FaultKind),
    /// A node's move to or from the side of the partition that begins now, or else a new partition.
    ChangeSide(u16),
    Restart(u16),
    Resume(u16),
    FullSpeed(u16),
    HealCuts,
    HealAll,
}

impl Act {
    /// Whether it ends a fault of this kind.
    pub fn ends(&self, kind: &FaultKind) -> bool {
        use FaultKind::{DiskLoss, Kill, Pause, SlowNode};
        match (self, kind) {
            (Act::Restart(node), Kill(of) | DiskLoss(of))
            | (Act::Resume(node), Pause(of))
            | (Act::FullSpeed(node), SlowNode(of, _)) => node == of,
            (Act::HealCuts, _) => kind.cuts_links(),
            (Act::HealAll, _) => true,
            _ => false,
        }
    }
}

pub fn applies_at(fault: &Fault, at_ms: u64) -> bool {
    (fault.from_ms..fault.until_ms).contains(&at_ms)
}

/// Applies `act` to the plan at `at_ms`. Returns the time at which it has fully taken effect.
pub fn apply(plan: &mut Plan, act: &Act, at_ms: u64) -> Result<u64, StaticText> {
    if at_ms >= plan.end_ms {
        return Err(words::TOO_LATE);
    }
    if let Act::ChangeSide(node) = act {
        return change_side(plan, *node, at_ms);
    }

    let Act::Begin(kind) = act else {
        let ended = plan
            .faults
            .iter_mut()
            .filter(|fault| applies_at(fault, at_ms) && act.ends(&fault.kind));
        // A crash and a restart at the same time still have to reboot the node.
        let ends = ended.map(|fault| {
            fault.until_ms = at_ms.max(fault.from_ms + 1);
            fault.until_ms
        });
        return ends.max().ok_or(words::NOTHING_TO_HEAL);
    };

    let kind = restrict_to_servers(kind, plan.options.node_count)?;
    let is_cumulative = matches!(kind, FaultKind::ClockJump(..));
    if !is_cumulative
        && plan.faults.iter().any(|fault| fault.kind == kind && applies_at(fault, at_ms))
    {
        return Err(words::IN_EFFECT);
    }

    let until_ms = if matches!(kind, FaultKind::DiskLoss(_)) { at_ms + 1 } else { plan.end_ms };
    insert(plan, Fault { kind, from_ms: at_ms, until_ms });
    Ok(at_ms)
}

fn change_side(plan: &mut Plan, node: u16, at_ms: u64) -> Result<u64, StaticText> {
    let servers = plan.options.node_count;
    let alone = restrict_to_servers(&FaultKind::Partition(vec![node]), servers)?;
    for (index, fault) in plan.faults.iter_mut().enumerate().rev() {
        let FaultKind::Partition(side) = &mut fault.kind else { continue };
        // An edit after the events of an instant is rounded up to the next millisecond.
        let from_ms = fault.from_ms;
        if !matches!(at_ms.checked_sub(from_ms), Some(0 | 1)) {
            continue;
        }
        if side.contains(&node) {
            side.retain(|other| *other != node);
        } else {
            side.insert(side.partition_point(|other| *other < node), node);
        }
        if side.is_empty() || side.len() == usize::from(servers) {
            plan.faults.remove(index);
        }
        return Ok(from_ms);
    }
    apply(plan, &Act::Begin(alone), at_ms)
}

/// Inserts a fault in order of start time, after any that start at the same time.
pub fn insert(plan: &mut Plan, fault: Fault) {
    let later = plan.faults.iter().position(|other| other.from_ms > fault.from_ms);
    plan.faults.insert(later.unwrap_or(plan.faults.len()), fault);
}

/// Restricts a fault to servers, which are the nodes below `servers`. Clients and services are
/// dropped from a partition's side; any other fault that names one is refused.
fn restrict_to_servers(kind: &FaultKind, servers: u16) -> Result<FaultKind, StaticText> {
    let nodes = kind.nodes();
    let kept: Vec<u16> = nodes.iter().copied().filter(|node| *node < servers).collect();
    match kind {
        FaultKind::Partition(_) if kept.len() == usize::from(servers) => Err(words::BAD_SIDE),
        FaultKind::Partition(_) if !kept.is_empty() => Ok(FaultKind::Partition(kept)),
        _ if kept == nodes => Ok(kind.clone()),
        _ => Err(words::SPARED),
    }
}
