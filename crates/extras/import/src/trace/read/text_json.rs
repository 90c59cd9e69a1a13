//! JSON as it stands in traces: read in one pass and without copying its texts. Numbers keep their
//! digits, because traces have fractions and times of more than 2^53 nanoseconds.
//!
//! `serde_json` takes twice the instructions to build the same tree, and refuses what real logs
//! and their stored links hold: raw tabs, unknown escapes, leading zeros. Tests compare the two on
//! valid JSON.

use std::borrow::Cow;

use crate::quoted::Invalid;
use crate::scanner::Scanner;
use crate::trace::read::names::Names;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextJson<'a> {
    Null,
    Bool(bool),
    Number(&'a str),
    Text(Cow<'a, str>),
    List(Vec<TextJson<'a>>),
    /// The fields keep their order.
    Object(Vec<(Cow<'a, str>, TextJson<'a>)>),
}

/// A JSON syntax error: its byte offset, and what was expected there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JsonFault {
    pub at: usize,
    pub wanted: Wanted,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wanted {
    Value,
    Name,
    Colon,
    /// A comma, or the bracket that closes a list or an object.
    CommaOr(char),
    Quote,
    End,
    /// Nothing: the value is nested too deeply.
    Less,
}

impl<'a> TextJson<'a> {
    pub fn get(&self, name: &str) -> Option<&TextJson<'a>> {
        self.fields().iter().find(|(key, _)| key == name).map(|(_, value)| value)
    }

    /// The field with the first of these names that the object has.
    pub fn first_of(&self, names: &[&str]) -> Option<&TextJson<'a>> {
        names.iter().find_map(|name| self.get(name))
    }

    /// The text of a field; empty if it has none.
    pub fn text_at(&self, name: &str) -> &str {
        self.get(name).and_then(TextJson::text).unwrap_or_default()
    }

    /// The values of a field; none if it is no list.
    pub fn list_at(&self, name: &str) -> &[TextJson<'a>] {
        self.get(name).map_or(&[], TextJson::list)
    }

    /// A field with a number of µs, which may have a fraction, in ns.
    pub fn ns_at(&self, name: &str) -> Option<u64> {
        let number = self.get(name)?.plain()?;
        let (us, fraction) = number.split_once('.').unwrap_or((&number, ""));
        fraction.bytes().all(|byte| byte.is_ascii_digit()).then_some(())?;
        format!("{us}{fraction:0<3.3}").parse().ok()
    }

    /// The fields of an object; none for anything else.
    pub fn fields(&self) -> &[(Cow<'a, str>, TextJson<'a>)] {
        match self {
            TextJson::Object(fields) => fields,
            _ => &[],
        }
    }

    /// The values of a list; none for anything else.
    pub fn list(&self) -> &[TextJson<'a>] {
        match self {
            TextJson::List(values) => values,
            _ => &[],
        }
    }

    pub fn text(&self) -> Option<&str> {
        match self {
            TextJson::Text(text) => Some(text),
            _ => None,
        }
    }

    /// A whole number, which many tools write as a text.
    pub fn whole(&self) -> Option<u64> {
        match self {
            TextJson::Number(digits) => digits.parse().ok(),
            TextJson::Text(digits) => digits.parse().ok(),
            _ => None,
        }
    }

    /// Returns the text of a string, number or boolean; `None` for null, lists and objects.
    pub fn plain(&self) -> Option<Cow<'_, str>> {
        match self {
            TextJson::Null => None,
            TextJson::Bool(is) => Some(Cow::Borrowed(if *is { "true" } else { "false" })),
            TextJson::Number(digits) => Some(Cow::Borrowed(digits)),
            TextJson::Text(text) => Some(Cow::Borrowed(text)),
            TextJson::List(_) | TextJson::Object(_) => None,
        }
    }

    /// Flattens the value into scalars with their dotted paths, such as `pkt.msg.type`. A list of
    /// scalars becomes one text.
    pub fn flat(&self) -> Vec<(String, String)> {
        let mut flat = Vec::new();
        self.flatten("", &mut flat);
        flat
    }

    fn flatten(&self, path: &str, flat: &mut Vec<(String, String)>) {
        let below = |key: &str| if path.is_empty() { key.into() } else { format!("{path}.{key}") };
        match self {
            TextJson::Object(fields) => {
                fields.iter().for_each(|(key, value)| value.flatten(&below(key), flat));
            }
            TextJson::List(values) => {
                let all: Vec<Cow<str>> = values.iter().filter_map(TextJson::plain).collect();
                if all.len() == values.len() {
                    flat.extend((!all.is_empty()).then(|| (path.to_string(), all.join(", "))));
                    return;
                }
                for (index, value) in values.iter().enumerate() {
                    value.flatten(&below(&index.to_string()), flat);
                }
            }
            plain => {
                flat.extend(plain.plain().map(|text| (path.to_string(), text.into_owned())));
            }
        }
    }
}

