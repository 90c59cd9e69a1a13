//! Texts of Raft.

use splitbrain_base::lang::LocalizedText;

pub use crate::facts::raft::{PROPERTIES, STATE_LABELS};
use crate::raft::{Entries, Finding, Members, Note, Position, Refusal, Servers};
use crate::register_clients::view as clients;
use crate::replicated_log::view::{self as shared};
use crate::view::phrases::Phrases;

pub(crate) fn note(note: Note) -> LocalizedText {
    let en = match note {
        Note::Lacks(Position { index, term }) => format!("has no entry {index} from term {term}"),
        _ => note.to_string(),
    };
    let zh = match note {
        Note::MissesLeader(leader) => format!("未收到 {leader} 的心跳"),
        Note::AsksFirst { term } => format!("为任期 {term} 发起预投票"),
        Note::RunsFor { term } => format!("成为任期 {term} 的候选人"),
        Note::VotesFor { candidate, term } => format!("在任期 {term} 投票给 {candidate}"),
        Note::RefusesVote(Refusal::TermHasBegun(term)) => format!("拒绝投票：已在任期 {term}"),
        Note::RefusesVote(Refusal::HasVoted(other)) => format!("拒绝投票：已经投给 {other}"),
        Note::RefusesVote(Refusal::OlderLog) => String::from("拒绝投票：候选人的日志更旧"),
        Note::HearsLeader(leader) => format!("仍认 {leader} 为领导者"),
        Note::Leads { term } => format!("成为任期 {term} 的领导者"),
        Note::StepsDown { term } => format!("发现任期 {term}，退位"),
        Note::LosesMajority => String::from("未收到多数派的响应，退位"),
        Note::Lacks(Position { index, term }) => {
            format!("没有任期 {term} 的条目 {index}")
        }
        Note::RefusesTerm { term } => format!("拒绝过期的任期 {term}"),
        Note::Removes(entry) => format!("丢弃条目 {entry}"),
        Note::Commits { index } => format!("提交到索引 {index}"),
        Note::Client(note) => shared::note(note).zh,
        Note::Compacts(end) => format!("压缩到 {end} 为止的日志"),
        Note::Installs(end) => format!("安装到 {end} 为止的快照"),
        Note::HandsOver(to) => format!("开始向 {to} 转移领导权"),
        Note::TakesNoWrites(to) => format!("正向 {to} 转移领导权，拒绝写入"),
        Note::Changes(members) => {
            let deciding = Members { learners: Servers::NONE, ..members };
            let deciding = deciding.phrased(Phrases::chinese(STATE_LABELS));
            match members.learners.is_empty() {
                true => format!("追加配置 {deciding}"),
                false => format!("追加配置 {deciding}，学习者为 {}", members.learners),
            }
        }
        Note::Teaches(server) => format!("先让 {server} 追上日志，再给它投票权"),
        Note::Leaves => String::from("已被移除，退位"),
        Note::IsNoMember => String::from("按自己的日志没有投票权"),
        Note::OnlyLearns => String::from("是学习者，不发起选举"),
        Note::HasLease => String::from("凭租约在本地读取"),
        Note::HasRestarted => String::from("刚刚重启，暂不投票"),
        Note::KeepsLeading => String::from("放弃转移领导权"),
        Note::FindsCorrupt(entry) => format!("发现条目 {entry} 已损坏"),
        Note::TruncatesCorrupt(entry) => format!("从损坏的条目 {entry} 起截断日志"),
        Note::Halts(entry) => format!("条目 {entry} 已损坏，停机"),
        Note::Repairs { entry, from } => format!("用 {from} 的副本修复条目 {entry}"),
        Note::DiscardsCorrupt(entry) => format!("断定损坏的条目 {entry} 未提交，将其丢弃"),
        Note::IsRecovering => String::from("日志修复之前不处理请求"),
        Note::RecoveryTimesOut => String::from("无法修复日志，退位"),
    };
    LocalizedText::new(en, zh)
}

/// For instance `2 (x=1)`.
fn last_of(entries: &Entries) -> String {
    let command = entries.last().map(ToString::to_string).unwrap_or_default();
    format!("{} ({command})", entries.end().index)
}

/// The English is as in the run's text, but the commonest entries have their commands or their
/// terms in words.
pub(crate) fn finding(finding: &Finding) -> LocalizedText {
    let en = match finding {
        Finding::Committed(entries) => format!("entry {} is committed", last_of(entries)),
        Finding::NotCommitted { server, entry: Position { index, term } } => {
            format!("{server} treats entry {index} from term {term} as committed, but it is not")
        }
        Finding::Incomplete { leader, term, entry: Position { index, .. } } => {
            format!(
                "{leader} is leader for term {term} but lacks the committed entry at index {index}"
            )
        }
        Finding::Lost { entry: Position { index, .. }, copies, needed } => {
            format!("committed entry {index} is on {copies} of the {needed} disks required")
        }
        _ => finding.to_string(),
    };
    let zh = match finding {
        Finding::Answer(broken) => return clients::finding(*broken),
        Finding::Committed(entries) => {
            format!("条目 {} 已提交", last_of(entries))
        }
        Finding::TwoLeaders { term, first, second } => {
            format!("{first} 和 {second} 都是任期 {term} 的领导者")
        }
        Finding::Unmatched { a, b, index } => {
            format!("{a} 和 {b} 在索引 {index} 处任期相同，日志却不一致")
        }
        Finding::Incomplete { leader, term, entry } => {
            format!("{leader} 是任期 {term} 的领导者，却缺少索引 {} 处已提交的条目", entry.index)
        }
        Finding::Lost { entry, copies, needed } => {
            format!("已提交的条目 {} 只在 {copies} 个磁盘上，而需要 {needed} 个", entry.index)
        }
        Finding::NotCommitted { server, entry } => {
            format!("{server} 把未提交的条目 {entry} 当作已提交")
        }
        Finding::Apart { server, index } => {
            format!("{server} 的状态机出现分歧：到索引 {index} 为止应用的命令不同")
        }
        Finding::Twice { server, entry } => {
            format!("{server} 在条目 {entry} 重复执行了一个命令")
        }
    };
    LocalizedText::new(en, zh)
}
