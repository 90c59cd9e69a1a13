//! The two languages of the page, and texts that exist in both.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lang {
    #[default]
    En,
    Zh,
}

/// A fixed text in both languages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StaticText {
    pub en: &'static str,
    pub zh: &'static str,
}

impl StaticText {
    pub const fn new(en: &'static str, zh: &'static str) -> StaticText {
        StaticText { en, zh }
    }

    /// A text that awaits its translation and is shown in English until then.
    /// `cargo test --workspace --test it translations` lists these.
    pub const fn en(text: &'static str) -> StaticText {
        StaticText { en: text, zh: text }
    }

    /// A text that is the same in both languages.
    pub const fn same(text: &'static str) -> StaticText {
        StaticText { en: text, zh: text }
    }

    pub const fn get(self, lang: Lang) -> &'static str {
        match lang {
            Lang::En => self.en,
            Lang::Zh => self.zh,
        }
    }

    /// The name alone, of a property: what stands before the dash.
    pub fn name(self, lang: Lang) -> &'static str {
        name_and_meaning(self.get(lang)).0
    }
}

/// Splits the text of a property, which scripts, views and exported ids write as `name — meaning`.
pub fn name_and_meaning(text: &str) -> (&str, Option<&str>) {
    text.split_once(" — ").map_or((text, None), |(name, meaning)| (name, Some(meaning)))
}

/// A text made at run time or written by a user, in both languages. Either may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LocalizedText {
    pub en: String,
    pub zh: String,
}

impl LocalizedText {
    pub fn new(en: impl Into<String>, zh: impl Into<String>) -> LocalizedText {
        LocalizedText { en: en.into(), zh: zh.into() }
    }

    /// A text that awaits its translation and is shown in English until then.
    /// `cargo test --workspace --test it translations` lists these.
    pub fn en(text: impl ToString) -> LocalizedText {
        LocalizedText::same(text)
    }

    /// A text that is the same in both languages.
    pub fn same(text: impl ToString) -> LocalizedText {
        let text = text.to_string();
        LocalizedText { en: text.clone(), zh: text }
    }

    pub fn is_empty(&self) -> bool {
        self.en.is_empty() && self.zh.is_empty()
    }

    /// The text in `lang`, or in the other language if it exists in one only.
    pub fn get(&self, lang: Lang) -> &str {
        let (first, second) = match lang {
            Lang::En => (&self.en, &self.zh),
            Lang::Zh => (&self.zh, &self.en),
        };
        if first.is_empty() { second } else { first }
    }
}

impl From<StaticText> for LocalizedText {
    fn from(text: StaticText) -> LocalizedText {
        LocalizedText::new(text.en, text.zh)
    }
}

/// A number with the separator between its groups of three digits.
pub fn grouped_by(number: u64, separator: char) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(separator);
        }
        text.push(digit);
    }
    text
}

/// A part of a sentence with fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    Text(&'a str),
    /// The key of a field, which the sentence has in braces.
    Field(&'a str),
}

/// Cuts a sentence like `crash {node}` into its pieces.
pub fn pieces(sentence: &str) -> impl Iterator<Item = Piece<'_>> {
    let parts = sentence.split(['{', '}']).enumerate();
    let pieces = parts
        .map(|(index, part)| if index % 2 == 0 { Piece::Text(part) } else { Piece::Field(part) });
    pieces.filter(|piece| *piece != Piece::Text(""))
}
