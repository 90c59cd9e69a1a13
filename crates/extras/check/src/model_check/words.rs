//! Verdicts and their bounds in words.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText, grouped_by};
use splitbrain_base::{localized, text};
use splitbrain_sim::time::Time;

use crate::model_check::report::{
    Bounds, CheckReport, Expectation, Method, PropertyResult, Unchecked, Verdict,
};

/// The verdict in a word or two, in lower case.
pub fn verdict(result: &PropertyResult) -> StaticText {
    match (result.verdict, result.expectation) {
        (Verdict::Holds, Expectation::Sometimes) => StaticText::new("reached", "可以达到"),
        (Verdict::Violated, Expectation::Sometimes) => StaticText::new("never reached", "从未达到"),
        (Verdict::Holds, _) => StaticText::new("holds", "成立"),
        (Verdict::Violated, _) => StaticText::new("violated", "被违反"),
        (Verdict::NotChecked(_), _) => StaticText::new("not checked", "未检查"),
    }
}

/// The evidence for a verdict, or the reason why there is none. In lower case, without a full stop.
pub fn evidence(result: &PropertyResult, lang: Lang) -> String {
    let steps = result.run.as_ref().map(|run| run.steps.len());
    let loops = result.run.as_ref().is_some_and(|run| run.loop_start.is_some());
    let noun = |count: u64, noun: &str| format!("{noun}{}", if count == 1 { "" } else { "s" });
    let evidence = match (result.verdict, steps) {
        (Verdict::NotChecked(why), _) => return reason(why).get(lang).to_string(),
        (_, Some(_)) if result.method == Method::RandomRuns => {
            LocalizedText::new("in a random run with running clocks", "出现在时钟走动的随机运行中")
        }
        (_, Some(_)) if loops => {
            LocalizedText::new("a fair run loops without reaching it", "一条公平的运行陷入循环")
        }
        (_, Some(steps)) if result.expectation == Expectation::Eventually => LocalizedText::new(
            format!("a run gets stuck after {steps} {}", noun(steps as u64, "step")),
            format!("一条运行在 {steps} 步后卡住"),
        ),
        (_, Some(0)) => LocalizedText::new("in the initial state", "出现在初始状态"),
        (_, Some(steps)) => LocalizedText::new(
            format!("after {steps} {}", noun(steps as u64, "step")),
            format!("出现在第 {steps} 步"),
        ),
        (_, None) => localized!("checked {}", "已检查 {}", searched(result)),
    };
    evidence.get(lang).to_string()
}

/// The number of states behind a verdict, and the method that has searched them.
pub(crate) fn searched(result: &PropertyResult) -> LocalizedText {
    let states = grouped_by(result.states, ',');
    let noun = if result.states == 1 { "state" } else { "states" };
    let method = match result.method {
        Method::Untimed => StaticText::new(", with any timing", "（不计时长）"),
        Method::Zones => StaticText::new(" that the timing allows", "（计入时长）"),
        Method::Fairness => StaticText::new(", in every fair run", "（所有公平的运行）"),
        Method::RandomRuns => StaticText::default(),
    };
    localized!("{states} {noun}{}", "{states} 个状态{}", method)
}

