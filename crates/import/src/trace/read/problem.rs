//! Errors of imported traces. Each says where it is, what was expected, and what to do.

use std::fmt;

use splitbrain_base::lang::{LocalizedText, StaticText};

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
    /// Two events of a host have the same number. `line` is that of the other one.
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
        let said = self.problem.message();
        let (en, zh) = match (&self.file, self.line) {
            (Some(file), Some(line)) => {
                let file = shorten(file);
                (format!("{file}, line {line}: "), format!("{file} 第 {line} 行："))
            }
            (None, Some(line)) => (format!("line {line}: "), format!("第 {line} 行：")),
            _ => return said,
        };
        LocalizedText::new(en + &said.en, zh + &said.zh)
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
        f.write_str(&say_rule(self).en)
    }
}

impl std::error::Error for PatternError {}

impl fmt::Display for TooSlow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Problem::TooSlow.message().en)
    }
}

impl std::error::Error for TooSlow {}

/// The forms that are known, for messages about texts of another form.
const KNOWN: StaticText = StaticText::new(
    "logs with vector clocks, JSON lines, spans of OpenTelemetry, Jaeger and Zipkin, ITF, and scenarios with fields such as scenario, seed and faults",
    "带向量时钟的日志、JSON 行、OpenTelemetry、Jaeger 与 Zipkin 的 span、ITF，以及含 scenario、seed、faults 等字段的场景文件",
);

/// How to write down what clients asked and were told.
const HISTORY_FORM: StaticText = StaticText::new(
    "write a line for each question and a line for each answer, such as {\"process\": 1, \"type\": \"invoke\", \"f\": \"write\", \"key\": \"x\", \"value\": 1}, with \"ok\" for the answer",
    "请为每个请求和每个答复各写一行，例如 {\"process\": 1, \"type\": \"invoke\", \"f\": \"write\", \"key\": \"x\", \"value\": 1}，答复的 type 为 \"ok\"",
);

/// Whether the fields of an object tell who asked and what for.
pub fn is_of_clients(fields: &[String]) -> bool {
    let has = |names: &[&str]| fields.iter().any(|field| names.contains(&field.as_str()));
    has(&["client", "process", "session"]) && has(&["op", "operation", "f", "function", "action"])
}

impl Problem {
    /// The problem as a sentence that does not name the line.
    pub fn message(&self) -> LocalizedText {
        match self {
            Problem::TooLong { bytes, max } => LocalizedText::new(
                format!("the trace has {bytes} bytes, and at most {max} are read; cut out a part"),
                format!("轨迹有 {bytes} 字节，最多读取 {max} 字节；请截取一部分"),
            ),
            Problem::TooManyEvents { max } => LocalizedText::new(
                format!("the trace has more than {max} events; cut out a part"),
                format!("轨迹中的事件多于 {max} 个；请截取一部分"),
            ),
            Problem::TooManyHosts { max } => LocalizedText::new(
                format!(
                    "this is host {}, and there are {max} lanes; an expression can name fewer hosts",
                    max + 1
                ),
                format!("这是第 {} 个主机，而泳道只有 {max} 条；可用表达式减少主机数", max + 1),
            ),
            Problem::NoSuchPart { part } => {
                let part = shorten(part);
                LocalizedText::new(
                    format!("there is no \"{part}\" in the trace"),
                    format!("轨迹中没有“{part}”"),
                )
            }
            Problem::TooDeep => LocalizedText::new("a value is nested too deeply", "值的嵌套过深"),
            other => other.say_of_form().unwrap_or_else(|| other.say_of_clock()),
        }
    }

    /// Problems with the form of the text or with the expression that reads it.
    fn say_of_form(&self) -> Option<LocalizedText> {
        Some(match self {
            Problem::NothingFound => LocalizedText::new(
                "no event of a known form is found in this text. An event is one line of text and one line with host and vector clock, such as n1 {\"n1\": 1}; for any other form, write an expression into the first line, such as (?<host>\\S+) (?<event>.*)",
                "这段文字中找不到已知形式的事件。一个事件由一行文字和一行主机名与向量时钟组成，例如 n1 {\"n1\": 1}；其他形式请在第一行写出表达式，例如 (?<host>\\S+) (?<event>.*)",
            ),
            Problem::UnknownJson { fields } if is_of_clients(fields) => LocalizedText::new(
                format!("this looks like what clients asked and were told; {}", HISTORY_FORM.en),
                format!("这看起来是客户端的请求与答复；{}", HISTORY_FORM.zh),
            ),
            Problem::UnknownJson { fields } => {
                let fields: Vec<String> = fields.iter().map(|field| shorten(field)).collect();
                let (fields, StaticText { en, zh }) = (fields.join(", "), KNOWN);
                LocalizedText::new(
                    format!("this JSON (with {fields}) has none of the known forms: {en}"),
                    format!("这段 JSON（含 {fields}）不属于任何已知形式：{zh}"),
                )
            }
            Problem::Rule(error) => say_rule(error),
            Problem::NoGroup { name } => LocalizedText::new(
                format!("the expression has no group (?<{name}>…), which should find the {name}"),
                format!("表达式中没有分组 (?<{name}>…)，它用于找到{}", group_zh(name)),
            ),
            Problem::TooSlow => LocalizedText::new(
                "the expression takes too long on this text; .* twice in a row is a usual reason",
                "该表达式在这段文字上耗时过长；常见原因是连续使用 .*",
            ),
            Problem::Json(fault) => say_json(fault.wanted),
            Problem::Shape { path, expected } => {
                let (en, zh) = expected.message();
                LocalizedText::new(format!("{path} should be {en}"), format!("{path} 应为{zh}"))
            }
            Problem::Number { path, text } => {
                let text = shorten(text);
                LocalizedText::new(
                    format!("{path}: \"{text}\" is no whole number"),
                    format!("{path}：“{text}”不是整数"),
                )
            }
            _ => return None,
        })
    }

