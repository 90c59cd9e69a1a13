//! Texts of compared sides.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::side_row::price::Price;

use crate::strings::words;

words! {
    IN_CHARGE: "in charge", "负责答复";
    WAITED: "waited", "等待";
    WHAT: "what clients could rely on, and the price", "客户端可以依赖什么，代价多大";
    ROWS: "All in rows", "逐行对比";
    PICTURES: "Pictures", "图示";
    PICTURES_WHY: "Show each side with its nodes and its diagram", "显示每一侧的节点和时空图";
    ALONE: "Enter or a double click opens it alone", "按回车或双击可单独打开";
    TAKES: "Costs are measured in a run in peace", "代价在没有故障的运行中测得";
    NO_VERDICT: "No verdict so far", "暂无结论";
    WRITE: "write", "写";
    READ: "read", "读";
    ALL_HOLD: "all hold", "全部成立";
    RULES_AS_THEY_ARE: "All settings as they come", "全部为默认设置";
    SIDE_REMOVE: "Take away", "移除";
    BESIDE_SAME: "The same protocol: switch one of its rules off and compare.",
        "同一协议：关掉它的一条规则，然后对比。";
    BESIDE_OTHER: "The same requests and faults, as far as it knows them.",
        "同样的请求和故障，只要对它有意义。";
    BESIDE_HOW:
        "Same requests, same faults, another protocol. Click a side to see its rules and state.",
        "同样的请求，同样的故障，另一个协议。点击一侧可查看它的规则和状态。";
    BESIDE_FULL: "There is no room for more. Take one away first.", "没有更多位置。请先移除一侧。";
}

/// The promises that hold, of all that were looked at.
pub fn promises(holding: &[&str], all: usize, lang: Lang) -> String {
    match (holding, lang) {
        ([], Lang::En) => String::from("None of the promises holds"),
        ([], Lang::Zh) => String::from("没有一项保证成立"),
        (_, Lang::En) => {
            format!("{} of {all} promises hold: {}", holding.len(), holding.join(", "))
        }
        (_, Lang::Zh) => {
            format!("{all} 项保证中有 {} 项成立：{}", holding.len(), holding.join("、"))
        }
    }
}

/// A sentence about a price, in parts: those at odd places are numbers.
pub fn price(price: Price, lang: Lang) -> Vec<String> {
    let Price { messages, delays, .. } = price;
    let (delay, message) = match lang {
        Lang::En => (
            if delays == Some(1) { " delay, " } else { " delays, " },
            if messages == 1 { " message" } else { " messages" },
        ),
        Lang::Zh => (" 次传递，", " 条消息"),
    };
    let mut parts = vec![String::from(" ")];
    parts.extend(delays.into_iter().flat_map(|delays| [delays.to_string(), delay.to_string()]));
    parts.extend([messages.to_string(), message.to_string()]);
    parts
}

/// The longest time that each client waited, in µs, in parts like those of a price.
pub fn longest(waited: &[(&str, u64)], lang: Lang) -> Vec<String> {
    let mut parts = Vec::new();
    for (index, (client, us)) in waited.iter().enumerate() {
        let before = match (index, lang) {
            (0, Lang::En) => "longest wait ",
            (0, Lang::Zh) => "最长等待 ",
            (_, Lang::En) => ", ",
            (_, Lang::Zh) => "，",
        };
        parts.extend([format!("{before}{client} "), ((us + 500) / 1_000).to_string()]);
    }
    parts.push(String::from(if lang == Lang::En { " ms" } else { " 毫秒" }));
    parts
}
