//! Gives the events of a log their times, from a field or from their texts, and sorts by them.

use std::collections::BTreeMap;

use splitbrain_base::lang::StaticText;
use splitbrain_base::localized;

use crate::interface::Interface;
use crate::stamp::{self, Stamp};
use crate::trace::read::clocks::{Log, LogEvent};
use crate::trace::read::log::calendar;
use crate::trace::read::log::columns::{Columns, field, is_named};
use crate::trace::read::log::{Layout, header, untimed};
use crate::trace::read::midnight::{DAY_NS, dated_times};
use crate::trace::read::options::FROM_TEXT_LABEL;
use crate::trace::read::options::{FROM_TEXT, NONE, Setting};
use crate::trace::read::order::Placing;
use crate::trace::read::problem::{TraceError, shorten};
use crate::trace::read::report::Reporter;

pub const TIMES: &[&str] = &[
    "time",
    "timestamp",
    "ts",
    "datetime",
    "date",
    "t",
    "asctime",
    "realtimetimestamp",
    "timeunixnano",
    "timemillis",
    "timems",
    "timeus",
    "timens",
    "timestampms",
    "timestampus",
    "timestampns",
    "tsms",
    "tms",
    "createdat",
    "created",
];
/// The field in which a timestamp is kept that was taken from the start of a text.
const TIME: &str = "time";

/// Sets the time of every event, unless too few have one. Returns the fields that were used.
pub fn assign(
    log: &mut Log,
    columns: &Columns,
    layout: Layout,
    placing: Placing,
) -> Result<Vec<String>, TraceError> {
    let report = placing.report;
    let given = columns.given(Setting::Time, &[FROM_TEXT, NONE], report)?;
    let paths = given.clone().or(layout.time.map(|path| vec![path.to_string()]));
    let paths = paths.unwrap_or_else(|| time_fields(&log.events, columns));
    let is_off = paths == [NONE];
    let is_in_text = paths.is_empty() || paths == [FROM_TEXT];
    // Other spellings of the field stand in for it, as when several loggers write to one file.
    let others = if given.is_none() { columns.named(TIMES) } else { Vec::new() };
    let written = |event: &LogEvent| {
        let parts: Vec<&str> = paths.iter().filter_map(|path| field(event, path)).collect();
        let other = || others.iter().find_map(|column| field(event, &column.path));
        if parts.is_empty() { other().map(str::to_string) } else { Some(parts.join(" ")) }
    };
    let stamps: Vec<Option<Stamp>> = match (is_off, is_in_text) {
        (true, _) => Vec::new(),
        (_, true) if given.is_some() => log.events.iter().map(|it| anywhere(&it.text)).collect(),
        (_, true) => without_ids(in_headers(&log.events), &log.events, report),
        _ if layout.time.is_some() => {
            log.events.iter().map(|event| anywhere(&written(event)?)).collect()
        }
        _ => log.events.iter().map(|event| stamp::parse(&written(event)?)).collect(),
    };
    let is_unread = |event: &LogEvent| matches!(header::written_time(&event.text), Some((None, _)));
    let has_none = is_off
        || is_in_text && stamps.iter().all(Option::is_none) && !log.events.iter().any(is_unread);
    let value = if is_in_text { FROM_TEXT.to_string() } else { paths.join(",") };
    let choices = columns.choices(&[FROM_TEXT, NONE]);
    report.assume(Setting::Time, if has_none { NONE } else { &value }, &choices);
    if has_none {
        return Ok(Vec::new());
    }
    let unit = layout.time_unit.or_else(|| unit_hint(&log.events, paths.first()?));
    let times = calendar::times(&stamps, unit, report)?;
    let timed = || log.events.iter().zip(&times).filter(|(event, _)| !event.is_untimed);
    let missing = timed().filter(|(_, time)| time.is_none()).count();
    // With clocks, an event without a time can only stand right after its causes.
    let is_enough = missing * if log.is_without_clocks { 2 } else { 10 } <= timed().count();
    if let Some((first, _)) = timed().find(|(_, time)| time.is_none()) {
        note_missing(missing, first.line, written(first), is_enough, report);
    }
    if !is_enough {
        return Ok(paths);
    }
    if is_in_text || layout.time.is_some() {
        note_possible_zones(&log.events, layout.time, report);
    }
    let is_axis = placing.by_time && times.iter().flatten().min() != times.iter().flatten().max();
    set_times(&mut log.events, times, stamps, is_in_text && is_axis);
    untimed::inherit_times(&mut log.events, report);
    Ok(paths)
}

/// Gives each event its time. With `moves_stamps`, the timestamps leave the texts.
fn set_times(
    events: &mut [LogEvent],
    times: Vec<Option<u64>>,
    stamps: Vec<Option<Stamp>>,
    moves_stamps: bool,
) {
    let mut latest: BTreeMap<u32, u64> = BTreeMap::new();
    for ((event, time), stamp) in events.iter_mut().zip(times).zip(stamps) {
        event.time = time;
        // 12:00:00 is not before 12:00:00.19, so such lines keep their order.
        if let (Some(time), Some(Stamp::Clock { precision_ns, .. })) = (time, stamp) {
            let latest = latest.entry(event.host).or_insert(time);
            if !(time..time.saturating_add(precision_ns)).contains(latest) {
                *latest = time;
            }
            event.time = Some(*latest);
        }
        if moves_stamps && time.is_some() {
            move_to_field(event);
        }
    }
}

