//! Texts of the Experiments view.

use splitbrain_base::lang::{Lang, StaticText, grouped_by};
use splitbrain_base::{text, words};
use splitbrain_experiment::experiment::Experiment;
use splitbrain_experiment::numbers::{count, counted};
use splitbrain_page::state::script::Script;

words! {
    INTRO:
        "One run can be luck. An experiment repeats the scenario with many seeds. Click any point to watch its run.",
        "单次运行可能只是巧合。实验用许多种子重复同一个场景。点击任意一点，即可查看对应的运行。";
    SETUP: "Experiment setup", "实验设置";
    RESULTS: "Results", "结果";
    RESULT: "Main result", "主要结果";
    SO_FAR: "Partial results.", "部分结果。";
    MEASURE: "Measure", "指标";
    STATISTIC: "Statistic", "统计量";
    VARY: "Vary", "变量";
    FIRST_PARAMETER: "First parameter", "第一个参数";
    SECOND_PARAMETER: "Second parameter", "第二个参数";
    ONLY_SEED: "Only the seed", "仅改变种子";
    NO_SECOND_PARAMETER: "No second parameter", "没有第二个参数";
    RUNS: "Runs per setting", "每组配置的运行次数";
    DURATION: "Run length (ms)", "运行时长（毫秒）";
    NONE: "None", "无";
    FAULTS: "Faults", "故障";
    FAULT: "Fault", "故障";
    CRASH_LEADER: "Crash the leader", "使领导者崩溃";
    ISOLATE_LEADER: "Isolate the leader", "隔离领导者";
    TARGET: "Target", "对象";
    ANY_SERVER: "Of any server", "针对任意服务器";
    THE_LEADER: "Of the current leader", "针对当时的领导者";
    DEADLINE: "Deadline (ms)", "时限（毫秒）";
    ANOTHER_FAULT: "Add another…", "再添加一种…";
    CRASHES: "Random crashes", "随机崩溃";
    PAUSES: "Random pauses", "随机暂停";
    WIPES: "Random crashes with disk loss", "随机崩溃并丢失磁盘数据";
    CUTS: "Random link failures", "随机链路中断";
    PARTITIONS: "Random partitions", "随机网络分区";
    HEAL: "Heal everything", "恢复所有故障";
    SHIFT: "Delay the scenario’s faults", "推迟场景自带的故障";
    UPTIME: "Mean uptime (ms)", "平均正常时长（毫秒）";
    DOWNTIME: "Mean downtime (ms)", "平均故障时长（毫秒）";
    AT: "At (ms)", "时刻（毫秒）";
    SHIFT_BY: "By up to (ms)", "最多推迟（毫秒）";
    LOAD: "Load", "负载";
    STEADY: "Requests at a steady rate", "匀速发送请求";
    INTERVAL: "Interval (ms)", "间隔（毫秒）";
    WRITES: "Writes (%)", "写请求占比（%）";
    NO_FURTHER_REQUESTS: "No further requests", "不再添加请求";
    IN_THE_SCENARIO: "The scenario’s own, in every run:", "场景自带，每次运行都有：";
    REMOVE: "Remove", "删除";
    REGIONS: "Regions", "区域";
    FIXED: "Held fixed", "固定的数值";
    TIED_SPREAD:
        "“election” sets the range to the election timeout T, so timeouts run from T to 2T.",
        "“election”表示随机范围等于选举超时 T，即超时取 T 到 2T。";
    ONE_REGION: "One region", "单个区域";
    LATENCY_BETWEEN: "One-way latency between them (ms)", "区域间单向延迟（毫秒）";
    LATENCY_WITHIN: "One-way latency within one (ms)", "区域内单向延迟（毫秒）";
    SCENARIO: "Scenario", "场景";
    EDIT_SCENARIO: "Edit scenario", "编辑场景";
    TRY_THIS: "Try this", "试一试";
    ORIGINAL: "Back to the original experiment", "回到原来的实验";
    LAST_VALID: "The plots still show the last valid experiment.", "图中仍是上一个有效的实验。";
    NOT_A_NUMBER: "Enter a whole number, up to 1,000,000,000.", "请输入不超过 1,000,000,000 的整数。";
    NOT_A_TIME: "Enter a time in milliseconds, such as 10000.", "请输入以毫秒计的时间，例如 10000。";
    NOT_A_PERCENTAGE: "Enter a percentage from 0 to 100.", "请输入 0 到 100 之间的百分数。";
    NOT_A_BOUND: "Enter a number, such as 600 or 99.9.", "请输入数字，例如 600 或 99.9。";
    NOT_LATENCIES: "Enter latencies in milliseconds, such as 0.5, 10, 40.",
        "请输入以毫秒计的延迟，例如 0.5, 10, 40。";
    NOT_LOSSES: "Enter percentages from 0 to 100, such as 0, 0.5, 5.",
        "请输入 0 到 100 之间的百分数，例如 0, 0.5, 5。";
    PLOT: "Plot", "图表";
    CDF: "CDF", "CDF";
    LINE: "Line", "折线图";
    HEAT_MAP: "Heat map", "热力图";
    SAVE_SVG: "Save SVG", "保存 SVG";
    SAVE_CSV: "Save CSV", "保存 CSV";
    EMBED: "Embed", "嵌入";
    CONTINUE: "Continue", "继续";
    RUN_MORE: "Run more", "增加运行次数";
    PROGRESS: "Progress", "进度";
    TUNING: "Tuning: ", "调优：";
    CHECKING: "Checking: ", "检查：";
    SAVING_CSV: "Saves when done", "完成后保存";
    UNCHECKED: "These runs stop at the first leader, so their properties are unchecked.",
        "这些运行在选出第一个领导者时即停止，因此尚未检查性质。";
    CHECK: "Check all runs", "检查所有运行";
    CRASHED:
        "A run crashed its worker, probably for lack of memory. Try a shorter run or fewer nodes.",
        "某次运行导致 worker 崩溃，可能是内存不足。请缩短运行时长或减少节点。";
    SELECTED_RUN: "Selected run", "选中的运行";
    SELECT_HINT: "Click a plot to select a run, or focus it and use the arrow keys.",
        "点击图表选择一次运行，或聚焦图表后使用方向键。";
    SETTING: "Setting", "配置";
    SEED: "Seed", "种子";
    RANK: "Rank", "排名";
    VIOLATED: "Violated properties", "违反的性质";
    OPEN_RUN: "Open this run", "打开这次运行";
    OPEN_VIOLATION: "Open a run with a violation", "打开违反性质的运行";
    OPEN_UNFINISHED: "Open an unfinished run", "打开未完成的运行";
    OPEN_UNDECIDED: "Open an undecided run", "打开未判定的运行";
    SUMMARY: "Summary", "摘要";
    FROM_EXPERIMENT: "Run from an experiment", "来自实验的运行";
    BACK: "Back to the plot", "返回图表";
    TUNER: "Find the best setting", "寻找最佳配置";
    NO_CANDIDATES: "Vary a parameter, and the tuner can search its values.",
        "先选择一个变量，调优器就能在它的取值中搜索。";
    TUNER_METHOD:
        "When the plots are complete, the tuner halves the candidates round by round, and confirms the winner on fresh seeds.",
        "图表完成后，调优器逐轮淘汰一半候选配置，再用新的种子确认胜出者。";
    GOAL: "Goal", "目标";
    NO_GOAL: "No goal", "不设目标";
    CONSTRAINT: "Constraint", "约束";
    ADD_CONSTRAINT: "Add a constraint…", "添加约束…";
    RELATION: "Relation", "关系";
    BOUND: "Bound", "界限";
    WINNER: "Winner", "胜出配置";
    CURRENT: "Current", "当前配置";
    USE_SETTING: "Use this setting", "使用这组配置";
}

