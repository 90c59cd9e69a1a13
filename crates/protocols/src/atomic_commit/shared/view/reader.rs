//! The words of pictures and sentences, which leave out the id of a run's only transaction.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_presentation::reader_view::{Naming, ReaderView};
use splitbrain_presentation::refusal::{NodeStep, Refusal};
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::shown::{Observed, ShownMessage};
use splitbrain_sim::protocol::Goal;
use splitbrain_sim::world_view::WorldView;

use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::transaction::Transaction;
use crate::atomic_commit::shared::view::outcomes::decisions;
use crate::atomic_commit::shared::view::reactions::{Content, reaction};
use crate::atomic_commit::shared::view::{Variant, labels, progress_text, remarks, shown, text};
use crate::atomic_commit::shared::{Answer, Blocked, CommitProtocol, Finding, Note};
use crate::view::phrases::Phrases;

/// What [`Words`] needs to know of a commit protocol.
pub(crate) trait CommitView: CommitProtocol<Response = Answer, Finding = Finding> {
    fn variant(&self) -> Variant;
    fn refusal_with(&self, step: &NodeStep<Self>, naming: Naming) -> Option<Refusal>;
    fn message_with(message: &Self::Message, naming: Naming) -> ShownMessage;
    /// The transaction of a Prepare; `None` for another message.
    fn to_prepare(message: &Self::Message) -> Option<&Transaction>;
    fn content(message: &Self::Message) -> Content;
    fn blocked_in(&self, world: &dyn WorldView<Self>) -> Vec<Blocked>;
}

/// The [`ReaderView`] of every commit protocol.
pub(crate) struct Words<'a, P> {
    pub(crate) protocol: &'a P,
    pub(crate) naming: Naming,
}

impl<P: CommitView> ReaderView<P> for Words<'_, P> {
    fn note(&self, note: &Note) -> LocalizedText {
        text::note_for_readers(note, self.naming)
    }

    fn plural(&self, note: &Note) -> Option<String> {
        remarks::plural(note, self.naming)
    }

    fn finding(&self, finding: &Finding) -> LocalizedText {
        text::finding_for_readers(finding, self.naming)
    }

    fn remark(&self, on: Remarked<P>) -> Option<Remark> {
        remarks::remark(self.protocol.variant(), on, self.naming)
    }

    fn refusal_in(&self, step: &NodeStep<P>) -> Option<Refusal> {
        self.protocol.refusal_with(step, self.naming)
    }

    fn reaction_in(&self, step: &NodeStep<P>) -> Option<Remark> {
        reaction(self.protocol, step, self.naming)
    }

    fn outcome_text(&self, observed: &Observed<P>) -> Option<LocalizedText> {
        decisions(self.protocol, observed, self.naming)
    }

    fn goal_text(&self, world: &dyn WorldView<P>, goal: Goal) -> LocalizedText {
        progress_text(self.protocol, world, goal, &self.protocol.blocked_in(world), self.naming)
    }

    fn show_message(&self, message: &P::Message) -> Option<ShownMessage> {
        Some(P::message_with(message, self.naming))
    }

    fn message_label(&self, message: &P::Message) -> String {
        P::message_with(message, self.naming).label(Lang::En)
    }

    fn response(&self, Answer { id, outcome }: &Answer) -> String {
        match labels::name(*id, self.naming) {
            Some(id) => format!("{id} {outcome}"),
            None => outcome.to_string(),
        }
    }

    fn message_in_words(&self, message: &P::Message, lang: Lang) -> Option<String> {
        Some(match P::to_prepare(message) {
            Some(transaction) => shown::prepare_in_words(transaction, self.naming, lang),
            None => self.message_label(message),
        })
    }

    fn record(&self, before: &Log, after: &Log) -> Option<LocalizedText> {
        let record = after.records.get(before.records.len())?;
        let (kind, name) = (record.kind.name(), labels::name(record.transaction.id, self.naming));
        let chinese = Phrases::chinese(text::STATE_LABELS).word(kind);
        Some(LocalizedText {
            en: labels::tagged(kind, name.as_deref()),
            zh: labels::tagged(&chinese, name.as_deref()),
        })
    }

    fn blocked_work(&self, world: &dyn WorldView<P>) -> Vec<String> {
        let blocked = self.protocol.blocked_in(world).into_iter();
        blocked.map(|one| labels::name(one.id, self.naming).unwrap_or_default()).collect()
    }
}
