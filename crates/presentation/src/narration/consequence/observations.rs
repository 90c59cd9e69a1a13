//! What clients and the observer see of a run. Two runs are compared by this, since their events
//! differ in many ways that don't matter.

use std::collections::VecDeque;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_sim::protocol::NodeId;

use crate::history::{ClientAct, Completion, Outcome};
use crate::lanes::{At, ClientOperation, Clients, OperationEnd};
use crate::narration::highlights::clients::completion;
use crate::narration::words::name;
use crate::player::{EventCategory, Player};
use crate::remark::RemarkKind;

/// An answer to a request, or a finding of the observer.
#[derive(Clone, Debug, PartialEq)]
pub struct Observation {
    pub at: At,
    /// The node in whose event it happens.
    pub node: NodeId,
    pub kind: Observed,
    /// A sentence without its full stop.
    pub text: LocalizedText,
}

/// The kind of an observation, with the data by which it is compared.
#[derive(Clone, Debug, PartialEq)]
pub enum Observed {
    /// A client node completes its nth request, a read or a write.
    Operation { nth: u32, action: Action },
    /// A node responds to its nth request. A script may also respond unasked. Unless it
    /// `shows_value`, the text says only whether the request has succeeded.
    Response { nth: Option<u32>, completion: Completion, shows_value: bool },
    /// The fingerprint of a finding.
    Finding(u64),
}

impl Observation {
    /// The request that it answers: its node, and its position among that node's requests.
    pub fn request(&self) -> Option<(NodeId, u32)> {
        match self.kind {
            Observed::Operation { nth, .. } => Some((self.node, nth)),
            Observed::Response { nth, .. } => Some((self.node, nth?)),
            Observed::Finding(_) => None,
        }
    }
}

impl Observed {
    /// Whether the texts of two different answers to one request show how they differ.
    pub(super) fn is_told_apart(&self, other: &Observed) -> bool {
        match (self, other) {
            (
                Observed::Response { completion, shows_value: false, .. },
                Observed::Response { completion: other, shows_value: false, .. },
            ) => completion.outcome != other.outcome,
            _ => true,
        }
    }
}

/// A request without an answer.
#[derive(Clone, Copy)]
struct Pending {
    nth: u32,
    event: u32,
}

#[derive(Clone, Default)]
struct Requests {
    count: u32,
    pending: VecDeque<Pending>,
}

/// The observations in the scanned part of a run, in order.
pub struct Observations {
    pub answers: Vec<Observation>,
    pub findings: Vec<Observation>,
    scanned: u32,
    /// By node.
    requests: Vec<Requests>,
    /// The operations of client nodes that have ended, by their last event.
    operations: Vec<(u32, ClientOperation)>,
    /// The events that answer external clients, each with the event of its request.
    asked_in: Vec<(u32, u32)>,
    /// The findings that are not scanned yet, with their events and fingerprints.
    found: VecDeque<((u32, u64), LocalizedText)>,
}

impl Observations {
    /// Begins to scan a run that is simulated to its end.
    pub fn new(player: &dyn Player) -> Observations {
        let lanes = player.lanes().whole(player.clients());
        let last_event = |end| match end {
            OperationEnd::Open => None,
            OperationEnd::Answered(at) | OperationEnd::Abandoned(at) | OperationEnd::Failed(at) => {
                Some(at.event)
            }
        };
        let ends = lanes.operations.iter().map(|it| (it.end, it.asked));
        let ends = ends.chain(lanes.transactions.iter().map(|it| (it.end, it.asked)));
        let asked_in = ends.filter_map(|(end, asked)| Some((last_event(end)?, asked.event)));
        let operations = lanes.operations.iter().filter_map(|it| Some((last_event(it.end)?, *it)));
        let texts = player.findings().into_iter().map(|(_, text)| text);
        // Where clients are nodes, all that counts is what they see.
        let (operations, asked_in, found) = match player.clients() {
            Clients::Nodes => (operations.collect(), Vec::new(), VecDeque::new()),
            _ => {
                let found = player.finding_identities().into_iter().zip(texts);
                (Vec::new(), asked_in.collect(), found.collect())
            }
        };
        Observations {
            answers: Vec::new(),
            findings: Vec::new(),
            scanned: 0,
            requests: vec![Requests::default(); player.cluster().nodes.len()],
            operations,
            asked_in,
            found,
        }
    }

