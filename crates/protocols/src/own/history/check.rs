//! Hands a history to the history checker.

use std::cell::OnceCell;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_judge::operation::{Action, Operation, Outcome};
use splitbrain_judge::transactions::{self, Access, Level as Isolation, VersionOrder};
use splitbrain_judge::{Level as Register, Verdict, Verdicts};
use splitbrain_script::value::{Node, Value};

use crate::own::history::anomalies::Words;
use crate::own::history::levels::Model;
use crate::own::history::{End, History, TRANSACTIONS_MAX, Transaction, TransactionStep, version};

/// The most reads and writes that are checked. A scan counts as a read of each row of its range.
const ACCESSES_MAX: usize = 10_000;
/// The checker's budget for one level, in its own steps.
const SEARCH_STEPS_MAX: usize = 1_000_000;
/// What an access costs in the check of one level, in steps of the interpreter.
const ACCESS_STEPS: u32 = 20;

const TOO_LONG: StaticText = StaticText::new("the history is too long", "历史太长");
const NOT_REGISTERS: StaticText = StaticText::new(
    "this model is for operations of one read or write each",
    "该模型只适用于仅含一次读或写的操作",
);
const WRITTEN_TWICE: StaticText =
    StaticText::new("a version of a key was written twice", "某个键的同一版本被写入了两次");
const TOO_MANY_ORDERS: StaticText =
    StaticText::new("the history has too many possible orders", "历史的可能顺序太多");

pub enum Decision {
    Holds,
    Violated(LocalizedText),
    Undecided(StaticText),
}

/// The checks of one history at several levels.
pub struct Checker<'a> {
    history: &'a History,
    /// Every key that was written or read, sorted. Its index is its number.
    keys: Vec<Value>,
    /// One check gives the verdicts on all models of registers.
    registers: OnceCell<Result<(Vec<Operation>, Verdicts), StaticText>>,
    /// The work so far, in steps of the interpreter.
    pub steps: u32,
}

impl<'a> Checker<'a> {
    pub fn new(history: &'a History) -> Checker<'a> {
        let mut keys = Vec::new();
        for step in history.transactions.iter().flat_map(|transaction| &transaction.steps) {
            match step {
                TransactionStep::Read { key, .. } | TransactionStep::Write { key, .. } => {
                    keys.push(key.clone())
                }
                TransactionStep::Scan { range, rows } => {
                    let rows = rows.items().unwrap_or_default().into_iter();
                    keys.extend(rows.map(|row| Value::list(vec![range.clone(), row])));
                }
            }
        }
        let steps = ACCESS_STEPS * keys.len() as u32;
        let keys = Value::set(keys).items().unwrap_or_default();
        Checker { history, keys, registers: OnceCell::new(), steps }
    }

    pub(super) fn decide(&mut self, model: Model) -> Decision {
        let decision = match model {
            _ if self.history.is_too_long() => Err(TOO_LONG),
            Model::Registers(level) => self.of_registers(level),
            Model::Causal => match self.of_registers(Register::Causal) {
                Err(why) if why == NOT_REGISTERS => self.of_transactions(Isolation::Causal, true),
                decision => decision,
            },
            Model::Transactions(level) => self.of_transactions(level, true),
            Model::RepeatableRead => self.of_transactions(Isolation::Serializable, false),
        };
        decision.unwrap_or_else(Decision::Undecided)
    }

    /// The client, accesses and outcome of each transaction. A scan reads each row of its range.
    pub fn transactions(&self) -> Vec<(Node, Vec<Access>, Outcome)> {
        let all = self.placed().map(|(transaction, _, _, outcome)| {
            let mut accesses = Vec::new();
            for step in &transaction.steps {
                self.add_accesses(step, true, &mut accesses);
            }
            (transaction.client, accesses, outcome)
        });
        all.collect()
    }

    pub fn key_name(&self, key: u32) -> String {
        self.words().key(key)
    }

    fn words(&self) -> Words<'_> {
        Words { transactions: &self.history.transactions, keys: &self.keys }
    }

    fn number(&self, key: &Value) -> u32 {
        self.keys.partition_point(|known| known < key) as u32
    }

