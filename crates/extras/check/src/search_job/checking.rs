//! Interactive model checking: runs a check in time slices, within time limits, and fills a report.

use splitbrain_explorer::settings::Settings;

use crate::model_check::details::is_at_limit;
use crate::model_check::report::{Budget, Expectation, Method, Unchecked, Verdict};
use crate::model_check::{Activity, ModelCheck};
use crate::search_job::job::Link;
use crate::search_job::report::{Outcome, SearchReport};
use crate::search_job::request::Limits;
use crate::violation_search::ViolationSearch;

/// The most states explored between two checks of the clock.
const STATES_AT_ONCE: usize = 64;
/// The most time for runs with running clocks. Those of a large cluster would take minutes.
const RANDOM_RUNS_MS: f64 = 1_500.0;
/// The most time for the other properties while a counterexample waits to be shown.
const AFTER_VIOLATION_MS: f64 = 3_000.0;

pub struct Checking {
    check: Box<dyn ModelCheck>,
    link: Link,
    /// The links of the runs found so far, each with its position in the report.
    links: Vec<(usize, Option<String>)>,
    /// The same for the longest run that misses an open goal.
    miss_link: Option<(usize, Option<String>)>,
    /// The working time at which the check stops.
    deadline_ms: f64,
}

impl Checking {
    pub fn new(
        search: &dyn ViolationSearch,
        Budget { arbitrary, bounds, .. }: Budget,
        limits: Limits,
        link: Link,
    ) -> Result<Self, String> {
        let settings = Settings {
            symmetry: true,
            relevant_only: true,
            states_max: limits.states,
            bytes_max: limits.megabytes.saturating_mul(1 << 20),
            ..Settings::default()
        };
        let mut check =
            search.model_check(settings).ok_or("the scenario cannot be model-checked")?;
        if bounds != check.report().bounds.budget.bounds {
            check.bound(bounds)?;
        }
        check.allow(arbitrary)?;
        let deadline_ms = limits.seconds.saturating_mul(1_000) as f64;
        Ok(Checking { check, link, links: Vec::new(), miss_link: None, deadline_ms })
    }

    /// Works for one slice, after `worked_ms` in earlier ones, and updates the report.
    pub fn work(&mut self, report: &mut SearchReport, worked_ms: f64, has_time: &dyn Fn() -> bool) {
        if worked_ms >= self.deadline_ms {
            self.end_at_deadline(worked_ms);
        }

        // One state of a script may take all the time that there is.
        let mut states = 1;
        while let Some(activity) = self.check.activity() {
            match activity {
                // Shrinking can't be interrupted, so a report announces it.
                Activity::Shrinking if states > 1 => break,
                // Timers fire in random runs. A budget without any leaves them to a later round,
                // which first looks for the shortest run.
                Activity::Searching(Method::RandomRuns) if !self.wants_random_runs() => {
                    self.check.stop(Unchecked::ReadsClock);
                }
                Activity::Searching(Method::RandomRuns) => {
                    self.deadline_ms = self.deadline_ms.min(worked_ms + RANDOM_RUNS_MS);
                }
                _ => {}
            }
            self.check.advance(states, 1);
            states = STATES_AT_ONCE.min(2 * states);
            if !has_time() {
                break;
            }
        }

        if report.check.is_violated() {
            self.deadline_ms = self.deadline_ms.min(worked_ms + AFTER_VIOLATION_MS);
        }
        self.update(report);
    }

    /// Ends the check, or only its exhaustive searches if nothing waits to be shown.
    fn end_at_deadline(&mut self, worked_ms: f64) {
        match self.check.activity() {
            Some(Activity::Shrinking) => {}
            Some(Activity::Searching(method))
                if method != Method::RandomRuns && !self.check.report().is_violated() =>
            {
                self.check.leave_to_random_runs();
                self.deadline_ms = worked_ms + RANDOM_RUNS_MS;
            }
            _ => self.check.stop(Unchecked::TimeLimit),
        }
    }

    fn wants_random_runs(&self) -> bool {
        let report = self.check.report();
        report.bounds.budget.timers > 0
            || !report.bounds.budget.arbitrary.is_empty()
            || report.properties.iter().any(|it| it.run.is_some() || is_at_limit(it.verdict))
    }

    fn update(&mut self, report: &mut SearchReport) {
        let new = self.check.runs()[self.links.len()..].iter();
        let link = self.link;
        let linked = |(position, scenario): &(usize, _)| (*position, link(scenario));
        self.links.extend(new.map(linked));
        let known = self.miss_link.take();
        self.miss_link =
            self.check.longest_miss().map(|miss| known.unwrap_or_else(|| linked(miss)));
        report.check = self.check.report().clone();
        for (position, link) in self.links.iter().chain(&self.miss_link) {
            if let Some(run) = &mut report.check.properties[*position].run {
                run.link.clone_from(link);
            }
        }
        let first = self.check.first_search();
        report.counts = first.counts;
        report.reductions = first.reductions.clone();
        report.timed_runs = report.check.random_runs;

        // Results with a run come first, in the order in which they were found.
        let results = &report.check.properties;
        let order = self.links.iter().map(|(position, _)| *position).chain(0..results.len());
        let violation = order.map(|position| &results[position]).find(|result| {
            result.verdict == Verdict::Violated && result.expectation != Expectation::Sometimes
        });
        if let Some((result, run)) =
            violation.and_then(|result| Some((result, result.run.as_ref()?)))
        {
            report.property = result.index;
            report.steps = run.steps.clone();
            report.payload.clone_from(&run.link);
        }
        let stopped = |why| results.iter().any(|result| result.verdict == Verdict::NotChecked(why));
        report.outcome = match self.check.activity() {
            Some(Activity::Shrinking) => Outcome::Shrinking,
            Some(Activity::Searching(_)) => Outcome::Working,
            None if violation.is_some() => Outcome::Found,
            None if stopped(Unchecked::TimeLimit) => Outcome::StoppedAtTime,
            None if stopped(Unchecked::MemoryLimit) => Outcome::StoppedAtMemory,
            None if stopped(Unchecked::StateLimit) => Outcome::StoppedAtStates,
            None => Outcome::Exhausted,
        };
    }
}
