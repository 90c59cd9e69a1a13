//! The words for the notes and explanations of Paxos.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind;
use splitbrain_presentation::remark::RemarkKind::{Step, Timeout};

use crate::paxos::{Message, Note, Paxos};
use crate::paxos_acceptor::{Adopt, Proposal};
use crate::view::translated;

#[expect(clippy::too_many_lines, reason = "one arm for each note")]
pub fn text(paxos: &Paxos, note: &Note, context: &NoteContext<Paxos>) -> NoteText {
    let from = context.from;
    match *note {
        // Acceptors
        Note::Promises(ballot) => {
            NoteText::new(localized!("promises ballot {ballot}", "承诺编号 {ballot}"))
                .told(Step)
                .plural(format!("promise ballot {ballot}"))
                .because(
                    "A promise reports what the acceptor has accepted, and rules out lower ballots",
                    "承诺会报告接受者已接受的值，并排除更低的编号",
                )
        }
        Note::Accepts(Proposal { value, .. }) => {
            NoteText::new(localized!("accepts “{value}”", "接受 “{value}”"))
                .told(Step)
                .plural(format!("accept “{value}”"))
                .because(
                    "A value is chosen only once a quorum accepts it in one ballot",
                    "达到法定人数的接受者以同一编号接受后，值才算选定",
                )
        }
        Note::Refuses { ballot, promised } => {
            let why = localized!("it has already seen {promised}", "已见过更高的编号 {promised}");
            let refusal = match context.received {
                Some(Message::Accept(Proposal { value, .. })) => Rule::switch("promise", "break")
                    .major(
                        localized!(
                            "rejects “{value}” in ballot {ballot}",
                            "拒绝编号 {ballot} 的 “{value}”"
                        ),
                        why,
                    ),
                _ => Rule::fixed("Ballot order", "编号顺序")
                    .minor(localized!("rejects Prepare {ballot}", "拒绝 Prepare {ballot}"), why),
            };
            NoteText::new(localized!(
                "rejects ballot {ballot} because it promised {promised}",
                "已承诺 {promised}，拒绝提案 {ballot}"
            ))
            .refusing(refusal.briefly("rejects", "拒绝"))
        }
        Note::Remembers(value) => NoteText::reaction(localized!(
            "finds on its disk that it has accepted “{value}”",
            "从磁盘得知自己接受过 “{value}”"
        )),
        Note::IgnoresKnownBallot(ballot) => NoteText::reaction(localized!(
            "ignores Prepare {ballot}, because it has already seen that ballot",
            "已经见过编号 {ballot}，忽略这条 Prepare"
        )),
        Note::AcceptsUnpromised(Proposal { ballot, value }) => NoteText::reaction(localized!(
            "accepts “{value}” without having promised ballot {ballot}",
            "没有承诺过编号 {ballot}，仍然接受 “{value}”"
        ))
        .because(
            "An acceptor refuses only if it has promised a higher ballot",
            "接受者只有在承诺过更高的编号时才会拒绝",
        ),
        Note::AcceptsAgain(value) => NoteText::reaction(localized!(
            "only replies again, because it has already accepted “{value}”",
            "已经接受过 “{value}”，只是再次回复"
        )),

        // Proposers
        Note::Proposes(Proposal { value, .. }) => {
            let label = localized!("proposes its own value, “{value}”", "提议自己的值 “{value}”");
            let text = NoteText::new(label).told(RemarkKind::Proposal);
            // A proposer that ignores the reported values proposes its own in any case.
            if paxos.adopt == Adopt::Ignore {
                return text;
            }
            text.because("The promises reported no value", "这些承诺都没有报告已接受的值")
        }
        Note::Adopts(Proposal { value, .. }) => NoteText::new(localized!(
            "adopts the accepted value “{value}”",
            "沿用已接受的值 “{value}”"
        ))
        .told(RemarkKind::Proposal)
        .because(
            "A promise reported it, so it may already be chosen",
            "有承诺报告了这个值，它可能已被选定",
        ),
        Note::MustAdopt(proposal @ Proposal { value, .. }) => {
            text(paxos, &Note::Adopts(proposal), context).refusing(
                Rule::switch("adopt", "ignore").major(
                    localized!("must propose “{value}”", "只能提议 “{value}”"),
                    localized!(
                        "the reported value with the highest ballot may already be chosen",
                        "在承诺报告的值中，它的编号最高，可能已被选定"
                    ),
                ),
            )
        }
        Note::ProposesMore(Proposal { value, .. }) => NoteText::new(localized!(
            "also proposes “{value}” in the same ballot",
            "用同一个编号又提议 “{value}”"
        ))
        .told(RemarkKind::Proposal),
        Note::GivesUp { ballot, promised } => NoteText::new(localized!(
            "abandons ballot {ballot}, preempted by {promised}",
            "被 {promised} 抢占，放弃提案 {ballot}"
        ))
        .told(Step),
        Note::TimesOut(ballot) => NoteText::new(localized!(
            "times out waiting for a quorum in ballot {ballot}",
            "等待 Quorum 超时，放弃提案 {ballot}"
        ))
        .told(Timeout),
        Note::IgnoresOldPromise { promised, ballot } => NoteText::reaction(localized!(
            "ignores a promise for {promised}, because its ballot is now {ballot}",
            "现在的编号是 {ballot}，忽略针对 {promised} 的承诺"
        )),
        Note::HearsOtherValue { chosen, own } => NoteText::reaction(localized!(
            "hears from {from} that “{chosen}” is chosen, and gives up “{own}”",
            "从 {from} 得知 “{chosen}” 已被选定，于是放弃 “{own}”"
        )),
        Note::KnowsChosen(value) => NoteText::reaction(localized!(
            "has already learned that “{value}” is chosen, so it proposes nothing",
            "早已得知 “{value}” 被选定，因此不再提议"
        )),
        Note::Learns(value) => NoteText::new(localized!("learns “{value}”", "得知 “{value}”")),
        Note::Leads => translated!(note, "接任主提议者").told(Step),
        Note::Follows(node) => translated!(note, "跟随 P{}", node.0 + 1),
    }
}
