//! Labels of messages, which know their fields.

use std::fmt::{self, Display, Write};

/// The label of a message: one or more fields, which read `Accept 1·S1 · slot 2`. A drawing that
/// lacks room shows only the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    text: String,
    first_field_bytes: usize,
    field_count: usize,
}

impl Label {
    pub const SEPARATOR: &str = " · ";

    pub fn new(first_field: &dyn Display) -> Label {
        let text = first_field.to_string();
        Label { first_field_bytes: text.len(), field_count: 1, text }
    }

    /// Appends a field.
    pub fn with(mut self, field: &dyn Display) -> Label {
        self.text.push_str(Label::SEPARATOR);
        // Writing to a string cannot fail.
        let _ = write!(self.text, "{field}");
        self.field_count += 1;
        self
    }

    /// Rewrites the first field, and the others together.
    pub fn map(self, rewrite: fn(&str) -> String) -> Label {
        let (first, others) = self.text.split_at(self.first_field_bytes);
        let first = rewrite(first);
        Label { first_field_bytes: first.len(), text: first + &rewrite(others), ..self }
    }

    pub fn first_field(&self) -> &str {
        &self.text[..self.first_field_bytes]
    }

    pub fn field_count(&self) -> usize {
        self.field_count
    }
}

impl Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// Formats a [`Label`](crate::label::Label), with a format string for each field.
#[macro_export]
macro_rules! label {
    ($first:literal $(, $field:literal)* $(,)?) => {
        $crate::label::Label::new(&format_args!($first))$(.with(&format_args!($field)))*
    };
}
