//! Texts of a real program's test.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text, words};
use splitbrain_code::words::{verdict_title, violation_title};
use splitbrain_maelstrom::{Fault, Nemesis, Verdict};
use splitbrain_page::ui::strings::sentences::act_on;
use splitbrain_runner::Invocation;
use splitbrain_runner::worker::Job;

// The page without a run.
words! {
    YOUR_CODE: "Your code", "你的代码";
    TITLE: "Test your own code", "测试你自己的代码";
    LEAD: "Compile a node that speaks Maelstrom’s protocol to WASI, and run it here under \
        simulated faults. The same seed always gives the same run, so you can rewind a failure \
        and try your fix on it.",
        "把遵循 Maelstrom 协议的节点编译为 WASI 模块，就能在这里模拟故障并运行。\
        同一个种子总是得到同一次运行，因此你可以回放失败的过程，并用它验证修复。";
    OR_DROP: "or drop a module (.wasm) or a recording (.sbrec) on this page.",
        "或把模块（.wasm）或录制文件（.sbrec）拖到本页。";
    STAYS_HERE: "Nothing is uploaded. A module can’t reach the network or your files.",
        "不会上传任何内容。模块无法访问网络和你的文件。";
    BUILD_A_MODULE: "Build a module", "构建模块";
    READ_GUIDE: "Read the guide", "阅读指南";
    NO_JSPI: "This browser can’t run modules, because it lacks JavaScript Promise Integration \
        (JSPI). It can still open recordings from “splitbrain test --record”.",
        "此浏览器不支持 JavaScript Promise Integration（JSPI），无法运行模块，\
        但仍可打开“splitbrain test --record”生成的录制文件。";
    NEEDS_WHY: "A link never contains the module, only its hash:", "链接不包含模块本身，只包含其哈希：";
    NEEDS_OTHERWISE: "Another build runs the same scenario. If you have no module, ask the sender \
        for a recording.",
        "也可以用其他构建运行同一场景。如果没有模块，请向发送者索取录制文件。";
    START_OVER: "Start a new test", "开始新的测试";
    MODULE_HASH: "Module hash", "模块哈希";
    ASK_OPTIONS: "Which workload does this node implement? The other options have Maelstrom’s \
        defaults.",
        "这个节点实现了哪种工作负载？其他选项默认与 Maelstrom 相同。";
    ONE_AT_A_TIME: "Open one module or recording at a time.", "每次只能打开一个模块或录制文件。";
    NOT_A_MODULE: "This program is not a WebAssembly module. Compile it to WASI, or run it with \
        “splitbrain test --record” and open the recording here.",
        "这个程序不是 WebAssembly 模块。请把它编译为 WASI，\
        或用“splitbrain test --record”运行，再在这里打开录制文件。";
    RECALLING: "Looking for the module…", "正在查找模块…";
    COMPILING: "Compiling…", "正在编译…";
    RUNNING: "Running…", "正在运行…";
    REPLAYING: "Replaying…", "正在回放…";
    CHECKING: "Checking…", "正在检查…";
    STOPPED: "The run was stopped", "运行被中止";
    NOT_RUN: "The test could not be run", "无法运行测试";
    NOT_RECORDED: "The run could not be recorded", "无法录制这次运行";
}

