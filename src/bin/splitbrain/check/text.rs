//! Checks a scenario's text: its steps have to happen, and its `expect` lines to be true. Without
//! such a line, the run has to hold.

use splitbrain::check::model_check::details::Caution;
use splitbrain::check::model_check::report::Verdict;
use splitbrain::scenario::link::Decoded;
use splitbrain::scenario::text::{Diagnostic, Expectation};
use splitbrain_steps::Resolved;

use super::expectation::{self, Evidence};
use super::report::{Checked, Suite};
use crate::constants::Constants;
use crate::error::CliError;
use crate::progress::Progress;
use crate::simulation::{Snapshots, simulate};
use crate::text_scenario::{STEP_WARNING, TextScenario};
use crate::warnings::of_runs;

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
    suite.warnings.extend(of_runs(&sides));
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
