//! Errors of scenario files, with messages in both languages.

use std::fmt;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::params::ParamError;

use crate::file::{FILE_BYTES_MAX, FILE_VERSION};
use crate::link::syntax::Expected;
use crate::problem::{Place, ScenarioError, say_param};

/// Why a file was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileError {
    TooLong {
        bytes: usize,
    },
    NotAnObject,
    Newer {
        v: u64,
    },
    /// The text is no JSON. The message is that of the JSON parser.
    Syntax {
        line: usize,
        column: usize,
        message: String,
    },
    UnknownField {
        path: String,
        known: Vec<&'static str>,
    },
    Missing {
        path: String,
    },
    /// The value has another type than `expected`.
    Shape {
        path: String,
        expected: Shape,
    },
    UnknownScenario {
        id: String,
    },
    UnknownNode {
        place: Place,
        name: String,
    },
    /// A fault needs exactly one key that names its kind, and `found` were there.
    Acts {
        index: usize,
        found: usize,
    },
    Latency {
        place: Place,
    },
    Word {
        index: usize,
        word: String,
    },
    Made {
        text: String,
    },
    Param(ParamError),
    ParamKind {
        key: String,
    },
    RepeatedLink {
        from: String,
        to: String,
    },
    Scenario(ScenarioError),
}

/// The type of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Object,
    List,
    Text,
    Bool,
    Whole { min: i64, max: u64 },
}

impl Shape {
    fn say_of(self, path: &str) -> LocalizedText {
        let expected = match self {
            Shape::Object => LocalizedText::new("an object", "对象"),
            Shape::List => LocalizedText::new("a list", "列表"),
            Shape::Text => LocalizedText::new("a string", "字符串"),
            Shape::Bool => LocalizedText::new("true or false", "true 或 false"),
            Shape::Whole { min, max } => {
                localized!("an integer from {min} to {max}", "{min} 到 {max} 的整数")
            }
        };
        localized!("{path} should be {}", "{path} 应为{}", expected)
    }
}

impl FileError {
    /// The id of the unknown protocol or scenario, if that is the error.
    pub fn unknown_scenario(&self) -> Option<&str> {
        match self {
            FileError::UnknownScenario { id } => Some(id),
            FileError::Param(ParamError::Unexplained { part }) => Some(part),
            FileError::Scenario(error) => error.unknown_protocol(),
            _ => None,
        }
    }

    /// The error as a sentence without its full stop.
    pub fn message(&self) -> LocalizedText {
        match self {
            FileError::TooLong { bytes } => localized!(
                "the file is too large: {bytes} bytes (at most {FILE_BYTES_MAX})",
                "文件过大：{bytes} 字节（最多 {FILE_BYTES_MAX} 字节）"
            ),
            FileError::NotAnObject => LocalizedText::new(
                "a scenario file must be a JSON object that starts with {",
                "场景文件是一个 JSON 对象，以 { 开头",
            ),
            FileError::Newer { v } => localized!(
                "the file is version {v}, but this program supports up to {FILE_VERSION}",
                "文件版本为 {v}；本程序最高支持版本 {FILE_VERSION}"
            ),
            FileError::Syntax { line, column, message } => localized!(
                "line {line}, column {column}: {message}",
                "第 {line} 行第 {column} 列：{message}"
            ),
            FileError::UnknownField { path, known } => say_unknown(path, known),
            FileError::Missing { path } => {
                localized!("{path} is missing", "缺少 {path}")
            }
            FileError::Shape { path, expected } => expected.say_of(path),
            FileError::UnknownScenario { id } => {
                localized!("unknown scenario \"{id}\"", "没有名为“{id}”的场景")
            }
            FileError::UnknownNode { place, name } => placed(
                *place,
                format!("unknown node \"{name}\""),
                format!("没有名为“{name}”的节点"),
            ),
            FileError::Acts { index, found } => placed(
                Place::Fault(*index),
                format!("expected one fault next to \"at_us\", found {found}"),
                format!("除“at_us”外应恰有一个故障，实际有 {found} 个"),
            ),
            FileError::Latency { place } => placed(
                *place,
                "a latency is fixed_us, or min_us with max_us, or min_us with mean_us",
                "延迟应为 fixed_us，或 min_us 与 max_us，或 min_us 与 mean_us",
            ),
            FileError::Word { index, word } => {
                let expected = Expected::Word.message();
                placed(
                    Place::Request(*index),
                    format!("\"{word}\" should be {}", expected.en),
                    format!("“{word}”应为{}", expected.zh),
                )
            }
            FileError::Made { text } => {
                let expected = Expected::Made.message();
                localized!("made is \"{text}\", expected {}", "made 为“{text}”，应为{}", expected)
            }
            FileError::Param(error) => say_param(error),
            FileError::ParamKind { key } => localized!(
                "parameter \"{key}\" should be a string or a number",
                "参数“{key}”应为字符串或数字"
            ),
            FileError::RepeatedLink { from, to } => localized!(
                "the link from {from} to {to} is set twice",
                "{from} 到 {to} 的链路设置了两次"
            ),
            FileError::Scenario(error) => error.message(),
        }
    }
}

fn say_unknown(path: &str, known: &[&str]) -> LocalizedText {
    let known = known.join(", ");
    localized!("unknown field {path} (known: {known})", "未知字段 {path}（已知：{known}）")
}

fn placed(place: Place, en: impl Into<String>, zh: impl Into<String>) -> LocalizedText {
    place.say_of(&LocalizedText::new(en, zh))
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message().en)
    }
}

impl std::error::Error for FileError {}
