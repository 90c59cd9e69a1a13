//! Values as text. Only the beginning of a large value is written, so that showing it is quick.

use std::fmt::{self, Display, Write};

use crate::value::{Node, TEXT_BYTES_MAX, Value};

/// Of a longer list only so many items are shown.
const SHOWN_MAX: usize = 40;

impl Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&listed(std::slice::from_ref(self), TEXT_BYTES_MAX))
    }
}

/// The values with spaces between them, shortened to `bytes_max`.
pub fn listed(values: &[Value], bytes_max: usize) -> String {
    let mut text = String::new();
    for (place, value) in values.iter().enumerate() {
        if text.len() > bytes_max {
            break;
        }
        if place > 0 {
            text.push(' ');
        }
        // Writing to a string does not fail.
        let _ = write_value(&mut text, value, bytes_max);
    }
    shortened(text, bytes_max)
}

/// The text, or its beginning with an ellipsis if it has more than `bytes_max`.
pub fn shortened(text: String, bytes_max: usize) -> String {
    match (bytes_max..text.len()).find_map(|end| text.get(..end)) {
        Some(beginning) => format!("{beginning}…"),
        None => text,
    }
}

/// Writes a value, but not much more of it than is shown.
fn write_value(out: &mut String, value: &Value, bytes_max: usize) -> fmt::Result {
    let (open, close) = match value {
        Value::None => return out.write_str("none"),
        Value::Bool(value) => return write!(out, "{value}"),
        Value::Number(number) => return write!(out, "{number}"),
        Value::Text(text) => return out.write_str(text),
        Value::Node(node) => return out.write_str(node.name()),
        Value::List(_) => ("[", "]"),
        Value::Set(_) | Value::Map(_) => ("{", "}"),
    };
    out.push_str(open);
    for (place, item) in (0..SHOWN_MAX).map_while(|place| value.item(place)).enumerate() {
        if out.len() > bytes_max {
            break;
        }
        if place > 0 {
            out.push_str(", ");
        }
        write_value(out, item, bytes_max)?;
        if let Value::Map(entries) = value {
            out.push_str(": ");
            write_value(out, &entries.list[place].1, bytes_max)?;
        }
    }
    if value.count() > SHOWN_MAX {
        write!(out, ", … {} more", value.count() - SHOWN_MAX)?;
    }
    out.write_str(close)
}
