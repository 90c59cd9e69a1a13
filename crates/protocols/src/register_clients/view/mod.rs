//! Clients of registers on the page: forms for their requests, and the texts that all protocols
//! with such clients share.

pub(crate) mod shown;

use splitbrain_base::lang::StaticText;
use splitbrain_base::localized;
use splitbrain_judge::clients::{Broken, IllegalResponse};
use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_judge::session::{Access, Session};
use splitbrain_judge::untimed::Contradiction;
use splitbrain_presentation::events::lanes::Holding;
use splitbrain_presentation::player::{ClusterNode, Hue, LocalizedText, PropertyText};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};
use splitbrain_sim::protocol::{Goal, NodeId};

pub use crate::facts::register_clients::PROPERTIES;
pub use crate::facts::register_clients::caveats::{DISKS_AND_LEASES, LIMITS_OF_JUDGING};
pub use crate::facts::register_clients::properties::PROGRESS as PROGRESS_TEXT;
use crate::register_clients::roles::{Role, Roles};
use crate::register_clients::{broken_answer_of, key_name, value_text};

/// The safety properties of clients, then the protocol's `own`, then the liveness goal.
pub(crate) fn properties_with(own: &[PropertyText]) -> Vec<PropertyText> {
    let [safety @ .., goal] = PROPERTIES;
    [&safety, own, &[goal]].concat()
}

pub const WRITE: StaticText = StaticText::new("write", "写");
pub const READ: StaticText = StaticText::new("read", "读");
pub const WRITTEN: RequestField =
    RequestField { name: StaticText::new("Value to write", "写入的值"), entry: Entry::Number };
pub(crate) const NEW_VALUE: StaticText = StaticText::new(
    "Use a value that hasn’t been written yet, so that each read identifies the write it saw.",
    "请使用还没写入过的值，这样才能看出每次读取读到的是哪次写入。",
);

/// One of the registers x, y and z.
pub fn key() -> RequestField {
    let keys = ["x", "y", "z"].map(|key| (key.to_string(), LocalizedText::same(key)));
    RequestField {
        name: StaticText::new("Register", "寄存器"),
        entry: Entry::Choice(keys.to_vec()),
    }
}

/// The forms for writing and reading a register.
pub fn forms() -> Vec<RequestForm> {
    vec![
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new("{verb} {0} = {1}", "{verb} {0} = {1}"),
            verb: WRITE,
            text: "w{0}{1}",
            fields: vec![key(), WRITTEN],
            hint: NEW_VALUE,
            offers: vec!["wx1", "wx2", "wx3", "wx4", "wx5", "wx6", "wx7", "wx8", "wx9"],
        },
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::new("{verb} {0}", "{verb} {0}"),
            verb: READ,
            text: "r{0}",
            fields: vec![key()],
            hint: StaticText::default(),
            offers: vec!["rx", "ry"],
        },
    ]
}

/// What a client does, or what it was told last.
pub(crate) fn doing(session: &Session) -> Option<LocalizedText> {
    let Some(Access { key, action }) = session.open else { return done(session.answered?) };
    let key = key_name(key);
    Some(match action {
        Action::Read(_) => localized!("reads {key}", "读 {key}"),
        Action::Write(value) => {
            let value = value_text(value);
            localized!("writes {key} = {value}", "写 {key} = {value}")
        }
        Action::Update(Update::Add(addend), _) => {
            localized!("adds {addend} to {key}", "给 {key} 加 {addend}")
        }
        Action::Update(Update::Swap { from, to }, _) => {
            localized!("writes {key} = {to} if it is {from}", "若 {key} 为 {from} 则写 {to}")
        }
    })
}

fn done(Access { key, action }: Access) -> Option<LocalizedText> {
    let key = key_name(key);
    let value = action.result();
    Some(match action.changes() {
        false => localized!("read {key} = {}", "读到 {key} = {}", value_word(value)),
        true => {
            let value = value_text(value);
            localized!("wrote {key} = {value}", "已写入 {key} = {value}")
        }
    })
}

