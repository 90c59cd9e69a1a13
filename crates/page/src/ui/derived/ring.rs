//! Data derived from the hash ring at the playhead, kept until it changes.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::cluster::cells::Cells;
use splitbrain_draw::ring::cells::ShareCells;
use splitbrain_draw::ring::discs::node_states;
use splitbrain_draw::ring::sides::side_rings;
use splitbrain_draw::ring::source::Source;
use splitbrain_draw::ring::view::named_key;
use splitbrain_draw::ring_shares::{Beliefs, has_faults};
use splitbrain_layout::drag_preview::Plan;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::topics::ring_data::{Comparing, ComparisonRow, KeyPath, RingPicture};
use splitbrain_sim::protocol::NodeId;

use crate::state::model::{Dialog, Model, Run};
use crate::state::panels::TimelineView;

#[derive(Default)]
pub struct RingState {
    key: Option<Key>,
    pub picture: Option<Rc<RingPicture>>,
    /// All that is drawn of it.
    pub source: Option<Source>,
    /// The view of the selected node, if it has another ring than the one that is drawn.
    pub own_view: Option<OwnView>,
    beliefs: Option<Beliefs>,
    shares: Option<Rc<ShareCells>>,
    /// The same shares for the stage, which does not know their type.
    pub cells: Option<Rc<dyn Cells>>,
    /// The name of the key that is looked up: the reader's, or else the one that the run names.
    name: Option<String>,
    /// The move that `shares` preview.
    plan: Option<Plan>,
    subject: Option<Subject>,
    comparing: Option<Box<dyn Comparing>>,
    pub comparison: Rc<Vec<ComparisonRow>>,
}

pub struct OwnView {
    pub picture: Rc<RingPicture>,
    /// The lookup of the same key as in the drawn view.
    pub key: Option<KeyPath>,
}

#[derive(Clone, Copy, PartialEq)]
struct Key {
    generation: u32,
    applied: u32,
    viewer: Option<NodeId>,
    lang: Lang,
}

/// The cache key of the comparison of placement algorithms: the run, its latest change of
/// membership, and the current members.
#[derive(PartialEq)]
struct Subject {
    generation: u32,
    change_id: Option<u64>,
    members: Vec<(NodeId, bool, u32)>,
}

pub fn refresh(derived: &mut RingState, model: &Model, run: &Run) {
    derived.refresh(model, run);
}

impl RingState {
    fn refresh(&mut self, model: &Model, run: &Run) {
        let (viewer, lang) = (model.ring.viewer, model.settings.lang);
        let key = Key { generation: model.generation, applied: run.playhead.applied, viewer, lang };
        let player = run.player.borrow();
        let (is_later, mut is_changed) = (self.key != Some(key), false);
        if is_later {
            let is_other_run =
                self.key.replace(key).is_none_or(|old| old.generation != key.generation);
            is_changed = self.refresh_source(&**player, run, key) || is_other_run;
        }
        if let Some(source) = &mut self.source {
            let note = &model.text_in_band().en;
            let named = || named_key(&**player, note, &source.view, run.playhead);
            let name = model.ring.key.clone().or_else(named);
            is_changed |= self.name != name;
            if is_changed {
                let (beliefs, at) = (self.beliefs.as_ref(), run.playhead);
                source.key = name
                    .as_ref()
                    .and_then(|it| player.ring().key_path(it, viewer, at))
                    .map(Rc::new);
                source.sides = Rc::new(side_rings(&**player, beliefs, name.as_deref(), at));
                self.name = name;
            }
            let is_dragged = std::mem::replace(&mut self.plan, model.ring.plan) != self.plan;
            if is_later || is_changed || is_dragged {
                let shares = match &self.plan {
                    Some(plan) => ShareCells::planned(source, plan),
                    None => ShareCells::new(source),
                };
                if self.shares.as_deref() != Some(&shares) {
                    let shares = Rc::new(shares);
                    self.cells = Some(shares.clone());
                    self.shares = Some(shares);
                }
            }
        }
        self.refresh_own_view(&**player, model, run, is_later || is_changed);

        // Comparing all algorithms takes a while, so it is done only while the comparison is shown.
        let is_shown = model.panels.timeline_view == TimelineView::Comparison
            || model.dialog == Some(Dialog::Compare);
        if is_shown
            && let Some(source) = &self.source
            && let subject = Subject::of(model.generation, &source.view)
            && self.subject.as_ref() != Some(&subject)
        {
            self.subject = Some(subject);
            self.comparing = player.ring().comparison(viewer, run.playhead);
            self.show_rows();
        }
    }

