//! A visit: an open run with what no link holds, such as its undo history and unfinished texts.

use std::rc::Rc;

use crate::features::drafts::screen::Screen;
use crate::features::edits::update::present_version;
use crate::features::open::open_fresh;
use crate::features::search;
use crate::state::drafts::Item;
use crate::state::edits::{EditHistory, Version};
use crate::state::model::{Model, Place};
use crate::state::msg::Cmd;

pub struct Visit {
    version: Version,
    edits: EditHistory,
    screen: Screen,
    was_playing: bool,
    saved: Option<Rc<Item>>,
    unsaved: Option<Rc<Item>>,
}

impl Visit {
    /// The present visit, if the page shows the run of a scenario.
    pub fn of(model: &Model) -> Option<Visit> {
        if model.place != Place::Run {
            return None;
        }
        Some(Visit {
            version: present_version(model)?,
            edits: model.edits.clone(),
            screen: Screen::of(model),
            was_playing: model.playback.playing,
            saved: model.drafts.open.clone(),
            unsaved: model.drafts.unsaved.clone(),
        })
    }

    pub fn resume(self, model: &mut Model) -> Vec<Cmd> {
        model.notices.begin_navigation();
        search::update::leave(model);
        let cmds = open_fresh(model, self.version.document.scenario.clone(), None);
        model.edits = self.edits;
        model.playback.length = self.version.length;
        self.screen.show(model, self.version.playhead);
        model.playback.playing = self.was_playing;
        model.restore(self.version.document);
        model.drafts.open = self.saved;
        model.drafts.unsaved = self.unsaved;
        cmds
    }
}
