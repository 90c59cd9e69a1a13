//! A vector clock as it stands in a log: `{"a":1, "b":2}`, or `{\"a\":1}` where the log quotes it.

use std::borrow::Cow;

use crate::quoted::{Invalid, unescaped};
use crate::trace::read::names::Names;

/// Hosts, by the numbers of their names, with the number of events known of each.
pub type Counts = Vec<(u32, u64)>;

/// Reads the clock that begins at a position. Returns the position behind it, or where it stops
/// being a clock.
pub fn read(text: &str, at: usize, names: &mut Names) -> Result<(Counts, usize), usize> {
    let mut reader = Reader { text, at };
    let mut counts = Counts::new();
    reader.expect("{")?;
    if reader.expect("}").is_ok() {
        return Ok((counts, reader.at));
    }
    loop {
        let name = reader.name()?;
        reader.expect(":")?;
        let count = reader.count()?;
        // Clocks name their hosts mostly in the same order.
        let guess = counts.last().map_or(0, |(before, _)| before + 1);
        counts.push((names.number_near(&name, guess), count));
        if reader.expect("}").is_ok() {
            return Ok((counts, reader.at));
        }
        reader.expect(",")?;
    }
}

struct Reader<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Reader<'a> {
    fn skip_blanks(&mut self) {
        let rest = &self.text.as_bytes()[self.at..];
        self.at += rest.iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count();
    }

    fn expect(&mut self, sign: &str) -> Result<(), usize> {
        self.skip_blanks();
        if !self.text[self.at..].starts_with(sign) {
            return Err(self.at);
        }
        self.at += sign.len();
        Ok(())
    }

    fn name(&mut self) -> Result<Cow<'a, str>, usize> {
        self.skip_blanks();
        let quote = if self.text[self.at..].starts_with('\\') { "\\\"" } else { "\"" };
        self.expect(quote)?;
        let rest = &self.text[self.at..];
        let mut end = 0;
        let name = loop {
            end += rest[end..].find(['"', '\\', '\n']).ok_or(self.at)?;
            if rest[end..].starts_with(quote) {
                break &rest[..end];
            }
            if !rest[end..].starts_with('\\') {
                return Err(self.at + end);
            }
            let escaped = rest[end + 1..].chars().next().ok_or(self.at)?;
            end += 1 + escaped.len_utf8();
        };
        self.at += end + quote.len();
        let has_escapes = name.contains('\\');
        Ok(if has_escapes {
            Cow::Owned(unescaped(name, Invalid::Replace))
        } else {
            Cow::Borrowed(name)
        })
    }

    fn count(&mut self) -> Result<u64, usize> {
        self.skip_blanks();
        let rest = &self.text[self.at..];
        let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
        let count = rest[..digits].parse().map_err(|_| self.at)?;
        self.at += digits;
        Ok(count)
    }
}
