//! The steps at which the rules of two-phase commit make a node refuse.

use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::refusal::{NodeStep, Refusal, Rule};

use crate::atomic_commit::shared::view::refusals::{late_prepare, missing_votes, of_note, veto};
use crate::atomic_commit::shared::{Note, Outcome, Vote};
use crate::atomic_commit::two_phase::{Message, TwoPhase};

pub fn refusal(protocol: &TwoPhase, step: &NodeStep<TwoPhase>, naming: Naming) -> Option<Refusal> {
    match (step.note, step.received, step.sent) {
        (None, Some(Message::Prepare(_)), Some(Message::Vote(it, Vote::No))) => {
            Some(late_prepare(it.id, naming))
        }
        (Some(Note::Decides(id, Outcome::Abort)), Some(Message::Vote(_, Vote::No)), _)
            if protocol.all_must_vote_yes =>
        {
            Some(veto(*id, step.from, naming))
        }
        (Some(Note::VotesMissing(id, voters)), ..) if protocol.all_must_vote_yes => {
            Some(missing_votes(*id, *voters, naming))
        }
        (note, ..) => {
            of_note(note?, Rule::switch("alone", "abort"), Rule::switch("strict", "early"), naming)
        }
    }
}
