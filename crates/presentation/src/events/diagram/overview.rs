//! What the diagram needs to know about a whole run: its partitions, and what there is to hide.

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::cluster::byzantine::Byzantine;
use crate::cluster::grid_threshold::shows_grid;
use crate::cluster::groups::Group;
use crate::events::diagram::hideable::{Hideable, HideableSet};
use crate::player::{EventCategory, Moment, Player};
use crate::script::allowance::Allowance;

/// How many messages at each end of a run are scanned for hideable classes.
const SEARCHED_MAX: u32 = 10_000;
/// The most network changes for which groups are computed. Each costs a picture of the cluster.
const CHANGES_MAX: usize = 64;
/// A run shorter than this is visible almost whole, so its active clients keep their lanes.
const SHORT_RUN: Time = Time(1_000_000);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overview {
    /// The hideable parts that occur in this run. Only these are hidden, because only these get a
    /// toggle.
    pub hideable: HideableSet,
    /// The partitions in order of time; only the earliest if the network changes very often.
    pub partitions: Vec<Partition>,
    pub clients: Vec<NodeId>,
    /// The clients whose lanes stay even while they are idle.
    pub kept_clients: Vec<NodeId>,
    /// The Byzantine nodes at the end of the simulated part.
    pub byzantine: Byzantine,
}

/// A period in which cut links divide the cluster into the same groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition {
    pub from: Time,
    pub to: Option<Time>,
    pub groups: Vec<Group>,
    /// The index of each node's group.
    pub group_of: Vec<usize>,
    /// Messages pass in one direction between some groups.
    pub is_one_way: bool,
}

impl Overview {
    /// Summarises the simulated part of a run. With `is_story`, active clients keep their lanes
    /// from beginning to end.
    pub fn new(player: &dyn Player, is_story: bool) -> Overview {
        let count = player.event_count().checked_sub(1);
        let count = count.map_or(0, |last| player.event_messages(last).1.end);
        let first = count.min(SEARCHED_MAX);
        let searched = (0..first).chain(count.saturating_sub(SEARCHED_MAX).max(first)..count);
        let mut hideable: HideableSet =
            searched.filter_map(|id| Hideable::of(player.message_class(id))).collect();
        // Pings are all that a failure detector does.
        if player.belief_changes().is_some() && !shows_grid(player) {
            hideable = HideableSet::default();
        }
        let roles = player.roles(Moment::default());
        let nodes = player.cluster().nodes.iter().zip(roles);
        let clients: Vec<NodeId> =
            nodes.filter(|(_, role)| role.style.is_client()).map(|(node, _)| node.id).collect();
        let mut kept_clients = Vec::new();
        if is_story || player.progress().simulated < SHORT_RUN {
            kept_clients = active(player, &clients);
        }
        if kept_clients.len() < clients.len() {
            hideable = hideable.with(Hideable::IdleClients);
        }
        let partitions = partitions(player);
        let end = Moment { applied: player.event_count(), time: player.progress().simulated };
        let byzantine = player.byzantine(end);
        Overview { hideable, partitions, clients, kept_clients, byzantine }
    }
}

impl Partition {
    pub fn separates(&self, one: NodeId, other: NodeId) -> bool {
        self.group_of.get(one.index()) != self.group_of.get(other.index())
    }

    pub fn covers(&self, time: Time) -> bool {
        self.from <= time && self.to.is_none_or(|to| time <= to)
    }
}

/// The clients that receive a request or a message within the first `SEARCHED_MAX` events.
fn active(player: &dyn Player, clients: &[NodeId]) -> Vec<NodeId> {
    let mut active = Vec::new();
    if clients.is_empty() {
        return active;
    }
    let events = 0..player.event_count().min(SEARCHED_MAX);
    for event in events.filter_map(|index| player.outline(index)) {
        let acts = matches!(event.kind, EventCategory::Request | EventCategory::Deliver);
        let node = event.node.filter(|node| acts && clients.contains(node));
        active.extend(node.filter(|node| !active.contains(node)));
    }
    active
}

fn partitions(player: &dyn Player) -> Vec<Partition> {
    let allowance = Allowance::small(player);
    let mut partitions: Vec<Partition> = Vec::new();
    let mut changes = 0;

    for outcome in player.fault_outcomes() {
        let Some(event) = outcome.event else { continue };
        let Some(outline) = player.outline(event) else { continue };
        let open = partitions.last_mut().filter(|last| last.to.is_none());
        let matters = match outline.kind {
            EventCategory::Cut | EventCategory::Heal => true,
            // A group may lose or regain its quorum.
            EventCategory::Crash
            | EventCategory::Restart
            | EventCategory::Pause
            | EventCategory::Resume => open.is_some(),
            _ => matches!(outcome.fault, Fault::Twin { .. }),
        };
        if !matters {
            continue;
        }
        if let Some(open) = open {
            open.to = Some(outline.time);
        }
        changes += 1;
        if changes > CHANGES_MAX || !allowance.is_left() {
            break;
        }
        partitions.extend(partition_at(player, Moment { applied: event + 1, time: outline.time }));
    }

    partitions.retain(|partition| partition.to != Some(partition.from));
    partitions
}

fn partition_at(player: &dyn Player, at: Moment) -> Option<Partition> {
    let picture = player.picture(at);
    let groups = player.groups(&picture, at);
    let nodes = picture.nodes.len();
    let mut group_of = vec![0; nodes];
    let mut links_between = 0;
    for (index, group) in groups.iter().enumerate() {
        group.nodes.iter().for_each(|node| group_of[node.index()] = index);
        links_between += group.nodes.len() * (nodes - group.nodes.len());
    }
    // A twin has its lane from the start, in the group of its original until it is created.
    let cluster = player.cluster();
    for twin in cluster.nodes.iter().skip(nodes) {
        let original = cluster.original_of(twin.id);
        group_of.push(original.map_or(0, |original| group_of[original.index()]));
    }
    let group = |node: &NodeId| group_of.get(node.index());
    let blocked = player.byzantine(at).blocked(&picture.cuts);
    let cut_between = blocked.iter().filter(|(from, to)| group(from) != group(to)).count();
    let is_one_way = cut_between < links_between;
    (groups.len() > 1).then_some(Partition {
        from: at.time,
        to: None,
        groups,
        group_of,
        is_one_way,
    })
}
