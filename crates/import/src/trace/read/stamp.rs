//! Finds the time in a line of a log. Only differences between times matter, so a time of day is
//! enough, and a number of unknown unit counts from any moment.

use std::ops::{Range, RangeInclusive};

const NS_PER_S: u64 = 1_000_000_000;
/// A time stands near the beginning of its line.
const BYTES_LOOKED_AT: usize = 100;
/// Seconds of the years 2001 and 2096.
const EPOCH_S: Range<u64> = 1_000_000_000..4_000_000_000;

/// The first time in a text, in ns.
pub fn time_in(text: &str) -> Option<u64> {
    find(text).map(|(time, _)| time)
}

/// A text without its time, and the time as it is written. `None` if it has another time, or
/// nothing else.
pub fn taken_out(text: &str, time: u64) -> Option<(String, String)> {
    let (_, range) = find(text).filter(|(found, _)| *found == time)?;
    let (mut before, mut behind) = (text[..range.start].trim_end(), text[range.end..].trim_start());
    for (open, close) in [('[', ']'), ('(', ')')] {
        if let (Some(outer), Some(rest)) = (before.strip_suffix(open), behind.strip_prefix(close)) {
            (before, behind) = (outer.trim_end(), rest.trim_start());
        }
    }
    let rest = format!("{} {behind}", if matches!(before, "[" | "(") { "" } else { before });
    let rest = rest.trim_matches([' ', ':', ',', '-']);
    (!rest.is_empty()).then(|| (rest.to_string(), text[range].to_string()))
}

/// The first time in a text, in ns, and where it stands.
fn find(text: &str) -> Option<(u64, Range<usize>)> {
    let start = text.len() - text.trim_start_matches(['[', '(', '"', ' ']).len();
    if let Some((time, length)) = number(&text[start..]) {
        return Some((time, start..start + length));
    }
    let bytes = text.as_bytes();
    let is_start = |at: &usize| {
        let before = at.checked_sub(1).map(|before| bytes[before]);
        bytes[*at].is_ascii_digit() && !before.is_some_and(|b| b.is_ascii_alphanumeric())
    };
    let mut starts = (0..bytes.len().min(BYTES_LOOKED_AT)).filter(is_start);
    starts.find_map(|at| {
        let (time, length) = date_and_time(&bytes[at..])?;
        Some((time, at..at + length))
    })
}

/// A number at the beginning of a line: the time since 1970 in any unit, or ns since the start of
/// a machine; or a number with its unit. Returns its length, too.
fn number(text: &str) -> Option<(u64, usize)> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let whole: u64 = text.get(..digits)?.parse().ok()?;
    let (fraction, length) = fraction(&text.as_bytes()[digits..]);
    let length = digits + length;
    let rest = &text[length..];
    for (unit, ns) in [(" ms ", 1_000_000), (" us ", 1_000), (" µs ", 1_000), (" ns ", 1)] {
        if rest.starts_with(unit) {
            let time = whole.checked_mul(ns)? + fraction / (NS_PER_S / ns);
            return Some((time, length + unit.len() - 1));
        }
    }
    if digits < 10 || rest.starts_with(|c: char| c.is_alphanumeric()) {
        return None;
    }
    let fraction = if EPOCH_S.contains(&whole) { fraction } else { 0 };
    whole_time(whole).map(|time| (time + fraction, length))
}

/// A number of ten digits and more as a time in ns. Its size tells its unit.
fn whole_time(whole: u64) -> Option<u64> {
    let units = [NS_PER_S, 1_000_000, 1_000, 1];
    let is_unit = |unit: &&u64| EPOCH_S.contains(&(whole / (NS_PER_S / **unit)));
    let unit = units.iter().find(is_unit).copied().unwrap_or(1);
    (whole >= EPOCH_S.start).then(|| whole.checked_mul(unit)).flatten()
}

/// The digits behind a point or a comma in billionths, and the length of all that.
fn fraction(bytes: &[u8]) -> (u64, usize) {
    let digits = match bytes {
        [b'.' | b',', rest @ ..] => rest.iter().take_while(|b| b.is_ascii_digit()).count(),
        _ => 0,
    };
    if digits == 0 {
        return (0, 0);
    }
    let digit = |nth: usize| bytes.get(1 + nth).filter(|_| nth < digits).map_or(0, |b| b - b'0');
    ((0..9).fold(0, |sum, nth| sum * 10 + u64::from(digit(nth))), digits + 1)
}

/// Reads numbers with separators between them.
struct Reader<'a> {
    bytes: &'a [u8],
}

impl Reader<'_> {
    fn number(&mut self, digits: RangeInclusive<usize>) -> Option<u64> {
        let count = self.bytes.iter().take_while(|byte| byte.is_ascii_digit()).count();
        if !digits.contains(&count) {
            return None;
        }
        let (number, rest) = self.bytes.split_at(count);
        self.bytes = rest;
        Some(number.iter().fold(0, |sum, digit| sum * 10 + u64::from(digit - b'0')))
    }

    fn sign(&mut self, signs: &[u8]) -> Option<u8> {
        let sign = *self.bytes.first().filter(|byte| signs.contains(byte))?;
        self.bytes = &self.bytes[1..];
        Some(sign)
    }

    /// Whether a clock of twelve hours says morning or afternoon.
    fn is_afternoon(&mut self) -> Option<bool> {
        let is = match self.bytes {
            [b' ', b'P', b'M', ..] => true,
            [b' ', b'A', b'M', ..] => false,
            _ => return None,
        };
        self.bytes = &self.bytes[3..];
        Some(is)
    }

    /// `+02:00`, `+0200` or `Z`: whether the time zone is ahead of UTC, and by how many seconds.
    fn zone(&mut self) -> Option<(bool, u64)> {
        if self.sign(b"Z").is_some() {
            return Some((true, 0));
        }
        let mut inner = Reader { bytes: self.bytes };
        let is_apart = inner.sign(b" ").is_some();
        let is_ahead = inner.sign(b"+-")? == b'+';
        let (hours, minutes) = match inner.number(4..=4) {
            Some(both) if both <= 1_400 && matches!(both % 100, 0 | 30 | 45) => {
                (both / 100, both % 100)
            }
            Some(_) => return None,
            None => (inner.number(2..=2)?, inner.sign(b":").and_then(|_| inner.number(2..=2))?),
        };
        // A number behind a blank may begin the text of the event.
        if is_apart && !matches!(inner.bytes, [] | [b']' | b'"', ..]) {
            return None;
        }
        let seconds = hours * 3_600 + minutes * 60;
        self.bytes = inner.bytes;
        Some((is_ahead, seconds))
    }
}

