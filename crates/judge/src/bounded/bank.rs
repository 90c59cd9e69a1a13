//! Accounts whose balances must keep their total, as in Jepsen's `bank` checker.

use std::collections::BTreeSet;

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::Responses;
use crate::bounded::decision::Decision;
use crate::budget::Cause;
use crate::operation::Operation;

/// The operations of a bank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Bank {
    /// Moves money between two accounts. The check does not depend on which, or how much.
    Transfer,
    /// A read of all accounts, with the balance that it returned for each.
    Read(Vec<(u32, Option<i64>)>),
}

/// What every read of a bank must satisfy. A history does not record these parameters of its test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankRules {
    /// The sum of all balances.
    pub total: i64,
    /// The accounts that exist; `None` allows any.
    pub accounts: Option<BTreeSet<u32>>,
    /// Whether a balance may be negative.
    pub allows_negative: bool,
}

/// Checks each read of a bank on its own: it must return only known accounts, each with a balance,
/// and the balances must add up to the total. The result is [`Cause::NeverRead`] if no read
/// completed.
pub fn bank(operations: &[Operation<Bank>], rules: &BankRules) -> Decision {
    let mut decision = Decision::undecided(Cause::NeverRead);
    for (_, at) in Responses::of(operations).0 {
        let Bank::Read(balances) = &operations[at].action else { continue };
        if let Some(anomaly) = anomaly(balances, rules) {
            return Decision::first(at, anomaly);
        }
        decision = Decision::Holds;
    }
    decision
}

fn anomaly(balances: &[(u32, Option<i64>)], rules: &BankRules) -> Option<Anomaly> {
    let exists = |account| rules.accounts.as_ref().is_none_or(|known| known.contains(account));
    if let Some((account, _)) = balances.iter().find(|(account, _)| !exists(account)) {
        return Some(Anomaly::UnknownAccount { account: *account });
    }
    if let Some((account, _)) = balances.iter().find(|(_, balance)| balance.is_none()) {
        return Some(Anomaly::NoBalance { account: *account });
    }
    let mut balances =
        balances.iter().filter_map(|(account, balance)| Some((*account, (*balance)?)));
    let found: i128 = balances.clone().map(|(_, balance)| i128::from(balance)).sum();
    if found != rules.total.into() {
        return Some(Anomaly::WrongTotal { found, expected: rules.total });
    }
    let (account, balance) =
        balances.find(|(_, balance)| *balance < 0 && !rules.allows_negative)?;
    Some(Anomaly::NegativeBalance { account, balance })
}
