//! The steps at which the rules of Paxos Commit make a node refuse.

use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::refusal::{NodeStep, Refusal, Rule};

use crate::atomic_commit::paxos_commit::{Message, PaxosCommit};
use crate::atomic_commit::shared::Vote;
use crate::atomic_commit::shared::view::refusals::{LOCKING, NOT_ALONE, late_prepare, of_note};

pub fn refusal(step: &NodeStep<PaxosCommit>, naming: Naming) -> Option<Refusal> {
    let from = step.from;
    match (step.note, step.received, step.sent) {
        (None, Some(Message::Prepare(_)), Some(Message::Vote(it, Vote::No))) => {
            Some(late_prepare(it.id, naming))
        }
        (None, Some(Message::Accept(..)), Some(Message::Reject(..))) => Some(
            Rule::switch("promise", "break")
                .major(
                    localized!("rejects {from}’s proposal", "拒绝 {from} 的提案"),
                    localized!("it has promised a higher ballot", "已承诺更高的编号"),
                )
                .briefly("rejects", "拒绝"),
        ),
        (None, Some(Message::NewBallot(..)), Some(Message::Reject(..))) => Some(
            Rule::fixed("Ballot order", "编号顺序")
                .minor(
                    localized!("rejects {from}’s ballot", "拒绝 {from} 的编号"),
                    localized!("it has promised a higher one", "已承诺更高的编号"),
                )
                .briefly("rejects", "拒绝"),
        ),
        (note, ..) => of_note(note?, NOT_ALONE, LOCKING, naming),
    }
}