    fn say_of_clock(&self) -> LocalizedText {
        match self {
            Problem::Clock { text } => {
                let text = shorten(text);
                LocalizedText::new(
                    format!("the clock {text} should have whole numbers by host: {{\"n1\": 1}}"),
                    format!("时钟 {text} 应为各主机的整数：{{\"n1\": 1}}"),
                )
            }
            Problem::NoHost => LocalizedText::new("the event has no host", "事件没有主机名"),
            Problem::NotInOwnClock { host } => {
                let host = shorten(host);
                LocalizedText::new(
                    format!("{host} is missing from its own clock"),
                    format!("{host} 不在自己的时钟里"),
                )
            }
            Problem::Twice { host, count, line } => {
                let host = shorten(host);
                LocalizedText::new(
                    format!(
                        "event {count} of {host} is in line {line} already; for several executions in one file, write a delimiter"
                    ),
                    format!(
                        "{host} 的第 {count} 个事件已在第 {line} 行出现；一个文件有多次执行时，请写出分隔符"
                    ),
                )
            }
            Problem::GoesBack { host, of, was, is } => {
                let (host, of) = (shorten(host), shorten(of));
                LocalizedText::new(
                    format!("the clock of {host} goes back: {of} was {was} and is {is}"),
                    format!("{host} 的时钟倒退：{of} 原为 {was}，现为 {is}"),
                )
            }
            Problem::Circle { host } => {
                let host = shorten(host);
                LocalizedText::new(
                    format!("by the clocks, this event of {host} comes behind itself"),
                    format!("按时钟，{host} 的这个事件发生在它自己之后"),
                )
            }
            _ => LocalizedText::default(),
        }
    }
}

fn group_zh(name: &str) -> &'static str {
    match name {
        "host" => "主机",
        _ => "事件文字",
    }
}

impl Expected {
    fn message(self) -> (&'static str, &'static str) {
        match self {
            Expected::Object => ("an object", "对象"),
            Expected::States => ("a list of states, at least one", "状态的列表，至少一个"),
            Expected::State => {
                ("a state: an object with a value for each variable", "状态：含每个变量之值的对象")
            }
            Expected::Variables => ("a list of names", "名称的列表"),
            Expected::Variable => ("there in every state", "在每个状态中存在"),
            Expected::Pairs => ("a list of pairs", "成对的列表"),
            Expected::List => ("a list", "列表"),
            Expected::Loop => ("the number of a state", "某个状态的序号"),
            Expected::Spans => ("a list of spans, at least one", "span 的列表，至少一个"),
        }
    }
}

fn say_json(wanted: Wanted) -> LocalizedText {
    let (en, zh) = match wanted {
        Wanted::Value => ("a value", "一个值"),
        Wanted::Name => ("the name of a field, in quotes", "带引号的字段名"),
        Wanted::Colon => ("a colon", "冒号"),
        Wanted::CommaOr('}') => ("a comma or }", "逗号或 }"),
        Wanted::CommaOr(_) => ("a comma or ]", "逗号或 ]"),
        Wanted::Quote => ("the quotation mark that ends a text", "文字末尾的引号"),
        Wanted::End => ("the end of the file", "文件结尾"),
        Wanted::Less => return LocalizedText::new("a value is nested too deeply", "值的嵌套过深"),
    };
    LocalizedText::new(
        format!("the JSON is damaged or cut off: {en} should follow"),
        format!("JSON 已损坏或被截断：此处应为{zh}"),
    )
}

fn say_rule(error: &PatternError) -> LocalizedText {
    let at = error.at;
    let (en, zh) = match error.wrong {
        PatternProblem::Unclosed => ("a bracket is not closed", "括号没有闭合"),
        PatternProblem::Unopened => ("a bracket is closed that was not opened", "多余的右括号"),
        PatternProblem::NothingToRepeat => ("there is nothing to repeat", "没有可重复的内容"),
        PatternProblem::Unsupported => (
            "look-around, back references and properties are not understood",
            "不支持环视、反向引用和字符属性",
        ),
        PatternProblem::Group => {
            ("a group should be (…), (?:…) or (?<name>…)", "分组应为 (…)、(?:…) 或 (?<name>…)")
        }
        PatternProblem::RepeatedName => ("two groups have the same name", "两个分组同名"),
        PatternProblem::Range => ("a range ends before it begins", "范围的终点小于起点"),
        PatternProblem::TooLarge => ("the expression is too large", "表达式过大"),
    };
    LocalizedText::new(
        format!("the expression is wrong at character {at}: {en}"),
        format!("表达式在第 {at} 个字符处有误：{zh}"),
    )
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
