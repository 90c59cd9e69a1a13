//! Which faults would have no effect, so that the page neither offers nor adds them.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::notes::idle_faults::reason;
use splitbrain_presentation::player::{EventCategory, Moment};
use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use crate::features::faults::numbering::named_now;
use crate::features::faults::timing::edit_time;
use crate::state::model::{Model, Run};
use crate::ui::derived::panels::label_of;
use crate::ui::strings::faults::describe;

/// Whether a new fault is known to have no effect. It uses the node numbering of `run`.
pub fn is_idle(run: &Run, timed: &TimedFault) -> bool {
    let Some(applied) = events_before(run, timed.at) else { return false };
    let player = run.player.borrow();

    // An arrival at a paused or busy node is no event, so the state after the last one may lack it.
    if let Fault::Delay { message, .. } = timed.fault {
        let before = Moment { applied, time: Time(timed.at.us().saturating_sub(1)) };
        let id = player.find_message(message, before);
        let flying = player.picture(before).flying;
        if flying.iter().any(|it| Some(it.message) == id && it.fraction >= 1.0) {
            return true;
        }
    }
    player.simulation().would_be_idle(&timed.fault, applied)
}

/// The same for a fault that is added at the playhead.
pub fn is_idle_now(model: &Model, fault: &Fault) -> bool {
    model.run().is_some_and(|run| {
        let fault = named_now(run, fault.clone());
        is_idle(run, &TimedFault { at: edit_time(model, Some(&fault)), fault })
    })
}

/// The number of events that precede a new fault at a time; `None` if they are not all simulated.
pub fn events_before(run: &Run, at: Time) -> Option<u32> {
    let player = run.player.borrow();
    if !player.progress().finished && player.progress().simulated < at {
        return None;
    }
    // Without latency, the seed orders the events of an instant.
    if run.scenario.network.default.latency == Latency::INSTANT && at == run.playhead.time {
        return Some(run.playhead.applied);
    }

    let earlier = at.us().checked_sub(1).map_or(0, |us| player.events_until(Time(us)));
    let comes_first = |event: &u32| {
        let outline = player.outline(*event).filter(|it| it.time == at);
        outline.is_some_and(|it| it.is_fault || it.kind == EventCategory::Start)
    };
    (earlier..).find(|event| !comes_first(event))
}

/// Those of the new faults that have an effect. What follows a crash of its node may depend on it.
pub fn effective(run: &Run, faults: &[TimedFault]) -> Vec<TimedFault> {
    let mut kept: Vec<TimedFault> = Vec::new();
    for timed in faults {
        let crash = FaultParts::of(&timed.fault).nodes().next().map(|node| Fault::Crash { node });
        let follows_crash = kept.iter().any(|it| Some(&it.fault) == crash.as_ref());
        if follows_crash || !is_idle(run, timed) {
            kept.push(timed.clone());
        }
    }
    kept
}

/// Why a fault is not added.
pub fn refusal(run: &Run, timed: &TimedFault) -> LocalizedText {
    let label = label_of(&**run.player.borrow(), timed);
    let [en, zh] =
        [Lang::En, Lang::Zh].map(|it| describe(&run.cluster, &timed.fault, label.as_deref(), it));
    localized!(
        "The fault “{en}” would have no effect. {}.",
        "故障“{zh}”不会生效。{}。",
        reason(&timed.fault)
    )
}
