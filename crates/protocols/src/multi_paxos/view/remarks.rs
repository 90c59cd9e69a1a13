//! What the narration tells of Multi-Paxos.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Campaign, Loss, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::multi_paxos::{Finding, MultiPaxos, Note};
use crate::replicated_log::LogEntry;

pub fn remark(paxos: &MultiPaxos, on: Remarked<MultiPaxos>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Note(Note::RunsWith(ballot)) => Campaign.says(localized!(
            "starts phase 1 with ballot {ballot}",
            "以提案编号 {ballot} 开始第一阶段"
        )),
        Remarked::Note(Note::GivesUp { promised }) => Loss.says(localized!(
            "is preempted by the higher ballot {promised}",
            "被更高的提案编号 {promised} 抢占"
        )),
        Remarked::Note(note @ (Note::Adopts { .. } | Note::Fills { .. })) => {
            Outcome.says(paxos.note(note, naming))
        }
        Remarked::Note(Note::Lacks { slot }) => Step
            .says(localized!("lacks the chosen value of slot {slot}", "缺少槽位 {slot} 的选定值")),
        Remarked::Finding(Finding::Chosen(values)) => {
            let (slot, command) = (values.length(), values.last()?.command());
            let value = command.map_or(String::from("no-op"), |command| command.to_string());
            Outcome
                .says(localized!("slot {slot} ({value}) is chosen", "槽位 {slot}（{value}）已选定"))
        }
        _ => return None,
    })
}
