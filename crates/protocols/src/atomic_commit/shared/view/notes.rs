//! The words for the notes and explanations of every commit protocol. They are
//! [templates](Terms::fill), because a transaction is named only if the run has several.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::refusal::{Refusal, Rule};
use splitbrain_presentation::remark::RemarkKind::{Answer, Loss, Outcome, Step, Timeout};

use crate::atomic_commit::shared;
use crate::atomic_commit::shared::Note;
use crate::atomic_commit::shared::sentence::Terms;
use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::view::{labels, text};

/// The rule of locking in the protocols that cannot turn it off.
pub const LOCKING: Rule = Rule::fixed("Strict two-phase locking", "严格两阶段锁");
/// The rule for a participant in doubt, where no setting turns it off.
pub const NOT_ALONE: Rule = Rule::fixed("No unilateral decisions", "禁止单方面决定");
pub const UNANIMITY: Rule = Rule::switch("all", "some");
const TERMINATION: Rule = Rule::fixed("Termination rule", "终止规则");

/// The rules behind the notes that the protocols share; `None` where a note refuses nothing.
pub struct Rules {
    pub locking: Rule,
    /// For a participant that times out in doubt, and one that restarts in doubt.
    pub doubt: Option<Rule>,
    pub restart: Option<Rule>,
    pub missing_votes: Option<Rule>,
}

