//! Sentences about a transaction, each written once for runs with one transaction and with several.

use crate::atomic_commit::shared::transaction::{Account, Id, Members, Transaction};

/// How a sentence writes its parts.
pub(crate) struct Terms {
    pub transaction: fn(Id) -> String,
    /// Whether a transaction needs its id, because the run may have others.
    pub has_id: bool,
    /// Lists participants as in a sentence. Without it, they are written as a set.
    pub listed: Option<fn(Members) -> String>,
    pub account: fn(Account) -> String,
    /// What a transaction does, with the separator that comes before that.
    pub work: fn(&Transaction) -> String,
}

impl Terms {
    /// Those of a run's text, which golden runs and programs have.
    pub(crate) const OF_TRACE: Terms = Terms {
        transaction: |id| id.to_string(),
        has_id: true,
        listed: None,
        account: |account| account.to_string(),
        work: |transaction| format!(" {}", transaction.word),
    };

    pub(crate) fn members(&self, members: Members) -> String {
        self.listed.map_or_else(|| members.to_string(), |listed| listed(members))
    }

    /// Fills in a template in which `@` stands for the transaction. Of `[with|without]`, the first
    /// part is for a run that needs ids. The second part is optional.
    pub(crate) fn fill(&self, template: &str, id: Id) -> String {
        let mut text = String::new();
        for (index, part) in template.split(['[', ']']).enumerate() {
            let (with, without) = part.split_once('|').unwrap_or((part, ""));
            text += if index % 2 == 0 || self.has_id { with } else { without };
        }
        text.replace('@', &(self.transaction)(id))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lone_transaction_loses_only_the_ids_in_brackets() {
        let id = Id { coordinator: 0, start: 1, number: 1 };
        let lone = Terms { has_id: false, ..Terms::OF_TRACE };
        let template = "aborts[ @], forgets [@|it] and names @";
        assert_eq!(Terms::OF_TRACE.fill(template, id), "aborts T1, forgets T1 and names T1");
        assert_eq!(lone.fill(template, id), "aborts, forgets it and names T1");
    }
}
