//! Twins, lies and bit rot in sentences.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;

use crate::events::lanes::At;
use crate::player::{Moment, Player};
use crate::text::words::{name, names};

/// The two titles of a Byzantine fault: as injected by the reader ("You …"), and as part of the
/// scenario. `None` for other faults.
pub(super) fn titles(player: &dyn Player, fault: &Fault, at: At) -> Option<[LocalizedText; 2]> {
    Some(match fault {
        Fault::Twin { node, side } => twin_titles(player, *node, side, at),
        Fault::Lie { message, .. } => lie_titles(player, *message, at),
        Fault::Rot { node, .. } => {
            let who = name(player.cluster(), *node);
            [
                localized!("You corrupt data on {who}’s disk", "你损坏了 {who} 磁盘上的数据"),
                localized!("Bit rot corrupts data on {who}’s disk", "{who} 磁盘上的数据静默损坏"),
            ]
        }
        _ => return None,
    })
}

fn twin_titles(player: &dyn Player, node: NodeId, side: &[NodeId], at: At) -> [LocalizedText; 2] {
    let cluster = player.cluster();
    let who = name(cluster, node);
    let side = match side {
        [] => localized!("nobody", " 0 个节点"),
        _ => localized!("{}", " {} ", names(cluster, side)),
    };
    let before = player.byzantine(Moment { applied: at.event, time: at.time });
    if before.twin(node).is_some() {
        let moved = localized!("{who}′ now talks to {}", "{who}′ 现在与{}通信", side);
        return [moved.clone(), moved];
    }
    [
        localized!(
            "You give {who} a twin, {who}′, which talks to {}",
            "你为 {who} 创建了孪生节点 {who}′，它与{}通信",
            side
        ),
        localized!(
            "{who} becomes Byzantine: its twin {who}′ talks to {}",
            "{who} 成为拜占庭节点：它的孪生节点 {who}′ 与{}通信",
            side
        ),
    ]
}

fn lie_titles(player: &dyn Player, message: MessageName, at: At) -> [LocalizedText; 2] {
    let lie = player.event_messages(at.event).0.and_then(|id| player.message(id));
    let (to, lie) = lie.map_or((message.to, String::new()), |lie| (lie.name.to, lie.label));
    let from = name(player.cluster(), message.from);
    let to = name(player.cluster(), to);
    [
        localized!("You make {from} lie to {to}: “{lie}”", "你让 {from} 对 {to} 说谎：“{lie}”"),
        localized!("{from} lies to {to}: “{lie}”", "{from} 对 {to} 说谎：“{lie}”"),
    ]
}