#[expect(clippy::too_many_lines, reason = "one arm for each note")]
pub fn text(note: &Note, rules: &Rules, naming: Naming, from: &str) -> NoteText {
    let (id, terms) = (note.transaction(), text::terms(naming));
    let fill = |template: LocalizedText| text::about(id, naming, template);
    let label_in =
        |terms: &Terms, zh: &str| LocalizedText::new(note.in_english(terms), terms.fill(zh, id));
    let label = |zh: &str| NoteText::new(label_in(&terms, zh));
    let plural = |template: &str| terms.fill(template, id);
    let verb = |outcome| text::verb(&outcome).zh;

    // A label may have participants as a set, but a sentence lists them.
    let timeout = |members, awaited: &str| {
        let in_terms = |terms: &Terms| {
            let members = text::members_in_chinese(members, terms);
            label_in(terms, &format!("等待 {members} [对 @ ]的{awaited}超时"))
        };
        let listed = text::terms(Naming::WithoutId).listed;
        NoteText::new(in_terms(&terms))
            .told_as(Timeout, in_terms(&Terms { listed, ..text::terms(naming) }))
    };

    match *note {
        // Coordinators
        Note::Begins(begun) => {
            label(&format!("开始[ @|一个事务]：{}", text::accesses(&begun, Lang::Zh)))
                .told(Step)
                .because(
                    "Each participant is asked to prepare and vote",
                    "每个参与者都要准备并投票",
                )
        }
        Note::Decides(_, outcome) => NoteText::new(decides(id, outcome, naming)),
        Note::Vetoed(_, voters) => NoteText::from(UNANIMITY.major(
            fill(localized!("cannot commit[ @]", "不能提交[ @]")),
            localized!("{} voted no", "{} 投了反对票", labels::members(voters)),
        )),
        Note::VotesMissing(_, voters) => {
            timeout(voters, "投票").refusing(rules.missing_votes.map(|rule| {
                rule.major(
                    fill(localized!("times out and cannot commit[ @]", "超时，不能提交[ @]")),
                    localized!(
                        "it has no vote from {}",
                        "没有收到 {} 的投票",
                        labels::members(voters)
                    ),
                )
                .briefly("times out", "超时")
            }))
        }
        Note::AcksMissing(_, members) => timeout(members, "确认"),
        Note::SendsAgain(_, outcome) => {
            let decision = decision(id, outcome, naming);
            NoteText::reaction(localized!("sends {decision} again", "重发 {decision}"))
        }
        Note::Forgets(_) => label("忘掉[ @|该事务]"),
        Note::Presumes(_, outcome) => {
            let refusal = Rule::fixed("No record means abort", "没有记录即中止").major(
                localized!("presumes abort", "推定中止"),
                fill(localized!(
                    "it has no record of [@|the transaction]",
                    "没有[ @ |该事务]的记录"
                )),
            );
            label(&format!("没有[ @ |该事务]的记录，推定{}", verb(outcome)))
                .told(Outcome)
                .refusing((outcome == shared::Outcome::Abort).then_some(refusal))
        }
        Note::PresumesForgotten(_, outcome) => {
            label(&format!("已忘掉[ @|该事务]，推定{}", verb(outcome))).told(Outcome)
        }
        Note::FoundDecided(_, outcome) => {
            label(&format!("在日志中找到[对 @ |自己]的决定：{}", verb(outcome))).told(Outcome)
        }
        Note::FoundUndecided(_) => label("在日志中发现[ @ |事务]尚未决定").told(Step),

        // A participant's locks and vote
        Note::WaitsFor { holder, .. } => {
            let (id, holder) = (labels::transaction(id), labels::transaction(holder));
            label(&format!("让 @ 等待 {holder} 持有的锁")).told(Step).refusing(rules.locking.minor(
                localized!("makes {id} wait", "让 {id} 等待"),
                localized!("{holder} holds the lock", "锁在 {holder} 手里"),
            ))
        }
        Note::Dies { holder, .. } => {
            let (id, holder) = (labels::transaction(id), labels::transaction(holder));
            label(&format!("对 @ 投反对票：较早的 {holder} 持有锁")).told(Loss).refusing(
                rules.locking.major(
                    localized!("votes no on {id}", "对 {id} 投反对票"),
                    localized!("the older {holder} holds the lock", "锁在较早的 {holder} 手里"),
                ),
            )
        }
        Note::WaitedTooLong(_) => label("[对 @ ]投反对票：等锁超时").told(Loss),
        Note::LacksFunds { account, .. } => {
            label(&format!("[对 @ ]投反对票：{}余额不足", labels::account(account).zh)).told(Loss)
        }
        Note::Reads { account, balance, .. } => {
            let (account, balance) = (labels::account(account), labels::money(balance));
            let reads = localized!("reads {} = {}[ for @]", "[为 @ ]读到{}为 {}", account, balance);
            NoteText::default().told_as(Answer, fill(reads))
        }
        Note::OnlyReads(_) => label("[对 @ ]投只读票"),
        Note::Prepares(_) => label("[准备 @ |完成准备]并加锁")
            .told(Step)
            .plural(plural("prepare[ @] and take their locks"))
            .because(
                "After voting yes, a participant may no longer decide alone",
                "投赞成票之后，参与者不能再单独作出决定",
            ),
        Note::VotesYes(_) => NoteText::default()
            .told_as(Step, fill(localized!("votes yes[ on @]", "[对 @ ]投赞成票")))
            .plural(plural("vote yes[ on @]")),
        Note::HasAborted(_) => {
            NoteText::from(Rule::fixed("Decisions are final", "决定不可撤销").major(
                fill(localized!("votes no[ on @]", "[对 @ ]投反对票")),
                fill(localized!("it has already aborted[ it]", "已经中止了[它|事务]")),
            ))
        }
        Note::AbortsUnvoted(_) => label("尚未投票，因此中止[ @|事务]").told(Loss),

        // A participant's way to the outcome
        Note::InDoubt(_) => label("询问[ @ 的]结果")
            .told_as(
                Timeout,
                fill(localized!(
                    "remains in doubt[ about @]",
                    "[对 @ 仍是结果未知|仍处于结果未知状态]"
                )),
            )
            .plural(plural("remain in doubt[ about @]"))
            .because("It voted yes, so it has to ask for the outcome", "它已投赞成票，只能询问结果")
            .refusing(rules.doubt.map(|rule| {
                let asks = localized!(
                    "asks for the outcome[ of @] and waits",
                    "询问[ @ 的]结果并继续等待"
                );
                inquiry(rule, fill(asks), localized!("it voted yes", "已投赞成票"))
            })),
        Note::FoundPrepared(_) => {
            label("在日志中发现[ @ |事务]已准备").told(Step).refusing(rules.restart.map(|rule| {
                let asks = localized!(
                    "does not roll[ @] back and asks for the outcome",
                    "不回滚[ @]，而是询问结果"
                );
                inquiry(
                    rule,
                    fill(asks),
                    localized!("its log has its yes vote", "从日志得知自己投过赞成票"),
                )
            }))
        }
        Note::DecidesAlone(_, outcome) => label(&format!("单方面决定{}[ @]", verb(outcome)))
            .told(Loss)
            .plural(plural(&format!("unilaterally decide to {outcome}[ @]"))),
        Note::Hears(_, outcome) => {
            let decision = decision(id, outcome, naming);
            NoteText::reaction(localized!(
                "receives {decision} from {from}",
                "收到 {from} 的 {decision}"
            ))
            .plural(format!("receive {decision} from {from}"))
        }
        Note::Ends(_, outcome) => label(&format!("{}[ @|事务]", verb(outcome)))
            .told(Outcome)
            .plural(plural(&format!("{outcome}[ @]"))),
        Note::AcknowledgesAgain(_, outcome) => {
            let (decision, done) = (decision(id, outcome, naming), has_ended(outcome));
            NoteText::reaction(localized!(
                "only acknowledges {decision}, because {}",
                "{}，只是确认 {decision}",
                done
            ))
        }
        Note::IgnoresRepeated(_, outcome) => {
            let (decision, done) = (decision(id, outcome, naming), has_ended(outcome));
            NoteText::reaction(localized!(
                "ignores {decision}, because {}",
                "{}，忽略 {decision}",
                done
            ))
        }
        Note::KnowsNothing(_) => label("在日志中找不到[ @|该事务]"),

        // Three-phase commit
        Note::Precommits(_) => {
            label("预提交[ @|事务]").told(Step).plural(plural("precommit[ @]")).because(
                "Precommit tells every participant that all have voted yes. Nobody commits yet",
                "预提交告诉每个参与者：大家都投了赞成票。此时还没有节点提交",
            )
        }
        Note::Retreats(_) => label("[把 @ ]退回已准备状态"),
        Note::Polls(_) => label("等待[ @ ]超时，启动终止协议")
            .told(Timeout)
            .plural(plural("time out[ on @] and start the termination protocol")),
        Note::TakesOver(_) => label("成为[ @ 的]后备协调者").told(Step),
        Note::Terminates(_, shared::Outcome::Commit) => NoteText::from(TERMINATION.major(
            fill(localized!("must commit[ @]", "只能提交[ @]")),
            localized!(
                "it has precommitted and others may have committed",
                "它已预提交，其他节点可能已经提交"
            ),
        )),
        Note::Terminates(_, shared::Outcome::Abort) => NoteText::from(TERMINATION.major(
            fill(localized!("must abort[ @]", "只能中止[ @]")),
            localized!("it has not precommitted", "它尚未预提交"),
        )),
        Note::Learns(_, outcome) => label(&format!("得知[ @ 的]结果：{}", verb(outcome))),
        Note::NobodyDecided(_, outcome) => {
            label(&format!("发现没有节点[对 @ ]作出过决定，于是决定{}", verb(outcome)))
                .told(Outcome)
        }

        // Paxos Commit
        Note::Leads(_, ballot) => {
            label(&format!("发起[ @ 的]提案 {}", ballot.number(id))).told(Step)
        }
        Note::Proposes(_, values) => {
            let text = label(&format!("[为 @ ]提议：{}", text::votes(&values).zh));
            if values.aborted.is_empty() {
                return text.told(Step);
            }
            text.told_as(
                Loss,
                fill(localized!(
                    "proposes to abort[ @], because no yes vote from {} has reached a majority",
                    "提议中止[ @]，因为 {} 的赞成票没有到达多数派",
                    labels::members(values.aborted)
                )),
            )
        }
        Note::Accepts(_, ballot) => label(&format!("接受[ @ 的]提案 {}", ballot.number(id)))
            .told(Step)
            .plural(plural(&format!("accept ballot {}[ of @]", ballot.number(id))))
            .because(
                "The acceptors store the votes, so that any of them can finish the transaction",
                "接受者保存投票，因此其中任何一个都能完成事务",
            ),
        Note::RejectsBallot(_) => NoteText::from(
            Rule::fixed("Ballot order", "编号顺序")
                .minor(
                    localized!("rejects {from}’s ballot", "拒绝 {from} 的编号"),
                    localized!("it has promised a higher one", "已承诺更高的编号"),
                )
                .briefly("rejects", "拒绝"),
        ),
        Note::RejectsProposal(_) => NoteText::from(
            Rule::switch("promise", "break")
                .major(
                    localized!("rejects {from}’s proposal", "拒绝 {from} 的提案"),
                    localized!("it has promised a higher ballot", "已承诺更高的编号"),
                )
                .briefly("rejects", "拒绝"),
        ),
        Note::GivesUp(_, ballot) => label(&format!("放弃[ @ 的]提案 {}", ballot.number(id))),
        Note::QuorumMissing(_) => label("等待多数派接受[ @ ]超时").told(Timeout),
    }
}

pub(super) fn decides(id: Id, outcome: shared::Outcome, naming: Naming) -> LocalizedText {
    text::about(id, naming, localized!("decides to {}[ @]", "决定{}[ @]", text::verb(&outcome)))
}

/// A participant in doubt can only ask.
fn inquiry(rule: Rule, act: LocalizedText, reason: LocalizedText) -> Refusal {
    rule.major(act, reason).briefly("asks for the outcome", "询问结果").waiting()
}

/// The label of a decision's message: `Commit T1`.
fn decision(id: Id, outcome: shared::Outcome, naming: Naming) -> String {
    let kind = if outcome == shared::Outcome::Commit { "Commit" } else { "Abort" };
    labels::tagged(kind, labels::name(id, naming).as_deref())
}

fn has_ended(outcome: shared::Outcome) -> LocalizedText {
    match outcome {
        shared::Outcome::Commit => localized!("it has already committed", "已经提交过"),
        shared::Outcome::Abort => localized!("it has already aborted", "已经中止过"),
    }
}
