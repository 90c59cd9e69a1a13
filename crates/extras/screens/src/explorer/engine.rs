//! The entry points of the `explore` chunk. They run a search, in a worker or in the page, and
//! serialise its requests and reports for messages between the two.

use splitbrain_check::search_job::{Job, SearchReport, SearchRequest};
use splitbrain_check::{rule_search, search_violation};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;

/// A resumable search. Given a clock and a time slice in milliseconds, it works for that long and
/// reports its progress.
pub type Work = Box<dyn FnMut(&dyn Fn() -> f64, f64) -> SearchReport>;

pub struct Engine {
    pub begin: fn(SearchRequest, &'static ScenarioLinks) -> Work,
    pub write_request: fn(&SearchRequest) -> String,
    pub read_request: fn(&str) -> Option<SearchRequest>,
    pub write_report: fn(&SearchReport) -> String,
    pub read_report: fn(&str) -> Option<SearchReport>,
}

/// Functions that decode and encode scenario links. They are passed in, because a function that two
/// chunks reference would move to a shared file that both must download.
pub struct ScenarioLinks {
    pub read: fn(&str) -> Result<ValidScenario, String>,
    pub write: fn(&Scenario) -> Option<String>,
}

pub fn begin(request: SearchRequest, links: &'static ScenarioLinks) -> Work {
    let scenario = match (links.read)(&request.payload) {
        Ok(scenario) => scenario,
        Err(why) => return Box::new(move |_, _| SearchReport::failed(why.clone())),
    };
    let protocol = *scenario.info();
    let begin = move |scope, settings| {
        search_violation(&scenario, scope, settings).map_err(|error| error.to_string())
    };
    let mut job = Job::new(request, Box::new(begin), links.write);

    Box::new(move |now_ms, for_ms| {
        let mut report = job.work(now_ms, for_ms);
        if report.outcome.is_over() {
            let rules = report.check.unshown_rules().iter();
            report.rule_searches = rules.filter_map(|it| rule_search(&protocol, it)).collect();
        }
        report
    })
}
