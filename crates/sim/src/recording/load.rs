//! Resource accounting for the run of a protocol written as a script: how large its recording is,
//! and how much work it takes to recompute its latest state. Both are counted in script values and
//! interpreter steps, not in bytes or seconds, so that a run ends at the same event on every
//! machine.

use crate::event::Event;
use crate::protocol::{Effect, Protocol};
use crate::scheduler::Simulation;

/// The most script values that a recording may hold. A value takes 16 bytes in a browser.
const VALUES_MAX: u64 = 8_000_000;
/// The interpreter steps between two snapshots of a small state early in a run: a few short
/// reactions.
const SNAPSHOT_STEPS_MIN: u64 = 2_000;
/// The interpreter steps between two snapshots of a small state once the recording is large: about
/// one long reaction.
const SNAPSHOT_STEPS_MAX: u64 = 10_000;

/// The size charged for an event, in script values. The next constants do the same for the
/// simulator's other data.
const EVENT_VALUES: u64 = 8;
const FLIGHT_VALUES: u64 = 10;
const NODE_VALUES: u64 = 30;
const TIMER_VALUES: u64 = 10;
/// The size charged for a finding of the observer. Findings are small, but the web page scans all
/// of them, so their number must stay low.
const FINDING_VALUES: u64 = 2_000;

/// The size of a script's recording, and the work done since its last snapshot.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Load {
    /// The size of the recording, in script values.
    values: u64,
    /// The interpreter steps taken since the last snapshot.
    steps: u64,
    /// The size of the last snapshot, in script values. Large snapshots are taken less often.
    snapshot_values: u64,
}

impl Load {
    /// Returns whether the recording has exceeded its size limit.
    pub(super) fn is_full(&self) -> bool {
        self.values > VALUES_MAX
    }

    /// Returns whether enough work has been done since the last snapshot to justify another.
    pub(super) fn wants_snapshot(&self) -> bool {
        let steps = (self.values / 50).clamp(SNAPSHOT_STEPS_MIN, SNAPSHOT_STEPS_MAX);
        self.steps >= steps + self.snapshot_values
    }

    /// Adds an event's size to the recording's, and counts the `steps` that the interpreter took
    /// for it.
    pub(super) fn add_event<P: Protocol>(&mut self, protocol: &P, event: &Event<P>, steps: u64) {
        self.steps += steps + EVENT_VALUES;
        self.values += EVENT_VALUES;
        for sent in &event.sent {
            self.values += EVENT_VALUES
                + u64::from(protocol.hooks().map_or(0, |hooks| hooks.values_in(&sent.message)));
        }
        for effect in &event.effects {
            if let Effect::Note(note) = effect {
                self.values += EVENT_VALUES
                    + u64::from(protocol.hooks().map_or(0, |hooks| hooks.values_in(note)));
            }
        }
    }

    pub(super) fn add_finding<P: Protocol>(&mut self, protocol: &P, finding: &P::Finding) {
        self.values += FINDING_VALUES
            + u64::from(protocol.hooks().map_or(0, |hooks| hooks.values_in(finding)));
    }

    /// Adds the size of a snapshot of `sim` and `observer` to the recording's, and resets the count
    /// of steps.
    pub(super) fn add_snapshot<P: Protocol>(
        &mut self,
        protocol: &P,
        sim: &Simulation<P>,
        observer: &P::Observer,
    ) {
        let mut values = FLIGHT_VALUES * sim.undelivered_count() as u64 + sim.link_count() as u64;
        for (_, node) in sim.world().nodes() {
            values += NODE_VALUES + TIMER_VALUES * node.timers().len() as u64;
            values += node.values(protocol);
        }

        self.snapshot_values =
            values + u64::from(protocol.hooks().map_or(0, |hooks| hooks.values_in(observer)));
        self.values += self.snapshot_values;
        self.steps = 0;
    }
}
