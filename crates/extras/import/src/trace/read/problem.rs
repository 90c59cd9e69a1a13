//! Errors of imported traces. Each says where it is, what was expected, and what to do.

use std::fmt;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_scenario::encoding::InvalidText;

use crate::trace::read::options::Setting;
use crate::trace::read::pattern::{PatternError, PatternProblem, TooSlow};
use crate::trace::read::text_json::{JsonFault, Wanted};

/// The number of characters that a message quotes from the trace at most.
const SHOWN_MAX: usize = 60;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceError {
    /// The file, if several were joined.
    pub file: Option<String>,
    /// The line of the text, from 1, if it is known.
    pub line: Option<usize>,
    pub problem: Problem,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    TooLong {
        bytes: usize,
        max: usize,
    },
    TooManyEvents {
        max: usize,
    },
    TooManyHosts {
        max: usize,
    },
    NothingFound,
    /// JSON that is no trace and no scenario. The fields are those of its first object.
    UnknownJson {
        fields: Vec<String>,
    },
    /// The expression in the first line is wrong, or the delimiter in the second.
    Rule(PatternError),
    /// The expression lacks a group that it needs.
    NoGroup {
        name: &'static str,
    },
    TooSlow,
    NoSuchPart {
        part: String,
    },
    /// A line has what looks like a clock, but is none.
    Clock {
        text: String,
    },
    NoHost,
    NotInOwnClock {
        host: String,
    },
    /// Two events of a host have the same count in its clock. `line` is that of the other one.
    Twice {
        host: String,
        count: u64,
        line: usize,
    },
    GoesBack {
        host: String,
        of: String,
        was: u64,
        is: u64,
    },
    /// The event depends on itself.
    Circle {
        host: String,
    },
    Json(JsonFault),
    /// The value at a path has the wrong type.
    Shape {
        path: String,
        expected: Expected,
    },
    Number {
        path: String,
        text: String,
    },
    TooDeep,
    /// An override names something that the trace does not have.
    UnknownValue {
        setting: Setting,
        value: String,
        choices: String,
    },
    /// Two files can't be merged. Each is given as its name and its format.
    MixedFormats {
        files: [(String, &'static str); 2],
    },
    /// One of several files is something else, such as a scenario.
    NotATrace {
        file: String,
    },
    /// One of several files is no log, and not valid text.
    NotText {
        file: String,
        invalid: InvalidText,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    Object,
    States,
    State,
    Variables,
    Variable,
    Pairs,
    List,
    Loop,
    Spans,
}

impl TraceError {
    pub fn at(line: usize, problem: Problem) -> TraceError {
        TraceError { file: None, line: Some(line), problem }
    }

    /// An error of the whole trace.
    pub fn whole(problem: Problem) -> TraceError {
        TraceError { file: None, line: None, problem }
    }

    /// The error as a sentence without its full stop.
    pub fn message(&self) -> LocalizedText {
        let message = self.problem.message();
        let place = match (&self.file, self.line) {
            (Some(file), Some(line)) => {
                let file = shorten(file);
                localized!("{file}, line {line}: ", "{file} 第 {line} 行：")
            }
            (None, Some(line)) => localized!("line {line}: ", "第 {line} 行："),
            _ => return message,
        };
        localized!("{}{}", "{}{}", place, message)
    }
}

impl fmt::Display for TraceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message().en)
    }
}

impl std::error::Error for TraceError {}

impl fmt::Display for PatternError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&pattern_message(self).en)
    }
}

impl std::error::Error for PatternError {}

impl fmt::Display for TooSlow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Problem::TooSlow.message().en)
    }
}

impl std::error::Error for TooSlow {}

/// The list of supported formats, for errors about an unknown one.
const KNOWN: StaticText = StaticText::new(
    "logs with vector clocks, JSON lines, OpenTelemetry, Jaeger and Zipkin spans, traces of TLC \
     and P, ITF, and scenario files with fields such as scenario, seed and faults",
    "带向量时钟的日志、JSON 行、OpenTelemetry、Jaeger 与 Zipkin 的 span、TLC 与 P 的轨迹、ITF，\
     以及含 scenario、seed、faults 等字段的场景文件",
);

/// The hint on how to write a history of client operations.
const HISTORY_FORM: StaticText = StaticText::new(
    "write one line per invocation and one per response, such as {\"process\": 1, \"type\": \
     \"invoke\", \"f\": \"write\", \"key\": \"x\", \"value\": 1}, with type \"ok\" for the \
     response",
    "请为每次调用和每个响应各写一行，例如 {\"process\": 1, \"type\": \"invoke\", \"f\": \"write\", \"key\": \"x\", \
     \"value\": 1}，响应的 type 为 \"ok\"",
);

/// Whether an object's fields name a client and an operation, as those of a history do.
pub fn is_of_clients(fields: &[String]) -> bool {
    let has = |names: &[&str]| fields.iter().any(|field| names.contains(&field.as_str()));
    has(&["client", "process", "session"]) && has(&["op", "operation", "f", "function", "action"])
}

