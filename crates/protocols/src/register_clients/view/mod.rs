//! Clients of registers on the page: forms for their requests, and the texts that all protocols
//! with such clients share.

#![expect(clippy::disallowed_types, reason = "positions in a picture are no part of a run")]

use splitbrain_base::lang::StaticText;
use splitbrain_judge::clients::{Broken, IllegalResponse};
use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_judge::session::{Access, Session};
use splitbrain_judge::untimed::Contradiction;
use splitbrain_presentation::lanes::Holding;
use splitbrain_presentation::player::{Caption, ClusterNode, Hue, LocalizedText, PropertyText};
use splitbrain_presentation::protocol_view::along;
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm};
use splitbrain_sim::protocol::{Goal, NodeId};

use crate::register_clients::log::{self, latest};
use crate::register_clients::roles::{Role, Roles};
use crate::register_clients::{
    FRESH, LINEARIZABLE, PROGRESS, broken_answer_of, key_name, value_text,
};

pub const CLIENT: StaticText = StaticText::new("client", "客户端");

/// The caveat of protocols in which one node watches the servers and gives them leases.
pub const DISKS_AND_LEASES: StaticText = StaticText::new(
    "A server that returns with an empty disk before it is missed does not know what it has lost, and may answer wrongly. Where a round trip takes longer than a lease, no read is answered.",
    "如果服务器在被发现故障之前就带着空磁盘回来，它不知道自己丢了数据，可能给出错误的答复。如果一次往返比租约还长，读取就得不到答复。",
);

/// The caveat of every protocol whose clients are judged by the values that they write.
pub const LIMITS_OF_JUDGING: StaticText = StaticText::new(
    "Once a value is written twice or changed, a register is judged as long as at most 10,000 orders are possible. “Fresh” is about registers that are only read and written.",
    "同一个值被写入两次或被修改之后，只有可能的顺序不超过 10000 种时才继续评判该寄存器。“新鲜”只针对仅有读和写的寄存器。",
);

pub const PROPERTIES: [PropertyText; 3] = [
    PropertyText {
        property: LINEARIZABLE,
        text: StaticText::new(
            "Linearizable — as if there were one copy",
            "线性一致（Linearizable） — 如同只有一个副本",
        ),
    },
    PropertyText {
        property: FRESH,
        text: StaticText::new(
            "Fresh — a read finds the last finished write, or a newer one",
            "新鲜 — 读到最近完成的写入或更新的值",
        ),
    },
    PROGRESS_TEXT,
];

/// The safety properties of clients, then the protocol's `own`, then the liveness goal.
pub(crate) fn properties_with(own: &[PropertyText]) -> Vec<PropertyText> {
    let [safety @ .., goal] = PROPERTIES;
    [&safety, own, &[goal]].concat()
}

pub const PROGRESS_TEXT: PropertyText = PropertyText {
    property: PROGRESS,
    text: StaticText::new("Progress — every operation ends", "活性 — 每个操作都会结束"),
};

pub const WRITE: StaticText = StaticText::new("write", "写");
pub const READ: StaticText = StaticText::new("read", "读");
pub const WRITTEN: RequestField =
    RequestField { name: StaticText::new("Value to write", "写入的值"), entry: Entry::Number };
pub const NEW_VALUE: StaticText = StaticText::new(
    "Write a value that nobody has written, so that it is clear which write a read finds.",
    "请写入没有人写过的值，这样才能看出读到的是哪次写入。",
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
            sentence: StaticText::new("to {verb} {0} = {1}", "{verb} {0} = {1}"),
            verb: WRITE,
            text: "w{0}{1}",
            fields: vec![key(), WRITTEN],
            hint: NEW_VALUE,
            offers: vec!["wx1", "wx2", "wx3", "wx4", "wx5", "wx6", "wx7", "wx8", "wx9"],
        },
        RequestForm {
            sentence: StaticText::new("to {verb} {0}", "{verb} {0}"),
            verb: READ,
            text: "r{0}",
            fields: vec![key()],
            hint: StaticText::default(),
            offers: vec!["rx", "ry"],
        },
    ]
}