/// Why a property is not checked, in lower case.
pub fn reason(why: Unchecked) -> StaticText {
    match why {
        Unchecked::Unfinished => StaticText::new("the search has not finished", "搜索尚未结束"),
        Unchecked::NotSelected => StaticText::new("not selected", "未选择"),
        Unchecked::BriefSearch => StaticText::new(
            "a brief search left it open; select it for a full one",
            "简短的搜索未能判定；单独选择它可进行完整搜索",
        ),
        Unchecked::StoppedAtViolation => {
            StaticText::new("the search stopped at another violation", "搜索在另一个反例处停止")
        }
        Unchecked::StateLimit => {
            StaticText::new("the search reached its limit of states", "搜索达到状态数上限")
        }
        Unchecked::MemoryLimit => {
            StaticText::new("the search reached its limit of memory", "搜索达到内存上限")
        }
        Unchecked::TimeLimit => {
            StaticText::new("the search reached its limit of time", "搜索达到时间上限")
        }
        Unchecked::Sampled => StaticText::new("random walks prove nothing", "随机游走不能作为证明"),
        Unchecked::NoSearch => StaticText::new("there is no \"search\" line", "脚本没有“search”行"),
        Unchecked::NoRequests => StaticText::new(
            "nothing happens: no request is ever made",
            "什么都没有发生：从未发出任何请求",
        ),
        Unchecked::ReadsClock => StaticText::new(
            "it may depend on the time, and the search does not advance clocks",
            "它可能依赖时钟读数，而搜索中时钟不会走动",
        ),
        Unchecked::NeverQuiet => StaticText::new(
            "messages can stay in flight forever, so no timer is sure to fire",
            "网络中可能一直有消息，无法保证定时器触发",
        ),
        Unchecked::Diverges => StaticText::new(
            "runs without faults keep reaching new states; a counter may grow without bound",
            "无故障的运行不断到达新状态，可能有计数器在无限增长",
        ),
        Unchecked::NotReproduced => StaticText::new(
            "the search found a counterexample that the simulator could not reproduce",
            "搜索找到了反例，但模拟器无法重现",
        ),
        Unchecked::Byzantine => StaticText::new(
            "the search can't check it with a Byzantine node",
            "存在拜占庭节点时，搜索无法检查它",
        ),
    }
}

/// Describes the search's partitions, time and `limit`; `None` if there are none.
pub fn extent(report: &CheckReport, lang: Lang) -> Option<String> {
    let (bounds, pruned) = (report.bounds.budget.bounds, report.pruned);
    let until = bounds.until_us.map(|us| grouped_by(us / 1_000, ','));
    let count = grouped_by(pruned, ',');
    let partitions = bounds.partitions;
    let parts = [
        (partitions > 0)
            .then(|| text!(lang, "with partition={partitions}", "含 partition={partitions}")),
        until.map(|ms| text!(lang, "up to {ms} ms", "截至 {ms} ms")),
        (pruned > 0).then(|| {
            text!(
                lang,
                "within the limit (pruned states: {count})",
                "在 limit 之内（剪去 {count} 个状态）"
            )
        }),
    ];
    parts.into_iter().flatten().reduce(|all, part| text!(lang, "{all}, {part}", "{all}，{part}"))
}

/// What is assumed about links and clocks, in lower case.
pub fn assumptions(bounds: &Bounds, lang: Lang) -> String {
    let parts = network(bounds).map(|part| part.get(lang).to_string());
    parts.join(StaticText::new(", ", "，").get(lang))
}

/// What is assumed about the order of messages, about their delay, and about clocks.
pub(crate) fn network(bounds: &Bounds) -> [LocalizedText; 3] {
    let assumed = bounds.assumptions;
    let order = match (assumed.connections, bounds.ordered) {
        (true, _) => localized!("ordered connections", "有序连接"),
        (false, true) => localized!("FIFO links", "先进先出的链路"),
        (false, false) => localized!("any message order", "消息顺序任意"),
    };
    let delay = match assumed.delay {
        Some(span) if !assumed.untimed => {
            let min = Time(span.min_us);
            let max = Time(span.max_us);
            localized!("delays of {min} to {max} ms", "延迟 {min} 至 {max} 毫秒")
        }
        _ => localized!("any delay", "延迟任意"),
    };
    let clocks = match assumed.drift_permille {
        _ if assumed.untimed => localized!("timers fire at any time", "定时器可在任意时刻触发"),
        0 => localized!("no clock drift", "时钟无漂移"),
        permille => {
            let tenths = Some(permille % 10).filter(|tenths| *tenths > 0);
            let tenths = tenths.map_or_default(|tenths| format!(".{tenths}"));
            let percent = format!("{}{tenths}%", permille / 10);
            localized!("clock drift up to {percent}", "时钟漂移至多 {percent}")
        }
    };
    [order, delay, clocks]
}
