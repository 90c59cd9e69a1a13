//! Runs the model checker for `explore` and `check`.

use std::time::{Duration, Instant};

use indicatif::{HumanBytes, HumanCount};
use splitbrain::catalog::{self, PROTOCOLS, own_scripts};
use splitbrain::check::model_check::assumptions::typed_budget;
use splitbrain::check::model_check::counterexample::Counterexample;
use splitbrain::check::model_check::details::{Caution, Explanation};
use splitbrain::check::model_check::report::{
    CheckReport, Expectation, Method, PropertyResult, RuleSearch, Unchecked, Verdict,
};
use splitbrain::check::model_check::verdict_line::Overall;
use splitbrain::check::model_check::{Activity, ModelCheck, words};
use splitbrain::check::rule_search;
use splitbrain::check::violation_search::SearchScope;
use splitbrain::explorer::Budget;
use splitbrain::explorer::settings::{BLOCK, Counts, Settings};
use splitbrain::lang::Lang;
use splitbrain::presentation::script::warning::RuleOff;
use splitbrain::scenario::link;
use splitbrain::scenario::scenario::{Scenario, Story};
use splitbrain::scenario::validate::ValidScenario;
use splitbrain::script;
use splitbrain::script::survey::repeated_keys;

use crate::error::{CliError, invalid};
use crate::progress::Progress;
use crate::sweep::threads::all_cores;
use crate::warnings::warning;

const SLICE: Duration = Duration::from_millis(20);
/// The share of a limit of time after which random runs take over.
const EXHAUSTIVE_SHARE: f64 = 0.9;

/// How a search is carried out. Only the limits of time can change its result.
pub struct Pace {
    /// The number of states between two looks at the limits.
    pub block: usize,
    pub threads: usize,
    pub time: Option<Duration>,
    /// The time for random runs with running clocks, if `time` sets none.
    pub random_runs: Option<Duration>,
}

impl Default for Pace {
    fn default() -> Pace {
        Pace { block: BLOCK, threads: all_cores(), time: None, random_runs: None }
    }
}

/// The settings with all reductions and no limits.
pub fn reduced() -> Settings {
    Settings { symmetry: true, relevant_only: true, ..Settings::default() }
}

#[derive(Clone, Copy, Default)]
pub struct Allowed {
    pub budget: Budget,
    /// It replaces a script's `search` line.
    is_given: bool,
}

/// The budget that the user gave, or else that of a script's `search` line.
pub fn budget(given: Option<&str>, scenario: &Scenario) -> Result<Option<Allowed>, CliError> {
    let text = if given.is_none() { own_scripts::script_of(scenario) } else { None };
    if let Some(program) = text.and_then(script::program)
        && let Some(error) = repeated_keys(&program).first()
    {
        let [message, _] = error.with_place(&program.text);
        return Err(invalid(message));
    }
    let own = text.and_then(own_scripts::search_line);
    let parsed = given.or(own.as_deref()).map(str::parse).transpose().map_err(invalid)?;
    Ok(parsed.map(|budget| Allowed { budget, is_given: given.is_some() }))
}

impl Allowed {
    /// Adds the parts of the budget that a check may refuse.
    pub fn apply(self, check: &mut dyn ModelCheck) -> Result<(), CliError> {
        if self.is_given {
            check.bound(self.budget.bounds).map_err(invalid)?;
        }
        check.allow(self.budget.arbitrary).map_err(invalid)
    }
}

/// All that a check has found.
#[derive(Default)]
pub struct Findings {
    pub report: CheckReport,
    /// The states of all searches together.
    pub states: u64,
    /// The warnings about the arguments and the scenario.
    pub caveats: Vec<Caution>,
    /// The name of each property that has a run, and the link to that run with its story.
    pub told_links: Vec<(String, String)>,
}

impl Findings {
    /// Each run gets a link without its story, to which programs can add keys.
    pub fn of(check: &dyn ModelCheck, scenario: &ValidScenario) -> Findings {
        let mut report = check.report().clone();
        let mut told_links = Vec::new();
        for (position, scenario) in check.runs().iter().chain(check.longest_miss()) {
            let result = &mut report.properties[*position];
            if let Some(run) = &mut result.run {
                run.link = bare_link(scenario);
                told_links.extend(
                    link_with(scenario, scenario.story.clone())
                        .map(|link| (result.name.to_string(), link)),
                );
            }
        }
        let caveats = report.unshown_rules().iter().map(|it| unshown(it, scenario)).collect();
        Findings { report, states: check.states(), caveats, told_links }
    }

