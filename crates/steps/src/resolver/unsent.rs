//! The step `crash C1 before it sends`, which is drops of all that the node has just sent, and its
//! crash.

use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_scenario::fault_table::FaultKind;
use splitbrain_scenario::text::{Awaited, Diagnostic, Verb, Word};
use splitbrain_sim::event::MessageId;
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::Simulation;
use splitbrain_sim::time::Time;

use super::Resolver;
use crate::names::MessagePattern;

/// The messages in flight that a node has sent to others in the microsecond before `now`.
pub fn just_sent(
    sim: &Simulation<DynProtocol>,
    node: NodeId,
    now: Time,
) -> Vec<(MessageId, MessageName)> {
    let mut sent = Vec::new();
    for (id, flight) in sim.flights() {
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        if from == node && to != node && flight.sent_at + 1 == now {
            sent.push((id, MessageName { from, to, nth: flight.nth }));
        }
    }
    sent
}

impl<'a> Resolver<'a> {
    /// Crashes a node in the step that it has just taken, if that sends such a message, and
    /// otherwise in its next step that does.
    pub(super) fn crash_before_sending(
        &mut self,
        name: Word<'a>,
        message: Option<Word<'a>>,
    ) -> Result<(), Diagnostic> {
        self.require_latency()?;
        self.run_requests()?;
        let node = self.nodes().find(&[name])?[0];
        let pattern = MessagePattern::new(message, &self.cluster);
        let is_meant = |(id, _): &(MessageId, MessageName)| {
            pattern.matches(&self.setup.protocol, &self.history.messages[*id as usize].content)
        };
        if !just_sent(&self.sim, node, self.now).iter().any(is_meant) {
            self.history.end_wait();
            let (nodes, peers) = (vec![name], Vec::new());
            self.wait_until(&Awaited { nodes, verb: Verb::Sends, what: message, peers })?;
        }
        for (_, message) in just_sent(&self.sim, node, self.now) {
            self.inject(Fault::Drop { message })?;
        }
        self.fault(FaultKind::Crash, &[name], &[])
    }
}
