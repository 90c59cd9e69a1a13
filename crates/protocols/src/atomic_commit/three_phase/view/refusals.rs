//! The steps at which the rules of three-phase commit make a node refuse.

use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::refusal::{NodeStep, Refusal, Rule};

use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::view::refusals::{
    LOCKING, NOT_ALONE, late_prepare, missing_votes, of_note, restart_in_doubt, veto,
};
use crate::atomic_commit::shared::view::text;
use crate::atomic_commit::shared::{Note, Outcome, Vote};
use crate::atomic_commit::three_phase::{Message, ThreePhase};

pub fn refusal(
    protocol: &ThreePhase,
    step: &NodeStep<ThreePhase>,
    naming: Naming,
) -> Option<Refusal> {
    match (step.note, step.received, step.sent) {
        (None, Some(Message::Prepare(_)), Some(Message::Vote(it, Vote::No))) => {
            Some(late_prepare(it.id, naming))
        }
        (Some(Note::Decides(id, Outcome::Abort)), Some(Message::Vote(_, Vote::No)), _)
            if protocol.all_must_vote_yes =>
        {
            Some(veto(*id, step.from, naming))
        }
        (Some(Note::Decides(id, outcome)), ..) if !protocol.roles.is_coordinator(step.node) => {
            Some(termination(*id, *outcome, naming))
        }
        (Some(Note::VotesMissing(id, voters)), ..) if protocol.all_must_vote_yes => {
            Some(missing_votes(*id, *voters, naming))
        }
        (Some(Note::FoundPrepared(id)), ..) => {
            protocol.asks.then(|| restart_in_doubt(*id, Rule::switch("recover", "alone"), naming))
        }
        // Only a node that has restarted asks, and that may be the coordinator, which has no vote.
        (Some(Note::InDoubt(_)), ..) => None,
        (note, ..) => of_note(note?, NOT_ALONE, LOCKING, naming),
    }
}

/// The decision of a backup coordinator, which its own state dictates.
fn termination(id: Id, outcome: Outcome, naming: Naming) -> Refusal {
    let (must, why) = match outcome {
        Outcome::Commit => (
            localized!("must commit", "只能提交"),
            localized!(
                "it has precommitted and others may have committed",
                "它已预提交，其他节点可能已经提交"
            ),
        ),
        Outcome::Abort => (
            localized!("must abort", "只能中止"),
            localized!("it has not precommitted", "它尚未预提交"),
        ),
    };
    let must = text::about(id, naming, localized!("{}[ @]", "{}[ @]", must));
    Rule::fixed("Termination rule", "终止规则").major(must, why)
}
