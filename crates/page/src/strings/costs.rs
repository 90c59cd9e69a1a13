//! Texts of the costs panel.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::costs::Writes;

pub const COSTS: StaticText = StaticText::new("Costs so far", "至此的开销");
pub const MESSAGES: StaticText = StaticText::new("messages", "消息");
pub const WRITES: StaticText = StaticText::new("log writes", "日志写入");
pub const LOCKED: StaticText = StaticText::new("locks held", "持锁时间");
pub const TO_ANSWER: StaticText = StaticText::new("to the answer", "到答复");
pub const TO_END: StaticText = StaticText::new("to its end", "到结束");

pub fn writes_of(role: &str, lang: Lang) -> String {
    match lang {
        Lang::En => format!("log, {role}"),
        Lang::Zh => format!("日志，{role}"),
    }
}

pub fn forced_and_lazy(writes: Writes, lang: Lang) -> String {
    let Writes { forced, lazy } = writes;
    match lang {
        Lang::En => format!("{forced} forced · {lazy} lazy"),
        Lang::Zh => format!("强制刷盘 {forced} · 异步写 {lazy}"),
    }
}

/// The delays on the way to an outcome: messages and forced writes that had to wait for each other.
pub fn delays(messages: u32, writes: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{messages} messages + {writes} writes"),
        Lang::Zh => format!("{messages} 条消息 + {writes} 次写入"),
    }
}

pub fn sent(messages: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{messages} messages"),
        Lang::Zh => format!("{messages} 条消息"),
    }
}

pub fn in_short(messages: u32, forced: u32, lazy: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{messages} messages · {forced} forced, {lazy} lazy writes"),
        Lang::Zh => format!("{messages} 条消息 · 强制刷盘 {forced}，异步写 {lazy}"),
    }
}
