//! The time and memory limits of a check, and the reasons why a check is undecided.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::bounded::Undecided;
use splitbrain_judge::budget;
use splitbrain_presentation::localized;

use crate::history::read::{End, Operation, Places};
use crate::history::view::proof::{answer, when_in};
use crate::history::view::skipped;
use crate::interface::Interface;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The time limit for all keys and levels together; `None` for no limit. The required level may
    /// use all of it; the others get steps in proportion to the history.
    pub seconds: Option<u32>,
    /// The limit on the estimated memory of the history and the check's tables.
    pub megabytes: u32,
}

impl Limits {
    pub const SECONDS: u32 = 60;
    pub const MEGABYTES: u32 = 4096;

    pub fn new(seconds: Option<u32>, megabytes: u32) -> Limits {
        Limits { seconds, megabytes }
    }
}

impl Default for Limits {
    fn default() -> Limits {
        Limits::new(Some(Limits::SECONDS), Limits::MEGABYTES)
    }
}

/// Why a check could not settle its verdict, or whether a violation is the first. Operations are
/// identified by their indices in the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Open {
    pub cause: Cause,
    /// The operation up to whose response the history is known to be legal.
    pub explained: Option<usize>,
}

/// The judge's [`Cause`](budget::Cause), in a form that a worker can send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    Time,
    Memory,
    Canceled,
    Steps,
    Sessions,
    RepeatedValue {
        first: usize,
        second: usize,
    },
    NoRealTime,
    NeverRead,
    NeverWritten,
    NoFinalRead,
    /// The operation on this line was left out, and could explain a violation.
    Skipped {
        line: u32,
    },
    /// The write on this line has a field that was not read, and could be a condition.
    UnreadField {
        line: u32,
    },
}

impl Cause {
    /// Returns the stable identifier of the cause in machine-readable output.
    pub fn id(self) -> &'static str {
        match self {
            Cause::Time => "time",
            Cause::Memory => "memory",
            Cause::Canceled => "canceled",
            Cause::Steps => "steps",
            Cause::Sessions => "sessions",
            Cause::RepeatedValue { .. } => "repeated-value",
            Cause::NoRealTime => "no-real-time",
            Cause::NeverRead | Cause::NoFinalRead => "never-read",
            Cause::NeverWritten => "never-written",
            Cause::Skipped { .. } => "skipped-function",
            Cause::UnreadField { .. } => "unread-field",
        }
    }
}

fn unread_field(line: u32, places: &Places) -> LocalizedText {
    let line = places.line(line);
    localized!("the write on {} has a field that was not read.", "{}的写入中有未读取的字段。", line)
}

impl Open {
    /// Converts the judge's result. `place` maps the judge's index of an operation to its index in
    /// the history.
    pub(crate) fn new(undecided: Undecided, place: impl Fn(usize) -> usize) -> Open {
        let cause = match undecided.cause {
            budget::Cause::Time => Cause::Time,
            budget::Cause::Memory => Cause::Memory,
            budget::Cause::Canceled => Cause::Canceled,
            budget::Cause::Steps => Cause::Steps,
            budget::Cause::Sessions => Cause::Sessions,
            budget::Cause::RepeatedValue { first, second } => {
                Cause::RepeatedValue { first: place(first), second: place(second) }
            }
            budget::Cause::NoRealTime => Cause::NoRealTime,
            budget::Cause::NeverRead => Cause::NeverRead,
        };
        Open { cause, explained: undecided.explained.map(place) }
    }

    /// Describes the cause, what would help, and up to where the history is legal. The text is
    /// meant to follow a colon.
    pub fn describe(&self, operations: &[Operation], places: &Places) -> LocalizedText {
        let cause = self.because(operations, places);
        let Some(last) = self.explained.and_then(|last| answer(&operations[last])) else {
            return cause;
        };
        let last = when_in(places, last);
        localized!(
            "{} There is no violation up to the response at {last}.",
            "{}到 {last} 的响应为止没有违反。",
            cause
        )
    }

    fn because(&self, operations: &[Operation], places: &Places) -> LocalizedText {
        match self.cause {
            Cause::Time => match places.interface {
                Interface::CommandLine => localized!(
                    "the time limit was reached (splitbrain judge --time raises it).",
                    "已达到时间上限（可用 splitbrain judge --time 提高）。"
                ),
                Interface::Page => localized!("the time limit was reached.", "已达到时间上限。"),
            },
            Cause::Memory => match places.interface {
                Interface::CommandLine => localized!(
                    "the memory limit was reached (splitbrain judge --memory raises it).",
                    "已达到内存上限（可用 splitbrain judge --memory 提高）。"
                ),
                Interface::Page => localized!(
                    "the memory limit was reached. The command line can use more memory.",
                    "已达到内存上限。命令行可以使用更多内存。"
                ),
            },
            Cause::Canceled => localized!("the check was canceled.", "检查已取消。"),
            Cause::Steps => localized!(
                "the search for an order reached its step limit.",
                "对操作顺序的搜索已达到步数上限。"
            ),
            Cause::Sessions => localized!(
                "there are too many sessions to track (each process is one).",
                "会话太多，无法逐一跟踪（每个进程是一个会话）。"
            ),
            Cause::RepeatedValue { first, second } => {
                let is_alone = first == second;
                let [first, second] =
                    [first, second].map(|at| when_in(places, operations[at].asked));
                let fact = if is_alone {
                    localized!(
                        "the write at {second} repeats a value that its key had before",
                        "{second} 的写入重复了该键已有过的值"
                    )
                } else {
                    localized!(
                        "the write at {second} repeats the value written at {first}",
                        "{second} 的写入重复了 {first} 写入的值"
                    )
                };
                localized!(
                    "{}, so reads do not identify their writers (write each value only once per key).",
                    "{}，因此无法确定读到的是哪次写入（每个键的每个值应只写一次）。",
                    fact
                )
            }
            Cause::NoRealTime => localized!(
                "the history has no invocations, so the real-time order is unknown.",
                "历史记录中没有调用，因此无法得知实时顺序。"
            ),
            Cause::NeverRead
                if operations.iter().any(|operation| matches!(operation.end, End::Ok(_))) =>
            {
                localized!("no read succeeded.", "没有任何读取成功。")
            }
            Cause::NeverRead => localized!("no operation succeeded.", "没有任何操作成功。"),
            Cause::NeverWritten => {
                localized!("no write is known to have taken effect.", "没有任何写入确定已生效。")
            }
            Cause::NoFinalRead => localized!("no final read succeeded.", "没有任何最终读取成功。"),
            Cause::Skipped { line } => skipped::in_words(None, line, places),
            Cause::UnreadField { line } => unread_field(line, places),
        }
    }
}
