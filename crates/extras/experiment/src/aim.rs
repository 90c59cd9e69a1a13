//! Turns the roles in faults into node numbers, by simulating the run up to each of them. The
//! engine knows no roles, and the link of every run stays an ordinary one.

use std::collections::VecDeque;

use splitbrain_base::localized;
use splitbrain_presentation::cluster::leader::leader;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_scenario::numbering::Numbering;
use splitbrain_scenario::validate::{self, Place, Problem, ScenarioError};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;

use crate::chaos::Schedule;
use crate::error::ExperimentError;
use crate::roles::{self, LEADER, TARGET};

type Setup = SimulationConfig<DynProtocol>;

/// Aimed faults that keep their order: the scenario's own, or those of one item of `chaos`.
#[derive(Default)]
pub(crate) struct Track {
    faults: VecDeque<TimedFault>,
    /// The time at which random faults stop; `None` for the scenario's own.
    random_until: Option<Time>,
    target: Option<NodeId>,
    /// How long the latest fault has waited for its role. The end of its outage is as much later.
    waited_us: u64,
}

impl Track {
    pub fn scripted(faults: Vec<TimedFault>) -> Track {
        Track { faults: faults.into(), ..Track::default() }
    }

    pub fn random(faults: Vec<TimedFault>, until: Time) -> Track {
        Track { random_until: Some(until), ..Track::scripted(faults) }
    }

    /// The time from which the next fault is due.
    fn due(&self) -> Option<Time> {
        let next = self.faults.front()?;
        let has_role = FaultParts::of(&next.fault).nodes().any(|node| node >= LEADER);
        Some(if has_role && self.random_until.is_none() {
            next.at
        } else {
            next.at + self.waited_us
        })
    }

    /// Takes the next fault if it is due and its roles are filled. `ranked` has the leader, and
    /// then the followers.
    fn take(&mut self, now: Time, ranked: &[NodeId], setup: &Setup) -> Option<TimedFault> {
        if self.random_until.is_some_and(|end| end <= now) {
            self.faults.clear();
        }
        let next = self.faults.front()?;
        if self.due() > Some(now) {
            return None;
        }
        let (fault, target) = numbered(&next.fault, ranked, self.target).ok()?;
        let timed = TimedFault { at: now, fault };
        fits(&timed, setup).ok()?;
        (self.target, self.waited_us) = (target, now.since(next.at));
        self.faults.pop_front();
        Some(timed)
    }
}

/// Returns the fault without roles, and the new target. The error is a role that nobody has.
fn numbered(
    fault: &Fault,
    ranked: &[NodeId],
    target: Option<NodeId>,
) -> Result<(Fault, Option<NodeId>), NodeId> {
    let mut latest = target;
    let mut fault = roles::map_nodes(fault, |node| match node.0.checked_sub(LEADER.0) {
        Some(rank) => {
            latest = ranked.get(usize::from(rank)).copied();
            latest.ok_or(node)
        }
        None if node == TARGET => target.ok_or(node),
        None => Ok(node),
    })?;
    validate::put_side_in_order(&mut fault);
    Ok((fault, latest))
}

/// Checks that the run's faults stay valid with one more. A new twin renumbers the later ones.
fn fits(timed: &TimedFault, setup: &Setup) -> Result<(), Problem> {
    let twins = setup.faults.iter().filter(|it| matches!(it.fault, Fault::Twin { .. }));
    let faults: Vec<TimedFault> = twins.chain([timed]).cloned().collect();
    let numbering = Numbering::new(setup.protocol.nodes().into(), &faults);
    faults.iter().try_for_each(|timed| validate::fault_among(timed, &numbering))
}

pub(crate) fn check_leader(key: &'static str, setup: &Setup) -> Result<(), ExperimentError> {
    if setup.protocol.measure_view().measures().contains(&Measure::Leader) {
        return Ok(());
    }
    Err(ExperimentError::new(
        key,
        "this protocol elects no leader, so a fault can't name a node by its role",
        "该协议不选举领导者，因此故障不能按角色指定节点",
    ))
}