// The options.
words! {
    OPTIONS: "Options", "选项";
    OPTIONS_REDRAW: "With other options or another seed, the requests and faults are drawn again.",
        "更改选项或种子后，请求和故障会重新生成。";
    MORE_OPTIONS: "More options", "更多选项";
    RUN: "Run", "运行";
    CHOOSE: "Choose…", "请选择…";
    WORKLOAD: "Workload", "工作负载";
    NODES: "Nodes", "节点数";
    TIME_LIMIT: "Seconds", "时长（秒）";
    REQUEST_RATE: "Requests per second", "每秒请求数";
    LATENCY: "Latency (ms)", "延迟（毫秒）";
    SEED: "Seed", "种子";
    RANDOM_FAULTS: "Random faults", "随机故障";
    CLIENTS: "Clients", "客户端数";
    DISTRIBUTION: "Latency distribution", "延迟分布";
    TOPOLOGY: "Topology", "拓扑";
    ISOLATION: "Isolation level", "隔离级别";
    NEMESIS_INTERVAL: "Seconds between faults", "故障间隔（秒）";
    AVAILABILITY_MIN: "Required availability", "可用性要求";
    KEYS: "Keys in use", "同时使用的键数";
    TXN_LENGTH: "Transaction length", "事务长度";
    WRITES_PER_KEY: "Writes per key", "每个键的写入次数";
    EPOCH: "Simulation epoch", "模拟规则版本";
    EVENT_LIMIT: "Event limit", "事件数上限";
    PLAN: "Requests and faults", "请求与故障";
    ARGUMENTS: "Arguments of the node", "节点的参数";
    ENVIRONMENT: "Environment", "环境变量";
    PASTE_COMMAND: "Or paste a command to fill in the options", "或粘贴命令以填写选项";
    NO_WORKLOAD: "Choose a workload.", "请选择工作负载。";
    BAD_WHOLE: "enter a whole number within the option’s range.", "请输入该选项范围内的整数。";
    BAD_DECIMAL: "enter a number such as 10 or 0.5, with up to three decimal places.",
        "请输入数字，例如 10 或 0.5，最多三位小数。";
    BAD_SHARE: "enter “total”, or a number from 0 to 1.", "请输入“total”或 0 到 1 之间的数字。";
    BAD_QUOTES: "A quotation mark is not closed.", "引号没有闭合。";
    BAD_VARIABLE: "enter variables as NAME=VALUE, separated by spaces.",
        "请按 NAME=VALUE 的格式输入变量，以空格分隔。";
    UNKNOWN_FLAG: "there is no such option.", "没有这个选项。";
    NO_VALUE: "the value is missing.", "缺少取值。";
}

// Faults.
words! {
    KILL: "Crash", "崩溃";
    DISK_LOSS: "Restart with an empty disk", "清空磁盘并重启";
    PAUSE: "Pause", "暂停";
    PARTITION: "Partition", "网络分区";
    RING: "Ring of overlapping majorities", "多数派相互重叠的环";
    CUT: "Cut the link", "切断链路";
    ONE_WAY: "Cut one direction", "单向切断";
    CLOCK_JUMP: "Clock jump", "时钟跳变";
    CLOCK_DRIFT: "Clock drift", "时钟漂移";
    SLOW_NODE: "Slow down the node", "放慢节点";
    SLOW_LINK: "Slow down the link", "放慢链路";
    LOSS: "Message loss", "消息丢失";
    DUPLICATE: "Message duplication", "消息重复";
    REORDER: "Message reordering", "消息乱序";
    RESUME: "Resume", "继续运行";
    ISOLATE: "Cut off from the other servers", "与其他服务器隔离";
    HEAL_CUTS: "Heal all links", "恢复所有链路";
    CLOCK_AHEAD: "Move the clock 1 s ahead", "将时钟拨快 1 秒";
    FULL_SPEED: "Return to full speed", "恢复正常速度";
    OTHER_FAULT: "Other…", "其他…";
    FAULT_KIND: "Type", "类型";
    FROM_NODE: "From", "从";
    TO_NODE: "To", "到";
    SIDE: "Nodes on one side", "一侧的节点";
    BY_MS: "Amount (ms)", "幅度（毫秒）";
    RATE: "Clock rate (‰)", "时钟速率（‰）";
    STEP_MS: "Time per step (ms)", "每步耗时（毫秒）";
    DELAY_MS: "Added latency (ms)", "增加的延迟（毫秒）";
    DELAY_MAX_MS: "Longest delay (ms)", "最大延迟（毫秒）";
    PERCENT: "Share of messages (%)", "消息比例（%）";
    FROM_MS: "Begins (ms)", "开始（毫秒）";
    UNTIL_MS: "Ends (ms)", "结束（毫秒）";
    NO_FAULTS: "This run has no faults.", "这次运行没有故障。";
    BAD_AMOUNT: "Enter a whole number in the range", "请输入此范围内的整数：";
    BAD_INTERVAL: "Enter whole milliseconds, with the end after the beginning.",
        "请输入整数毫秒，且结束时间晚于开始时间。";
    BAD_SIDE: "A partition needs at least one server on each side.",
        "网络分区的两侧都至少要有一个服务器。";
    BAD_LINK: "A link needs two different nodes.", "链路需要两个不同的节点。";
    TOO_LATE: "Faults end with the last request, so that the nodes can recover. Choose an earlier \
        time.",
        "故障在请求停止时全部结束，以便节点恢复。请选择更早的时间。";
    NEVER_BEGAN: "Faults begin once every node has answered init, which never happens in this run.",
        "所有节点都响应 init 之后才能注入故障，而这次运行没有走到这一步。";
    SPARED: "As in Maelstrom, faults spare clients and services.",
        "与 Maelstrom 一样，故障不影响客户端和服务。";
    NO_SUCH_TOOL: "A test of a real program has no such tool. To lose, delay or duplicate \
        messages, add a fault in Setup.",
        "真实程序的测试没有这个工具。要丢失、延迟或重复消息，请在“设置”中添加故障。";
    IN_EFFECT: "This fault is already in effect.", "该故障已经生效。";
    NOTHING_TO_HEAL: "No such fault is in effect at this time.", "此刻没有可恢复的故障。";
}

