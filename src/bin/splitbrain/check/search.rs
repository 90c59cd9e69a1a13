//! The model checker as `check` uses it: within fixed limits, so that every machine gets the same
//! verdicts unless `--time` is given.

use std::time::Duration;

use splitbrain::catalog;
use splitbrain::check::model_check::details::Explanation;
use splitbrain::check::model_check::report::{Method, PropertyResult, Verdict};
use splitbrain::check::model_check::words;
use splitbrain::check::violation_search::SearchScope;
use splitbrain::explorer::settings::Settings;
use splitbrain::scenario::validate::ValidScenario;

use crate::error::{CliError, invalid};
use crate::model_check::{self, Findings, Pace};

pub const STATES_MAX: u32 = 1_000_000;
const BYTES_MAX: u64 = 2048 << 20;

pub struct Search {
    pub allowed: model_check::Allowed,
    /// See [`SearchScope::wanted`].
    pub wanted: Option<usize>,
    pub states_max: u32,
    pub seconds: Option<u64>,
    pub liveness: bool,
}

impl Search {
    pub fn run(&self, scenario: &ValidScenario) -> Result<Findings, CliError> {
        let scope = SearchScope { events: 0, budget: self.allowed.budget, wanted: self.wanted };
        let states_max = self.states_max.into();
        let settings = Settings { states_max, bytes_max: BYTES_MAX, ..model_check::reduced() };
        let mut check = catalog::model_check(scenario, scope, settings).map_err(invalid)?;
        self.allowed.apply(&mut *check)?;
        check.select_liveness(self.liveness);
        let time = self.seconds.map(Duration::from_secs);
        model_check::finish(&mut *check, &Pace { time, ..Pace::default() });
        Ok(Findings::of(&*check, scenario))
    }
}

/// A verdict with its evidence, and the command that replays a counterexample.
pub fn describe(result: &PropertyResult, explanation: &Explanation, findings: &Findings) -> String {
    let (verdict, evidence) = (words::verdict(result).en, findings.evidence(result, explanation));
    let has_steps = result.run.as_ref().is_some_and(|run| !run.steps.is_empty());
    let mut text = match result.verdict {
        Verdict::NotChecked(_) => format!("{verdict}: {evidence}"),
        _ if result.run.is_none() || result.method == Method::Fairness => {
            format!("{verdict}: {evidence}")
        }
        _ => format!("{verdict} {evidence}"),
    };
    if let Some(run) = &result.run
        && result.verdict != Verdict::Holds
    {
        match findings.replay(result) {
            Some(command) => text.push_str(&format!(": {command}")),
            None if has_steps && explanation.run().is_none() => {
                text.push_str(&format!(": {}", run.steps.join("; ")))
            }
            None => {}
        }
    }
    text
}
