//! Errors of validation, with messages in both languages.

use std::fmt;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_sim::params::{ParamError, ParamKind};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

/// The largest number of nodes that have a twin.
pub const TWINS_MAX: usize = 10;
/// The largest number of characters in one text of a story.
pub const TEXT_LEN_MAX: usize = 4_000;

/// Why a scenario is not well-formed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScenarioError {
    UnknownProtocol {
        id: String,
    },
    Param(ParamError),
    At {
        place: Place,
        problem: Problem,
    },
    /// The error is in a further side of a comparison; the first is 1.
    Side {
        side: usize,
        error: Box<ScenarioError>,
    },
}

impl ScenarioError {
    /// The id of the unknown protocol, if that is the error, or of what can say more about it.
    pub(crate) fn unknown_protocol(&self) -> Option<&str> {
        match self {
            ScenarioError::UnknownProtocol { id } => Some(id),
            ScenarioError::Side { error, .. } => error.unknown_protocol(),
            ScenarioError::Param(ParamError::Unexplained { part }) => Some(part),
            ScenarioError::Param(_) | ScenarioError::At { .. } => None,
        }
    }
}

/// The part of a scenario that is wrong. Positions count from 0 here and from 1 when printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Base,
    Nodes,
    Until,
    Network,
    Link(Link),
    Disk,
    Request(usize),
    Fault(usize),
    Note(usize),
    /// A further side of a comparison; the first is 1.
    Side(usize),
    Story,
    /// This and the following are lists as a whole.
    Requests,
    Faults,
    Links,
    Notes,
    Sides,
}

/// The error, without its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    NoSuchNode {
        node: NodeId,
        nodes: usize,
    },
    SameNode {
        node: NodeId,
    },
    TooMany {
        found: usize,
        max: usize,
    },
    OutOfRange {
        what: Quantity,
        found: i64,
        min: i64,
        max: i64,
    },
    /// The least latency is above the greatest.
    Backwards {
        min_us: u64,
        max_us: u64,
    },
    OneSided,
    Unsorted,
    OtherProtocol {
        id: String,
    },
    UnknownEntry {
        id: String,
    },
    TextTooLong {
        chars: usize,
    },
    ControlCharacter,
    /// The protocol refuses the request. The message is the protocol's.
    Refused {
        message: String,
    },
    Twin(TwinProblem),
}

/// What is wrong with a fault that creates a twin or changes its side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TwinProblem {
    OfTwin,
    OnOwnSide,
    TooMany,
}

/// The meaning of a number that is out of range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    TimeUs,
    DurationUs,
    Ppm,
    RatePermille,
    Nth,
}

impl ScenarioError {
    /// The error as a sentence without its full stop.
    pub fn message(&self) -> LocalizedText {
        match self {
            ScenarioError::UnknownProtocol { id } => {
                localized!("unknown protocol \"{id}\"", "没有名为“{id}”的协议")
            }
            ScenarioError::Param(error) => say_param(error),
            ScenarioError::At { place, problem } => place.say_of(&problem.message()),
            ScenarioError::Side { side, error } => Place::Side(*side).say_of(&error.message()),
        }
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message().en)
    }
}

impl std::error::Error for ScenarioError {}

pub fn say_param(error: &ParamError) -> LocalizedText {
    let en = error.to_string();
    match error {
        ParamError::Unknown { key, known } => {
            LocalizedText::new(en, format!("未知参数“{key}”（已知：{}）", known.join("、")))
        }
        ParamError::Value { key, found, expected } => {
            let expected = match expected {
                ParamKind::Choice(choices) => format!("{} 之一", choices.join("、")),
                ParamKind::Number { min, max } => format!("{min} 到 {max} 的整数"),
                ParamKind::Quorum { max } => format!("majority、all 或 1 到 {max} 的整数"),
                ParamKind::Text => String::from("文本"),
            };
            LocalizedText::new(en, format!("参数 {key} 的值“{found}”无效（应为：{expected}）"))
        }
        ParamError::Text { zh, .. } => LocalizedText::new(en, zh),
        ParamError::Unexplained { part } => LocalizedText::new(en, format!("{part} 尚未加载")),
        ParamError::Together { message } => {
            LocalizedText::new(en, format!("这些参数不能同时使用：{message}"))
        }
    }
}

impl Place {
    /// Puts the place in front of a problem: "fault 1: node 8 does not exist".
    pub(crate) fn say_of(self, problem: &LocalizedText) -> LocalizedText {
        let place = self.message();
        localized!("{}: {}", "{}:{}", place, problem)
    }

