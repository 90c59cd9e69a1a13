//! The state and messages of the view.

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::{Msg, Opaque};
use splitbrain_servers::form::{Form, Reading};
use splitbrain_servers::keys::Keys;
use splitbrain_servers::link::ADDRESS;
use splitbrain_servers::tally::Tally;

use crate::servers::answer::{Answer, Found};
use crate::servers::{INFO, PLACE};

#[derive(Default)]
pub struct Servers {
    pub form: Form,
    pub reading: Reading,
    /// The payload of the last form without errors.
    pub link: String,
    /// The payload of the link by which the user has opened the view.
    pub opened_link: String,
    pub visit: Visit,
    /// The fields that have changed since they were stored.
    pub unsaved: Vec<Field>,
    /// Whether the page has said that it can't store the form.
    pub has_warned: bool,
    /// The number of edits, which tells the latest [`ServersMsg::Rested`] from earlier ones.
    pub edits: u32,
    pub keys_text: String,
    pub keys: Keys,
    pub keys_error: Option<LocalizedText>,
    /// The key to look up.
    pub key: String,
    pub found: Option<Found>,
    pub stage: Stage,
    /// Whether a [`ServersMsg::Continued`] is on its way.
    pub is_scheduled: bool,
    /// The latest answer. It stays in view while the next one is computed.
    pub answer: Option<Rc<Answer>>,
    /// The field for which the file chooser was opened.
    pub awaits_file: Option<Field>,
}

/// How the form was opened, until it has its entry in the browser's history.
#[derive(Default)]
pub enum Visit {
    #[default]
    Pasted,
    Linked {
        payload: String,
    },
    /// The state of that entry.
    Entry(String),
}

#[derive(Default)]
pub enum Stage {
    #[default]
    Edited,
    Refused,
    Placing(Tally),
    Answered(Tally),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// 0 is before the change, and 1 after it.
    Servers(usize),
    Method,
    Pool,
    Keys,
    /// The key to look up.
    Key,
}

pub enum ServersMsg {
    Edited {
        field: Field,
        text: String,
    },
    /// More keys were pasted than their field can show. They follow those that are there.
    KeysPasted {
        text: String,
    },
    /// The visit has begun, with the fields that the tab has kept for it.
    Restored {
        fields: Vec<(Field, String)>,
    },
    /// The typing has paused after this many edits.
    Rested {
        edits: u32,
    },
    Swapped,
    FileAsked {
        field: Field,
    },
    /// The browser has had its turn, and the next slice of work is due.
    Continued,
    SaveAsked,
}

impl Servers {
    /// The payload in the address bar, which holds only servers that came in a link.
    pub fn address(&self) -> &str {
        if self.link == self.opened_link { &self.link } else { ADDRESS }
    }

    pub fn text(&self, field: Field) -> &str {
        match field {
            Field::Servers(at) => &self.form.texts[at],
            Field::Method => self.form.method.name(),
            Field::Pool => self.form.pool.as_deref().unwrap_or_default(),
            Field::Keys => &self.keys_text,
            Field::Key => &self.key,
        }
    }
}

impl From<ServersMsg> for Msg {
    fn from(msg: ServersMsg) -> Msg {
        Msg::Tool { id: INFO.id, msg: Opaque::new(msg) }
    }
}

/// The state, while the page shows the view.
pub fn shown(model: &Model) -> Option<&Servers> {
    if model.place != PLACE {
        return None;
    }
    model.tool_states.get()
}
