//! What a playback can tell because it is simulated here.

use std::any::Any;

use splitbrain_base::lang::Lang;
use splitbrain_sim::event::EventKind;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::{NodeId, StateValue};

use crate::dyn_protocol::DynProtocol;
use crate::events::timeline::LaneState;
use crate::naming::Naming;
use crate::playback::Playback;
use crate::player::*;
use crate::protocol_view::ProtocolView;
use crate::run_views::SimulatedRun;
use crate::topics::costs::Costs;
use crate::verdict::settling::Activity;

impl<P: ProtocolView> SimulatedRun for Playback<P> {
    fn activity(&self) -> Option<Activity> {
        Some(self.recent_activity())
    }

    fn costs(&self, at: Moment) -> Costs {
        self.run_log.costs(&self.run, at.applied, at.time, self.cluster.message_kinds.len())
    }

    fn awaited(&self, at: Moment) -> Vec<(NodeId, NodeId)> {
        let view = self.protocol().cost_view();
        self.run.with_state_at(at.applied, |sim, _| view.awaited(sim.world()))
    }

    fn lies(&self, message: u32, at: Moment) -> Vec<String> {
        self.run.with_state_at(at.applied, |sim, _| {
            let flight = sim.flights().find(|(id, _)| *id == message);
            let lies =
                flight.map(|(_, flight)| sim.world().lies(self.protocol(), &flight.envelope));
            lies.iter().flatten().map(P::Message::to_string).collect()
        })
    }

    fn would_be_idle(&self, fault: &Fault, applied: u32) -> bool {
        self.run.with_state_at(applied, |sim, _| sim.would_be_idle(self.run.setup(), fault))
    }

    fn tears_write(&self, event: u32) -> bool {
        self.replay_for_text(event)
            .is_some_and(|event| matches!(event.kind, EventKind::Crashed { torn: true, .. }))
    }

    fn lane_state(&self, node: NodeId, applied: u32, lang: Lang) -> LaneState {
        self.lane_state_of(node, applied, lang)
    }

    fn exported_message(&self, id: u32) -> Option<MessageView> {
        self.message_with(id, Naming::WithId)
    }

    fn debug_state(&self, node: NodeId, at: Moment) -> [String; 2] {
        self.run.with_state_at(at.applied, |sim, _| {
            let node = sim.world().node(node);
            let memory = match &node.state {
                Some(state) => format!("Some({})", self.debug_text(state)),
                None => String::from("None"),
            };
            [memory, self.debug_text(&node.synced)]
        })
    }

    fn debug_message(&self, id: u32) -> String {
        let message = self.run.trace().messages.get(id as usize);
        message.map_or_default(|record| self.debug_text(&record.message))
    }
}

impl<P: ProtocolView> Playback<P> {
    /// The `Debug` text of a value in the protocol's own type, even if that type is erased.
    fn debug_text(&self, value: &impl StateValue) -> String {
        let erased = (self.protocol() as &dyn Any).downcast_ref::<DynProtocol>();
        erased.and_then(|it| it.debug_text(value)).unwrap_or_else(|| format!("{value:?}"))
    }
}
