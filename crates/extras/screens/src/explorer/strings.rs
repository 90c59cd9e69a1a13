//! Texts of the explorer.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::prose::sentence;
use splitbrain_base::{text, words};
use splitbrain_check::model_check::details::{Caution, Explanation};
use splitbrain_check::model_check::report::{Expectation, PropertyResult, Unchecked, Verdict};
use splitbrain_check::model_check::verdict_line::Overall;
use splitbrain_check::model_check::words as check_words;
use splitbrain_check::search_job::{Budget, Escape, Outcome, Reductions, SearchTask};
use splitbrain_draw::ring_labels::grouped;
use splitbrain_page::ui::strings::budget::counted;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::script::warning::RuleOff;
use splitbrain_sim::world::action::UNBOUNDED;

use crate::explorer::state::{Task, ViolationShare, inevitable_from};

words! {
    TITLE: "Model checker", "模型检查器";
    OWN_DESIGN: "Check a design of your own: write it as a script", "检查你自己的设计：把它写成脚本";
    HOW:
        "Tries every interleaving of messages, first without faults and then with a few, and gives each property a verdict: holds, violated or not checked.",
        "穷举消息的所有交错，先不注入故障，再注入少量故障，然后对每条性质给出结论：成立、被违反或未检查。";
    RULES_INTACT: "All rules are on, so there may be nothing to find. Try turning one off first.",
        "所有规则都已启用，可能找不到反例。可以先关闭一条规则。";
    BUDGET: "Fault budget per run", "每次运行的故障上限";
    ALL_NODES: "all", "全部";
    WANTED: "Property", "性质";
    ANY: "all properties", "全部性质";
    FROM: "Start from", "起点";
    FROM_START: "the beginning", "运行开头";
    FROM_HERE: "the current state, at", "当前状态，时间为";
    LIMITS: "Stop after", "停止条件";
    STATES: "states", "状态数";
    MEGABYTES: "MB of memory", "内存（MB）";
    SECONDS: "seconds", "秒";
    START: "Model-check", "模型检查";
    AGAIN: "Check again", "重新检查";
    START_WITHIN: "Check within these bounds", "在此界限内检查";
    PAUSE: "Pause", "暂停";
    RESUME: "Resume", "继续";
    OPEN: "Open counterexample", "打开反例";
    WORKING: "Checking…", "检查中……";
    PAUSED: "Paused", "已暂停";
    SHRINKING: "Found a counterexample. Shrinking it…", "已找到反例，正在精简……";
    AT_STATES: "Incomplete: the check reached its state limit without finding a violation.",
        "检查未完成：已达到状态数上限，尚未找到反例。";
    AT_MEMORY: "Incomplete: the check reached its memory limit without finding a violation.",
        "检查未完成：已达到内存上限，尚未找到反例。";
    AT_TIME: "Incomplete: the check reached its time limit without finding a violation.",
        "检查未完成：已达到时间上限，尚未找到反例。";
    FOUND_WITH_CLOCKS:
        "Violated in a random run with running clocks. A shorter counterexample may exist.",
        "在一次时钟正常走动的随机运行中被违反。可能还有更短的反例。";
    ALLOW_MORE: "Check again with one more", "再多允许一次，重新检查：";
    SEARCH_RULE: "Search a scenario that needs this rule", "搜索一个需要这条规则的场景";
    OPEN_RULE_RUN: "Open a run that needs this rule", "打开一次需要这条规则的运行";
    OF_RULE: "This search has its own scenario, with the settings that the violation needs.",
        "这次搜索使用另一个场景，其中有违反所需的设置。";
    NO_VIOLATION: "no violation with these requests and faults", "在这些请求和故障下没有违反";
    ALL_PROPERTIES: "All properties and steps", "全部性质与步骤";
    ONLY_IN_RUN: "checked only in the exercise’s own run", "只在练习自带的运行中检查";
    NO_FAULTS: "no faults were injected; allow some under “Bounds and limits”",
        "没有注入故障；可在“界限与上限”中允许故障";
    NO_TIMER: "no timer fired in the search; allow timeouts under “Bounds and limits”",
        "搜索中没有定时器触发；可在“界限与上限”中允许超时";
    TIMERS_USED_UP:
        "time stops when the allowed timeouts are used up, so longer runs are not covered",
        "允许的超时用完后时间就会停止，因此不涵盖更长的运行";
    VERDICTS: "Verdicts", "检查结论";
    WARNINGS: "Warnings", "警告";
    PLAY: "Play", "播放";
    PLAY_COUNTEREXAMPLE: "Play counterexample", "播放反例";
    PLAY_EXAMPLE: "Play example", "播放示例";
    PLAY_LONGEST_MISS: "Play the longest run that misses the goal", "播放未达成目标的最长运行";
    STEPS: "Steps", "步骤";
    NUMBERS: "Statistics", "统计";
    COUNT_STATES: "distinct states", "不同状态数";
    COUNT_GENERATED: "states generated", "生成的状态数";
    COUNT_DEPTH: "depth", "深度";
    COUNT_WAITING: "states in queue", "队列中的状态数";
    COUNT_MEMORY: "memory", "内存";
    COUNT_TIME: "time", "用时";
    COUNT_RATE: "states per second", "每秒状态数";
    INEVITABLE: "When did it become inevitable?", "从何时起不可避免？";
    INEVITABLE_HOW:
        "Tries random continuations from points along this run, within the same bounds. Where all of them end in a violation, it checks every interleaving for a way out.",
        "从这次运行的各个时刻出发，在相同界限内尝试随机的后续运行。如果它们全都违反不变式，就穷举所有交错，看是否还能避免。";
    NO_ESCAPE: " The model checker confirms it: every interleaving ends in a violation.",
        "模型检查证实了这一点：每种交错最终都会违反不变式。";
    ESCAPE_UNKNOWN: " There are too many interleavings to rule out a way out.",
        "交错太多，无法确定是否还能避免。";
    ESCAPE_BEFORE: " At the earlier point, the model checker still found a way out.",
        "在较早的那个时刻，模型检查仍找到了避免的办法。";
    TOO_LONG: "this scenario is too large for a link", "场景太大，无法放入链接";
    SCRIPT_NEEDS_WORKER:
        "Model-checking a script needs a web worker, which has not started. Check your connection and reload, or open the run in its own tab.",
        "对脚本做模型检查需要 Web Worker，但它没有启动。请检查网络后重新加载，或在单独的标签页中打开这次运行。";
    BAD_NUMBER: "Enter a non-negative integer in each field.", "每一项都应是非负整数。";
}

