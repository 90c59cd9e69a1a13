//! The scenario's own requests and faults in words. Every run has them, beside those that the
//! experiment adds.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::internal::fault_words::{describe_both, node_name};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::TimedFault;

pub fn request(cluster: &ClusterInfo, request: &TimedRequest) -> LocalizedText {
    let (at, node, word) = (request.at, node_name(cluster, request.node), request.word.as_str());
    localized!("{node} is asked “{word}” at {at} ms", "{at} ms 时 {node} 收到请求“{word}”")
}

pub fn fault(cluster: &ClusterInfo, TimedFault { at, fault }: &TimedFault) -> LocalizedText {
    localized!("{} at {at} ms", "{at} ms 时{}", describe_both(cluster, fault))
}
