//! The rings of a partition's sides, when these disagree.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::ring_data::{KeyPath, RingPicture};
use splitbrain_sim::protocol::NodeId;

use crate::ring::view::{listed_keys, without_change};
use crate::ring::wording::Wording;
use crate::ring_labels::grouped;
use crate::ring_shares::Beliefs;

/// The most nodes that a title names.
const NAMED_MAX: usize = 4;

/// The ring of one side, with the key that is looked up on it.
#[derive(Debug, PartialEq)]
pub struct SideRing {
    pub nodes: Vec<NodeId>,
    pub view: RingPicture,
    pub key: Option<KeyPath>,
}

/// The rings of the sides, in the order of their first nodes; none if they agree.
pub fn side_rings(
    player: &dyn Player,
    beliefs: Option<&Beliefs>,
    key: Option<&str>,
    at: Moment,
) -> Vec<SideRing> {
    let mut rings = Vec::new();
    for side in beliefs.iter().filter(|it| it.disagree()).flat_map(|it| &it.sides) {
        let viewer = Some(side.viewer);
        let view = without_change(&side.picture);
        let key = key.and_then(|key| player.ring().key_path(key, viewer, at));
        let place = rings.partition_point(|other: &SideRing| other.nodes < side.nodes);
        rings.insert(place, SideRing { nodes: side.nodes.clone(), view, key });
    }
    rings
}

impl SideRing {
    /// Its nodes, or the first for all.
    pub fn name(&self, wording: Wording) -> String {
        if self.nodes.len() <= NAMED_MAX {
            return wording.list(&self.nodes);
        }
        text!(wording.lang, "{}’s side", "{} 一侧", wording.name(self.nodes[0]))
    }

    pub fn titles(&self, wording: Wording) -> Vec<String> {
        let (lang, who) = (wording.lang, self.name(wording));
        let see = if (2..=NAMED_MAX).contains(&self.nodes.len()) { "see" } else { "sees" };
        vec![
            text!(lang, "The ring as {who} {see} it", "{who} 看到的环"),
            text!(lang, "As {who} {see} it", "{who} 看到的环"),
            who,
            text!(lang, "{}’s side", "{} 一侧", wording.name(self.nodes[0])),
        ]
    }
}

/// Says how many keys the sides give to different owners.
pub(crate) fn two_owners(sides: &[SideRing], lang: Lang) -> String {
    let [first, others @ ..] = sides else { return String::new() };
    let keys = listed_keys(&first.view);
    let mut count = 0;
    for (index, key) in keys.iter().enumerate() {
        let differs = |side: &SideRing| {
            listed_keys(&side.view).get(index).is_some_and(|it| it.owner != key.owner)
        };
        count += usize::from(others.iter().any(differs));
    }

    let running = first.view.running();
    let is_disjoint = |side: &SideRing| side.view.running().iter().all(|it| !running.contains(it));
    let is_whole = keys.len() as u64 >= first.view.key_count();

    let two = if sides.len() > 2 {
        text!(lang, "several", "多个")
    } else {
        text!(lang, "two", "两个")
    };
    let (some, all) = (grouped(count as u64), grouped(keys.len() as u64));
    let have = if count == 1 { "has" } else { "have" };

    if keys.is_empty() {
        text!(lang, "The sides have different members", "各侧的成员不一致")
    } else if is_whole && count == keys.len() || others.iter().any(is_disjoint) {
        text!(lang, "Every key has {two} owners", "每个键都有{two}归属节点")
    } else if is_whole {
        text!(
            lang,
            "{some} of {all} keys {have} {two} owners",
            "{all} 个键中 {some} 个有{two}归属节点"
        )
    } else {
        text!(
            lang,
            "{some} of the first {all} keys {have} {two} owners",
            "前 {all} 个键中 {some} 个有{two}归属节点"
        )
    }
}
