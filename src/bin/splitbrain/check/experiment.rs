//! Claims about experiments, such as `p99 recovery below 600`. A claim must be true of every
//! setting.

use splitbrain::check::model_check::report::Verdict;
use splitbrain::experiment::findings::{companions, notes};
use splitbrain::experiment::goal::{self, Threshold};
use splitbrain::experiment::numbers::counted;
use splitbrain::experiment::table::Table;
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::presentation::measures::{Measure, Row};

use crate::error::{CliError, invalid};
use crate::progress::Progress;
use crate::sweep::{replay, threads};

/// The most findings that the text of one line spells out.
const FINDINGS_MAX: usize = 6;

/// The verdict on a claim, or `None` if the runs neither confirm nor refute it, and what it rests
/// on.
pub type Judged = (Option<Verdict>, String);

fn table(experiment: &ValidExperiment, measures: &[Measure]) -> Result<Table, CliError> {
    let is_wanted =
        |it: &Measure| measures.iter().any(|own| own == it || companions(*own).contains(it));
    let wanted: Vec<Measure> = experiment.measures().iter().copied().filter(is_wanted).collect();
    threads::table((experiment, &wanted), threads::all_cores(), &Progress::hidden())
}

/// What decides the result, to follow a finding.
fn remarks(experiment: &ValidExperiment, table: &Table) -> String {
    notes(experiment, table).iter().map(|note| format!(" (Note: {}.)", note.en)).collect()
}

/// Starts a finding with the name of its setting, if there are several.
fn in_setting(table: &Table, setting: usize, text: &str) -> String {
    match table.settings() {
        [_] => text.to_string(),
        settings => format!("[{}] {text}", settings[setting].label),
    }
}

/// Judges thresholds. One is met only if its whole confidence interval is within the bound.
pub fn meets(experiment: &ValidExperiment, thresholds: &[Threshold]) -> Result<Judged, CliError> {
    let measures: Vec<Measure> = thresholds.iter().map(|threshold| threshold.measure).collect();
    measures.iter().try_for_each(|measure| experiment.check_measure(*measure)).map_err(invalid)?;

    let table = table(experiment, &measures)?;
    let mut findings = Vec::new();
    for setting in 0..table.settings().len() {
        let check = |it: &Threshold| (setting, it.check(table.first_seed(), table.rows(setting)));
        findings.extend(thresholds.iter().map(check));
    }

    let has = |verdict| findings.iter().any(|(_, checked)| checked.verdict == verdict);
    let (worst, verdict) = if has(goal::Verdict::Missed) {
        (goal::Verdict::Missed, Some(Verdict::Violated))
    } else if has(goal::Verdict::NotConfirmed) {
        (goal::Verdict::NotConfirmed, None)
    } else {
        (goal::Verdict::Met, Some(Verdict::Holds))
    };
    findings.retain(|(_, checked)| checked.verdict == worst);

    let texts = findings.iter().map(|(setting, it)| in_setting(&table, *setting, &it.text().en));
    let mut text = texts.take(FINDINGS_MAX).collect::<Vec<_>>().join(" ");
    if findings.len() > FINDINGS_MAX {
        text += &format!(" The same verdict applies to {} more.", findings.len() - FINDINGS_MAX);
    }
    text += &remarks(experiment, &table);

    if worst == goal::Verdict::Missed
        && let Some((setting, checked)) = findings.first()
        && let Some(estimate) = checked.estimate
    {
        text = format!("{text} For example: {}", replay(experiment, *setting, estimate.seed)?);
    }
    Ok((verdict, text))
}

/// Judges the claim that no run violates a property.
pub fn holds(experiment: &ValidExperiment) -> Result<Judged, CliError> {
    let table = table(experiment, &[Measure::Broken])?;
    let rows = || {
        let of =
            |setting| (table.first_seed()..).zip(table.rows(setting)).map(move |it| (setting, it));
        (0..table.settings().len()).flat_map(of)
    };
    let (runs, remarks) = (counted(table.len(), "run"), remarks(experiment, &table));
    let outcomes = [
        (Some(1), Some(Verdict::Violated), "violated a property"),
        (None, None, "checked no property, or left one undecided"),
    ];
    for (value, verdict, what) in outcomes {
        let is_it = |(_, (_, row)): &(usize, (u64, &Row))| row.get(Measure::Broken) == value;
        let Some((setting, (seed, row))) = rows().find(is_it) else { continue };
        let first = match row.violated.join(", ") {
            none if none.is_empty() => format!("seed {seed}"),
            violated => format!("seed {seed} ({violated})"),
        };
        let first = in_setting(&table, setting, &first);
        let (count, command) = (rows().filter(is_it).count(), replay(experiment, setting, seed)?);
        return Ok((
            verdict,
            format!("{count} of {runs} {what}{remarks}; the first is {first}: {command}"),
        ));
    }
    Ok((Some(Verdict::Holds), format!("no violation in {runs}{remarks}")))
}