    /// Scans one more event. Returns `false` at the end of the run.
    pub fn scan(&mut self, player: &dyn Player) -> bool {
        let Some(outline) = player.outline(self.scanned) else { return false };
        let at = At { event: self.scanned, time: outline.time };
        self.scanned += 1;
        let found = self.found.iter().take_while(|((event, _), _)| *event == at.event).count();
        let found: Vec<_> = self.found.drain(..found).collect();
        let Some(node) = outline.node.filter(|node| node.index() < self.requests.len()) else {
            return true;
        };
        self.follow_requests(node, at.event, outline.kind);
        if let Some((_, operation)) = self.operations.iter().find(|(end, _)| *end == at.event) {
            let request = self.requests[node.index()].pending.pop_front();
            if let Some(Pending { nth, .. }) = request.filter(|_| operation.answered().is_some()) {
                let kind = Observed::Operation { nth, action: operation.access.action };
                let text = completion(player, operation);
                self.answers.push(Observation { at, node, kind, text });
            }
        } else if outline.answers {
            self.add_responses(player, node, at);
        }
        // An observer also keeps accounts that are no news, such as the number of intact disks.
        let is_news = || player.remarks(at.event).iter().any(|it| it.kind == RemarkKind::Outcome);
        if !found.is_empty() && is_news() {
            self.findings.extend(found.into_iter().map(|((_, fingerprint), text)| Observation {
                at,
                node,
                kind: Observed::Finding(fingerprint),
                text,
            }));
        }
        true
    }

    fn follow_requests(&mut self, node: NodeId, event: u32, kind: EventCategory) {
        let requests = &mut self.requests[node.index()];
        match kind {
            EventCategory::Request => {
                requests.pending.push_back(Pending { nth: requests.count, event });
                requests.count += 1;
            }
            // A restart also ends the requests that were refused while the node was down.
            EventCategory::Crash | EventCategory::Restart => requests.pending.clear(),
            _ => {}
        }
    }

    fn add_responses(&mut self, player: &dyn Player, node: NodeId, at: At) {
        let who = name(player.cluster(), node);
        let remarks = player.remarks(at.event).into_iter();
        let mut remarks = remarks.filter(|remark| remark.kind == RemarkKind::Answer);
        let asked = self.asked_in.iter().filter(|(end, _)| *end == at.event);
        let mut asked = asked.map(|(_, asked)| *asked);
        let pending = &mut self.requests[node.index()].pending;
        for act in player.client_acts(at.event) {
            let ClientAct::Answered(completion) = act else { continue };
            // Unless the protocol says which request it answers, that is the oldest.
            let place =
                asked.next().and_then(|it| pending.iter().position(|open| open.event == it));
            let request = pending.remove(place.unwrap_or(0));
            let remark = remarks.next();
            let shows_value = remark.is_some();
            let text = match remark {
                Some(remark) => localized!("{who} {}", "{who} {}", remark.text),
                None => {
                    let word = request.and_then(|it| player.request_word(it.event));
                    let Some(word) = word else { continue };
                    let how = match completion.outcome {
                        Outcome::Ok => localized!("succeeds", "成功"),
                        Outcome::Fail => localized!("fails", "失败"),
                        Outcome::Unknown => localized!("ends", "结束"),
                    };
                    localized!("{who}’s request “{word}” {}", "{who} 的请求“{word}”{}", how)
                }
            };
            let kind =
                Observed::Response { nth: request.map(|it| it.nth), completion, shows_value };
            self.answers.push(Observation { at, node, kind, text });
        }
    }
}
