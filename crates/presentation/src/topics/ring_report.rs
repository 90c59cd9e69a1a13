//! What the view of a hash ring tells besides its remarks on notes and findings.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_base::prose::capitalised;

use crate::remark::{Remark, RemarkKind};

/// A fact about the whole cluster that has become true in an event. It is always narrated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub subject: Subject,
    /// A sentence that states the fact, and those that add to it.
    pub remark: Remark,
    /// The fact in a few words, if the timeline shows it.
    pub chip: Option<LocalizedText>,
}

/// What a [`Report`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// Nodes are declared down.
    Declaration,
    /// A change of membership gives so many keys another owner, perhaps none.
    Move,
    /// Keys lack a copy or a quorum, or a write is on no running node.
    Service,
    /// A suspicion is withdrawn, a node has caught up, or keys are whole again.
    Recovery,
}

impl Report {
    pub fn new(subject: Subject, kind: RemarkKind, text: LocalizedText) -> Report {
        Report { subject, remark: Remark { is_sentence: true, ..kind.says(text) }, chip: None }
    }

    pub fn with_chip(self, chip: LocalizedText) -> Report {
        Report { chip: Some(chip), ..self }
    }

    /// Adds a sentence, which has no full stop, to the explanation.
    pub fn add(&mut self, sentence: LocalizedText) {
        let why = &mut self.remark.why;
        if why.is_empty() {
            *why = sentence;
        } else {
            let sentence = LocalizedText::new(capitalised(&sentence.en), sentence.zh);
            *why = localized!("{}. {}", "{}。{}", why, sentence);
        }
    }
}

/// An operator's request whose form would misdescribe it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToldRequest {
    /// Without a full stop.
    pub sentence: LocalizedText,
    /// The same in a few words, for the timeline.
    pub chip: LocalizedText,
    /// Whether the node ignores it.
    pub is_ignored: bool,
}
