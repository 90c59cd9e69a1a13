//! Words about imported histories.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{text, words};
use splitbrain_import::history::view::levels::Level;
use splitbrain_import::history::view::search::Kind;

words! {
    HISTORY: "Imported history", "导入的历史记录";
    PASTED: "Pasted text", "粘贴的文本";
    TITLE: "Check a history for linearizability", "线性一致性检查";
    LEAD:
        "Open a history of your system’s invocations and responses. Splitbrain checks whether it is linearizable. If not, it shows the first response that violates linearizability, and why.",
        "打开你的系统记录的调用与响应历史，Splitbrain 会检查它是否线性一致。如果不是，会指出第一个违反线性一致性的响应及原因。";
    OPEN_FILE: "Open a file…", "打开文件…";
    DROP: "or drop or paste it anywhere", "也可以拖到页面上，或直接粘贴";
    STAYS: "Nothing is uploaded: the file stays in this browser.",
        "不会上传任何内容：文件不会离开浏览器。";
    TRY: "Examples", "示例";
    FORMATS: "Supported formats", "支持的格式";
    FORMAT_JEPSEN: "Jepsen and Elle: history.edn, history.txt or the log",
        "Jepsen 和 Elle：history.edn、history.txt 或日志";
    FORMAT_KNOSSOS: "Knossos and Porcupine logs", "Knossos 和 Porcupine 的日志";
    FORMAT_JSON: "JSON Lines with the same field names; times in nanoseconds",
        "JSON Lines：字段名相同，时间以纳秒计";
    FORMAT_PORCUPINE: "Porcupine’s operations as JSON, and etcd’s robustness reports",
        "JSON 格式的 Porcupine 操作，以及 etcd 的健壮性测试报告";
    READING: "Reading", "正在读取";
    JUDGING: "Checking", "正在检查";
    CANCEL: "Cancel", "取消";
    NOT_READ: "Could not read this history", "无法读取这份历史记录";
    ASSUMED: "Assumed", "所作假设";
    LEFT_OUT: "Left out", "未纳入检查";
    MORE_OPTIONS: "More options", "更多选项";
    INFERRED: "automatic", "自动";
    FAULTS: "Faults in the file", "文件中的故障";
    KEYS: "Keys", "键";
    KEY: "key", "键";
    OPERATIONS: "operations", "操作数";
    HOLDS_UNTIL: "valid until", "成立至";
    THE_END: "the end", "结束";
    NOT_DECIDED: "unknown", "无法判定";
    STILL_JUDGED: "checking weaker models…", "正在检查较弱的模型……";
    PROMISES: "Consistency models", "一致性模型";
    OPERATION: "Operation", "操作";
    PICK_ONE: "Click an operation to see its invocation, its response and its lines in the file.",
        "点击一个操作，可查看它的调用、响应和在文件中的行。";
    FIND: "Find a client, a key or a value", "查找客户端、键或值";
    NOT_FOUND: "No matches.", "没有匹配项。";
    ENLARGE: "Enlarge", "放大显示";
    UNEXPLAINED: "violation", "违反";
    NO_ANSWER: "no response", "无响应";
    FAILED: "failed", "失败";
    WAS_TOLD: "result", "结果";
    WROTE: "argument", "参数";
    ASKED: "invoked", "调用";
    ANSWERED: "completed", "完成";
    LINES: "Lines", "行";
    COPY_TEST: "Copy as test", "复制为测试";
    COPIED: "Copied", "已复制";
    NEXT_BREAK: "Next key with a violation (J)", "下一个有违反的键（J）";
    PREVIOUS_BREAK: "Previous key with a violation", "上一个有违反的键";
    ALL_TIME: "Whole history", "整个历史";
    WINDOW: "Time range shown below", "下方显示的时间段";
    LEGEND: "← writes, → reads, ⇄ compares and sets. Equal values share a color and pattern. \
        Dashed: failed. Fading: no response. ✕: the violation. Thin gray: other keys. \
        Thin blue: more operations on this key.",
        "← 写入，→ 读取，⇄ 比较并交换。相同的值使用相同的颜色和图案。虚线：失败。渐隐：没有响应。\
        ✕：违规之处。灰色细条：其他键。蓝色细条：该键上的其他操作。";
    CLOSE_UP: "Operations on this key", "这个键的操作";
    SMALL: "The same anomaly, simulated", "同类异常的模拟";
    SMALL_WHY:
        "Two responses disagree about which value came first. See how that happens, message by message, in a run with three replicas.",
        "两个响应对值的先后顺序互相矛盾。可以在一次三副本的运行中，逐条消息地查看它是如何发生的。";
    SMALL_OPEN: "Open the simulation", "打开模拟";
}

