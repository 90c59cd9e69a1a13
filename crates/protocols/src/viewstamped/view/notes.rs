//! The words for the notes and explanations of Viewstamped Replication.

use splitbrain_base::localized;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::Rule;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome, Step, Timeout};

use crate::replicated_log::view::notes as clients;
use crate::view::translated;
use crate::viewstamped::{ClientNote, Note};

pub fn text(note: Note, from: &str) -> NoteText {
    match note {
        // Normal operation
        Note::Client(client @ ClientNote::IsNoLeader) => {
            translated!(note, "不是主节点").refusing(clients::text(client, from).refusal)
        }
        Note::Client(note) => clients::text(note, from),
        Note::Commits { op } => translated!(note, "提交到操作 {op}"),
        Note::Lacks { op } => translated!(note, "缺少操作 {op}").refusing(
            Rule::fixed("No gaps in the log", "日志不留空洞").minor(
                localized!("accepts nothing new", "暂不接受新的操作"),
                localized!("it lacks operation {op}", "缺少操作 {op}"),
            ),
        ),

        // View changes
        Note::MissesPrimary(primary) => translated!(note, "等待 {primary} 超时").told(Timeout),
        Note::ChangesTo { view } => translated!(note, "发起视图变更，转向视图 {view}").told(Step),
        Note::OffersLog { view } => translated!(note, "把日志发给视图 {view} 的主节点"),
        Note::Begins { view, log_of } => {
            translated!(note, "采用 {log_of} 的日志，作为主节点启动视图 {view}")
        }
        Note::Follows(primary) => translated!(note, "成为 {primary} 的备份"),
        Note::HearsOf { view } => translated!(note, "得知视图 {view} 已经启动"),
        Note::CutsFrom { op } => translated!(note, "从操作 {op} 起截断日志").told(Loss),
        Note::IgnoresOldPrimary { view } => NoteText::from(
            Rule::fixed("Views only increase", "视图只增不减")
                .major(
                    localized!("ignores {from} as primary", "不再承认 {from} 是主节点"),
                    localized!("it has left view {view}", "已离开视图 {view}"),
                )
                .briefly("ignores old primary", "不认旧主节点"),
        ),

        // Recovery
        Note::LostMemory => translated!(note, "状态已丢失，开始恢复")
            .told_as(Loss, localized!("starts recovery", "开始恢复"))
            .because(
                "It has lost its state, so it stays out of the protocol until it has recovered",
                "它丢失了状态，恢复完成之前不参与协议",
            ),
        Note::IgnoresWhileRecovering => NoteText::from(Rule::switch("recovery", "off").minor(
            localized!("ignores {from}", "不理会 {from} 的消息"),
            localized!("it has not recovered its state yet", "尚未恢复状态"),
        )),
        Note::Recovers { view } => translated!(note, "在视图 {view} 完成恢复").told(Outcome),
        Note::IgnoresOldIncarnation(sender) => {
            translated!(note, "忽略这条消息，因为 {sender} 此后重启过").refusing(
                Rule::switch("vectors", "off")
                    .major(
                        localized!("ignores a message from {sender}", "忽略 {sender} 的消息"),
                        localized!("{sender} has restarted since", "那是它重启之前发出的"),
                    )
                    .briefly("ignores", "忽略"),
            )
        }
    }
}
