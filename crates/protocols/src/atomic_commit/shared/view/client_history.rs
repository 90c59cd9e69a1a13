//! Transactions as clients see them: the same in every protocol of atomic commitment.

use splitbrain_presentation::clients::history;
use splitbrain_presentation::events::lanes::requests::{KeyAccess, Reaction, RequestStep, Writers};
use splitbrain_sim::request_text::RequestText;

use crate::atomic_commit::shared::transaction::{Id, parse};
use crate::atomic_commit::shared::{Answer, CommitProtocol, Note, Outcome};

/// A client is told what its transaction found in each account, and in which version. That is
/// settled when a participant has the locks and votes.
pub(crate) fn request_steps<P>(config: &P, of: &Reaction<P>) -> Vec<RequestStep>
where
    P: CommitProtocol<Request = RequestText, Response = Answer>,
{
    let mut steps: Vec<RequestStep> =
        of.request.map(|word| asked(*word, &of.notes)).into_iter().collect();
    for note in &of.notes {
        if let Note::Prepares(id) | Note::OnlyReads(id) = note {
            steps.extend(carried_out(config, of, *id));
        }
    }
    steps.extend(of.answers.iter().map(|answer| RequestStep::Ended {
        request: answer.id.to_string(),
        outcome: match answer.outcome {
            Outcome::Commit => history::Outcome::Ok,
            // An abort is a promise that nothing has happened.
            Outcome::Abort => history::Outcome::Fail,
        },
    }));
    steps
}

/// The coordinator names a transaction when it begins. A change finds a balance, too.
fn asked(word: RequestText, notes: &[&Note]) -> RequestStep {
    let request = notes.iter().find_map(|note| match note {
        Note::Begins(transaction) => Some(transaction.id.to_string()),
        _ => None,
    });
    let accesses = parse(word).unwrap_or_default().into_iter().map(|operation| KeyAccess {
        key: operation.account.to_string(),
        writes: operation.writes(),
        is_stored: false,
    });
    RequestStep::Asked { request, accesses: accesses.collect() }
}

/// What a transaction finds and changes at the participant that has just voted on it.
fn carried_out<P: CommitProtocol>(config: &P, of: &Reaction<P>, id: Id) -> Vec<RequestStep> {
    let at = config.roles().index(of.node);
    let Some(bank) = of.state.and_then(P::bank) else { return Vec::new() };
    let Some(part) = bank.parts.get(&id) else { return Vec::new() };
    let steps = part.transaction.operations_at(at).into_iter().flat_map(|operation| {
        let (request, key) = (id.to_string(), operation.account.to_string());
        let (bank, terms) = (bank.clone(), config.terms());
        let written_by = Writers::new(move || {
            let changed_by = bank.changes_seen(terms, at, operation.account);
            let others = changed_by.into_iter().filter(|other| *other != id);
            others.map(|other| other.to_string()).collect()
        });
        let found = RequestStep::Found { request: request.clone(), key: key.clone(), written_by };
        let wrote = operation.writes().then_some(RequestStep::Wrote { request, key });
        [Some(found), wrote].into_iter().flatten()
    });
    steps.collect()
}
