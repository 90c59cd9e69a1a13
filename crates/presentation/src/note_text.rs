//! All that a protocol says about one of its notes.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::naming::Naming;
use crate::refusal::Refusal;
use crate::remark::{Remark, RemarkKind};

/// The event of a note, for the names in its words.
pub struct NoteContext<'a, P: Protocol> {
    pub node: Option<NodeId>,
    pub naming: Naming,
    /// The message that the event delivers, if it delivers one.
    pub received: Option<&'a P::Message>,
    /// The name of that message's sender, or else empty.
    pub from: &'a str,
}

impl<P: Protocol> NoteContext<'_, P> {
    /// A context that is enough for a note's label, which names neither its node nor a sender.
    pub fn for_label(naming: Naming) -> Self {
        NoteContext { node: None, naming, received: None, from: "" }
    }
}

/// The words of a note. All of them follow the name of its node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NoteText {
    /// What stands beside its event. An explanation needs none.
    pub label: LocalizedText,
    /// What the narration tells, unless it tells the refusal instead.
    pub remark: Option<Remark>,
    pub refusal: Option<Refusal>,
}

impl NoteText {
    /// A note that the narration leaves out.
    pub fn new(label: LocalizedText) -> NoteText {
        NoteText { label, remark: None, refusal: None }
    }

    /// The explanation of how a node deals with a fault, such as by sending a message again.
    pub fn reaction(text: LocalizedText) -> NoteText {
        NoteText::default().told_as(RemarkKind::Outcome, text)
    }

    /// The narration tells the label.
    pub fn told(self, kind: RemarkKind) -> NoteText {
        let text = self.label.clone();
        self.told_as(kind, text)
    }

    /// The narration tells other words than the label.
    pub fn told_as(self, kind: RemarkKind, text: LocalizedText) -> NoteText {
        NoteText { remark: Some(kind.says(text)), ..self }
    }

    /// Adds a sentence that explains the remark.
    pub fn because(self, en: &str, zh: &str) -> NoteText {
        NoteText { remark: self.remark.map(|remark| remark.because(en, zh)), ..self }
    }

    /// Adds the English of the remark for several nodes.
    pub fn plural(self, en: String) -> NoteText {
        NoteText { remark: self.remark.map(|it| Remark { plural: Some(en), ..it }), ..self }
    }

    /// A rule makes the node reject, ignore or postpone something.
    pub fn refusing(self, refusal: impl Into<Option<Refusal>>) -> NoteText {
        NoteText { refusal: refusal.into(), ..self }
    }
}

impl From<Refusal> for NoteText {
    fn from(refusal: Refusal) -> NoteText {
        NoteText::default().refusing(refusal)
    }
}