// The results.
words! {
    NOT_COVERED:
        "Not covered: other seeds, data races, and thread switches other than at system calls and mutexes.",
        "未覆盖：其他种子、数据竞争，以及系统调用和互斥锁之外的线程切换。";
    NOT_REPEATABLE: "Not repeatable: the nodes ran as processes in real time.",
        "不可重复：节点是以进程形式实时运行的。";
    SAME_BUILD: "The module you opened is identical to this one. Did you rebuild it?",
        "你打开的模块与当前模块完全相同。是否忘了重新构建？";
    OTHER_RUN: "This run differs from the one that was shared, although the module is the same. \
        The sender had other environment variables or another version of Splitbrain.",
        "模块相同，但这次运行与分享时的不同：发送者使用了不同的环境变量或其他版本的 Splitbrain。";
    SHOW_VIOLATION: "Go to the violation", "跳转到违反处";
    EVIDENCE: "Evidence", "证据";
    NO_RESPONSE: "no response", "没有响应";
    STDERR_ENDS: "Its standard error ends with", "其标准错误的最后几行";
    DROP_BUILD: "Drop another build on this page to run the same scenario with it.",
        "把另一个构建拖到本页，即可用它运行同一场景。";
    DROP_INSTEAD: "Drop a WASI module on this page to run the same scenario deterministically.",
        "把 WASI 模块拖到本页，即可确定性地运行同一场景。";
    READ_ONLY: "This run is read-only. To change a recording, open its module.",
        "这次运行是只读的。要修改录制的运行，请打开它的模块。";
    OPEN_BUILD: "Open another build…", "打开另一个构建…";
    OPEN_MODULE: "Open a module…", "打开模块…";
    STATISTICS: "Statistics", "统计";
    OPERATIONS: "Operations", "操作数";
    SUCCEEDED: "Succeeded", "成功";
    FAILED: "Failed", "失败";
    UNKNOWN: "Unknown outcome", "结果未知";
    AVAILABILITY: "Availability", "可用性";
    SERVER_MESSAGES: "Messages between servers", "服务器间的消息数";
    PER_OPERATION: "Messages per operation", "每个操作的消息数";
    TRACE_HASH: "Trace hash", "运行哈希";
    REQUEST_LATENCY: "Latency of requests", "请求延迟";
    STABLE_LATENCY: "Stable latency", "稳定延迟";
    MEDIAN: "Median", "中位数";
    MAXIMUM: "Maximum", "最大值";
    STDERR: "Standard error", "标准错误";
    ALL_NODES: "All nodes", "所有节点";
    NO_STDERR: "Nothing was written to standard error.", "标准错误没有任何输出。";
    EARLIER: "earlier", "更早";
    LATER: "later", "更晚";
}

// Sharing.
words! {
    TEST: "Test", "测试";
    COMMAND: "Command", "命令";
    INCLUDE_RECORDING: "Include the recording in the link", "在链接中包含录制内容";
    SAVE_RECORDING: "Save the recording", "保存录制文件";
    RECORDING: "Recording…", "正在录制…";
    LINK_NEEDS_MODULE: "The link has the module’s hash, not the module. Whoever opens it needs \
        the file too.",
        "链接只包含模块的哈希，不包含模块本身。打开链接的人还需要模块文件。";
    LINK_WITH_RECORDING: "The link opens without the module. It contains all messages and \
        standard error.",
        "该链接无需模块即可打开，其中包含全部消息和标准错误输出。";
    TOO_LONG: "The recording is too large for a link, so this one needs the module. Shrink the \
        run, or send the recording as a file.",
        "录制内容太大，无法放入链接，因此打开该链接需要模块。请先缩减这次运行，或直接发送录制文件。";
    NO_LINK: "This run is too large for a link. Send the recording as a file.",
        "这次运行太大，无法放入链接。请直接发送录制文件。";
    ENV_LEFT_OUT: "Links and recordings leave out environment variables. The command has them.",
        "链接和录制文件不包含环境变量，但命令中包含。";
}

