//! Texts of Dynamo.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords, QUORUM_VALUES};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm};

use crate::dynamo::{Client, Copies, Data, ITEMS, NOTHING_FORGOTTEN, Note, Request, ServerId};
use crate::register_clients::key_name;
use crate::register_clients::view as clients;

pub const PROTOCOL: StaticText = names::DYNAMO;
pub const HOME: StaticText = StaticText::new("home server", "归属服务器");
pub const SPARE: StaticText = StaticText::new("spare server", "备用服务器");

const ITEMS_ZH: [&str; ITEMS.len()] = ["书", "笔", "杯子", "帽子"];

pub const PROPERTIES: [PropertyText; 2] = [
    PropertyText {
        property: NOTHING_FORGOTTEN,
        text: StaticText::new(
            "No lost updates — a write is replaced only by one that has read it",
            "无更新丢失 — 一次写入只会被读到过它的写入取代",
        ),
    },
    clients::PROGRESS_TEXT,
];

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("coordinator", "协调者"),
    StaticText::new("operation", "操作"),
    StaticText::new("replaces", "将取代"),
    StaticText::new("answer", "响应"),
    StaticText::new("responses", "已收到的响应"),
    StaticText::new("stored", "已保存"),
    StaticText::new("version", "版本"),
    StaticText::new("hint for", "代为暂存"),
    StaticText::new("read", "读取"),
    StaticText::new("write", "写入"),
    StaticText::new("add", "加入"),
    StaticText::new("remove", "移除"),
    StaticText::new("view the cart", "查看购物车"),
    StaticText::new("x=null", "x=空"),
    StaticText::new("concurrent with", "并发于"),
    StaticText::new("{} of {}", "{}/{}"),
    StaticText::new("timer get", "读取超时"),
    StaticText::new("timer put", "写入超时"),
    StaticText::new("timer handoff", "移交"),
    StaticText::new("timer retry", "重试"),
];

pub const CAVEATS: [StaticText; 5] = [
    StaticText::new(
        "All keys share one preference list, and only its first N servers coordinate requests.",
        "所有键共用一个偏好列表，只有其中前 N 台服务器协调请求。",
    ),
    StaticText::new(
        "There is no anti-entropy with Merkle trees, so a replica of a key that is never read may stay stale.",
        "没有基于 Merkle 树的反熵，所以从不被读取的键，其副本可能一直是旧的。",
    ),
    StaticText::new(
        "Versions are dotted version vectors, as in Riak, so concurrent writes through one coordinator are siblings too. They are never truncated. Dynamo drops a clock’s oldest entry at about ten, which can create false siblings. A server that loses its disk may reuse a counter, which can lose a write. A client that loses its disk gets a new identity.",
        "和 Riak 一样，版本用 dotted version vector 表示，所以经同一协调者的并发写入也是并列版本。这里从不截断时钟；Dynamo 则在条目达到十个左右时丢弃最旧的一个，因而可能误判出并列版本。丢失磁盘的服务器可能重复使用计数值，导致写入丢失。丢失磁盘的客户端会获得新的身份。",
    ),
    StaticText::new(
        "A client reads before every write, and resolves a register’s siblings by taking the largest value. Consistency checks and exported histories cover the registers but not the cart.",
        "客户端每次写入前都先读取；寄存器有并列版本时取最大值。一致性检查和导出的历史只涵盖寄存器，不含购物车。",
    ),
    NODES_ONLY_STOP,
];

const ON: (&str, StaticText) = ("on", StaticText::new("on", "开启"));

const CONFLICT: ParamWords = (
    StaticText::new("Keep siblings", "保留并列版本"),
    StaticText::new(
        "Concurrent writes are all kept for the client to merge",
        "并发的写入全部保留，交给客户端合并",
    ),
    &[
        ("siblings", StaticText::new("keeps all concurrent versions", "保留所有并发的版本")),
        ("last", StaticText::new("off: last write wins", "关闭：最后写入胜出")),
    ],
);

const SLOPPY: ParamWords = (
    StaticText::new("Sloppy quorum", "宽松法定人数"),
    StaticText::new(
        "A spare server counts in place of an unresponsive replica",
        "备用服务器可以顶替没有响应的副本",
    ),
    &[ON, ("off", StaticText::new("off: strict quorum", "关闭：严格法定人数"))],
);

const HANDOFF: ParamWords = (
    StaticText::new("Hinted handoff", "提示移交"),
    StaticText::new(
        "A spare server delivers the writes it holds once their replica is back",
        "副本恢复后，备用服务器把暂存的写入交还给它",
    ),
    &[ON, ("off", StaticText::new("off: writes stay on the spare", "关闭：写入留在备用服务器上"))],
);

