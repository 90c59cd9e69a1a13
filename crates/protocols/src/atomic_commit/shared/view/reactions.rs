//! What the nodes of every commit protocol do without a note: they vote, resend a decision, learn
//! it late, or get it twice.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::refusal::NodeStep;
use splitbrain_presentation::remark::{Remark, RemarkKind};
use splitbrain_sim::protocol::NodeId;

use crate::atomic_commit::shared::bank::{Part, Phase};
use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::view::{Variant, labels, text};
use crate::atomic_commit::shared::{CommitProtocol, Note, Outcome};

/// The part of a message that a reaction depends on.
#[derive(Clone, Copy)]
pub(crate) enum Content {
    YesVote(Id),
    Decision(Id, Outcome),
    Ack,
    Other,
}

pub(crate) fn reaction<P: CommitProtocol>(
    protocol: &P,
    step: &NodeStep<P>,
    variant: Variant,
    content: fn(&P::Message) -> Content,
) -> Option<Remark> {
    let naming = step.naming;
    let content = |message: Option<&P::Message>| message.map_or(Content::Other, content);
    let part_before = |id: Id| P::bank(&(step.earlier_state)()?)?.parts.get(&id).cloned();

    match (step.note, content(step.received), content(step.sent)) {
        (Some(Note::AcksMissing(..)), _, Content::Decision(id, outcome)) => {
            let decision = label(id, outcome, naming);
            Some(RemarkKind::Outcome.says(localized!("sends {decision} again", "重发 {decision}")))
        }
        (_, Content::Decision(id, outcome), sent) => {
            let (part, decision) = (part_before(id)?, label(id, outcome, naming));
            let text = match part.phase {
                Phase::Committed if outcome == Outcome::Commit => {
                    repeated(&decision, outcome, sent)
                }
                Phase::Aborted if outcome == Outcome::Abort => repeated(&decision, outcome, sent),
                _ if is_news(protocol, variant, &part, step.from) => {
                    let from = step.from;
                    localized!("receives {decision} from {from}", "收到 {from} 的 {decision}")
                }
                _ => return None,
            };
            Some(RemarkKind::Outcome.says(text))
        }
        (_, _, Content::YesVote(id)) => {
            let vote = localized!("votes yes[ on @]", "[对 @ ]投赞成票");
            Some(RemarkKind::Step.says(text::about(id, naming, vote)))
        }
        _ => None,
    }
}

/// Whether it matters from whom a participant learns the outcome: it has asked, or another node
/// than its coordinator tells it. Only two-phase commit counts how often a participant asks.
fn is_news<P: CommitProtocol>(protocol: &P, variant: Variant, part: &Part, sender: &str) -> bool {
    let coordinator = protocol.name(NodeId(part.transaction.id.coordinator));
    let may_have_asked = part.asked > 0 || !matches!(variant, Variant::TwoPhase { .. });
    part.phase.is_in_doubt() && (may_have_asked || sender != coordinator)
}

/// What a participant does with a decision that it has already carried out.
fn repeated(decision: &str, outcome: Outcome, reply: Content) -> LocalizedText {
    let done = match outcome {
        Outcome::Commit => localized!("it has already committed", "已经提交过"),
        Outcome::Abort => localized!("it has already aborted", "已经中止过"),
    };
    match reply {
        Content::Ack => {
            localized!("only acknowledges {decision}, because {}", "{}，只是确认 {decision}", done)
        }
        _ => localized!("ignores {decision}, because {}", "{}，忽略 {decision}", done),
    }
}

/// The label of a decision's message: `Commit T1`.
fn label(id: Id, outcome: Outcome, naming: Naming) -> String {
    let kind = if outcome == Outcome::Commit { "Commit" } else { "Abort" };
    labels::tagged(kind, labels::name(id, naming).as_deref())
}
