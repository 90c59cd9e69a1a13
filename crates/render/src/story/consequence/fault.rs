//! The fault that is left out of the second run.

use splitbrain_presentation::internal::narration::victim;
use splitbrain_presentation::player::{FaultOutcome, Player};
use splitbrain_sim::fault::{Fault, TimedFault};

/// The last fault with an effect that is not in `authored`. A repair stands for the fault that it
/// ends, unless that is the author's. Links that are cut at once count as one fault.
pub(super) fn last_own(player: &dyn Player, authored: &[TimedFault]) -> Vec<FaultOutcome> {
    let mut faults = player.fault_outcomes();
    faults.retain(|it| it.event.is_some());
    let is_own = |it: &FaultOutcome| {
        authored.iter().all(|known| (known.at, &known.fault) != (it.at, &it.fault))
    };
    let Some(index) = faults.iter().rposition(is_own) else { return Vec::new() };
    let ended = faults[..index].iter().rfind(|it| ends(&faults[index].fault, &it.fault));
    let last = ended.filter(|it| is_own(it)).unwrap_or(&faults[index]).clone();
    faults.retain(|it| {
        *it == last || it.at == last.at && is_cut(&it.fault) && is_cut(&last.fault) && is_own(it)
    });
    faults
}

fn is_cut(fault: &Fault) -> bool {
    matches!(fault, Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. })
}

fn ends(repair: &Fault, fault: &Fault) -> bool {
    match (repair, fault) {
        (Fault::Restart { node }, Fault::Crash { .. } | Fault::TearWrite { .. })
        | (Fault::Resume { node }, Fault::Pause { .. }) => victim(fault) == Some(*node),
        (Fault::Heal { .. } | Fault::HealCuts, _) => is_cut(fault),
        (Fault::SlowNode { node, step_us: 0 }, Fault::SlowNode { node: slow, .. }) => node == slow,
        (Fault::SlowLink { from, to, extra_us: 0 }, Fault::SlowLink { from: a, to: b, .. }) => {
            (from, to) == (a, b)
        }
        (Fault::HealEverything, Fault::SlowNode { .. } | Fault::SlowLink { .. }) => true,
        (Fault::HealEverything, _) => is_cut(fault) || victim(fault).is_some(),
        _ => false,
    }
}

/// What takes a fault's place in the run without it. A node that has lost its disk keeps it.
pub(super) fn replacement(fault: &Fault) -> Option<Fault> {
    match *fault {
        Fault::RestartDiskLost { node } => Some(Fault::Restart { node }),
        _ => None,
    }
}
