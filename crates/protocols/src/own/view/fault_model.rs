//! Compares the faults of a run with those that a script says it tolerates.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::script::view::StatedFaultModel;
use splitbrain_script::faults::{FaultKind, Tolerance};
use splitbrain_script::program::Program;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::clock::{Clock, RATE_EXACT};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Network;

use crate::own::OwnProtocol;

impl StatedFaultModel for OwnProtocol {
    fn breach(
        &self,
        network: &Network,
        faults: &[TimedFault],
        until: Time,
    ) -> Option<LocalizedText> {
        let mut model = Model::new(&self.program.script);
        let links = || network.links.values().chain([&network.default]);
        let loss = links().any(|link| link.loss_ppm > 0).then_some(FaultKind::Lose);
        let copies = links().any(|link| link.duplication_ppm > 0).then_some(FaultKind::Duplicate);
        let faults = &faults[..faults.partition_point(|timed| timed.at <= until)];
        let of_network = loss.into_iter().chain(copies).find_map(|kind| model.on_links(kind));
        let assumed = of_network.or_else(|| {
            (0..faults.len()).find_map(|index| model.inject(&faults[index..], until))
        })?;
        Some(localized!(
            "this run is outside the fault model, which assumes that {}",
            "这次运行超出了故障模型：模型假设{}",
            assumed
        ))
    }

    fn may_stay_down(&self, nodes: &[NodeId]) -> bool {
        let model = Model::new(&self.program.script);
        nodes.iter().all(|node| model.on_node(&[FaultKind::Down], *node, nodes).is_none())
    }
}

/// Says so if the fault at `index` is outside the script's fault model.
pub(super) fn remark(
    script: &Program,
    faults: &[TimedFault],
    index: usize,
) -> Option<LocalizedText> {
    script.tolerances.first()?;
    let mut model = Model::new(script);
    let assumed = (0..=index).map(|at| model.inject(&faults[at..], Time(u64::MAX))).last()??;
    Some(localized!(
        "This is outside the fault model, which assumes that {}",
        "这超出了故障模型：模型假设{}",
        assumed
    ))
}

/// A script's fault model, and the faults in force. Its checks return the broken assumption.
struct Model<'a> {
    script: &'a Program,
    down: Vec<NodeId>,
    paused: Vec<NodeId>,
    /// The nodes that have lost a disk at some time.
    wiped: Vec<NodeId>,
    clocks: Vec<Clock>,
}

