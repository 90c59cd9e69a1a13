//! The twins and lies of a recorded run.

use splitbrain_sim::protocol::NodeId;

use crate::cluster::byzantine::Byzantine;
use crate::events::lanes::Clients;
use crate::playback::Playback;
use crate::player::Moment;
use crate::protocol_view::ProtocolView;

impl<P: ProtocolView> Playback<P> {
    /// Returns the node id by which the protocol knows `id`: for a twin, that of its original.
    pub(super) fn original(&self, id: NodeId) -> NodeId {
        self.cluster.original_of(id).unwrap_or(id)
    }

    pub(super) fn byzantine_at(&self, at: Moment) -> Byzantine {
        let trace = self.run.trace();
        let mut byzantine = Byzantine::default();
        for (event, node) in trace.byzantine.iter().filter(|(event, _)| *event < at.applied) {
            byzantine.nodes.push((*node, trace.time(*event)));
        }
        if byzantine.nodes.is_empty() {
            return byzantine;
        }
        for (_, message, _) in trace.lies.iter().filter(|(event, ..)| *event < at.applied) {
            byzantine.lies.push(*message);
        }
        self.run.with_state_at(at.applied, |sim, _| {
            let world = sim.world();
            byzantine.twins = world.twins().to_vec();
            for copy in world.twins().iter().flat_map(|twin| [twin.original, twin.id]) {
                let others = (0..world.existing_count()).map(NodeId);
                for other in others.filter(|other| !world.faces(copy, *other)) {
                    byzantine.unlinked.extend([(copy, other), (other, copy)]);
                }
            }
        });
        byzantine
    }

    /// Whether Byzantine nodes make the client history untrustworthy: a client is Byzantine, or the
    /// history is reconstructed from what the servers report.
    pub(super) fn has_tainted_history(&self) -> bool {
        let protocol = self.protocol();
        self.run.latest().world().byzantine_nodes().iter().any(|node| {
            !protocol.may_be_byzantine(*node)
                || matches!(
                    protocol.client_view().clients(),
                    Clients::Readers | Clients::Transactors
                )
        })
    }
}
