//! Syntax that users guess at, such as `30s` or `a => b`. It is recognised only once the parser has
//! stopped at it, so that a script that is right is read without this code.

use splitbrain_base::lang::StaticText;

use crate::error::{Complaint, ScriptError, TextRange};
use crate::lexer::{Token, TokenKind};
use crate::literals::number_value;
use crate::parser::{Parser, habits};

/// The spellings of each unit of time, and its milliseconds.
const UNITS: &[(&[&str], i64)] = &[
    (&["ms", "millis", "milliseconds"], 1),
    (&["s", "sec", "secs", "second", "seconds"], 1_000),
    (&["m", "min", "mins", "minute", "minutes"], 60_000),
    (&["h", "hr", "hour", "hours"], 3_600_000),
    (&["d", "day", "days"], 86_400_000),
];
/// What can stand before a condition.
const BEFORE_CONDITION: &[&str] = &[",", ":", "=", "=>", ";", "if", "return", "?"];

const NO_DELAYED_SEND: StaticText = StaticText::new(
    "to act later, use a timer: declare timer later(20) { send … }, and write \"start later\" here",
    "延后执行请用定时器：声明 timer later(20) { send … }，并在这里写“start later”",
);
const NO_KEYED_TIMERS: StaticText = StaticText::new(
    "a timer has one duration or range, as in t(20) or t(20..40), and no key. Declare a timer for \
     each key, or keep the time left in a map and count it down in an \"every\"",
    "定时器只有一个时长或范围，如 t(20) 或 t(20..40)，不带键。请为每个键声明一个定时器，\
     或把剩余时间存入映射，并在“every”中递减",
);

impl<E: Complaint> Parser<'_, E> {
    /// Returns an error that says what to write instead, if the parser has stopped at a guess.
    /// The statement, member or declaration begins at the token `first`.
    pub(super) fn with_fix(&self, error: E, first: usize) -> E {
        let is_here = error.words().is_some_and(|error| error.range == self.range());
        let guess = self.written_number().or_else(|| self.delayed_block(first));
        let guess =
            guess.or_else(|| is_here.then(|| self.temporal().or_else(|| self.head(first)))?);
        guess.map_or(error, |guess| E::explained(|| guess))
    }

    fn previous(&self) -> Option<Token> {
        self.tokens.get(self.next.checked_sub(1)?).copied()
    }

    fn word_at(&self, position: usize) -> &str {
        self.tokens.get(position).map_or("", |token| token.range.of(self.text))
    }

    /// `5 min` or `30sec`.
    fn written_number(&self) -> Option<ScriptError> {
        let number = self.previous().filter(|token| token.kind == TokenKind::Number)?;
        let (_, ms) = UNITS.iter().find(|(spellings, _)| spellings.contains(&self.word()))?;
        let value = number_value(number.range.of(self.text))?.checked_mul(*ms)?;
        let error = ScriptError::new(
            number.range.to(self.range()),
            format!("a unit is ms, s, min or h, without a space: write {value}"),
            format!("单位是 ms、s、min 或 h，前面不带空格：请写 {value}"),
        );
        (!self.is_new_line()).then(|| error.mended_by(value))
    }

    /// Implication, “leads to” and `always eventually`.
    fn temporal(&self) -> Option<ScriptError> {
        let previous = self.previous()?;
        match (previous.range.of(self.text), self.word()) {
            ("always", "eventually") => {
                let error = ScriptError::new(
                    previous.range.to(self.range()),
                    "write \"eventually\": a goal that is lost has to be reached again",
                    "请写“eventually”：目标失去之后必须再次达成",
                );
                Some(error.mended_by("eventually"))
            }
            (_, "leadsto" | "leadsTo") => Some(habits::no_leads_to(self.range())),
            (_, "leads") if self.word_after(1) == "to" => Some(habits::no_leads_to(self.range())),
            (_, "=>" | "implies") => self.implication(self.next),
            ("==", ">") => self.implication(self.next - 1),
            _ => None,
        }
    }

    /// The error of an implication whose arrow begins at the token `arrow`, and ends at the next.
    fn implication(&self, arrow: usize) -> Option<ScriptError> {
        let mut depth = 0;
        let before = (0..arrow).rev().find(|position| {
            let word = self.word_at(*position);
            depth += i32::from([")", "]", "}"].contains(&word));
            depth -= i32::from(["(", "[", "{"].contains(&word));
            depth < 0 || depth == 0 && BEFORE_CONDITION.contains(&word)
        })?;
        let premise = self.tokens.get(before + 1..arrow)?;
        let premise = premise.first()?.range.to(premise.last()?.range);
        // `(a, b) => …` and `let f = x => …` are meant as functions.
        let is_bound = self.word_at(before) == "=" && arrow == before + 2;
        let is_function =
            is_bound || self.word_at(before + 1) == "(" && self.word_at(before) == "(";
        let error = ScriptError::new(
            premise.to(self.range()),
            "write “a implies b” as !a || b",
            "“a 蕴含 b”写作 !a || b",
        );
        (!is_function).then(|| error.mended_by(format_args!("!({}) ||", premise.of(self.text))))
    }

    /// `after 20 { … }` as a statement.
    fn delayed_block(&self, first: usize) -> Option<ScriptError> {
        let range = self.tokens.get(first)?.range;
        let is_it =
            self.next == first + 1 && ["after", "sleep", "wait"].contains(&range.of(self.text));
        is_it.then(|| ScriptError::new(range, NO_DELAYED_SEND.en, NO_DELAYED_SEND.zh))
    }

    /// A guard, a delay or a key in the item that begins at `first`, before any block of it.
    fn head(&self, first: usize) -> Option<ScriptError> {
        let is_in_block = (first..self.next).any(|position| self.word_at(position) == "{");
        // `timer t(1 + f(a, ))` has no key.
        let opened = (first..self.next).filter(|position| self.word_at(*position) == "(").count();
        let advice = match (self.word_at(first), self.word()) {
            ("send" | "reply", "after" | "in" | "delay") => NO_DELAYED_SEND,
            _ if is_in_block => return None,
            ("on", "if" | "when" | "where") => return self.guard(),
            ("timer" | "every" | "background" | "start" | "stop", "[" | "(" | "," | "for")
                if opened <= 1 =>
            {
                NO_KEYED_TIMERS
            }
            _ => return None,
        };
        Some(ScriptError::new(self.range(), advice.en, advice.zh))
    }

    /// `on Go() if condition {`
    fn guard(&self) -> Option<ScriptError> {
        let rest = &self.tokens[self.next + 1..];
        let open = rest.iter().position(|token| token.range.of(self.text) == "{")?;
        let condition: TextRange = rest[0].range.to(rest[open.checked_sub(1)?].range);
        let error = ScriptError::new(
            self.range().to(rest[open].range),
            "a handler has no guard: begin it with if !condition { return }, which drops the message",
            "处理函数不带守卫条件：请以 if !条件 { return } 开头，这会丢弃该消息",
        );
        Some(error.mended_by(format_args!("{{ if !({}) {{ return }};", condition.of(self.text))))
    }
}
