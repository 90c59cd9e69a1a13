//! Texts of compared sides.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::{text, words};
use splitbrain_presentation::comparison::side_row::price::Price;
use splitbrain_scenario::comparison::ScriptMapping;

words! {
    IN_CHARGE: "serving", "提供服务";
    WAITED: "waiting", "等待";
    WHAT: "consistency guarantees and cost", "一致性保证与开销";
    ROWS: "Rows", "逐行对比";
    PICTURES: "Pictures", "图示";
    PICTURES_WHY: "Show the cluster and timeline of each run", "显示每个运行的集群和时间线";
    ALONE: "Press Enter or double-click to open this run on its own", "按回车或双击可单独打开";
    TAKES: "Costs are measured in a fault-free run", "开销在无故障的运行中测得";
    NO_VERDICT: "No verdict yet", "暂无结论";
    WRITE: "write", "写";
    READ: "read", "读";
    SIDE_REMOVE: "Remove", "移除";
    BESIDE_SAME: "The same protocol. Turn one of its rules off to compare.",
        "同一协议。关闭它的一条规则再对比。";
    BESIDE_OTHER: "The same requests and faults, where they apply.",
        "使用相同的请求和故障（不适用的除外）。";
    BESIDE_HOW:
        "Run another protocol under the same requests and faults. Click a run to see its rules and state.",
        "在相同的请求和故障下运行另一个协议。点击某个运行可查看它的规则和状态。";
    BESIDE_FULL: "The comparison is full. Remove a run first.",
        "对比数量已达上限，请先移除一个运行。";
}

/// Lists the consistency guarantees that are `holding`, out of `all` that were checked.
pub fn promises(holding: &[&str], all: usize, lang: Lang) -> String {
    if holding.is_empty() {
        return text!(lang, "No guarantee holds", "没有一项保证成立");
    }
    let count = holding.len();
    let names = holding.join(StaticText::new(", ", "、").get(lang));
    text!(
        lang,
        "{count} of {all} guarantees hold: {names}",
        "{all} 项保证中有 {count} 项成立：{names}"
    )
}

/// Describes an operation's cost, as alternating pieces of text and numbers.
pub fn price(price: Price, lang: Lang) -> Vec<String> {
    let Price { messages, delays, .. } = price;
    let delay = if delays == Some(1) { " hop, " } else { " hops, " };
    let delay = StaticText::new(delay, " 跳，").get(lang);
    let message = if messages == 1 { " message" } else { " messages" };
    let message = StaticText::new(message, " 条消息").get(lang);
    let mut parts = vec![String::from(" ")];
    parts.extend(delays.into_iter().flat_map(|delays| [delays.to_string(), delay.to_string()]));
    parts.extend([messages.to_string(), message.to_string()]);
    parts
}

/// Describes each client's longest wait (given in µs), as alternating pieces of text and numbers.
pub fn longest(waited: &[(&str, u64)], lang: Lang) -> Vec<String> {
    let mut parts = Vec::new();
    for (index, (client, us)) in waited.iter().enumerate() {
        let before = match index {
            0 => text!(lang, "longest wait ", "最长等待 "),
            _ => text!(lang, ", ", "，"),
        };
        parts.extend([format!("{before}{client} "), ((us + 500) / 1_000).to_string()]);
    }
    parts.push(String::from(if lang == Lang::En { " ms" } else { " 毫秒" }));
    parts
}

/// Says how many of the common requests and faults a side can't take, if any.
pub fn skipped(mapping: &ScriptMapping, lang: Lang) -> Option<String> {
    let (requests, faults) = (mapping.requests_left_out.len(), mapping.faults_left_out.len());
    let plural = |count: usize| if count == 1 { "" } else { "s" };
    let (r, f) = (plural(requests), plural(faults));
    Some(match (requests, faults) {
        (0, 0) => return None,
        (_, 0) => text!(lang, "Skips {requests} request{r}", "跳过 {requests} 个请求"),
        (0, _) => text!(lang, "Skips {faults} fault{f}", "跳过 {faults} 个故障"),
        _ => text!(
            lang,
            "Skips {requests} request{r} and {faults} fault{f}",
            "跳过 {requests} 个请求和 {faults} 个故障"
        ),
    })
}