    /// Each transaction with its session, the index of its invocation, and its outcome.
    fn placed(&self) -> impl Iterator<Item = (&'a Transaction, u32, u32, Outcome)> {
        let all = &self.history.transactions;
        let mut session = 0;
        all.iter().enumerate().map(move |(position, transaction)| {
            let before = all[..position].last();
            let is_first = before.is_some_and(|b| b.ends_session || b.client != transaction.client);
            session += u32::from(is_first);
            let index = |phase: u32| 2 * (phase * TRANSACTIONS_MAX as u32 + position as u32);
            let outcome = match transaction.end {
                Some(End { phase, is_commit: true }) => Outcome::Ok(index(phase) + 1),
                Some(End { phase, is_commit: false }) => Outcome::Failed(index(phase) + 1),
                None => Outcome::Unknown,
            };
            (&**transaction, session, index(transaction.begun), outcome)
        })
    }

    fn of_registers(&self, level: Register) -> Result<Decision, StaticText> {
        let checked = self.registers.get_or_init(|| {
            let operations = self.operations()?;
            let verdicts =
                splitbrain_judge::simulated::judge_simulated(&operations, &Default::default());
            Ok((operations, verdicts))
        });
        let (operations, verdicts) = checked.as_ref().map_err(|why| *why)?;
        match verdicts.of(level) {
            Verdict::Holds => Ok(Decision::Holds),
            Verdict::Broken(broken) => {
                // An invocation's index tells the position of its transaction.
                let position =
                    |operation: &Operation| operation.asked as usize / 2 % TRANSACTIONS_MAX;
                let client =
                    |operation: &Operation| self.history.transactions[position(operation)].client;
                Ok(Decision::Violated(self.words().of_registers(broken, operations, &client)))
            }
            Verdict::NotDecided => Err(TOO_MANY_ORDERS),
        }
    }

    /// The operations on registers, sorted by invocation.
    fn operations(&self) -> Result<Vec<Operation>, StaticText> {
        let mut operations: Vec<Operation> = Vec::new();
        for (transaction, session, invocation, outcome) in self.placed() {
            let (key, action) = match &transaction.steps[..] {
                [] => continue,
                [TransactionStep::Read { key, version }] => (key, Action::Read(*version)),
                [TransactionStep::Write { key, version }] => (key, Action::Write(Some(*version))),
                _ => return Err(NOT_REGISTERS),
            };
            let index = operations.partition_point(|earlier| earlier.asked < invocation);
            let operation = Operation::new(session, self.number(key), action, invocation, outcome);
            operations.insert(index, operation);
        }
        // With repeated values the checker would search, after every response.
        let mut written = Vec::new();
        for Operation { key, action, .. } in &operations {
            if let Action::Write(value) = action {
                let index = written.binary_search(&(key, value)).err().ok_or(WRITTEN_TWICE)?;
                written.insert(index, (key, value));
            }
        }
        Ok(operations)
    }

    /// With `has_phantoms`, a scan also reads the rows that it does not find.
    fn of_transactions(
        &mut self,
        level: Isolation,
        has_phantoms: bool,
    ) -> Result<Decision, StaticText> {
        let mut list = Vec::new();
        let mut count = 0;
        for (transaction, session, asked, outcome) in self.placed() {
            let mut accesses = Vec::new();
            for step in &transaction.steps {
                self.add_accesses(step, has_phantoms, &mut accesses);
                if count + accesses.len() > ACCESSES_MAX {
                    return Err(TOO_LONG);
                }
            }
            count += accesses.len();
            list.push(transactions::Transaction { session, accesses, asked, outcome });
        }
        self.steps += ACCESS_STEPS * count as u32;
        match transactions::judge(&list, VersionOrder::Numbered, level, SEARCH_STEPS_MAX) {
            transactions::Verdict::Holds => Ok(Decision::Holds),
            transactions::Verdict::Broken(violation) => {
                Ok(Decision::Violated(self.words().of_transactions(&violation)))
            }
            // Numbered versions need no search.
            transactions::Verdict::Undecided => Err(WRITTEN_TWICE),
        }
    }

    fn add_accesses(&self, step: &TransactionStep, has_phantoms: bool, accesses: &mut Vec<Access>) {
        match step {
            TransactionStep::Read { key, version } => {
                accesses.push(Access::Read { key: self.number(key), version: *version });
            }
            TransactionStep::Write { key, version } => {
                accesses.push(Access::Write { key: self.number(key), version: *version });
            }
            TransactionStep::Scan { range, rows } => {
                let first = self.number(&Value::list(vec![range.clone()]));
                let keys = (first..).zip(&self.keys[first as usize..]);
                for (number, key) in keys.take_while(|(_, key)| key.item(0) == Some(range)) {
                    let found = key.item(1).and_then(|row| rows.get(row));
                    let version = found.and_then(|found| version(found).ok()?);
                    if found.is_some() || has_phantoms && key.count() == 2 {
                        accesses.push(Access::Read { key: number, version });
                    }
                }
            }
        }
    }
}
