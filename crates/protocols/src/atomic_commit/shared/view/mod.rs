//! The common part of the views of all commit protocols: their nodes, and a bank's locks and
//! writes.

pub mod client_history;
pub(crate) mod events;
pub(crate) mod labels;
pub(crate) mod notes;
pub(crate) mod outcomes;
pub(crate) mod remarks;
pub mod requests;
pub(crate) mod roles;
pub(crate) mod shown;
pub(crate) mod state;
pub mod text;

use splitbrain_base::lang::StaticText;
use splitbrain_base::localized;
use splitbrain_base::prose::joined;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::player::{ClusterNode, Hue, LocalizedText};
use splitbrain_presentation::topics::costs::{Attribution, Block, Lock, Written};
use splitbrain_presentation::verdict::checks::SoFar;
use splitbrain_sim::protocol::{Goal, NodeId, Property};
use splitbrain_sim::world_view::{WorldView, is_running};

use crate::atomic_commit::shared::bank::{Bank, Phase};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::observer::{CONSERVATION, ISOLATION};
use crate::atomic_commit::shared::transaction::{Id, Operation};
use crate::atomic_commit::shared::view::text as words;
use crate::atomic_commit::shared::{
    ATOMICITY, Answer, Blocked, CommitProtocol, DURABILITY, Note, Roles,
};
use crate::view::phrases::Phrases;
use crate::view::unchecked;

/// The commit protocols, whose notes and cards tell of different phases.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Variant {
    TwoPhase { forces_decision: bool },
    ThreePhase,
    PaxosCommit,
}

pub(crate) fn cast_node(roles: Roles, id: NodeId) -> ClusterNode {
    let (role, hue) = if roles.is_coordinator(id) {
        (words::COORDINATOR, Hue::Green)
    } else {
        (words::PARTICIPANT, Hue::Blue)
    };
    ClusterNode::new(id, roles.who(id).to_string(), role, hue)
}

/// Each coordinator with each participant, and the participants among each other.
pub(crate) fn all_pairs(roles: Roles) -> Vec<(NodeId, NodeId)> {
    let mut pairs = Vec::new();
    for (one, other) in roles.participant_ids().flat_map(|p| (0..p.0).map(move |o| (NodeId(o), p)))
    {
        pairs.push((one, other));
    }
    pairs.sort();
    pairs
}

/// The transaction that a message, a response or the note of its end belongs to.
pub(crate) fn work<P: CommitProtocol<Response = Answer>>(
    of: Attribution<P>,
    id_of: fn(&P::Message) -> Id,
) -> Option<String> {
    match of {
        Attribution::Message(message) => Some(id_of(message).to_string()),
        Attribution::Response(answer) => Some(answer.id.to_string()),
        Attribution::Note(Note::Ends(id, _)) => Some(id.to_string()),
        Attribution::Note(_) => None,
    }
}

/// The count of starts is in no transaction's cost.
pub fn written(before: &Log, after: &Log, naming: Naming) -> Option<Written> {
    let record = after.records.get(before.records.len())?;
    let (kind, id) = (record.kind.name(), record.transaction.id);
    let (chinese, name) =
        (Phrases::chinese(words::STATE_LABELS).word(kind), labels::name(id, naming));
    let [en, zh] = [kind, &chinese].map(|kind| labels::tagged(kind, name.as_deref()));
    Some(Written { name: LocalizedText { en, zh }, work: Some(id.to_string()) })
}

pub(crate) fn response_text(Answer { id, outcome }: &Answer, naming: Naming) -> String {
    match labels::name(*id, naming) {
        Some(id) => format!("{id} {outcome}"),
        None => outcome.to_string(),
    }
}

/// Of a participant that is down, what it will find locked in its log.
pub fn locks<P: CommitProtocol>(
    config: &P,
    me: NodeId,
    state: Option<&P::State>,
    disk: &Log,
) -> Vec<Lock> {
    let roles = config.roles();
    if roles.is_coordinator(me) || !config.terms().strict {
        return Vec::new();
    }
    let at = roles.index(me);
    let on_disk = state.is_none().then(|| Bank::replay(roles.accounts, at, disk));
    let Some(bank) = state.and_then(P::bank).or(on_disk.as_ref()) else { return Vec::new() };
    let mut locks = Vec::new();
    for part in bank.in_doubt() {
        for operation in part.transaction.operations_at(at) {
            let clashes = |wanted: &Operation| {
                wanted.account == operation.account && (wanted.writes() || operation.writes())
            };
            let waits = bank.waiting().into_iter();
            let waits =
                waits.filter(|transaction| transaction.operations_at(at).iter().any(clashes));
            locks.push(Lock {
                key: labels::account(operation.account).en,
                holder: part.transaction.id.to_string(),
                waiters: waits.map(|transaction| labels::exported(transaction.id)).collect(),
            });
        }
    }
    locks
}

