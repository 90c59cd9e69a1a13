//! Counts messages and forced writes, by the rules of [`Costs`](crate::topics::costs::Costs).

use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::protocol::{Effect, NodeId, Protocol};
use splitbrain_sim::scheduler::Simulation;

use crate::naming::Naming;
use crate::playback::run_log::is_local;
use crate::protocol_view::ProtocolView;

pub(super) struct Traffic<P: Protocol> {
    pub(super) messages: u64,
    pub(super) forced_writes: u64,
    /// The record that each node wrote last.
    latest: Vec<P::Durable>,
}

impl<P: ProtocolView> Traffic<P> {
    pub(super) fn new(nodes: u16) -> Traffic<P> {
        Traffic { messages: 0, forced_writes: 0, latest: vec![P::Durable::default(); nodes.into()] }
    }

    /// Tracks an event of `node`.
    pub(super) fn watch(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        sim: &Simulation<P>,
        node: NodeId,
    ) {
        let sent = event
            .sent
            .iter()
            .filter(|sent| !sent.is_copy && !is_local(protocol, sim, (sent.from, sent.to)));
        self.messages += sent.count() as u64;
        let latest = &mut self.latest[node.index()];
        if let EventKind::Restarted { .. } | EventKind::Twinned { is_new: true, .. } = event.kind {
            *latest = sim.world().node(node).synced.clone();
        }
        for effect in &event.effects {
            let (Effect::Persist(record) | Effect::Write(record)) = effect else { continue };
            let is_forced = matches!(effect, Effect::Persist(_));
            self.forced_writes += u64::from(
                is_forced
                    && protocol.cost_view().written(latest, record, Naming::ForPrograms).is_some(),
            );
            *latest = record.clone();
        }
    }
}
