//! The syntax of values in a link: times, latencies and requests (faults are in `link::faults`).
//! Each value has one spelling, and parsing is the exact inverse of printing.
//!
//! Lists are joined by `.`, the parts of an item by `-`. A time is in milliseconds, or in
//! microseconds with a `u` behind it; all other durations are in microseconds. Nodes are numbers
//! from 0.

use std::fmt::Write;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{DiskConfig, Latency, Link, LinkConfig};

use crate::fault_table::{FAULTS, FaultKind, FaultSpec};
use crate::scenario::TimedRequest;

/// The spelling of an empty list.
pub const NONE: &str = "none";

/// A part of a text, and its place in the whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SourceSpan<'a> {
    pub text: &'a str,
    /// In bytes from the beginning of the whole.
    pub at: usize,
}

/// A part of a link that has the wrong form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyntaxError {
    pub at: usize,
    pub found: String,
    pub expected: Expected,
}

impl std::fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "\"{}\" should be {} (at byte {})",
            self.found,
            self.expected.message().en,
            self.at
        )
    }
}

impl std::error::Error for SyntaxError {}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    Number {
        min: u64,
        max: u64,
    },
    Time,
    Latency,
    Word,
    FaultLetter,
    /// The fields of this kind of fault.
    FaultFields(FaultKind),
    Request,
    Side,
    Exception,
    Disk,
    Flag,
    Made,
}

impl<'a> SourceSpan<'a> {
    pub fn new(text: &'a str) -> SourceSpan<'a> {
        SourceSpan { text, at: 0 }
    }

    /// The parts between the separators.
    pub fn split(self, separator: char) -> impl Iterator<Item = SourceSpan<'a>> {
        let mut at = self.at;
        self.text.split(separator).map(move |text| {
            let piece = SourceSpan { text, at };
            at += text.len() + separator.len_utf8();
            piece
        })
    }

    pub fn split_once(self, separator: char) -> Option<(SourceSpan<'a>, SourceSpan<'a>)> {
        let index = self.text.find(separator)?;
        let after = index + separator.len_utf8();
        Some((self.slice(0, index), self.slice(after, self.text.len())))
    }

    pub fn bad(self, expected: Expected) -> SyntaxError {
        SyntaxError { at: self.at, found: self.text.to_string(), expected }
    }

    pub fn slice(self, from: usize, to: usize) -> SourceSpan<'a> {
        SourceSpan { text: &self.text[from..to], at: self.at + from }
    }

    /// Splits off the digits at the beginning.
    fn digits(self) -> (SourceSpan<'a>, SourceSpan<'a>) {
        let count = self.text.bytes().take_while(u8::is_ascii_digit).count();
        (self.slice(0, count), self.slice(count, self.text.len()))
    }

    pub fn strip(self, prefix: char) -> Option<SourceSpan<'a>> {
        let rest = self.text.strip_prefix(prefix)?;
        Some(SourceSpan { text: rest, at: self.at + prefix.len_utf8() })
    }

    /// A decimal number with one spelling: no sign, no leading zero.
    pub fn number(self, min: u64, max: u64) -> Result<u64, SyntaxError> {
        let is_canonical = self.text.bytes().all(|b| b.is_ascii_digit())
            && (self.text == "0" || !self.text.starts_with('0'));
        match self.text.parse::<u64>() {
            Ok(number) if is_canonical && (min..=max).contains(&number) => Ok(number),
            _ => Err(self.bad(Expected::Number { min, max })),
        }
    }

    pub(crate) fn number32(self) -> Result<u32, SyntaxError> {
        self.number(0, u32::MAX.into()).map(|number| number as u32)
    }

    pub fn node(self) -> Result<NodeId, SyntaxError> {
        self.number(0, u16::MAX.into()).map(|number| NodeId(number as u16))
    }

    pub fn us(self) -> Result<u64, SyntaxError> {
        self.number(0, u64::MAX)
    }
}

pub fn print_time(time: Time) -> String {
    let us = time.us();
    if us.is_multiple_of(1_000) { format!("{}", us / 1_000) } else { format!("{us}u") }
}

pub fn parse_time(piece: SourceSpan) -> Result<Time, SyntaxError> {
    match leading_time(piece)? {
        (time, rest) if rest.text.is_empty() => Ok(time),
        _ => Err(piece.bad(Expected::Time)),
    }
}

pub(crate) fn leading_time(piece: SourceSpan<'_>) -> Result<(Time, SourceSpan<'_>), SyntaxError> {
    let (digits, rest) = piece.digits();
    let (unit_us, rest) = match rest.strip('u') {
        Some(rest) => (1, rest),
        None => (1_000, rest),
    };
    let count = digits.number(0, u64::MAX).map_err(|_| piece.bad(Expected::Time))?;
    match count.checked_mul(unit_us) {
        Some(us) => Ok((Time(us), rest)),
        None => Err(piece.bad(Expected::Time)),
    }
}

