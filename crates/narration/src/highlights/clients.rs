//! Highlights for the requests of clients and their responses.

use std::ops::Range;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_judge::operation::{Action, Update};
use splitbrain_judge::session::Access;
use splitbrain_presentation::clients::history::ClientAct;
use splitbrain_presentation::events::lanes::{
    At, ClientOperation, Clients, OperationEnd, value_word,
};
use splitbrain_presentation::player::Player;
use splitbrain_presentation::remark::{Remark, RemarkKind};
use splitbrain_presentation::request_form::{self, Requester};
use splitbrain_presentation::script;
use splitbrain_presentation::text::words::{ms, name};
use splitbrain_sim::protocol::NodeId;

use crate::highlights::{Highlight, Highlights, Rank};

/// The request that a node takes in an event, as a sentence without its full stop.
pub fn request_sentence(player: &dyn Player, node: NodeId, event: u32) -> Option<LocalizedText> {
    if let Some(request) = player.ring().told_request(event) {
        return Some(request.sentence);
    }
    let word = player.clients().request_word(event)?;
    let text = |lang| script::words::told(player, node, word, lang);
    Some(LocalizedText::new(text(Lang::En), text(Lang::Zh)))
}

/// The highlight of a request; `None` if a remark or a client operation already covers it.
pub fn request(player: &dyn Player, node: NodeId, at: At, remarks: &[Remark]) -> Option<Highlight> {
    let cluster = player.cluster();
    let (form, _) = request_form::read(&cluster.requests, player.clients().request_word(at.event)?);
    let rank = match request_form::requester(cluster, node, &form) {
        Requester::Operator => Rank::Fault,
        Requester::Timer => Rank::Timeout,
        Requester::Client | Requester::Node => Rank::Request,
    };
    let covers =
        |remark: &Remark| matches!(remark.kind, RemarkKind::Campaign | RemarkKind::Timeout);
    if rank == Rank::Timeout && remarks.iter().any(covers) || has_operation(player, node, at.event)
    {
        return None;
    }
    let acts = player.clients().acts(at.event);
    let who = name(cluster, node);
    let is_refused = acts.iter().any(|act| matches!(act, ClientAct::Refused(_)));
    if is_refused && rank == Rank::Timeout {
        return None;
    }
    let detail = if is_refused {
        localized!("{who} is down, so nothing happens", "{who} 已崩溃，请求没有生效")
    } else {
        LocalizedText::default()
    };
    let highlight = Highlight::new(at, rank, request_sentence(player, node, at.event)?, detail);
    Some(Highlight { node: Some(node), is_benign: true, ..highlight })
}

/// Whether the client has an operation pending after the event. A request that it queues meanwhile
/// is narrated only when its operation begins.
fn has_operation(player: &dyn Player, client: NodeId, event: u32) -> bool {
    let operations = &player.clients().lanes().operations;
    let begun =
        &operations[..operations.partition_point(|operation| operation.asked.event <= event)];
    let last = begun.iter().rfind(|operation| operation.client == client);
    player.clients().kind() == Clients::Nodes
        && last.is_some_and(|operation| match operation.end {
            OperationEnd::Open => true,
            OperationEnd::Answered(at) | OperationEnd::Abandoned(at) | OperationEnd::Failed(at) => {
                at.event >= event
            }
        })
}

/// The operations that begin or complete in these events.
pub fn operations_in(player: &dyn Player, events: Range<u32>) -> Vec<ClientOperation> {
    let touches = |operation: &&ClientOperation| {
        events.contains(&operation.asked.event)
            || operation.answered().is_some_and(|at| events.contains(&at.event))
    };
    player.clients().lanes().operations.iter().filter(touches).copied().collect()
}

impl Highlights {
    pub(super) fn add_operations(
        &mut self,
        player: &dyn Player,
        operations: &[ClientOperation],
        at: At,
    ) {
        for operation in operations.iter().filter(|operation| operation.answered() == Some(at)) {
            let detail = self.wait(player, operation, at);
            let title = completion(player, operation.client, operation.access);
            let highlight = Highlight::new(at, Rank::Answer, title, detail);
            self.list.push(Highlight {
                node: Some(operation.client),
                is_benign: true,
                ..highlight
            });
        }
        for operation in operations.iter().filter(|operation| operation.asked == at) {
            let title = invocation(player, operation.client, operation.access);
            let highlight = Highlight::new(at, Rank::Request, title, LocalizedText::default());
            self.list.push(Highlight { node: Some(operation.client), ..highlight });
        }
    }

    /// Says how long an operation took, and which server replied. The server is named only once
    /// there has been a leader: otherwise the last reply is just one of a quorum.
    fn wait(&self, player: &dyn Player, operation: &ClientOperation, at: At) -> LocalizedText {
        let waited = ms(at.time.since(operation.asked.time));
        let server = || {
            let reply = player.message(player.event_messages(at.event).0?)?;
            Some(name(player.cluster(), reply.name.from))
        };
        let server = if self.had_leader { server() } else { None };
        match server {
            Some(server) => localized!(
                "The reply comes from {server}, after {waited} ms",
                "响应来自 {server}，用时 {waited} ms"
            ),
            None => localized!("It took {waited} ms", "用时 {waited} ms"),
        }
    }
}

/// The beginning of an operation, as a sentence without its full stop.
pub fn invocation(player: &dyn Player, client: NodeId, access: Access) -> LocalizedText {
    let who = name(player.cluster(), client);
    let key = player.clients().lanes().key_name(access.key);
    match access.action {
        Action::Read(_) => localized!("{who} starts a read of {key}", "{who} 请求读取 {key}"),
        Action::Write(value) => {
            let value = value_word(value);
            localized!("{who} writes {key} = {value}", "{who} 请求写入 {key} = {value}")
        }
        Action::Update(Update::Add(addend), _) => {
            localized!("{who} adds {addend} to {key}", "{who} 请求给 {key} 加 {addend}")
        }
        Action::Update(Update::Swap { from, to }, _) => localized!(
            "{who} tries to change {key} from {from} to {to}",
            "{who} 请求把 {key} 从 {from} 改为 {to}"
        ),
    }
}

/// The result of an operation, as a sentence without its full stop.
pub fn completion(
    player: &dyn Player,
    client: NodeId,
    Access { key, action }: Access,
) -> LocalizedText {
    let who = name(player.cluster(), client);
    let key = player.clients().lanes().key_name(key);
    let value = value_word(action.result());
    match action {
        Action::Read(_) => localized!("{who} reads {key} = {value}", "{who} 读到 {key} = {value}"),
        Action::Write(_) => {
            localized!("{who}’s write {key} = {value} succeeds", "{who} 成功写入 {key} = {value}")
        }
        Action::Update(..) => {
            localized!("{who}’s update returns {key} = {value}", "{who} 的更新返回 {key} = {value}")
        }
    }
}
