//! What clients of a register ask for, in the texts of links: `wx3` writes 3 to x, `rx` reads x.

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_sim::request_text::RequestText;

pub(crate) const VALUE_MAX: i64 = 9_999;

/// The access that a request's text stands for.
pub fn parse(word: RequestText) -> Result<Access, String> {
    let text = word.as_str();
    let access = match text.as_bytes() {
        [b'r', key @ b'a'..=b'z'] => Some(Access { key: *key, action: Action::Read(None) }),
        [b'w', key @ b'a'..=b'z', digits @ ..] if !digits.starts_with(b"0") => {
            let value = text[2..].parse().ok().filter(|value| *value <= VALUE_MAX);
            value.map(|value| Access { key: *key, action: Action::Write(Some(value)) })
        }
        _ => None,
    };
    access.ok_or_else(|| {
        format!(
            "invalid request \"{text}\": use wx3 (write x = 3, up to {VALUE_MAX}) or rx (read x)"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_reads_and_writes_of_a_letter_are_requests() {
        let parsed = |text: &str| parse(RequestText::new(text).expect("a word")).ok();
        let access = |key, action| Some(Access { key, action });
        assert_eq!(parsed("rx"), access(b'x', Action::Read(None)));
        assert_eq!(parsed("wy12"), access(b'y', Action::Write(Some(12))));
        for text in ["r", "w", "wx", "wx0", "wx01", "wx10000", "rx1", "x1", "w1", "wxy", "rr1"] {
            assert_eq!(parsed(text), None, "{text}");
        }
    }
}
