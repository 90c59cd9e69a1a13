//! Puts the outcome of a run into words.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::events::lanes::{Clients, rounded};
use splitbrain_presentation::player::Player;
use splitbrain_presentation::text::words::{
    name, names, paragraph, property_name, sentence, spaced, violated,
};
use splitbrain_sim::protocol::NodeId;

use crate::outcome::{Obstacle, Outcome};
use crate::requests::request_name;

pub(super) fn in_words(player: &dyn Player, outcome: &Outcome) -> LocalizedText {
    match outcome {
        Outcome::Authored(point) => (*point).into(),
        Outcome::Violated { property, evidence } => {
            paragraph(&[violated(player.cluster(), *property), evidence.clone()])
        }
        _ => sentence(&clause(player, outcome)),
    }
}

/// The outcome without a capital or a full stop, so that it can be part of a sentence.
pub(super) fn clause(player: &dyn Player, outcome: &Outcome) -> LocalizedText {
    let cluster = player.cluster();
    match outcome {
        Outcome::Authored(point) => (*point).into(),
        Outcome::Violated { property, evidence } if evidence.is_empty() => {
            violated(cluster, *property)
        }
        Outcome::Violated { property, evidence } => {
            localized!("{}, so {}", "{}，因此{}", evidence, violated(cluster, *property))
        }
        Outcome::Blocked { nodes, awaited } => blocked(player, nodes, awaited.as_ref()),
        Outcome::Waiting { requests, obstacle } => waiting(player, requests, *obstacle),
        Outcome::Paused(nodes) => {
            let is = if nodes.len() == 1 { "is" } else { "are" };
            localized!(
                "a request is still waiting, because {} {is} paused",
                "有请求仍在等待，因为 {} 已暂停",
                names(cluster, nodes)
            )
        }
        Outcome::Unanswered(nodes) => localized!(
            "a client is still waiting for an answer from {}",
            "有客户端仍在等待 {} 的响应",
            names(cluster, nodes)
        ),
        Outcome::Livelock => localized!(
            "this is a livelock: the goal keeps being reached and lost again",
            "这是活锁：目标反复达成又失去"
        ),
        Outcome::GoalMissed(text) | Outcome::Described(text) => text.clone(),
        Outcome::Unavailable(obstacle) => unavailable(player, *obstacle),
        Outcome::CutShort { at, requests, goal } => {
            let (at, pending) = (rounded(*at), pending(player, requests, goal.as_ref()));
            localized!("the run stops at {at} ms, {}", "运行在 {at} ms 停止，此时{}", pending)
        }
        Outcome::MemoryLimit => {
            localized!("the run stops at its memory limit", "运行因达到内存上限而停止")
        }
        Outcome::LengthLimit(at) => {
            let at = rounded(*at);
            localized!(
                "the run is still active at its length limit, {at} ms",
                "运行在 {at} ms 达到长度上限，此时仍在活动"
            )
        }
        Outcome::Harmless(rule) => localized!(
            "with “{}” changed, this run violates no invariant",
            "修改“{}”之后，这次运行没有违反不变式",
            rule
        ),
        Outcome::Served { leader, is_all_answered } => served(player, *leader, *is_all_answered),
        Outcome::Reached(goal) => {
            localized!("the goal {} is reached", "目标{}已达成", property_name(cluster, *goal))
        }
        Outcome::Settled => localized!("the cluster has settled", "集群已稳定"),
    }
}

fn blocked(
    player: &dyn Player,
    nodes: &[NodeId],
    awaited: Option<&LocalizedText>,
) -> LocalizedText {
    let they_are = if nodes.len() == 1 { "it is" } else { "they are" };
    let cause = match awaited {
        Some(whom) => localized!("cannot reach {}", "联系不上{}", spaced(whom)),
        None => localized!("cannot learn the outcome", "无法得知结果"),
    };
    let who = names(player.cluster(), nodes);
    localized!(
        "{} voted yes and {}, so {they_are} blocked",
        "{} 已投赞成票，却{}，因此陷入阻塞",
        who,
        cause
    )
}

