//! What clients and the observer see of a run. Two runs are compared by this, since their events
//! differ in many ways that don't matter.

use std::collections::VecDeque;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::clients::history::{ClientAct, Completion, Outcome};
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::comparison::identity::fingerprint;
use splitbrain_presentation::events::lanes::{At, Clients};
use splitbrain_presentation::player::Player;
use splitbrain_presentation::remark::RemarkKind;
use splitbrain_presentation::text::words::name;
use splitbrain_presentation::topics::ring_report::Subject;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;

use crate::highlights::clients::completion;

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
    /// A node responds to its nth request. Unless it `shows_value`, the text says only whether the
    /// request has succeeded.
    Response { nth: u32, completion: Completion, shows_value: bool },
    /// The fingerprint of a finding.
    Finding(u64),
}

impl Observation {
    /// The request that it answers: its node, and its position among that node's requests.
    pub fn request(&self) -> Option<(NodeId, u32)> {
        match self.kind {
            Observed::Operation { nth, .. } | Observed::Response { nth, .. } => {
                Some((self.node, nth))
            }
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

/// The observations in the scanned part of a run, in order.
pub struct Observations {
    pub answers: Vec<Observation>,
    pub findings: Vec<Observation>,
    scanned: u32,
    /// The answered requests that are not scanned yet, in the order of their answers. Each has its
    /// position among the requests of its node.
    answered: VecDeque<(At, u32, Request)>,
    /// The findings that are not scanned yet, with their events and fingerprints.
    found: VecDeque<((u32, u64), LocalizedText)>,
}

impl Observations {
    /// Begins to scan a run that is simulated to its end.
    pub fn new(player: &dyn Player) -> Observations {
        let mut taken = vec![0; player.cluster().nodes.len()];
        let mut answered = Vec::new();
        for request in player.clients().ledger().into_iter().flat_map(|ledger| &ledger.requests) {
            let nth = &mut taken[request.node.index()];
            answered.extend(request.answered().map(|at| (at, *nth, request.clone())));
            *nth += 1;
        }
        sort_by_number(&mut answered, |(at, ..)| at.event.into());
        // Where clients are nodes, all that counts is what they see.
        // A hash ring finds moves in every node's view, and reports those of the largest side.
        let mut found = VecDeque::new();
        if player.clients().kind() != Clients::Nodes && !player.has_ring() {
            let texts = player.words().findings().into_iter().map(|(_, text)| text);
            found.extend(player.words().finding_identities().into_iter().zip(texts));
        }
        let (answers, findings) = (Vec::new(), Vec::new());
        Observations { answers, findings, scanned: 0, answered: answered.into(), found }
    }

    /// Scans one more event. Returns `false` at the end of the run.
    pub fn scan(&mut self, player: &dyn Player) -> bool {
        let Some(outline) = player.outline(self.scanned) else { return false };
        let at = At { event: self.scanned, time: outline.time };
        self.scanned += 1;
        let answered = self.answered.iter().take_while(|(answer, ..)| *answer == at).count();
        for (position, (_, nth, request)) in self.answered.drain(..answered).enumerate() {
            let answer = answer(player, &request, nth, position);
            let node = request.node;
            self.answers.extend(answer.map(|(kind, text)| Observation { at, node, kind, text }));
        }
        let found = self.found.iter().take_while(|((event, _), _)| *event == at.event).count();
        let found: Vec<_> = self.found.drain(..found).collect();
        // An observer also keeps accounts that are no news, such as the number of intact disks.
        let is_news =
            || player.words().remarks(at.event).iter().any(|it| it.kind == RemarkKind::Outcome);
        if let Some(node) = outline.node
            && !found.is_empty()
            && is_news()
        {
            self.findings.extend(found.into_iter().map(|((_, fingerprint), text)| Observation {
                at,
                node,
                kind: Observed::Finding(fingerprint),
                text,
            }));
        }

        let moves =
            player.ring().reports(at.event).into_iter().filter(|it| it.subject == Subject::Move);
        for (node, report) in outline.node.into_iter().zip(moves) {
            let text = report.remark.text;
            let kind = Observed::Finding(fingerprint(&text.en));
            self.findings.push(Observation { at, node, kind, text });
        }
        true
    }
}

/// The answer to a node's `nth` request, which has this `position` among the answers of its event.
fn answer(
    player: &dyn Player,
    request: &Request,
    nth: u32,
    position: usize,
) -> Option<(Observed, LocalizedText)> {
    if let Some(access) = request.access {
        let kind = Observed::Operation { nth, action: access.action };
        return Some((kind, completion(player, request.node, access)));
    }
    let (who, event) = (name(player.cluster(), request.node), request.answered()?.event);
    let mut completions = player.clients().acts(event).into_iter().filter_map(|act| match act {
        ClientAct::Answered(completion) => Some(completion),
        _ => None,
    });
    let completion = completions.nth(position)?;
    let remarks = player.words().remarks(event).into_iter();
    let remark = remarks.filter(|remark| remark.kind == RemarkKind::Answer).nth(position);
    let text = match &remark {
        Some(remark) => localized!("{who} {}", "{who} {}", remark.text),
        None => {
            let word = player.clients().request_word(request.asked.event)?;
            let how = match completion.outcome {
                Outcome::Ok => localized!("succeeds", "成功"),
                Outcome::Fail => localized!("fails", "失败"),
                Outcome::Unknown => localized!("ends", "结束"),
            };
            localized!("{who}’s request “{word}” {}", "{who} 的请求“{word}”{}", how)
        }
    };
    Some((Observed::Response { nth, completion, shows_value: remark.is_some() }, text))
}
