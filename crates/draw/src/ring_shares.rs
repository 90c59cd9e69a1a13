//! Each node's share of the keys, and in a partition what each side believes.

use std::rc::Rc;

use splitbrain_presentation::player::{Moment, Player, Status};
use splitbrain_presentation::topics::ring_data::{MemberLook, RingPicture};
use splitbrain_sim::protocol::NodeId;

use crate::ring_labels::{grouped, ppm};

/// The most sides of a partition whose rings are drawn.
const SIDES_MAX: usize = 3;

/// What a node owns, and what the latest change has moved to it and from it.
#[derive(Debug, PartialEq)]
pub struct Share {
    pub node: NodeId,
    pub is_up: bool,
    /// Its share in parts per million: of the ring, or of the keys if there are no arcs.
    pub ppm: u32,
    /// The share that its weight entitles it to.
    pub fair_ppm: u32,
    pub keys: u64,
    pub gained: u64,
    pub lost: u64,
}

impl Share {
    /// The keys gained and lost, for instance `+3 −1`.
    pub fn change(&self) -> String {
        let [gained, lost] = [self.gained, self.lost].map(grouped);
        match (self.gained, self.lost) {
            (0, 0) => String::new(),
            (0, _) => format!("−{lost}"),
            (_, 0) => format!("+{gained}"),
            _ => format!("+{gained} −{lost}"),
        }
    }
}

/// The shares of a cluster of `count` nodes, by index, after these changes of owner.
pub fn shares(picture: &RingPicture, flows: &[(NodeId, NodeId, u64)], count: usize) -> Vec<Share> {
    let none =
        |node| Share { node, is_up: false, ppm: 0, fair_ppm: 0, keys: 0, gained: 0, lost: 0 };
    let mut shares: Vec<Share> = (0..count as u16).map(NodeId).map(none).collect();
    let weight = |member: &MemberLook| if member.up { u64::from(member.weight) } else { 0 };
    let weights = picture.members.iter().map(weight).sum();
    let keys = picture.members.iter().map(|member| member.keys).sum();
    for member in &picture.members {
        shares[member.node.index()] = Share {
            is_up: member.up,
            ppm: if picture.has_points { member.arc_ppm } else { ppm(member.keys, keys) },
            fair_ppm: ppm(weight(member), weights),
            keys: member.keys,
            ..none(member.node)
        };
    }
    for (from, to, keys) in flows {
        shares[from.index()].lost += keys;
        shares[to.index()].gained += keys;
    }
    shares
}

/// Whether any fault has happened by a moment.
pub fn has_faults(player: &dyn Player, at: Moment) -> bool {
    player.fault_outcomes().iter().any(|it| it.event.is_some_and(|event| event < at.applied))
}

/// The views of the ring on the sides of a partition, the largest side first.
#[derive(Clone, Debug, PartialEq)]
pub struct Beliefs {
    pub sides: Vec<Side>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    /// Its running members.
    pub nodes: Vec<NodeId>,
    /// The one that speaks for it.
    pub viewer: NodeId,
    pub picture: Rc<RingPicture>,
}

impl Beliefs {
    /// `None` unless running members are on several sides.
    pub fn at(player: &dyn Player, shown: &RingPicture, at: Moment) -> Option<Beliefs> {
        if !has_faults(player, at) {
            return None;
        }
        let picture = Some(player.picture(at)).filter(|picture| !picture.cuts.is_empty())?;
        let runs = |node: &NodeId| {
            shown.members.binary_search_by_key(node, |member| member.node).is_ok()
                && picture.nodes[node.index()].status != Status::Crashed
        };
        let groups = player.groups(&picture, at).into_iter();
        let groups = groups.map(|group| group.nodes.into_iter().filter(runs).collect());
        let mut groups: Vec<Vec<NodeId>> = groups.filter(|it: &Vec<_>| !it.is_empty()).collect();
        groups.sort_by_key(|group| usize::MAX - group.len());
        groups.truncate(SIDES_MAX);
        if groups.len() < 2 {
            return None;
        }
        let mut sides = Vec::new();
        for nodes in groups {
            // A paused node's view is stale, so it speaks for its side only if all are paused.
            let is_up = |node: &&NodeId| picture.nodes[node.index()].status != Status::Paused;
            let viewer = *nodes.iter().find(is_up).unwrap_or(&nodes[0]);
            sides.push(Side { nodes, viewer, picture: player.ring().picture(Some(viewer), at)? });
        }
        Some(Beliefs { sides })
    }

    /// Whether the sides have different members or points.
    pub(crate) fn disagree(&self) -> bool {
        let ring = |side: &Side| {
            let members = side.picture.members.iter().filter(|member| member.up);
            Vec::from_iter(members.map(|member| (member.node, member.keys, member.arc_ppm)))
        };
        self.sides.iter().any(|side| ring(side) != ring(&self.sides[0]))
    }
}
