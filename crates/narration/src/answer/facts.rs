//! What can follow a step: the highlights, counts and answers of a run, each in words.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::events::lanes::{At, Clients};
use splitbrain_presentation::player::{EventCategory, Player};
use splitbrain_presentation::refusal::Weight;
use splitbrain_presentation::remark::RemarkKind;
use splitbrain_presentation::text::words::{name, names, violated};
use splitbrain_presentation::topics::ring_report::Subject;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;

use crate::answer::deciding::follows_answer;
use crate::answer::fate::{self, RequestFate, fate};
use crate::answer::steps::is_workload;
use crate::answer::takeovers::{add_inherited_writes, add_stale_leader};
use crate::counts::{Absence, Standing, Tally};
use crate::highlights::clients::completion;
use crate::highlights::counts::tallies;
use crate::highlights::{Highlight, Highlights, Rank, Topic};
use crate::noticed::{evidence, noticed_violation, violated_invariants};
use crate::requests::client_requests;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Violation,
    /// The answer to a request, or that a crash leaves it without one.
    Answer,
    /// What a transaction reads.
    Read,
    /// A deadlock or a livelock: nodes block or preempt each other, so that none gets anywhere.
    Impasse,
    Outcome,
    Leader,
    Loss,
    /// A rule makes a node reject or change something.
    Refusal,
    /// A rule makes a node wait.
    Wait,
    /// What a node does about a fault, such as sending a message again.
    Reaction,
    /// Any other step that is no part of every request, such as a timeout.
    Other,
    /// A node lacks replies.
    OpenCount,
    /// A node has its replies, although they differ, or a message among them is lost or delayed.
    MetCount,
    /// A node has its replies without the nodes that are down or cut off.
    UsualCount,
    /// A step of every request or election, such as a promise.
    Routine,
}

impl Kind {
    pub fn is_count(self) -> bool {
        matches!(self, Kind::OpenCount | Kind::MetCount | Kind::UsualCount)
    }
}

/// Something that has happened, in sentences without full stops.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Fact {
    pub at: At,
    pub kind: Kind,
    pub text: LocalizedText,
    /// The nodes that act. A finding of the observer has none.
    pub nodes: Vec<NodeId>,
    /// What they do, in the words that follow one name; empty if `text` has another form.
    pub deed: LocalizedText,
    /// The sentences that are told with it.
    pub details: Vec<LocalizedText>,
    /// The sentences that explain it, which are folded.
    pub asides: Vec<LocalizedText>,
    /// The subject of the hash ring's report that it tells, if it tells one.
    pub report: Option<Subject>,
}

impl Fact {
    pub fn plain(at: At, kind: Kind, text: LocalizedText) -> Fact {
        let (nodes, details, asides) = (Vec::new(), Vec::new(), Vec::new());
        Fact {
            at,
            kind,
            text,
            nodes,
            deed: LocalizedText::default(),
            details,
            asides,
            report: None,
        }
    }

    /// The fact that `nodes` do `deed`, the last of them at `at`.
    pub fn of_nodes(
        player: &dyn Player,
        at: At,
        kind: Kind,
        mut nodes: Vec<NodeId>,
        deed: LocalizedText,
    ) -> Fact {
        let cluster = player.cluster();
        let first = nodes.first().map_or("", |node| name(cluster, *node));
        let others = nodes.get(1..).unwrap_or_default().to_vec();
        sort_by_number(&mut nodes, |node| node.0.into());
        let all = names(cluster, &nodes);

        let text = if others.is_empty() {
            localized!("{first} {}", "{first} {}", deed)
        } else {
            let does = if others.len() == 1 { "does" } else { "do" };
            let en = match plural_of(player, at.event, &deed) {
                Some(plural) => format!("{} {plural}", all.en),
                None => {
                    format!("{first} {}, and so {does} {}", deed.en, names(cluster, &others).en)
                }
            };
            LocalizedText::new(en, format!("{} 都{}", all.zh, deed.zh))
        };
        Fact { nodes, deed, ..Fact::plain(at, kind, text) }
    }

    /// Takes in the `next` fact if other nodes do the same in it. Returns whether it did.
    pub fn absorb(&mut self, player: &dyn Player, next: &Fact) -> bool {
        // Named together, two holders of a lock would seem to hold it at once.
        let is_alike = self.kind == next.kind
            && self.kind != Kind::Leader
            && !self.deed.is_empty()
            && (&self.deed, &self.details) == (&next.deed, &next.details);
        if !is_alike || next.nodes.iter().any(|node| self.nodes.contains(node)) {
            return false;
        }

        let nodes = [self.nodes.clone(), next.nodes.clone()].concat();
        let both = Fact::of_nodes(player, next.at, self.kind, nodes, next.deed.clone());
        self.at = both.at;
        self.text = both.text;
        self.nodes = both.nodes;
        true
    }
}