pub fn both(text: StaticText) -> LocalizedText {
    LocalizedText::new(text.get(Lang::En), text.get(Lang::Zh))
}

/// `Holds`, `Undecided`, or `Violated: Lost write`.
pub fn headline(verdict: &Verdict, lang: Lang) -> String {
    let title = verdict_title(verdict).get(lang);
    match verdict {
        Verdict::Violated(violation) => {
            act_on(title, violation_title(violation.kind).get(lang), lang)
        }
        Verdict::Holds | Verdict::Undecided(_) => title.into(),
    }
}

/// The headline with its explanation.
pub fn summary(verdict: &Verdict, lang: Lang) -> String {
    let stop = if lang == Lang::En { ". " } else { "。" };
    let explanation = match verdict {
        Verdict::Holds => NOT_COVERED.get(lang),
        Verdict::Violated(violation) => &violation.summary,
        Verdict::Undecided(reason) => reason,
    };
    format!("{}{stop}{explanation}", headline(verdict, lang))
}

pub fn scenario(job: &Job, lang: Lang) -> String {
    let workload = job.options.workload;
    let nodes = job.options.node_count;
    let seed = job.seed;
    let s = if nodes == 1 { "" } else { "s" };
    text!(
        lang,
        "{workload} on {nodes} node{s}, seed {seed}.",
        "{workload}，{nodes} 个节点，种子 {seed}。"
    )
}

/// Names the kinds of faults that a run had.
pub fn injected(faults: &[Fault], lang: Lang) -> String {
    let kinds = Nemesis::ALL
        .iter()
        .filter(|kind| faults.iter().any(|fault| fault.kind.nemesis() == **kind));
    match kinds.map(|kind| kind.name()).collect::<Vec<_>>().join(", ").as_str() {
        "" => text!(lang, "No faults.", "没有故障。"),
        names => text!(lang, "Faults: {names}.", "故障：{names}。"),
    }
}

pub fn not_a_hyphen(option: &str) -> LocalizedText {
    localized!("write {option} with plain hyphens.", "请用半角连字符写成 {option}。")
}

pub fn needs(name: &str, lang: Lang) -> String {
    text!(lang, "This link needs {name}", "此链接需要 {name}")
}

pub fn not_loaded(name: &str) -> LocalizedText {
    localized!("{name} can’t be run", "无法运行 {name}")
}

/// Says that another program has run, and how its verdict compares if the earlier one is known.
pub fn other_build(
    before: &Invocation,
    was: Option<&Verdict>,
    now: &Verdict,
    lang: Lang,
) -> String {
    let hash = before.module_hash.as_ref().map(|hash| format!(" ({hash})")).unwrap_or_default();
    let name = format!("{}{hash}", before.path);
    let now = headline(now, lang);
    let other = text!(
        lang,
        "This is another program than {name}, on the same scenario.",
        "场景相同，但程序已不是 {name}。"
    );
    other
        + &match was.map(|was| headline(was, lang)) {
            None => String::new(),
            Some(was) if was == now => {
                text!(lang, " The verdict is still “{now}”.", "结论仍为“{now}”。")
            }
            Some(was) => text!(
                lang,
                " The verdict changed from “{was}” to “{now}”.",
                "结论由“{was}”变为“{now}”。"
            ),
        }
}

pub fn faults_listed(listed: usize, all: usize, lang: Lang) -> String {
    text!(
        lang,
        "These are the {listed} of {all} faults around the playhead.",
        "共 {all} 个故障，这里列出播放位置附近的 {listed} 个。"
    )
}

pub fn ignored(flags: &[String]) -> LocalizedText {
    let flags = flags.join(", ");
    localized!("Ignored here: {flags}.", "已忽略：{flags}。")
}

/// Prefixes an error message with the flag that it concerns.
pub fn about(flag: &str, why: &LocalizedText) -> LocalizedText {
    LocalizedText::new(act_on(flag, &why.en, Lang::En), act_on(flag, &why.zh, Lang::Zh))
}

/// Wraps an error message of the command line, which exists only in English.
pub fn invalid(why: &str) -> LocalizedText {
    localized!("{why}.", "取值无效（{why}）。")
}