/// What a client does, or what it was told last.
pub fn doing(session: &Session) -> Option<LocalizedText> {
    let Some(Access { key, action }) = session.open else { return done(session.answered?) };
    let key = key_name(key);
    Some(match action {
        Action::Read(_) => LocalizedText::new(format!("reads {key}"), format!("读 {key}")),
        Action::Write(value) => {
            let value = value_text(value);
            LocalizedText::new(format!("writes {key} = {value}"), format!("写 {key} = {value}"))
        }
        Action::Update(Update::Add(addend), _) => {
            LocalizedText::new(format!("adds {addend} to {key}"), format!("给 {key} 加 {addend}"))
        }
        Action::Update(Update::Swap { from, to }, _) => LocalizedText::new(
            format!("writes {key} = {to} if it is {from}"),
            format!("若 {key} 为 {from} 则写 {to}"),
        ),
    })
}

fn done(Access { key, action }: Access) -> Option<LocalizedText> {
    let key = key_name(key);
    let value = action.result();
    Some(match action.changes() {
        false => LocalizedText::new(
            format!("found {key} = {}", value_text(value)),
            format!("读到 {key} = {}", value_zh(value)),
        ),
        true => {
            let value = value_text(value);
            LocalizedText::new(format!("wrote {key} = {value}"), format!("写了 {key} = {value}"))
        }
    })
}

/// How the goal stands where a server has to answer.
pub fn goal_text(goal: Goal) -> LocalizedText {
    let (en, zh) = match goal {
        Goal::Idle => ("nobody has asked yet", "尚无请求"),
        Goal::Reached => ("every operation has ended", "所有操作都已结束"),
        Goal::Possible => (
            "a client waits, and reaches a server that can answer",
            "有客户端在等待，且能联系到可以答复的服务器",
        ),
        Goal::Impossible => (
            "a client waits, and reaches no server that could answer",
            "有客户端在等待，联系不到可以答复的服务器",
        ),
    };
    LocalizedText::new(en, zh)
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

/// What stands below a server: the values that its log gives.
pub fn log_chip(writes: &[log::Entry]) -> Option<Caption> {
    let text = held(latest(writes).into_iter())?.text;
    Some(Caption { text, chip: true })
}

/// Clients on the left, servers in the middle, the monitor on the right.
pub(crate) fn nodes(roles: Roles, server: StaticText, monitor: StaticText) -> Vec<ClusterNode> {
    let node = |id: NodeId| {
        let (role, hue, place) = match roles.of(id) {
            Role::Client => (CLIENT, Hue::Green, (0.1, along(id.0, roles.clients))),
            Role::Server(index) => (server, Hue::Blue, server_place(index.0, roles.servers)),
            Role::Monitor => (monitor, Hue::Orange, OVERSEER_PLACE),
        };
        ClusterNode { id, name: roles.name(id), role, hue, place }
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

/// The place of a server among others. An arc keeps the links between them apart.
pub fn server_place(index: u16, count: u16) -> (f32, f32) {
    let y = along(index, count);
    let from_middle = 2.0 * y - 1.0;
    (0.64 - 0.16 * from_middle * from_middle, y)
}

/// The place of the node that says which servers take part.
pub const OVERSEER_PLACE: (f32, f32) = (0.93, 0.5);

pub fn value_zh(value: Value) -> String {
    value.map_or_else(|| String::from("空"), |value| value.to_string())
}

/// What is wrong with an answer. Clients are called C1, C2 and so on.
pub fn finding(broken: IllegalResponse) -> LocalizedText {
    finding_of(&format!("C{}", broken.client + 1), broken)
}

/// The same with the client's own name.
pub fn finding_of(client: &str, broken: IllegalResponse) -> LocalizedText {
    let IllegalResponse { access, why, .. } = broken;
    let key = key_name(access.key);
    let value = value_zh(access.action.result());
    let told = match access.action.changes() {
        false => format!("{client} 读到 {key} = {value}"),
        true => format!("{client} 写了 {key} = {value}"),
    };
    let zh = match why {
        Broken::Replaced => format!("{told}，而它在提问之前已被取代"),
        Broken::NoOrder(Contradiction::NeverWritten) => format!("{told}，而没有人写过它"),
        Broken::NoOrder(Contradiction::NoWay) => {
            format!("{told}。没有符合时间先后的操作顺序能得到这个结果")
        }
        Broken::NoOrder(Contradiction::BothBefore(other)) => {
            let other = value_zh(other);
            format!(
                "{told}。没有符合时间先后的顺序能解释：{key} = {other} 必须既在 {key} = {value} 之前，\
                 又在其后"
            )
        }
    };
    LocalizedText { en: broken_answer_of(client, broken), zh }
}
