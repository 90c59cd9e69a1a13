//! The words for the notes and explanations of Raft.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::refusal::{Refusal, Rule, Weight};
use splitbrain_presentation::remark::RemarkKind::{Campaign, Loss, Outcome, Proposal, Step};

use crate::quorum::majority;
use crate::raft;
use crate::raft::view::text::STATE_LABELS;
use crate::raft::{Members, Message, Note, Position, Raft, Refusal as Denial, Servers};
use crate::replicated_log::view::notes as clients;
use crate::replicated_log::{ClientNote, ReplicatedLog};
use crate::view::phrases::Phrases;
use crate::view::translated;

const STICKINESS: Rule = Rule::switch("sticky", "off");

#[expect(clippy::too_many_lines, reason = "one arm for each note")]
pub fn text(raft: &Raft, note: Note, context: &NoteContext<Raft>) -> NoteText {
    let from = context.from;
    let steps_down = || localized!("steps down", "退位");
    let truncates = |index: u32| {
        localized!("truncates its log from entry {index}", "从条目 {index} 起截断日志")
    };

    match note {
        // Elections
        Note::MissesLeader(leader) => translated!(note, "未收到 {leader} 的心跳"),
        Note::AsksFirst { term } => translated!(note, "为任期 {term} 发起预投票").told(Campaign),
        Note::RunsFor { term } => translated!(note, "成为任期 {term} 的候选人").told(Campaign),
        Note::VotesFor { candidate, term } => translated!(note, "在任期 {term} 投票给 {candidate}"),
        Note::RefusesVote(Denial::TermHasBegun(term)) => {
            translated!(note, "拒绝投票：已在任期 {term}").refusing(denial(
                context,
                Rule::fixed("Terms only increase", "任期只增不减"),
                localized!("it is already in term {term}", "已进入任期 {term}"),
            ))
        }
        // The other values of `vote` only make a server forget its vote.
        Note::RefusesVote(Denial::HasVoted(other)) => {
            translated!(note, "拒绝投票：已经投给 {other}").refusing(denial(
                context,
                Rule::fixed("One vote per term", "每个任期只投一票"),
                if context.node == Some(raft.node_of(other)) {
                    localized!("it has voted for itself", "已把票投给自己")
                } else {
                    localized!("it has voted for {other}", "已把票投给 {other}")
                },
            ))
        }
        Note::RefusesVote(Denial::OlderLog) => {
            let why = localized!("{from}’s log is behind", "{from} 的日志落后");
            let mut refusal = denial(context, Rule::switch("newer", "off"), why);
            refusal.weight = Weight::Major;
            translated!(note, "拒绝投票：候选人的日志更旧").refusing(refusal)
        }
        Note::HearsLeader(leader) => {
            translated!(note, "仍认 {leader} 为领导者").refusing(stickiness(
                context,
                localized!("it believes that {leader} leads", "认为 {leader} 仍是领导者"),
            ))
        }
        Note::HasRestarted => translated!(note, "刚刚重启，暂不投票").refusing(stickiness(
            context,
            localized!("a lease may still be valid", "领导者的租约可能仍然有效"),
        )),
        Note::Leads { term } => translated!(note, "成为任期 {term} 的领导者"),
        Note::AppendsNoop => NoteText::default().told_as(
            Proposal,
            localized!(
                "appends a no-op, whose commit also commits the entries that it has inherited",
                "追加一个空操作，它提交时，继承来的条目也随之提交"
            ),
        ),
        Note::StepsDown { term } => {
            translated!(note, "发现任期 {term}，退位").told_as(Loss, steps_down()).because(
                &format!("It has seen a higher term, {term}"),
                &format!("它发现了更高的任期 {term}"),
            )
        }
        Note::LosesMajority => translated!(note, "未收到多数派的响应，退位")
            .told_as(Loss, steps_down())
            .because(
                "No majority has responded within an election timeout",
                "它在一个选举超时内没有收到多数派的响应",
            )
            .refusing(Rule::switch("quorum", "off").major(
                steps_down(),
                localized!(
                    "no majority has responded within an election timeout",
                    "在一个选举超时内没有收到多数派的响应"
                ),
            )),

        // Replication
        Note::RefusesTerm { term } => {
            let is_from_leader = matches!(
                context.received,
                Some(Message::AppendEntries(_) | Message::InstallSnapshot { .. })
            );
            let refusal = Rule::switch("acks", "any")
                .major(
                    localized!("rejects {from} as leader", "不再承认 {from} 是领导者"),
                    localized!("term {term} is over", "任期 {term} 已经结束"),
                )
                .briefly("rejects old leader", "不认旧领导者");
            translated!(note, "拒绝过期的任期 {term}").refusing(is_from_leader.then_some(refusal))
        }
        // No setting lets a follower leave a gap in its log.
        Note::Lacks(entry @ Position { index, term }) => {
            let refusal = mismatch(Rule::fixed("Consistency check", "一致性检查"), entry, from);
            NoteText::new(localized!(
                "has no entry {index} from term {term}",
                "没有任期 {term} 的条目 {index}"
            ))
            .refusing(raft.checks_match.then_some(refusal))
        }
        Note::Conflicts(entry) => mismatch(Rule::switch("match", "off"), entry, from).into(),
        Note::Removes(entry) => translated!(note, "丢弃条目 {entry}")
            .told_as(Loss, truncates(entry.index))
            .because("Those entries conflict with the leader’s", "这些条目与领导者的冲突"),
        Note::KeepsLater { index } => NoteText::reaction(localized!(
            "keeps its entries after {index}, because the older message has no conflict with its log",
            "保留 {index} 之后的条目，因为这条较早的消息与它的日志没有冲突"
        )),
        Note::Commits { index } => translated!(note, "提交到索引 {index}"),
        Note::HoldsCommit(Position { index, term }) => NoteText::from(
            Rule::switch("commit", "counted")
                .major(
                    localized!("does not commit entry {index}", "不提交条目 {index}"),
                    localized!(
                        "it is from term {term}, although a majority has it",
                        "它虽已复制到多数派，却来自旧任期 {term}"
                    ),
                )
                .briefly("does not commit", "不提交"),
        ),
        Note::Compacts(end) => translated!(note, "压缩到 {end} 为止的日志"),
        Note::Installs(end @ Position { index, .. }) => translated!(
            note,
            "安装到 {end} 为止的快照"
        )
        .told_as(
            Outcome,
            localized!("installs a snapshot up to entry {index}", "安装到条目 {index} 为止的快照"),
        ),

        // Clients
        Note::Client(note @ ClientNote::KnowsCommand) => clients::text(note, from)
            .told_as(Step, localized!("recognizes a duplicate request", "识别出重复的请求"))
            .because("A command is applied only once", "一条命令只执行一次"),
        Note::Client(note) => clients::text(note, from),
        Note::HasLease => translated!(note, "凭租约在本地读取").told_as(
            Step,
            localized!(
                "answers the read alone, because its clock shows that its lease is valid",
                "按自己的时钟租约仍然有效，于是直接响应读取"
            ),
        ),
        Note::LeaseHasExpired => NoteText::reaction(localized!(
            "finds that its lease has expired, so it may not answer the read alone",
            "发现租约已到期，不能直接响应读取"
        )),
        Note::HoldsRead => NoteText::from(
            Rule::switch("reads", "local")
                .routine(
                    localized!("holds {from}’s read", "暂不响应 {from} 的读取"),
                    localized!(
                        "a majority must first confirm that it still leads",
                        "要先等多数派确认自己仍是领导者"
                    ),
                )
                .briefly("holds the read", "暂不响应"),
        ),

        // Leadership transfers
        Note::HandsOver(to) => translated!(note, "开始向 {to} 转移领导权").told_as(
            Outcome,
            localized!("starts to transfer leadership to {to}", "开始把领导权转移给 {to}"),
        ),
        Note::TakesNoWrites(to) => {
            translated!(note, "正向 {to} 转移领导权，拒绝写入").told(Step).refusing(
                Rule::fixed("Leadership transfer", "领导权转移")
                    .minor(
                        localized!("turns down {from}’s write", "不受理 {from} 的写入"),
                        localized!("it is handing over to {to}", "正在把领导权交给 {to}"),
                    )
                    .briefly("turns it down", "不受理"),
            )
        }
        Note::KeepsLeading => translated!(note, "放弃转移领导权")
            .told_as(Outcome, localized!("abandons the leadership transfer", "放弃转移领导权"))
            .because("It has not heard from a successor in time", "它没有及时收到继任者的消息"),

        // Membership changes
        Note::Changes(members) => {
            let deciding = Members { learners: Servers::NONE, ..members };
            let deciding = deciding.phrased(Phrases::chinese(STATE_LABELS));
            if members.learners.is_empty() {
                translated!(note, "追加配置 {deciding}")
            } else {
                translated!(note, "追加配置 {deciding}，学习者为 {}", members.learners)
            }
        }
        Note::MajorityGrows { voters } => {
            let needed = majority(voters);
            NoteText::reaction(localized!(
                "appends the new configuration, in which a majority grows to {needed} of {voters} voters",
                "追加新配置，多数派随之增加到 {voters} 个投票者中的 {needed} 个"
            ))
        }
        Note::Teaches(server) => {
            translated!(note, "先让 {server} 追上日志，再给它投票权").told(Step)
        }
        Note::Leaves => translated!(note, "已被移除，退位")
            .told_as(Loss, steps_down())
            .because("It is no longer a member", "它已不是集群成员"),
        Note::IsNoMember => translated!(note, "按自己的日志没有投票权"),
        Note::OnlyLearns => translated!(note, "是学习者，不发起选举"),

        // Corrupt entries
        Note::FindsCorrupt(entry @ Position { index, .. }) => {
            translated!(note, "发现条目 {entry} 已损坏")
                .told_as(
                    Outcome,
                    localized!("finds that entry {index} is corrupt", "发现条目 {index} 已损坏"),
                )
                .because("It keeps the entry’s term and index", "它保留该条目的任期和索引")
        }
        Note::TruncatesCorrupt(entry) => translated!(note, "从损坏的条目 {entry} 起截断日志")
            .told_as(Loss, truncates(entry.index))
            .because("That entry fails its checksum", "该条目未通过校验"),
        Note::Halts(entry @ Position { index, .. }) => translated!(
            note,
            "条目 {entry} 已损坏，停机"
        )
        .told_as(Loss, localized!("halts at corrupt entry {index}", "因条目 {index} 损坏而停机")),
        Note::Repairs { entry: entry @ Position { index, .. }, from } => {
            translated!(note, "用 {from} 的副本修复条目 {entry}").told_as(
                Outcome,
                localized!("repairs entry {index} from {from}", "用 {from} 的副本修复条目 {index}"),
            )
        }
        Note::DiscardsCorrupt(entry @ Position { index, .. }) => {
            translated!(note, "断定损坏的条目 {entry} 未提交，将其丢弃")
                .told_as(
                    Loss,
                    localized!("discards corrupt entry {index}", "丢弃损坏的条目 {index}"),
                )
                .because("It concludes that the entry is uncommitted", "它断定该条目尚未提交")
        }
        Note::IsRecovering => translated!(note, "日志修复之前不处理请求").refusing(
            Rule::switch("rot", "truncate").major(
                localized!("ignores a request", "不受理请求"),
                localized!("its log is not repaired yet", "日志尚未修复"),
            ),
        ),
        Note::RecoveryTimesOut => {
            translated!(note, "无法修复日志，退位").told_as(Loss, steps_down()).because(
                "It can neither repair nor safely discard a corrupt entry",
                "它既无法修复损坏的条目，也不能安全地丢弃它",
            )
        }
    }
}

