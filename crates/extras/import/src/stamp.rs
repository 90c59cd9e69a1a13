//! Parses the timestamps of traces and histories, completely or not at all. What only the whole
//! file can tell, such as the order of day and month or the unit of a number, is left open.

use std::ops::Range;
use std::sync::LazyLock;

use time::format_description::{BorrowedFormatItem, Component, parse_strftime_borrowed};
use time::parsing::Parsed;
use time::{Month, OffsetDateTime};

use crate::history::read::number::Decimal;

pub const NS_PER_S: u64 = 1_000_000_000;
const EPOCH_DAY: i32 = OffsetDateTime::UNIX_EPOCH.to_julian_day();
/// The number of bytes at the start of a line that are searched for a timestamp.
const BYTES_LOOKED_AT: usize = 120;

/// Alternative formats, parsed on first use from the notation of `strftime`.
type Layouts = LazyLock<Vec<Vec<BorrowedFormatItem<'static>>>>;

static WEEKDAYS: Layouts = LazyLock::new(|| layouts("%A, |%A |%a, |%a "));
static DATES: Layouts = LazyLock::new(|| {
    layouts(
        "%Y-%-m-%-d|%Y/%-m/%-d|%Y.%-m.%-d|%Y%m%d|%y%m%d|%Y-%b-%d|%Y %b %-d|%d/%b/%Y|%-d-%b-%Y|\
         %-d %b %Y|%-d %B %Y|%b %-d, %Y|%B %-d, %Y|%b %-d %Y|%b %-d|%b %e|%-d %b|%m-%d|%m/%d",
    )
});
/// The date formats that follow the level's letter in glog, klog and CockroachDB.
static GLOG_DATES: Layouts = LazyLock::new(|| layouts("%Y%m%d|%y%m%d|%m%d"));
static TIMES: Layouts = LazyLock::new(|| layouts("%-H:%M:%-S|%H%M%S|%-H:%M"));
static YEARS: Layouts = LazyLock::new(|| layouts(" %Y"));
static OFFSETS: Layouts = LazyLock::new(|| layouts("%-H:%M|%H%M|%-H"));

/// The supported zone abbreviations, with their hours ahead of UTC.
const ZONES: [(&[&str], i32); 15] = [
    (&["UTC", "GMT", "WET"], 0),
    (&["CET", "BST", "WEST"], 1),
    (&["CEST", "EET"], 2),
    (&["EEST", "MSK"], 3),
    (&["HKT", "SGT"], 8),
    (&["JST", "KST"], 9),
    (&["AEST"], 10),
    (&["AEDT"], 11),
    (&["NZST"], 12),
    (&["NZDT"], 13),
    (&["EDT"], -4),
    (&["EST", "CDT"], -5),
    (&["MDT"], -6),
    (&["MST", "PDT"], -7),
    (&["PST"], -8),
];
/// Abbreviations and regions of the tz database that are recognized as zones but not converted.
/// Some, such as CST, stand for several zones.
const UNREAD_ZONES: &str = "ACDT ACST ADT AKDT AKST AST AWST CAT CST ChST EAT HDT HST IDT IST MEST \
    MET NDT NST PKT SAST SST WAT WIB WIT WITA Africa America Asia Atlantic Australia Etc Europe \
    Indian Pacific";
