//! Texts of Raft.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::NODES_ONLY_STOP;

use crate::raft::view::rules::param;
use crate::raft::{
    COMPLETENESS, DURABLE, Entries, Finding, HONEST, LOG_MATCHING, Members, Note, ONE_LEADER,
    Position, Refusal, Servers,
};
use crate::register_clients::view::LIMITS_OF_JUDGING;
use crate::replicated_log::view::{self as shared, EXACTLY_ONCE_TEXT, STATE_MACHINES_TEXT, Words};

pub const WORDS: Words = Words {
    protocol: names::RAFT,
    server: shared::SERVER,
    properties: &PROPERTIES,
    caveats: &CAVEATS,
    param,
    state_labels: STATE_LABELS,
};

/// What the servers promise, besides what clients are promised.
pub const PROPERTIES: [PropertyText; 7] = [
    PropertyText {
        property: ONE_LEADER,
        text: StaticText::new(
            "Election Safety — at most one leader per term",
            "选举安全性 — 每个任期最多一个领导者",
        ),
    },
    PropertyText {
        property: LOG_MATCHING,
        text: StaticText::new(
            "Log Matching — same index and term means the same log up to there",
            "日志匹配 — 索引和任期相同，则此前的日志相同",
        ),
    },
    PropertyText {
        property: COMPLETENESS,
        text: StaticText::new(
            "Leader Completeness — a leader has every entry committed earlier",
            "领导者完整性 — 领导者拥有此前提交的所有条目",
        ),
    },
    PropertyText {
        property: DURABLE,
        text: StaticText::new(
            "Durability — committed entries stay on a majority of disks",
            "持久性 — 已提交的条目始终在多数派的磁盘上",
        ),
    },
    PropertyText {
        property: HONEST,
        text: StaticText::new(
            "Commit safety — no commitIndex exceeds what is committed",
            "提交安全性 — commitIndex 不超前",
        ),
    },
    STATE_MACHINES_TEXT,
    EXACTLY_ONCE_TEXT,
];

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("operation", "操作"),
    StaticText::new("asks", "请求发往"),
    StaticText::new("answer", "响应"),
    StaticText::new("to do", "待办"),
    StaticText::new("starts", "启动次数"),
    StaticText::new("role", "角色"),
    StaticText::new("leader", "领导者"),
    StaticText::new("pre-votes", "预投票得票"),
    StaticText::new("votes", "得票"),
    StaticText::new("matchIndex", "匹配索引"),
    StaticText::new("commitIndex", "提交索引"),
    StaticText::new("term", "任期"),
    StaticText::new("voted for", "投票给"),
    StaticText::new("log", "日志"),
    StaticText::new("snapshot", "快照"),
    StaticText::new("members", "成员"),
    StaticText::new("transfer to", "转移给"),
    StaticText::new("follower", "跟随者"),
    StaticText::new("pre-candidate", "预候选人"),
    StaticText::new("candidate", "候选人"),
    StaticText::new("nothing", "空"),
    StaticText::new("corrupt", "已损坏"),
    StaticText::new("read", "读取"),
    StaticText::new("write", "写入"),
    StaticText::new("is written", "已写入"),
    StaticText::new("is null", "为空"),
    StaticText::new("is", "为"),
    StaticText::new("add", "加"),
    StaticText::new("to", "到"),
    StaticText::new("if it is", "条件是当前值为"),
    StaticText::new("is still", "仍为"),
    StaticText::new("entries, then", "个条目，之后是"),
    StaticText::new("and", "和"),
    StaticText::new("more", "个其他条目"),
    StaticText::new("nothing more", "快照之后为空"),
    StaticText::new("timer election", "选举超时"),
    StaticText::new("timer heartbeat", "心跳"),
    StaticText::new("timer retry", "重试"),
];

pub const CAVEATS: [StaticText; 8] = [
    StaticText::new(
        "Leases use clocks that can jump. During model checking, clocks stand still, so a lease never expires.",
        "租约使用的时钟可能跳变。模型检查时时钟静止，租约不会到期。",
    ),
    StaticText::new(
        "A membership change that the leader has not started yet is lost when the leader changes.",
        "领导者更替时，尚未开始的成员变更会丢失。",
    ),
    StaticText::new(
        "Snapshots are sent whole, not in chunks, and client sessions never expire.",
        "快照一次发送，不分块；客户端会话永不过期。",
    ),
    StaticText::new(
        "Raft assumes that disks survive. The leader refills the log of a wiped server, but that server has forgotten its vote and its acknowledgments, so committed entries can be lost. A wiped client gets a new identity.",
        "Raft 假定磁盘不会丢失。服务器的磁盘被清空后，领导者会补齐它的日志，但它已忘记自己的选票和确认，已提交的条目可能丢失。磁盘被清空的客户端会获得新的身份。",
    ),
    StaticText::new(
        "A configuration takes effect when it is appended. In etcd it takes effect when it is applied, which requires different rules.",
        "配置在追加到日志时生效。在 etcd 中，配置在应用时才生效，需要另一套规则。",
    ),
    StaticText::new(
        "Bit rot damages only the command of a log entry, and only while the server is down. Durability still counts that entry as stored. If every replica of it is corrupt, the cluster stays unavailable.",
        "位衰减只损坏日志条目中的命令，而且只发生在服务器宕机期间。持久性检查仍把该条目算作已存储。如果它的所有副本都已损坏，集群将一直不可用。",
    ),
    LIMITS_OF_JUDGING,
    NODES_ONLY_STOP,
];

pub fn note_zh(note: Note) -> String {
    match note {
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
        Note::Client(note) => shared::note_zh(note),
        Note::Compacts(end) => format!("压缩到 {end} 为止的日志"),
        Note::Installs(end) => format!("安装到 {end} 为止的快照"),
        Note::HandsOver(to) => format!("开始向 {to} 转移领导权"),
        Note::TakesNoWrites(to) => format!("正向 {to} 转移领导权，拒绝写入"),
        Note::Changes(members) => {
            let deciding = members_zh(Members { learners: Servers::NONE, ..members });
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
    }
}

fn members_zh(members: Members) -> String {
    members.to_string().replace(" and ", " 和 ")
}

/// As in the run's text, but the commonest entries have their commands or their terms in words.
pub fn finding_en(finding: &Finding) -> String {
    match finding {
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
    }
}

/// For instance `2 (x=1)`.
fn last_of(entries: &Entries) -> String {
    let command = entries.last().map(ToString::to_string).unwrap_or_default();
    format!("{} ({command})", entries.end().index)
}

/// What the servers did wrong. Wrong answers have texts of their own.
pub fn finding_zh(finding: &Finding) -> String {
    match finding {
        Finding::Answer(_) => String::new(),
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
    }
}
