//! The faults of a run that have no effect, and why.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_sim::fault::Fault;

use crate::player::{FaultOutcome, Player};

/// Whether the fault at `index` of `all` outcomes has found no target, or has set what was set.
pub fn is_idle(player: &dyn Player, all: &[FaultOutcome], index: usize) -> bool {
    let FaultOutcome { fault, event: Some(event), .. } = &all[index] else { return true };
    match fault {
        Fault::HealEverything if may_end_filter(&all[..index]) => false,
        Fault::HealEverything
        | Fault::JumpClock { .. }
        | Fault::DriftClock { .. }
        | Fault::SlowNode { .. }
        | Fault::SlowLink { .. }
        | Fault::Delay { by_us: 0, .. }
        | Fault::Corrupt { .. } => player.simulation().would_be_idle(fault, *event),
        _ => false,
    }
}

/// Whether `heal_everything` may end a text's `drop every`, of which a run has only single faults.
fn may_end_filter(earlier: &[FaultOutcome]) -> bool {
    let mut unhealed = earlier.iter().rev().take_while(|it| it.fault != Fault::HealEverything);
    unhealed.any(|it| FaultParts::of(&it.fault).message().is_some())
}

/// Why a fault that has no effect has none, without a full stop.
pub fn reason(fault: &Fault) -> LocalizedText {
    match fault {
        Fault::Crash { .. } | Fault::TearWrite { .. } | Fault::Pause { .. } => {
            localized!("The node is not running", "该节点没有在运行")
        }
        Fault::Restart { .. } | Fault::RestartDiskLost { .. } => {
            localized!("The node has not crashed", "该节点没有崩溃")
        }
        Fault::Resume { .. } => localized!("The node is not paused", "该节点没有暂停"),
        Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. } => {
            localized!("There is no working link to cut", "没有可切断的链路")
        }
        Fault::Heal { .. } | Fault::HealCuts | Fault::HealEverything => {
            localized!("There is nothing to heal", "没有可恢复的内容")
        }
        Fault::Drop { .. } | Fault::Delay { by_us: 1.., .. } | Fault::Duplicate { .. } => {
            localized!("That message is not on the network", "该消息不在网络上")
        }
        Fault::Corrupt { .. } => localized!(
            "That message is not on the network, or is already corrupt",
            "该消息不在网络上，或已经损坏"
        ),
        Fault::Lie { .. } => localized!(
            "That message is not on the network, or has no such lie",
            "该消息不在网络上，或没有这个谎言"
        ),
        Fault::Rot { .. } => localized!("Nothing is stored there", "该位置没有存储内容"),
        Fault::Delay { .. }
        | Fault::JumpClock { .. }
        | Fault::DriftClock { .. }
        | Fault::SlowNode { .. }
        | Fault::SlowLink { .. }
        | Fault::Twin { .. } => localized!("Everything stays as it is", "一切保持不变"),
    }
}