/// Checks that some run could have these faults.
pub(crate) fn check(
    setup: &Setup,
    servers: &[NodeId],
    aimed: &[TimedFault],
) -> Result<(), ExperimentError> {
    let mut has_target = false;
    for timed in aimed {
        check_leader("f", setup)?;
        let (item, count) = (roles::print(timed), servers.len());
        // The roles go to servers that the fault doesn't name by number, if there are enough.
        let mut ranked = servers.to_vec();
        ranked.sort_by_key(|id| FaultParts::of(&timed.fault).nodes().any(|node| node == *id));
        let mut targets = ranked.iter().map(|id| has_target.then_some(*id));
        let problem = |target| match numbered(&timed.fault, &ranked, target) {
            Err(TARGET) => Some(localized!(
                "no earlier fault has an L or F for its T to refer to",
                "之前的故障中没有可供 T 指代的 L 或 F"
            )),
            Err(_) => Some(localized!(
                "there is no such follower (servers: {count})",
                "没有这个跟随者（服务器共 {count} 台）"
            )),
            Ok((fault, _)) => {
                let problem = fits(&TimedFault { at: timed.at, fault }, setup).err()?;
                Some(ScenarioError::At { place: Place::Faults, problem }.message())
            }
        };
        if let Some(Some(why)) = targets.try_fold(None, |_, target| problem(target).map(Some)) {
            return Err(ExperimentError::of(
                "f",
                localized!("in {item}, {}", "{item} 中，{}", why),
            ));
        }
        has_target = true;
    }

    Ok(())
}

/// Returns all faults of a run, and the first of the scenario's own whose role nobody ever had.
/// Roles are those of just before a fault's time, so `2000cL.2000cF` crashes two servers at once.
pub(crate) fn resolve(
    mut setup: Setup,
    servers: &[NodeId],
    mut schedule: Schedule,
) -> (Vec<TimedFault>, Option<TimedFault>) {
    let (until, mut tracks) = (setup.until, std::mem::take(&mut schedule.aimed));
    setup.faults = schedule.merged();
    let mut sim = Simulation::new(&setup);

    let mut next = tracks.iter().filter_map(Track::due).min();
    while let Some(now) = next.filter(|now| *now <= until && !sim.is_flooded()) {
        setup.until = Time(now.us().saturating_sub(1));
        while now > Time::ZERO && !sim.is_flooded() && sim.step(&setup).is_some() {}
        let ranked = ranked(&setup, &sim, servers);
        for track in &mut tracks {
            while let Some(timed) = track.take(now, &ranked, &setup) {
                let is_twin = matches!(timed.fault, Fault::Twin { .. });
                match track.random_until {
                    Some(_) => schedule.random.push(timed),
                    None => schedule.scripted.push(timed),
                }
                setup.faults = schedule.merged();
                // A simulation reserves the places of its twins when it starts.
                if is_twin {
                    sim = Simulation::new(&setup);
                }
            }
        }
        // A fault that waits tries again after the next event.
        setup.until = until;
        let retry = sim.next_time(&setup).map(|at| at.max(now) + 1);
        let dues = tracks.iter().filter_map(Track::due);
        next = dues.filter_map(|due| if due > now { Some(due) } else { retry }).min();
    }

    let own = tracks.iter().filter(|it| it.random_until.is_none()).flat_map(|it| &it.faults);
    let mut missed = own.filter(|it| FaultParts::of(&it.fault).nodes().any(|node| node >= LEADER));
    (setup.faults, missed.next().cloned())
}

/// The leader and then the other running servers; nobody if there is no leader.
fn ranked(setup: &Setup, sim: &Simulation<DynProtocol>, servers: &[NodeId]) -> Vec<NodeId> {
    let Some(leader) = leader(&setup.protocol, sim.world()) else { return Vec::new() };
    let follows = |id: &NodeId| {
        let node = sim.world().node(*id);
        *id != leader && node.is_up() && !node.paused
    };
    [leader].into_iter().chain(servers.iter().copied().filter(follows)).collect()
}