/// Chooses the fields that make up an event's time: the first common one with a readable timestamp,
/// after a date field if it has no date, and before a zone field.
fn time_fields(events: &[LogEvent], columns: &Columns) -> Vec<String> {
    let named = columns.named(TIMES);
    let first = |path: &str| events.iter().find_map(|event| stamp::parse(field(event, path)?));
    let timed = events.iter().filter(|event| !event.is_untimed).count();
    let is_common = |count: usize| count * 2 >= timed;
    let mut common = named.iter().filter(|column| is_common(column.count));
    let readable = common.clone().find(|column| first(&column.path).is_some());
    let is_enough = is_common(named.iter().map(|column| column.count).sum());
    let fallback = if is_enough { named.first() } else { None };
    let Some(time) = readable.or(common.next()).or(fallback) else {
        return Vec::new();
    };
    let is_undated = matches!(first(&time.path), Some(Stamp::Clock { date: None, .. }));
    let date = columns.named(&["date", "day"]).into_iter().find(|column| column.path != time.path);
    let zone = columns.named(&["zone", "tz", "timezone"]).into_iter().next();
    let is_clock = matches!(first(&time.path), Some(Stamp::Clock { .. }));
    let all =
        [if is_undated { date } else { None }, Some(*time), if is_clock { zone } else { None }];
    all.into_iter().flatten().map(|column| column.path.clone()).collect()
}

fn anywhere(text: &str) -> Option<Stamp> {
    header::written_time(text).or_else(|| stamp::find(text))?.0
}

/// The unit that the name of a field or the look of its values suggests.
fn unit_hint(events: &[LogEvent], path: &str) -> Option<&'static str> {
    let named: [(&[&str], &str); 3] = [
        (&["timems", "timestampms", "tsms", "tms", "timemillis", "ms"], "ms"),
        (&["timeus", "timestampus", "us"], "us"),
        (&["timens", "timestampns", "ns"], "ns"),
    ];
    // MIT's Raft labs count tenths of milliseconds in six digits.
    let is_padded = |value: &str| value.len() == 6 && value.starts_with("00");
    let is_lab = events.iter().find_map(|event| field(event, path)).is_some_and(is_padded);
    let unit = named.into_iter().find(|(names, _)| is_named(path, names)).map(|(_, unit)| unit);
    unit.or(is_lab.then_some("100us"))
}

/// Drops bare numbers if they often go backward along the hosts' own vector clocks, as ids do.
fn without_ids(
    mut stamps: Vec<Option<Stamp>>,
    events: &[LogEvent],
    report: &Reporter,
) -> Vec<Option<Stamp>> {
    let numbers = events.iter().zip(&stamps).filter_map(|(event, stamp)| {
        let Some(Stamp::Number { billionths, unit: None }) = stamp else { return None };
        let (host, count) = event.clock.iter().find(|(host, _)| *host == event.host)?;
        Some((*host, *count, *billionths))
    });
    let mut numbers: Vec<_> = numbers.collect();
    numbers.sort_unstable();
    let changes = numbers.array_windows().filter(|[a, b]| a.0 == b.0 && a.2 != b.2);
    let falls = changes.clone().filter(|[a, b]| b.2 < a.2).count();
    // Random ids fall every other time, and a clock only when it is set back.
    if falls > 1 && 4 * falls > changes.count() {
        stamps.fill(None);
        report.advise("ids_not_times", falls, &|interface| {
            let advice = match interface {
                Interface::CommandLine => {
                    localized!("pass --time {FROM_TEXT}", "使用 --time {FROM_TEXT}")
                }
                Interface::Page => localized!(
                    "set “{}” to “{}”",
                    "将“{}”设为“{}”",
                    Setting::Time.label(),
                    FROM_TEXT_LABEL
                ),
            };
            localized!(
                "The numbers before the events go backward {falls} times, so they are not read as \
                 timestamps. If they are, {}.",
                "事件开头的数字有 {falls} 处倒退，因此不当作时间戳。如果确实是，请{}。",
                advice
            )
        });
    }
    stamps
}

/// The timestamps in the headers of the texts.
fn in_headers(events: &[LogEvent]) -> Vec<Option<Stamp>> {
    let texts = || events.iter().map(|event| event.text.as_str());
    let mut stamps: Vec<_> = texts().map(|text| Some(header::timestamp(text)?.0)).collect();
    if texts().zip(&stamps).all(|(text, stamp)| stamp.is_none() || starts_like_duration(text)) {
        stamps.fill(None);
    }
    stamps
}

