//! What servers are asked for, as sentences.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm};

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
        sentence,
        verb,
        text,
        fields: vec![server.clone()],
        hint: StaticText::default(),
        offers: Vec::new(),
    };
    let lead = form(
        StaticText::new("to {verb} to {0}", "{verb}给 {0}"),
        StaticText::new("hand over", "移交领导权"),
        "leads{0}",
    );
    let add = form(
        StaticText::new("to {verb} {0}", "{verb} {0}"),
        StaticText::new("add", "加入"),
        "adds{0}",
    );
    let remove = form(
        StaticText::new("to {verb} {0}", "{verb} {0}"),
        StaticText::new("remove", "移除"),
        "removes{0}",
    );
    let learn = form(
        StaticText::new("to {verb} {0}", "{verb} {0} 学习"),
        StaticText::new("give the log, and no vote, to", "只让"),
        "learns{0}",
    );
    let set = RequestForm {
        fields: vec![RequestField {
            name: StaticText::new("Numbers of the servers", "服务器编号"),
            entry: Entry::Number,
        }],
        ..form(
            StaticText::new("to {verb} the servers {0}", "{verb}：服务器 {0}"),
            StaticText::new("make members of", "设为成员"),
            "set{0}",
        )
    };
    shared::forms().into_iter().chain([lead, add, remove, learn, set]).collect()
}