/// The facts of a run, in order.
pub(super) fn facts(player: &dyn Player, highlights: &Highlights) -> Vec<Fact> {
    let requests = client_requests(player);
    let mut answered = Vec::from_iter(requests.iter().filter_map(|it| Some(it.answered()?.event)));
    answered.sort_unstable();

    // Within an event, a count that is met comes first, because it is the reason for what the node
    // does. One that stays open comes last.
    let counts = tallies(highlights, player);
    let counts = counts.iter().filter_map(|tally| of_count(player, tally, &requests));
    let (open_counts, mut facts): (Vec<Fact>, Vec<Fact>) =
        counts.partition(|fact| fact.kind == Kind::OpenCount);

    // The message that a node receives is a reason too, if a reaction tells of that.
    let (receipts, others): (Vec<&Highlight>, Vec<&Highlight>) =
        highlights.reactions().iter().partition(|it| {
            let event = player.outline(it.at.event);
            matches!(it.topic, Topic::Reaction(RemarkKind::Outcome | RemarkKind::Timeout))
                && event.is_some_and(|it| it.kind == EventCategory::Deliver)
        });
    for highlight in receipts.into_iter().chain(highlights.all()).chain(others) {
        let is_in_ledger = highlight.topic == Topic::Remark(RemarkKind::Answer)
            && answered.binary_search(&highlight.at.event).is_ok();
        if !is_in_ledger && let Some(fact) = of_highlight(player, highlight) {
            facts.extend(in_order(player, fact, highlight, highlights.reactions()));
        }
    }

    if !is_workload(player) {
        facts.extend(requests.iter().filter_map(|request| end_of(player, request)));
    }
    facts.extend(violations(player));
    facts.extend(open_counts);

    sort_by_number(&mut facts, |fact| fact.at.event.into());
    add_inherited_writes(player, &mut facts);
    add_stale_leader(player, &mut facts);
    facts
}

fn of_highlight(player: &dyn Player, highlight: &Highlight) -> Option<Fact> {
    let (mut at, kind) = (highlight.at, kind_of(player, highlight)?);
    // Of several nodes that lose something, the first may recover before the last loses it.
    if kind == Kind::Loss {
        let event = highlight.first_event();
        at = At { event, time: player.outline(event)?.time };
    }

    let mut fact = if highlight.deed.is_empty() {
        Fact { nodes: highlight.actors(), ..Fact::plain(at, kind, highlight.title.clone()) }
    } else {
        Fact::of_nodes(player, at, kind, highlight.actors(), highlight.deed.clone())
    };

    fact.report = highlight.report;

    // The explanation of a step states a rule, which is no news of this run.
    if !highlight.detail.is_empty() {
        match highlight.topic {
            Topic::Remark(RemarkKind::Campaign) => {}
            Topic::Remark(RemarkKind::Loss | RemarkKind::Outcome | RemarkKind::Proposal) => {
                fact.details.push(highlight.detail.clone());
            }
            _ => fact.asides.push(highlight.detail.clone()),
        }
    }
    Some(fact)
}

/// Splits the fact of several nodes if the first of them reacts to something before the last acts,
/// because that reaction may rest on its own deed.
fn in_order(
    player: &dyn Player,
    fact: Fact,
    highlight: &Highlight,
    reactions: &[Highlight],
) -> Vec<Fact> {
    let since = highlight.first_event();
    let later = &reactions[reactions.partition_point(|it| it.at.event <= since)..];
    let mut between = later.iter().take_while(|it| it.at < fact.at);
    if fact.nodes.len() < 2 || !between.any(|it| it.node == highlight.node) {
        return vec![fact];
    }

    let mut first = highlight.actors();
    let others = first.split_off(1);
    let time = player.outline(since).map_or(fact.at.time, |event| event.time);
    vec![
        Fact::of_nodes(player, At { event: since, time }, fact.kind, first, fact.deed.clone()),
        Fact::of_nodes(player, fact.at, fact.kind, others, fact.deed),
    ]
}

fn kind_of(player: &dyn Player, highlight: &Highlight) -> Option<Kind> {
    let event = highlight.at.event;
    Some(match &highlight.topic {
        // Only a twin's equivocation is neither a step, a violation nor an arrow.
        Topic::Other if highlight.rank == Rank::Outcome => Kind::Outcome,
        Topic::Fault { .. } | Topic::MessageFault(_) | Topic::LateArrival | Topic::Other => {
            return None;
        }
        Topic::Takeover | Topic::Remark(RemarkKind::Lock) => Kind::Leader,
        Topic::Refusal(refusal) if refusal.is_wait => Kind::Wait,
        Topic::Refusal(refusal) if refusal.weight == Weight::Major => Kind::Refusal,
        Topic::Refusal(refusal) if refusal.weight == Weight::Routine => Kind::Routine,
        Topic::Reaction(RemarkKind::Step) => Kind::Routine,
        Topic::Reaction(RemarkKind::Answer) => Kind::Read,
        Topic::Reaction(RemarkKind::Loss) => Kind::Impasse,
        Topic::Reaction(_) => Kind::Reaction,
        Topic::Remark(RemarkKind::Answer) => Kind::Answer,
        Topic::Remark(RemarkKind::Loss) => Kind::Loss,
        Topic::Remark(RemarkKind::Outcome) | Topic::CaughtUp => Kind::Outcome,
        Topic::Remark(RemarkKind::Campaign) => Kind::Routine,
        Topic::Remark(RemarkKind::Step) if begins_transaction(player, event) => return None,
        // A protocol has a plural for the steps of its phases, which many nodes take together.
        Topic::Remark(RemarkKind::Step) if plural_of(player, event, &highlight.deed).is_some() => {
            Kind::Routine
        }
        Topic::Refusal(_) | Topic::Remark(_) => Kind::Other,
    })
}