const UNITS: [(&str, u64); 5] =
    [("ns", 1), ("us", 1_000), ("µs", 1_000), ("ms", 1_000_000), ("s", NS_PER_S)];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stamp {
    /// A number, in billionths, with its unit in ns if that is written.
    Number { billionths: i128, unit: Option<u64> },
    /// A time of day in ns, with the seconds that its zone is ahead of UTC.
    Clock { date: Option<Date>, ns: u64, zone: Option<i32>, precision_ns: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Date {
    Known {
        year: Option<u16>,
        month: u16,
        day: u16,
    },
    /// Three numbers in an unknown order, such as `03/02/26`, and their separator.
    Open([u16; 3], char),
}

impl Date {
    /// Returns the days since 1970, if the date exists. `order`, such as `dmy`, resolves an open
    /// date. A date without a year gets the one that is closest to the day `near`.
    pub fn day(self, order: &str, near: Option<i128>) -> Option<i128> {
        let [year, month, day] = match (self, order) {
            (Date::Known { year: Some(year), month, day }, _) => [year, month, day],
            (Date::Known { year: None, month, day }, _) => {
                let near = near?;
                let year = time::Date::from_julian_day(EPOCH_DAY + near as i32).ok()?.year() as u16;
                let days = (year - 1..=year + 1).filter_map(|year| days(year, month, day));
                return days.min_by_key(|day| (day - near).abs());
            }
            (Date::Open([day, month, year], _), "dmy")
            | (Date::Open([month, day, year], _), "mdy") => [year, month, day],
            (Date::Open(parts, _), _) => parts,
        };
        let is_short = year < 100 && matches!(self, Date::Open(..));
        days(if is_short { year + 2000 } else { year }, month, day)
    }
}

pub fn days(year: u16, month: u16, day: u16) -> Option<i128> {
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = time::Date::from_calendar_date(year.into(), month, day.try_into().ok()?).ok()?;
    (1970..2500).contains(&year).then(|| (date.to_julian_day() - EPOCH_DAY).into())
}

/// Parses a text that is exactly one timestamp, perhaps in brackets or quotes.
pub fn parse(text: &str) -> Option<Stamp> {
    let text = text.trim().trim_start_matches(['[', '(', '"']).trim_start();
    let is_all = |(stamp, length): &(Stamp, usize)| {
        let rest = text[*length..].trim_matches([']', ')', '"', ' ', ':']);
        // Java and JavaScript name the zone after its offset.
        let has_zone = matches!(stamp, Stamp::Clock { zone: Some(_), .. });
        rest.is_empty() || has_zone && rest.starts_with(['[', '('])
    };
    let found = number(text).filter(is_all).or_else(|| clock(text).filter(is_all));
    found.map(|(stamp, _)| stamp).or_else(|| {
        let (date, _) = dates(text).find(|(_, rest)| rest.is_empty())?;
        Some(Stamp::Clock { date: Some(date), ns: 0, zone: None, precision_ns: 86_400 * NS_PER_S })
    })
}

/// The decimal number that a text begins with, with its unit, and the length of both.
pub fn number(text: &str) -> Option<(Stamp, usize)> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || "+-.,eE".contains(c));
    let digits = text[..text.len() - rest.len()].trim_end_matches(|c: char| !c.is_ascii_digit());
    let billionths = Decimal::parse(&digits.replace(',', "."))?.scaled(9)?;
    let rest = &text[digits.len()..];
    let unit = UNITS.into_iter().find_map(|(name, ns)| Some((ns, word(rest, name)?)));
    let (unit, after) = unit.unzip();
    Some((Stamp::Number { billionths, unit }, text.len() - after.unwrap_or(rest).len()))
}

/// The first time of day in a line, and where it stands. The stamp is `None` if it is invalid, or
/// stands beside a date or a zone that can't be read.
pub fn find(line: &str) -> Option<(Option<Stamp>, Range<usize>)> {
    let bytes = &line.as_bytes()[..line.len().min(BYTES_LOOKED_AT)];
    let shape = bytes.windows(6).position(|six| {
        matches!(six, [b'0'..=b'9', b':', b'0'..=b'9', b'0'..=b'9', b':', b'0'..=b'9'])
    });
    let is_start = |at: &usize| match bytes[..*at] {
        _ if !bytes[*at].is_ascii_alphanumeric() => false,
        // The prefix of etcd's Raft logger touches the date.
        [] | [b'r', b'a', b'f', b't'] => true,
        [.., before, b':' | b'.' | b'-' | b'/' | b'_'] | [.., before] => {
            !before.is_ascii_alphanumeric()
        }
    };
    // Without colons, only the start of the line can be a time.
    let last = shape.or(bytes.iter().take(2).position(u8::is_ascii_digit))?;
    let found = (0..=last).filter(is_start).find_map(|at| {
        let (stamp, length) = clock(&line[at..])?;
        let is_whole = match stamp {
            Stamp::Clock { date: None, precision_ns, .. } => {
                precision_ns <= NS_PER_S && !may_be_dated(&line[..at], &line[at + length..])
            }
            _ => true,
        };
        is_whole.then_some((Some(stamp), at..at + length))
    });
    found.or(shape.map(|at| (None, at..at + 6)))
}

/// The word after a line's time, if it looks like a zone that the time lacks. Only its meaning
/// tells `BRT` from `GET`, so a reader has to refuse the time or say that it read the word as text.
pub fn possible_zone(line: &str) -> Option<&str> {
    let is_part = |c: char| c.is_alphanumeric() || c == '/' || c == '_';
    // Most lines have no such word, and need no parsing.
    line.split(|c| !is_part(c)).find(|word| looks_like_zone(word))?;
    let (Some(Stamp::Clock { zone: None, .. }), at) = find(line)? else { return None };
    let rest = line[at.end..].trim_start_matches([' ', '\t', '(', '[', '{']);
    rest.split(|c| !is_part(c)).next().filter(|word| looks_like_zone(word))
}

/// `BRT`, `MESZ` or `US/Eastern`.
fn looks_like_zone(word: &str) -> bool {
    let is_short =
        (2..=5).contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_uppercase());
    let is_region =
        word.contains('/') && word.split('/').all(|part| part.starts_with(char::is_uppercase));
    is_short && word.ends_with(['T', 'Z']) || is_region
}

