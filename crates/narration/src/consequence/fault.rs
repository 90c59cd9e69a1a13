//! The clause that supposes faults away, and the nodes that they stop.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::notes::unsent::crash_of_drop;
use splitbrain_presentation::player::{FaultOutcome, Player};
use splitbrain_presentation::text::words::{name, names};
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;

use crate::highlights::{is_cut, is_repair};

/// The node that a fault stops.
pub(super) fn victim(fault: &Fault) -> Option<NodeId> {
    match *fault {
        Fault::Crash { node } | Fault::TearWrite { node } | Fault::Pause { node } => Some(node),
        _ => None,
    }
}

/// The clause for a run without `faults`, such as `without C1’s crash`. Repairs belong to the
/// faults that they end, unless the run `has_others` that they might end instead.
pub(super) fn condition(
    player: &dyn Player,
    faults: &[FaultOutcome],
    has_others: bool,
) -> LocalizedText {
    let mut named: Vec<&FaultOutcome> = faults.iter().collect();
    named.retain(|it| it.event.is_none_or(|event| crash_of_drop(player, event).is_none()));
    if !has_others && !faults.iter().all(|it| is_repair(&it.fault)) {
        named.retain(|it| !is_repair(&it.fault));
    }
    match named[..] {
        [only] => without(player, &only.fault),
        _ if has_others => localized!("without the added faults", "去掉新增的故障"),
        _ if named.iter().all(|it| is_cut(&it.fault)) => {
            localized!("without the cuts", "不切断链路")
        }
        _ => localized!("without the faults", "去掉这些故障"),
    }
}

fn without(player: &dyn Player, fault: &Fault) -> LocalizedText {
    let of = |node: &NodeId, en: &str, zh: &str| {
        let who = name(player.cluster(), *node);
        localized!("without {who}’s {en}", "去掉 {who} 的{zh}")
    };
    let link = |ends: [NodeId; 2], en: &str, zh: &str| {
        let ends = names(player.cluster(), &ends);
        localized!("without the {en} between {}", "不{zh} {} 之间的链路", ends)
    };
    let changed = |message: &MessageName, en: &str, zh: &str| {
        let who = name(player.cluster(), message.from);
        localized!("without the {en} of {who}’s message", "不{zh} {who} 的消息")
    };
    match fault {
        Fault::Crash { node } | Fault::TearWrite { node } => of(node, "crash", "崩溃"),
        Fault::Restart { node } | Fault::RestartDiskLost { node } => of(node, "restart", "重启"),
        Fault::Pause { node } => of(node, "pause", "暂停"),
        Fault::JumpClock { node, .. } => of(node, "clock jump", "时钟跳变"),
        Fault::DriftClock { node, .. } => of(node, "clock drift", "时钟漂移"),
        Fault::SlowNode { node, .. } => of(node, "change of speed", "速度变化"),
        Fault::Twin { node, .. } => of(node, "twin", "孪生节点"),
        Fault::Rot { node, .. } => of(node, "bit rot", "位衰减"),
        Fault::Partition { .. } => localized!("without the partition", "去掉网络分区"),
        Fault::Cut { a, b } | Fault::CutOneWay { from: a, to: b } => link([*a, *b], "cut", "切断"),
        Fault::SlowLink { from, to, .. } => link([*from, *to], "change of latency", "改变"),
        Fault::Resume { .. } | Fault::Heal { .. } | Fault::HealCuts | Fault::HealEverything => {
            localized!("without the repair", "不修复故障")
        }
        Fault::Drop { message } => changed(message, "loss", "丢弃"),
        Fault::Delay { message, .. } => changed(message, "delay", "延迟"),
        Fault::Duplicate { message } => changed(message, "duplicate", "复制"),
        Fault::Corrupt { message } => changed(message, "corruption", "损坏"),
        Fault::Lie { message, .. } => changed(message, "forgery", "伪造"),
    }
}
