//! A participant's bank: accounts, strict two-phase locks, and a write-ahead log.

use splitbrain_sim::params::ParamValues;
use splitbrain_sim::protocol::{Effects, StateRows};
use splitbrain_sim::time::Span;

use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::parts::Parts;
use crate::atomic_commit::shared::transaction::{Account, Id, Members, Operation, Transaction};
use crate::atomic_commit::shared::{CommitProtocol, Note, Outcome, Vote};
use crate::view::phrases::Phrases;

/// The opening balance of every account.
pub const OPENING_BALANCE: i64 = 100;
/// The time-out for a lock is random, so that one side of a deadlock gives up first.
const LOCK_US: Span = Span::between(40_000, 80_000);

/// The rule for a transaction that needs a lock which another one holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Locking {
    /// The transaction waits and is refused after a time-out, which ends deadlocks.
    Timeout,
    /// The transaction waits for younger ones only and is refused at once otherwise, so that no
    /// deadlock arises.
    WaitDie,
}

impl Locking {
    /// Reads `lock`, which every commit protocol has.
    pub fn from_params(values: ParamValues<'_>) -> Locking {
        values.choice("lock", &[("timeout", Locking::Timeout), ("waitdie", Locking::WaitDie)])
    }
}

/// The rules by which a bank votes and locks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BankPolicy {
    pub locking: Locking,
    /// A participant that changes nothing votes read-only.
    pub read_only: bool,
    pub forces_prepare: bool,
    /// Locks are held until the decision.
    pub strict: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bank {
    pub log: Log,
    /// The balances in the order of the accounts' letters.
    pub balances: Vec<i64>,
    pub parts: Parts,
}

/// A transaction at one participant.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Part {
    pub transaction: Transaction,
    pub phase: Phase,
    /// How often the participant asked for the outcome.
    pub asked: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Waits for a lock.
    Waiting,
    Prepared,
    ReadOnly,
    Committed,
    Aborted,
    /// Prepared, like all others (three-phase commit).
    Precommitted,
}

impl Phase {
    /// Whether the participant has voted yes, holds its locks and does not know the outcome.
    pub fn is_in_doubt(self) -> bool {
        matches!(self, Phase::Prepared | Phase::Precommitted)
    }

    /// Whether the transaction has yet to end at the participant.
    pub(super) fn is_open(self) -> bool {
        self.is_in_doubt() || self == Phase::Waiting
    }
}

impl Bank {
    /// Rebuilds the bank from the log alone; `at` is the participant's index.
    pub fn replay(accounts: u16, at: u16, disk: &Log) -> Bank {
        let balances = vec![OPENING_BALANCE; accounts as usize];
        let mut bank = Bank { log: Log::default(), balances, parts: Parts::default() };
        bank.catch_up(at, disk);
        bank
    }

    /// Replays the records that `disk` has beyond the bank's own log, with which it must begin.
    pub(super) fn catch_up(&mut self, at: u16, disk: &Log) {
        let known = self.log.records.len();
        self.log.starts = disk.starts;
        if disk.records.len() > known {
            self.log.records = disk.records.clone();
        }
        for record in disk.records.after(known) {
            let phase = match record.kind {
                Kind::Decision(Outcome::Commit) => {
                    self.apply(at, &record.transaction);
                    Phase::Committed
                }
                Kind::Decision(Outcome::Abort) => Phase::Aborted,
                Kind::Precommit => Phase::Precommitted,
                Kind::Prepare | Kind::Collecting | Kind::End => Phase::Prepared,
                Kind::Promised(_) | Kind::Accepted(_) => continue,
            };
            let part = Part { transaction: record.transaction, phase, asked: 0 };
            self.parts.insert(record.transaction.id, part);
        }
    }

    pub fn phase(&self, id: Id) -> Option<Phase> {
        self.parts.get(&id).map(|part| part.phase)
    }

    /// The answer to a late copy of `Prepare`: the vote as it was given. A participant that has
    /// voted yes and ended the transaction since then does not answer.
    pub fn vote_again<P: CommitProtocol>(&self, id: Id, fx: &mut Effects<P>) -> Option<Vote> {
        let is_prepared = || self.log.of(id).any(|record| record.kind == Kind::Prepare);
        match self.phase(id)? {
            Phase::Prepared | Phase::Precommitted => Some(Vote::Yes),
            Phase::ReadOnly => Some(Vote::ReadOnly),
            Phase::Aborted if !is_prepared() => {
                fx.explain(Note::HasAborted(id));
                Some(Vote::No)
            }
            Phase::Waiting | Phase::Committed | Phase::Aborted => None,
        }
    }

    /// Whether the participant has carried out this outcome of a transaction.
    pub fn has_ended(&self, id: Id, outcome: Outcome) -> bool {
        let phase = if outcome == Outcome::Commit { Phase::Committed } else { Phase::Aborted };
        self.phase(id) == Some(phase)
    }

    fn set(&mut self, id: Id, phase: Phase) {
        if let Some(part) = self.parts.get_mut(&id) {
            part.phase = phase;
        }
    }

