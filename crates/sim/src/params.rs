//! Parameters of protocols as data. Links, files, the rules panel and the command line all read the
//! same table.

use litemap::LiteMap;

/// A parameter of a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParamSpec {
    /// The key in links and files: a lower-case letter, followed by lower-case letters and digits.
    pub key: &'static str,
    pub kind: ParamKind,
    /// The default value; for a rule, the value from the paper.
    pub default: &'static str,
    /// Whether it is a rule of the protocol: other values than the default break it, or may break
    /// it in the case of a quorum.
    pub is_rule: bool,
}

/// The values that a parameter can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParamKind {
    Choice(&'static [&'static str]),
    Number {
        min: u32,
        max: u32,
    },
    /// `majority`, `all`, or a number of nodes from 1 to `max`.
    Quorum {
        max: u32,
    },
    /// Any text, such as a script. The protocol says what is wrong with it.
    Text,
}

/// The reason why a parameter is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParamError {
    #[error("unknown parameter \"{key}\" (known: {})", .known.join(", "))]
    Unknown { key: String, known: Vec<&'static str> },
    #[error("{key} is \"{found}\", expected {expected}")]
    Value { key: &'static str, found: String, expected: String },
    /// The protocol refuses a text, and says why in English and in Chinese.
    #[error("{en}")]
    Text { key: &'static str, en: String, zh: String },
    /// The protocol refuses a text, and this part of the page, which can say why, has not loaded.
    #[error("{part} has not loaded")]
    Unexplained { part: &'static str },
    /// Values that are valid on their own, but not together.
    #[error("{message}")]
    Together { message: String },
}

/// The parameters that differ from their defaults. Each value is valid.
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

    /// All parameters of a protocol, to be read by key.
    pub fn values(&self, specs: &'static [ParamSpec]) -> ParamValues<'_> {
        ParamValues { params: self, specs }
    }

    /// The value of a parameter, or its default.
    pub fn get<'a>(&'a self, spec: &ParamSpec) -> &'a str {
        self.values.get(spec.key).map_or(spec.default, String::as_str)
    }

    /// The value of a numeric parameter, or its default.
    pub fn number(&self, spec: &ParamSpec) -> u32 {
        self.get(spec).parse().expect("a number was checked when it was set")
    }

    /// The parameters that differ from their defaults, sorted by key.
    pub fn changed(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.values.iter().map(|(key, value)| (*key, value.as_str()))
    }
}

/// A protocol's parameters by key, defaults included. A key or a value that its table does not have
/// is a mistake in the protocol and panics; a test reads every value of every parameter.
#[derive(Clone, Copy, Debug)]
pub struct ParamValues<'a> {
    params: &'a Params,
    specs: &'static [ParamSpec],
}

impl<'a> ParamValues<'a> {
    pub fn get(self, key: &str) -> &'a str {
        self.params.get(self.spec(key))
    }

    pub fn number(self, key: &str) -> u32 {
        self.params.number(self.spec(key))
    }

    pub fn is(self, key: &str, value: &str) -> bool {
        assert!(self.spec(key).check(value).is_ok(), "{key} is never {value}");
        self.get(key) == value
    }

    /// What the value in force stands for.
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
    /// A rule of the protocol with these values.
    pub const fn rule(
        key: &'static str,
        values: &'static [&'static str],
        default: &'static str,
    ) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Choice(values), default, is_rule: true }
    }

    /// A rule of the protocol that is the size of a quorum.
    pub const fn quorum(key: &'static str, max: u32) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Quorum { max }, default: "majority", is_rule: true }
    }

    /// A choice between variants of the protocol that are all correct.
    pub const fn variant(
        key: &'static str,
        values: &'static [&'static str],
        default: &'static str,
    ) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Choice(values), default, is_rule: false }
    }

    pub const fn number(key: &'static str, min: u32, max: u32, default: &'static str) -> ParamSpec {
        ParamSpec { key, kind: ParamKind::Number { min, max }, default, is_rule: false }
    }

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
        let expected = match self.kind {
            ParamKind::Choice(choices) => format!("one of {}", choices.join(", ")),
            ParamKind::Number { min, max } => format!("a number from {min} to {max}"),
            ParamKind::Quorum { max } => format!("majority, all, or a number from 1 to {max}"),
            ParamKind::Text => String::from("a text"),
        };
        Err(ParamError::Value { key: self.key, found: value.to_string(), expected })
    }
}

/// Accepts only the usual spelling (no sign, no leading zero), so that equal numbers have equal
/// texts.
fn number_in(text: &str, min: u32, max: u32) -> bool {
    match text.parse::<u32>() {
        Ok(number) => number.to_string() == text && (min..=max).contains(&number),
        Err(_) => false,
    }
}
