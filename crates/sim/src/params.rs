//! Parameters of protocols as data. Links, files, the rules panel and the command line all read the
//! same table.

use std::fmt;

use litemap::LiteMap;

/// A parameter of a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParamSpec {
    /// The key in links and files: a lower-case letter, followed by lower-case letters and digits.
    pub key: &'static str,
    /// The values that the parameter can have.
    pub kind: ParamKind,
    /// The default value; for a rule, the value from the paper.
    pub default: &'static str,
    /// Whether the parameter is a rule that the protocol's correctness depends on. Any value but
    /// the default breaks the rule or, for a quorum size, may break it.
    pub is_rule: bool,
}

/// The values that a parameter can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParamKind {
    /// One of these words.
    Choice(&'static [&'static str]),
    /// A whole number in a range.
    Number {
        /// The smallest value.
        min: u32,
        /// The largest value, inclusive.
        max: u32,
    },
    /// `majority`, `all`, or a number of nodes from 1 to `max`.
    Quorum {
        /// The largest size.
        max: u32,
    },
    /// Any text, such as a script. The protocol validates it.
    Text,
}

/// The reason why a parameter is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParamError {
    /// The protocol has no parameter with this key.
    #[error("unknown parameter \"{key}\" (known: {})", .known.join(", "))]
    Unknown {
        /// The key that was given.
        key: String,
        /// The keys that the protocol has.
        known: Vec<&'static str>,
    },
    /// The value is not among those allowed.
    #[error("{key} is \"{found}\", expected {expected}")]
    Value {
        /// The key of the parameter.
        key: &'static str,
        /// The value that was given.
        found: String,
        /// The allowed values.
        expected: ParamKind,
    },
    /// The protocol rejects a value, for a reason of its own.
    #[error("{en}")]
    Text {
        /// The key of the parameter.
        key: &'static str,
        /// The reason in English.
        en: String,
        /// The reason in Chinese.
        zh: String,
    },
    /// The protocol rejects a text, and the code that can say why has not been downloaded yet. Only
    /// the web page produces this.
    #[error("{part} has not loaded")]
    Unexplained {
        /// The name of the missing code.
        part: &'static str,
    },
    /// Values that are valid on their own, but not together.
    #[error("{message}")]
    Together {
        /// Why they conflict.
        message: String,
    },
}

/// A protocol's parameter values. Only those that differ from their defaults are stored, and each
/// is valid.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Params {
    values: LiteMap<&'static str, String>,
}

impl Params {
    /// Sets a parameter. A default value is not stored, so that equal settings compare as equal.
    pub fn set(&mut self, specs: &[ParamSpec], key: &str, value: &str) -> Result<(), ParamError> {
        let Some(spec) = specs.iter().find(|spec| spec.key == key) else {
            let known = specs.iter().map(|spec| spec.key).collect();
            return Err(ParamError::Unknown { key: key.to_string(), known });
        };
        spec.check(value)?;

        if value == spec.default {
            self.values.remove(spec.key);
        } else {
            self.values.insert(spec.key, value.to_string());
        }
        Ok(())
    }

    /// Returns a view that reads any of the protocol's parameters by key, defaults included.
    pub fn values(&self, specs: &'static [ParamSpec]) -> ParamValues<'_> {
        ParamValues { params: self, specs }
    }

    /// Returns the value of a parameter, or its default.
    pub fn get<'a>(&'a self, spec: &ParamSpec) -> &'a str {
        self.values.get(spec.key).map_or(spec.default, String::as_str)
    }

    /// Returns the value of a numeric parameter, or its default.
    pub fn number(&self, spec: &ParamSpec) -> u32 {
        self.get(spec).parse().expect("a number was checked when it was set")
    }

    /// The parameters that differ from their defaults, sorted by key.
    pub fn changed(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.values.iter().map(|(key, value)| (*key, value.as_str()))
    }
}

/// A protocol's parameters by key, defaults included.
///
/// # Panics
///
/// The methods panic if they are given a key or value that is not in the protocol's table,
/// because that is a bug in the protocol.
#[derive(Clone, Copy, Debug)]
pub struct ParamValues<'a> {
    params: &'a Params,
    specs: &'static [ParamSpec],
}

impl<'a> ParamValues<'a> {
    /// Returns the value of a parameter.
    pub fn get(self, key: &str) -> &'a str {
        self.params.get(self.spec(key))
    }

    /// Returns the value of a numeric parameter.
    pub fn number(self, key: &str) -> u32 {
        self.params.number(self.spec(key))
    }

    /// Returns whether a parameter has this value.
    pub fn is(self, key: &str, value: &str) -> bool {
        assert!(self.spec(key).check(value).is_ok(), "{key} is never {value}");
        self.get(key) == value
    }

    /// Returns what the parameter's value maps to in `meanings`.
    pub fn choice<T: Copy>(self, key: &str, meanings: &[(&str, T)]) -> T {
        let found = self.get(key);
        let meaning = meanings.iter().find(|(value, _)| *value == found);
        meaning.unwrap_or_else(|| panic!("{key} may be {found}")).1
    }

    fn spec(self, key: &str) -> &'static ParamSpec {
        let spec = self.specs.iter().find(|spec| spec.key == key);
        spec.unwrap_or_else(|| panic!("{key} is not in the table of parameters"))
    }
}

impl ParamSpec {
    /// Declares a parameter for a correctness rule of the protocol. Any of the `values` but
    /// `default` breaks the rule.
    pub const fn rule(
        key: &'static str,
        values: &'static [&'static str],
        default: &'static str,
    ) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Choice(values), default, is_rule: true }
    }

    /// Declares a parameter for the size of a quorum, which is a majority by default.
    pub const fn quorum(key: &'static str, max: u32) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Quorum { max }, default: "majority", is_rule: true }
    }

    /// Declares a parameter that selects among variants of the protocol that are all correct.
    pub const fn variant(
        key: &'static str,
        values: &'static [&'static str],
        default: &'static str,
    ) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Choice(values), default, is_rule: false }
    }

    /// Declares a numeric parameter from `min` to `max`, both included.
    pub const fn number(key: &'static str, min: u32, max: u32, default: &'static str) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Number { min, max }, default, is_rule: false }
    }

    /// Checks that the parameter can have this value.
    pub fn check(&self, value: &str) -> Result<(), ParamError> {
        let fits = match self.kind {
            ParamKind::Choice(choices) => choices.contains(&value),
            ParamKind::Number { min, max } => number_in(value, min, max),
            ParamKind::Quorum { max } => {
                value == "majority" || value == "all" || number_in(value, 1, max)
            }
            ParamKind::Text => true,
        };
        if fits {
            return Ok(());
        }

        Err(ParamError::Value { key: self.key, found: value.to_string(), expected: self.kind })
    }
}

/// Describes the allowed values.
impl fmt::Display for ParamKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ParamKind::Choice(choices) => write!(f, "one of {}", choices.join(", ")),
            ParamKind::Number { min, max } => write!(f, "a number from {min} to {max}"),
            ParamKind::Quorum { max } => write!(f, "majority, all, or a number from 1 to {max}"),
            ParamKind::Text => f.write_str("a text"),
        }
    }
}

/// Returns whether `text` is a number from `min` to `max`. A sign or a leading zero is rejected, so
/// that equal numbers have equal texts.
fn number_in(text: &str, min: u32, max: u32) -> bool {
    match text.parse::<u32>() {
        Ok(number) => number.to_string() == text && (min..=max).contains(&number),
        Err(_) => false,
    }
}
