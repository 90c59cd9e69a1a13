//! `explore` for the reference models.

use std::io::Write;
use std::time::{Duration, Instant};

use splitbrain::check::model_check::report::{
    CheckReport, Expectation, FoundRun, Method, PropertyResult, Unchecked, Verdict,
};
use splitbrain::explorer::exploration::{Exploration, Finding};
use splitbrain::explorer::reference_specs::{Entry, MODELS};
use splitbrain::explorer::settings::SearchStatus;
use splitbrain::lang::LocalizedText;
use splitbrain::sim::params::{ParamError, ParamKind, Params};

use super::ExploreArgs;
use super::report::{print_json, print_steps, print_totals};
use crate::error::{CliError, Outcome, invalid};
use crate::model_check::{self, Findings, Pace};
use crate::output::note;
use crate::progress::Progress;
use crate::searched::Searched;
use crate::warnings;

/// Prints the models and their settings.
pub fn list(out: &mut impl Write) -> Result<(), CliError> {
    for Entry { name, params, .. } in MODELS {
        write!(out, "{name}")?;
        for spec in *params {
            let default = spec.default;
            match spec.kind {
                ParamKind::Choice(values) => write!(out, " {}={}", spec.key, values.join("|"))?,
                _ => write!(out, " {}={default}", spec.key)?,
            }
        }
        writeln!(out)?;
    }
    Ok(())
}

pub fn explore(
    model: &Entry,
    given: &[&str],
    args: &ExploreArgs,
    out: &mut impl Write,
) -> Result<Outcome, CliError> {
    let settings = args.settings();
    if settings.symmetry && !model.symmetric {
        return Err(invalid(format!(
            "{} has no symmetric nodes, so --symmetry does not apply",
            model.name
        )));
    }
    if !args.constants.is_empty() {
        return Err(invalid("--set applies only to scripts; a model takes settings such as n=3"));
    }

    let mut params = Params::default();
    for setting in given {
        let (key, value) = setting.split_once('=').ok_or_else(|| {
            invalid(format!("invalid setting \"{setting}\": expected KEY=VALUE, such as n=3"))
        })?;
        params.set(model.params, key, value).map_err(|error| match error {
            ParamError::Unknown { .. } if args.names_protocol() => invalid(format!(
                "{error}; these are the reference model's, and --code searches the protocol's code"
            )),
            _ => invalid(error),
        })?;
    }

    let mut exploration = (model.explore)(&params, settings).map_err(invalid)?;
    let searched = Searched::model(model, &params);

    if !args.json {
        // Programs compare the whole output for a name that can only be that of a model.
        if args.names_protocol() || args.model || args.check {
            writeln!(out, "searching {searched}")?;
        } else {
            note(format!("searching {searched}"));
        }
    }
    warnings::print(&args.unused_by_model());

    let took = search(&mut *exploration, &args.pace());
    report(&*exploration, took, &searched, args, out)
}

/// Advances a search until it ends or its time is up. Returns how long that took.
fn search(search: &mut dyn Exploration, pace: &Pace) -> Duration {
    let progress = Progress::start("Exploring");
    let (began, mut size) = (Instant::now(), 1);
    let has_time = || pace.time.is_none_or(|time| began.elapsed() < time);
    while search.status() == SearchStatus::Running && has_time() {
        size = size.min(search.counts().distinct as usize / 8 + 1);
        pace.slice(&mut size, |states| search.advance(states, pace.threads));
        progress.set(|| model_check::describe(search.counts()));
    }
    began.elapsed()
}

fn report(
    exploration: &dyn Exploration,
    took: Duration,
    searched: &Searched,
    args: &ExploreArgs,
    out: &mut impl Write,
) -> Result<Outcome, CliError> {
    let (status, counts) = (exploration.status(), exploration.counts());
    let findings = exploration.findings();
    let is_violated = findings.iter().any(Finding::is_violation);
    if args.json {
        let properties = findings.iter().map(|it| result(it, status, counts.distinct)).collect();
        let report = CheckReport { properties, ..CheckReport::default() };
        let caveats = args.unused_by_model();
        print_json(searched, &Findings { report, caveats, ..Findings::default() }, counts, out)?;
    } else {
        findings.iter().try_for_each(|finding| print_finding(finding, status, out))?;
        print_totals(status, counts, is_violated, (counts.distinct, took), out)?;
        for finding in findings.iter().filter(|finding| finding.is_violation()) {
            let steps = finding.run.as_ref().map_or(0, Vec::len);
            writeln!(out, "violated {} in {steps} steps", finding.property)?;
        }
    }
    Ok(match status {
        _ if is_violated => Outcome::Failure,
        SearchStatus::Exhausted => Outcome::Success,
        _ => Outcome::Undecided,
    })
}

fn result(finding: &Finding, status: SearchStatus, states: u64) -> PropertyResult {
    let is_example = finding.expectation == Expectation::Sometimes;
    let verdict = match (&finding.run, Verdict::without_violation(status)) {
        (Some(_), _) if is_example => Verdict::Holds,
        (Some(_), _) => Verdict::Violated,
        (None, Verdict::Holds) if is_example => Verdict::Violated,
        (None, _) if status == SearchStatus::Running => Verdict::NotChecked(Unchecked::TimeLimit),
        (None, verdict) => verdict,
    };
    let found = |steps| FoundRun { steps, loop_start: finding.loop_start, ..FoundRun::default() };
    PropertyResult {
        index: None,
        name: finding.property.to_string(),
        title: LocalizedText::same(finding.property),
        expectation: finding.expectation,
        line: None,
        verdict,
        method: Method::Untimed,
        states,
        run: finding.run.clone().map(found),
        explanation: Default::default(),
    }
}

/// Prints the result for one property, with the whole run of a violation.
fn print_finding(
    finding: &Finding,
    status: SearchStatus,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let name = finding.property;
    let Some(run) = &finding.run else {
        if status == SearchStatus::Exhausted {
            let never = finding.expectation == Expectation::Sometimes;
            writeln!(out, "{} {name}", if never { "never" } else { "holds" })?;
        }
        return Ok(());
    };
    if !finding.is_violation() {
        return Ok(writeln!(out, "reached {name} in {} steps", run.len())?);
    }
    writeln!(out, "a run that violates {name}:")?;
    print_steps(run, finding.loop_start, out)
}
