//! Detects runs with more faults than the protocol tolerates, which no single event shows.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};

use crate::protocol_view::ProtocolView;

/// The number of replicas that are Byzantine, or have restarted without their disks.
pub(crate) fn faulty_replicas<P: ProtocolView>(
    setup: &SimulationConfig<P>,
    sim: &Simulation<P>,
) -> usize {
    let protocol = &setup.protocol;
    let faults = &setup.faults[..sim.faults_injected() as usize];
    let is_wiped = |id: NodeId| {
        let mut is_down = false;
        for timed in faults {
            match timed.fault {
                Fault::Crash { node } | Fault::TearWrite { node } if node == id => is_down = true,
                Fault::RestartDiskLost { node } if node == id && is_down => return true,
                Fault::Restart { node } if node == id => is_down = false,
                Fault::HealEverything => is_down = false,
                _ => {}
            }
        }
        false
    };
    let replicas = (0..protocol.nodes()).map(NodeId).filter(|id| protocol.may_be_byzantine(*id));
    replicas.filter(|id| sim.world().is_byzantine(*id) || is_wiped(*id)).count()
}

/// Returns a warning if a run is outside a script's fault model, or ends up with more than f faulty
/// replicas.
pub fn beyond_tolerance<P: ProtocolView>(setup: &SimulationConfig<P>) -> Option<LocalizedText> {
    if let Some(model) = setup.protocol.script().and_then(|script| script.fault_model()) {
        return model.breach(&setup.network, &setup.faults, setup.until);
    }
    let f = setup.protocol.measure_view().byzantine_max()?;
    let mut sim = Simulation::new(setup);
    let has_faults_left = |sim: &Simulation<P>| setup.faults.len() > sim.faults_injected() as usize;
    while has_faults_left(&sim) && !sim.is_flooded() && sim.step(setup).is_some() {}
    let faulty = faulty_replicas(setup, &sim);
    (faulty > f.into()).then(|| {
        localized!(
            "{faulty} replicas are Byzantine or have lost their disks. That is more than f = {f}, \
             so the protocol guarantees nothing",
            "{faulty} 个副本是拜占庭副本或丢失了磁盘数据，多于 f = {f}，因此协议不作任何保证"
        )
    })
}
