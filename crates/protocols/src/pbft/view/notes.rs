//! The words for the notes and explanations of PBFT.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::{Rule, Weight};
use splitbrain_presentation::remark::RemarkKind::{Outcome, Step, Timeout};

use crate::pbft::Note;
use crate::replicated_log::ClientNote;
use crate::replicated_log::view::notes as clients;
use crate::view::translated;

#[expect(clippy::too_many_lines, reason = "one arm for each note")]
pub fn text(note: Note, from: &str) -> NoteText {
    match note {
        // Clients
        Note::Client(note @ ClientNote::KnowsCommand) => {
            // No setting of PBFT turns its sessions off.
            let mut text = clients::text(note, from);
            if let Some(refusal) = &mut text.refusal {
                refusal.rule = Rule::fixed("Exactly once", "恰好一次");
                refusal.weight = Weight::Major;
            }
            text
        }
        Note::Client(note) => NoteText::new(clients::text(note, from).label),
        Note::AsksAll => translated!(note, "超时，向所有副本发送请求").told(Step),
        Note::RepliesDiffer(sender) => translated!(note, "收到 {sender} 的响应，与之前的不一致")
            .told(Outcome)
            .refusing(Rule::switch("replies", "1").major(
                localized!("waits for more replies", "继续等待"),
                localized!(
                    "that of {sender} conflicts with another",
                    "发现 {sender} 的响应与别的不一致"
                ),
            )),

        // The normal case
        Note::Prepared { sequence, digest } => {
            translated!(note, "序号 {sequence} 上的 {digest} 已准备")
                .told_as(
                    Step,
                    localized!(
                        "becomes prepared for {digest} at sequence number {sequence}",
                        "序号 {sequence} 上的 {digest} 已准备"
                    ),
                )
                .plural(format!("become prepared for {digest} at sequence number {sequence}"))
                .because(
                    "The pre-prepare and a quorum of prepares fix the order within the view",
                    "预准备消息和法定人数的准备消息确定了本视图内的顺序",
                )
        }
        Note::Executes { sequence, digest } => {
            translated!(note, "执行序号 {sequence} 上的 {digest}")
                .told(Step)
                .plural(format!("execute {digest} at sequence number {sequence}"))
        }
        Note::RejectsForgedRequest => translated!(note, "拒绝没有客户端签名的请求")
            .told(Outcome)
            .refusing(Rule::switch("signed", "off").major(
                localized!("rejects a request", "拒绝一个请求"),
                localized!("its client did not sign it", "它没有客户端的签名"),
            )),
        Note::RejectsConflict { sequence } => {
            translated!(note, "拒绝序号 {sequence} 上的第二个请求").told(Outcome).refusing(
                Rule::switch("once", "off")
                    .major(
                        localized!(
                            "rejects a second request for sequence number {sequence}",
                            "拒绝同一序号的另一个请求"
                        ),
                        localized!("it has one", "已接受序号 {sequence} 的请求"),
                    )
                    .briefly("rejects a second one", "拒绝第二个请求"),
            )
        }

        // View changes
        Note::TimesOut { view } => translated!(note, "超时，请求进入视图 {view}").told(Timeout),
        Note::Joins { view } => translated!(note, "加入转向视图 {view} 的视图变更").told(Step),
        Note::Enters { view } => translated!(note, "进入视图 {view}"),
        Note::RejectsViewChange(sender) => {
            translated!(note, "拒绝 {sender} 发来的无效 ViewChange").told(Outcome).refusing(
                Rule::switch("proof", "off")
                    .major(
                        localized!("rejects {sender}’s ViewChange", "拒绝 {sender} 的 ViewChange"),
                        localized!("it lacks valid signatures", "它缺少有效的签名"),
                    )
                    .briefly("rejects", "拒绝"),
            )
        }
        Note::RejectsNewView { view } => translated!(note, "拒绝视图 {view} 的无效 NewView")
            .told(Outcome)
            .refusing(Rule::switch("verify", "off").major(
                localized!("rejects view {view}", "拒绝进入视图 {view}"),
                localized!(
                    "the ViewChange messages do not justify its NewView",
                    "NewView 与 ViewChange 消息对不上"
                ),
            )),
        Note::CarriesOver { sequence, digest } => NoteText::from(
            Rule::switch("carry", "off")
                .minor(
                    localized!(
                        "must keep {digest} at sequence number {sequence}",
                        "必须把 {digest} 留在序号 {sequence}"
                    ),
                    localized!("a ViewChange shows it prepared", "有 ViewChange 表明它已准备"),
                )
                .briefly("must carry over", "必须沿用"),
        ),
        Note::CarriesNothing => NoteText::from(
            Rule::fixed("View change", "视图变更")
                .minor(
                    localized!("carries no request over", "不沿用任何请求"),
                    localized!(
                        "no ViewChange in its quorum shows a prepared one",
                        "它收集的 ViewChange 里没有已准备的请求"
                    ),
                )
                .briefly("carries nothing over", "不沿用"),
        ),
    }
}
