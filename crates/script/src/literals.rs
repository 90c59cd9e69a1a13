//! The values of constants as a script and a link write them.

use crate::constants::Constant;
use crate::program::Program;
use crate::value::Value;

/// Whether a text consists of ASCII letters, digits, `_` and `-`, so that a link can hold it.
pub fn is_word(text: &str) -> bool {
    let fits = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'-';
    !text.is_empty() && text.bytes().all(fits)
}

/// The value of a number such as `30_000`. With a unit, as in `30s`, it is in ms.
pub fn number_value(text: &str) -> Option<i64> {
    let (sign, text) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
    let length = text.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b'_').count();
    let unit = match &text[length..] {
        _ if !text.as_bytes().first()?.is_ascii_digit() => return None,
        "" | "ms" => 1,
        "s" => 1_000,
        "min" => 60_000,
        "h" => 3_600_000,
        _ => return None,
    };
    let mut value: i64 = 0;
    for digit in text.bytes().take(length).filter(u8::is_ascii_digit) {
        value = value.checked_mul(10)?.checked_add(sign * i64::from(digit - b'0'))?;
    }
    value.checked_mul(unit)
}

/// One of a rule's values as a script writes it: a word in quotes, anything else as it is.
pub fn literal(value: &str) -> String {
    let is_text = value.starts_with(|first: char| first.is_ascii_alphabetic());
    if is_text && value != "true" && value != "false" {
        format!("\"{value}\"")
    } else {
        value.to_string()
    }
}

/// Replaces the value of a constant. Every line keeps its number, but later constants move.
pub fn replace_value(text: &mut String, constant: &Constant, value: &str) {
    let newlines = "\n".repeat(constant.value.matches('\n').count());
    let range = constant.range.start as usize..constant.range.end as usize;
    text.replace_range(range, &format!("{value}{newlines}"));
}

/// The value of the constant with this name.
pub fn constant_value<'a>(program: &'a Program, name: &str) -> Option<&'a Value> {
    program.constants.iter().find(|(known, _)| known == name).map(|(_, value)| value)
}
