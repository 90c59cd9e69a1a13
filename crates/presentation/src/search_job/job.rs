//! A search job, which works in slices of time.

use splitbrain_explorer::exploration::Finding;
use splitbrain_explorer::protocol_search::escape::Escape;
use splitbrain_explorer::settings::{SearchStatus, Settings};
use splitbrain_explorer::timed_search::TIMED_RUNS;
use splitbrain_scenario::scenario::Scenario;

use crate::search_job::report::{Outcome, Report, Share};
use crate::search_job::request::{JobRequest, Limits, SearchTask};
use crate::violation_search::{SearchScope, ViolationSearch};

/// The number of states explored between two looks at the clock.
const STATES_AT_ONCE: usize = 64;
/// The most steps of a random future.
const FUTURE_STEPS: u32 = 200;
/// The most states in which an escape is looked for, at each moment.
const ESCAPE_STATES: u64 = 20_000;
/// The most time for runs with running clocks. Those of a large cluster would take minutes.
const TIMED_MS: f64 = 1_500.0;

/// Starts a search for violations.
pub type StartSearch =
    Box<dyn Fn(SearchScope, Settings) -> Result<Box<dyn ViolationSearch>, String>>;
/// Encodes a scenario as a link, if it fits.
pub type Link = fn(&Scenario) -> Option<String>;

pub struct Job {
    request: JobRequest,
    start: StartSearch,
    link: Link,
    /// The search for a violation, or the futures of the current event.
    search: Option<Box<dyn ViolationSearch>>,
    report: Report,
    /// How the search of every schedule has ended and when, once runs with running clocks follow.
    untimed: Option<(Outcome, f64)>,
    worked_ms: f64,
}

impl Job {
    /// Creates a job without starting it.
    pub fn new(request: JobRequest, start: StartSearch, link: Link) -> Job {
        Job {
            request,
            start,
            link,
            search: None,
            report: Report::default(),
            untimed: None,
            worked_ms: 0.0,
        }
    }

    /// Works for about `for_ms` milliseconds and returns the report.
    pub fn work(&mut self, now_ms: &dyn Fn() -> f64, for_ms: f64) -> Report {
        let began = now_ms();
        let has_time = || now_ms() - began < for_ms;
        if let Err(why) = self.slice(&has_time) {
            self.report = Report::failed(why);
        }
        self.worked_ms += now_ms() - began;
        self.report.worked_ms = self.worked_ms as u64;
        self.report.clone()
    }

    fn scope(&self, events: u32) -> SearchScope {
        SearchScope { events, budget: self.request.budget, wanted: self.request.wanted }
    }

    fn slice(&mut self, has_time: &dyn Fn() -> bool) -> Result<(), String> {
        match self.request.task.clone() {
            SearchTask::Violation { events, limits } => {
                if self.untimed.is_none() {
                    self.search(events, limits, has_time)?;
                }
                self.try_timed_runs(limits, has_time);
                Ok(())
            }
            SearchTask::Futures { events, futures } => self.try_futures(&events, futures, has_time),
        }
    }

    fn search(
        &mut self,
        events: u32,
        limits: Limits,
        has_time: &dyn Fn() -> bool,
    ) -> Result<(), String> {
        if self.report.outcome == Outcome::Shrinking {
            self.shrink();
            return Ok(());
        }
        let scope = self.scope(events);
        let search = match &mut self.search {
            Some(search) => search,
            None => {
                let settings = Settings {
                    symmetry: true,
                    relevant_only: true,
                    stop_at_violation: true,
                    states_max: limits.states,
                    bytes_max: limits.megabytes.saturating_mul(1 << 20),
                    ..Settings::default()
                };
                self.search.insert((self.start)(scope, settings)?)
            }
        };
        // One state of a script may take all the time that there is.
        let mut states = 1;
        while search.status() == SearchStatus::Running && has_time() {
            search.advance(states, 1);
            states = STATES_AT_ONCE.min(2 * states);
        }
        let out_of_time = self.worked_ms >= limits.seconds.saturating_mul(1_000) as f64;
        self.report.counts = search.counts();
        self.report.reductions = search.reductions();
        self.report.outcome = match search.status() {
            SearchStatus::Running if out_of_time => Outcome::StoppedAtTime,
            SearchStatus::Running => Outcome::Working,
            SearchStatus::Exhausted | SearchStatus::Walked => Outcome::Exhausted,
            SearchStatus::StoppedAtStates => Outcome::StoppedAtStates,
            SearchStatus::StoppedAtMemory => Outcome::StoppedAtMemory,
            SearchStatus::StoppedAtViolation => Outcome::Shrinking,
        };
        Ok(())
    }