pub fn print_latency(latency: &Latency) -> String {
    match latency {
        Latency::Fixed { us } => format!("f{us}"),
        Latency::Uniform { min_us, max_us } => format!("u{min_us}-{max_us}"),
        Latency::Exponential { min_us, mean_us } => format!("e{min_us}-{mean_us}"),
    }
}

pub(crate) fn parse_latency(piece: SourceSpan) -> Result<Latency, SyntaxError> {
    let parts: Vec<SourceSpan> = piece.split('-').collect();
    match leading_latency(&parts)? {
        Some((latency, [])) => Ok(latency),
        _ => Err(piece.bad(Expected::Latency)),
    }
}

/// Reads a latency from the first parts and returns the others; `None` if there is no latency.
fn leading_latency<'a, 'b>(
    parts: &'b [SourceSpan<'a>],
) -> Result<Option<(Latency, &'b [SourceSpan<'a>])>, SyntaxError> {
    let Some((first, rest)) = parts.split_first() else {
        return Ok(None);
    };
    if let Some(us) = first.strip('f') {
        return Ok(Some((Latency::Fixed { us: us.us()? }, rest)));
    }
    let Some((second, rest)) = rest.split_first() else {
        return Ok(None);
    };
    if let Some(min) = first.strip('u') {
        let latency = Latency::Uniform { min_us: min.us()?, max_us: second.us()? };
        return Ok(Some((latency, rest)));
    }
    if let Some(min) = first.strip('e') {
        let latency = Latency::Exponential { min_us: min.us()?, mean_us: second.us()? };
        return Ok(Some((latency, rest)));
    }
    Ok(None)
}

pub(crate) fn print_disk(disk: &DiskConfig) -> String {
    format!("{}.{}", print_latency(&disk.force), disk.lazy_us)
}

pub(crate) fn parse_disk(piece: SourceSpan) -> Result<DiskConfig, SyntaxError> {
    let Some((force, lazy)) = piece.split_once('.') else {
        return Err(piece.bad(Expected::Disk));
    };
    Ok(DiskConfig { force: parse_latency(force)?, lazy_us: lazy.us()? })
}

/// Writes the settings of one network link: `0-1-f500`, then `-l` with losses and `-d` with
/// duplicates per million if there are any, then `-o` if the link keeps the order of messages.
pub(crate) fn print_exception(ends: Link, config: &LinkConfig) -> String {
    let mut text = format!("{}-{}-{}", ends.0.0, ends.1.0, print_latency(&config.latency));
    if config.loss_ppm > 0 {
        let _ = write!(text, "-l{}", config.loss_ppm);
    }
    if config.duplication_ppm > 0 {
        let _ = write!(text, "-d{}", config.duplication_ppm);
    }
    if config.fifo {
        text.push_str("-o");
    }
    text
}

pub(crate) fn parse_exception(piece: SourceSpan) -> Result<(Link, LinkConfig), SyntaxError> {
    let parts: Vec<SourceSpan> = piece.split('-').collect();
    let [from, to, rest @ ..] = parts.as_slice() else {
        return Err(piece.bad(Expected::Exception));
    };
    let ends = (from.node()?, to.node()?);
    let Some((latency, mut rest)) = leading_latency(rest)? else {
        return Err(piece.bad(Expected::Exception));
    };
    let mut rates = [0, 0];
    for (rate, letter) in rates.iter_mut().zip(['l', 'd']) {
        if let Some((first, others)) = rest.split_first()
            && let Some(ppm) = first.strip(letter)
        {
            *rate = ppm.number32()?;
            rest = others;
        }
    }
    let fifo = match rest {
        [] => false,
        [mark] if mark.text == "o" => true,
        _ => return Err(piece.bad(Expected::Exception)),
    };
    let [loss_ppm, duplication_ppm] = rates;
    Ok((ends, LinkConfig { latency, loss_ppm, duplication_ppm, fifo }))
}

/// Writes a request: `TIME-NODE-WORD`.
pub fn print_request(request: &TimedRequest) -> String {
    let word = respelled(request.word.as_str(), ':', LINK_COLON);
    format!("{}-{}-{word}", print_time(request.at), request.node.0)
}

/// What stands for a colon in a link, which has only characters that chat programs leave alone.
const LINK_COLON: char = '_';

fn respelled(word: &str, old: char, new: char) -> String {
    word.chars().map(|letter| if letter == old { new } else { letter }).collect()
}

