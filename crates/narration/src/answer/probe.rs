//! A further request that a rerun has tried in vain.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::request_form;
use splitbrain_presentation::text::words::name;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

/// A request at the end of the run that succeeds only without the faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedProbe {
    pub node: NodeId,
    pub word: RequestText,
    /// Whether it is answered with a failure, such as an abort.
    pub is_answered: bool,
}

impl FailedProbe {
    pub(super) fn in_words(&self, player: &dyn Player) -> LocalizedText {
        let cluster = player.cluster();
        let who = name(cluster, self.node);
        let [en, zh] =
            [Lang::En, Lang::Zh].map(|it| request_form::sentence(&cluster.requests, self.word, it));

        let request = if cluster.nodes[self.node.index()].is_client {
            localized!("If {who} now asked {en}", "如果 {who} 现在请求{zh}")
        } else {
            localized!("If a client now asked {who} {en}", "如果客户端现在请求 {who} {zh}")
        };
        if self.is_answered {
            localized!("{}, that would fail", "{}，这个请求会失败", request)
        } else {
            localized!("{}, it would get no answer", "{}，将得不到响应", request)
        }
    }
}
