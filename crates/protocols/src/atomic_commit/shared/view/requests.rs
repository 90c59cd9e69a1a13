//! What clients ask for: transfers between accounts, and reads.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::atomic_commit::shared::Roles;
use crate::atomic_commit::shared::transaction::Account;
use crate::atomic_commit::shared::view::labels;

const FROM: StaticText = StaticText::new("From account", "转出账户");
const TO: StaticText = StaticText::new("To account", "转入账户");
const ACCOUNT: StaticText = StaticText::new("Account", "账户");
const AMOUNT: StaticText = StaticText::new("Amount", "金额");
const FUNDS: StaticText = StaticText::new(
    "Checking is on R1, and Savings on R2. Every account starts with $100. A participant with insufficient funds votes no.",
    "活期账户在 R1 上，储蓄账户在 R2 上。每个账户的初始余额为 100 元。余额不足的参与者会投反对票。",
);

/// The forms for which the bank has enough accounts.
pub fn forms(roles: Roles) -> Vec<RequestForm> {
    let account = |name| RequestField { name, entry: Entry::Choice(accounts(roles)) };
    let amount = || RequestField { name: AMOUNT, entry: Entry::Dollars };

    let mut forms = vec![
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new("{verb} ${2} from {0} to {1}", "从{0}向{1}{verb} {2} 元"),
            verb: StaticText::new("transfer", "转账"),
            text: "t{0}{1}{2}",
            fields: vec![account(FROM), account(TO), amount()],
            hint: FUNDS,
            offers: vec!["t1a2b30", "t2b1a30", "t1a2a150", "t1a1b30"],
        },
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new(
                "{verb} ${3} each to {1} and {2} from {0}",
                "从{0}{verb}{1}和{2}各 {3} 元",
            ),
            verb: StaticText::new("pay", "付给"),
            text: "t{0}{1}{2}{3}",
            fields: vec![account(FROM), account(TO), account(TO), amount()],
            hint: FUNDS,
            offers: vec!["t1a2b3a20", "t1a2a2b20"],
        },
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new("{verb} {0}", "{verb} {0}"),
            verb: StaticText::new("read", "读取"),
            text: "r{0}",
            fields: vec![account(ACCOUNT)],
            hint: StaticText::default(),
            offers: vec!["r1a"],
        },
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new("{verb} {0} and {1}", "{verb} {0} 和 {1}"),
            verb: StaticText::new("read both", "同时读取"),
            text: "r{0}{1}",
            fields: vec![account(ACCOUNT), account(ACCOUNT)],
            hint: StaticText::default(),
            offers: vec!["r1a2b", "r1a1b"],
        },
    ];
    // The first offer involves as many participants as a request can.
    if roles.participants > 2 {
        forms.swap(0, 1);
        forms[0].offers = vec!["t1a2b3a20", "t3a1a2b20"];
    }

    let fits = |text: &&str| {
        RequestText::new(text).is_some_and(|text| roles.parse_request(NodeId(0), text).is_ok())
    };
    forms.iter_mut().for_each(|form| form.offers.retain(fits));
    forms.retain(|form| !form.offers.is_empty());
    forms
}

/// Every account: how a request writes it, and its name.
fn accounts(roles: Roles) -> Vec<(String, LocalizedText)> {
    let at = |at| (0..roles.accounts).map(move |letter| Account { at, letter });
    let choice = |account: Account| (account.to_string(), labels::account(account));
    (0..roles.participants).flat_map(at).map(choice).collect()
}

#[cfg(test)]
mod tests {
    use splitbrain_presentation::request_form::read;

    use super::*;
    use crate::atomic_commit::shared::bank::OPENING_BALANCE;

    #[test]
    fn offers_are_read_by_their_own_form() {
        let forms = forms(Roles { coordinators: 1, participants: 3, accounts: 2 });
        assert_eq!(forms.len(), 4);
        for form in &forms {
            for offer in &form.offers {
                let (found, entries) = read(&forms, RequestText::new(offer).expect("a word"));
                assert_eq!((found.text, entries.len()), (form.text, form.fields.len()), "{offer}");
            }
        }
        assert!(FUNDS.en.contains(&format!(" ${OPENING_BALANCE}.")));
        assert!(FUNDS.zh.contains(&format!(" {OPENING_BALANCE} 元")));
    }
}
