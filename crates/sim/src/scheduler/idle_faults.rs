//! Idle faults, which leave a run as it is: they have no target, or set what is already set.

use crate::fault::Fault;
use crate::protocol::{NodeId, Protocol};
use crate::scheduler::clock::RATE_EXACT;
use crate::scheduler::{Simulation, SimulationConfig};

impl<P: Protocol> Simulation<P> {
    /// Returns whether the fault would be idle if it were injected next.
    #[doc(hidden)]
    pub fn would_be_idle(&self, setup: &SimulationConfig<P>, fault: &Fault) -> bool {
        let world = &self.world;
        match fault {
            _ if fault.highest_node().is_some_and(|node| node.0 >= world.existing_count()) => true,
            Fault::JumpClock { .. }
            | Fault::DriftClock { .. }
            | Fault::SlowNode { .. }
            | Fault::SlowLink { .. }
            | Fault::HealEverything => self.changes_nothing(setup, fault),
            Fault::Crash { node } | Fault::TearWrite { node } => !world.node(*node).is_up(),
            // These two can't be tried: one runs a handler, and the other needs a reserved place.
            Fault::Restart { node } | Fault::RestartDiskLost { node } => world.node(*node).is_up(),
            Fault::Twin { node, side } => {
                node.0 >= setup.protocol.nodes()
                    || world.twin_of(*node).is_some_and(|twin| twin.side == *side)
            }
            _ => {
                self.changes_nothing(setup, fault)
                    || self.clone().carry_out(setup, fault, 0).is_none()
            }
        }
    }

    /// Returns whether the fault sets what is already set. Its event is not `Missed` then, because
    /// the events of stored runs are frozen.
    #[doc(hidden)]
    pub fn changes_nothing(&self, setup: &SimulationConfig<P>, fault: &Fault) -> bool {
        match *fault {
            Fault::JumpClock { by_us: 0, .. } | Fault::Delay { by_us: 0, .. } => true,
            Fault::DriftClock { node, rate_permille } => {
                self.runtime(node).clock.rate_permille() == rate_permille
            }
            Fault::SlowNode { node, step_us } => self.runtime(node).step_us == step_us,
            Fault::SlowLink { from, to, extra_us } => {
                self.slow_links.get(&(from, to)).copied().unwrap_or(0) == extra_us
            }
            Fault::Corrupt { message } => {
                let flight = self.find_in_flight(message).and_then(|id| self.flights.get(id));
                flight.is_some_and(|flight| flight.corrupt)
            }
            Fault::HealEverything => self.is_healthy(setup),
            _ => false,
        }
    }

    /// Whether nothing is in force that `HealEverything` ends.
    fn is_healthy(&self, setup: &SimulationConfig<P>) -> bool {
        let is_well = |id: NodeId| {
            let (node, runtime) = (self.world.node(id), self.runtime(id));
            node.is_up()
                && !node.paused
                && runtime.step_us == 0
                && runtime.clock.rate_permille() == RATE_EXACT
        };
        let mut links = setup.network.links.values().chain([&setup.network.default]);
        let has_random_faults = !self.random_faults_off
            && links.any(|link| link.loss_ppm > 0 || link.duplication_ppm > 0);

        !has_random_faults
            && self.slow_links.is_empty()
            && self.world.cuts().next().is_none()
            && (0..self.world.existing_count()).map(NodeId).all(is_well)
    }
}
