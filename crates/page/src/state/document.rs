//! The user's work as one value. Undo, Back and drafts all store it.

use std::rc::Rc;

use splitbrain_scenario::validate::ValidScenario;

use crate::state::editor::Draft;
use crate::state::story::NoteDraft;
use crate::state::text_scenario::TextState;

/// A scenario or a diagram, and all that the user has written around it.
#[derive(Clone, Debug)]
pub struct Document {
    /// `None` for a Mermaid diagram, which is all in its text.
    pub scenario: Option<ValidScenario>,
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
    /// The text of the diagram as it was last drawn; `None` for a scenario.
    pub(crate) fn diagram(&self) -> Option<&str> {
        let text = if self.scenario.is_none() { self.text.last.as_ref() } else { None };
        text.map(|it| it.text.as_str())
    }

    /// Whether the user has typed anything that its scenario lacks.
    pub(crate) fn has_writing(&self) -> bool {
        self.text.is_written() || self.script.is_some() || self.note.is_some()
    }
}