    /// The command that replays the run of a result, with its notes if a link can hold them.
    pub fn replay(&self, result: &PropertyResult) -> Option<String> {
        let told = self.told_links.iter().find(|(name, _)| *name == result.name).map(|it| &it.1);
        Some(format!("splitbrain run '{}'", told.or(result.run.as_ref()?.link.as_ref())?))
    }

    pub fn results(&self) -> impl Iterator<Item = (&PropertyResult, &Explanation)> + Clone {
        self.report.properties.iter().map(|result| (result, &result.explanation))
    }

    pub fn warnings(&self) -> Vec<Caution> {
        [self.report.cautions(), self.caveats.clone()].concat()
    }

    pub fn assumptions(&self) -> String {
        self.report.assumptions(Lang::En)
    }

    /// The first line of a report. `selection` is the option that has left properties out, if any.
    pub fn verdict_line(&self, overall: Overall, selection: Option<&str>) -> String {
        let selection = selection.map_or_default(|option| format!(", for {option}"));
        self.report.verdict_line(overall, typed_budget, Lang::En) + &selection
    }
}

/// The warning about a rule that is off in a search without a violation.
fn unshown(rule: &RuleOff, scenario: &ValidScenario) -> Caution {
    let RuleOff { key, value, title } = rule;
    let mut text = format!(
        "{key}={value} turns off “{}”, but these requests and faults show no violation",
        title.en
    );
    if let Some(RuleSearch { link, budget, from_ms, states_max, .. }) =
        rule_search(scenario.info(), rule)
    {
        text += &format!("; this search does: splitbrain explore '{link}'");
        text.extend((!budget.is_empty()).then(|| format!(" --budget {budget}")));
        text.extend(from_ms.map(|ms| format!(" --from {ms}")));
        text.extend(states_max.map(|states| format!(" --limit {states}")));
    }
    warning("rule-off", text)
}

/// The link of a scenario without its story; `None` if it is too long.
pub fn bare_link(scenario: &Scenario) -> Option<String> {
    link_with(scenario, Story::default())
}

fn link_with(scenario: &Scenario, story: Story) -> Option<String> {
    let base = catalog::sandboxes::bare_base(scenario);
    let linked = Scenario { base, story, ..scenario.clone().unnamed() };
    link::encode(&catalog::validate(linked).ok()?, None, PROTOCOLS).ok()
}

impl Pace {
    /// Does a slice of work. Under a limit of time it has `size` states, which adapts to their
    /// cost.
    pub fn slice(&self, size: &mut usize, work: impl FnOnce(usize)) {
        let began = Instant::now();
        work(if self.time.is_some() { *size } else { self.block });
        let fitting = *size as u128 * SLICE.as_micros() / began.elapsed().as_micros().max(1);
        *size = (fitting as usize).clamp(1, self.block.min(2 * *size));
    }
}

/// Advances a check to its end, and returns how long that took.
pub fn finish(check: &mut dyn ModelCheck, pace: &Pace) -> Duration {
    let progress = Progress::start("Exploring");
    let (began, mut limit, mut size) = (Instant::now(), pace.time, 1);
    while let Some(activity) = check.activity() {
        let is_random = activity == Activity::Searching(Method::RandomRuns);
        if is_random && limit.is_none() {
            limit = pace.random_runs.map(|time| began.elapsed() + time);
        }
        if limit.is_some_and(|limit| began.elapsed() >= limit) {
            check.stop(Unchecked::TimeLimit);
            break;
        }
        let is_late =
            pace.time.is_some_and(|time| began.elapsed() >= time.mul_f64(EXHAUSTIVE_SHARE));
        if is_late && !is_random && activity != Activity::Shrinking {
            check.leave_to_random_runs();
            continue;
        }
        // A search that has just begun may cost more for each state than the one before.
        size = size.min(check.counts().distinct as usize / 8 + 1);
        pace.slice(&mut size, |states| check.advance(states, pace.threads));
        progress.set(|| match is_random {
            true => format!("{} random runs with running clocks", check.report().random_runs),
            false => describe(check.counts()),
        });
    }
    began.elapsed()
}

