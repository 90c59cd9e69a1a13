//! Texts about imported traces.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text};
use splitbrain_draw::ring_labels::grouped_by;
use splitbrain_import::trace::read::options as controls;
use splitbrain_import::trace::read::{
    Event, FROM_FILE, FROM_MESSAGE, FROM_TEXT, FROM_VARIABLE, NONE, Order, Origin, Trace,
};

pub const TRACE: StaticText = StaticText::new("Imported trace", "导入的轨迹");
pub const SEARCH: StaticText = StaticText::new("Search", "搜索");
pub const SEARCH_FOR: StaticText = StaticText::new("Search this trace", "在轨迹中搜索");
pub const NEXT: StaticText = StaticText::new("Next match", "下一个匹配");
pub const PREVIOUS: StaticText = StaticText::new("Previous match", "上一个匹配");
pub const ONLY: StaticText = StaticText::new("Only show matches", "只显示匹配项");
pub const EXECUTION: StaticText = StaticText::new("Execution", "执行");
pub const BESIDE: StaticText = StaticText::new("Compare with", "对比");
pub const NOTHING: StaticText = StaticText::new("none", "不对比");
pub const DIFFERS: StaticText =
    StaticText::new("The selected event is the first difference.", "选中的事件是第一处差异。");
pub const SAME: StaticText =
    StaticText::new("Every host has the same events in both.", "各主机的事件完全相同。");
pub const SPANS_OF: StaticText = StaticText::new("Trace", "所属轨迹");
pub const LANES: StaticText = controls::LANES.label;
pub const ALL: StaticText = StaticText::new("all traces", "全部轨迹");
pub const HOW: StaticText = StaticText::new("Search syntax", "搜索语法");
pub const HOW_WORDS: StaticText =
    StaticText::new("all of these words, ignoring case", "含全部这些词，不分大小写");
pub const HOW_QUOTES: StaticText = StaticText::new("this exact phrase", "完整短语");
pub const HOW_FIELD: StaticText = StaticText::new("in one field only", "只在一个字段中");
pub const HOW_NOT: StaticText = StaticText::new("exclude this word", "排除这个词");
pub const HOW_PATTERN: StaticText = StaticText::new("a regular expression", "正则表达式");
pub const FIELDS: StaticText = StaticText::new("Fields", "字段");
pub const OWN_TIME: StaticText = StaticText::new("Use the log’s timestamps", "使用日志的时间戳");
pub const HOSTS: StaticText = StaticText::new("Hosts", "主机");
pub const CONSTANTS: StaticText = StaticText::new(
    "Variables that never change have no lane. You can show them under “Hosts”.",
    "从不变化的变量没有泳道，可在“主机”中显示它们。",
);
pub const GUESS: StaticText = StaticText::new("Guess arrows from the text", "根据文本推测箭头");
pub const NOTHING_GUESSED: StaticText = StaticText::new(
    "No arrows could be guessed. That needs two lines such as “sent Ping to n2” and “received Ping from n1”.",
    "未能推测出箭头。推测需要“sent Ping to n2”和“received Ping from n1”这样成对的两行。",
);
pub const EARLIER: StaticText = StaticText::new("Earlier", "更早");
pub const LATER: StaticText = StaticText::new("Later", "更晚");
pub const READ_AS: StaticText = StaticText::new("Read as", "解析方式");
pub const AUTOMATIC: StaticText = StaticText::new("automatic", "自动");
pub const RULE: StaticText = controls::PATTERN.label;
pub const EXPRESSION: StaticText =
    StaticText::new("Regular expression that matches an event", "匹配每个事件的正则表达式");
pub const DELIMITER: StaticText =
    StaticText::new("Delimiter between executions (optional)", "各次执行之间的分隔表达式（可选）");
