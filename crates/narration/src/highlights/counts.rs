//! Highlights for the counts that are news, and for reactions. They take a replay of every event,
//! so a story that is only watched does without them.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::remark::RemarkKind;
use splitbrain_presentation::text::words::name;

use crate::counts::{Absence, Standing, Tally};
use crate::highlights::{Highlight, Highlights, Rank, Topic};
use crate::reactions::Reaction;

/// The number of events that one call of [`scan_counts`] looks at.
const SCANNED_AT_ONCE: u32 = 200;
/// Counts are told in this many events of a run, and in clusters of up to this many nodes.
const EVENTS_MAX: u32 = 50_000;
const NODES_MAX: usize = 32;

/// Adds the counts and the reactions of some more of the events that have highlights. Returns
/// whether any are left.
pub fn scan_counts(highlights: &mut Highlights, player: &dyn Player) -> bool {
    // A script has no counts.
    if player.script().is_some() || player.cluster().nodes.len() > NODES_MAX {
        return false;
    }
    let end = highlights.scanned.min(EVENTS_MAX);
    for event in highlights.counts.scanned..end.min(highlights.counts.scanned + SCANNED_AT_ONCE) {
        if player.outline(event).is_some_and(|it| it.is_fault) {
            highlights.counts_since_fault = highlights.counts.ended.len();
        }
        for reaction in highlights.reaction_scan.scan(player, event) {
            highlights.reactions.push(of_reaction(player, reaction));
        }
        let first = highlights.counts.ended.len();
        highlights.counts.scan(player);
        for index in first..highlights.counts.ended.len() {
            let highlight = highlights.of_tally(player, index);
            highlights.told_counts.extend(highlight);
        }
    }
    highlights.counts.scanned < end
}

fn of_reaction(player: &dyn Player, reaction: Reaction) -> Highlight {
    let Reaction { at, node, remark, has_caught_up } = reaction;
    let rank = if remark.kind == RemarkKind::Step { Rank::Step } else { Rank::Outcome };
    let topic = if has_caught_up { Topic::CaughtUp } else { Topic::Reaction(remark.kind) };
    if remark.is_sentence {
        return Highlight { topic, ..Highlight::new(at, rank, remark.text, remark.why) };
    }

    let who = name(player.cluster(), node);
    let title = localized!("{who} {}", "{who} {}", remark.text);
    let highlight = Highlight::new(at, rank, title, remark.why);
    Highlight { node: Some(node), deed: remark.text, topic, ..highlight }
}

/// The counts that have ended, followed by those that are still open.
pub fn tallies(highlights: &Highlights, player: &dyn Player) -> Vec<Tally> {
    let mut all = highlights.counts.ended.clone();
    if highlights.counts.scanned == player.event_count() {
        all.extend(highlights.counts.waiting(player));
    }
    all
}

impl Highlights {
    /// The highlight of the tally with this index, if it has one.
    fn of_tally(&self, player: &dyn Player, index: usize) -> Option<Highlight> {
        let tally = &self.counts.ended[index];
        let event = tally.at.event;
        let is_new = !self.counts.ended[self.counts_since_fault..index]
            .iter()
            .any(|earlier| is_repeated_by(earlier, tally));
        let is_faulted_or_mixed = tally.is_faulted() || tally.has_differing_reports();
        let rank = match tally.standing {
            Standing::Waiting => return None,
            Standing::Crashed => Rank::Loss,
            Standing::GivenUp if self.is_overtaken(player, tally) => return None,
            Standing::GivenUp if is_new && !tally.missing.is_empty() => Rank::Loss,
            Standing::GivenUp => return None,
            Standing::Met if is_new && is_faulted_or_mixed => Rank::Outcome,
            // These counts are the reason for the step that is told.
            Standing::Met if self.at(event).iter().any(|it| it.role.is_some()) => Rank::Step,
            Standing::Met => {
                player.words().remarks(event).iter().find(|it| it.kind == RemarkKind::Proposal)?;
                Rank::Step
            }
        };
        let sentences = tally.sentences(player.cluster());
        let title = sentences.first()?.clone();
        let highlight = Highlight::new(tally.at, rank, title, LocalizedText::default());
        Some(Highlight { is_count: true, note: Some(sentences), ..highlight })
    }

    /// Whether a message lets a node answer its client while the replies that it counts are still
    /// on their way, as when a proposer hears what is chosen. The count is then no obstacle.
    fn is_overtaken(&self, player: &dyn Player, tally: &Tally) -> bool {
        let event = tally.at.event;
        player.event_messages(event).0.is_some()
            && self.at(event).iter().any(|it| it.rank == Rank::Answer)
            && tally.missing.iter().all(|(_, why)| matches!(why, Absence::Late { .. }))
    }
}

/// Whether a tally would say nothing new after an `earlier` one.
fn is_repeated_by(earlier: &Tally, tally: &Tally) -> bool {
    let has_same_reports = earlier.count.counted == tally.count.counted;
    let faults =
        |it: &Tally| Vec::from_iter(it.missing.iter().filter(|(_, why)| why.is_fault()).cloned());
    earlier.standing == tally.standing
        && faults(earlier) == faults(tally)
        && (has_same_reports || !tally.has_differing_reports())
}
