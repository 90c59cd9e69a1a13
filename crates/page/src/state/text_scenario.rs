//! The open run as a text scenario.

use std::any::Any;
use std::rc::Rc;

use splitbrain_scenario::validate::ValidScenario;

#[derive(Clone, Debug, Default)]
pub struct TextState {
    /// The editor's text, until it has run.
    pub typed: Option<String>,
    /// Whether the debounce holds `typed` back.
    pub is_typing: bool,
    /// The last text of a run. After an edit by mouse it is out of date until it has that edit, or
    /// until the run is printed.
    pub last: Option<Rc<ScenarioText>>,
    pub is_current: bool,
    /// Whether the page has begun to look for errors in the text of the link that it has opened.
    pub is_check_begun: bool,
    /// The run of the written text, while that text has yet to get the edits made since.
    pub edited_run: Option<ValidScenario>,
    /// Whether those edits are a program's, which expects the later steps to keep their times.
    pub keeps_times: bool,
}

impl TextState {
    /// The text that belongs to the open run.
    pub fn current(&self) -> Option<&Rc<ScenarioText>> {
        if self.is_current { self.last.as_ref() } else { None }
    }

    pub fn set(&mut self, text: Rc<ScenarioText>) {
        self.last = Some(text);
        self.is_current = true;
    }

    /// The user's text, if the run's link lacks it.
    pub fn unlinked(&self) -> Option<&str> {
        let last = self.current().filter(|it| it.origin == Origin::Typed && it.link.is_empty());
        self.typed.as_deref().or(last.map(|it| it.text.as_str()))
    }

    /// What somebody has written, as opposed to the page: the link that holds it, or else the text.
    pub fn written(&self) -> Option<&str> {
        let linked = self.current().filter(|it| it.origin != Origin::Printed);
        self.unlinked().or(linked.map(|it| it.link.as_str()))
    }

    pub fn is_written(&self) -> bool {
        self.written().is_some()
    }

    /// Whether the editor waits for its text to be run, amended, read from a link, or printed.
    pub fn is_due(&self) -> bool {
        let is_read = self.current().is_some_and(|it| it.reading.is_some());
        !self.is_typing && (self.typed.is_some() || !is_read)
    }
}

#[derive(Debug)]
pub struct ScenarioText {
    pub origin: Origin,
    pub text: String,
    /// The payload of the link that carries run and text; empty if there is none.
    pub link: String,
    /// The steps and errors, of a type that only their chunk knows. `None` until the text is read;
    /// one from a link has nothing but its `link` until then.
    pub reading: Option<Box<dyn Any>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Typed,
    Linked,
    Printed,
}

#[derive(Clone, Debug, PartialEq)]
pub enum TextMsg {
    Shown,
    /// The user clicked the step in this line, counted from 1.
    StepPicked {
        line: u32,
    },
    Written {
        text: String,
    },
    /// The debounce timer of the change with this number has fired.
    Rested {
        changes: u32,
    },
    /// The store has found that [`TextState::is_due`].
    Due,
}