/// Reads a text that is one value.
pub fn parse(text: &str) -> Result<TextJson<'_>, JsonFault> {
    let mut reader = Reader(Scanner::new(text, 0));
    let json = reader.value()?;
    match reader.peek() {
        Some(_) => Err(reader.fault(Wanted::End)),
        None => Ok(json),
    }
}

/// Parses the next of several values in a text, and advances `at` past it; `None` at the end.
pub fn next<'a>(text: &'a str, at: &mut usize) -> Result<Option<TextJson<'a>>, JsonFault> {
    let mut reader = Reader(Scanner::new(text, *at));
    let json = reader.peek().map(|_| reader.value()).transpose()?;
    *at = reader.0.at();
    Ok(json)
}

struct Reader<'a>(Scanner<'a>);

impl<'a> Reader<'a> {
    /// Skips blanks, and returns the next byte.
    fn peek(&mut self) -> Option<u8> {
        self.0.advance(self.0.bytes().iter().take_while(|byte| byte.is_ascii_whitespace()).count());
        self.0.peek()
    }

    fn eat(&mut self, sign: u8) -> bool {
        let is_next = self.peek() == Some(sign);
        self.0.advance(usize::from(is_next));
        is_next
    }

    fn fault(&self, wanted: Wanted) -> JsonFault {
        JsonFault { at: self.0.at(), wanted }
    }

    fn expect(&mut self, sign: u8, wanted: Wanted) -> Result<(), JsonFault> {
        if self.eat(sign) { Ok(()) } else { Err(self.fault(wanted)) }
    }

    fn value(&mut self) -> Result<TextJson<'a>, JsonFault> {
        self.0.enter().ok_or(self.fault(Wanted::Less))?;
        let value = match self.peek() {
            Some(b'"') => TextJson::Text(self.string()?),
            Some(b'{') => TextJson::Object(without_repeats(self.items(b'}', Self::field)?)),
            Some(b'[') => TextJson::List(self.items(b']', Self::value)?),
            Some(b'-' | b'0'..=b'9') => {
                let is_part = |c| matches!(c, '+' | '-' | '.' | 'e' | 'E' | '0'..='9');
                TextJson::Number(self.0.take_while(is_part))
            }
            _ if self.0.eat("null") => TextJson::Null,
            _ if self.0.eat("true") => TextJson::Bool(true),
            _ if self.0.eat("false") => TextJson::Bool(false),
            _ => return Err(self.fault(Wanted::Value)),
        };
        self.0.leave();
        Ok(value)
    }

    /// Reads the items between the bracket that is next and `close`.
    fn items<T>(
        &mut self,
        close: u8,
        item: impl Fn(&mut Self) -> Result<T, JsonFault>,
    ) -> Result<Vec<T>, JsonFault> {
        self.0.advance(1);
        let mut items = Vec::new();
        while !self.eat(close) {
            if !items.is_empty() {
                self.expect(b',', Wanted::CommaOr(close.into()))?;
            }
            items.push(item(self)?);
        }
        Ok(items)
    }

    fn field(&mut self) -> Result<Field<'a>, JsonFault> {
        if self.peek() != Some(b'"') {
            return Err(self.fault(Wanted::Name));
        }
        let name = self.string()?;
        self.expect(b':', Wanted::Colon)?;
        Ok((name, self.value()?))
    }

    fn string(&mut self) -> Result<Cow<'a, str>, JsonFault> {
        let end = self.0.at() + self.0.bytes().len();
        self.0.string(Invalid::Replace).ok_or(JsonFault { at: end, wanted: Wanted::Quote })
    }
}

type Field<'a> = (Cow<'a, str>, TextJson<'a>);

