//! What the ring's picture is drawn from.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::{ClusterInfo, Moment, Player};
use splitbrain_presentation::topics::ring_data::{KeyPath, RingPicture};
use splitbrain_presentation::topics::unavailable_keys::UnavailableKeys;
use splitbrain_sim::protocol::NodeId;

use crate::ring::discs::{NodeState, node_states};
use crate::ring::frame::Form;
use crate::ring::sides::{SideRing, side_rings};
use crate::ring::view::named_key;
use crate::ring::wording::Wording;
use crate::ring_shares::{Beliefs, has_faults};

#[derive(Clone)]
pub struct Source {
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub view: Rc<RingPicture>,
    /// The rings of a partition's sides, which take its place if there are any.
    pub sides: Rc<Vec<SideRing>>,
    /// Whether it matters who has which member list: after a fault, or if the reader picks a
    /// viewer.
    pub tells_views: bool,
    pub states: Rc<Vec<NodeState>>,
    pub unavailable: Option<Rc<UnavailableKeys>>,
    /// The key that is looked up.
    pub key: Option<Rc<KeyPath>>,
    pub selected: Option<NodeId>,
}

impl PartialEq for Source {
    fn eq(&self, other: &Source) -> bool {
        Rc::ptr_eq(&self.cluster, &other.cluster)
            && Rc::ptr_eq(&self.view, &other.view)
            && Rc::ptr_eq(&self.sides, &other.sides)
            && Rc::ptr_eq(&self.states, &other.states)
            && (self.lang, self.tells_views) == (other.lang, other.tells_views)
            && (&self.unavailable, &self.key) == (&other.unavailable, &other.key)
            && self.selected == other.selected
    }
}

impl Source {
    /// The ring of a run at a moment, with the key that a note names; `None` if it has no ring.
    pub fn at(player: &dyn Player, at: Moment, note: &str, lang: Lang) -> Option<Source> {
        let view = player.ring().picture(None, at)?;
        let name = named_key(player, note, &view, at);
        let beliefs = Beliefs::at(player, &view, at);
        Some(Source {
            lang,
            cluster: Rc::new(player.cluster().clone()),
            view,
            sides: Rc::new(side_rings(player, beliefs.as_ref(), name.as_deref(), at)),
            tells_views: has_faults(player, at),
            states: Rc::new(node_states(player, at)),
            unavailable: player.ring().unavailable_keys(at).map(Rc::new),
            key: name.and_then(|name| player.ring().key_path(&name, None, at)).map(Rc::new),
            selected: None,
        })
    }

    /// Looks up another key, in the ring and in those of a partition's sides.
    pub(crate) fn look_up(&mut self, player: &dyn Player, at: Moment, key: &str) {
        let beliefs = Beliefs::at(player, &self.view, at);
        self.sides = Rc::new(side_rings(player, beliefs.as_ref(), Some(key), at));
        self.key = player.ring().key_path(key, None, at).map(Rc::new);
    }

    pub fn form(&self) -> Form {
        Form::of(self.view.has_points, !self.sides.is_empty())
    }

    pub(super) fn state(&self, node: NodeId) -> NodeState {
        self.states.get(node.index()).copied().unwrap_or(NodeState::Member)
    }

    pub(super) fn wording(&self) -> Wording<'_> {
        Wording { cluster: &self.cluster, lang: self.lang }
    }
}
