//! The cut links of a large cluster: as groups where they divide it, and otherwise one by one.

use splitbrain_sim::protocol::NodeId;

use crate::cluster::groups::Group;
use crate::cluster::picture::Picture;
use crate::player::{Moment, Player};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Network {
    pub groups: Vec<Group>,
    /// The index of each node's group.
    pub group_of: Vec<usize>,
    /// The cut links within groups, each pair of nodes once.
    pub cut_links: Vec<(NodeId, NodeId)>,
}

impl Network {
    /// Groups the nodes of `picture`, which must be the player's picture at the moment `at`.
    pub fn new(player: &dyn Player, picture: &Picture, at: Moment) -> Network {
        let groups = player.groups(picture, at);
        let mut group_of = vec![0; picture.nodes.len()];
        for (index, group) in groups.iter().enumerate() {
            group.nodes.iter().for_each(|node| group_of[node.index()] = index);
        }
        let cuts = picture.cuts.iter().copied();
        let within = cuts.filter(|(from, to)| group_of[from.index()] == group_of[to.index()]);
        let is_first = |&(from, to): &(NodeId, NodeId)| {
            from < to || picture.cuts.binary_search(&(to, from)).is_err()
        };
        Network { cut_links: within.filter(is_first).collect(), groups, group_of }
    }
}
