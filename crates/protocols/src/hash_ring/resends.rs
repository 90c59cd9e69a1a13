//! When a client's request, or the replication of its write, is sent again.
//!
//! One timer drives all retries, and it may fire just after a message has left. Sending that again
//! would not wait for its reply, and a second `Put` can store the write twice.

use splitbrain_sim::protocol::Effects;

use crate::hash_ring::HashRing;

/// The least time that the reply to a get is given: one round trip. Its retry asks the next
/// replica, and changes nothing there.
const READ_PATIENCE_US: u64 = 25_000;
/// The same for a write, which takes several round trips and forced writes.
const WRITE_PATIENCE_US: u64 = 100_000;
/// Both grow with a gossip period that is longer than this, as suits a slower network.
const USUAL_GOSSIP_US: u64 = 500_000;

/// The time, by the node's clock, before which a message is not sent again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct ReplyDue(Option<u64>);

impl ReplyDue {
    pub fn of_read(ring: &HashRing, fx: &Effects<HashRing>) -> ReplyDue {
        ReplyDue::after(READ_PATIENCE_US, ring, fx)
    }

    pub fn of_write(ring: &HashRing, fx: &Effects<HashRing>) -> ReplyDue {
        ReplyDue::after(WRITE_PATIENCE_US, ring, fx)
    }

    fn after(patience_us: u64, ring: &HashRing, fx: &Effects<HashRing>) -> ReplyDue {
        let patience_us = patience_us * ring.gossip_us.max(USUAL_GOSSIP_US) / USUAL_GOSSIP_US;
        ReplyDue(Some(fx.clock_us().saturating_add(patience_us)))
    }

    /// Whether that time is still to come. It says so only once, so a clock that jumps back delays
    /// a retry by at most one period.
    pub fn take_is_ahead(&mut self, fx: &Effects<HashRing>) -> bool {
        self.0.take().is_some_and(|due_us| fx.clock_us() < due_us)
    }
}