/// Merges fields with the same name: the first keeps its position and gets the last value, as in
/// JavaScript and `jq`.
fn without_repeats(fields: Vec<Field<'_>>) -> Vec<Field<'_>> {
    const FEW: usize = 24;
    let is_new =
        |(at, (name, _)): (usize, &Field)| fields[..at].iter().all(|(earlier, _)| earlier != name);
    if fields.len() <= FEW && fields.iter().enumerate().all(is_new) {
        return fields;
    }
    let mut names = Names::default();
    let mut kept: Vec<Field> = Vec::with_capacity(fields.len());
    for field in fields {
        match kept.get_mut(names.number(&field.0) as usize) {
            Some(earlier) => *earlier = field,
            None => kept.push(field),
        }
    }
    kept
}

/// The offsets of a text's line breaks, for finding the line of a position.
pub struct Lines(Vec<usize>);

impl Lines {
    pub fn of(text: &str) -> Lines {
        Lines(text.bytes().enumerate().filter(|(_, b)| *b == b'\n').map(|(at, _)| at).collect())
    }

    /// The line of a position, from 1.
    pub fn line(&self, at: usize) -> u32 {
        self.0.partition_point(|end| *end < at) as u32 + 1
    }
}

/// Returns the byte offset of `part` in `whole`, by address; `None` if it is not a slice of it.
pub fn position(whole: &str, part: &str) -> Option<usize> {
    whole.substr_range(part).map(|range| range.start)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::Value;
    use splitbrain_testkit::property::{check, text};

    use super::*;

    fn values() -> impl Strategy<Value = Value> {
        let leaf = prop_oneof![
            Just(Value::Null),
            any::<bool>().prop_map(Value::from),
            any::<i64>().prop_map(Value::from),
            any::<u64>().prop_map(Value::from),
            proptest::num::f64::NORMAL.prop_map(Value::from),
            text(0..8).prop_map(Value::from),
        ];
        leaf.prop_recursive(4, 32, 4, |inner| {
            prop_oneof![
                prop::collection::vec(inner.clone(), 0..4).prop_map(Value::from),
                prop::collection::vec((text(0..4), inner), 0..4).prop_map(Value::from_iter),
            ]
        })
    }

    fn is_same(json: &TextJson, value: &Value) -> bool {
        match (json, value) {
            (TextJson::Null, Value::Null) => true,
            (TextJson::Bool(ours), Value::Bool(theirs)) => ours == theirs,
            (TextJson::Number(digits), Value::Number(number)) => *digits == number.to_string(),
            (TextJson::Text(ours), Value::String(theirs)) => ours == theirs,
            (TextJson::List(ours), Value::Array(theirs)) => {
                ours.len() == theirs.len() && ours.iter().zip(theirs).all(|(a, b)| is_same(a, b))
            }
            (TextJson::Object(ours), Value::Object(theirs)) => {
                ours.len() == theirs.len()
                    && ours.iter().zip(theirs).all(|(a, b)| a.0 == *b.0 && is_same(&a.1, b.1))
            }
            _ => false,
        }
    }

    #[test]
    fn reads_the_invalid_json_of_real_logs() {
        let json = parse("[\"a\tb\", \"\\d+\", 007, 1.]").expect("a list");
        let values: Vec<_> = json.list().iter().filter_map(TextJson::plain).collect();
        assert_eq!(values, ["a\tb", "\\d+", "007", "1."]);
    }

    #[test]
    fn a_repeated_name_has_its_last_value() {
        for others in [1, 40] {
            let others: String = (0..others).map(|name| format!("\"{name}\": 0, ")).collect();
            let repeated = format!("{{\"a\": 1, {others}\"a\": 2, \"z\": 3}}");
            assert_eq!(parse(&repeated), parse(&format!("{{\"a\": 2, {others}\"z\": 3}}")));
        }
    }

    mod thorough {
        use super::*;

        #[test]
        fn reads_what_serde_json_writes() {
            check(2_000, values(), |value| {
                for text in [format!("{value}"), format!("{value:#}")] {
                    assert!(parse(&text).is_ok_and(|json| is_same(&json, &value)), "{text}");
                    if value.is_array() || value.is_object() {
                        assert!(text.char_indices().all(|(end, _)| parse(&text[..end]).is_err()));
                    }
                }
            });
        }
    }
}
