//! A search job, which works in slices of time.

use splitbrain_explorer::protocol_search::escape::Escape;
use splitbrain_explorer::settings::Settings;
use splitbrain_scenario::scenario::Scenario;

use crate::search_job::checking::Checking;
use crate::search_job::report::{Outcome, SearchReport, Share};
use crate::search_job::request::{SearchRequest, SearchTask};
use crate::violation_search::{SearchScope, ViolationSearch};

/// The most steps of a random future.
const FUTURE_STEPS: u32 = 200;
/// The most states searched, for each event, for a schedule that avoids the violation.
const ESCAPE_STATES: u64 = 20_000;

/// Starts a search for violations.
pub type StartSearch =
    Box<dyn Fn(SearchScope, Settings) -> Result<Box<dyn ViolationSearch>, String>>;
/// Encodes a scenario as a link, if it fits.
pub type Link = fn(&Scenario) -> Option<String>;

pub struct Job {
    request: SearchRequest,
    start: StartSearch,
    link: Link,
    checking: Option<Checking>,
    /// The search that draws random futures from the current event.
    search: Option<Box<dyn ViolationSearch>>,
    report: SearchReport,
    worked_ms: f64,
}

impl Job {
    /// Creates a job without starting it.
    pub fn new(request: SearchRequest, start: StartSearch, link: Link) -> Job {
        Job {
            request,
            start,
            link,
            search: None,
            report: SearchReport::default(),
            checking: None,
            worked_ms: 0.0,
        }
    }

    /// Works for about `for_ms` milliseconds and returns the report.
    pub fn work(&mut self, now_ms: &dyn Fn() -> f64, for_ms: f64) -> SearchReport {
        let began = now_ms();
        let has_time = || now_ms() - began < for_ms;
        if let Err(why) = self.slice(&has_time) {
            self.report = SearchReport::failed(why);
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
                let scope = self.scope(events);
                let checking = match &mut self.checking {
                    Some(checking) => checking,
                    None => {
                        let search = (self.start)(scope, Settings::default())?;
                        self.checking.insert(Checking::new(
                            &*search,
                            scope.budget,
                            limits,
                            self.link,
                        )?)
                    }
                };
                checking.work(&mut self.report, self.worked_ms, has_time);
                Ok(())
            }
            SearchTask::Futures { events, futures } => self.try_futures(&events, futures, has_time),
        }
    }

    /// Samples `futures` random continuations after each of `events`, until time runs out. If all
    /// of an event's samples violate a property, searches for a schedule that does not.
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