pub fn progress(done: u64, total: u64, lang: Lang) -> String {
    let done = grouped_by(done, ',');
    let total = grouped_by(total, ',');
    text!(lang, "{done} of {total} runs", "{done} / {total} 次运行")
}

pub fn rank(rank: usize, runs: usize) -> String {
    format!("{} / {}", count(rank), count(runs))
}

pub fn values_of(key: &str, is_percent: bool, lang: Lang) -> String {
    let unit = if is_percent { " (%)" } else { "" };
    text!(lang, "Values of {key}{unit}", "{key} 的取值{unit}")
}

pub fn on_fresh_seeds(subject: &str, seeds: u64, lang: Lang) -> String {
    let seeds = grouped_by(seeds, ',');
    text!(
        lang,
        "{subject} on {seeds} fresh seeds, with 95% confidence intervals:",
        "{subject}（{seeds} 个新种子，括号内为 95% 置信区间）："
    )
}

pub fn open_unsafe(setting: &str, lang: Lang) -> String {
    text!(lang, "Open the violation of {setting}", "打开 {setting} 违反安全性的运行")
}

/// Summarises a scenario: "1 fault, 0 requests, n=5, prevote=off".
pub fn scenario(experiment: &Experiment, lang: Lang) -> String {
    let Experiment { scenario, vary, .. } = experiment;
    let faults = scenario.faults.len();
    let requests = scenario.requests.len();
    let fault_count = counted(faults, "fault");
    let request_count = counted(requests, "request");
    let mut parts = vec![
        text!(lang, "{fault_count}", "{faults} 个故障"),
        text!(lang, "{request_count}", "{requests} 个请求"),
    ];
    let comma = StaticText::new(", ", "，").get(lang);
    // The only parameter of a script is its text.
    if Script::of(scenario).is_none() {
        let changed = scenario.params.changed();
        let fixed = changed.filter(|(key, _)| vary.iter().all(|vary| vary.key != *key));
        parts.extend(fixed.map(|(key, value)| format!("{key}={value}")));
    }
    parts.join(comma)
}

pub fn regions(count: u32, lang: Lang) -> String {
    text!(lang, "{count} regions", "{count} 个区域")
}

/// The label of the "Remove all" button below a list of `count` rows, of which `hidden` are not
/// shown.
pub fn remove_all(count: usize, hidden: usize, lang: Lang) -> String {
    match hidden {
        0 => text!(lang, "Remove all {count}", "删除全部 {count} 个"),
        _ => text!(lang, "Remove these and {hidden} more", "删除这些及其余 {hidden} 个"),
    }
}

pub fn measured_from(ms: u64, lang: Lang) -> String {
    text!(lang, "From {ms} ms", "自 {ms} ms")
}

pub fn measured_to(ms: u64, lang: Lang) -> String {
    text!(lang, "To {ms} ms", "至 {ms} ms")
}
