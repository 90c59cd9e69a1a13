//! What people read in place of the codes that requests, links and state rows use.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;

use crate::atomic_commit::shared::transaction::{Account, Id};
use crate::facts::atomic_commit::STATE_LABELS;

pub const CHECKING: StaticText = STATE_LABELS[0];
pub const SAVINGS: StaticText = STATE_LABELS[1];
pub const RENT: StaticText = STATE_LABELS[2];
pub const TRAVEL: StaticText = STATE_LABELS[3];
pub const TAXES: StaticText = STATE_LABELS[4];
pub const PAYROLL: StaticText = STATE_LABELS[5];

/// By participant and letter.
const ACCOUNTS: [[StaticText; 2]; 3] = [[CHECKING, RENT], [TRAVEL, SAVINGS], [TAXES, PAYROLL]];

pub fn account(account: Account) -> LocalizedText {
    let of_participant = ACCOUNTS.get(usize::from(account.at));
    match of_participant.and_then(|names| names.get(usize::from(account.letter))) {
        Some(name) => LocalizedText::new(name.en, name.zh),
        None => localized!("Account {account}", "账户 {account}"),
    }
}

pub fn accounts(accounts: impl Iterator<Item = Account>) -> LocalizedText {
    let list =
        accounts.map(account).reduce(|list, next| localized!("{}, {}", "{}、{}", list, next));
    list.unwrap_or_default()
}

pub fn money(amount: i64) -> LocalizedText {
    let sign = if amount < 0 { "−" } else { "" };
    let amount = amount.unsigned_abs();
    localized!("{sign}${amount}", "{sign}{amount} 元")
}

/// `T1 (C2)` is the first transaction of the coordinator C2.
pub fn transaction(id: Id) -> String {
    with_transactions(&id.to_string())
}

/// The text with each transaction in it written as [`transaction`] does.
pub fn with_transactions(text: &str) -> String {
    let mut parts = text.split("·C");
    let mut labelled = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let rest = part.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let coordinator = &part[..part.len() - rest.len()];
        labelled.push_str(&format!(" (C{coordinator}){rest}"));
    }
    labelled
}

pub fn localized_with_transactions(text: LocalizedText) -> LocalizedText {
    LocalizedText::new(with_transactions(&text.en), with_transactions(&text.zh))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accounts_have_names_as_long_as_there_are_any() {
        assert_eq!(account(Account { at: 0, letter: 0 }).en, "Checking");
        assert_eq!(account(Account { at: 1, letter: 1 }).en, "Savings");
        assert_eq!(account(Account { at: 3, letter: 0 }).en, "Account 4a");
        assert_eq!(account(Account { at: 0, letter: 2 }).zh, "账户 1c");
    }

    #[test]
    fn a_transaction_names_its_coordinator_in_brackets() {
        let text = "makes T2.1·C2 wait for T1, and T1·C3";
        assert_eq!(with_transactions(text), "makes T2.1 (C2) wait for T1, and T1 (C3)");
    }
}
