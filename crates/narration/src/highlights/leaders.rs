//! Changes of leader, read from the roles of the nodes.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::cluster::roles::{RoleSpan, RoleStyle, TermKind};
use splitbrain_presentation::events::lanes::{At, Clients};
use splitbrain_presentation::notes::fault_titles::noun;
use splitbrain_presentation::player::{EventCategory, FaultOutcome, Player};
use splitbrain_presentation::remark::{Remark, RemarkKind};
use splitbrain_presentation::text::words::{ms, name, names};
use splitbrain_sim::protocol::NodeId;

use crate::highlights::{Highlight, Highlights, Rank, Topic};

impl Highlights {
    /// Adds a highlight if a node becomes leader in this event.
    pub(super) fn add_takeover(
        &mut self,
        player: &dyn Player,
        at: At,
        cause: EventCategory,
        remarks: &[Remark],
    ) {
        let spans = player.role_spans();
        let (earlier, later) = spans.split_at(spans.partition_point(|span| span.from < at));
        let leads = |span: &&RoleSpan| span.role.style.has_crown();
        let Some(span) = later.first().filter(|span| span.from == at).filter(leads) else { return };

        let had_leader = self.had_leader;
        self.had_leader |= span.role.style == RoleStyle::Leader;

        let before = earlier.iter().rfind(|other| other.node == span.node);
        // A node may lead from its start, and again after a restart.
        let keeps_role = before.filter(leads).is_some_and(|old| {
            old.role.term == span.role.term || old.to == Some(at) && old.role.name != span.role.name
        });
        let covers =
            |remark: &Remark| matches!(remark.kind, RemarkKind::Proposal | RemarkKind::Lock);
        let is_remarked = remarks.iter().any(covers);
        if cause == EventCategory::Start || before.is_none() || keeps_role || is_remarked {
            return;
        }

        let rivals = earlier.iter().filter(leads).filter(|other| {
            other.role.name == span.role.name && other.to.is_none_or(|to| to.event > at.event)
        });
        let rivals: Vec<NodeId> = rivals.map(|other| other.node).collect();
        // Only terms are won by votes. Ballots and views are not.
        let is_term = span.role.term.is_some_and(|term| term.kind == TermKind::Term);
        let is_elected = is_term && before.is_some_and(|it| it.role.style == RoleStyle::Candidate);
        let predecessor =
            if had_leader { earlier.iter().rfind(leads).map(|it| it.node) } else { None };

        // A coordinator that starts another ballot has not been replaced, and its note says so.
        if player.clients().kind() == Clients::Transactors && predecessor == Some(span.node) {
            return;
        }
        let highlight = self.takeover(player, span, predecessor, is_elected, &rivals);
        self.list.push(highlight);
    }

    fn takeover(
        &mut self,
        player: &dyn Player,
        span: &RoleSpan,
        predecessor: Option<NodeId>,
        is_elected: bool,
        rivals: &[NodeId],
    ) -> Highlight {
        let cluster = player.cluster();
        // The roles of a script keep their names when they lead.
        let is_renamed = cluster
            .nodes
            .get(span.node.index())
            .is_some_and(|node| !node.role.en.eq_ignore_ascii_case(span.role.name.en));

        let role = match noun(cluster, span.role) {
            Some(role) if is_renamed => role,
            _ if span.role.style.is_client() => localized!("lock holder", "锁持有者"),
            _ => localized!("leader", "领导者"),
        };
        let who = name(cluster, span.node);
        let term = span
            .role
            .term
            .map(|term| LocalizedText::new(term.label(Lang::En), term.label(Lang::Zh)));

        let lead = match predecessor {
            None => localized!("{who} becomes the {}", "{who} 成为{}", role),
            Some(node) if node == span.node => {
                localized!("{who} is the {} again", "{who} 再次成为{}", role)
            }
            Some(_) => localized!("{who} is the new {}", "{who} 成为新的{}", role),
        };
        let (title, detail, how) = match &term {
            Some(term) if is_elected => (
                localized!("{who} is elected for {}", "{who} 在{} 当选", term),
                LocalizedText::default(),
                localized!("It won {}", "它赢得了{} 的选举", term),
            ),
            Some(term) => {
                let how = localized!("It took over in {}", "它在{} 接任", term);
                (lead.clone(), how.clone(), how)
            }
            None => (lead.clone(), LocalizedText::default(), LocalizedText::default()),
        };

        let mut still = LocalizedText::default();
        if !rivals.is_empty() {
            let verb = if rivals.len() == 1 { "has" } else { "have" };
            let rivals = names(cluster, rivals);
            still = localized!("{} {verb} not stepped down", "{} 尚未退位", rivals);
        }
        let sentences = [lead, how, still];
        let note = Some(sentences.to_vec());

        if !self.suspects.is_empty() {
            let suspects = std::mem::take(&mut self.suspects);
            self.undated.push(Takeover { at: span.from, suspects, sentences });
        }
        let highlight = Highlight::new(span.from, Rank::Leader, title, detail);
        let (node, role) = (Some(span.node), Some(span.role));
        Highlight { node, role, topic: Topic::Takeover, note, ..highlight }
    }
}

/// Simultaneous faults that may have led to a change of leader.
#[derive(Clone, Debug, PartialEq)]
pub struct Suspect {
    pub faults: Vec<FaultOutcome>,
    /// Their description in the past tense.
    pub(super) text: LocalizedText,
}

/// A change of leader whose note names no fault yet.
#[derive(Clone, Debug, PartialEq)]
pub struct Takeover {
    pub at: At,
    /// In the order of the run.
    pub suspects: Vec<Suspect>,
    /// Who leads, how it took over, and who has not stepped down.
    sentences: [LocalizedText; 3],
}

/// Removes and returns the takeovers that were found since the last call.
pub fn undated_takeovers(highlights: &mut Highlights) -> Vec<Takeover> {
    std::mem::take(&mut highlights.undated)
}

/// Adds to the note of a takeover the time since its `cause`, which a rerun has confirmed.
pub fn date_takeover(highlights: &mut Highlights, takeover: &Takeover, cause: &Suspect) {
    let Some(fault) = cause.faults.first() else { return };
    let [lead, how, still] = takeover.sentences.clone();
    let later = ms(takeover.at.time.since(fault.at));
    let since = localized!("{later} ms after {}", "距{}已过 {later} ms", cause.text);
    let how = if how.is_empty() {
        localized!("The change comes {}", "此时{}", since)
    } else {
        localized!("{}, {}", "{}，此时{}", how, since)
    };
    let mut all = highlights.list.iter_mut();
    if let Some(highlight) = all.find(|it| it.at == takeover.at && it.role.is_some()) {
        highlight.note = Some(vec![lead, how, still]);
    }
}

/// The name of the node whose message makes `node` lose its lead in an event.
pub(super) fn deposing_node(player: &dyn Player, node: NodeId, at: At) -> Option<&str> {
    let spans = player.role_spans();
    let before = spans[..spans.partition_point(|span| span.from < at)].iter();
    before
        .rev()
        .find(|it| it.node == node)
        .filter(|it| it.to == Some(at) && it.role.style.has_crown())?;
    let (from, _) = player.message_ends(player.event_messages(at.event).0?)?;
    Some(name(player.cluster(), from))
}