    fn refresh_own_view(&mut self, player: &dyn Player, model: &Model, run: &Run, is_stale: bool) {
        let disagreeing = self.picture.as_ref().map_or(&[][..], |picture| &picture.disagreeing);
        let node = model.selection.current.node().filter(|node| disagreeing.contains(node));
        if !is_stale && node == self.own_view.as_ref().map(|own| own.picture.viewer) {
            return;
        }

        self.own_view = None;
        if node.is_some()
            && let Some(picture) = player.ring().picture(node, run.playhead)
        {
            let key = self
                .name
                .as_ref()
                .and_then(|name| player.ring().key_path(name, node, run.playhead));
            self.own_view = Some(OwnView { picture, key });
        }
    }

    /// Reads the ring at the playhead, but for its lookup. Returns whether it or the sides of a
    /// partition have changed. What has not changed keeps its address, and is not drawn again.
    fn refresh_source(&mut self, player: &dyn Player, run: &Run, key: Key) -> bool {
        let (viewer, at) = (key.viewer, run.playhead);
        let Some(picture) = player.ring().picture(viewer, at) else {
            *self = RingState { key: self.key, ..RingState::default() };
            return false;
        };

        let old = self.source.take();
        let known = old.as_ref().map(|old| old.view.clone());
        // The player returns the same picture until the ring changes.
        let view = match known.clone() {
            Some(known) if self.picture.as_ref().is_some_and(|it| Rc::ptr_eq(it, &picture)) => {
                known
            }
            Some(known) if known == picture => known,
            _ => picture.clone(),
        };
        // A reader who has picked a member sees its ring alone.
        let beliefs = if viewer.is_none() { Beliefs::at(player, &picture, at) } else { None };

        let is_changed = known.is_none_or(|it| !Rc::ptr_eq(&it, &view)) || self.beliefs != beliefs;
        (self.picture, self.beliefs) = (Some(picture), beliefs);

        self.source = Some(Source {
            lang: key.lang,
            cluster: run.cluster.clone(),
            view,
            sides: old.as_ref().map(|old| old.sides.clone()).unwrap_or_default(),
            tells_views: viewer.is_some() || has_faults(player, at),
            states: kept(old.as_ref().map(|old| old.states.clone()), node_states(player, at)),
            unavailable: player.ring().unavailable_keys(at).map(Rc::new),
            key: old.and_then(|old| old.key),
            selected: None,
        });
        is_changed
    }

    /// Continues the comparison as long as there is time. Returns whether it is complete.
    pub fn compare(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        let Some(comparing) = &mut self.comparing else { return true };
        let mut more = true;
        while more && has_time() {
            more = comparing.work();
        }
        self.show_rows();
        if !more {
            self.comparing = None;
        }
        !more
    }

    fn show_rows(&mut self) {
        let rows = self.comparing.as_ref().map(|comparing| comparing.rows()).unwrap_or_default();
        if *self.comparison != rows {
            self.comparison = Rc::new(rows);
        }
    }
}

/// The old value if the new one equals it.
fn kept<T: PartialEq>(old: Option<Rc<T>>, new: T) -> Rc<T> {
    old.filter(|old| **old == new).unwrap_or_else(|| Rc::new(new))
}

impl Subject {
    fn of(generation: u32, view: &RingPicture) -> Subject {
        let members = view.members.iter();
        Subject {
            generation,
            change_id: view.change_id,
            members: members.map(|member| (member.node, member.up, member.weight)).collect(),
        }
    }
}