    /// Goes on with running clocks, if they matter and the search has ended without a run to show.
    /// The limit of time holds for both together.
    fn try_timed_runs(&mut self, limits: Limits, has_time: &dyn Fn() -> bool) {
        let Some(search) = self.search.as_ref().filter(|search| search.reads_clock()) else {
            return;
        };
        let report = &mut self.report;
        // Timers fire in such runs. A budget without any leaves them to a later round, which
        // first looks for the shortest run.
        let is_wanted = self.request.budget.timers > 0 || report.outcome == Outcome::Found;
        if is_wanted && report.outcome.is_over() && report.payload.is_none() {
            self.untimed = Some((std::mem::take(&mut report.outcome), self.worked_ms));
        }
        let Some((untimed, ended_ms)) = &self.untimed else { return };
        let limit_ms = (ended_ms + TIMED_MS).min(limits.seconds.saturating_mul(1_000) as f64);
        let out_of_time = self.worked_ms >= limit_ms;
        while !report.outcome.is_over() && has_time() {
            if out_of_time || report.timed_runs == TIMED_RUNS {
                report.outcome = untimed.clone();
                return;
            }
            let found = search.try_timed_run(report.timed_runs);
            report.timed_runs += 1;
            report.payload = found.as_ref().and_then(|found| (self.link)(&found.scenario));
            if report.payload.is_some() {
                report.property = found.map(|found| found.property.0);
                report.steps.clear();
                report.outcome = Outcome::Found;
            }
        }
    }

    /// Turns the shortest counterexample into a scenario.
    fn shrink(&mut self) {
        let Some(search) = &self.search else { return };
        let findings = search.findings();
        let broken = findings.iter().enumerate().filter(|(_, finding)| finding.is_violation());
        let steps = |finding: &Finding| finding.run.clone().unwrap_or_default();
        let shortest = broken.min_by_key(|(_, finding)| steps(finding).len());
        if let Some((property, finding)) = shortest {
            self.report.property = Some(property);
            self.report.steps = steps(finding);
        }
        self.report.payload = search.counterexample().and_then(|found| (self.link)(&found));
        self.report.outcome = Outcome::Found;
    }

    /// Tries random futures, one after the other, for each event. Where all of them break a
    /// property, searches the other schedules.
    fn try_futures(
        &mut self,
        events: &[u32],
        futures: u32,
        has_time: &dyn Fn() -> bool,
    ) -> Result<(), String> {
        loop {
            let at = self.report.shares.len();
            let is_whole = |share: &Share| share.of == futures;
            if self.report.shares.last().is_none_or(is_whole) {
                let Some(event) = events.get(at) else {
                    self.report.outcome = Outcome::Counted;
                    return Ok(());
                };
                let scope = self.scope(*event);
                self.search = Some((self.start)(scope, Settings::default())?);
                let share = Share { event: *event, broken: 0, of: 0, escape: Escape::Unknown };
                self.report.shares.push(share);
            }
            if let (Some(search), Some(share)) = (&self.search, self.report.shares.last_mut()) {
                share.of += 1;
                share.broken += u32::from(search.breaks(share.of.into(), FUTURE_STEPS));
                if share.broken == futures {
                    share.escape = search.escape(ESCAPE_STATES);
                }
            }
            if !has_time() {
                return Ok(());
            }
        }
    }
}