/// The words for one key of a budget.
pub(crate) struct BudgetWords {
    pub key: &'static str,
    /// The label of its field.
    pub label: StaticText,
}

const fn row(key: &'static str, [en, zh]: [&'static str; 2]) -> BudgetWords {
    BudgetWords { key, label: StaticText::new(en, zh) }
}

pub(crate) const BUDGET_WORDS: &[BudgetWords] = &[
    row("lose", ["lost messages", "丢失的消息"]),
    row("duplicate", ["duplicated messages", "重复的消息"]),
    row("crash", ["crashes", "崩溃"]),
    row("torn", ["torn writes", "写入途中崩溃"]),
    row("restart", ["restarts (blank: one per crash)", "重启（留空：同崩溃次数）"]),
    row("disk", ["wiped disks", "磁盘数据丢失"]),
    row("pause", ["pauses", "暂停"]),
    row("cut", ["cut links", "切断的链路"]),
    row("partition", ["partitions", "网络分区"]),
    row("heal", ["heals (blank: every cut heals)", "恢复（留空：全部恢复）"]),
    row("timer", ["timeouts", "超时"]),
    row("until", ["ms per run", "每次运行的毫秒数"]),
    row("twin", ["twins and side changes", "孪生节点及其切换"]),
    row("lie", ["lies", "谎言"]),
    row("rot", ["bit rot", "位衰减"]),
    row("byzantine", ["Byzantine nodes (0: one if needed)", "拜占庭节点（0：需要时为 1）"]),
];

/// The faults that can name their nodes: the key in the budget, and the field's name and label.
pub(crate) const TARGETS: [(&str, &str, StaticText); 2] = [
    ("crash", "crash-of", StaticText::new("nodes that may crash", "可能崩溃的节点")),
    ("pause", "pause-of", StaticText::new("nodes that may pause", "可能暂停的节点")),
];

/// Suggestions of what to allow next, with their keys in the budget.
pub const MORE: [(&str, StaticText); 3] = [
    ("timer", StaticText::new("timeout", "超时")),
    ("crash", StaticText::new("crash and restart", "崩溃和重启")),
    ("lose", StaticText::new("lost message", "丢失消息")),
];

pub(crate) fn found_behind() -> LocalizedText {
    LocalizedText::new(
        "The model checker found a counterexample. Open it under “Model-check”.",
        "已找到反例，可在“模型检查”中打开。",
    )
}

const NOT_SELECTED: Verdict = Verdict::NotChecked(Unchecked::NotSelected);

