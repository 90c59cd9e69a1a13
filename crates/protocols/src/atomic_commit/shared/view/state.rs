//! A node's state for readers: accounts have their names, and requests are not in link syntax.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::text::notation::StatePart;
use splitbrain_sim::protocol::StateRows;

use crate::atomic_commit::shared::CommitProtocol;
use crate::atomic_commit::shared::bank::Bank;
use crate::atomic_commit::shared::log::Record;
use crate::atomic_commit::shared::transaction::Account;
use crate::atomic_commit::shared::view::labels;
use crate::atomic_commit::shared::view::text::STATE_LABELS;
use crate::view::phrases::{PhrasedState, Phrases};
use crate::view::state;

/// Implements `ProtocolView::rows`.
pub fn rows<P: CommitProtocol + PhrasedState>(
    protocol: &P,
    part: StatePart<P>,
    lang: Lang,
    timer_name: fn(&P::Timer) -> String,
) -> StateRows {
    in_words(protocol, &part, lang)
        .unwrap_or_else(|| state::rows(protocol, part, lang, STATE_LABELS, timer_name))
}

/// The rows of a bank or a log.
fn in_words<P: CommitProtocol + PhrasedState>(
    protocol: &P,
    part: &StatePart<P>,
    lang: Lang,
) -> Option<StateRows> {
    let phrases = if lang == Lang::Zh { Phrases::chinese(STATE_LABELS) } else { Phrases::ENGLISH };
    let record = |record: &Record, phrases| record.phrased_with(phrases, &record.transaction.id);
    match *part {
        StatePart::Memory(me, state) => {
            let bank = P::bank(state)?;
            let mut rows = protocol.memory_in(me, state, phrases);
            name_accounts(&mut rows, bank, protocol.roles().index(me), phrases, lang);
            Some(rows)
        }
        StatePart::Disk(_, log) => Some(log.rows_with(phrases, record)),
        StatePart::Write { before, after, .. } => {
            let known = before.records.len();
            (known <= after.records.len()).then(|| after.after(known).rows_with(phrases, record))
        }
        StatePart::Timer(_) => None,
    }
}

/// Rewrites the rows with the balances and the locks of the participant `at`.
fn name_accounts(rows: &mut StateRows, bank: &Bank, at: u16, phrases: Phrases, lang: Lang) {
    let balance = |(letter, balance): (u16, &i64)| {
        let name = labels::account(Account { at, letter });
        format!("{} {}", name.get(lang), labels::money(*balance).get(lang))
    };
    let mut holders = bank.in_doubt();
    for (label, value) in rows {
        if *label == "accounts" {
            *value = (0..).zip(&bank.balances).map(balance).collect::<Vec<_>>().join(" · ");
        } else if *label == "locks"
            && let Some(holder) = holders.next().map(|part| part.transaction)
        {
            let locked = labels::accounts(holder.operations_at(at).iter().map(|it| it.account));
            *value = phrases.fill("{} held by {}", &[&locked.get(lang), &holder.id]);
        }
    }
}
