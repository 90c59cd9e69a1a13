//! The output that scenarios and reference models share.

use std::io::Write;
use std::time::Duration;

use serde::Serialize;
use splitbrain::explorer::settings::{Counts, SearchStatus};

use crate::error::CliError;
use crate::model_check::Findings;
use crate::output::json_line;
use crate::repeats;
use crate::searched::Searched;
use crate::verdict_json::{BoundsJson, PropertyJson, WarningJson};

#[derive(Serialize)]
struct ReportJson<'a> {
    searched: &'a Searched,
    #[serde(skip_serializing_if = "Option::is_none")]
    bounds: Option<BoundsJson>,
    properties: Vec<PropertyJson<'a>>,
    warnings: Vec<WarningJson<'a>>,
    distinct: u64,
    generated: u64,
    depth: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    total_states: Option<u64>,
}

/// A reference model has no `bounds` but its own settings.
pub fn print_json(
    searched: &Searched,
    findings: &Findings,
    Counts { distinct, generated, depth, .. }: Counts,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let has_bounds = !matches!(searched, Searched::Model { .. });
    let warnings = findings.warnings();
    let report = ReportJson {
        searched,
        bounds: has_bounds.then(|| findings.into()),
        properties: findings.results().map(Into::into).collect(),
        warnings: warnings.iter().chain(&*repeats::OF_PROGRAM).map(Into::into).collect(),
        distinct,
        generated,
        depth,
        total_states: has_bounds.then_some(findings.states),
    };
    json_line(&report, out)
}

/// Prints steps that have no times: those of a reference model, or some that were not reproduced.
pub fn print_steps(
    steps: &[String],
    loop_start: Option<usize>,
    out: &mut impl Write,
) -> Result<(), CliError> {
    for (number, step) in steps.iter().enumerate() {
        writeln!(out, "{:4}  {step}", number + 1)?;
    }
    if let Some(steps) = loop_start {
        writeln!(out, "      the run then loops forever from step {}", steps + 1)?;
    }
    Ok(())
}

/// Prints the speed of all searches, the size of the first, and the limit at which it stopped.
pub fn print_totals(
    status: SearchStatus,
    counts: Counts,
    is_violated: bool,
    (total, took): (u64, Duration),
    out: &mut impl Write,
) -> Result<(), CliError> {
    let Counts { distinct, generated, depth, waiting, bytes } = counts;
    let per_second = u128::from(total) * 1000 / took.as_millis().max(1);
    let (milliseconds, bytes) = (took.as_millis(), bytes / distinct.max(1));
    writeln!(out, "{milliseconds} ms, {per_second} states a second, {bytes} bytes a state")?;
    if total > distinct {
        writeln!(out, "total {total} states in all searches")?;
    }
    let stopped = match status {
        SearchStatus::Exhausted | SearchStatus::StoppedAtViolation | SearchStatus::InvalidModel => {
            None
        }
        SearchStatus::Running => Some("time"),
        SearchStatus::Walked => Some("walks"),
        SearchStatus::StoppedAtStates => Some("states"),
        SearchStatus::StoppedAtMemory => Some("memory"),
    };
    if let Some(limit) = stopped {
        let clean = if is_violated { "" } else { ", within these bounds nothing found" };
        writeln!(out, "stopped at the limit of {limit} with {waiting} states to go{clean}")?;
    }
    Ok(writeln!(out, "distinct {distinct} generated {generated} depth {depth}")?)
}
