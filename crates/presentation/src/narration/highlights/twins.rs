//! Tells when a node and its twin say different things.

use splitbrain_sim::protocol::NodeId;

use crate::lanes::At;
use crate::localized;
use crate::narration::highlights::{Highlight, Highlights, Rank};
use crate::narration::words::name;
use crate::player::{Moment, Player};
use crate::roles::MessageClass;

/// How many of the latest messages are searched for that of the other copy.
const MESSAGES_SEARCHED: usize = 12;

impl Highlights {
    pub(super) fn tell_equivocation(&mut self, player: &dyn Player, node: NodeId, at: At) {
        let is_new = |told: &Highlight| self.list.iter().all(|known| known.title != told.title);
        let told = equivocation(player, node, at).filter(is_new);
        self.list.extend(told);
    }
}

fn equivocation(player: &dyn Player, node: NodeId, at: At) -> Option<Highlight> {
    let cluster = Some(player.cluster()).filter(|it| it.originals().len() < it.nodes.len())?;
    let original = |node| cluster.original_of(node).unwrap_or(node);
    let now = Moment { applied: at.event + 1, time: at.time };
    let mut sent = player.latest_messages(now, MESSAGES_SEARCHED);
    sent.retain(|it| {
        original(it.from) == original(node) && player.message_class(it.id) == MessageClass::Data
    });
    let mine = sent.first().filter(|it| it.sent_by == at.event)?;
    let other = sent.iter().find(|it| it.from != node && it.kind == mine.kind)?;
    let (first, second) = (player.message_payload(other.id)?, player.message_payload(mine.id)?);
    let (who, kind) =
        (name(cluster, original(node)), cluster.message_kinds.get(usize::from(mine.kind))?.name);
    let title = localized!(
        "One copy of {who} sends {kind} for {first}, and the other for {second}",
        "{who} 的两个分身发送了不同的 {kind}：{first} 和 {second}"
    );
    (first != second).then(|| Highlight::new(at, Rank::Outcome, title, Default::default()))
}