/// How the goal stands where a server has to answer.
pub fn goal_text(goal: Goal) -> LocalizedText {
    let text = match goal {
        Goal::Idle => StaticText::new("no requests yet", "尚无请求"),
        Goal::Reached => StaticText::new("every operation has completed", "所有操作都已完成"),
        Goal::Possible => StaticText::new(
            "a request is pending, and a server that can serve it is reachable",
            "有请求尚未完成，但能连通可以处理它的服务器",
        ),
        Goal::Impossible => StaticText::new(
            "a request is blocked, because its client reaches no server that could serve it",
            "有请求被阻塞，因为连不上任何可以处理它的服务器",
        ),
    };
    text.into()
}

/// What a replica's lane shows of its copies. With several keys no colour stands for all of them.
pub fn held(copies: impl Iterator<Item = (u8, Value)>) -> Option<Holding> {
    let copies: Vec<(u8, Value)> = copies.collect();
    let text =
        copies.iter().map(|(key, value)| format!("{}={}", key_name(*key), value_text(*value)));
    let text = LocalizedText::same(text.collect::<Vec<_>>().join(" "));
    match copies[..] {
        [] => None,
        [(_, value)] => Some(Holding::of_value(text, value)),
        _ => Some(Holding::of_value(text, None)),
    }
}

pub(crate) fn nodes(roles: Roles, server: StaticText, monitor: StaticText) -> Vec<ClusterNode> {
    let node = |id: NodeId| match roles.of(id) {
        Role::Client => ClusterNode::client(id, roles.name(id)),
        Role::Server(_) => ClusterNode::new(id, roles.name(id), server, Hue::Blue),
        Role::Monitor => ClusterNode::new(id, roles.name(id), monitor, Hue::Orange),
    };
    (0..roles.count()).map(NodeId).map(node).collect()
}

/// Each server talks to the clients, to the other servers and to the monitor.
pub(crate) fn links(roles: Roles) -> Vec<(NodeId, NodeId)> {
    let mut links = Vec::new();
    for server in (roles.clients..roles.monitor().0).map(NodeId) {
        links.extend((0..roles.clients).map(|client| (NodeId(client), server)));
        links.extend((server.0 + 1..roles.count()).map(|other| (server, NodeId(other))));
    }
    links
}

/// A register's value in a sentence.
pub(crate) fn value_word(value: Value) -> LocalizedText {
    value.map_or_else(|| LocalizedText::new("null", "空"), LocalizedText::same)
}

/// What is wrong with an answer. Clients are called C1, C2 and so on.
pub fn finding(broken: IllegalResponse) -> LocalizedText {
    finding_of(&format!("C{}", broken.client + 1), broken)
}

/// The same with the client's own name.
pub(crate) fn finding_of(client: &str, broken: IllegalResponse) -> LocalizedText {
    let IllegalResponse { access, why, .. } = broken;
    let key = key_name(access.key);
    let value = value_word(access.action.result()).zh;
    let told = match access.action.changes() {
        false => format!("{client} 读到 {key} = {value}"),
        true => format!("{client} 写入 {key} = {value}"),
    };
    let zh = match why {
        Broken::Replaced => format!("过期读：{told}，而该值在读取开始前已被覆盖"),
        Broken::NoOrder(Contradiction::NeverWritten) => {
            format!("不满足线性一致性：{told}，而该值从未被写入")
        }
        Broken::NoOrder(Contradiction::NoWay) => {
            format!("不满足线性一致性：{told}，任何符合实时先后的操作顺序都得不到这个结果")
        }
        Broken::NoOrder(Contradiction::BothBefore(other)) => {
            let other = value_word(other).zh;
            format!("不满足线性一致性：{told}，而此前 {key} = {other} 已经取代了它")
        }
    };
    LocalizedText { en: broken_answer_of(client, broken), zh }
}
