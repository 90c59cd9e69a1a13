//! A scenario's own requests and faults in words.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::fault::TimedFault;

use crate::player::ClusterInfo;
use crate::request_form::told;
use crate::text::fault_words::{describe_both, node_name};

/// The most faults and requests that a warning names.
const NAMED_MAX: usize = 8;

pub fn request(cluster: &ClusterInfo, request: &TimedRequest) -> LocalizedText {
    let (at, node, word) = (request.at, node_name(cluster, request.node), request.word.as_str());
    // A request with fields is a code, such as `wx1`.
    if cluster.requests.iter().any(|form| form.read(word).is_some_and(|it| !it.is_empty())) {
        let [en, zh] = [Lang::En, Lang::Zh].map(|it| told(cluster, request.node, request.word, it));
        return localized!("{en} at {at} ms", "{at} ms 时 {zh}");
    }
    localized!("{node} is asked “{word}” at {at} ms", "{at} ms 时 {node} 收到请求“{word}”")
}

pub fn fault(cluster: &ClusterInfo, TimedFault { at, fault }: &TimedFault) -> LocalizedText {
    localized!("{} at {at} ms", "{at} ms 时{}", describe_both(cluster, fault))
}

/// The warning that names the faults and requests after the end of one side's run, if it has any.
pub fn late_inputs(cluster: &ClusterInfo, scenario: &Scenario) -> Option<LocalizedText> {
    let Scenario { faults, requests, until, .. } = scenario;
    let faults = faults.iter().filter(|it| it.at > *until).map(|it| fault(cluster, it));
    let requests = requests.iter().filter(|it| it.at > *until).map(|it| request(cluster, it));
    let list = listed(faults.chain(requests))?;
    Some(localized!(
        "the run ends at {until} ms, so this never happens: {}",
        "运行在 {until} ms 结束，因此以下事件不会发生：{}",
        list
    ))
}

/// The first few of some faults and requests; `None` if there are none.
pub fn listed(mut inputs: impl Iterator<Item = LocalizedText>) -> Option<LocalizedText> {
    let mut list = inputs.next()?;
    for (named, next) in (1..=NAMED_MAX).zip(inputs) {
        let next = if named < NAMED_MAX { next } else { LocalizedText::same("…") };
        list = localized!("{}; {}", "{}；{}", list, next);
    }
    Some(list)
}