pub fn parse_request(piece: SourceSpan) -> Result<TimedRequest, SyntaxError> {
    let parts: Vec<SourceSpan> = piece.split('-').collect();
    let [at, node, word] = parts.as_slice() else {
        return Err(piece.bad(Expected::Request));
    };
    let (at, node) = (parse_time(*at)?, node.node()?);
    match RequestText::new(&respelled(word.text, LINK_COLON, ':')) {
        Some(word) => Ok(TimedRequest { at, node, word }),
        None => Err(word.bad(Expected::Word)),
    }
}

impl Expected {
    /// The expected form as a noun phrase, for the end of a message.
    pub fn message(&self) -> LocalizedText {
        let text = match self {
            Expected::Number { min, max: u64::MAX } => {
                return localized!("a number, at least {min}", "不小于 {min} 的数");
            }
            Expected::Number { min, max } => {
                let en = format!("a number from {min} to {max}");
                return LocalizedText::new(en, format!("{min} 到 {max} 的数"));
            }
            Expected::FaultLetter => {
                let mut letters: Vec<String> =
                    FAULTS.iter().map(|spec| spec.letter.to_string()).collect();
                letters.dedup();
                let letters = letters.join(" ");
                return localized!("one of the fault letters {letters}", "故障字母 {letters} 之一");
            }
            Expected::FaultFields(kind) => return say_fields(kind.spec()),
            Expected::Time => StaticText::new(
                "a time such as 900 (ms) or 900500u (µs)",
                "时间，如 900（毫秒）或 900500u（微秒）",
            ),
            Expected::Latency => StaticText::new(
                "a latency such as f10000, u8000-14000 or e5000-10000 (µs)",
                "延迟，如 f10000、u8000-14000 或 e5000-10000（微秒）",
            ),
            Expected::Word => StaticText::new(
                "a word of 1 to 12 characters a-z and 0-9",
                "由 1 到 12 个 a-z、0-9 字符组成的词",
            ),
            Expected::Request => StaticText::new("TIME-NODE-WORD", "TIME-NODE-WORD 的形式"),
            Expected::Side => StaticText::new("PROTOCOL-KEY-VALUE", "PROTOCOL-KEY-VALUE 的形式"),
            Expected::Exception => StaticText::new(
                "FROM-TO-LATENCY, then -lLOSS, -dDUPLICATION, -o",
                "FROM-TO-LATENCY，后接 -lLOSS、-dDUPLICATION、-o",
            ),
            Expected::Disk => {
                StaticText::new("LATENCY.MICROSECONDS", "LATENCY.MICROSECONDS 的形式")
            }
            Expected::Flag => StaticText::new("0 or 1", "0 或 1"),
            Expected::Made => StaticText::new(
                "an engine epoch, optionally followed by a dot and 8 hexadecimal digits",
                "引擎版本号，后面可以跟一个点和 8 位十六进制数",
            ),
        };
        text.into()
    }
}

fn say_fields(spec: &FaultSpec) -> LocalizedText {
    let letter = spec.letter;
    if spec.fields.is_empty() {
        return localized!("{letter} alone", "单独一个 {letter}");
    }
    let fields: Vec<&str> = spec.fields.iter().map(|field| field.placeholder).collect();
    let form = format!("{letter}{}", fields.join("-"));
    LocalizedText::new(form.clone(), format!("{form} 的形式"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_printed_is_parsed_back() {
        for text in ["f0", "f10000", "u8000-14000", "e5000-10000"] {
            assert_eq!(print_latency(&parse_latency(SourceSpan::new(text)).expect(text)), text);
        }
        for text in ["f1000.30000", "u1-2.0", "e1-2.3"] {
            assert_eq!(print_disk(&parse_disk(SourceSpan::new(text)).expect(text)), text);
        }
        for text in ["0-1-f500", "0-1-u1-2-l5", "0-1-e1-2-d7-o", "3-2-f1-l1-d1-o", "3-2-f1-o"] {
            let (ends, config) = parse_exception(SourceSpan::new(text)).expect(text);
            assert_eq!(print_exception(ends, &config), text);
        }
        for text in ["0-0-blue", "1500u-12-a1"] {
            assert_eq!(print_request(&parse_request(SourceSpan::new(text)).expect(text)), text);
        }
        for text in ["f", "u5", "u5-", "f5-6", "g5", "", "e5-6-7"] {
            assert!(parse_latency(SourceSpan::new(text)).is_err(), "{text}");
        }
        for text in ["0-1", "0-1-f5-d1-l1", "0-1-f5-o-o", "0-1-f5-o-l5", "0-f5"] {
            assert!(parse_exception(SourceSpan::new(text)).is_err(), "{text}");
        }
    }
}