/// The faults of which a budget allows a certain number, as a list.
fn allowed(budget: &Budget, lang: Lang) -> Option<String> {
    let mut allowed = Vec::new();
    for (key, count) in budget.items() {
        if count == 0 || count == UNBOUNDED || key == "until" {
            continue;
        }
        let faults = format!("{count} {}", counted(count, key, lang));
        allowed.push(match budget.targets(key) {
            Some(targets) => {
                let names = Vec::from_iter(targets.names());
                let names = names.join(StaticText::new(" or ", " 或 ").get(lang));
                text!(lang, "{faults} of {names}", "{faults}（限于 {names}）")
            }
            None => faults,
        });
    }
    (!allowed.is_empty()).then(|| allowed.join(StaticText::new(", ", "、").get(lang)))
}

/// A whole budget in words: `at most 1 crash, no restarts`.
fn budget(budget: &Budget) -> LocalizedText {
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
        let allowed = allowed(budget, lang);
        let mut parts = Vec::from_iter(allowed.map(|it| text!(lang, "at most {it}", "至多 {it}")));
        for (key, count) in budget.stated_items() {
            let faults = counted(count, key, lang);
            parts.push(match count {
                _ if key == "until" => text!(lang, "runs of {count} ms", "运行 {count} 毫秒"),
                0 => text!(lang, "no {faults}", "0 {faults}"),
                UNBOUNDED => text!(lang, "any number of {faults}", "任意多{faults}"),
                _ => continue,
            });
        }
        parts.join(StaticText::new(", ", "，").get(lang))
    });
    LocalizedText::new(en, zh)
}

/// The bounds of a search and what it assumes beyond them, a sentence each.
pub fn bounds(task: &Task, lang: Lang) -> Vec<String> {
    let faults = if task.request.budget.stated_items().is_empty() {
        text!(lang, "Bounds: no faults", "界限：没有故障")
    } else {
        text!(lang, "Bounds: {}", "界限：{}", budget(&task.request.budget).get(lang))
    };
    let unstated = task.report.check.unstated(budget, lang);
    [faults].iter().chain(&unstated).map(|line| sentence(line, lang)).collect()
}

/// `violated · after 12 steps`
pub fn result(task: &Task, result: &PropertyResult, why: &Explanation, lang: Lang) -> String {
    // Unless the user has chosen a property, only the goal of an exercise is left out.
    if result.verdict == NOT_SELECTED && task.request.wanted.is_none() {
        return ONLY_IN_RUN.get(lang).to_string();
    }
    let verdict =
        if is_inconclusive(task, result) { NO_VIOLATION } else { check_words::verdict(result) };
    format!("{} · {}", verdict.get(lang), why.evidence(result, lang))
}

/// Whether a property holds in a search that has not shown the effect of a rule that is off.
pub(crate) fn is_inconclusive(task: &Task, result: &PropertyResult) -> bool {
    result.verdict == Verdict::Holds && !task.report.check.unshown_rules().is_empty()
}

/// What a search has tried, as the sentence below its violation.
pub(crate) fn found_with(task: &Task, lang: Lang) -> String {
    let scope = task.report.check.scope(budget, lang);
    text!(lang, "Found with {scope}.", "搜索范围：{scope}。")
}

pub fn unshown(rule: &RuleOff, lang: Lang) -> String {
    let title = rule.title.get(lang);
    text!(
        lang,
        "“{title}” is off. It may take other requests or faults to show what that breaks.",
        "“{title}”已关闭。可能需要其他请求或故障，才能看出这会破坏什么。"
    )
}

/// A warning as a sentence. Those about the budget are worded for the page's fields.
pub fn warning(task: &Task, warning: &Caution, lang: Lang) -> String {
    let text = match warning.id {
        "no-search" => NO_FAULTS.get(lang),
        "timer-budget" if task.report.check.bounds.budget.timers == 0 => NO_TIMER.get(lang),
        "timer-budget" => TIMERS_USED_UP.get(lang),
        _ => warning.text.get(lang),
    };
    sentence(text, lang)
}

/// The verdict line of a search, or its state while it has none.
pub fn summary(task: &Task, lang: Lang) -> String {
    let report = &task.report;
    let check = &task.report.check;
    let states = grouped(report.counts.distinct);
    match &report.outcome {
        Outcome::Failed(why) => why.clone(),
        Outcome::Counted => String::new(),
        Outcome::Working | Outcome::Shrinking => {
            text!(lang, "Checking: {states} states so far", "检查中：已探索 {states} 个状态")
        }
        _ => {
            let overall = Overall::of(check);
            let sign = match overall {
                Overall::Violated => "✗ ",
                _ if check.holds() && check.unshown_rules().is_empty() => "✓ ",
                _ => "",
            };
            let mut line = check.verdict_line(overall, budget, lang);
            let mut verdicts = check.properties.iter().map(|result| result.verdict);
            if overall == Overall::Holds && verdicts.any(|verdict| verdict == NOT_SELECTED) {
                line +=
                    &text!(lang, ", for the properties that were searched", "，仅限已搜索的性质");
            }
            format!("{sign}{}", sentence(&line, lang))
        }
    }
}

