//! The operations of a script's clients: on a register, as `transactions`, or in their own words.

use splitbrain_judge::operation::Outcome as Ending;
use splitbrain_judge::session::Session;
use splitbrain_judge::transactions::Access;
use splitbrain_presentation::clients::history::{Completion, Edn, Operation, Outcome};
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::script::run::RecordedTransaction;
use splitbrain_presentation::views::ClientView;
use splitbrain_script::program::Role;
use splitbrain_script::requests::{REFUSED, handlers};
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::NodeId;

use crate::own::history::Checker;
use crate::own::{OwnProtocol, State};

impl ClientView for OwnProtocol {
    fn clients(&self) -> Clients {
        let is_judged = self.program.script.roles.iter().any(Role::is_client);
        if is_judged { Clients::Nodes } else { Clients::Others }
    }

    fn sessions<'a>(&self, state: &'a State, is_writing: bool) -> Vec<&'a Session> {
        state.client.as_ref().map_or_default(|client| client.sessions(is_writing))
    }

    fn operation(&self, request: &Value) -> Operation {
        match self.program.script.appearance.transactions.get(request) {
            Some(plan) => Operation { f: "txn", value: steps(plan) },
            None => Operation { f: "request", value: Edn::text(request) },
        }
    }

    fn completion(&self, response: &Value) -> Completion {
        let (outcome, value) = match response {
            _ if self.refusal(response).is_some() => (Outcome::Fail, None),
            _ if !self.has_transactions() => (Outcome::Ok, Some(Edn::text(response))),
            Value::List(_) => (Outcome::Ok, Some(steps(response))),
            Value::Bool(false) => (Outcome::Fail, None),
            _ => (Outcome::Unknown, None),
        };
        Completion { outcome, value }
    }
}

impl OwnProtocol {
    pub(super) fn has_named_requests(&self) -> bool {
        self.program.script.roles.iter().any(|role| !handlers(role).is_empty())
    }

    /// The reason, if a response is that of a `refuse`.
    pub(super) fn refusal<'a>(&self, response: &'a Value) -> Option<&'a Value> {
        let reason = response.get(&Value::text(REFUSED))?;
        self.has_named_requests().then_some(reason)
    }

    pub(super) fn has_transactions(&self) -> bool {
        self.program.script.appearance.transactions.holds()
    }
}

/// The transactions that a script has recorded with `history`, with versions as their values.
pub(super) fn recorded(checker: &Checker) -> Vec<RecordedTransaction> {
    let step = |access: &Access| {
        let (f, key, version) = match *access {
            Access::Read { key, version } => ("r", key, version),
            Access::Write { key, version } => ("w", key, Some(version)),
            _ => return None,
        };
        let version = version.map_or(Edn::Nil, Edn::Whole);
        Some([Edn::Keyword(f), Edn::Text(checker.key_name(key)), version])
    };
    let all = checker.transactions().into_iter().map(|(client, accesses, ending)| {
        let outcome = match ending {
            Ending::Ok(_) => Outcome::Ok,
            Ending::Failed(_) => Outcome::Fail,
            Ending::Unknown => Outcome::Unknown,
        };
        let steps = accesses.iter().filter_map(step).collect();
        RecordedTransaction { client: NodeId(client.id), steps, outcome }
    });
    all.collect()
}

/// A transaction as Elle reads it: `[[:r "x" nil] [:append "x" 5]]`.
fn steps(list: &Value) -> Edn {
    let step = |step: &Value| {
        let [f, key, value] = [0, 1, 2].map(|place| step.item(place).map_or(Edn::Nil, edn));
        let known = ["r", "append"].into_iter().find(|name| f == Edn::text(name));
        Edn::Vector(vec![known.map_or(f, Edn::Keyword), key, value])
    };
    Edn::Vector((0..).map_while(|place| list.item(place)).map(step).collect())
}

fn edn(value: &Value) -> Edn {
    match value {
        Value::None => Edn::Nil,
        Value::Number(number) => Edn::Whole(*number),
        Value::List(items) => Edn::Vector(items.list.iter().map(edn).collect()),
        other => Edn::text(other),
    }
}