    pub fn in_doubt(&self) -> impl Iterator<Item = &Part> {
        self.parts.open().filter(|part| part.phase.is_in_doubt())
    }

    /// The waiting transactions, oldest first.
    pub fn waiting(&self) -> Vec<Transaction> {
        let waiting = self.parts.open().filter(|part| part.phase == Phase::Waiting);
        waiting.map(|part| part.transaction).collect()
    }

    /// Begins a transaction that is new here.
    pub fn take_up<P: CommitProtocol>(
        &mut self,
        config: &P,
        at: u16,
        transaction: Transaction,
        fx: &mut Effects<P>,
    ) -> Option<Vote> {
        self.parts.insert(transaction.id, Part { transaction, phase: Phase::Waiting, asked: 0 });
        self.try_to_prepare(config, at, transaction, true, fx)
    }

    /// Takes all locks of the transaction at once, or waits, or refuses. Returns the vote, if there
    /// is one now; the protocol sends it.
    pub fn try_to_prepare<P: CommitProtocol>(
        &mut self,
        config: &P,
        at: u16,
        transaction: Transaction,
        is_new: bool,
        fx: &mut Effects<P>,
    ) -> Option<Vote> {
        let (id, here, terms) = (transaction.id, transaction.operations_at(at), config.terms());

        // A transaction in doubt holds a lock.
        // `lock=waitdie` is a variant: the younger of the two is refused at once, instead of after
        // a timeout.
        if let Some((holder, is_older)) = self.holder(terms, at, &transaction) {
            if terms.locking == Locking::WaitDie && is_older {
                fx.note(Note::Dies { id, holder });
                return Some(self.refuse(config, transaction, fx));
            } else if is_new {
                fx.note(Note::WaitsFor { id, holder });
                if terms.locking == Locking::Timeout {
                    fx.set_timer(P::lock_timer(id), LOCK_US);
                }
            }
            return None;
        }

        // The vote is no if an account would be overdrawn.
        let lacking = here.iter().find(|operation| {
            operation.writes() && self.visible(terms, at, operation) + operation.change < 0
        });
        if let Some(operation) = lacking {
            fx.note(Note::LacksFunds { id, account: operation.account });
            return Some(self.refuse(config, transaction, fx));
        }
        fx.cancel_timer(P::lock_timer(id));
        for read in here.iter().filter(|operation| !operation.writes()) {
            let balance = self.visible(terms, at, read);
            fx.explain(Note::Reads { id, account: read.account, balance });
        }

        // `ro=on` is a variant: either outcome leaves these accounts as they are.
        if terms.read_only && here.iter().all(|operation| !operation.writes()) {
            fx.note(Note::OnlyReads(id));
            self.set(id, Phase::ReadOnly);
            return Some(Vote::ReadOnly);
        }

        // The yes vote waits for the prepare record, so that the participant can still commit after
        // a crash.
        // `fprep=lazy` breaks that rule: the vote does not wait.
        fx.note(Note::Prepares(id));
        self.set(id, Phase::Prepared);
        let (kind, tell, forced) = (Kind::Prepare, Members::default(), terms.forces_prepare);
        self.log.append(Record { kind, transaction, tell, forced }, fx);
        Some(Vote::Yes)
    }

    /// The oldest transaction in doubt whose locks are needed, and whether it is older than this
    /// one.
    fn holder(&self, terms: BankPolicy, at: u16, transaction: &Transaction) -> Option<(Id, bool)> {
        // `strict=early` breaks strict two-phase locking: a prepared transaction holds no locks.
        if !terms.strict {
            return None;
        }
        let holder = self.in_doubt().find(|part| part.transaction.conflicts(transaction, at))?;
        Some((holder.transaction.id, holder.transaction.id < transaction.id))
    }

    /// The balance that a transaction reads. With locks released early it includes changes that may
    /// yet be undone.
    fn visible(&self, terms: BankPolicy, at: u16, operation: &Operation) -> i64 {
        let account = operation.account;
        let balance = self.balances.get(account.letter as usize).copied().unwrap_or(0);
        if terms.strict {
            return balance;
        }
        let theirs = self.in_doubt().flat_map(|part| part.transaction.operations_at(at));
        balance + theirs.filter(|o| o.account == account).map(|o| o.change).sum::<i64>()
    }

    /// The transactions whose changes are in the balance that others read.
    pub fn changes_seen(&self, terms: BankPolicy, at: u16, account: Account) -> Vec<Id> {
        let is_seen = |part: &&Part| {
            part.phase == Phase::Committed || !terms.strict && part.phase.is_in_doubt()
        };
        let changes = |part: &&Part| {
            let here = part.transaction.operations_at(at);
            here.iter().any(|one| one.account == account && one.writes())
        };
        let parts = self.parts.values().filter(is_seen).filter(changes);
        parts.map(|part| part.transaction.id).collect()
    }

