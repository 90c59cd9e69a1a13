//! Checks a list, which has one run a line with what is expected of it:
//!
//! ```text
//! # The runs of our course.
//! paxos.crash                        holds
//! paxos.crash?adopt=ignore           breaks agreement by 140ms
//! explore lease.sb --set fixed=true  holds
//! raft?n=5&q=none&runs=1000          p99 leader below 600
//! ```
//! A scenario file on its own has to hold.

use std::path::Path;

use splitbrain::catalog::{self, own_scripts};
use splitbrain::check::model_check::details::{Caution, Explanation};
use splitbrain::check::model_check::report::{PropertyResult, Unchecked, Verdict};
use splitbrain::check::model_check::words;
use splitbrain::experiment::link::is_experiment;
use splitbrain::lang::Lang;
use splitbrain::presentation::measures::Measure;
use splitbrain::scenario::text::Expectation;
use splitbrain::scenario::validate::ValidScenario;
use splitbrain_renderer::open::has_run_extension;

use super::claim::Claim;
use super::expectation::{self, Evidence};
use super::report::{Checked, Scope, Suite};
use super::search::{self, Search};
use super::{CheckArgs, Used, experiment};
use crate::error::{CliError, invalid};
use crate::input::read_scenario;
use crate::progress::Progress;
use crate::searched::Searched;
use crate::simulation::{Snapshots, simulate};
use crate::text_scenario::LATE_STEP;
use crate::warnings::{late_inputs, of_runs, unused_settings};
use crate::{model_check, sweep};

pub(super) fn check(
    file: &str,
    text: &str,
    evidence: Evidence,
    args: &CheckArgs,
    used: &mut Used,
) -> Result<Suite, CliError> {
    let progress = Progress::start("Checking");
    let mut warnings = Vec::new();
    let checks = listed(text).map(|(line, text)| {
        progress.set(|| format!("{file}:{line}"));
        let judged = check_line(file, text, evidence, args, used, &mut |warning| {
            warnings.push(Caution { line: Some(line as u32), ..warning });
        });
        let checked = judged
            .unwrap_or_else(|error| Checked { text: error.to_string(), ..Checked::default() });
        let name = text.split_whitespace().collect::<Vec<&str>>().join(" ");
        let name = if name.is_empty() { String::from("holds") } else { name };
        Checked { line, name, ..checked }
    });
    let checks: Vec<Checked> = checks.collect();
    if checks.is_empty() {
        return Err(invalid(format!("{file} lists no run, so nothing was checked")));
    }
    Ok(Suite { file: file.to_string(), checks, warnings, ..Suite::default() })
}

/// The lines with runs and their numbers, from 1. A scenario file counts as a single line without
/// text.
fn listed(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_scenario = text.trim_start().starts_with('{');
    let text = if is_scenario { "" } else { text };
    let lines = text.lines().enumerate().map(|(index, line)| (index + 1, line.trim()));
    let runs = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
    is_scenario.then_some((1, "")).into_iter().chain(runs)
}