/// Whether the text around a time of day may hold a date. Names such as `n1` and `[4]` don't count.
fn may_be_dated(before: &str, after: &str) -> bool {
    let is_date = |word: &str| match word.bytes().filter(u8::is_ascii_digit).count() {
        0 => !word.is_ascii() || ["AM", "PM"].contains(&word),
        1 | 2 => {
            word.trim_start_matches('[').starts_with(char::is_numeric)
                && word.strip_suffix(']').is_none_or(|inside| inside.contains(['/', '.', '-']))
        }
        _ => true,
    };
    before.split_whitespace().any(is_date)
        || read(&WEEKDAYS, before.trim_start_matches('[')).next().is_some()
        || dates(after.trim_start_matches([' ', ',']))
            .any(|(_, rest)| ends(rest) && after.len() - rest.len() > " 123456".len())
}

/// The seconds that a zone such as `+02:00` or `CET` is ahead of UTC.
pub fn zone(text: &str) -> Option<i32> {
    zone_at(text).filter(|(_, rest)| rest.is_empty()).map(|(seconds, _)| seconds)
}

fn layouts(all: &'static str) -> Vec<Vec<BorrowedFormatItem<'static>>> {
    let mut layouts: Vec<_> = all.split('|').flat_map(parse_strftime_borrowed).collect();
    for item in layouts.iter_mut().flatten() {
        if let BorrowedFormatItem::Component(Component::MonthShort(month)) = item {
            *month = month.with_case_sensitive(false);
        }
    }
    layouts
}

/// Parses the start of a text with each layout, and yields every success with the rest of the text.
fn read<'a>(layouts: &'static Layouts, text: &'a str) -> impl Iterator<Item = (Parsed, &'a str)> {
    layouts.iter().filter_map(move |layout| {
        let mut parsed = Parsed::new();
        let rest = parsed.parse_items(text.as_bytes(), layout).ok()?;
        Some((parsed, text.get(text.len() - rest.len()..)?))
    })
}

/// Strips whitespace and then `word` from the start of a text; `None` unless that whole word is
/// there.
fn word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let rest = text.trim_start().strip_prefix(word)?;
    (!rest.starts_with(char::is_alphanumeric)).then_some(rest)
}

fn digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// Whether a timestamp can end before this text.
fn ends(rest: &str) -> bool {
    !rest.starts_with(char::is_alphanumeric)
        && !matches!(rest.as_bytes(), [b':' | b'.' | b'+' | b'-' | b'/' | b'_', b'0'..=b'9', ..])
}

/// The time of day that a text begins with, perhaps after a date, and the length of all that.
fn clock(text: &str) -> Option<(Stamp, usize)> {
    let dated = || {
        dates(text).find_map(|(date, rest)| {
            let time =
                rest.trim_start_matches(|c: char| c.is_whitespace() || "Tt_:,-@|][".contains(c));
            (time.len() < rest.len()).then(|| time_on(Some(date), time))?
        })
    };
    let (stamp, rest) =
        if digits(text).1.starts_with(':') { time_on(None, text) } else { dated() }?;
    Some((stamp, text.len() - rest.len()))
}

fn dates(text: &str) -> impl Iterator<Item = (Date, &str)> {
    let text = read(&WEEKDAYS, text).next().map_or(text, |(_, rest)| rest);
    let of_glog = text.strip_prefix(['I', 'W', 'E', 'F']).map(|rest| read(&GLOG_DATES, rest));
    let known =
        of_glog.into_iter().flatten().chain(read(&DATES, text)).filter_map(|(parsed, rest)| {
            let year = parsed.year().or(parsed.year_last_two().map(|year| 2000 + i32::from(year)));
            let month = parsed.month()? as u16;
            let day = parsed.day()?.get().into();
            Some((Date::Known { year: year.map(|year| year as u16), month, day }, rest))
        });
    open_date(text).into_iter().chain(known)
}

/// Parses a leading date whose order is ambiguous, such as `12/01/2026` or `12.01.26`.
fn open_date(text: &str) -> Option<(Date, &str)> {
    let (first, rest) = digits(text);
    let sign = rest.chars().next().filter(|sign| "-/.".contains(*sign) && first.len() <= 2)?;
    let (second, rest) = digits(&rest[1..]);
    let (third, rest) = digits(rest.strip_prefix(sign)?);
    Some((Date::Open([first.parse().ok()?, second.parse().ok()?, third.parse().ok()?], sign), rest))
}

