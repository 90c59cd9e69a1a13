//! A protocol's words for pictures and sentences, where they differ from those for programs.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_sim::protocol::{Goal, Protocol};
use splitbrain_sim::world_view::WorldView;

use crate::protocol_view::ProtocolView;
use crate::refusal::{NodeStep, Refusal};
use crate::remark::{Remark, Remarked};
use crate::shown::{Observed, ShownMessage};

/// How a text refers to a unit of work, such as a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Naming {
    /// `R1 commits T1`.
    WithId,
    /// `R1 commits`, because the run has no other.
    WithoutId,
}

impl Naming {
    /// The naming in a run with so many requests.
    pub(crate) fn of_run(requests: usize) -> Naming {
        if requests > 1 { Naming::WithId } else { Naming::WithoutId }
    }
}

/// A protocol's words with one [`Naming`]. A method that [`ProtocolView`] has too does the same.
pub trait ReaderView<P: Protocol> {
    fn note(&self, note: &P::Note) -> LocalizedText;
    fn plural(&self, note: &P::Note) -> Option<String>;
    fn finding(&self, finding: &P::Finding) -> LocalizedText;
    fn remark(&self, on: Remarked<P>) -> Option<Remark>;
    fn refusal_in(&self, step: &NodeStep<P>) -> Option<Refusal>;
    fn reaction_in(&self, step: &NodeStep<P>) -> Option<Remark>;
    fn outcome_text(&self, observed: &Observed<P>) -> Option<LocalizedText>;
    fn goal_text(&self, world: &dyn WorldView<P>, goal: Goal) -> LocalizedText;
    fn show_message(&self, message: &P::Message) -> Option<ShownMessage>;
    fn message_label(&self, message: &P::Message) -> String;
    /// A response as a sentence quotes it.
    fn response(&self, response: &P::Response) -> String;
    /// The text of a message, where its `Display` text has the code of a request.
    fn message_in_words(&self, _message: &P::Message, _lang: Lang) -> Option<String> {
        None
    }
    /// The name of the record that a write adds, in place of the one that the costs have.
    fn record(&self, _before: &P::Durable, _after: &P::Durable) -> Option<LocalizedText> {
        None
    }
    /// The name of the work that each blocked node waits for, in the order of the costs' list.
    fn blocked_work(&self, _world: &dyn WorldView<P>) -> Vec<String> {
        Vec::new()
    }
}

/// The words that programs get. Readers get them too, unless the protocol has a [`ReaderView`].
pub(crate) struct Verbatim<'a, P>(pub(crate) &'a P);

impl<P: ProtocolView> ReaderView<P> for Verbatim<'_, P> {
    fn note(&self, note: &P::Note) -> LocalizedText {
        self.0.note(note)
    }

    fn plural(&self, note: &P::Note) -> Option<String> {
        self.0.plural(note)
    }

    fn finding(&self, finding: &P::Finding) -> LocalizedText {
        self.0.finding(finding)
    }

    fn remark(&self, on: Remarked<P>) -> Option<Remark> {
        self.0.remark(on)
    }

    fn refusal_in(&self, step: &NodeStep<P>) -> Option<Refusal> {
        self.0.refusal_in(step)
    }

    fn reaction_in(&self, step: &NodeStep<P>) -> Option<Remark> {
        self.0.reaction_in(step)
    }

    fn outcome_text(&self, observed: &Observed<P>) -> Option<LocalizedText> {
        self.0.outcome_text(observed)
    }

    fn goal_text(&self, world: &dyn WorldView<P>, goal: Goal) -> LocalizedText {
        self.0.goal_text(world, goal)
    }

    fn show_message(&self, message: &P::Message) -> Option<ShownMessage> {
        self.0.show_message(message)
    }

    fn message_label(&self, message: &P::Message) -> String {
        self.0.message_label(message)
    }

    fn response(&self, response: &P::Response) -> String {
        response.to_string()
    }
}
