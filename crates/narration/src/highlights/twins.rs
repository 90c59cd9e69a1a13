//! Highlights equivocation: a node and its twin send conflicting messages.

use splitbrain_base::localized;
use splitbrain_presentation::cluster::roles::MessageClass;
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::name;
use splitbrain_sim::protocol::NodeId;

use crate::highlights::{Highlight, Highlights, Rank};

/// How many of the latest messages are searched for that of the other copy.
const MESSAGES_SEARCHED: usize = 12;

impl Highlights {
    pub(super) fn add_equivocation(&mut self, player: &dyn Player, node: NodeId, at: At) {
        let is_new =
            |highlight: &Highlight| self.list.iter().all(|known| known.title != highlight.title);
        let highlight = equivocation(player, node, at).filter(is_new);
        self.list.extend(highlight);
    }
}

fn equivocation(player: &dyn Player, node: NodeId, at: At) -> Option<Highlight> {
    let cluster =
        Some(player.cluster()).filter(|cluster| cluster.originals().len() < cluster.nodes.len())?;
    let original = |node| cluster.original_of(node).unwrap_or(node);
    let now = Moment { applied: at.event + 1, time: at.time };
    let mut sent = player.latest_messages(now, MESSAGES_SEARCHED);
    sent.retain(|message| {
        original(message.from) == original(node)
            && player.message_class(message.id) == MessageClass::Data
    });
    let mine = sent.first().filter(|message| message.sent_by == at.event)?;
    let other = sent.iter().find(|message| message.from != node && message.kind == mine.kind)?;
    let first = player.message_payload(other.id)?;
    let second = player.message_payload(mine.id)?;
    let who = name(cluster, original(node));
    let kind = cluster.message_kinds.get(usize::from(mine.kind))?.name;
    let title = localized!(
        "One copy of {who} sends {kind} for {first}, and the other for {second}",
        "{who} 的两个分身发送了不同的 {kind}：{first} 和 {second}"
    );
    (first != second).then(|| Highlight::new(at, Rank::Outcome, title, Default::default()))
}