/// `2013-05-24 23:28:00,637`, `2013-05-24T23:28:00.637+02:00`, `5/27/2013 10:53:39 AM` or a time
/// of day alone; and the length of all that.
fn date_and_time(bytes: &[u8]) -> Option<(u64, usize)> {
    let mut reader = Reader { bytes };
    let first = reader.number(1..=4)?;
    let days = match reader.bytes.first()? {
        b':' => {
            reader.bytes = bytes;
            0
        }
        sign @ (b'-' | b'/') => {
            let sign = [*sign];
            reader.sign(&sign)?;
            let second = reader.number(1..=2)?;
            reader.sign(&sign)?;
            let third = reader.number(1..=4)?;
            reader.sign(b" T")?;
            let is_year_first = first > 31;
            match is_year_first {
                true => days(first, second, third),
                false => days(third, first, second),
            }
        }
        _ => return None,
    };
    let hours = reader.number(1..=2)?;
    reader.sign(b":")?;
    let minutes = reader.number(2..=2)?;
    reader.sign(b":")?;
    let seconds = reader.number(2..=2)?;
    let (fraction, length) = fraction(reader.bytes);
    reader.bytes = &reader.bytes[length..];
    let hours = match reader.is_afternoon() {
        Some(true) if hours < 12 => hours + 12,
        Some(false) if hours == 12 => 0,
        _ => hours,
    };
    let time = days * 86_400 + hours * 3_600 + minutes * 60 + seconds;
    let time = match reader.zone() {
        // A time of day stays one.
        Some((true, ahead)) if days == 0 => (time + 86_400 - ahead % 86_400) % 86_400,
        Some((false, behind)) if days == 0 => (time + behind) % 86_400,
        Some((true, ahead)) => time.saturating_sub(ahead),
        Some((false, behind)) => time + behind,
        None => time,
    };
    // Nanoseconds reach from 1970 to 2554.
    let time = time.checked_mul(NS_PER_S)?.checked_add(fraction)?;
    Some((time, bytes.len() - reader.bytes.len()))
}

/// The days from 1970 to a date; the month and the day may have been taken for each other.
fn days(year: u64, month: u64, day: u64) -> u64 {
    let (month, day) = if month > 12 { (day, month) } else { (month, day) };
    // The year begins in March, so that the odd day of leap years is its last.
    let year = if month <= 2 { year.saturating_sub(1) } else { year };
    let month = (month + 9) % 12;
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    days.saturating_sub(719_469)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_found_in_the_forms_that_logs_have() {
        let second = |of_1970: u64| of_1970 * NS_PER_S;
        for (text, time) in [
            ("1970-01-01T00:00:01Z x", Some(second(1))),
            ("[2013-05-24 23:28:00,637 store] x", Some(second(1_369_438_080) + 637_000_000)),
            ("2013-05-25T01:28:00.5+02:00 x", Some(second(1_369_438_080) + 500_000_000)),
            ("24.22.130.14 5/27/2013 10:53:39 PM GET /", Some(second(1_369_695_219))),
            ("[INFO] [10/13/2014 04:23:20.113] [akka]", Some(second(1_413_174_200) + 113_000_000)),
            ("00:00:02 x", Some(second(2))),
            ("10.138 ms deliver", Some(10_138_000)),
            ("1456966522870845696 Entering", Some(1_456_966_522_870_845_696)),
            ("1456966522.5 Entering", Some(second(1_456_966_522) + 500_000_000)),
            ("1456966522870 Entering", Some(second(1_456_966_522) + 870_000_000)),
            ("256824314877178 Read 6", Some(256_824_314_877_178)),
            ("sends 5 to 7", None),
            ("port 10:20", None),
            ("", None),
        ] {
            assert_eq!(time_in(text), time, "{text}");
        }
    }

    #[test]
    fn a_text_is_told_without_its_time() {
        for (text, rest, time) in [
            ("256824314877178 Read 6", "Read 6", "256824314877178"),
            ("1.2.3.4 5/27/2013 10:53:39 PM GET /", "1.2.3.4 GET /", "5/27/2013 10:53:39 PM"),
            ("[INFO] [10/13/2014 04:23:20.113] x", "[INFO] x", "10/13/2014 04:23:20.113"),
            ("[2013-05-24 23:28:00,637 a.Store] init", "a.Store] init", "2013-05-24 23:28:00,637"),
            ("2013-05-25T01:28:00+02:00: begins", "begins", "2013-05-25T01:28:00+02:00"),
            ("10.138 ms deliver", "deliver", "10.138 ms"),
        ] {
            let found = taken_out(text, time_in(text).expect(text));
            assert_eq!(found, Some((rest.to_string(), time.to_string())));
        }
        assert_eq!(taken_out("10:00:00", 36_000 * NS_PER_S), None);
        assert_eq!(taken_out("10:00:00 x", 7), None);
    }
}