impl Problem {
    /// The problem as a sentence that does not name the line.
    pub fn message(&self) -> LocalizedText {
        match self {
            // Only one byte beyond the limit is read, so the true size is not known.
            Problem::TooLong { bytes, max } if *bytes == max + 1 => LocalizedText::new(
                format!("the trace is larger than {} MiB; open a smaller part of it", max >> 20),
                format!("轨迹超过 {} MiB 的上限；请截取一部分", max >> 20),
            ),
            Problem::TooLong { bytes, max } => localized!(
                "the trace is {bytes} bytes, but the limit is {max}; open a smaller part of it",
                "轨迹有 {bytes} 字节，最多读取 {max} 字节；请截取一部分"
            ),
            Problem::TooManyEvents { max } => localized!(
                "the trace has more than {max} events; open a smaller part of it",
                "轨迹中的事件多于 {max} 个；请截取一部分"
            ),
            Problem::TooManyHosts { max } => LocalizedText::new(
                format!(
                    "this is host {}, but the limit is {max} lanes; use an expression that \
                     matches fewer hosts",
                    max + 1
                ),
                format!("这是第 {} 个主机，而泳道只有 {max} 条；可用表达式减少主机数", max + 1),
            ),
            Problem::NoSuchPart { part } => {
                let part = shorten(part);
                localized!("there is no \"{part}\" in the trace", "轨迹中没有“{part}”")
            }
            Problem::TooDeep => LocalizedText::new("a value is nested too deeply", "值的嵌套过深"),
            Problem::UnknownValue { setting, value, choices } => {
                let name = setting.name();
                let label = setting.label().zh;
                let value = shorten(value);
                localized!(
                    "{name} can't be \"{value}\" in this trace; choose from {choices}",
                    "此轨迹的“{label}”不能是“{value}”；可选值：{choices}"
                )
            }
            Problem::MixedFormats { files: [(one, its), (other, theirs)] } => localized!(
                "{one} ({its}) and {other} ({theirs}) have different formats and can't be \
                     merged; open them separately",
                "{one}（{its}）与 {other}（{theirs}）格式不同，无法合并；请分别打开"
            ),
            Problem::NotATrace { file } => localized!(
                "{file} is not a trace, so it can't be opened with other files",
                "{file} 不是轨迹，不能与其他文件一起打开"
            ),
            Problem::NotText { file, invalid } => invalid.refusal(file),
            other => other.format_message().unwrap_or_else(|| other.clock_message()),
        }
    }

    /// Returns the message for a problem with the text's format or with the expression that reads
    /// it; `None` for other problems.
    fn format_message(&self) -> Option<LocalizedText> {
        Some(match self {
            Problem::NothingFound => LocalizedText::new(
                "no events found in a known format. An event is a line of text and a line with a \
                 host and a vector clock, such as n1 {\"n1\": 1}; for other formats, put a \
                 regular expression on the first line, such as (?<host>\\S+) (?<event>.*)",
                "没有找到已知格式的事件。一个事件由一行文本和一行主机名加向量时钟组成，例如 n1 {\"n1\": 1}；其他格式请在第一行写正则表达式，例如 \
                 (?<host>\\S+) (?<event>.*)",
            ),
            Problem::UnknownJson { fields } if is_of_clients(fields) => localized!(
                "this looks like a history of client operations; {}",
                "这看起来是客户端操作的历史记录；{}",
                HISTORY_FORM
            ),
            Problem::UnknownJson { fields } if fields.is_empty() => localized!(
                "this JSON has no fields, so it is none of the known forms: {}",
                "这段 JSON 没有任何字段，不属于任何已知格式：{}",
                KNOWN
            ),
            Problem::UnknownJson { fields } => {
                let fields: Vec<String> = fields.iter().map(|field| shorten(field)).collect();
                let fields = fields.join(", ");
                let StaticText { en, zh } = KNOWN;
                localized!(
                    "this JSON (with {fields}) is none of the known forms: {en}",
                    "这段 JSON（含 {fields}）不属于任何已知格式：{zh}"
                )
            }
            Problem::Rule(error) => pattern_message(error),
            Problem::NoGroup { name } => localized!(
                "the expression needs a group (?<{name}>…) that captures the {}",
                "表达式缺少用于捕获{}的分组 (?<{name}>…)",
                captured(name)
            ),
            Problem::TooSlow => LocalizedText::new(
                "the expression is too slow on this text; start it with ^, and avoid nested \
                 repetition such as (\\w+ ?)+",
                "该表达式在这段文本上耗时过长；请以 ^ 开头，并避免 (\\w+ ?)+ 这样的嵌套重复",
            ),
            Problem::Json(fault) => json_message(fault.wanted),
            Problem::Shape { path, expected } => {
                localized!("{path} should be {}", "{path} 应为{}", expected.message())
            }
            Problem::Number { path, text } => {
                let text = shorten(text);
                localized!("{path}: \"{text}\" is not an integer", "{path}：“{text}”不是整数")
            }
            _ => return None,
        })
    }

