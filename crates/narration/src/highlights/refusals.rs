//! Highlights for the steps at which a rule makes a node refuse.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::refusal::{Refusal, Weight};
use splitbrain_presentation::remark::{Remark, RemarkKind};
use splitbrain_presentation::text::words::name;
use splitbrain_sim::protocol::NodeId;

use crate::highlights::{Highlight, Highlights, Rank, Topic};

/// The refusal that a highlight tells, if it tells one.
pub fn refusal_of(highlight: &Highlight) -> Option<&Refusal> {
    match &highlight.topic {
        Topic::Refusal(refusal) => Some(refusal),
        _ => None,
    }
}

impl Highlights {
    /// Adds the highlight of an event's refusal if that is news, and removes from `remarks` what
    /// would only repeat a refusal.
    pub(super) fn add_refusal(
        &mut self,
        player: &dyn Player,
        node: Option<NodeId>,
        at: At,
        remarks: &mut Vec<Remark>,
    ) {
        let refusal = player.words().refusal(at.event);
        let is_news = self.refusals.is_news(player, at.event, refusal.as_ref());
        let (Some(refusal), Some(node)) = (refusal, node) else { return };
        if let Some(replaced) = &refusal.replaces {
            let is_retry = refusal.weight == Weight::Major
                && matches!(replaced.kind, RemarkKind::Step | RemarkKind::Timeout);
            if is_news || is_retry {
                remarks.retain(|remark| remark != replaced);
            }
        }
        if is_news {
            let who = name(player.cluster(), node);
            let title = localized!("{who} {}", "{who} {}", refusal.with_rule(player.cluster()));
            let rank = if refusal.weight == Weight::Major { Rank::Loss } else { Rank::Timeout };
            let highlight = Highlight::new(at, rank, title, LocalizedText::default());
            let (deed, topic) = (refusal.with_reason(), Topic::Refusal(Box::new(refusal)));
            self.list.push(Highlight { node: Some(node), topic, deed, ..highlight });
        }
    }
}
