//! The user's work as one value. Undo, Back and drafts all store it.

use std::rc::Rc;

use splitbrain_scenario::validate::ValidScenario;

use crate::state::editor::Draft;
use crate::state::story::NoteDraft;
use crate::state::text_scenario::TextState;

/// A scenario, and all that the user has written around it.
#[derive(Clone, Debug)]
pub struct Document {
    pub scenario: ValidScenario,
    /// The scenario that its notes were written for.
    pub notes_of: Option<ValidScenario>,
    pub text: TextState,
    /// The script in the editor, valid or not.
    pub script: Option<Rc<Draft>>,
    /// The half-written note.
    pub note: Option<NoteDraft>,
    pub is_note_open: bool,
}

impl Document {
    /// Whether the user has typed anything that its scenario lacks.
    pub(crate) fn has_writing(&self) -> bool {
        self.text.is_written() || self.script.is_some() || self.note.is_some()
    }
}
