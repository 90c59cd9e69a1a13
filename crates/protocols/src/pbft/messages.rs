//! The messages of PBFT, and the signed evidence that they carry.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_judge::session::Access;
use splitbrain_sim::fingerprint;
use splitbrain_sim::signed::Signed;

use crate::register_clients::workload::OperationId;
use crate::register_clients::{key_name, value_text};
use crate::replicated_log::{Command, LogEntry};
use crate::view::phrases::Phrases;

/// Of a longer list of proposals, a text shows the last ones.
const SHOWN_MAX: usize = 4;

/// Identifies a request. Without cryptography, a request is its own digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Digest {
    Of(Signed<Command>),
    /// The null request, whose execution is a no-op.
    Null,
}

/// The assignment of a sequence number to a request in a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    pub view: u32,
    pub sequence: u32,
    pub digest: Digest,
}

/// A prepared certificate: the proof that a quorum accepted a proposal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Certificate {
    pub pre_prepare: Signed<Proposal>,
    pub prepares: Vec<Signed<Proposal>>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ViewChange {
    pub view: u32,
    /// The sender's latest certificate for each sequence number.
    pub prepared: Vec<Certificate>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NewView {
    pub view: u32,
    /// The paper's V.
    pub view_changes: Vec<Shared<ViewChange>>,
    /// The paper's O.
    pub pre_prepares: Vec<Signed<Proposal>>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// From a client, or relayed by a backup.
    Request(Signed<Command>),
    PrePrepare(Signed<Proposal>),
    Prepare(Signed<Proposal>),
    Commit(Signed<Proposal>),
    Reply {
        view: u32,
        operation: OperationId,
        result: Access,
    },
    ViewChange(Shared<ViewChange>),
    NewView(Shared<NewView>),
    /// Asks for retransmission. `view` is the last one that the sender entered, and it has
    /// committed all sequence numbers up to `committed` in that view.
    Status {
        view: u32,
        committed: u32,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client waits for replies.
    Retry,
    /// A replica waits for a request to execute, or for a new view.
    ViewChange,
}

/// A signed value that grows with the log. Its copies share it, and it is hashed only once.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Shared<T> {
    fingerprint: u64,
    signed: Arc<Signed<T>>,
}

impl<T: Hash> From<Signed<T>> for Shared<T> {
    fn from(signed: Signed<T>) -> Shared<T> {
        Shared { fingerprint: fingerprint::of(&signed), signed: Arc::new(signed) }
    }
}

impl<T> Deref for Shared<T> {
    type Target = Signed<T>;

    fn deref(&self) -> &Signed<T> {
        &self.signed
    }
}

impl<T> Hash for Shared<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.fingerprint.hash(state);
    }
}

impl<T: fmt::Debug> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.signed.fmt(f)
    }
}

impl Digest {
    /// Whether it names a request that its client did not sign.
    pub(crate) fn is_forged(self) -> bool {
        matches!(self, Digest::Of(request) if !request.is_genuine)
    }
}

impl Certificate {
    fn is_forged(&self) -> bool {
        self.prepares.iter().chain([&self.pre_prepare]).any(|vote| !vote.is_genuine)
    }
}

impl LogEntry for Digest {
    fn command(&self) -> Option<Command> {
        if let Digest::Of(request) = self { Some(request.body) } else { None }
    }
}

impl LogEntry for Signed<Proposal> {
    fn command(&self) -> Option<Command> {
        self.body.digest.command()
    }
}

/// Lists proposals by sequence number: `1 x=1, 2 null`.
pub(super) fn proposals_text(
    proposals: impl DoubleEndedIterator<Item = Proposal>,
    phrases: Phrases,
) -> String {
    let mut newest_first = proposals.rev();
    let shown: Vec<Proposal> = newest_first.by_ref().take(SHOWN_MAX).collect();
    let shown = shown
        .iter()
        .rev()
        .map(|proposal| format!("{} {}", proposal.sequence, proposal.digest.phrased(phrases)));
    match (shown.collect::<Vec<_>>().join(", "), newest_first.next()) {
        (shown, _) if shown.is_empty() => phrases.word("nothing"),
        (shown, None) => shown,
        (shown, _) => format!("…, {shown}"),
    }
}

fn marked(label: Label, is_forged: bool) -> Label {
    if is_forged { label.with(&"forged") } else { label }
}

impl Digest {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self {
            Digest::Of(request) => request.body.phrased(phrases),
            Digest::Null => String::from("null"),
        }
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Proposal {
    fn label(&self, prefix: &str) -> Label {
        let Proposal { view, sequence, digest } = self;
        marked(label!("{prefix}{sequence} {digest}", "view {view}"), digest.is_forged())
    }
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(""), f)
    }
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Request(request) => {
                let command = request.body;
                marked(label!("Request {command}"), !request.is_genuine)
            }
            Message::PrePrepare(signed) => signed.body.label("PrePrepare "),
            Message::Prepare(signed) => signed.body.label("Prepare "),
            Message::Commit(signed) => signed.body.label("Commit "),
            Message::Reply { result, .. } => Label::new(&format_args!(
                "Reply {} = {}",
                key_name(result.key),
                value_text(result.action.result())
            )),
            Message::ViewChange(signed) => {
                let ViewChange { view, prepared } = &signed.body;
                let list =
                    proposals_text(prepared.iter().map(|it| it.pre_prepare.body), Phrases::ENGLISH);
                let is_forged = prepared.iter().any(Certificate::is_forged);
                marked(label!("ViewChange", "view {view}", "prepared {list}"), is_forged)
            }
            Message::NewView(signed) => {
                let NewView { view, view_changes, pre_prepares } = &signed.body;
                let list = proposals_text(pre_prepares.iter().map(|it| it.body), Phrases::ENGLISH);
                let is_forged = !signed.is_genuine || view_changes.iter().any(|it| !it.is_genuine);
                marked(label!("NewView", "view {view}", "proposes {list}"), is_forged)
            }
            Message::Status { view, committed } => {
                label!("Status", "committed {committed}", "view {view}")
            }
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(), f)
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Retry => "retry",
            Timer::ViewChange => "view change",
        })
    }
}