/// Parses a leading time of day with its zone, and returns it on `date` with the rest of the text.
fn time_on(mut date: Option<Date>, text: &str) -> Option<(Stamp, &str)> {
    let (parsed, mut rest) = read(&TIMES, text).next()?;
    let mut hour = parsed.hour_24()?;
    let mut ns = 0;
    let mut precision_ns = if parsed.second().is_some() { NS_PER_S } else { 60 * NS_PER_S };
    if let Some((fraction, after)) = rest.strip_prefix(['.', ',', ':']).map(digits)
        && if rest.starts_with(':') {
            [3, 6, 9].contains(&fraction.len())
        } else {
            !fraction.is_empty()
        }
    {
        parsed.second()?;
        for digit in fraction.bytes().take(9) {
            precision_ns /= 10;
            ns += u64::from(digit - b'0') * precision_ns;
        }
        rest = after;
    }
    let mut halves =
        ["AM", "PM", "am", "pm", "a.m.", "p.m.", "A.M.", "P.M.", "上午", "下午"].iter().zip(0..);
    if let Some((after, nth)) = halves.find_map(|(half, nth)| Some((word(rest, half)?, nth))) {
        hour = (1..=12).contains(&hour).then_some(hour % 12 + nth % 2 * 12)?;
        rest = after;
    }
    let mut zone = zone_at(rest);
    rest = zone.map_or(rest, |(_, after)| after);
    // As `date` prints it: `Mon Jan 2 15:04:05 MST 2006`.
    if let Some(Date::Known { year: year @ None, .. }) = &mut date
        && let Some((parsed, after)) = read(&YEARS, rest).find(|(_, after)| ends(after))
        && let Some(number @ 1990..2100) = parsed.year()
        // After a fraction, glog has the id of a thread.
        && (precision_ns == NS_PER_S || !after.starts_with(' '))
    {
        *year = Some(number as u16);
        (zone, rest) = zone_at(after).map_or((zone, after), |late| (Some(late), late.1));
    }
    // Go appends its monotonic clock.
    if let Some(after) = rest.strip_prefix(" m=+") {
        rest = after.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    }
    let minutes = u64::from(hour) * 60 + u64::from(parsed.minute()?);
    ns += (minutes * 60 + u64::from(parsed.second().unwrap_or(0))) * NS_PER_S;
    let stamp = Stamp::Clock { date, ns, zone: zone.map(|(seconds, _)| seconds), precision_ns };
    let has_offset = matches!(rest.as_bytes(), [b' ', b'+' | b'-', b'0'..=b'9', b'0'..=b'9', ..]);
    let next = rest.trim_start_matches([' ', '(', '[', '{']);
    let has_name =
        unread_zone(next).is_some() || named_zone(next).is_some_and(|(seconds, _)| seconds != 0);
    (ends(rest) && (zone.is_some() || !has_offset && !has_name)).then_some((stamp, rest))
}

/// Parses a leading zone, such as `Z`, `+01:00`, `+0100 CET`, `GMT+1` or `CET`. Returns its seconds
/// ahead of UTC and the rest of the text.
fn zone_at(text: &str) -> Option<(i32, &str)> {
    let named = named_zone(text);
    let after_utc = named.filter(|(seconds, _)| *seconds == 0).map(|(_, rest)| rest);
    let Some((seconds, rest)) = offset(after_utc.unwrap_or(text)) else { return named };
    // Go repeats the zone by its name.
    let again = named_zone(rest).or(offset(rest).filter(|again| again.0 == seconds));
    Some((seconds, again.map(|(_, rest)| rest).or(unread_zone(rest)).unwrap_or(rest)))
}

fn named_zone(text: &str) -> Option<(i32, &str)> {
    if text.starts_with(['Z', 'z']) {
        return Some((0, &text[1..]));
    }
    ZONES.iter().find_map(|(names, hours)| {
        Some((hours * 3_600, names.iter().find_map(|name| word(text, name))?))
    })
}

fn unread_zone(text: &str) -> Option<&str> {
    let name = text.trim_start().split(|c: char| !c.is_alphanumeric()).next()?;
    let is_zone = name.len() > 2
        && UNREAD_ZONES.contains(name)
        && UNREAD_ZONES.split(' ').any(|zone| zone == name);
    if is_zone { word(text, name) } else { None }
}

fn offset(text: &str) -> Option<(i32, &str)> {
    let signed = text.trim_prefix(' ');
    let (parsed, rest) = read(&OFFSETS, signed.strip_prefix(['+', '-', '−'])?).next()?;
    let hours = parsed.hour_24()?;
    let minutes = parsed.minute().unwrap_or(0);
    // One digit after a space begins the message.
    let is_text = text != signed && signed.len() - rest.len() == 2;
    let seconds = i32::from(hours) * 3_600 + i32::from(minutes) * 60;
    (hours <= 14 && minutes % 15 == 0 && !is_text && ends(rest))
        .then_some((if signed.starts_with('+') { seconds } else { -seconds }, rest))
}