    fn clock_message(&self) -> LocalizedText {
        match self {
            Problem::Clock { text } => {
                let text = shorten(text);
                localized!(
                    "the clock {text} should map hosts to integers: {{\"n1\": 1}}",
                    "时钟 {text} 应为主机到整数的映射：{{\"n1\": 1}}"
                )
            }
            Problem::NoHost => LocalizedText::new("the event has no host", "事件没有主机名"),
            Problem::NotInOwnClock { host } => {
                let host = shorten(host);
                localized!("{host} is missing from its own clock", "{host} 不在自己的时钟里")
            }
            Problem::Twice { host, count, line } => {
                let host = shorten(host);
                localized!(
                    "event {count} of {host} already appears on line {line}; if the file has \
                         several executions, set a delimiter",
                    "{host} 的第 {count} 个事件已在第 {line} 行出现；如果文件包含多次执行，请设置分隔符"
                )
            }
            Problem::GoesBack { host, of, was, is } => {
                let host = shorten(host);
                let of = shorten(of);
                localized!(
                    "the clock of {host} goes backward: {of} was {was} and is now {is}",
                    "{host} 的时钟倒退：{of} 原为 {was}，现为 {is}"
                )
            }
            Problem::Circle { host } => {
                let host = shorten(host);
                localized!(
                    "the clocks form a cycle: this event on {host} happens before itself",
                    "时钟构成了环：{host} 的这个事件先于它自己发生"
                )
            }
            _ => LocalizedText::default(),
        }
    }
}

fn captured(group: &str) -> LocalizedText {
    LocalizedText::new(group, if group == "host" { "主机" } else { "事件文本" })
}

impl Expected {
    fn message(self) -> StaticText {
        match self {
            Expected::Object => StaticText::new("an object", "对象"),
            Expected::States => StaticText::new("a non-empty list of states", "非空的状态列表"),
            Expected::State => StaticText::new(
                "a state: an object with a value for each variable",
                "状态：含每个变量之值的对象",
            ),
            Expected::Variables => StaticText::new("a list of names", "名称的列表"),
            Expected::Variable => StaticText::new("present in every state", "在每个状态中存在"),
            Expected::Pairs => StaticText::new("a list of pairs", "键值对列表"),
            Expected::List => StaticText::new("a list", "列表"),
            Expected::Loop => StaticText::new("the index of a state", "某个状态的序号"),
            Expected::Spans => StaticText::new("a non-empty list of spans", "非空的 span 列表"),
        }
    }
}

fn json_message(wanted: Wanted) -> LocalizedText {
    let expected = match wanted {
        Wanted::Value => StaticText::new("a value", "一个值"),
        Wanted::Name => StaticText::new("a quoted field name", "带引号的字段名"),
        Wanted::Colon => StaticText::new("a colon", "冒号"),
        Wanted::CommaOr('}') => StaticText::new("a comma or }", "逗号或 }"),
        Wanted::CommaOr(_) => StaticText::new("a comma or ]", "逗号或 ]"),
        Wanted::Quote => StaticText::new("a closing quote", "结束引号"),
        Wanted::End => StaticText::new("the end of the file", "文件结尾"),
        Wanted::Less => return LocalizedText::new("a value is nested too deeply", "值的嵌套过深"),
    };
    localized!(
        "the JSON is malformed or truncated: expected {}",
        "JSON 格式错误或被截断：此处应为{}",
        expected
    )
}

fn pattern_message(error: &PatternError) -> LocalizedText {
    let at = error.at;
    let why = match error.wrong {
        PatternProblem::Unclosed => StaticText::new("a bracket is not closed", "括号没有闭合"),
        PatternProblem::Unopened => StaticText::new("unmatched closing bracket", "多余的右括号"),
        PatternProblem::NothingToRepeat => {
            StaticText::new("there is nothing to repeat", "没有可重复的内容")
        }
        PatternProblem::Unsupported => StaticText::new(
            "Unicode properties such as \\p{L} are not supported",
            "不支持 \\p{L} 等 Unicode 属性",
        ),
        PatternProblem::Group => StaticText::new(
            "a group should be (…), (?:…), (?<name>…) or a lookaround, and \\k<name> should \
             name one",
            "分组应为 (…)、(?:…)、(?<name>…) 或环视，\\k<name> 应引用已有的分组",
        ),
        PatternProblem::RepeatedName => {
            StaticText::new("two groups have the same name", "两个分组同名")
        }
        PatternProblem::Range => {
            StaticText::new("a range ends before it begins", "范围的终点小于起点")
        }
        PatternProblem::TooLarge => StaticText::new("the expression is too large", "表达式过大"),
    };
    localized!("invalid expression at character {at}: {}", "表达式在第 {at} 个字符处有误：{}", why)
}

/// Makes a text fit to be quoted: not too long, and without line breaks.
pub fn shorten(text: &str) -> String {
    let shown = |c: char| if c.is_control() { '␣' } else { c };
    let mut short: String = text.chars().take(SHOWN_MAX).map(shown).collect();
    if text.chars().nth(SHOWN_MAX).is_some() {
        short.push('…');
    }
    short
}
