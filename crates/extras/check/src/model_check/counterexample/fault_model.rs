//! Says when a counterexample needs faults that its script does not claim to tolerate, and which
//! budget has only those that it does.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_base::prose::sentence;
use splitbrain_explorer::Budget;
use splitbrain_presentation::player::ClusterNode;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::script::view::StatedFaultModel;
use splitbrain_sim::assumptions::Targets;
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::{NodeId, Property, PropertyKind};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Network;

use super::Sentence;

/// Returns `None` if the script states no fault model, or the run is within it.
pub fn remark<P: ProtocolView>(
    run: &SimulationConfig<P>,
    property: Property,
    budget: Budget,
) -> Option<Sentence> {
    let model = run.protocol.script()?.fault_model()?;
    let breach_without = |is_left_out: &dyn Fn(&Fault) -> bool| {
        let mut faults = run.faults.clone();
        // Without a budget for losses, a message is lost only because its sender crashes.
        let is_of_crash =
            |fault: &Fault| matches!(fault, Fault::Drop { .. }) && budget.faults.drops == 0;
        faults.retain(|timed| !is_of_crash(&timed.fault) && !is_left_out(&timed.fault));
        model.breach(&run.network, &faults, run.until)
    };
    let is_delay = |fault: &Fault| matches!(fault, Fault::Delay { .. } | Fault::SlowLink { .. });
    let breach = breach_without(&is_delay).or_else(|| lasting_crash(model, run, property));
    let (breach, advice) = match breach {
        Some(breach) => (breach, advice(model, &run.protocol.cluster().nodes, budget)),
        // No budget counts delays, and within their stated bounds they are no fault.
        None if run.protocol.assumptions().delay.is_some() => return None,
        None => (breach_without(&|_| false)?, LocalizedText::default()),
    };
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| sentence(breach.get(lang), lang));
    Some(Sentence(LocalizedText::new(en + &advice.en, zh + &advice.zh)))
}

/// The breach of a run that misses its goal while a node stays down.
fn lasting_crash<P: ProtocolView>(
    model: &dyn StatedFaultModel,
    run: &SimulationConfig<P>,
    property: Property,
) -> Option<LocalizedText> {
    let is_goal = property.kind == PropertyKind::Liveness;
    let ended = is_goal.then(|| Run::with_few_snapshots(run.clone()).finish())?;
    let down = ended.latest().world().nodes().filter(|(_, node)| !node.is_up()).map(|(id, _)| id);
    (!model.may_stay_down(&Vec::from_iter(down))).then(|| {
        localized!(
            "this run is outside the fault model, which assumes that crashed nodes restart",
            "这次运行超出了故障模型：模型假设崩溃的节点会重启"
        )
    })
}

/// A sentence with the budget that is within the model; empty if that is no other one.
fn advice(model: &dyn StatedFaultModel, nodes: &[ClusterNode], budget: Budget) -> LocalizedText {
    let Some(within) = Probe { model, nodes }.narrowed(budget).filter(|within| *within != budget)
    else {
        return LocalizedText::default();
    };
    let items = Some(within.to_string()).filter(|items| !items.is_empty());
    let items = items.unwrap_or("crash=0".into());
    localized!(" To stay within it, search with {items}", "要在模型之内搜索，请使用预算 {items}")
}

/// Finds out what a fault model tolerates by asking it about single faults.
struct Probe<'a> {
    model: &'a dyn StatedFaultModel,
    nodes: &'a [ClusterNode],
}

