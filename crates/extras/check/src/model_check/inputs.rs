//! What a scenario brings into a search: its requests, and the rules that it turns off.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::text;
use splitbrain_presentation::cluster::cluster_info::ClusterInfo;
use splitbrain_presentation::request_form::{briefly, read};
use splitbrain_presentation::script::warning::RuleOff;
use splitbrain_presentation::text::fault_words::node_name;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};

use crate::model_check::report::Requests;

/// The most requests that a verdict names.
const LISTED_MAX: usize = 4;

pub(super) fn requests(scenario: &Scenario, cluster: &ClusterInfo) -> Requests {
    let count = scenario.requests.len();
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
        let first = scenario.requests.iter().take(LISTED_MAX);
        let mut listed = Vec::from_iter(first.map(|it| request(it, cluster, lang)));
        listed.extend((count > LISTED_MAX).then(|| "…".to_string()));
        listed.join(&text!(lang, "; ", "；"))
    });
    Requests { count, listed: LocalizedText::new(en, zh) }
}

fn request(request: &TimedRequest, cluster: &ClusterInfo, lang: Lang) -> String {
    let node = node_name(cluster, request.node);
    let (form, _) = read(&cluster.requests, request.word);
    let what = match form.verb.en {
        "" => request.word.to_string(),
        _ => briefly(&cluster.requests, request.word, lang).0,
    };
    text!(lang, "{node}: {what}", "{node}：{what}")
}

pub(super) fn rules_off(scenario: &Scenario, cluster: &ClusterInfo) -> Vec<RuleOff> {
    let rules = cluster.rules_off(&scenario.params).map(|rule| RuleOff {
        key: rule.spec.key.to_string(),
        value: scenario.params.get(&rule.spec).to_string(),
        title: rule.title.into(),
    });
    rules.collect()
}
