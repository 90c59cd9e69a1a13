//! A budget of faults in words, for challenges and the model checker.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::text;
use splitbrain_sim::world::action::{FaultBudget, UNBOUNDED};

/// What each key of a budget counts, in the singular.
const UNITS: [(&str, StaticText); 16] = [
    ("lose", StaticText::new("message lost", "条消息丢失")),
    ("duplicate", StaticText::new("message duplicated", "条消息重复")),
    ("crash", StaticText::new("crash", "次崩溃")),
    ("torn", StaticText::new("crash mid-write", "次写入途中崩溃")),
    ("restart", StaticText::new("restart", "次重启")),
    ("disk", StaticText::new("disk wiped", "次磁盘数据丢失")),
    ("pause", StaticText::new("pause", "次暂停")),
    ("cut", StaticText::new("link cut", "条链路切断")),
    ("partition", StaticText::new("partition", "次网络分区")),
    ("heal", StaticText::new("heal", "次恢复")),
    ("timer", StaticText::new("timeout", "次超时")),
    ("until", StaticText::new("ms", "毫秒")),
    ("twin", StaticText::new("twin", "个孪生节点")),
    ("lie", StaticText::new("lie", "个谎言")),
    ("rot", StaticText::new("case of bit rot", "处位衰减")),
    ("byzantine", StaticText::new("node turning Byzantine", "个拜占庭节点")),
];

/// What a key counts, in the singular or the plural: `message lost`, `messages lost`.
pub fn counted(count: u32, key: &str, lang: Lang) -> String {
    let word = UNITS.iter().find(|(known, _)| *known == key).map_or("", |(_, unit)| unit.get(lang));
    if lang == Lang::Zh || count == 1 {
        return word.to_string();
    }
    let (noun, rest) = word.split_at(word.find(' ').unwrap_or(word.len()));
    let ending = if noun.ends_with("sh") { "es" } else { "s" };
    format!("{noun}{ending}{rest}")
}

/// A challenge's budget, as a phrase that follows the name of the property to violate.
pub fn of_challenge(budget: FaultBudget, lang: Lang) -> String {
    let counts = [
        ("lose", budget.drops),
        ("duplicate", budget.duplicates),
        ("crash", budget.crashes),
        ("torn", budget.torn_writes),
        ("restart", budget.restarts),
        ("disk", budget.lost_disks),
        ("pause", budget.pauses),
        ("cut", budget.cuts),
    ];
    let limited = counts.into_iter().filter(|(_, count)| (1..UNBOUNDED).contains(count));
    let allowed = limited.map(|(key, count)| format!("{count} {}", counted(count, key, lang)));
    let allowed = Vec::from_iter(allowed).join(StaticText::new(", ", "、").get(lang));

    if allowed.is_empty() {
        return text!(lang, "using only delays.", "只能使用延迟。");
    }
    text!(lang, "using delays and at most {allowed}.", "可使用延迟，以及至多 {allowed}。")
}
