//! When a fault or a request of the reader happens: after everything that has been shown.

use splitbrain_presentation::player::{EventCategory, MessageEnd, MessageView, Moment, Status};
use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use crate::state::model::{Model, Run};

/// The time of a fault, or with `None` of a request, that is added at the playhead.
///
/// The simulator takes faults and requests before the other events of their instant, so they are a
/// microsecond late if one of those has been shown. A fault on a message that arrives within this
/// instant cannot wait, and changes nothing for the other messages.
pub fn edit_time(model: &Model, fault: Option<&Fault>) -> Time {
    let Some(run) = model.run() else { return Time::ZERO };
    if let Some(sought) = model.playback.seek_target {
        return sought + 1;
    }
    let is_urgent = fault.is_some_and(|fault| arrives_now(run, fault));
    let is_late = !is_urgent && model.runs.iter().any(would_precede_shown);
    run.playhead.time + u64::from(is_late)
}

/// The time at which a node has the data that it begins with on disk, if the playhead is earlier.
pub fn end_of_preloading(run: &Run, node: NodeId) -> Option<Time> {
    let player = run.player.borrow();
    let start = Moment { applied: 0, time: Time::ZERO };
    if !player.cluster().preloads_data || player.node(node, start).status != Status::Writing {
        return None;
    }
    let events = (0..).map_while(|event| Some((event, player.outline(event)?)));
    let mut ends = events.filter(|(_, it)| it.node == Some(node));
    let (event, end) =
        ends.find(|(_, it)| matches!(it.kind, EventCategory::Synced | EventCategory::Crash))?;
    (event >= run.playhead.applied).then_some(end.time)
}

/// Whether an input at the playhead's time could come before an event that has been shown.
fn would_precede_shown(run: &Run) -> bool {
    let player = run.player.borrow();
    // Without latency, the seed orders the events of an instant.
    let are_faults_first = run.scenario.network.default.latency != Latency::INSTANT;
    let shown = (0..run.playhead.applied).rev().map_while(|event| player.outline(event));
    let mut of_instant = shown.take_while(|event| event.time == run.playhead.time);
    !of_instant.all(|it| it.kind == EventCategory::Start || it.is_fault && are_faults_first)
}

fn arrives_now(run: &Run, fault: &Fault) -> bool {
    let player = run.player.borrow();
    let id = FaultParts::of(fault).message().and_then(|it| player.find_message(it, run.playhead));
    id.and_then(|id| player.message(id)).is_some_and(|message| {
        is_in_flight(&message, run.playhead) && end_time(&message) == run.playhead.time
    })
}

/// Whether a message has been sent at a moment, and is neither delivered nor lost.
pub fn is_in_flight(message: &MessageView, at: Moment) -> bool {
    let has_ended = match message.end {
        MessageEnd::InFlight { .. } => false,
        MessageEnd::Delivered { event, .. } | MessageEnd::Lost { event, .. } => event < at.applied,
    };
    message.sent_by < at.applied && !has_ended
}

fn end_time(message: &MessageView) -> Time {
    match message.end {
        MessageEnd::InFlight { due: at }
        | MessageEnd::Delivered { at, .. }
        | MessageEnd::Lost { at, .. } => at,
    }
}

/// The moment at which a message is halfway, or has just been sent if it takes no time.
pub fn mid_flight(run: &Run, message: &MessageView) -> Moment {
    let arrival = match message.end {
        MessageEnd::Delivered { arrived, .. } => arrived,
        _ => end_time(message).min(run.simulated),
    };
    match arrival.since(message.sent_at) / 2 {
        0 => Moment { applied: message.sent_by + 1, time: message.sent_at },
        half_us => run.moment(message.sent_at + half_us),
    }
}

/// The position to which the playhead moves to show a fault or request that was just added.
pub enum SeekTarget {
    /// After all events of this time.
    Instant(Time),
    /// Within an instant, whose other messages are still in flight.
    Moment(Moment),
}

/// Where the playhead goes when the scenario becomes `changed`; `None` if that adds nothing there.
pub fn shown_after(model: &Model, changed: &Scenario) -> Option<SeekTarget> {
    let run = model.run()?;
    let inputs = |scenario: &Scenario, time: Time| {
        scenario.faults.iter().filter(|it| it.at == time).count()
            + scenario.requests.iter().filter(|it| it.at == time).count()
    };
    let is_added = |time| inputs(changed, time) > inputs(run.edited(), time);
    let (usual, Moment { applied, time }) = (edit_time(model, None), run.playhead);
    if is_added(usual) {
        Some(SeekTarget::Instant(usual))
    } else {
        is_added(time).then_some(SeekTarget::Moment(Moment { applied: applied + 1, time }))
    }
}