/// Whether an event is a request whose step has the words of its remark.
fn begins_transaction(player: &dyn Player, event: u32) -> bool {
    player.clients().kind() == Clients::Transactors
        && player.script().is_none()
        && player.outline(event).is_some_and(|it| it.kind == EventCategory::Request)
}

/// The fact of a tally, if it decides anything.
fn of_count(player: &dyn Player, tally: &Tally, requests: &[&Request]) -> Option<Fact> {
    if tally.count.counted.is_empty() || follows_answer(tally, requests) {
        return None;
    }

    let is_of_message = |(_, why): &(NodeId, Absence)| {
        matches!(why, Absence::Lost { is_cut: false, .. } | Absence::Delayed { .. })
    };
    let (kind, at) = match tally.standing {
        Standing::Met if tally.has_differing_reports() => (Kind::MetCount, tally.at),
        Standing::Met if tally.missing.iter().any(is_of_message) => (Kind::MetCount, tally.at),
        Standing::Met if tally.is_faulted() => (Kind::UsualCount, tally.at),
        Standing::Met => return None,
        // It belongs to the row before the crash.
        Standing::Crashed => {
            let event = tally.at.event.checked_sub(1)?;
            (Kind::OpenCount, At { event, time: player.outline(event)?.time })
        }
        Standing::Waiting | Standing::GivenUp => (Kind::OpenCount, tally.settled),
    };

    let cluster = player.cluster();
    let mut fact = Fact::of_nodes(player, at, kind, vec![tally.node], tally.deed(cluster));
    if tally.has_differing_reports() {
        fact.details = tally.reports(cluster);
    }
    if kind == Kind::OpenCount {
        fact.asides = tally.absences(cluster);
    }
    Some(fact)
}

/// The answer to a request, or that a crash has left it without one. `None` while it is open.
fn end_of(player: &dyn Player, request: &Request) -> Option<Fact> {
    let (at, is_answered) = request.end?;
    if !is_answered {
        return Some(Fact::plain(at, Kind::Answer, dropped(player, request, at)));
    }
    let without_words = || Fact::plain(at, Kind::Answer, fate::is_answered(player, request));
    Some(answer_to(player, request).unwrap_or_else(without_words))
}

/// The answer to a request, if it has one for which its protocol has words.
pub(super) fn answer_to(player: &dyn Player, request: &Request) -> Option<Fact> {
    let at = request.answered()?;
    if let Some(access) = request.access
        && player.clients().kind() == Clients::Nodes
    {
        return Some(Fact::plain(at, Kind::Answer, completion(player, request.node, access)));
    }

    // One event may answer several requests, in their order.
    let earlier = client_requests(player).into_iter().take_while(|it| it.asked != request.asked);
    let position = earlier.filter(|it| it.end == request.end).count();
    let remarks = player.words().remarks(at.event).into_iter();
    let remark = remarks.filter(|it| it.kind == RemarkKind::Answer).nth(position)?;

    if remark.is_sentence {
        return Some(Fact::plain(at, Kind::Answer, remark.text));
    }
    Some(Fact::of_nodes(player, at, Kind::Answer, vec![request.node], remark.text))
}

/// The fate of a request whose node was down, or has crashed at `at`.
fn dropped(player: &dyn Player, request: &Request, at: At) -> LocalizedText {
    if request.was_node_down() {
        let who = name(player.cluster(), request.node);
        return localized!(
            "Nothing comes of it, because {who} is down",
            "{who} 此时已崩溃，请求没有生效"
        );
    }
    match fate(player, request) {
        RequestFate::InEffect(committed) if committed < at => fate::unanswered(player, request),
        _ => fate::gets_no_answer(player, request),
    }
}

/// The first violation of each invariant. The lead has the evidence of the one that it tells.
fn violations(player: &dyn Player) -> Vec<Fact> {
    let leading = noticed_violation(player, Lang::En).map(|violation| violation.property);
    let mut facts = Vec::new();
    for violation in violated_invariants(player, Lang::En) {
        let at = At { event: violation.event, time: violation.at };
        let text = violated(player.cluster(), violation.property);
        let mut fact = Fact::plain(at, Kind::Violation, text);
        if leading != Some(violation.property) {
            fact.details.push(evidence(player, &violation));
        }
        facts.push(fact);
    }
    facts
}

/// The English of a remark on an event for several nodes: `commit` for `commits`.
fn plural_of(player: &dyn Player, event: u32, deed: &LocalizedText) -> Option<String> {
    let mut remarks =
        player.words().remarks(event).into_iter().chain(player.words().explanations(event));
    remarks.find(|remark| remark.text == *deed)?.plural
}