impl Probe<'_> {
    fn tolerates(&self, faults: impl IntoIterator<Item = Fault>) -> bool {
        let timed = faults.into_iter().map(|fault| TimedFault { at: Time::ZERO, fault });
        self.model.breach(&Network::default(), &Vec::from_iter(timed), Time::ZERO).is_none()
    }

    /// The budget without what the model rules out; `None` if its targets are too many to name.
    fn narrowed(&self, mut budget: Budget) -> Option<Budget> {
        let (node, bounds) = (NodeId(0), &mut budget.bounds);
        let faults = &mut budget.faults;
        let message = MessageName { from: node, to: node, nth: 1 };
        faults.drops *= u32::from(self.tolerates([Fault::Drop { message }]));
        faults.duplicates *= u32::from(self.tolerates([Fault::Duplicate { message }]));
        if !self.tolerates([Fault::Partition { side: vec![node] }]) {
            (faults.cuts, bounds.partitions, bounds.heals) = (0, 0, None);
        }
        let pause =
            |nodes: &[NodeId]| self.tolerates(nodes.iter().map(|&node| Fault::Pause { node }));
        let (pausing, most) = self.allowed(&bounds.pause_targets, &pause);
        faults.pauses = faults.pauses.min(most);
        bounds.pause_targets = self.named(&pausing, faults.pauses)?;

        let crash =
            |nodes: &[NodeId]| self.tolerates(nodes.iter().map(|&node| Fault::Crash { node }));
        let recoveries = faults.restarts.saturating_add(faults.lost_disks);
        let (lasting, lasting_most) =
            self.allowed(&bounds.crash_targets, &|it| self.model.may_stay_down(it));
        let may_last =
            recoveries < faults.crashes.saturating_add(faults.torn_writes) && !lasting.is_empty();
        let (crashing, most) = if may_last {
            (lasting, lasting_most)
        } else {
            self.allowed(&bounds.crash_targets, &crash)
        };
        faults.crashes = faults.crashes.min(most);
        faults.torn_writes = faults.torn_writes.min(most - faults.crashes);
        let crashes = faults.crashes.saturating_add(faults.torn_writes);
        let wipe = |nodes: &[NodeId]| {
            let each = |&node| [Fault::Crash { node }, Fault::RestartDiskLost { node }];
            self.tolerates(nodes.iter().flat_map(each))
        };
        faults.lost_disks = faults.lost_disks.min(crashes).min(most_at_once(&crashing, &wipe));
        let restarts = crashes - faults.lost_disks;
        faults.restarts = if may_last { faults.restarts.min(restarts) } else { restarts };
        bounds.crash_targets = self.named(&crashing, crashes)?;
        budget.arbitrary = Default::default();
        Some(budget)
    }

    /// Those of the targets that may have a fault, and how many of them at once.
    fn allowed(
        &self,
        targets: &Targets,
        may_have: &dyn Fn(&[NodeId]) -> bool,
    ) -> (Vec<NodeId>, u32) {
        let is_target = |node: &&ClusterNode| {
            targets.is_all()
                || targets.names().any(|name| name == node.name || name == node.role.en)
        };
        let mut allowed: Vec<NodeId> =
            self.nodes.iter().filter(is_target).map(|node| node.id).collect();
        allowed.retain(|node| may_have(&[*node]));
        let most = most_at_once(&allowed, may_have);
        (allowed, most)
    }

    /// The nodes as the targets of so many faults, by their type where that has no others.
    fn named(&self, targets: &[NodeId], faults: u32) -> Option<Targets> {
        if faults == 0 || targets.len() == self.nodes.len() {
            return Some(Targets::default());
        }
        let is_whole =
            |kind| self.nodes.iter().all(|node| node.role.en != kind || targets.contains(&node.id));
        let nodes = self.nodes.iter().filter(|node| targets.contains(&node.id));
        let mut names: Vec<&str> = nodes
            .map(|node| if is_whole(node.role.en) { node.role.en } else { &node.name })
            .collect();
        names.dedup();
        Targets::new(&names)
    }
}

/// How many of these nodes may have a fault at once, whichever they are. A limit is on all nodes or
/// on one type, whose ids are consecutive.
fn most_at_once(nodes: &[NodeId], may_have: &dyn Fn(&[NodeId]) -> bool) -> u32 {
    let too_many = (1..=nodes.len()).find(|count| !nodes.windows(*count).all(may_have));
    too_many.map_or(if nodes.is_empty() { 0 } else { u32::MAX }, |count| count as u32 - 1)
}
