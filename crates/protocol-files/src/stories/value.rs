//! TOML values that know their file and line, so that every error can name them.

use std::fmt::Display;
use std::fs;
use std::path::Path;

use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The error reads `file:line: cause`.
pub type Result<T> = std::result::Result<T, String>;

#[derive(Clone)]
pub struct Value {
    /// Its key in a table. An item of a list has the key of the list.
    pub key: String,
    place: String,
    /// Where it begins in its file, in bytes.
    offset: usize,
    data: Data,
}

#[derive(Clone)]
enum Data {
    String(String),
    Integer(i64),
    Boolean(bool),
    List(Vec<Value>),
    Table(Vec<Value>),
    /// No key takes a float or a date.
    Other,
}

impl Value {
    pub fn read(path: &Path) -> Result<Value> {
        let file = path.display();
        let text = fs::read_to_string(path).map_err(|error| format!("{file}: {error}"))?;
        let place = |offset: usize| {
            let line = text.bytes().take(offset).filter(|byte| *byte == b'\n').count() + 1;
            format!("{file}:{line}")
        };
        let table = DeTable::parse(&text).map_err(|error| {
            format!("{}: {}", place(error.span().map_or(0, |span| span.start)), error.message())
        })?;
        Ok(Value::new("", &Spanned::new(0..0, DeValue::Table(table.into_inner())), &place))
    }

    fn new(key: &str, value: &Spanned<DeValue>, place: &dyn Fn(usize) -> String) -> Value {
        let data = match value.get_ref() {
            DeValue::String(text) => Data::String(text.to_string()),
            DeValue::Integer(it) => {
                i64::from_str_radix(it.as_str(), it.radix()).map_or(Data::Other, Data::Integer)
            }
            DeValue::Boolean(flag) => Data::Boolean(*flag),
            DeValue::Array(items) => {
                Data::List(items.iter().map(|item| Value::new(key, item, place)).collect())
            }
            DeValue::Table(table) => Data::Table(
                table.iter().map(|(key, item)| Value::new(key.get_ref(), item, place)).collect(),
            ),
            DeValue::Float(_) | DeValue::Datetime(_) => Data::Other,
        };
        let offset = value.span().start;
        Value { key: key.to_string(), place: place(offset), offset, data }
    }

    pub fn error(&self, cause: impl Display) -> String {
        format!("{}: {cause}", self.place)
    }

    pub fn expected(&self, what: &str) -> String {
        self.error(format!("expected {what} in `{}`", self.key))
    }

    pub fn unknown(&self, kind: &str, found: &str, known: &[&str]) -> String {
        self.error(format!("unknown {kind} {found:?} (known: {})", known.join(", ")))
    }

    pub fn string(&self) -> Result<&str> {
        let Data::String(text) = &self.data else { return Err(self.expected("a string")) };
        Ok(text)
    }

    pub fn line(&self) -> Result<&str> {
        let text = self.string()?;
        if text.contains('\n') { Err(self.expected("a single line")) } else { Ok(text) }
    }

    pub fn number(&self) -> Result<u32> {
        let number = if let Data::Integer(it) = self.data { it.try_into().ok() } else { None };
        number.ok_or_else(|| self.expected("a whole number from 0 to 4294967295"))
    }

    /// Returns the value of a parameter or constant, which may be written as a number or a Boolean.
    pub fn setting(&self) -> Result<String> {
        match self.data {
            Data::Integer(number) => Ok(number.to_string()),
            Data::Boolean(flag) => Ok(flag.to_string()),
            _ => self.string().map(String::from),
        }
    }

    pub(crate) fn boolean(&self) -> Result<bool> {
        let Data::Boolean(flag) = self.data else { return Err(self.expected("true or false")) };
        Ok(flag)
    }

    pub fn list(&self) -> Result<&[Value]> {
        let Data::List(items) = &self.data else { return Err(self.expected("a list")) };
        Ok(items)
    }

    pub fn strings(&self) -> Result<Vec<&str>> {
        self.list()?.iter().map(Value::string).collect()
    }

    /// Returns the items of a list that has one for each of these names.
    pub fn tuple<const N: usize>(&self, names: [&str; N]) -> Result<&[Value; N]> {
        let items = self.list().ok().and_then(|items| items.try_into().ok());
        items.ok_or_else(|| self.expected(&format!("[{}]", names.join(", "))))
    }

    pub fn table(&self) -> Result<&[Value]> {
        let Data::Table(items) = &self.data else { return Err(self.expected("a table")) };
        Ok(items)
    }

    /// Returns the items of the optional table at `key`, in the order of the file.
    pub fn entries(&self, key: &str) -> Result<Vec<&Value>> {
        let mut entries = Vec::from_iter(self.get(key).map_or(Ok(&[][..]), Value::table)?);
        entries.sort_by_key(|entry| entry.offset);
        Ok(entries)
    }

    /// Checks that this is a table without other keys than these.
    pub fn allow(&self, keys: &[&str]) -> Result<()> {
        let other = self.table()?.iter().find(|item| !keys.contains(&item.key.as_str()));
        other.map_or(Ok(()), |item| Err(item.unknown("key", &item.key, keys)))
    }

    /// Returns the table without a key that only earlier versions read. Forks may still have it.
    pub(crate) fn without_retired(&self, key: &str) -> Result<Value> {
        let items = self.table()?.iter().filter(|item| item.key != key).cloned().collect();
        Ok(Value { data: Data::Table(items), ..self.clone() })
    }

    pub fn get(&self, key: &str) -> Option<&Value> {
        self.table().ok()?.iter().find(|item| item.key == key)
    }

    pub fn require(&self, key: &str) -> Result<&Value> {
        self.get(key).ok_or_else(|| self.error(format!("`{key}` is missing")))
    }

    /// Returns the value of whichever of these keys is present. They exclude each other.
    pub fn one_of(&self, keys: &[&str]) -> Result<Option<&Value>> {
        let mut present = keys.iter().filter_map(|key| self.get(key));
        match (present.next(), present.next()) {
            (Some(a), Some(b)) => Err(b.error(format!("`{}` excludes `{}`", b.key, a.key))),
            (first, _) => Ok(first),
        }
    }
}

/// Concatenates the code for each item.
pub fn each(items: &[Value], code: impl Fn(&Value) -> Result<String>) -> Result<String> {
    items.iter().map(code).collect()
}
