//! What a reader of the results should know, and only the finished runs can tell.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::measures::{Measure, Row, Unit};

use crate::notes::listed;
pub use crate::notes::{forces_timeout, of_run as notes_of_run};
use crate::numbers::{self, count};
use crate::statistics::{Sample, Statistic};
use crate::table::Table;
use crate::valid::{ValidExperiment, measures_of};

/// The share of latency from which the client's own queue is worth a note.
const BACKLOG_PPM: f64 = 300_000.0;

/// The measures that [`notes`] reads beside this one.
pub fn companions(measure: Measure) -> &'static [Measure] {
    use Measure::*;
    match measure {
        Answered | Available => &[Answered, Available, Queued, Service],
        Latency | LatencyP90 | LatencyP99 | LatencyMax => &[Queued, Service],
        Broken => &[Excess],
        _ => &[],
    }
}

/// The notes on the results so far, followed by [`ValidExperiment::notes`].
pub fn notes(experiment: &ValidExperiment, table: &Table) -> Vec<LocalizedText> {
    let has = |other| measures_of(experiment).any(|it| companions(it).contains(&other));
    let mut notes = Vec::new();
    if has(Measure::Available) {
        notes.extend(availability(experiment, table));
    }
    if has(Measure::Service) {
        notes.extend(backlog(table));
        notes.extend(guessed_requests(table));
    }
    notes.extend(beyond_tolerance(table));
    notes.extend(equal_settings(experiment, table));
    notes.extend_from_slice(experiment.notes());
    notes
}

/// The usual statistic of a measure; `None` if it was not taken, or applies to no run.
fn usual(table: &Table, setting: usize, measure: Measure) -> Option<f64> {
    let rows = table.rows(setting);
    rows.first().filter(|row| row.has(measure))?;
    Some(Sample::new(measure, 0, rows).estimate(Statistic::default_for(measure))?.value)
}

/// Lists a finite value for each setting that has one.
fn by_setting(table: &Table, unit: Unit, value: &dyn Fn(usize) -> Option<f64>) -> Option<String> {
    let items = table.settings().iter().enumerate().filter_map(|(index, setting)| {
        let text = numbers::value(value(index).filter(|it| it.is_finite())?, unit, Lang::En);
        Some(if table.settings().len() > 1 { format!("{text} ({})", setting.label) } else { text })
    });
    Some(listed(&items.collect::<Vec<_>>())).filter(|list| !list.is_empty())
}

fn availability(experiment: &ValidExperiment, table: &Table) -> Option<LocalizedText> {
    let list = |measure| by_setting(table, Unit::Ppm, &|setting| usual(table, setting, measure));
    let (available, answered) = (list(Measure::Available)?, list(Measure::Answered)?);
    let ms = count(experiment.deadline_ms as usize);
    Some(localized!(
        "Available, within the deadline of {ms} ms: {available}. Answered, however late: \
         {answered}",
        "可用性（在 {ms} 毫秒的时限内成功）：{available}。请求完成率（不论多晚）：{answered}"
    ))
}

fn guessed_requests(table: &Table) -> Option<LocalizedText> {
    let mut rows = (0..table.settings().len()).flat_map(|setting| table.rows(setting));
    rows.any(Row::has_guessed_requests).then(|| localized!(
        "These times are a guess: requests overlap, and each answer was taken to end the oldest",
        "这些时间只是推测：请求相互重叠，每个响应都被算作最早那个请求的"
    ))
}

fn backlog(table: &Table) -> Option<LocalizedText> {
    let times = by_setting(table, Unit::Micros, &|setting| {
        let of = |measure| usual(table, setting, measure);
        let service = of(Measure::Service)?;
        (of(Measure::Queued)? > BACKLOG_PPM).then_some(service)
    })?;
    Some(localized!(
        "Much of the latency is the clients' own backlog, because each runs one request at a \
         time. Once sent, the median request takes {times}. Unless an outage causes the backlog, \
         add clients or lengthen the load's interval",
        "延迟中很大一部分来自客户端自身的积压，因为每个客户端一次只处理一个请求。\
         请求发出后的耗时中位数为 {times}。如果积压并非由服务中断引起，请增加客户端或加大负载的间隔"
    ))
}

fn beyond_tolerance(table: &Table) -> Option<LocalizedText> {
    let rows = (0..table.settings().len()).flat_map(|setting| table.rows(setting));
    let beyond: Vec<&Row> = rows.filter(|row| row.get(Measure::Excess) > Some(0)).collect();
    let broken = count(beyond.iter().filter(|row| !row.violated.is_empty()).count());
    let (hits, runs) = (count(beyond.len()), count(table.len()));
    (!beyond.is_empty()).then(|| {
        localized!(
            "In {hits} of {runs} runs, more than f replicas are Byzantine or have lost their \
             disks, so the protocol guarantees nothing. Of these runs, {broken} had a violation",
            "{runs} 次运行中有 {hits} 次，拜占庭副本和丢失磁盘数据的副本多于 f，协议不作任何保证。\
             其中 {broken} 次违反了性质"
        )
    })
}

/// The first group of settings that no measure tells apart.
fn equal_settings(experiment: &ValidExperiment, table: &Table) -> Option<LocalizedText> {
    let is_whole = |row: &Row| row.get(Measure::Messages) > Some(0);
    let all = || (0..table.settings().len()).filter(|it| !experiment.varies_unused(*it));
    let group = |first: usize| -> Vec<&str> {
        let equal = all().filter(|other| table.rows(*other) == table.rows(first));
        equal.map(|setting| &*table.settings()[setting].label).collect()
    };
    let measured = all().filter(|it| table.rows(*it).iter().any(is_whole));
    let labels = listed(&measured.map(group).find(|group| group.len() > 1)?);
    Some(localized!(
        "With these seeds, the choice among these settings has no effect on any measure: {labels}",
        "在这些种子上，选用以下哪组配置对任何指标都没有影响：{labels}"
    ))
}