/// What the message of an event asks for, if it is a `RequestVote`.
fn requested_vote(context: &NoteContext<Raft>) -> Option<LocalizedText> {
    match context.received? {
        Message::RequestVote { campaign: raft::Campaign::PreVote, .. } => {
            Some(localized!("pre-vote", "预投票"))
        }
        Message::RequestVote { .. } => Some(localized!("vote", "投票")),
        _ => None,
    }
}

fn denial(context: &NoteContext<Raft>, rule: Rule, why: LocalizedText) -> Refusal {
    let (from, vote) = (context.from, requested_vote(context).unwrap_or_default());
    rule.minor(localized!("denies {from} its {}", "拒绝给 {from} {}", vote), why)
        .briefly("denies its vote", "拒绝投票")
}

/// A server ignores a candidate for the reason `why`, or else a forced timeout of its own.
fn stickiness(context: &NoteContext<Raft>, why: LocalizedText) -> Refusal {
    let from = context.from;
    match requested_vote(context) {
        Some(vote) => STICKINESS
            .minor(
                localized!("ignores {from}’s request for a {}", "不理会 {from} 的{}请求", vote),
                why,
            )
            .briefly("ignores", "不理会"),
        None => STICKINESS.minor(
            localized!("starts no election", "不发起选举"),
            localized!("a leader’s lease may still be valid", "领导者的租约可能仍然有效"),
        ),
    }
}

fn mismatch(rule: Rule, Position { index, term }: Position, from: &str) -> Refusal {
    rule.minor(
        localized!(
            "rejects {from}’s AppendEntries and asks for earlier entries",
            "拒绝 {from} 的 AppendEntries，要求补发"
        ),
        localized!("it lacks entry {index} of term {term}", "缺少任期 {term} 的条目 {index}"),
    )
    .briefly("lacks entries", "缺少条目")
}
