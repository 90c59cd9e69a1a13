//! What a protocol tells the narration about its notes, findings and responses: which of them
//! matter to a reader, and how to say them.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::protocol::Protocol;

/// What a [`Remark`] is about. That of a note is in its [`NoteText`](crate::note_text::NoteText).
pub enum Remarked<'a, P: Protocol> {
    /// A finding that violates nothing.
    Finding(&'a P::Finding),
    Response(&'a P::Response),
}

/// Something worth telling about an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    pub kind: RemarkKind,
    /// Without a full stop. For a note or a response it follows the node's name: `steps down`.
    pub text: LocalizedText,
    /// The English text for several nodes, such as `commit`. Without it, an answer says “R1
    /// commits, and so does R2”.
    pub plural: Option<String>,
    /// A sentence that explains it, without a full stop. It may be empty.
    pub why: LocalizedText,
    /// The text is a whole sentence, as that of a finding is.
    pub is_sentence: bool,
}

/// The kind of a remark, which decides its rank. The most important kinds come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemarkKind {
    /// A client acquires a lock. Other changes of leader are read from the roles.
    Lock,
    /// Data, a lease or a leadership is lost.
    Loss,
    /// Something is committed, chosen, decided or moved.
    Outcome,
    /// A response to a client.
    Answer,
    /// A node starts an election. If a timer caused that, it is narrated as an election timeout.
    Campaign,
    /// A node stops waiting for another one.
    Timeout,
    /// A proposer has a quorum of promises. That happens in every round, so it is no change of
    /// leader.
    Proposal,
    /// Any other step, narrated only if nothing more important happens.
    Step,
}

impl RemarkKind {
    /// A remark of this kind.
    pub fn says(self, text: LocalizedText) -> Remark {
        Remark { kind: self, text, plural: None, why: LocalizedText::default(), is_sentence: false }
    }
}

impl Remark {
    /// The same remark with an explanation.
    pub fn because(self, en: &str, zh: &str) -> Remark {
        Remark { why: LocalizedText::new(en, zh), ..self }
    }
}

/// The longest part of a script's value that a remark quotes, in characters.
const QUOTED_MAX: usize = 60;

/// The text in quotation marks, shortened if it is long.
pub fn quoted(text: &str) -> String {
    match text.char_indices().nth(QUOTED_MAX) {
        Some((end, _)) => format!("“{}…”", &text[..end]),
        None => format!("“{text}”"),
    }
}

/// The remark on a response for which the protocol has no words of its own.
pub fn plain_answer(response: &str) -> Remark {
    let response = quoted(response);
    RemarkKind::Answer.says(localized!("answers {response}", "响应 {response}"))
}

/// A number with its English noun: `1 key`, `2 keys`.
pub fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