    fn message(self) -> LocalizedText {
        let place = match self {
            Place::Base => StaticText::new("gallery entry", "所依据的场景"),
            Place::Nodes => StaticText::new("nodes", "节点"),
            Place::Until => StaticText::new("end of the run", "运行的结束时间"),
            Place::Network => StaticText::new("network", "网络"),
            Place::Disk => StaticText::new("disk", "磁盘"),
            Place::Story => StaticText::new("story", "说明文字"),
            Place::Requests => StaticText::new("requests", "请求"),
            Place::Faults => StaticText::new("faults", "故障"),
            Place::Links => StaticText::new("links", "链路"),
            Place::Notes => StaticText::new("notes", "说明"),
            Place::Sides => StaticText::new("sides", "并列的运行"),
            Place::Link((from, to)) => {
                let (from, to) = (from.0, to.0);
                return localized!("link from node {from} to {to}", "节点 {from} 到 {to} 的链路");
            }
            Place::Request(index) => return counted("request", "请求", index),
            Place::Fault(index) => return counted("fault", "故障", index),
            Place::Note(index) => return counted("note", "说明", index),
            Place::Side(index) => return counted("side", "并列的运行", index),
        };
        place.into()
    }
}

fn counted(en: &str, zh: &str, index: usize) -> LocalizedText {
    LocalizedText::new(format!("{en} {}", index + 1), format!("第 {} 个{zh}", index + 1))
}

impl Problem {
    /// The problem as a sentence without its place and full stop.
    pub fn message(&self) -> LocalizedText {
        match self {
            Problem::NoSuchNode { node, nodes } => LocalizedText::new(
                format!("node {} does not exist (there are {nodes}, numbered from 0)", node.0),
                format!("节点 {} 不存在（共 {nodes} 个节点，从 0 开始编号）", node.0),
            ),
            Problem::SameNode { node } => LocalizedText::new(
                format!("both ends are node {}", node.0),
                format!("两端是同一个节点 {}", node.0),
            ),
            Problem::TooMany { found, max } => localized!(
                "{found} is too many (at most {max})",
                "数量过多：{found} 个（最多 {max} 个）"
            ),
            Problem::OutOfRange { what, found, min, max } => {
                let [found, min, max] = [found, min, max].map(|number| what.written(*number));
                localized!(
                    "{} {found} is out of range ({min} to {max})",
                    "{} {found} 超出范围（{min} 到 {max}）",
                    what.message()
                )
            }
            Problem::Backwards { min_us, max_us } => localized!(
                "the minimum latency, {min_us} µs, is above the maximum, {max_us} µs",
                "最小延迟 {min_us} µs 大于最大延迟 {max_us} µs"
            ),
            Problem::OneSided => LocalizedText::new(
                "a partition needs at least one node on each side",
                "网络分区的每一侧至少要有一个节点",
            ),
            Problem::Unsorted => LocalizedText::new("not in order", "没有按顺序排列"),
            Problem::OtherProtocol { id } => {
                localized!("\"{id}\" belongs to another protocol", "“{id}”属于另一个协议")
            }
            Problem::UnknownEntry { id } => {
                localized!("unknown scenario \"{id}\"", "没有名为“{id}”的场景")
            }
            Problem::TextTooLong { chars } => localized!(
                "the text is too long: {chars} characters (at most {TEXT_LEN_MAX})",
                "文本过长：{chars} 个字符（最多 {TEXT_LEN_MAX} 个）"
            ),
            Problem::ControlCharacter => {
                LocalizedText::new("the text contains a control character", "文本中含有控制字符")
            }
            Problem::Refused { message } => LocalizedText::new(message.clone(), message.clone()),
            Problem::Twin(TwinProblem::OfTwin) => LocalizedText::new(
                "a twin can't have a twin; name the original to change its twin's side",
                "孪生节点不能再有孪生节点；要改变它的通信对象，请指定原节点",
            ),
            Problem::Twin(TwinProblem::OnOwnSide) => LocalizedText::new(
                "the side of a twin can't include the twin or its original",
                "孪生节点的通信对象不能包含它自己或原节点",
            ),
            Problem::Twin(TwinProblem::TooMany) => localized!(
                "at most {TWINS_MAX} nodes can have a twin",
                "最多只能有 {TWINS_MAX} 个节点拥有孪生节点"
            ),
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message().en)
    }
}

impl std::error::Error for Problem {}

impl Quantity {
    /// A time is written in milliseconds, as everywhere else.
    fn written(self, number: i64) -> String {
        if !matches!(self, Quantity::TimeUs | Quantity::DurationUs) {
            return number.to_string();
        }
        let sign = if number < 0 { "-" } else { "" };
        format!("{sign}{} ms", Time(number.unsigned_abs()))
    }

    fn message(self) -> StaticText {
        match self {
            Quantity::TimeUs => StaticText::new("the time", "时间"),
            Quantity::DurationUs => StaticText::new("the duration", "时长"),
            Quantity::Ppm => StaticText::new("the rate per million", "百万分率"),
            Quantity::RatePermille => {
                StaticText::new("the clock rate per thousand", "时钟速率(千分率)")
            }
            Quantity::Nth => {
                StaticText::new("the message's number on its link", "消息在链路上的序号")
            }
        }
    }
}
