//! Words about imported histories.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_import::history::view::search::Kind;

use crate::strings::words;

words! {
    HISTORY: "Imported history", "导入的历史记录";
    PASTED: "Pasted text", "粘贴的文本";
    TITLE: "What were your clients told?", "你的客户端得到了什么答复？";
    LEAD: "Open a history of your system: who asked for what, and what was answered. You see \
        whether one order explains all answers, and if not, the first answer that none explains, \
        and why.",
        "打开你系统的历史记录：谁请求了什么、得到了什么答复。你会看到是否有一种顺序能解释全部答复；\
        如果没有，会指出第一个无法解释的答复和原因。";
    OPEN_FILE: "Open a file…", "打开文件…";
    DROP: "or drop it anywhere, or paste it", "也可以拖到页面上，或直接粘贴";
    STAYS: "Nothing is uploaded: the file stays in this browser.",
        "不会上传任何内容：文件不会离开浏览器。";
    TRY: "Try one of these", "先试试这些";
    FORMATS: "What can be read", "可以读取的格式";
    FORMAT_JEPSEN: "Jepsen: history.edn, history.txt or the log",
        "Jepsen：history.edn、history.txt 或日志";
    FORMAT_KNOSSOS: "Knossos and Porcupine: their logs", "Knossos 和 Porcupine：它们的日志";
    FORMAT_JSON: "JSON, one event a line, with the same names; times are nanoseconds",
        "JSON：每行一个事件，字段名相同，时间以纳秒计";
    READING: "Reading", "正在读取";
    JUDGING: "Judging", "正在判定";
    NOT_READ: "This is no history that can be read", "无法读取这份历史记录";
    JUDGED_AS: "Judged as", "判定为";
    AT_FIRST: "At first", "初始值";
    FAULTS: "Faults in the file", "文件中的故障";
    KEYS: "Keys", "键";
    KEY: "key", "键";
    OPERATIONS: "operations", "操作数";
    HOLDS_UNTIL: "holds until", "成立至";
    THE_END: "the end", "结束";
    NOT_DECIDED: "not decided", "未能判定";
    STILL_JUDGED: "judging weaker promises…", "正在判定较弱的保证…";
    PROMISES: "What clients can rely on", "客户端可以依赖什么";
    OPERATION: "Operation", "操作";
    PICK_ONE: "Click on a bar: what was asked, what was answered, and the lines of the file.",
        "点击一个条形，可查看请求、答复和文件中的行。";
    FIND: "Find a client, a key or a value", "查找客户端、键或值";
    NOT_FOUND: "Nothing has this name.", "没有叫这个名字的。";
    ENLARGE: "Show it large", "放大显示";
    UNEXPLAINED: "unexplained", "无法解释";
    NO_ANSWER: "no answer", "没有答复";
    FAILED: "failed", "失败";
    WAS_TOLD: "was told", "得到";
    WROTE: "asked for", "请求";
    ASKED: "asked", "提问";
    ANSWERED: "answered", "答复";
    LINES: "Lines", "行";
    COPY_TEST: "Copy as a test", "复制为测试";
    COPIED: "Copied", "已复制";
    NEXT_BREAK: "Next key without an order (J)", "下一个没有顺序的键（J）";
    PREVIOUS_BREAK: "Previous key without an order", "上一个没有顺序的键";
    ALL_TIME: "The whole time", "全部时间";
    WINDOW: "The part of the time that is shown below", "下方显示的时间段";
    CLOSE_UP: "Operations of this key", "这个键的操作";
    SMALL: "The same in small", "同样的问题，小规模";
    SMALL_WHY: "Two answers that contradict each other about what came first: here is a run of \
        three copies that does it, with every message.",
        "两个答复对先后顺序的说法互相矛盾：这里有一个三副本的运行，能看到每条消息。";
    SMALL_OPEN: "Open that run", "打开那次运行";
}

fn both(en: String, zh: String) -> LocalizedText {
    LocalizedText { en, zh }
}

pub fn too_long(megabytes: usize) -> LocalizedText {
    both(
        format!("The file is longer than {megabytes} MB, which is the limit here."),
        format!("文件超过 {megabytes} MB，超出了这里的上限。"),
    )
}

