//! Checks a scenario's text: its steps have to happen, and its `expect` lines to be true. Without
//! such a line, the run has to hold.

use std::collections::BTreeMap;

use splitbrain::check::model_check::details::Caution;
use splitbrain::check::model_check::report::Verdict;
use splitbrain::presentation::comparison::Played;
use splitbrain::scenario::link::Decoded;
use splitbrain::scenario::scenario::Scenario;
use splitbrain::scenario::text::{Diagnostic, Expectation};
use splitbrain_steps::{Input, Resolved};

use super::expectation::{self, Evidence};
use super::report::{Checked, Suite};
use crate::constants::Constants;
use crate::error::CliError;
use crate::progress::Progress;
use crate::simulation::{Snapshots, simulate};
use crate::text_scenario::{STEP_WARNING, TextScenario};
use crate::warnings::{idle_faults, late_inputs, unused_by_all, unused_faults};

pub(super) fn check(file: &TextScenario, set: &Constants) -> Result<Suite, CliError> {
    let at = |line: u32| {
        let name = file.text.lines().nth(line as usize - 1).unwrap_or_default().trim();
        Checked { line: line as usize, name: name.to_string(), ..Checked::default() }
    };
    let mut suite = Suite { file: file.path.to_string(), ..Suite::default() };
    let change = |it: Decoded| Ok(Decoded { scenario: set.in_scenario(it.scenario)?, ..it });
    let resolved = match file.resolve_whole(&change) {
        Ok(resolved) => resolved,
        Err(error) => {
            suite.checks.push(Checked { text: error.message.en, ..at(error.line) });
            return Ok(suite);
        }
    };
    let Resolved { scenario, warnings, unmet, mut expectations, .. } = resolved;

    for Diagnostic { line, message, .. } in warnings {
        let is_checked = expectations.iter().any(|(checked, _)| *checked == line);
        if !is_checked && !resolved.expects_predictions.contains(&line) {
            suite.warnings.push(Caution { id: STEP_WARNING, line: Some(line), text: message });
        }
    }
    let evidence = if expectations.is_empty() { Evidence::Optional } else { Evidence::Required };
    if expectations.is_empty() {
        expectations.push((1, Expectation::Holds));
    }
    let sides = simulate(&scenario, Snapshots::Many, &Progress::hidden())?;
    suite.warnings.extend([late_inputs(&sides), unused_by_all(&sides)].concat());
    suite.warnings.extend(idle_lines(&resolved.origins, &scenario, &sides));
    for (line, expected) in expectations {
        let mut warn = |warning| suite.warnings.push(Caution { line: Some(line), ..warning });
        let Checked { verdict, is_unconfirmed, text, .. } =
            expectation::check(&expected, evidence, &sides, &mut warn);
        suite.checks.push(Checked { verdict, is_unconfirmed, text, ..at(line) });
    }

    for line in resolved.expects_predictions {
        let (verdict, text) = match unmet.iter().find(|error| error.line == line) {
            Some(error) => (Verdict::Violated, error.message.en.clone()),
            None => (Verdict::Holds, format!("{} proved", resolved.predictions)),
        };
        suite.checks.push(Checked { verdict: Some(verdict), text, ..at(line) });
    }
    suite.checks.sort_by_key(|checked| checked.line);
    Ok(suite)
}

/// The warnings about the first line's faults without effect, and about the steps that have only
/// such faults. A `drop every` is not to blame if chance takes some of its messages first.
fn idle_lines(origins: &[(Input, u32)], scenario: &Scenario, sides: &[Played]) -> Vec<Caution> {
    let mut idle = idle_faults(sides);
    let mut by_line: BTreeMap<u32, Vec<_>> = BTreeMap::new();
    // The origins begin with the scenario's faults, in their order.
    for (position, (_, line)) in origins.iter().take(scenario.faults.len()).enumerate() {
        by_line.entry(*line).or_default().push(idle.remove(&position));
    }

    by_line.retain(|line, faults| *line == 0 || faults.iter().all(Option::is_some));
    let warnings = by_line.into_iter().filter_map(|(line, faults)| {
        let warning = unused_faults(faults.into_iter().flatten())?;
        Some(Caution { line: (line > 0).then_some(line), ..warning })
    });
    warnings.collect()
}
