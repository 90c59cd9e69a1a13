//! A visit: an open run with what no link holds, such as its undo history and unfinished texts.

use std::rc::Rc;

use crate::features::diagram::functions::Diagrams;
use crate::features::drafts::screen::Screen;
use crate::features::drafts::unsaved::{is_unsaved, is_users_unsaved};
use crate::features::edits::history::present_version;
use crate::features::open::open_fresh;
use crate::features::search;
use crate::state::drafts::Item;
use crate::state::edits::{EditHistory, Version};
use crate::state::model::{Model, Place};
use crate::state::msg::Outcome;
use crate::state::options::Options;

pub struct Visit {
    version: Version,
    edits: EditHistory,
    screen: Screen,
    was_playing: bool,
    saved: Option<Rc<Item>>,
    unsaved: Option<Rc<Item>>,
}

impl Visit {
    /// The present visit, if the page shows a diagram or the run of a scenario.
    pub fn of(model: &Model) -> Option<Visit> {
        if model.place != Place::Run {
            return None;
        }
        Some(Visit {
            version: present_version(model)?,
            edits: model.edits.clone(),
            screen: Screen::of(model),
            was_playing: model.playback.is_playing(),
            saved: model.drafts.open.clone(),
            unsaved: model.drafts.unsaved.clone(),
        })
    }

    /// Whether it has work that would be gone with this tab's memory.
    pub fn is_at_risk(&self, options: &Options) -> bool {
        let mut earlier = self.edits.earlier.iter();
        self.unsaved.as_ref().is_some_and(|open| is_users_unsaved(open, options))
            || earlier.any(|draft| is_unsaved(draft, options))
    }

    pub fn resume(self, model: &mut Model, diagrams: Diagrams) -> Outcome {
        model.notices.begin_navigation();
        search::update::leave(model);
        let document = &self.version.document;
        let cmds = match &document.scenario {
            Some(scenario) => open_fresh(model, scenario.clone(), None),
            None => (diagrams?.open)(model, document.diagram().unwrap_or_default()),
        };

        model.edits = self.edits;
        model.playback.length = self.version.length;
        self.screen.show(model, self.version.playhead);
        if self.was_playing {
            model.playback.play();
        } else {
            model.playback.pause();
        }
        model.restore(self.version.document);
        model.drafts.open = self.saved;
        model.drafts.unsaved = self.unsaved;
        Ok(cmds)
    }
}