const REPAIR: ParamWords = (
    StaticText::new("Read repair", "读修复"),
    StaticText::new(
        "The coordinator of a read updates replicas that returned stale versions",
        "读请求的协调者更新那些返回了旧版本的副本",
    ),
    &[ON, ("off", StaticText::new("off: reads change nothing", "关闭：读取不改变任何副本"))],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let text = StaticText::new;
    Some(match key {
        "clients" => (
            text("Clients", "客户端数"),
            text("Nodes that send reads and writes", "发出读写请求的节点"),
            &[],
        ),
        "n" => (
            text("Replicas (N)", "副本数（N）"),
            text(
                "The home servers, which normally store every key",
                "归属服务器，正常情况下保存每个键",
            ),
            &[],
        ),
        "spare" => (
            text("Spare servers", "备用服务器数"),
            text("They stand in for unresponsive replicas", "用于顶替没有响应的副本"),
            &[],
        ),
        "r" => (
            text("Read quorum (R)", "读法定人数（R）"),
            text("How many servers must respond to a read", "一次读取需要多少台服务器响应"),
            QUORUM_VALUES,
        ),
        "w" => (
            text("Write quorum (W)", "写法定人数（W）"),
            text("How many servers must persist a write", "一次写入需要多少台服务器落盘"),
            QUORUM_VALUES,
        ),
        "conflict" => CONFLICT,
        "sloppy" => SLOPPY,
        "handoff" => HANDOFF,
        "repair" => REPAIR,
        _ => return None,
    })
}

/// The forms for the cart, then those for registers.
pub fn forms() -> Vec<RequestForm> {
    let items = ITEMS.into_iter().zip(ITEMS_ZH);
    let items = items.map(|(en, zh)| (en.to_string(), LocalizedText::new(en, zh))).collect();
    let item =
        RequestField { name: StaticText::new("Item", "商品"), entry: Entry::Choice(items) };
    let add = RequestForm {
        sentence: StaticText::new("to {verb} the {0}", "{verb}{0}"),
        verb: StaticText::new("add", "加入"),
        text: "add{0}",
        fields: vec![item],
        hint: StaticText::default(),
        offers: vec!["addbook", "addpen", "addcup", "addhat"],
    };
    let remove = RequestForm {
        verb: StaticText::new("remove", "移除"),
        text: "remove{0}",
        offers: vec!["removebook", "removepen"],
        ..add.clone()
    };
    let look = RequestForm {
        sentence: StaticText::new("to {verb}", "{verb}"),
        verb: StaticText::new("view the cart", "查看购物车"),
        text: "look",
        fields: Vec::new(),
        hint: StaticText::default(),
        offers: vec!["look"],
    };
    [add, remove, look].into_iter().chain(clients::forms()).collect()
}

pub fn data_zh(data: Data) -> String {
    match data {
        Data::Register(key, None) => format!("{}=空", key_name(key)),
        _ => data.text(ITEMS_ZH),
    }
}

/// What a client does, or what it was told last.
pub fn doing(client: &Client) -> Option<LocalizedText> {
    let with = |en: &str, zh: &str, item: u8| {
        let item = usize::from(item);
        LocalizedText::new(format!("{en} the {}", ITEMS[item]), format!("{zh}{}", ITEMS_ZH[item]))
    };
    Some(match (client.requests.first(), client.knows) {
        (Some(Request::Add(item)), _) => with("adds", "加入", *item),
        (Some(Request::Remove(item)), _) => with("removes", "移除", *item),
        (Some(Request::Look), _) => LocalizedText::new("views the cart", "查看购物车"),
        (None, Some(cart @ Data::Cart(_))) => {
            LocalizedText::new(format!("sees {cart}"), format!("看到 {}", data_zh(cart)))
        }
        _ => clients::doing(&client.session)?,
    })
}

/// What a server holds, and for whom if not for itself.
pub fn copies(copies: &Copies, me: ServerId) -> LocalizedText {
    let texts = copies.iter().map(|((home, _), siblings)| {
        let zh = siblings.text(data_zh);
        match *home == me {
            true => (siblings.to_string(), zh),
            false => (format!("{siblings} for {home}"), format!("代 {home}：{zh}")),
        }
    });
    let (en, zh): (Vec<String>, Vec<String>) = texts.unzip();
    LocalizedText::new(en.join(", "), zh.join("，"))
}

pub fn note_zh(note: &Note) -> String {
    match note {
        Note::Keeps(siblings) => format!("保存 {}", siblings.text(data_zh)),
        Note::KeepsFor(home, siblings) => format!("替 {home} 暂存 {}", siblings.text(data_zh)),
        Note::AsksSpare { spare, home } => format!("改用 {spare} 顶替 {home}"),
        Note::Repairs(home) => format!("对 {home} 进行读修复"),
        Note::HasHandedOff(home) => format!("完成向 {home} 的提示移交"),
        Note::Merges(siblings) => format!("合并 {}", siblings.text(data_zh)),
        Note::Finds(data) => format!("读到 {}", data_zh(*data)),
        Note::HasWritten(data) => format!("已写入 {}", data_zh(*data)),
    }
}
