//! Random runs in place of a search that has reached its limit. They keep all bounds of its model,
//! so whatever they find, that search would have found too.

use splitbrain_sim::event::EventKind;
use splitbrain_sim::protocol::{Goal, Property, PropertyKind, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::SimulationConfig;

use crate::protocol_model::ProtocolModel;
use crate::timed_search::{EVENTS_MAX, Found};

/// Simulates the schedule for as long as it is a run of the model. Returns its first violation of
/// an invariant, or else of a script's goal if it gets stuck without that.
pub fn first_violation<P: Protocol>(
    model: &ProtocolModel<P>,
    schedule: &SimulationConfig<P>,
    properties: &[Property],
    prefix: u32,
) -> Option<Found> {
    let mut run = Run::with_few_snapshots(schedule.clone());
    let (mut firings, mut seen) = (0, 0);
    while run.event_count() < prefix.saturating_add(EVENTS_MAX) {
        let mut is_firing = false;
        if !run.step(|_, event, _, _| is_firing = matches!(event.kind, EventKind::Fired { .. })) {
            let goal = properties.iter().find(|property| property.kind == PropertyKind::Liveness);
            return stuck(model, &run, *goal?);
        }
        let (at, events) = (run.latest().now(), run.event_count());
        firings += u32::from(is_firing && events > prefix);
        if firings > model.budget.timers
            || model.budget.bounds.until_us.is_some_and(|us| at.us() > us)
        {
            return None;
        }
        let new = &run.trace().observations[seen..];
        seen += new.len();
        let mut violated = new.iter().filter_map(|(_, found)| found.violates);
        let is_meant = |it: &Property| it.kind == PropertyKind::Safety && properties.contains(it);
        if let Some(property) = violated.find(is_meant) {
            return Some(Found { property, at, events });
        }
        if schedule.protocol.hooks().is_some_and(|hooks| hooks.is_pruned(run.observer())) {
            return None;
        }
    }
    None
}

/// The violation of the goal, if nothing more can happen in a fair run that misses it.
fn stuck<P: Protocol>(model: &ProtocolModel<P>, run: &Run<P>, property: Property) -> Option<Found> {
    let (setup, world, budget) = (run.setup(), run.latest().world(), model.budget.faults);
    let may_restart = budget.restarts > 0 || budget.lost_disks > 0;
    let has_recovered =
        world.nodes().all(|(_, node)| !node.paused && (node.is_up() || !may_restart))
            && (world.cuts().next().is_none() || model.budget.bounds.heals == Some(0));
    let is_fair = has_recovered && setup.requests.len() == model.requests.len();
    let &(_, since, goal) = run.trace().goals.last()?;
    let is_missed = matches!(goal, Goal::Possible | Goal::Impossible);
    let at = run.latest().now().max(since + setup.protocol.stall_timeout_us());
    let is_stuck = is_fair && is_missed && run.latest().is_over(setup);
    is_stuck.then_some(Found { property, at, events: run.event_count() })
}