pub fn no_operations() -> LocalizedText {
    both("There is no operation in it.".into(), "其中没有任何操作。".into())
}

pub fn summary(operations: usize, clients: usize, keys: usize, open: usize, lang: Lang) -> String {
    match lang {
        Lang::En => {
            let keys = if keys == 1 { "1 key".into() } else { format!("{keys} keys") };
            format!(
                "{operations} operations, {clients} clients, {keys}. Without an answer: {open}."
            )
        }
        Lang::Zh => {
            format!("{operations} 个操作，{clients} 个客户端，{keys} 个键。{open} 个没有答复。")
        }
    }
}

/// `Client: 3 of 40`, with the place of the operation that is picked.
pub fn found(kind: Kind, place: Option<usize>, count: usize, lang: Lang) -> String {
    let (en, zh) = match kind {
        Kind::Client => ("Client", "客户端"),
        Kind::Key => ("Key", "键"),
        Kind::Value => ("Value", "值"),
    };
    match (lang, place) {
        (Lang::En, Some(place)) => format!("{en}: {} of {count}", place + 1),
        (Lang::Zh, Some(place)) => format!("{zh}：{} / {count}", place + 1),
        (Lang::En, None) => format!("{en}: {count}"),
        (Lang::Zh, None) => format!("{zh}：{count}"),
    }
}

pub fn suffice(count: usize, lang: Lang) -> String {
    match lang {
        Lang::En => format!("These {count} suffice"),
        Lang::Zh => format!("这 {count} 个操作就足够"),
    }
}

pub fn more_keys(count: usize, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{count} more keys hold"),
        Lang::Zh => format!("另有 {count} 个键成立"),
    }
}

pub fn other_clients(count: usize, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{count} others"),
        Lang::Zh => format!("另外 {count} 个"),
    }
}

/// The heading of the operations below, and until when their key holds.
pub fn of_key(
    key: Option<&str>,
    until: Option<&str>,
    is_decided: bool,
    lang: Lang,
) -> (String, String) {
    let name = match (lang, key) {
        (Lang::En, Some(key)) => format!("Key {key}"),
        (Lang::Zh, Some(key)) => format!("键 {key}"),
        (Lang::En, None) => "All operations".into(),
        (Lang::Zh, None) => "全部操作".into(),
    };
    let verdict = match (lang, until) {
        (Lang::En, Some(until)) => {
            format!("up to {until} one order explains all answers, and from then on none does")
        }
        (Lang::Zh, Some(until)) => {
            format!("到 {until} 为止有顺序能解释全部答复，从那时起就没有了")
        }
        (Lang::En, None) if is_decided => "one order explains all answers".into(),
        (Lang::Zh, None) if is_decided => "有一种顺序能解释全部答复".into(),
        (Lang::En, None) => "too many orders are possible to tell".into(),
        (Lang::Zh, None) => "可能的顺序太多，无法判定".into(),
    };
    (name, verdict)
}

/// The verdict on all keys, in a few words.
pub fn verdict(
    is_transactions: bool,
    broken: usize,
    keys: usize,
    is_decided: bool,
    lang: Lang,
) -> String {
    let level = match (lang, is_transactions) {
        (Lang::En, true) => "strictly serializable",
        (Lang::En, false) => "linearizable",
        (Lang::Zh, true) => "严格可串行化",
        (Lang::Zh, false) => "线性一致",
    };
    match (lang, broken) {
        (Lang::En, 0) if is_decided => format!("All of it is {level}"),
        (Lang::Zh, 0) if is_decided => format!("全部满足{level}"),
        (Lang::En, 0) => format!("Not decided whether it is {level}"),
        (Lang::Zh, 0) => format!("未能判定是否{level}"),
        (Lang::En, _) if keys == 1 => format!("Not {level}"),
        (Lang::Zh, _) if keys == 1 => format!("不满足{level}"),
        (Lang::En, _) => format!("Not {level}: {broken} of {keys} keys"),
        (Lang::Zh, _) => format!("不满足{level}：{keys} 个键中的 {broken} 个"),
    }
}
