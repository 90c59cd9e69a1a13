//! Highlights for the first message of each kind, which begins a phase of the protocol.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::cluster::roles::MessageClass;
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::{name, names};
use splitbrain_sim::protocol::NodeId;

use crate::highlights::{Highlight, Highlights, Rank};

/// The number of events in which a protocol has gone through its phases once.
const OPENING_EVENTS: u32 = 200;

impl Highlights {
    /// Tells of a kind of message that the event is the first to send, unless it has other news.
    pub(super) fn add_first_message(&mut self, player: &dyn Player, node: NodeId, at: At) {
        // The author of a script says in its notes what is worth telling.
        if at.event >= OPENING_EVENTS || !player.cluster().is_built_in {
            return;
        }
        let cluster = player.cluster();
        let sent = player.event_messages(at.event).1;
        let mut sent: Vec<_> = sent.filter_map(|id| player.message(id)).collect();
        let Some((id, index)) = sent.first().map(|first| (first.id, first.kind)) else { return };
        let Some(kind) = cluster.message_kinds.get(usize::from(index)) else { return };
        let leads = matches!(
            player.message_class(id),
            MessageClass::Request | MessageClass::Data | MessageClass::Vote
        );
        if !leads || kind.is_background || !self.add_step(&index) || !self.at(at.event).is_empty() {
            return;
        }
        // A ring has no phases: its picture shows which keys move.
        if player.ring().picture(None, Moment { applied: at.event, time: at.time }).is_some() {
            return;
        }
        sent.retain(|message| message.kind == index);
        let to: Vec<NodeId> = sent.iter().map(|message| message.name.to).collect();
        let (who, what) = (name(cluster, node), kind.name);
        let to = names(cluster, &to);
        let title = localized!("{who} sends {what} to {}", "{who} 向 {} 发送 {what}", to);
        let highlight = Highlight::new(at, Rank::Step, title, LocalizedText::default());
        self.list.push(Highlight { node: Some(node), is_first: true, is_arrow: true, ..highlight });
    }
}
