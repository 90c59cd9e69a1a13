//! Texts of Dynamo.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::joined;
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};

use crate::dynamo::{Client, Copies, Data, ITEMS, Request, ServerId, Siblings};
use crate::register_clients::{key_name, view as clients};

pub use crate::facts::dynamo::STATE_LABELS;

pub const HOME: StaticText = StaticText::new("home server", "归属服务器");
pub const SPARE: StaticText = StaticText::new("spare server", "备用节点");

const ITEMS_ZH: [&str; ITEMS.len()] = ["书", "笔", "杯子", "帽子"];

/// The forms for the cart, then those for registers.
pub fn forms() -> Vec<RequestForm> {
    let items = ITEMS.into_iter().zip(ITEMS_ZH);
    let items = items.map(|(en, zh)| (en.to_string(), LocalizedText::new(en, zh))).collect();
    let item =
        RequestField { name: StaticText::new("Item", "商品"), entry: Entry::Choice(items) };
    let add = RequestForm {
        requester: Requester::Client,
        sentence: StaticText::new("{verb} the {0}", "{verb}{0}"),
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
        requester: Requester::Client,
        sentence: StaticText::new("{verb}", "{verb}"),
        verb: StaticText::new("view the cart", "查看购物车"),
        text: "look",
        fields: Vec::new(),
        hint: StaticText::default(),
        offers: vec!["look"],
    };
    [add, remove, look].into_iter().chain(clients::forms()).collect()
}

pub fn contents(data: Data) -> LocalizedText {
    let zh = match data {
        Data::Register(key, None) => format!("{}=空", key_name(key)),
        _ => data.text(ITEMS_ZH),
    };
    LocalizedText::new(data.to_string(), zh)
}

pub(super) fn versions(siblings: &Siblings) -> LocalizedText {
    LocalizedText::new(siblings.to_string(), siblings.text(|data| contents(data).zh))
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
            localized!("sees {}", "看到 {}", contents(cart))
        }
        _ => clients::doing(&client.session)?,
    })
}

/// What a server holds, and for whom if not for itself.
pub fn copies(copies: &Copies, me: ServerId) -> LocalizedText {
    let texts = copies.iter().map(|((home, _), siblings)| {
        if *home == me {
            versions(siblings)
        } else {
            localized!("{} for {home}", "代 {home}：{}", versions(siblings))
        }
    });
    joined(texts.collect(), StaticText::new(", ", "，"))
}