    /// Records the step from prepared to precommitted, or back.
    pub fn shift<P: CommitProtocol>(&mut self, config: &P, id: Id, to: Phase, fx: &mut Effects<P>) {
        let Some(part) = self.parts.get_mut(&id) else { return };
        if part.phase == to || !part.phase.is_in_doubt() {
            return;
        }
        part.phase = to;
        let kind = if to == Phase::Precommitted { Kind::Precommit } else { Kind::Prepare };
        let (transaction, tell, forced) =
            (part.transaction, Members::default(), config.terms().forces_prepare);
        self.log.append(Record { kind, transaction, tell, forced }, fx);
        fx.note(if to == Phase::Precommitted { Note::Precommits(id) } else { Note::Retreats(id) });
    }

    /// Refuses a transaction that has waited for a lock for too long.
    pub fn give_up<P: CommitProtocol>(
        &mut self,
        config: &P,
        id: Id,
        fx: &mut Effects<P>,
    ) -> Option<(Transaction, Vote)> {
        let transaction = self.parts.get(&id)?.transaction;
        fx.note(Note::WaitedTooLong(id));
        Some((transaction, self.refuse(config, transaction, fx)))
    }

    /// Votes no, which aborts the transaction here.
    fn refuse<P: CommitProtocol>(
        &mut self,
        config: &P,
        transaction: Transaction,
        fx: &mut Effects<P>,
    ) -> Vote {
        fx.cancel_timer(P::lock_timer(transaction.id));
        self.abort(transaction, config.forces(Outcome::Abort), fx);
        Vote::No
    }

    pub fn abort<P: CommitProtocol>(
        &mut self,
        transaction: Transaction,
        forced: bool,
        fx: &mut Effects<P>,
    ) {
        self.parts.insert(transaction.id, Part { transaction, phase: Phase::Aborted, asked: 0 });
        let (kind, tell) = (Kind::Decision(Outcome::Abort), Members::default());
        self.log.append(Record { kind, transaction, tell, forced }, fx);
        fx.note(Note::Ends(transaction.id, Outcome::Abort));
    }

    /// Records the outcome, carries it out and frees the locks.
    pub fn finish<P: CommitProtocol>(
        &mut self,
        config: &P,
        at: u16,
        id: Id,
        outcome: Outcome,
        fx: &mut Effects<P>,
    ) {
        let Some(transaction) = self.parts.get(&id).map(|part| part.transaction) else { return };
        fx.cancel_timer(P::lock_timer(id));
        let forced = config.forces(outcome);
        match outcome {
            Outcome::Abort => self.abort(transaction, forced, fx),
            Outcome::Commit => {
                self.set(id, Phase::Committed);
                self.apply(at, &transaction);
                let (kind, tell) = (Kind::Decision(outcome), Members::default());
                self.log.append(Record { kind, transaction, tell, forced }, fx);
                fx.note(Note::Ends(id, outcome));
            }
        }
    }

    fn apply(&mut self, at: u16, transaction: &Transaction) {
        for operation in transaction.operations_at(at) {
            if let Some(balance) = self.balances.get_mut(operation.account.letter as usize) {
                *balance += operation.change;
            }
        }
    }

    /// The accounts whose balance is to be told, with their balances.
    pub fn balances_text(&self, at: u16, is_told: impl Fn(i64) -> bool) -> String {
        let accounts = (0..).map(|letter| Account { at, letter }).zip(&self.balances);
        let told = accounts.filter(|(_, balance)| is_told(**balance));
        let texts = told.map(|(account, balance)| format!("{account} {balance}"));
        texts.collect::<Vec<String>>().join(" · ")
    }

    pub(crate) fn rows_in(&self, terms: BankPolicy, at: u16, phrases: Phrases) -> StateRows {
        let mut facts: StateRows = Vec::new();
        facts.push(("accounts", self.balances_text(at, |_| true)));

        for part in self.parts.values() {
            match part.phase {
                Phase::Waiting => {
                    facts.push(("waiting for a lock", part.transaction.id.to_string()))
                }
                Phase::Prepared | Phase::Precommitted => {
                    let is_prepared = part.phase == Phase::Prepared;
                    let label = if is_prepared { "prepared" } else { "precommitted" };
                    facts.push((label, part.transaction.id.to_string()));
                    if terms.strict {
                        facts.push((
                            "locks",
                            phrases.fill("{} held by {}", &[&part.keys(at), &part.transaction.id]),
                        ));
                    }
                    match part.asked {
                        0 => {}
                        1 => facts.push(("asked", phrases.word("once"))),
                        more => facts.push(("asked", phrases.fill("{} times", &[&more]))),
                    }
                }
                Phase::ReadOnly | Phase::Committed | Phase::Aborted => {}
            }
        }

        let ended = |phase: Phase| {
            let parts = self.parts.values().filter(|part| part.phase == phase);
            let ids: Vec<String> = parts.map(|part| part.transaction.id.to_string()).collect();
            if ids.is_empty() { String::from("–") } else { ids.join(" ") }
        };
        facts.push(("committed", ended(Phase::Committed)));
        facts.push(("aborted", ended(Phase::Aborted)));
        facts
    }
}

impl Part {
    /// The accounts that the transaction locks here.
    pub fn keys(&self, at: u16) -> String {
        let here = self.transaction.operations_at(at);
        here.iter().map(|one| one.account.to_string()).collect::<Vec<String>>().join(" ")
    }
}
