//! The results of an experiment for people.

use std::collections::BTreeSet;
use std::io::Write;

use splitbrain::experiment::fixed::Fixed;
use splitbrain::experiment::numbers::{self, capitalized, count, counted};
use splitbrain::experiment::statistics::{Statistic, cost};
use splitbrain::experiment::summary::{SettingSummary, Summary};
use splitbrain::experiment::tuner::Report;
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::lang::{Lang, LocalizedText};
use splitbrain::presentation::measures::Unit;
use splitbrain::sim::time::Time;

use crate::error::{CliError, invalid};

pub fn print(
    experiment: &ValidExperiment,
    summary: &Summary,
    notes: &[LocalizedText],
    tuned: Option<&Report>,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let (measure, seeds) = (summary.measure, experiment.seeds());
    writeln!(out, "{}. {}", capitalized(measure.title().en), measure.meaning().en)?;
    writeln!(
        out,
        "{} × {} of {} ms, seeds {} to {}. 95% confidence intervals are in parentheses.\n",
        counted(summary.settings.len(), "setting"),
        counted(experiment.runs as usize, "run"),
        durations(experiment),
        seeds.start,
        seeds.end - 1
    )?;

    print_table(summary, out)?;
    writeln!(out)?;

    for sentence in summary.sentences() {
        writeln!(out, "{}", sentence.en)?;
    }
    let sides = &experiment.grid().sides;
    for (side, fixed) in sides.iter().zip(experiment.fixed()) {
        let side = if sides.len() > 1 { format!(" for {side}") } else { String::new() };
        writeln!(
            out,
            "Fixed{side}: {}.",
            Vec::from_iter(fixed.iter().map(Fixed::label)).join(", ")
        )?;
    }
    for note in notes {
        writeln!(out, "Note: {}.", note.en)?;
    }

    print_runs(experiment, summary, out)?;
    tuned.map_or(Ok(()), |report| print_tuned(experiment, report, out))
}

/// The duration of the runs. It can depend on a script's constants.
fn durations(experiment: &ValidExperiment) -> String {
    let until = |setting| experiment.scenario(setting, experiment.scenario.seed).until;
    let all: BTreeSet<Time> = (0..experiment.settings().len()).map(until).collect();
    match (all.first(), all.last()) {
        (Some(shortest), Some(longest)) if shortest < longest => format!("{shortest} to {longest}"),
        _ => until(0).to_string(),
    }
}

/// A column that counts runs.
type Count = (&'static str, fn(&SettingSummary) -> usize);

fn print_table(summary: &Summary, out: &mut impl Write) -> Result<(), CliError> {
    let unit = summary.measure.unit();
    let suffix = numbers::suffix(unit);
    let in_unit = |name: String| match suffix.trim() {
        "" => name,
        unit => format!("{name} ({unit})"),
    };
    let has_baseline = summary.settings.iter().any(|setting| setting.baseline.is_some());

    let mut head = vec![String::from("setting")];
    head.extend(Statistic::offered_for(summary.measure).iter().map(|it| in_unit(it.key())));
    head.extend(has_baseline.then(|| in_unit("median without faults".into())));
    let estimated = head.len();

    let mut counts: Vec<Count> = vec![
        (numbers::no_value(unit, Lang::En), |it| it.unfinished.hits),
        ("violating", |it| it.broken.hits),
    ];
    let undecided: Count = ("undecided", |it| it.undecided.hits);
    let rare = (unit != Unit::Flag)
        .then_some(undecided)
        .into_iter()
        .chain([("not applicable", SettingSummary::not_applicable as _)]);
    counts.extend(rare.filter(|(_, of)| summary.settings.iter().any(|it| of(it) > 0)));
    head.extend(counts.iter().map(|(name, _)| name.to_string()));

    let line = |setting: &SettingSummary| {
        let estimates = setting.estimates.iter().chain(&setting.baseline);
        let mut cells = vec![setting.label.clone()];
        cells.extend(estimates.map(|it| numbers::estimate(it, unit, Lang::En).replace(suffix, "")));
        cells.resize(estimated, "n/a".to_string());
        cells.extend(counts.iter().map(|(_, of)| count(of(setting))));
        cells
    };
    let lines: Vec<Vec<String>> =
        [head].into_iter().chain(summary.settings.iter().map(line)).collect();

    let width = |column: usize| {
        lines.iter().filter_map(|line| line.get(column)).map(|cell| cell.chars().count()).max()
    };
    let widths: Vec<usize> = (0..).map_while(width).collect();
    for line in &lines {
        let cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}"));
        writeln!(out, "{}", cells.collect::<Vec<_>>().join("  ").trim_end())?;
    }
    Ok(())
}

/// Names the runs that deserve a look: the worst one, and the first with a violation.
fn print_runs(
    experiment: &ValidExperiment,
    summary: &Summary,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let extremes = summary.settings.iter().filter_map(|setting| {
        let mut estimates = setting.estimates.iter();
        let extreme =
            estimates.find(|it| matches!(it.statistic, Statistic::Min | Statistic::Max))?;
        Some((cost(extreme.value, summary.measure), setting, extreme.seed))
    });
    let worst =
        extremes.max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, setting, seed)| (setting, seed));
    let broken = summary.settings.iter().find_map(|it| Some((it, it.broken.first_seed?)));
    for (name, run) in [("Worst run", worst), ("First violation", broken)] {
        let Some((setting, seed)) = run else { continue };
        let command = replay(experiment, setting.setting, seed)?;
        writeln!(out, "\n{name} ({}, seed {seed}):\n  {command}", setting.label)?;
    }
    Ok(())
}

fn print_tuned(
    experiment: &ValidExperiment,
    report: &Report,
    out: &mut impl Write,
) -> Result<(), CliError> {
    writeln!(out, "\nGoal: {}", report.goal.text().en)?;
    for round in &report.rounds {
        writeln!(out, "  {}", round.text().en)?;
    }
    writeln!(out, "{}", report.headline().en)?;
    for sentence in report.sentences() {
        writeln!(out, "  {}", sentence.en)?;
    }
    for unsafe_run in &report.disqualified {
        let command = replay(experiment, unsafe_run.setting, unsafe_run.seed)?;
        writeln!(out, "  {} is unsafe: {command}", unsafe_run.label)?;
    }
    Ok(())
}

/// The command that replays one run.
pub fn replay(experiment: &ValidExperiment, setting: usize, seed: u64) -> Result<String, CliError> {
    Ok(format!("splitbrain run '{}'", experiment.run_link(setting, seed).map_err(invalid)?))
}