pub const RULE_HOW: StaticText = StaticText::new(
    "(?<event>…) captures an event’s text, (?<host>…) its host and (?<clock>…) its vector clock. Other named groups become fields. \\n matches a line break.",
    "(?<event>…) 捕获事件文本，(?<host>…) 捕获主机，(?<clock>…) 捕获向量时钟；其他命名分组成为字段。\\n 匹配换行。",
);
pub const BEGINNING: StaticText = StaticText::new(
    "This preview shows the start of the log. Press Enter to parse all of it.",
    "当前只预览日志开头。按回车键解析全部内容。",
);

/// Example regular expressions for common log formats.
pub const RULE_EXAMPLES: [&str; 3] = [
    r"(?<host>\S+) (?<event>.*)",
    r"(?<date>\S+ \S+) (?<level>\w+) (?<host>\S+): (?<event>.*)",
    r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})",
];

/// The value of a setting. Names of fields and formats are shown as they are.
pub fn setting_value(value: &str, lang: Lang) -> &str {
    match value {
        NONE => StaticText::new("none", "无").get(lang),
        FROM_FILE => StaticText::new("file name", "文件名").get(lang),
        FROM_MESSAGE => controls::FROM_MESSAGE_LABEL.get(lang),
        FROM_TEXT => controls::FROM_TEXT_LABEL.get(lang),
        FROM_VARIABLE => StaticText::new("each variable", "每个变量").get(lang),
        other => other,
    }
}

pub fn untitled(origin: Origin) -> StaticText {
    match origin {
        Origin::ShiViz => StaticText::new("Log", "日志"),
        Origin::JsonLines => StaticText::new("JSON log", "JSON 日志"),
        Origin::Events => StaticText::new("Event log", "事件日志"),
        Origin::Otlp | Origin::Jaeger | Origin::Zipkin => StaticText::new("Spans", "span"),
        Origin::Itf => StaticText::new("State trace", "状态轨迹"),
        Origin::Tlc => StaticText::new("Counterexample", "反例"),
    }
}

/// A number with commas between its thousands.
fn grouped(number: usize) -> String {
    grouped_by(number as u64, ',')
}

/// A number of things in English: `1 event`, `2,000 events`.
fn counted(count: usize, thing: &str) -> String {
    format!("{} {thing}{}", grouped(count), if count == 1 { "" } else { "s" })
}

/// A summary of the trace: its lanes and events.
pub fn summary(trace: &Trace, lang: Lang) -> String {
    let hosts = trace.hosts.len();
    let events = trace.events.len();
    let messages = trace.messages.len();
    let states = trace.events.last().map_or(0, |event| event.step as usize + 1);
    let has_states = trace.order == Order::Steps;
    let parts = if has_states {
        [(states, "state"), (hosts, "lane"), (events, "change")]
    } else {
        [(hosts, "host"), (events, "event"), (messages, "message")]
    };
    let counts = parts.map(|(count, thing)| counted(count, thing)).join(", ");
    if has_states {
        text!(lang, "{counts}", "{states} 个状态，{hosts} 条泳道，{events} 次变化")
    } else {
        text!(lang, "{counts}", "{hosts} 个主机，{events} 个事件，{messages} 条消息")
    }
}

/// Describes the window of events that is shown of a long trace.
pub fn window(shown: &Trace, whole: &Trace) -> LocalizedText {
    let number =
        |event: Option<&Event>| grouped(event.map_or(0, |event| event.number as usize + 1));
    let first = number(shown.events.first());
    let last = number(shown.events.last());
    let all = grouped(whole.events.len());
    localized!(
        "Showing events {first} to {last} of {all}",
        "显示 {all} 个事件中的第 {first} 至 {last} 个"
    )
}

/// Says how many lines of an event its row leaves out.
pub fn more_lines(count: usize, lang: Lang) -> String {
    let lines = counted(count, "line");
    text!(lang, "+{lines}", "+{count} 行")
}

/// The label of a button that moves a host up.
pub fn raise(host: &str) -> LocalizedText {
    localized!("Move {host} up", "上移 {host}")
}

pub fn found(count: usize, of: usize, lang: Lang) -> String {
    text!(lang, "{count} of {of} events", "{of} 个事件中的 {count} 个")
}
