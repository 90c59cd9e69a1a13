//! Data derived from the hash ring at the playhead, kept until it changes.

use std::rc::Rc;

use splitbrain_layout::ring_slices::{sliced, sliced_path};
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::ring_data::{
    Comparing, ComparisonRow, KeyPath, RingPicture, RingTransfer,
};
use splitbrain_sim::protocol::NodeId;

use crate::model::{Model, Run};
use crate::panels::LowerPane;

#[derive(Default)]
pub struct RingState {
    key: Option<Key>,
    /// The picture as the player returned it; the same pointer means the same ring.
    source: Option<Rc<RingPicture>>,
    pub picture: Option<Rc<RingPicture>>,
    pub transfers: Rc<Vec<RingTransfer>>,
    path_key: Option<(Key, String)>,
    pub path: Option<Rc<KeyPath>>,
    subject: Option<Subject>,
    comparing: Option<Box<dyn Comparing>>,
    pub comparison: Rc<Vec<ComparisonRow>>,
}

#[derive(Clone, Copy, PartialEq)]
struct Key {
    generation: u32,
    applied: u32,
    viewer: Option<NodeId>,
}

/// The subject of a comparison: the run, its latest change of membership, and the present members.
#[derive(PartialEq)]
struct Subject {
    generation: u32,
    change: Option<LocalizedText>,
    members: Vec<(NodeId, bool, u32)>,
}

pub fn refresh(derived: &mut RingState, model: &Model, run: &Run) {
    derived.refresh(model, run);
}

impl RingState {
    fn refresh(&mut self, model: &Model, run: &Run) {
        let viewer = model.ring.viewer;
        let key = Key { generation: model.generation, applied: run.playhead.applied, viewer };
        let player = run.player.borrow();
        if self.key != Some(key) {
            self.key = Some(key);
            self.set_picture(player.ring(viewer, run.playhead));
            let transfers = match self.picture {
                Some(_) => player.transfers(run.playhead),
                None => Vec::new(),
            };
            if *self.transfers != transfers {
                self.transfers = Rc::new(transfers);
            }
        }
        let wanted = model.ring.key.as_ref().filter(|_| self.picture.is_some());
        let wanted = wanted.map(|name| (key, name.clone()));
        if self.path_key != wanted {
            let path =
                wanted.as_ref().and_then(|(_, name)| player.ring_key(name, viewer, run.playhead));
            let path = match (path, &self.picture) {
                (Some(path), Some(picture)) => Some(sliced_path(picture, path)),
                _ => None,
            };
            if self.path.as_deref() != path.as_ref() {
                self.path = path.map(Rc::new);
            }
            self.path_key = wanted;
        }
        // Comparing all algorithms takes a while, so it is done only while the comparison is shown.
        let subject =
            self.picture.as_ref().filter(|_| model.panels.lower_pane == LowerPane::Comparison);
        if let Some(subject) = subject.map(|picture| Subject::of(model.generation, picture))
            && self.subject.as_ref() != Some(&subject)
        {
            self.subject = Some(subject);
            self.comparing = player.comparison(viewer, run.playhead);
            self.show_rows();
        }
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

    fn set_picture(&mut self, source: Option<Rc<RingPicture>>) {
        let Some(source) = source else {
            *self = RingState { key: self.key, ..RingState::default() };
            return;
        };
        if self.source.as_ref().is_some_and(|known| Rc::ptr_eq(known, &source)) {
            return;
        }
        let fresh = if source.has_points { source.clone() } else { Rc::new(sliced(&source)) };
        self.source = Some(source);
        if self.picture.as_ref() != Some(&fresh) {
            self.picture = Some(fresh);
        }
    }
}

impl Subject {
    fn of(generation: u32, picture: &RingPicture) -> Subject {
        let members = picture.members.iter();
        Subject {
            generation,
            change: picture.change.as_ref().map(|change| change.text.clone()),
            members: members.map(|member| (member.node, member.up, member.weight)).collect(),
        }
    }
}
