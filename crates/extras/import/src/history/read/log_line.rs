//! Reads Jepsen's log, with one event per line: `INFO jepsen.util - 0 :invoke :read nil`. Of the
//! text before the process only a timestamp matters. Other lines are counted as left out.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::colors::without_colors;
use crate::history::read::entries::Entries;
use crate::history::read::error::HistoryError;
use crate::history::read::events::{Event, Kind, NEMESIS};
use crate::history::read::fields::process_name;
use crate::history::read::files::Part;
use crate::history::read::form::Form;
use crate::history::read::functions;
use crate::history::read::options::Format;
use crate::history::read::reader::{Reader, SyntaxError};
use crate::history::read::source::Omitted;
use crate::stamp::{self, Stamp};

/// The text that follows the name of the thread in each line of `jepsen.log`.
pub const JEPSEN_LOGGER: &str = "] jepsen.";

/// An error message with its byte offset in the line.
type LineError = (usize, LocalizedText);

pub fn read(text: &str, part: &Part, entries: &mut Entries) -> Result<(), HistoryError> {
    let content = &text[part.bytes.clone()];
    let before = entries.events.len();
    let mut begin = part.bytes.start;
    for (line, number) in content.split_inclusive('\n').zip(part.first_line..) {
        let plain = without_colors(line.trim_start_matches('\u{feff}').trim_end());
        let is_event = add_event(&plain, (begin, number), entries).map_err(|(at, problem)| {
            let column = plain[..at].chars().count() + 1;
            HistoryError { line: number as usize, column, problem }
        })?;
        if !is_event && !plain.is_empty() {
            entries.source.leave_out(Omitted::Lines, number);
        }
        begin += line.len();
    }
    if entries.events.len() > before {
        return Ok(());
    }
    let problem = match content.lines().position(|line| line.starts_with(['{', '['])) {
        _ if content.contains(JEPSEN_LOGGER) => localized!(
            "this log of Jepsen has no operations: the test ended before the first one",
            "这份 Jepsen 日志中没有操作：测试在第一个操作之前就结束了"
        ),
        Some(1..) if content.contains("invoke") => localized!(
            "not a history: there is text before the first map; remove it, or begin its lines with ;",
            "这不是历史记录：第一个映射之前有其他文本；请删除它，或在这些行的开头加上 ;"
        ),
        _ => LocalizedText::new(
            "not a history: expected lines such as \"0 :invoke :read nil\", or maps such as \
             {:process 0, :type :invoke, :f :read, :value nil}",
            "这不是历史记录：应为 “0 :invoke :read nil” 这样的行，或 \
             {:process 0, :type :invoke, :f :read, :value nil} 这样的映射",
        ),
    };
    Err(HistoryError::new(text, part.bytes.start, problem))
}

/// Adds the line's event, and returns whether it has one. `begin` is the line's byte offset, and
/// `number` its line number.
fn add_event(
    line: &str,
    (begin, number): (usize, u32),
    entries: &mut Entries,
) -> Result<bool, LineError> {
    let Some((process, kind, function)) = find_event(line, entries)? else { return Ok(false) };
    if let Some(at) = line.find('\r') {
        let problem = localized!(
            "a carriage return within the line: the file mixes line endings",
            "行内出现了回车符：文件混用了不同的换行符"
        );
        return Err((at, problem));
    }
    entries.expect(Format::Log).map_err(|problem| (0, problem))?;
    let header = line[..offset(line, process)].trim_end();
    let time = match stamp_in(header).map(|stamp| entries.clock.read_stamp(stamp, &header)) {
        Some(Err(_)) if !entries.source.needs_times() => None,
        time => time.transpose().map_err(|problem| (0, problem))?,
    };
    let process = Form::parse(process).map_or(process.to_string(), |form| process_name(&form));
    let after = offset(line, function) + function.len();
    let value = match kind {
        // An error message may follow, in no particular syntax.
        _ if process == NEMESIS || matches!(kind, Kind::Fail | Kind::Info) => {
            Reader::new(line, after).form().ok()
        }
        _ => only_value(line, after)?,
    };
    let function = (function != "nil").then(|| entries.source.function(function).into());
    let process = Some(process.into());
    let location = entries.location(begin, number);
    entries.events.push(Event {
        process,
        kind,
        function,
        key: None,
        value,
        index: None,
        is_final: false,
        time,
        location,
    });
    Ok(true)
}

/// Returns the timestamp in a line's header: `None` if there is none, and `Some(None)` if it can't
/// be parsed.
fn stamp_in(header: &str) -> Option<Option<Stamp>> {
    let (mut stamp, at) = stamp::find(header)?;
    // Jepsen's logger puts the zone in braces.
    let braced = header[at.end..].strip_prefix('{').and_then(|rest| rest.split_once('}'));
    match (&mut stamp, braced.and_then(|(name, _)| stamp::zone(name))) {
        (Some(Stamp::Clock { zone: zone @ None, .. }), Some(seconds)) => *zone = Some(seconds),
        _ if stamp::possible_zone(header).is_some() => stamp = None,
        _ => {}
    }
    Some(stamp)
}

fn offset(line: &str, word: &str) -> usize {
    line.substr_range(word).map_or(0, |range| range.start)
}

/// Finds the process, the type and the function of a line's event. A line that has nearly that form
/// is an error, because skipping it could change the verdict.
fn find_event<'a>(
    line: &'a str,
    entries: &Entries,
) -> Result<Option<(&'a str, Kind, &'a str)>, LineError> {
    let is_known = |word: &str| {
        let function = functions::named(word, &entries.source.options);
        functions::needs_argument(&function) || functions::has_result(&function)
    };
    let mut words = line.split_whitespace().peekable();
    let mut process = "";
    while let Some(word) = words.next() {
        let next = words.peek().copied().unwrap_or_default();
        let is_number = process.parse::<u64>().is_ok();
        let is_name = !matches!(process, "" | ":type") && !process.contains(['{', '[', '(', ',']);
        let is_malformed = match (word.starts_with(':'), Kind::named(word)) {
            (true, Some(kind)) if is_name && next != ":f" && is_function(next) => {
                return Ok(Some((process, kind, next)));
            }
            (true, Some(_)) => is_number || process.is_empty() && is_known(next),
            (true, None) => is_number && next.starts_with(':') && is_known(next),
            // A level such as INFO may follow a number, too.
            (false, Some(kind)) => is_number && kind != Kind::Info && is_known(next),
            (false, None) => false,
        };
        if is_malformed {
            let problem = localized!(
                "expected a process, then :invoke, :ok, :fail or :info, then a function such as :read",
                "应依次为进程、:invoke / :ok / :fail / :info 之一，以及 :read 这样的函数"
            );
            return Err((offset(line, word), problem));
        }
        process = word;
    }
    Ok(None)
}

fn is_function(word: &str) -> bool {
    word == "nil" || word.starts_with(':')
}

/// Parses the rest of the line from byte `at` as at most one value.
fn only_value(line: &str, at: usize) -> Result<Option<Form>, LineError> {
    let to_error = |SyntaxError { at, problem }| (at, LocalizedText::new(problem.en, problem.zh));
    let mut reader = Reader::new(line, at);
    if reader.peek().map_err(to_error)?.is_none() {
        return Ok(None);
    }
    let value = reader.form().map_err(to_error)?;
    if reader.peek().map_err(to_error)?.is_none() {
        return Ok(Some(value));
    }
    let problem = localized!(
        "unexpected text after the value; quote a value of several words, and write a key as [key value]",
        "值的后面有多余的文本；含多个词的值请加引号，键请写成 [键 值]"
    );
    Err((reader.at(), problem))
}