fn both(en: String, zh: String) -> LocalizedText {
    LocalizedText { en, zh }
}

pub fn too_long(megabytes: usize) -> LocalizedText {
    both(
        format!("The file exceeds the limit of {megabytes} MB."),
        format!("文件超过了 {megabytes} MB 的上限。"),
    )
}

pub fn summary(operations: usize, clients: usize, keys: usize, open: usize, lang: Lang) -> String {
    let s = if keys == 1 { "" } else { "s" };
    text!(
        lang,
        "{operations} operations, {clients} clients, {keys} key{s}. {open} without a response.",
        "{operations} 个操作，{clients} 个客户端，{keys} 个键。{open} 个没有响应。"
    )
}

/// Labels a kind of match, such as `Client: 3 of 40`. `place` is the selected operation's index
/// among the matches.
pub fn found(kind: Kind, place: Option<usize>, count: usize, lang: Lang) -> String {
    let kind = match kind {
        Kind::Client => StaticText::new("Client", "客户端"),
        Kind::Key => StaticText::new("Key", "键"),
        Kind::Value => StaticText::new("Value", "值"),
    };
    let kind = kind.get(lang);
    match place {
        Some(place) => text!(lang, "{kind}: {} of {count}", "{kind}：{} / {count}", place + 1),
        None => text!(lang, "{kind}: {count}", "{kind}：{count}"),
    }
}

pub fn suffice(count: usize, lang: Lang) -> String {
    text!(lang, "Evidence: {count} operations", "证据：{count} 个操作")
}

pub fn more_keys(count: usize, lang: Lang) -> String {
    text!(lang, "{count} more keys pass", "另有 {count} 个键通过检查")
}

pub fn other_clients(count: usize, lang: Lang) -> String {
    text!(lang, "{count} others", "另外 {count} 个")
}

/// Returns the close-up's heading: the key's name, and its verdict with the time of any violation.
pub fn of_key(
    key: Option<&str>,
    until: Option<&str>,
    why_undecided: Option<&LocalizedText>,
    lang: Lang,
) -> (String, String) {
    let name = match key {
        Some(key) => text!(lang, "Key {key}", "键 {key}"),
        None => text!(lang, "All operations", "全部操作"),
    };
    let verdict = match (until, why_undecided) {
        (Some(until), _) => text!(
            lang,
            "valid until {until}, when the first violation occurs",
            "在 {until} 首次出现违反"
        ),
        (None, Some(why)) => text!(lang, "unknown: {}", "无法判定：{}", why.get(lang)),
        (None, None) => text!(lang, "no violation", "没有违反"),
    };
    (name, verdict)
}

/// The verdict on all keys, in a few words.
pub fn verdict(level: Level, broken: usize, keys: usize, is_decided: bool, lang: Lang) -> String {
    let violated = level.violated();
    let title = level.title().get(lang);
    let violated = violated.get(lang);
    match broken {
        0 if is_decided => level.holds().get(lang).to_string(),
        0 => text!(lang, "{title}: unknown", "{title}：无法判定"),
        _ if keys == 1 => violated.to_string(),
        _ => text!(
            lang,
            "{violated}: {broken} of {keys} keys",
            "{violated}：{keys} 个键中的 {broken} 个"
        ),
    }
}