fn check_line(
    file: &str,
    text: &str,
    evidence: Evidence,
    args: &CheckArgs,
    used: &mut Used,
    warn: &mut dyn FnMut(Caution),
) -> Result<Checked, CliError> {
    let (claim, input) = match text {
        "" => (Claim::default(), file.to_string()),
        text => Claim::parse(text).map(|(claim, input)| (claim, beside(file, input)))?,
    };
    claim.warnings.iter().cloned().for_each(&mut *warn);
    used.search |= claim.explores;

    let set = &claim.options.constants;
    if !claim.thresholds.is_empty() || is_experiment(&input) {
        if claim.explores || claim.expected != Expectation::Holds {
            return Err(invalid(
                "an experiment takes \"holds\" or a threshold such as \"broken above 0\", and \
                 neither \"breaks\" nor \"explore\"",
            ));
        }
        let measure = claim.thresholds.first().map_or(Measure::Broken, |it| it.measure);
        let read = sweep::input::read(&input, Some(measure.key()))?;
        let has_script = own_scripts::script_of(&read.scenario).is_some();
        used.script |= has_script;
        let set = if has_script { &args.constants.then(set) } else { set };
        sweep::input::warnings_of(&input, &read, set).into_iter().for_each(&mut *warn);
        let read = sweep::input::with_constants(read, set)?;
        let sides =
            catalog::validate(read.scenario.clone()).and_then(|it| catalog::open_sides(&it));
        let sides = sides.unwrap_or_default();
        // An axis may select the mode in which a setting counts.
        let warnings = if read.vary.is_empty() { of_runs(&sides) } else { late_inputs(&sides) };
        warnings.into_iter().for_each(warn);
        let (verdict, text) = match &claim.thresholds[..] {
            [] => experiment::holds(&read)?,
            thresholds => experiment::meets(&read, thresholds)?,
        };
        return Ok(Checked {
            verdict,
            text,
            is_unconfirmed: verdict.is_none(),
            ..Checked::default()
        });
    }

    let (scenario, warnings) = read_scenario(&input, set, &args.constants)?;
    if let Some(late) = warnings.iter().find(|warning| warning.id == LATE_STEP) {
        return Err(invalid(&late.text.en));
    }
    warnings.into_iter().for_each(&mut *warn);

    let has_script = own_scripts::script_of(&scenario).is_some();
    used.script |= has_script;
    if claim.explores {
        unused_settings(&scenario).into_iter().for_each(&mut *warn);
        return explore(&scenario, &claim, args, warn);
    }

    let sides = simulate(&scenario, Snapshots::Many, &Progress::hidden())?;
    of_runs(&sides).into_iter().for_each(&mut *warn);
    // Of a script, a plain line may ask only that it runs.
    let evidence = if has_script { Evidence::Optional } else { evidence };
    Ok(expectation::check(&claim.expected, evidence, &sides, warn))
}

/// Judges a claim about every interleaving.
fn explore(
    scenario: &ValidScenario,
    claim: &Claim,
    args: &CheckArgs,
    warn: &mut dyn FnMut(Caution),
) -> Result<Checked, CliError> {
    let given = claim.options.budget.as_deref().or(args.budget.as_deref());
    let budget = model_check::budget(given, scenario)?.unwrap_or_default();
    let wanted = match &claim.expected {
        Expectation::Holds => None,
        Expectation::Breaks { property, .. } => {
            Some(model_check::find_property(scenario, property)?)
        }
    };

    let search = Search {
        allowed: budget,
        wanted,
        states_max: args.limit,
        seconds: args.time,
        liveness: !claim.options.safety,
    };
    let findings = search.run(scenario)?;

    let not_selected = Verdict::NotChecked(Unchecked::NotSelected);
    let results = findings.results().filter(|(result, _)| result.verdict != not_selected);
    // “The script runs” is searched beside an invariant, but is not what a claim says breaks.
    let meant = results
        .filter(|(result, _)| wanted.is_none() || result.index.is_none() || result.index == wanted);
    let violated = meant.clone().find(|(result, _)| result.verdict == Verdict::Violated);
    let open = meant.clone().find(|(result, _)| matches!(result.verdict, Verdict::NotChecked(_)));

    let states = meant.map(|(result, _)| result.states).max().unwrap_or_default();
    let clean = format!("no violation in {states} states");
    let plain = |verdict, text| Checked { verdict: Some(verdict), text, ..Checked::default() };
    let explained = |(result, explanation): (&PropertyResult, &Explanation)| {
        let text =
            format!("{}: {}", result.title.en, search::describe(result, explanation, &findings));
        let is_unknown = explanation.doubt.is_some();
        Checked { is_unknown, explanation: explanation.clone(), ..plain(result.verdict, text) }
    };

    let checked = match (wanted, violated, open) {
        (Some(_), Some((result, _)), _) => plain(Verdict::Holds, words::evidence(result, Lang::En)),
        (None, Some(found), _) | (_, None, Some(found)) => explained(found),
        (Some(_), None, None) => plain(Verdict::Violated, clean),
        (None, None, None) => {
            findings.warnings().into_iter().for_each(warn);
            plain(Verdict::Holds, clean)
        }
    };

    Ok(Checked {
        scope: Some(Scope::new(Searched::scenario(scenario, None)?, &findings)),
        ..checked
    })
}

/// Files are named relative to the list; anything else is a link.
fn beside(list: &str, input: &str) -> String {
    if let Some((file, pairs)) = sweep::input::split_file(input) {
        return format!("{}?{pairs}", beside(list, file));
    }
    let path = Path::new(list).parent().unwrap_or(Path::new("")).join(input);
    let is_file = has_run_extension(input) || path.is_file();
    if is_file { path.to_string_lossy().into_owned() } else { input.to_string() }
}
