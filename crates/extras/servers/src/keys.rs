//! Keys in memory, one per line, and the sample that stands in for them.

use std::borrow::Cow;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::HashKind;

use crate::error::at_line;

/// The number of keys in [`sample`].
pub const SAMPLE_KEYS: u64 = 100_000;
/// Longer lines are considered a mistake.
pub const KEY_BYTES_MAX: usize = 1 << 16;
const KEYS_MAX: usize = 1_000_000;
const BYTES_MAX: usize = 32 << 20;

/// The keys for a user who gives none.
pub fn sample() -> impl Iterator<Item = String> {
    (0..SAMPLE_KEYS).map(sample_key)
}

fn sample_key(index: u64) -> String {
    format!("key-{index}")
}

/// A key as one cell of a table. It stays as it is, so that a migration finds it, unless it would
/// end its cell or a spreadsheet would compute with it.
pub fn cell(key: &[u8]) -> Cow<'_, [u8]> {
    let text = String::from_utf8_lossy(key);
    let mut chars = text.trim_start_matches(|c: char| c.is_whitespace() || c == '"').chars();
    let is_formula = match chars.next() {
        Some('=' | '＝') => true,
        Some('+' | '-' | '@' | '＋' | '－' | '＠') => {
            // Among letters, these two signs are usual in names and random ids.
            let rest = chars.as_str();
            let is_arithmetic = rest.contains(['-', '/']) && !rest.contains(char::is_alphabetic);
            is_arithmetic || rest.contains(['(', '（', '!', '=', '+', '*', '^', '&'])
        }
        _ => false,
    };
    if !is_formula && !text.contains(['\t', '\r']) {
        return Cow::Borrowed(key);
    }
    let mut cell = Vec::from_iter(is_formula.then_some(b'\''));
    for byte in key {
        match byte {
            b'\t' | b'\r' => cell.extend(byte.escape_ascii()),
            _ => cell.push(*byte),
        }
    }
    Cow::Owned(cell)
}

/// Keys that are placed again after each edit. They are split and hashed once, when they are first
/// placed. The default is the sample.
#[derive(Default)]
pub struct Keys {
    text: String,
    /// The number of the user's keys.
    given: usize,
    hashed: Vec<Hashed>,
}

/// A key as a range of the text, with its hash.
struct Hashed {
    start: usize,
    end: usize,
    md5: u64,
}

impl Keys {
    /// Reads one key per line, and skips empty lines. A text without keys gives the sample.
    pub fn read(text: &str) -> Result<Keys, LocalizedText> {
        let mut given = 0;
        for (line, key) in (1..).zip(text.split('\n').map(without_return)) {
            if key.len() > KEY_BYTES_MAX {
                let cause = localized!(
                    "the key is longer than {KEY_BYTES_MAX} bytes",
                    "键的长度超过 {KEY_BYTES_MAX} 字节"
                );
                return Err(at_line(line, cause));
            }
            given += usize::from(!key.is_empty());
            if given > KEYS_MAX || text.len() > BYTES_MAX {
                let megabytes = BYTES_MAX >> 20;
                return Err(localized!(
                    "the page takes {KEYS_MAX} keys or {megabytes} MB; use splitbrain moved for more",
                    "页面最多处理 {KEYS_MAX} 个键或 {megabytes} MB；更多请用 splitbrain moved"
                ));
            }
        }
        Ok(Keys { text: text.to_string() + "\n", given, hashed: Vec::new() })
    }

    pub fn is_sample(&self) -> bool {
        self.given == 0
    }

    pub fn count(&self) -> usize {
        if self.is_sample() { SAMPLE_KEYS as usize } else { self.given }
    }

    /// The keys that have been placed at least once.
    pub(crate) fn placed(&self) -> impl ExactSizeIterator<Item = &str> {
        self.hashed.iter().map(|key| &self.text[key.start..key.end])
    }

    /// Returns a key and its MD5. `index` is less than [`Keys::count`].
    pub(crate) fn get(&mut self, index: usize) -> (&[u8], u64) {
        if index >= self.hashed.len() {
            self.hash_up_to(index);
        }
        let Hashed { start, end, md5 } = self.hashed[index];
        (&self.text.as_bytes()[start..end], md5)
    }

    fn hash_up_to(&mut self, index: usize) {
        if self.is_sample() {
            for index in self.hashed.len()..=index {
                self.text.extend([&sample_key(index as u64), "\n"]);
            }
        }
        let mut start = self.hashed.last().map_or(0, |key| key.end);
        for line in self.text[start..].split('\n') {
            let key = without_return(line).as_bytes();
            if !key.is_empty() {
                let (end, md5) = (start + key.len(), HashKind::Md5.key64(key));
                self.hashed.push(Hashed { start, end, md5 });
            }
            if index < self.hashed.len() {
                return;
            }
            start += line.len() + 1;
        }
    }
}

fn without_return(line: &str) -> &str {
    line.trim_suffix('\r')
}