/// Whether a text starts like `150 ms timeout`. Exported runs also start at 0 or have decimals.
pub fn starts_like_duration(text: &str) -> bool {
    text.split_once(" ms").is_some_and(|(number, _)| number.parse().is_ok_and(|ms: u64| ms > 0))
}

/// Whether a time is before another. Times of day wrap around at midnight.
fn is_earlier(time: u64, other: u64) -> bool {
    if time.max(other) < DAY_NS && time.abs_diff(other) > DAY_NS / 2 {
        time > other
    } else {
        time < other
    }
}

/// Moves the timestamp from an event's text to a field, because the axis shows the time.
fn move_to_field(event: &mut LogEvent) {
    let Some((_, range)) = header::timestamp(&event.text) else { return };
    let rest = header::without(&event.text, range.clone());
    if !rest.is_empty() {
        event.fields.push((TIME.to_string(), event.text[range].to_string()));
        event.text = rest;
    }
}

/// Says which words beside the times were read as text, unless the user has named the zone.
fn note_possible_zones(events: &[LogEvent], time_field: Option<&str>, report: &Reporter) {
    if report.given(Setting::Zone).is_some() {
        return;
    }
    let texts = events.iter().map(|event| {
        (event.line, time_field.and_then(|path| field(event, path)).unwrap_or(&event.text))
    });
    let mut found = texts.filter_map(|(line, text)| Some((line, stamp::possible_zone(text)?)));
    let Some((line, word)) = found.next() else { return };
    let count = found.count() + 1;
    let line = report.line(line);
    let word = shorten(word);
    report.advise("possible_zones", count, &|interface| {
        localized!(
            "Times read as UTC, before a word that may be a zone: {count} (first: \"{word}\", {}). \
             Set their offset with {}.",
            "{count} 个时间按 UTC 处理，但其后的词可能是时区（首个：“{word}”，{}）。可以指定其偏移（{}）。",
            line,
            interface.name(Setting::Zone.control())
        )
    });
}

fn note_missing(
    count: usize,
    line: u32,
    written: Option<String>,
    is_enough: bool,
    report: &Reporter,
) {
    let line = report.line(line);
    let written = written.map_or_default(|text| format!(" \"{}\"", shorten(&text)));
    let effect = if is_enough {
        StaticText::new("They stay next to the event before them", "它们紧跟在前一个事件之后")
    } else {
        StaticText::new(
            "That is too many, so timestamps are not used",
            "数量过多，因此不使用时间戳",
        )
    };
    report.note(
        "unreadable_times",
        count,
        format!(
            "Events without a readable timestamp: {count} (first: {}{written}). {}.",
            line.en, effect.en
        ),
        format!("{count} 个事件没有可识别的时间戳（首个：{}{written}）。{}。", line.zh, effect.zh),
    );
}

/// Sorts the events of a log without vector clocks by their times.
pub fn sort(events: &mut [LogEvent], placing: Placing) {
    let report = placing.report;
    if !placing.by_time || events.iter().all(|event| event.time.is_none()) {
        return;
    }
    let file = |event: &LogEvent| report.files.partition_point(|file| file.line <= event.line);
    let mut reversed = 0;
    for events in events.chunk_by_mut(|one, next| file(one) == file(next)) {
        let times: Vec<u64> = events.iter().filter_map(|event| event.time).collect();
        let falls = times.array_windows().filter(|&&[a, b]| is_earlier(b, a)).count();
        let rises = times.array_windows().filter(|&&[a, b]| is_earlier(a, b)).count();
        if falls > 1 && falls > 4 * rises {
            // Untimed lines stay after the line above them.
            events.chunk_by_mut(|_, next| next.is_untimed).for_each(<[_]>::reverse);
            events.reverse();
            reversed += events.len();
        }
        let mut latest = events.iter().find_map(|event| event.time);
        for event in events {
            latest = event.time.or(latest);
            event.time = latest;
        }
    }
    report.note(
        "newest_first",
        reversed,
        "The log has its newest line first, so it was read from the end.".to_string(),
        "日志按时间倒序排列，已从末尾读起。".to_string(),
    );
    let times = events.iter().map(|event| event.time).collect();
    let hosts = events.iter().map(|event| event.host).enumerate();
    let times = dated_times(times, hosts, placing.is_joined);
    events.iter_mut().zip(times).for_each(|(event, time)| event.time = time);
    note_out_of_order(events, report);
    events.sort_by_key(|event| event.time);
}

fn note_out_of_order(events: &[LogEvent], report: &Reporter) {
    let mut latest: BTreeMap<u32, Option<u64>> = BTreeMap::new();
    let mut back =
        events.iter().filter(|event| latest.insert(event.host, event.time).flatten() > event.time);
    let Some(first) = back.next() else { return };
    let count = back.count() + 1;
    let line = report.line(first.line);
    report.note(
        "out_of_order",
        count,
        format!(
            "Places where a host's timestamps go backward: {count} (first: {}). Events are sorted \
             by time.",
            line.en
        ),
        format!("同一主机的时间戳有 {count} 处倒退（首处：{}）。事件已按时间排序。", line.zh),
    );
}