fn waiting(player: &dyn Player, requests: &[Request], obstacle: Option<Obstacle>) -> LocalizedText {
    let is = if requests.len() == 1 { "is" } else { "are" };
    let why = match obstacle {
        None => LocalizedText::default(),
        Some(Obstacle::NoServer) => {
            localized!(", because no server is reachable", "，因为联系不上任何服务器")
        }
        Some(Obstacle::NoQuorum { is_majority, .. }) => {
            localized!(", because no {} is reachable", "，因为联系不上{}", quorum(is_majority))
        }
        Some(Obstacle::NoLeader) => localized!(", because no server leads", "，因为没有领导者"),
        Some(Obstacle::NoLease(node)) => {
            let who = name(player.cluster(), node);
            localized!(", because {who}’s lease has expired", "，因为 {who} 的租约已到期")
        }
        Some(Obstacle::Churn) => localized!(", because no leader lasts", "，因为领导者不断更换"),
    };
    localized!("{} {is} still waiting{}", "{}仍在等待{}", subject(player, requests), why)
}

fn unavailable(player: &dyn Player, obstacle: Obstacle) -> LocalizedText {
    let what = match player.clients().kind() {
        Clients::Nodes => localized!("write", "写入"),
        _ => localized!("new request", "新请求"),
    };
    let why = match obstacle {
        Obstacle::NoQuorum { is_majority, up: Some((running, voters)) } => localized!(
            "with {running} of {voters} up and thus no {}",
            "{voters} 个节点中只有 {running} 个在运行，达不到{}",
            quorum(is_majority)
        ),
        Obstacle::NoQuorum { is_majority, up: None } => {
            localized!("with no {} connected", "相互连通的节点达不到{}", quorum(is_majority))
        }
        Obstacle::NoServer => localized!("without a server", "没有服务器"),
        Obstacle::NoLeader => localized!("without a leader", "没有领导者"),
        Obstacle::NoLease(node) => {
            let who = name(player.cluster(), node);
            localized!("with {who}’s lease expired", "{who} 的租约已到期")
        }
        Obstacle::Churn => {
            return localized!("leaders keep replacing each other", "领导者不断更换");
        }
    };
    if matches!(obstacle, Obstacle::NoQuorum { .. }) && has_lost_last_leader(player) {
        return localized!(
            "{}, there is no leader, and no {} can succeed",
            "{}，没有领导者，任何{}都无法成功",
            why,
            what
        );
    }
    localized!("{}, no {} can succeed", "{}，任何{}都无法成功", why, what)
}

/// Whether some node has led, and none does in the end.
fn has_lost_last_leader(player: &dyn Player) -> bool {
    let spans = player.role_spans();
    let mut terms = spans.iter().filter(|span| span.role.style.has_crown()).peekable();
    terms.peek().is_some() && terms.all(|span| span.to.is_some())
}

/// What has yet to happen in a run that is cut short.
fn pending(
    player: &dyn Player,
    requests: &[Request],
    goal: Option<&LocalizedText>,
) -> LocalizedText {
    let is = if requests.len() == 1 { "is" } else { "are" };
    match (requests, goal) {
        ([_, ..], _) => {
            let subject = spaced(&subject(player, requests));
            localized!("before {} {is} answered", "{}尚未得到响应", subject)
        }
        ([], Some(goal)) => localized!("while {}", "{}", spaced(goal)),
        ([], None) => localized!("before it settles", "尚未稳定"),
    }
}

fn served(
    player: &dyn Player,
    leader: Option<(NodeId, StaticText)>,
    is_all_answered: bool,
) -> LocalizedText {
    let requests = match is_all_answered {
        true => localized!("every request is answered", "所有请求都已得到响应"),
        false => localized!("no request is waiting", "没有请求在等待"),
    };
    let Some((node, role)) = leader else { return requests };
    let who = name(player.cluster(), node);
    let role = LocalizedText::new(role.en.to_ascii_lowercase(), role.zh);
    localized!("{who} is the {}, and {}", "{who} 是{}，{}", role, requests)
}

fn quorum(is_majority: bool) -> LocalizedText {
    if is_majority { localized!("majority", "多数派") } else { localized!("quorum", " Quorum") }
}

/// One request by its name, and several by their number.
fn subject(player: &dyn Player, requests: &[Request]) -> LocalizedText {
    match requests {
        [request] => request_name(player, request),
        _ => localized!("{} requests", "{} 个请求", LocalizedText::same(requests.len())),
    }
}
