//! What the narration tells of Paxos.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Answer, Outcome, Proposal, Step, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::paxos::{Adopt, Finding, Note, Paxos};

pub fn remark(paxos: &Paxos, on: Remarked<Paxos>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Note(note @ Note::Promises(_)) => Step.says(paxos.note(note, naming)).because(
            "A promise reports what the acceptor has accepted, and rules out lower ballots",
            "承诺会报告接受者已接受的值，并排除更低的编号",
        ),
        // A proposer that ignores the reported values proposes its own in any case.
        Remarked::Note(note @ Note::Proposes(_)) if paxos.adopt == Adopt::Ignore => {
            Proposal.says(paxos.note(note, naming))
        }
        Remarked::Note(note @ Note::Proposes(_)) => Proposal
            .says(paxos.note(note, naming))
            .because("The promises reported no value", "这些承诺都没有报告已接受的值"),
        Remarked::Note(note @ Note::Adopts(_)) => Proposal.says(paxos.note(note, naming)).because(
            "A promise reported it, so it may already be chosen",
            "有承诺报告了这个值，它可能已被选定",
        ),
        Remarked::Note(note @ Note::Accepts(_)) => Step.says(paxos.note(note, naming)).because(
            "A value is chosen only once a quorum accepts it in one ballot",
            "达到法定人数的接受者以同一编号接受后，值才算选定",
        ),
        Remarked::Note(note @ Note::ProposesMore(_)) => Proposal.says(paxos.note(note, naming)),
        Remarked::Note(note @ Note::TimesOut(_)) => Timeout.says(paxos.note(note, naming)),
        Remarked::Note(note @ (Note::GivesUp { .. } | Note::Leads)) => {
            Step.says(paxos.note(note, naming))
        }
        Remarked::Finding(Finding::Chosen(chosen)) => {
            let (value, ballot) = (chosen.value, chosen.ballot);
            Remark {
                why: localized!(
                    "A quorum of acceptors accepted it in ballot {ballot}",
                    "达到法定人数的接受者以编号 {ballot} 接受了它"
                ),
                ..Outcome.says(localized!("“{value}” is chosen", "“{value}” 被选定"))
            }
        }
        Remarked::Response(value) => Answer.says(localized!(
            "tells its client that “{value}” is chosen",
            "告知客户端 “{value}” 已被选定"
        )),
        _ => return None,
    })
}

/// The sentence on the value that the observer has found chosen, if it has found one.
pub fn chosen(findings: &[&Finding]) -> Option<LocalizedText> {
    for finding in findings {
        if let Finding::Chosen(chosen) = finding {
            let value = chosen.value;
            return Some(localized!("“{value}” is chosen", "“{value}” 被选定"));
        }
    }
    None
}

/// The remark on a note for several nodes, for what acceptors do together.
pub fn plural(note: &Note) -> Option<String> {
    match note {
        Note::Promises(ballot) => Some(format!("promise ballot {ballot}")),
        Note::Accepts(proposal) => Some(format!("accept “{}”", proposal.value)),
        _ => None,
    }
}