/// The state of a search, for the progress line.
pub fn describe(Counts { distinct, waiting, depth, bytes, .. }: Counts) -> String {
    let (distinct, waiting) = (HumanCount(distinct), HumanCount(waiting));
    format!("{distinct} states, {waiting} queued, depth {depth}, {}", HumanBytes(bytes))
}

/// The properties of a scenario, without verdicts.
pub fn open_results(scenario: &ValidScenario) -> Result<Vec<PropertyResult>, CliError> {
    let scope = SearchScope { events: 0, budget: Budget::default(), wanted: None };
    let check = catalog::model_check(scenario, scope, Settings::default()).map_err(invalid)?;
    Ok(check.report().properties.clone())
}

/// The value of [`SearchScope::wanted`] for the property or `sometimes` that begins with `name`.
pub fn find_property(scenario: &ValidScenario, name: &str) -> Result<usize, CliError> {
    let results = open_results(scenario)?;
    let player = catalog::open(scenario).map_err(invalid)?;
    let cluster = player.cluster();
    let lower = name.to_lowercase();
    let goal = results.iter().find(|result| result.expectation == Expectation::Eventually);
    let mut examples = results.iter().filter(|result| result.index.is_none());
    let example = examples.position(|result| result.name.to_lowercase().starts_with(&lower));
    let progress = if lower == "progress" { goal.and_then(|goal| goal.index) } else { None };
    let declared = player.find_property(name);
    declared
        .filter(|index| results.iter().any(|result| result.index == Some(*index)))
        .or(example.map(|example| cluster.properties.len() + example))
        .or(progress)
        .ok_or_else(|| {
            let known: Vec<&str> = results.iter().map(|result| &*result.title.en).collect();
            invalid(format!("there is no property \"{name}\" (known: {})", known.join(", ")))
        })
}

impl Findings {
    /// What a verdict rests on and how far it holds, or why there is none and what to do about it.
    pub fn evidence(&self, result: &PropertyResult, explanation: &Explanation) -> String {
        let evidence = explanation.evidence(result, Lang::En);
        let is_at_states = result.verdict == Verdict::NotChecked(Unchecked::StateLimit);
        match words::extent(&self.report, Lang::En) {
            Some(scope)
                if is_at_states && self.report.pruned > 0 && explanation.growth.is_none() =>
            {
                format!("undecided after {} states {scope}", result.states)
            }
            _ if matches!(result.verdict, Verdict::NotChecked(_)) => {
                match advice(result, explanation) {
                    Some(advice) => format!("{evidence}; {advice}"),
                    None => evidence,
                }
            }
            Some(scope) if result.run.is_none() => format!("{evidence}, {scope}"),
            _ => evidence,
        }
    }
}

/// What could still give an open property its verdict. It never suggests a smaller search, which
/// could pass by leaving the bug out.
fn advice(result: &PropertyResult, explanation: &Explanation) -> Option<String> {
    if explanation.growth.is_some() && explanation.longest_miss.is_some() {
        return Some("look for a livelock in the run that misses the goal".into());
    }
    let is_at_states = result.verdict == Verdict::NotChecked(Unchecked::StateLimit);
    let name = &result.name;
    match (explanation.has_given_up, is_at_states) {
        (true, true) => Some("pass --limit to search further".into()),
        (true, false) if name.chars().all(char::is_alphanumeric) => {
            Some(format!("search it alone with --property {name}"))
        }
        (true, false) => Some(format!("search it alone with --property {name:?}")),
        (false, _) => is_at_states.then(|| "raise --limit".into()),
    }
}

/// Keeps a report from printing the same steps for several properties.
#[derive(Default)]
pub struct PrintedRuns<'a>(Vec<(&'a str, &'a Counterexample)>);

impl<'a> PrintedRuns<'a> {
    /// The lines of the run that is shown for the property `name`.
    pub fn lines(&mut self, name: &'a str, run: &'a Counterexample) -> Vec<String> {
        let same = self.0.iter().find(|(_, old)| !run.steps.is_empty() && old.steps == run.steps);
        let Some((first, _)) = same else {
            self.0.push((name, run));
            return run.lines(Lang::En);
        };
        let why = run.explanation.iter().map(|sentence| sentence.0.en.to_string());
        [format!("The steps are those of “{first}” above.")].into_iter().chain(why).collect()
    }
}