/// Describes the random runs that follow a search which has frozen clocks or reached its limit.
pub fn timed_runs(runs: u32, lang: Lang) -> String {
    text!(
        lang,
        "The search could not cover every run, so the model checker also tried random runs with running clocks ({runs}). They found no counterexample, but that is not a proof.",
        "搜索无法覆盖所有运行，因此另外尝试了 {runs} 次时钟正常走动的随机运行，没有找到反例，但这不是证明。"
    )
}

/// Describes the state-space reductions that the search used. They change no verdict.
pub fn reductions(reductions: &Reductions, lang: Lang) -> Vec<String> {
    let Reductions { interchangeable, relevant_only } = reductions;
    let mut sentences = Vec::new();
    if let [others @ .., last] = &interchangeable[..] {
        let others = others.join(StaticText::new(", ", "、").get(lang));
        sentences.push(text!(
            lang,
            "Symmetry reduction: {others} and {last} are interchangeable.",
            "对称性约简：{others} 与 {last} 可以互换。"
        ));
    }
    if *relevant_only {
        let left_out = StaticText::new(
            "Messages that can no longer have an effect are ignored.",
            "已忽略不会再起作用的消息。",
        );
        sentences.push(left_out.get(lang).to_string());
    }
    sentences
}

/// What a task is doing or why it has ended, unless its verdict line says it all.
pub fn status(task: &Task, lang: Lang) -> String {
    let word = match &task.report.outcome {
        Outcome::Failed(why) => return why.clone(),
        Outcome::Found if task.report.is_timed_find() => FOUND_WITH_CLOCKS,
        Outcome::Found => return found(task, lang),
        Outcome::Working | Outcome::Shrinking if task.paused => PAUSED,
        Outcome::Working => WORKING,
        Outcome::Shrinking => SHRINKING,
        Outcome::StoppedAtStates => AT_STATES,
        Outcome::StoppedAtMemory => AT_MEMORY,
        Outcome::StoppedAtTime => AT_TIME,
        Outcome::Exhausted | Outcome::Counted => return String::new(),
    };
    word.get(lang).to_string()
}

/// The first violation in a sentence.
fn found(task: &Task, lang: Lang) -> String {
    let report = &task.report;
    let mut results = report.check.properties.iter();
    let result = results.find(|result| result.index.is_some() && result.index == report.property);
    let Some(result) = result else { return String::new() };
    let steps = report.steps.len();
    let evidence = check_words::evidence(result, lang);
    let noun = if steps == 1 { "step" } else { "steps" };
    match result.expectation {
        Expectation::Eventually => text!(lang, "Violated: {evidence}.", "被违反：{evidence}。"),
        _ => text!(
            lang,
            "Violated in {steps} {noun}, the shortest counterexample.",
            "{steps} 步后被违反，这是最短的反例。"
        ),
    }
}

/// `From 63 ms on, all 40 random continuations end in a violation. From 62 ms, 55% do.`
pub(crate) fn inevitable(strip: &[ViolationShare], is_whole: bool, lang: Lang) -> String {
    if !is_whole {
        return WORKING.get(lang).to_string();
    }
    let Some((first, before)) = inevitable_from(strip) else {
        return text!(
            lang,
            "The violation is not inevitable at any of the sampled points.",
            "在抽样的各个时刻，违反都还不是必然的。"
        );
    };
    let mut text = shares_around(first, before, lang);
    text += if first.escape == Escape::Impossible { NO_ESCAPE } else { ESCAPE_UNKNOWN }.get(lang);
    if before.is_some_and(|before| before.escape == Escape::Exists) {
        text += ESCAPE_BEFORE.get(lang);
    }
    text
}

/// Describes the share of random continuations that end in a violation, from the first moment at
/// which all do and from the moment before.
fn shares_around(first: ViolationShare, before: Option<ViolationShare>, lang: Lang) -> String {
    let share = |share: ViolationShare| share.broken * 100 / share.of.max(1);
    match before {
        Some(before) => text!(
            lang,
            "From {} ms on, all {} random continuations end in a violation. From {} ms, {}% do.",
            "自 {} ms 起，{} 次随机后续运行全都违反不变式；从 {} ms 出发则有 {}%。",
            first.from,
            first.of,
            before.from,
            share(before)
        ),
        None => text!(
            lang,
            "From the very start, all {} random continuations end in a violation.",
            "从一开始，{} 次随机后续运行就全都违反不变式。",
            first.of
        ),
    }
}

/// Whether the task samples random continuations of a run, rather than searching the state space.
pub(crate) fn tries_futures(task: &Task) -> bool {
    matches!(task.request.task, SearchTask::Futures { .. })
}
