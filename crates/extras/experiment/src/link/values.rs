//! The syntax of the values of an experiment's keys. As elsewhere in links, `.` separates items and
//! `-` their fields, and `none` is the empty list.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::link::syntax::{NONE, SourceSpan};

use crate::chaos::{Chaos, Outage};
use crate::error::ExperimentError;
use crate::experiment::Vary;
use crate::goal::{Goal, GoalError};
use crate::limits::{Limit, RUNS_MAX};
use crate::load::{Load, WRITES_PERCENT_DEFAULT};

/// The longest time in `load` and `chaos`, which is that of a run.
const MS_MAX: u32 = 1_000_000_000;

pub(crate) fn parse_runs(value: SourceSpan) -> Result<u32, ExperimentError> {
    if let Ok(runs) = value.us() {
        Limit::RUNS.check(runs).map_err(|error| error.at(value))?;
    }
    number("runs", value, 1, RUNS_MAX)
}

pub(crate) fn parse_measure(value: SourceSpan) -> Result<Measure, ExperimentError> {
    Measure::from_key(value.text).ok_or_else(|| {
        let known: Vec<&str> = Measure::ALL.iter().map(|measure| measure.key()).collect();
        let what = LocalizedText::new(
            format!("one of {}", known.join(", ")),
            format!("以下之一：{}", known.join("、")),
        );
        ExperimentError::expected("measure", value, &what.en, &what.zh)
    })
}

pub(crate) fn parse_vary(value: SourceSpan) -> Result<Vec<Vary>, ExperimentError> {
    let vary = items(value).map(|item| {
        let mut fields = item.text.split('-').map(String::from);
        let (key, values) = (fields.next().unwrap_or_default(), Vec::from_iter(fields));
        if key.is_empty() || values.is_empty() || values.iter().any(String::is_empty) {
            let en = "a parameter and its values, such as n-3-5-7";
            return Err(ExperimentError::expected("vary", item, en, "参数及其取值，例如 n-3-5-7"));
        }
        Ok(Vary { key, values })
    });
    vary.collect()
}

pub(crate) fn print_vary(vary: &[Vary]) -> String {
    join(vary.iter().map(|Vary { key, values }| format!("{key}-{}", values.join("-"))))
}

pub(crate) fn parse_load(value: SourceSpan) -> Result<Option<Load>, ExperimentError> {
    let (every, writes_percent) = match value.split('-').collect::<Vec<_>>()[..] {
        _ if value.text == NONE => return Ok(None),
        [every] => (every, WRITES_PERCENT_DEFAULT),
        [every, writes] => (every, number("load", writes, 0, 100)? as u8),
        _ => {
            let en = "an interval in ms and a percentage of writes, such as 50-30";
            let zh = "以毫秒计的间隔和写入的百分比，例如 50-30";
            return Err(ExperimentError::expected("load", value, en, zh));
        }
    };
    Ok(Some(Load { every_ms: number("load", every, 1, MS_MAX)?, writes_percent }))
}

pub(crate) fn print_load(load: Load) -> String {
    format!("{}-{}", load.every_ms, load.writes_percent)
}

fn chaos_item(item: SourceSpan) -> Result<Chaos, ExperimentError> {
    let ms = |field, min| number("chaos", field, min, MS_MAX);
    let fields: Vec<SourceSpan> = item.split('-').collect();
    let outage = Outage::ALL.into_iter().find(|kind| kind.key() == fields[0].text);
    match (outage, fields[0].text, &fields[1..]) {
        (Some(kind), _, &[up, down]) => {
            Ok(Chaos::Outages { kind, up_ms: ms(up, 1)?, down_ms: ms(down, 1)? })
        }
        (_, "heal", &[at]) => Ok(Chaos::Heal { at_ms: ms(at, 0)? }),
        (_, "shift", &[by]) => Ok(Chaos::Shift { by_ms_max: ms(by, 0)? }),
        _ => Err(ExperimentError::expected(
            "chaos",
            item,
            "crash-UP-DOWN, the same with pause, wipe, cut or partition, heal-TIME or \
                 shift-TIME, all in ms; -L after an outage aims it at the leader",
            "crash-正常时长-故障时长（pause、wipe、cut、partition 同理）、heal-时间或 shift-时间，单位均为毫秒；\
             末尾加 -L 表示只针对领导者",
        )),
    }
}

pub(crate) fn print_chaos(chaos: &[Chaos]) -> String {
    join(chaos.iter().map(|item| match item {
        Chaos::Outages { up_ms, down_ms, .. } => format!("{}-{up_ms}-{down_ms}", item.key()),
        Chaos::Heal { at_ms: ms } | Chaos::Shift { by_ms_max: ms } => {
            format!("{}-{ms}", item.key())
        }
    }))
}

/// Reads `chaos`, and the kinds of outages that end in `-L`.
pub(super) fn parse_aimed_chaos(
    value: SourceSpan,
) -> Result<(Vec<Chaos>, Vec<Outage>), ExperimentError> {
    let (mut chaos, mut at_leader) = (Vec::new(), Vec::new());
    for item in items(value) {
        let plain = item.text.strip_suffix("-L");
        let parsed = chaos_item(SourceSpan { text: plain.unwrap_or(item.text), ..item })?;
        match parsed {
            _ if plain.is_none() => {}
            Chaos::Outages { kind, .. } if kind != Outage::Cut => at_leader.push(kind),
            _ => {
                let en = "crash, pause, wipe or partition if it ends in -L";
                let zh = " crash、pause、wipe 或 partition，才能以 -L 结尾";
                return Err(ExperimentError::expected("chaos", item, en, zh));
            }
        }
        chaos.push(parsed);
    }
    Ok((chaos, at_leader))
}

pub(super) fn print_aimed_chaos(chaos: &[Chaos], at_leader: &[Outage]) -> String {
    let is_aimed = |item: &Chaos| at_leader.iter().any(|kind| kind.key() == item.key());
    join(chaos.iter().map(|item| print_chaos(&[*item]) + if is_aimed(item) { "-L" } else { "" }))
}

pub(super) fn parse_deadline(value: SourceSpan) -> Result<u32, ExperimentError> {
    number(super::DEADLINE, value, 1, MS_MAX)
}

pub(crate) fn parse_goal(value: SourceSpan) -> Result<Option<Goal>, ExperimentError> {
    let goal = (value.text != NONE).then(|| Goal::parse(value.text)).transpose();
    goal.map_err(|GoalError { position, message: LocalizedText { en, zh } }| ExperimentError {
        position: Some(value.at + position + 1),
        ..ExperimentError::new("goal", format!("in \"goal\", {en}"), format!("“goal”中，{zh}"))
    })
}

fn items(list: SourceSpan<'_>) -> impl Iterator<Item = SourceSpan<'_>> {
    let items = if list.text == NONE { None } else { Some(list.split('.')) };
    items.into_iter().flatten()
}

fn join(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(".")
}

pub(crate) fn number(
    key: &'static str,
    field: SourceSpan,
    min: u32,
    max: u32,
) -> Result<u32, ExperimentError> {
    field.number(min.into(), max.into()).map(|number| number as u32).map_err(|bad| {
        let expected = bad.expected.message();
        ExperimentError::expected(key, field, &expected.en, &expected.zh)
    })
}