impl Model<'_> {
    fn new(script: &Program) -> Model<'_> {
        let clocks = vec![Clock::default(); script.nodes.len()];
        Model { script, down: Vec::new(), paused: Vec::new(), wiped: Vec::new(), clocks }
    }

    /// Applies and checks the first of the faults.
    fn inject(&mut self, faults: &[TimedFault], until: Time) -> Option<LocalizedText> {
        use FaultKind::{Crash, Cut, Delay, Disk, Down, Duplicate, Lose, Pause};
        let TimedFault { at, fault } = faults.first()?;
        match *fault {
            Fault::Crash { node } | Fault::TearWrite { node } => {
                remove(&mut self.paused, node);
                add(&mut self.down, node)?;
                self.on_node(&[Crash, Down], node, &self.down)
            }
            Fault::Restart { node } => remove(&mut self.down, node).and(None),
            Fault::RestartDiskLost { node } => {
                remove(&mut self.down, node)?;
                add(&mut self.wiped, node);
                self.on_node(&[Disk], node, &self.wiped)
            }
            Fault::Pause { node } if !self.down.contains(&node) => {
                add(&mut self.paused, node)?;
                self.on_node(&[Pause], node, &self.paused)
            }
            Fault::Resume { node } => remove(&mut self.paused, node).and(None),
            Fault::JumpClock { node, by_us } => {
                self.clocks.get_mut(node.index())?.jump(by_us);
                self.script.uses_clocks().then(|| self.on_clock(node, faults, until))?
            }
            Fault::DriftClock { node, rate_permille } => {
                self.clocks.get_mut(node.index())?.drift(*at, rate_permille);
                let matters = self.script.uses_clocks() || self.script.has_timers();
                matters.then(|| self.on_clock(node, faults, until))?
            }
            Fault::HealEverything => {
                self.down.clear();
                self.paused.clear();
                self.clocks.iter_mut().for_each(|clock| clock.drift(*at, RATE_EXACT));
                None
            }
            Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. } => {
                self.on_links(Cut)
            }
            Fault::Drop { .. } | Fault::Corrupt { .. } => self.on_links(Lose),
            Fault::Duplicate { .. } => self.on_links(Duplicate),
            Fault::Delay { .. }
            | Fault::SlowLink { extra_us: 1.., .. }
            | Fault::SlowNode { step_us: 1.., .. } => self.on_links(Delay),
            Fault::Twin { .. } | Fault::Lie { .. } => {
                Some(localized!("no node is Byzantine", "没有拜占庭节点"))
            }
            _ => None,
        }
    }

    fn on_links(&self, kind: FaultKind) -> Option<LocalizedText> {
        let is_stated = self.script.tolerances.iter().any(|one| one.fault == kind);
        (!is_stated && !self.script.assumptions.reliable).then(|| match kind {
            FaultKind::Lose => localized!("no message is lost", "消息不会丢失"),
            FaultKind::Duplicate => localized!("no message is duplicated", "消息不会重复"),
            FaultKind::Cut => localized!("no link is cut", "链路不会被切断"),
            _ => localized!("messages arrive in time", "消息按时到达"),
        })
    }

    fn covers(&self, tolerance: &Tolerance, node: NodeId) -> bool {
        tolerance.role.is_none() || tolerance.role.as_ref() == self.script.role_of.get(node.index())
    }

    fn stated(&self, kinds: &[FaultKind], node: NodeId) -> Vec<Tolerance> {
        let all = self.script.tolerances.iter().copied();
        all.filter(|one| kinds.contains(&one.fault) && self.covers(one, node)).collect()
    }

    /// Checks a fault of `node`, which all of `faulty` now have.
    fn on_node(
        &self,
        kinds: &[FaultKind],
        node: NodeId,
        faulty: &[NodeId],
    ) -> Option<LocalizedText> {
        let name = self.script.nodes.get(node.index())?;
        let stated = self.stated(kinds, node);
        let is_kept = |one: &Tolerance| {
            let count = faulty.iter().filter(|other| self.covers(one, **other)).count();
            one.most.is_none_or(|most| count <= most as usize)
        };
        if stated.iter().any(is_kept) {
            return None;
        }
        let Some(&Tolerance { most: Some(most @ 1..), role, .. }) =
            stated.iter().max_by_key(|one| one.most)
        else {
            return Some(match kinds[0] {
                FaultKind::Disk => localized!("{name}’s disk survives", " {name} 的磁盘不会丢失"),
                FaultKind::Pause => localized!("{name} is never paused", " {name} 不会暂停"),
                _ => localized!("{name} does not crash", " {name} 不会崩溃"),
            });
        };
        let role = role.map(|role| &self.script.roles[usize::from(role)].name);
        let role = role.map_or_default(|name| format!("{name} "));
        let [are, lose] =
            if most == 1 { ["node is", "node loses"] } else { ["nodes are", "nodes lose"] };
        let who = localized!("at most {most} {role}", "至多有 {most} 个 {role}节点");
        Some(match kinds[0] {
            FaultKind::Disk => localized!("{}{lose} a disk", "{}丢失磁盘", who),
            FaultKind::Pause => localized!("{}{are} paused at a time", "同时{}暂停", who),
            _ => localized!("{}{are} down at a time", "同时{}宕机", who),
        })
    }

    /// Checks a node's clock from the first of the faults until the next one that changes it.
    fn on_clock(&self, node: NodeId, faults: &[TimedFault], until: Time) -> Option<LocalizedText> {
        let clock = self.clocks[node.index()];
        let name = self.script.node(node.0);
        let from = faults[0].at;
        let Some(stated) = self.stated(&[FaultKind::Clock], node).pop() else {
            let drift = clock.rate_permille().abs_diff(RATE_EXACT);
            let is_kept = clock.reading_us(from) == clock.monotonic_us(from)
                && drift <= self.script.assumptions.drift_permille;
            return (!is_kept).then(|| localized!("{name}’s clock is right", " {name} 的时钟准确"));
        };
        let most = stated.most?;
        let next = faults[1..].iter().find(|timed| match timed.fault {
            Fault::JumpClock { node: of, .. } | Fault::DriftClock { node: of, .. } => of == node,
            ref other => *other == Fault::HealEverything,
        });
        // Far enough for any drift to show, and near enough for no reading to overflow.
        let to = next.map_or(until, |timed| timed.at).min(Time(u64::MAX >> 8));
        let error_us = |at: Time| {
            let skew_us = i128::from(self.script.skew_ms(node.0)) * 1_000;
            (i128::from(clock.reading_us(at)) - i128::from(at.us()) + skew_us).abs()
        };
        (error_us(from).max(error_us(to)) > i128::from(most) * 1_000).then(|| {
            localized!(
                "{name}’s clock is off by at most {most} ms",
                " {name} 的时钟误差不超过 {most} ms"
            )
        })
    }
}

/// `None` if the node was already there.
fn add(nodes: &mut Vec<NodeId>, node: NodeId) -> Option<()> {
    (!nodes.contains(&node)).then(|| nodes.push(node))
}

/// `None` if the node was not there.
fn remove(nodes: &mut Vec<NodeId>, node: NodeId) -> Option<NodeId> {
    Some(nodes.swap_remove(nodes.iter().position(|known| *known == node)?))
}
