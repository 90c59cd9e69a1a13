//! The forms of requests for protocols in which each node takes requests of its own.

use std::sync::Arc;

use splitbrain_base::lang::Lang;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::cluster::cluster_info::ClusterInfo;
use crate::request_form::{self, RequestForm};

/// The forms that each node takes. By default, every node takes all forms of its cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FormsByNode(pub Option<Arc<Vec<Vec<RequestForm>>>>);

impl FormsByNode {
    /// The node's forms, if they are not those of the cluster.
    pub fn own(&self, node: NodeId) -> Option<&[RequestForm]> {
        Some(self.0.as_ref()?.get(node.index())?.as_slice()).filter(|forms| !forms.is_empty())
    }

    pub fn of<'a>(&'a self, cluster: &'a ClusterInfo, node: NodeId) -> &'a [RequestForm] {
        self.own(node).unwrap_or(&cluster.requests)
    }

    /// [`request_form::told`] in the words of the node's own forms.
    pub fn told(
        &self,
        cluster: &ClusterInfo,
        node: NodeId,
        request: RequestText,
        lang: Lang,
    ) -> String {
        request_form::told_by(self.of(cluster, node), cluster, node, request, lang)
    }
}
