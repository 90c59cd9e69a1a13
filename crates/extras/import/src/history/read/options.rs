//! The options with which a user overrides what would be inferred from a history.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::read::form::Form;

/// How to read and check a history. By default everything is inferred.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// The name of the history to read, if a file has several.
    pub history: Option<String>,
    pub format: Option<Format>,
    pub order: Option<Order>,
    pub keys: Option<Keys>,
    /// Fields that the file has under other names.
    pub fields: Vec<(Field, String)>,
    /// Fields of writes that are not read, and do not change what a write does.
    pub ignored_fields: Vec<String>,
    /// Renamed functions: each name in the file with the function that it means, or
    /// [`NO_FUNCTION`].
    pub functions: Vec<(String, String)>,
    /// A result that means that nothing was found, such as `:empty`.
    pub empty: Option<Form>,
    /// Accepts any value in the response to a write.
    pub ignore_responses: bool,
    /// Only the process that holds a lock may release it.
    pub lock_has_owner: bool,
    /// The balances of a bank may be negative.
    pub allows_negative: bool,
    /// The name of the level that must hold; by default the strongest that applies.
    pub level: Option<String>,
}

/// The target in [`Options::functions`] that leaves a function's operations out of the check.
pub const NO_FUNCTION: &str = "none";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Format {
    /// A map for each invocation and each response, in EDN or JSON.
    Events,
    /// Lines such as `0 :invoke :read nil`.
    Log,
    /// A map for each operation, with `call` and `ret`.
    Operations,
    /// Porcupine's `Operation` as JSON.
    Porcupine,
    /// The `operations.json` of etcd's robustness tests.
    Etcd,
}

impl Format {
    pub const ALL: [Format; 5] =
        [Format::Events, Format::Log, Format::Operations, Format::Porcupine, Format::Etcd];

    pub fn name(self) -> &'static str {
        match self {
            Format::Events => "events",
            Format::Log => "log",
            Format::Operations => "operations",
            Format::Porcupine => "porcupine",
            Format::Etcd => "etcd",
        }
    }

    pub fn describe(self) -> LocalizedText {
        match self {
            Format::Events => localized!("Jepsen events", "Jepsen 事件"),
            Format::Log => localized!("Jepsen log", "Jepsen 日志"),
            Format::Operations => localized!("complete operations", "完整操作"),
            Format::Porcupine => localized!("Porcupine operations", "Porcupine 操作"),
            Format::Etcd => localized!("etcd robustness report", "etcd 健壮性测试报告"),
        }
    }
}

/// The source of the real-time order of invocations and responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Order {
    Lines,
    Index,
    Time,
}

impl Order {
    pub const ALL: [Order; 3] = [Order::Lines, Order::Index, Order::Time];

    pub fn name(self) -> &'static str {
        match self {
            Order::Lines => "lines",
            Order::Index => "index",
            Order::Time => "time",
        }
    }
}

/// Where the keys of operations are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Keys {
    /// In a field of their own.
    Field,
    /// In the values, as `[key value]`.
    Values,
    /// All operations are on one object.
    None,
}

impl Keys {
    pub const ALL: [Keys; 3] = [Keys::Field, Keys::Values, Keys::None];

    pub fn name(self) -> &'static str {
        match self {
            Keys::Field => "field",
            Keys::Values => "values",
            Keys::None => "none",
        }
    }
}

/// A field of an event or of a complete operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Field {
    Process,
    Type,
    Function,
    Key,
    Value,
    Time,
    Index,
    Call,
    Return,
    Status,
    Result,
}

impl Field {
    pub const ALL: [Field; 11] = [
        Field::Process,
        Field::Type,
        Field::Function,
        Field::Key,
        Field::Value,
        Field::Time,
        Field::Index,
        Field::Call,
        Field::Return,
        Field::Status,
        Field::Result,
    ];

    /// The names under which the field is found, the usual one first.
    pub fn names(self) -> &'static [&'static str] {
        match self {
            Field::Process => &["process", "p"],
            Field::Type => &["type"],
            Field::Function => &["f"],
            Field::Key => &["key", "k"],
            Field::Value => &["value", "v"],
            Field::Time => &["time"],
            Field::Index => &["index"],
            Field::Call => &["call"],
            Field::Return => &["ret", "return"],
            Field::Status => &["status"],
            Field::Result => &["result", "r"],
        }
    }

    /// Parses `value=val`: a field, and its name in the file.
    pub fn parse_renamed(text: &str) -> Result<(Field, String), String> {
        let (field, name) = pair(text).ok_or("expected FIELD=NAME, such as value=val")?;
        let found = Field::ALL.into_iter().find(|known| known.names().contains(&field));
        let known = || Field::ALL.map(|known| known.names()[0]).join(", ");
        let found = found.ok_or_else(|| format!("unknown field {field} (known: {})", known()))?;
        Ok((found, name.to_string()))
    }
}

/// Parses `store=write`: a function's name in the file, and the function that it is.
pub fn parse_function(text: &str) -> Result<(String, String), String> {
    let (name, function) = pair(text).ok_or("expected NAME=FUNCTION, such as store=write")?;
    Ok((name.to_string(), function.to_string()))
}

fn pair(text: &str) -> Option<(&str, &str)> {
    let (left, right) = text.split_once('=')?;
    let [left, right] = [left, right].map(|word| word.trim().trim_start_matches(':'));
    (!left.is_empty() && !right.is_empty()).then_some((left, right))
}
