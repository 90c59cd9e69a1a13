//! The failure detector: direct and indirect probes, and Lifeguard's local health.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Span;

use crate::swim::timeouts::HEALTH_MAX;
use crate::swim::{Body, Node, Note, Salt, Status, Timer};

/// A probe that has not been acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Probe {
    pub target: NodeId,
    /// The target's incarnation when the probe began.
    incarnation: u32,
    /// The relays that have not sent a nack; `None` unless some were asked.
    silent_relays: Option<Vec<NodeId>>,
}

impl Node<'_> {
    /// Concludes the probe of this period, and begins the next.
    pub(super) fn end_period(&mut self) {
        if let Some(Probe { target, incarnation, silent_relays }) = self.state.probe.take() {
            self.fx.note(Note::ProbeFails(target));
            // A nack shows that the fault is not this node's.
            self.adjust_health(silent_relays.map_or(1, |relays| relays.len() as i8));
            // A target that has refuted or restarted since then has shown a sign of life.
            if self.state.members.get(target).incarnation <= incarnation {
                self.accuse(target);
            }
        }
        if !self.swim.probes_in_rounds {
            self.state.round.restart(self.swim.count);
        }
        self.begin_period();
    }

    /// Pings the next member that is not dead, and tries to reconnect to the first that is.
    pub(super) fn begin_period(&mut self) {
        let nodes = self.swim.count;
        let dead = self.state.members.with_status(Status::Dead).count();
        let mut may_reconnect = self.swim.reconnects;
        while may_reconnect || dead + 1 < usize::from(nodes) {
            let Some(target) = self.state.round.next_member(self.me, nodes) else {
                return self.fx.choose(Salt::all(nodes));
            };
            if self.state.members.get(target).status != Status::Dead {
                self.ping(target);
                break;
            }
            if std::mem::take(&mut may_reconnect) {
                self.send_entry(target, Body::Reconnect, target);
            }
        }
        self.fx.set_timer(Timer::Period, Span::exactly(self.period_us()));
    }

    /// Asks random live members to ping the target, which has not acknowledged in time.
    pub(super) fn ask_relays(&mut self) {
        let (seq, members) = (self.state.seq, &self.state.members);
        let Some((probe, salt)) = self.state.probe.as_mut().zip(self.state.round.salt) else {
            return;
        };
        let target = probe.target;
        let relays: Vec<NodeId> = salt
            .shuffled((self.me, self.swim.count), (seq, target), 0)
            .filter(|node| *node != target && members.get(*node).status == Status::Alive)
            .take(self.swim.relays)
            .collect();
        if !relays.is_empty() {
            probe.silent_relays = Some(relays.clone());
            self.fx.note(Note::ProbesIndirectly(target));
        }
        for relay in relays {
            self.send(relay, Body::PingReq { seq, target });
        }
    }

    pub(super) fn receive(&mut self, from: NodeId, body: Body) {
        match body {
            Body::Ping { seq, origin } => self.send(from, Body::Ack { seq, origin }),
            Body::PingReq { seq, target } => {
                self.send(target, Body::Ping { seq, origin: Some(from) });
                if self.swim.has_lifeguard {
                    let wait = Span::exactly(self.swim.nack_timeout_us());
                    self.fx.set_timer(Timer::Nack { origin: from, seq }, wait);
                }
            }
            Body::Ack { seq, origin: Some(origin) } => {
                self.fx.cancel_timer(Timer::Nack { origin, seq });
                self.send(origin, Body::Ack { seq, origin: None });
            }
            Body::Ack { seq, origin: None } => {
                if seq == self.state.seq
                    && let Some(probe) = self.state.probe.take()
                {
                    if from != probe.target {
                        self.fx.explain(Note::HearsThroughRelay(probe.target));
                    }
                    self.fx.cancel_timer(Timer::Ack);
                    self.adjust_health(-1);
                }
            }
            Body::Nack { seq } => {
                if seq == self.state.seq
                    && let Some(probe) = &mut self.state.probe
                    && let Some(relays) = &mut probe.silent_relays
                {
                    relays.retain(|relay| *relay != from);
                }
            }
            // The node may have refuted long ago, so its gossip may no longer say so.
            Body::Reconnect => self.send_entry(from, Body::Rejoin, self.me),
            Body::Rejoin => {}
        }
    }

    /// Changes the local health multiplier, within its limits.
    pub(super) fn adjust_health(&mut self, by: i8) {
        let health = self.state.health.saturating_add_signed(by).min(HEALTH_MAX);
        if self.swim.has_lifeguard && health != self.state.health {
            self.state.health = health;
            self.fx.note(Note::Stretches(health + 1));
        }
    }

    fn ping(&mut self, target: NodeId) {
        self.state.seq = self.state.seq.wrapping_add(1);
        let incarnation = self.state.members.get(target).incarnation;
        self.state.probe = Some(Probe { target, incarnation, silent_relays: None });
        self.send(target, Body::Ping { seq: self.state.seq, origin: None });
        if self.swim.relays > 0 {
            self.fx.set_timer(Timer::Ack, Span::exactly(self.period_us() / 2));
        }
    }

    fn period_us(&self) -> u64 {
        self.swim.period_us * u64::from(self.state.health + 1)
    }
}
