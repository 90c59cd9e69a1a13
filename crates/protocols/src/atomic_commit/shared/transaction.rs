//! Bank transactions: their request syntax, their operations at each participant, and their ids.
//!
//! A request is one word: `t` FROM TO… AMOUNT transfers, `r` ACCOUNT… reads, and a transfer may be
//! followed by a read. An account is a participant's number and a letter. `t1a2b30` moves 30 from
//! account 1a at R1 to account 2b at R2; `t1a2b3a5` takes 10 and gives 5 to each of two accounts;
//! `r1a2b` reads two accounts; `t1a2b30r3a` transfers and reads.

use std::fmt;

use splitbrain_sim::request_text::RequestText;

/// The maximum number of participants, chosen so that a participant's number is one digit.
pub const PARTICIPANTS_MAX: u16 = 9;
pub const ACCOUNTS_MAX: u16 = 5;

/// A transaction's id. Older transactions sort first. The id includes the coordinator's durable
/// count of its own starts, so that no id is reused after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id {
    pub start: u32,
    pub number: u32,
    pub coordinator: u16,
}

impl Id {
    /// Formats the transaction's number, as in `1`, prefixed with the coordinator's start count
    /// after a restart, as in `2.1`.
    pub(crate) fn serial(self) -> String {
        if self.start > 1 {
            format!("{}.{}", self.start, self.number)
        } else {
            self.number.to_string()
        }
    }
}

impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "T{}", self.serial())?;
        if self.coordinator > 0 {
            write!(f, "·C{}", self.coordinator + 1)?;
        }
        Ok(())
    }
}

/// A bank account: the index of its participant (`at`) and its index there (`letter`), both from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Account {
    pub at: u16,
    pub letter: u16,
}

/// Accounts are named as in requests: `1a` is the first account of R1.
impl fmt::Display for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.at + 1, (b'a' + self.letter as u8) as char)
    }
}

/// A transaction's access to one account, which adds `change` to the balance. A change of 0 is a
/// read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Operation {
    pub account: Account,
    pub change: i64,
}

impl Operation {
    pub fn writes(self) -> bool {
        self.change != 0
    }
}

/// A set of participants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Members(u16);

impl Members {
    pub fn insert(&mut self, at: u16) {
        self.0 |= 1 << at;
    }

    pub fn remove(&mut self, at: u16) {
        self.0 &= !(1 << at);
    }

    pub fn contains(self, at: u16) -> bool {
        self.0 & 1 << at != 0
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn without(self, others: Members) -> Members {
        Members(self.0 & !others.0)
    }

    /// Returns the union of the two sets.
    pub fn and(self, others: Members) -> Members {
        Members(self.0 | others.0)
    }

    pub fn iter(self) -> impl Iterator<Item = u16> {
        (0..PARTICIPANTS_MAX).filter(move |at| self.contains(*at))
    }
}

impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, at) in self.iter().enumerate() {
            let space = if index > 0 { " " } else { "" };
            write!(f, "{space}R{}", at + 1)?;
        }
        Ok(())
    }
}

/// A transaction: its id and the text of the request that began it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transaction {
    pub id: Id,
    pub word: RequestText,
}

impl Transaction {
    /// Returns the transaction's operations. Parsing cannot fail, because requests are validated
    /// before they become transactions.
    pub fn operations(&self) -> Vec<Operation> {
        parse(self.word).unwrap_or_default()
    }

    pub fn operations_at(&self, at: u16) -> Vec<Operation> {
        let mut operations = self.operations();
        operations.retain(|operation| operation.account.at == at);
        operations
    }

    /// Returns the participants whose accounts the transaction accesses.
    pub fn members(&self) -> Members {
        let mut members = Members::default();
        for operation in self.operations() {
            members.insert(operation.account.at);
        }
        members
    }

    pub fn only_reads_at(&self, at: u16) -> bool {
        self.operations_at(at).iter().all(|operation| !operation.writes())
    }

    /// Whether both transactions access the same account at participant `at`, and at least one of
    /// them writes it.
    pub fn conflicts(&self, other: &Transaction, at: u16) -> bool {
        self.changes_what(other, at) || other.changes_what(self, at)
    }

