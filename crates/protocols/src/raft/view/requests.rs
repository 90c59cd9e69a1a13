//! What servers are asked for, as sentences.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};

use crate::raft::{Raft, ReplicatedLog};
use crate::replicated_log::view as shared;

/// Requests at servers are for stories: they are offered to nobody, as clients do not understand
/// them.
pub fn forms(raft: &Raft) -> Vec<RequestForm> {
    let servers = raft.server_ids().map(|id| ((id.0 + 1).to_string(), LocalizedText::same(id)));
    let server = RequestField {
        name: StaticText::new("Server", "服务器"),
        entry: Entry::Choice(servers.collect()),
    };
    let form = |sentence, verb, text| RequestForm {
        requester: Requester::Operator,
        sentence,
        verb,
        text,
        fields: vec![server.clone()],
        hint: StaticText::default(),
        offers: Vec::new(),
    };

    let lead = form(
        StaticText::new(
            "an operator tells {node} to {verb} to {0}",
            "运维人员让 {node} {verb}给 {0}",
        ),
        StaticText::new("transfer leadership", "把领导权转移"),
        "leads{0}",
    );
    let add = form(
        StaticText::new("an operator tells {node} to {verb} {0}", "运维人员让 {node} {verb} {0}"),
        StaticText::new("add", "加入"),
        "adds{0}",
    );
    let remove = form(
        StaticText::new("an operator tells {node} to {verb} {0}", "运维人员让 {node} {verb} {0}"),
        StaticText::new("remove", "移除"),
        "removes{0}",
    );
    let learn = form(
        StaticText::new(
            "an operator tells {node} to {verb} {0} as a learner",
            "运维人员让 {node} {verb}学习者 {0}",
        ),
        StaticText::new("add", "加入"),
        "learns{0}",
    );
    let set = RequestForm {
        fields: vec![RequestField {
            name: StaticText::new("Server numbers", "服务器编号"),
            entry: Entry::Number,
        }],
        ..form(
            StaticText::new(
                "an operator tells {node} to {verb} {0}",
                "运维人员让 {node} {verb} {0}",
            ),
            StaticText::new("set the voters to servers", "把投票成员改为服务器"),
            "set{0}",
        )
    };

    let mut forms = shared::forms();
    for form in forms.iter_mut().filter(|form| form.text == shared::TIME_OUT) {
        form.sentence = StaticText::new("{node}’s election timeout fires", "{node} 选举超时");
    }
    forms.into_iter().chain([lead, add, remove, learn, set]).collect()
}