/// One sentence on whether every transaction ends.
pub fn goal_text(roles: Roles, goal: Goal, blocked: impl Fn() -> Vec<Blocked>) -> LocalizedText {
    let plain = |en: &str, zh: &str| LocalizedText { en: en.to_string(), zh: zh.to_string() };
    match goal {
        Goal::Idle => plain("no transaction has started yet", "尚无事务开始"),
        Goal::Reached => plain("no transaction is open", "没有未结束的事务"),
        Goal::Possible => {
            plain("a transaction is waiting for a message or a timeout", "有事务正在等待消息或超时")
        }
        Goal::Impossible => blocked_text(roles, &blocked()),
    }
}

/// [`goal_text`], or how transactions have ended once no running participant is blocked.
pub(crate) fn progress_text<P: CommitProtocol>(
    config: &P,
    world: &dyn WorldView<P>,
    goal: Goal,
    blocked: &[Blocked],
    naming: Naming,
) -> LocalizedText {
    let is_over = matches!(goal, Goal::Reached | Goal::Impossible)
        && !blocked.iter().any(|one| is_running(world, one.node));
    let outcomes = if is_over { outcomes::outcomes(config, world, naming) } else { None };
    outcomes.unwrap_or_else(|| goal_text(config.roles(), goal, || blocked.to_vec()))
}

/// Who is blocked; how, the list of the blocked says.
pub(crate) fn blocked_text(roles: Roles, list: &[Blocked]) -> LocalizedText {
    let names = |is_down: bool| {
        let mut names: Vec<String> = Vec::new();
        for one in list.iter().filter(|one| one.is_down == is_down) {
            let name = roles.who(one.node).to_string();
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    };
    let (running, down) = (names(false), names(true));
    let mut parts = Vec::new();
    if !running.is_empty() {
        let is = if running.len() == 1 { "is" } else { "are" };
        parts.push(localized!("{} {is} blocked", "{} 处于阻塞状态", listed(&running)));
    }
    if !down.is_empty() {
        parts.push(localized!("{} crashed while prepared", "{} 在已准备状态下崩溃", listed(&down)));
    }
    if parts.is_empty() {
        return localized!("no participant is blocked", "没有参与者处于阻塞状态");
    }
    joined(parts, StaticText::new("; ", "；"))
}

/// Names as in a sentence: `R1, R2 and R3`.
fn listed(names: &[String]) -> LocalizedText {
    let en = match names {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    };
    LocalizedText::new(en, names.join("、"))
}

/// `waits_for` says of one of them who or what could help it.
pub fn blocks(list: Vec<Blocked>, waits_for: impl Fn(&Blocked) -> LocalizedText) -> Vec<Block> {
    let block = |one: Blocked| Block {
        node: one.node,
        work: one.id.to_string(),
        work_name: labels::transaction(one.id),
        state: in_doubt_word(one.phase),
        waits_for: waits_for(&one),
        keys: one.keys,
        is_down: one.is_down,
    };
    list.into_iter().map(block).collect()
}

fn in_doubt_word(phase: Phase) -> &'static str {
    if phase == Phase::Precommitted { "precommitted" } else { "prepared" }
}

pub(crate) fn why_unchecked(property: Property, so_far: &SoFar) -> Option<StaticText> {
    let why = match property {
        ATOMICITY => StaticText::new("no two nodes have decided yet", "尚无两个节点作出决定"),
        DURABILITY => {
            StaticText::new("no node has been down after a decision yet", "作出决定后尚无节点宕机")
        }
        CONSERVATION => StaticText::new(
            "no transaction has finished with none left open yet",
            "尚未出现事务全部结束的时刻",
        ),
        ISOLATION => StaticText::new(
            "no transaction has met an uncommitted write yet",
            "尚无事务遇到未提交的写入",
        ),
        _ => StaticText::new("no transaction has finished yet", "尚无事务结束"),
    };
    unchecked::without_evidence(property, so_far, why)
}