    /// Whether this transaction writes an account at participant `at` that `other` reads or writes.
    pub fn changes_what(&self, other: &Transaction, at: u16) -> bool {
        let theirs = other.operations_at(at);
        let mut mine = self.operations_at(at).into_iter().filter(|mine| mine.writes());
        mine.any(|mine| theirs.iter().any(|their| their.account == mine.account))
    }

    pub fn only_reads(&self) -> bool {
        self.operations().iter().all(|operation| !operation.writes())
    }
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.id, self.word)
    }
}

const GRAMMAR: &str =
    "write t1a2b30 to transfer 30 from account 1a on R1 to 2b on R2, or r1a2b to read both";

/// Parses a request; the error is a message for the user.
pub fn parse(word: RequestText) -> Result<Vec<Operation>, String> {
    let wrong = |what: &str| format!("“{word}” {what}: {GRAMMAR}");
    let mut rest = word.as_str();
    let mut operations = Vec::new();
    if let Some(transfer) = rest.strip_prefix('t') {
        let accounts;
        (accounts, rest) = read_accounts(transfer);
        let digits = rest.len() - rest.trim_start_matches(|c: char| c.is_ascii_digit()).len();
        let amount: i64 = rest[..digits].parse().unwrap_or(0);
        rest = &rest[digits..];
        if accounts.len() < 2 {
            return Err(wrong("names fewer than two accounts"));
        }
        if amount == 0 {
            return Err(wrong("transfers nothing"));
        }
        let taken = -amount * (accounts.len() as i64 - 1);
        let changes = accounts.into_iter().enumerate();
        operations.extend(changes.map(|(index, account)| {
            let change = if index == 0 { taken } else { amount };
            Operation { account, change }
        }));
    }
    if let Some(reads) = rest.strip_prefix('r') {
        let accounts;
        (accounts, rest) = read_accounts(reads);
        if accounts.is_empty() {
            return Err(wrong("reads no account"));
        }
        operations.extend(accounts.into_iter().map(|account| Operation { account, change: 0 }));
    }
    if !rest.is_empty() || operations.is_empty() {
        return Err(wrong("is not a transaction"));
    }
    let mut accounts: Vec<Account> = operations.iter().map(|one| one.account).collect();
    accounts.sort();
    if accounts.array_windows().any(|[a, b]| a == b) {
        return Err(wrong("names an account twice"));
    }
    Ok(operations)
}

/// Parses the accounts, such as `1a2b`, at the start of `text`, and returns them with the rest of
/// the text.
fn read_accounts(text: &str) -> (Vec<Account>, &str) {
    let (mut accounts, mut rest) = (Vec::new(), text);
    while let [at @ b'1'..=b'9', letter @ b'a'..=b'e', ..] = rest.as_bytes() {
        accounts.push(Account { at: (at - b'1') as u16, letter: (letter - b'a') as u16 });
        rest = &rest[2..];
    }
    (accounts, rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn changes(text: &str) -> Result<String, String> {
        let operations = parse(RequestText::new(text).expect("a word"))?;
        let changes = operations.iter().map(|one| format!("{} {:+}", one.account, one.change));
        Ok(changes.collect::<Vec<String>>().join(", "))
    }

    #[test]
    fn words_are_read_as_they_are_meant() {
        for (word, meaning) in [
            ("t1a2b30", "1a -30, 2b +30"),
            ("t1a2b3a5", "1a -10, 2b +5, 3a +5"),
            ("t1a2b30r3c", "1a -30, 2b +30, 3c +0"),
            ("r1a9e", "1a +0, 9e +0"),
            ("t1a1b999999", "1a -999999, 1b +999999"),
        ] {
            assert_eq!(changes(word).as_deref(), Ok(meaning));
        }
    }

    #[test]
    fn other_words_are_refused_with_a_reason() {
        for (word, reason) in [
            ("blue", "not a transaction"),
            ("t1a30", "fewer than two accounts"),
            ("t1a2b", "transfers nothing"),
            ("t1a2b0", "transfers nothing"),
            ("r", "reads no account"),
            ("t1a1a5", "twice"),
            ("t1a2b5r1a", "twice"),
            ("t1a2b5x", "not a transaction"),
            ("t0a2b5", "fewer than two accounts"),
            ("r1f", "reads no account"),
        ] {
            let error = changes(word).expect_err(word);
            assert!(error.contains(reason) && error.contains(word), "{error}");
        }
    }
}
