//! Texts about seeds and shrinking.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::prose::joined;
use splitbrain_base::{localized, text, words};
use splitbrain_maelstrom::Plan;
use splitbrain_presentation::remark::counted;

use crate::code::seeds::batch::Tally;

words! {
    SEEDS: "Seeds", "种子";
    HINT:
        "Each seed gives other requests, faults and thread schedules.",
        "每个种子对应不同的请求、故障和线程调度。";
    EDITS_DO_NOT_APPLY:
        "The run below was changed. Each seed draws its own requests and faults.",
        "下面的运行经过修改，而每个种子各自生成请求和故障。";
    NO_FAULTS:
        "These runs have no faults. Choose random faults in the options to add some.",
        "这些运行不含故障。要加入故障，请在选项中选择随机故障。";
    COUNT: "Number of seeds", "种子数量";
    TRY_SEEDS: "Try seeds", "尝试种子";
    CANCEL: "Cancel", "取消";
    PROGRESS: "Finished seeds", "已完成的种子";
    VERDICTS: "Verdict of each seed", "各种子的判定";
    HOLDS: "holds", "通过";
    VIOLATED: "violated", "违反";
    UNDECIDED: "undecided", "无法判定";
    NOT_RUN: "not run yet", "尚未运行";
    NO_PROOF:
        "Seeds sample the possible runs, so this is not a proof.",
        "种子只是对可能的运行做抽样，因此这不是证明。";

    SHRINK: "Shrink", "缩减";
    SHRINK_HINT:
        "Removes the requests and faults that this violation doesn’t need.",
        "去掉与这次违反无关的请求和故障。";
    NO_SMALLER_PLAN:
        "Found no smaller plan that shows the same violation.",
        "没有找到能复现同类违反的更小计划。";
}

pub fn seed(seed: u64, verdict: &str, lang: Lang) -> String {
    text!(lang, "Seed {seed}: {verdict}", "种子 {seed}：{verdict}")
}

/// "20 seeds: 14 violated, 6 hold."
pub fn tally(tally: Tally) -> LocalizedText {
    let Tally { holds, violated, undecided, total } = tally;
    let counts = [
        (violated, "violated", "违反"),
        (undecided, "undecided", "无法判定"),
        (holds, if holds == 1 { "holds" } else { "hold" }, "通过"),
        (total - tally.finished(), "not run yet", "尚未运行"),
    ];
    let found = counts.iter().filter(|(count, ..)| *count > 0);
    let found = found.map(|(count, en, zh)| localized!("{count} {en}", "{count} 个{zh}"));
    let found = joined(found.collect(), StaticText::new(", ", "，"));
    let seeds = counted(total as u64, "seed");
    localized!("{seeds}: {}.", "{total} 个种子：{}。", found)
}

pub fn before(before: Tally) -> LocalizedText {
    let LocalizedText { en, zh } = tally(before);
    localized!("The previous build, {en}", "上一个构建，{zh}")
}

/// Formats a batch's availability (in hundredths of a percent) and messages per operation (in
/// hundredths).
pub fn statistics(availability: u64, messages: u64) -> LocalizedText {
    let [availability, messages] =
        [availability, messages].map(|number| format!("{}.{:02}", number / 100, number % 100));
    localized!(
        "Availability {availability}%, {messages} messages per operation.",
        "可用性 {availability}%，每个操作 {messages} 条消息。"
    )
}

pub fn failed(seed: u64, LocalizedText { en, zh }: &LocalizedText) -> LocalizedText {
    localized!("Seed {seed}. {en}", "种子 {seed}。{zh}")
}

pub fn shrinking(runs: u32) -> LocalizedText {
    LocalizedText::new(
        format!("Shrinking… {} so far.", counted(runs.into(), "run")),
        format!("正在缩减…已运行 {runs} 次。"),
    )
}

pub fn shrunk(from: &Plan, to: &Plan) -> LocalizedText {
    let [from, to] = [from, to].map(|plan| {
        let requests = plan.requests.len() as u64;
        let faults = plan.faults.len() as u64;
        LocalizedText::new(
            format!("{} and {}", counted(requests, "request"), counted(faults, "fault")),
            format!("{requests} 个请求和 {faults} 个故障"),
        )
    });
    localized!("Shrunk from {} to {}.", "已从 {}缩减到 {}。", from, to)
}
