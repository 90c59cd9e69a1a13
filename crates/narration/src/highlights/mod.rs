//! The notable events of a run, described in sentences and ranked. Scanning is incremental, so a
//! run that keeps growing stays cheap.

pub(crate) mod clients;
pub mod counts;
mod fault_effects;
pub mod faults;
pub mod latest_input;
pub mod leaders;
mod messages;
pub mod refusals;
mod selection;
mod twins;

use std::hash::Hash;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::cluster::roles::NodeRole;
use splitbrain_presentation::comparison::identity::fingerprint;
use splitbrain_presentation::events::lanes::At;
pub(super) use splitbrain_presentation::notes::fault_titles::{
    faults_sentence, is_cut, share_highlight,
};
use splitbrain_presentation::notes::traffic::{FLIGHTS_MAX, Traffic};
use splitbrain_presentation::player::{EventCategory, Moment, Player};
use splitbrain_presentation::refusal::Refusal;
use splitbrain_presentation::remark::{Remark, RemarkKind};
use splitbrain_presentation::script::allowance::Allowance;
use splitbrain_presentation::text::words::{name, names, paragraph, sentence_case};
use splitbrain_presentation::topics::ring_report::{Report, Subject};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::{NodeId, PropertyKind};
use splitbrain_sim::time::Time;

use crate::counts::CountLog;
pub(super) use crate::highlights::clients::request_sentence;
pub(super) use crate::highlights::faults::{fault_sentence, is_repair};
pub use crate::highlights::selection::NOTE_MS_MIN;
use crate::news::RefusalFilter;
use crate::noticed::evidence;
use crate::reactions::ReactionScan;
use crate::repetition::without_counters;

/// The number of events that one call of [`Highlights::scan`] looks at.
const SCANNED_AT_ONCE: u32 = 2_000;
/// How many of the latest highlights are searched for a repetition.
const REMEMBERED: usize = 40;
/// The most kinds of steps whose first occurrence is told. A script can make up any number.
const STEP_KINDS_MAX: usize = 40;

/// What a highlight is about, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    Violation,
    /// The reader injected a fault or repaired one.
    Edit,
    /// A new leader, primary or lock holder.
    Leader,
    /// A fault of the scenario leaves no quorum.
    QuorumLost,
    /// Any other fault or repair of the scenario, or an operator's request.
    Fault,
    Loss,
    Outcome,
    Answer,
    Timeout,
    Request,
    Step,
}

/// What kind of event a highlight tells, with what an answer needs to know of it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Topic {
    /// A fault or a repair of nodes or links. Its `sentence` never addresses the reader.
    Fault {
        sentence: LocalizedText,
        targets: Vec<NodeId>,
    },
    /// A fault of messages, or one without an effect, with such a sentence.
    MessageFault(LocalizedText),
    /// The delivery of a message that a fault has delayed.
    LateArrival,
    Remark(RemarkKind),
    Refusal(Box<Refusal>),
    /// What a handler or the observer has explained, or that a lost message is sent again.
    Reaction(RemarkKind),
    /// A server has every committed entry again.
    CaughtUp,
    Takeover,
    Other,
}

/// A notable event, with a title and a line of detail. Neither ends in a full stop.
#[derive(Clone, Debug, PartialEq)]
pub struct Highlight {
    pub at: At,
    pub rank: Rank,
    pub title: LocalizedText,
    /// An explanation of the title; may be empty.
    pub detail: LocalizedText,
    /// The node that acts, if one does.
    pub node: Option<NodeId>,
    /// The role that the node has just taken.
    pub role: Option<NodeRole>,
    /// Whether this is a repair, a request or a completed operation, rather than a failure.
    pub is_benign: bool,
    /// Whether the event leaves no quorum. Its note says so even if an earlier note did.
    loses_quorum: bool,
    pub(crate) topic: Topic,
    /// The subject of the hash ring's report that it tells, if it tells one.
    pub(crate) report: Option<Subject>,
    /// The sentences of its note, if they are others than title and detail.
    note: Option<Vec<LocalizedText>>,
    /// What the node does, without its name; empty unless it tells a node's remark or refusal.
    pub(crate) deed: LocalizedText,
    /// The part of a fault's `detail` that is not true of every such fault; may be empty.
    pub(crate) effect: LocalizedText,
    /// The other nodes that do the same right afterwards, and are merged into this highlight.
    others: Vec<NodeId>,
    /// The first of the merged events.
    since: At,
    /// Whether this is the first step of its kind.
    is_first: bool,
    /// Whether it tells a count, which follows what else its event tells.
    is_count: bool,
    /// Whether it only repeats an arrow.
    is_arrow: bool,
}

impl Highlight {
    fn new(at: At, rank: Rank, title: LocalizedText, detail: LocalizedText) -> Highlight {
        let capital = |text: LocalizedText| LocalizedText::new(sentence_case(&text.en), text.zh);
        Highlight {
            at,
            rank,
            title: capital(title),
            detail: capital(detail),
            node: None,
            role: None,
            is_benign: false,
            loses_quorum: false,
            topic: Topic::Other,
            report: None,
            note: None,
            deed: LocalizedText::default(),
            effect: LocalizedText::default(),
            others: Vec::new(),
            since: at,
            is_first: false,
            is_count: false,
            is_arrow: false,
        }
    }

    fn of_report(at: At, Report { subject, remark, .. }: Report) -> Highlight {
        let rank = match subject {
            Subject::Declaration => Rank::Timeout,
            Subject::Service => Rank::Loss,
            Subject::Move | Subject::Recovery => Rank::Outcome,
        };
        let (topic, report) = (Topic::Remark(remark.kind), Some(subject));
        Highlight { topic, report, ..Highlight::new(at, rank, remark.text, remark.why) }
    }

    /// The position of the playhead right after the event.
    pub fn moment(&self) -> Moment {
        Moment { applied: self.at.event + 1, time: self.at.time }
    }

    /// The whole highlight in sentences.
    pub fn text(&self) -> LocalizedText {
        paragraph(&self.sentences())
    }

    /// The sentences of its note, without full stops.
    fn sentences(&self) -> Vec<LocalizedText> {
        let plain = || vec![self.title.clone(), self.detail.clone()];
        let mut sentences = self.note.clone().unwrap_or_else(plain);
        sentences.retain(|sentence| !sentence.is_empty());
        sentences
    }

    /// The node that acts, and those that do the same right afterwards.
    pub(crate) fn actors(&self) -> Vec<NodeId> {
        self.node.iter().chain(&self.others).copied().collect()
    }

    /// The first of the events that it tells.
    pub(crate) fn first_event(&self) -> u32 {
        self.since.event
    }

    /// The fingerprint of its deed, which is the same for a retry with another term or ballot.
    pub(crate) fn gist(&self) -> u64 {
        fingerprint(&without_counters(&self.deed.en))
    }

    fn is_refusal(&self) -> bool {
        matches!(self.topic, Topic::Refusal(_))
    }
}

/// The highlights of the scanned part of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlights {
    /// In the order of the run.
    list: Vec<Highlight>,
    scanned: u32,
    /// The faults of the author's scenario. All others are the reader's.
    authored: Option<Vec<TimedFault>>,
    /// Whether the run is a side of a comparison, whose faults may be meant for another side.
    pub(crate) is_compared: bool,
    /// Whether any node has been leader so far.
    had_leader: bool,
    /// The faults that may explain the next change of leader.
    suspects: Vec<leaders::Suspect>,
    /// The changes of leader whose suspects no rerun has tested yet.
    undated: Vec<leaders::Takeover>,
    refusals: RefusalFilter,
    /// The fingerprints of the kinds of steps taken so far.
    steps: Vec<u64>,
    /// The flight of a typical message, once it has been needed.
    flight_us: Option<u64>,
    counts: CountLog,
    /// The index of the first count that has ended since the latest fault.
    counts_since_fault: usize,
    /// The highlights of counts, in the order of the run. Only notes tell them.
    told_counts: Vec<Highlight>,
    reaction_scan: ReactionScan,
    reactions: Vec<Highlight>,
}

impl Highlights {
    /// Creates an empty list. Faults that are not in `authored` are attributed to the reader; with
    /// `None`, no fault is.
    pub fn new(authored: Option<Vec<TimedFault>>) -> Highlights {
        Highlights { authored, ..Highlights::default() }
    }

    /// Scans the simulated part of a run. For a costly script it stops after one [`Allowance`].
    pub fn of(player: &dyn Player) -> Highlights {
        let mut highlights = Highlights::new(None);
        let allowance = Allowance::of(player);
        while highlights.is_behind(player) && allowance.is_left() {
            highlights.scan(player);
        }
        while counts::scan_counts(&mut highlights, player) {}
        highlights
    }

    pub fn all(&self) -> &[Highlight] {
        &self.list
    }

    /// The steps that have no note, in the order of the run. They are scanned with the counts.
    pub(crate) fn reactions(&self) -> &[Highlight] {
        &self.reactions
    }

    /// The highlights among the first `applied` events.
    pub fn until(&self, applied: u32) -> &[Highlight] {
        &self.list[..self.list.partition_point(|highlight| highlight.at.event < applied)]
    }

    /// The most important highlight of an event.
    pub(crate) fn best_at(&self, event: u32) -> Option<&Highlight> {
        self.at(event).iter().min_by_key(|highlight| highlight.rank)
    }

    pub(super) fn at(&self, event: u32) -> &[Highlight] {
        &self.until(event + 1)[self.until(event).len()..]
    }

    /// The highlight into which the remark of `node` on an event was merged.
    pub(super) fn merged(&self, event: u32, node: NodeId) -> Option<&Highlight> {
        let mut later = self.list[self.until(event).len()..].iter().take(REMEMBERED);
        later.find(|it| {
            it.since.event <= event && (it.node == Some(node) || it.others.contains(&node))
        })
    }

    /// Whether the run has simulated events that are not scanned yet.
    pub fn is_behind(&self, player: &dyn Player) -> bool {
        self.scanned < player.event_count()
    }

    /// Scans some further events: at least one, and few enough for one frame.
    pub fn scan(&mut self, player: &dyn Player) {
        let events = self.scanned..player.event_count().min(self.scanned + SCANNED_AT_ONCE);
        let allowance = Allowance::small(player);
        let faults = player.fault_outcomes();
        let delayed = fault_effects::delayed_messages(player, &faults);
        let operations = clients::operations_in(player, events.clone());
        let violations = violations(player);

        for event in events {
            let Some(outline) = player.outline(event) else { break };
            let at = At { event, time: outline.time };
            match outline.kind {
                EventCategory::Missed => self.add_idle_fault(player, &faults, at),
                EventCategory::Deliver => {
                    self.list.extend(fault_effects::late_arrival(player, &delayed, at));
                }
                _ if outline.is_fault && fault_effects::changes_nothing(player, &faults, event) => {
                    self.add_idle_fault(player, &faults, at);
                }
                _ if outline.is_fault => self.add_fault(player, &faults, at),
                _ => {}
            }
            let (mut remarks, reports) =
                (player.words().remarks(event), player.ring().reports(event));
            remarks.retain(|remark| reports.iter().all(|report| report.remark != *remark));
            if let Some(node) = outline.node {
                if outline.kind == EventCategory::Request {
                    self.list.extend(clients::request(player, node, at, &remarks));
                }
                self.add_takeover(player, at, outline.kind, &remarks);
            }
            self.add_refusal(player, outline.node, at, &mut remarks);
            if let Some(node) = outline.node {
                for remark in remarks {
                    self.add_remark(player, node, at, outline.kind, remark);
                }
                self.add_operations(player, &operations, at);
                self.add_equivocation(player, node, at);
                self.add_first_message(player, node, at);
            }
            self.list.extend(reports.into_iter().map(|report| Highlight::of_report(at, report)));
            let violated = violations.iter().filter(|highlight| highlight.at.event == event);
            self.list.extend(violated.cloned());
            self.scanned = event + 1;
            if !allowance.is_left() {
                break;
            }
        }
    }

    fn add_remark(
        &mut self,
        player: &dyn Player,
        node: NodeId,
        at: At,
        cause: EventCategory,
        remark: Remark,
    ) {
        let who = name(player.cluster(), node);
        let is_timer = matches!(cause, EventCategory::Timer | EventCategory::Request);
        let is_timeout = remark.kind == RemarkKind::Campaign && is_timer;

        let rank = match remark.kind {
            RemarkKind::Lock => Rank::Leader,
            RemarkKind::Loss => Rank::Loss,
            RemarkKind::Outcome => Rank::Outcome,
            RemarkKind::Answer => Rank::Answer,
            RemarkKind::Campaign if is_timer => Rank::Timeout,
            RemarkKind::Timeout => Rank::Timeout,
            RemarkKind::Proposal => Rank::Request,
            RemarkKind::Campaign | RemarkKind::Step => Rank::Step,
        };
        let Remark { kind, mut text, why, is_sentence, .. } = remark;
        if rank == Rank::Loss
            && !is_sentence
            && self.list.last().is_none_or(|last| (last.at, last.rank) != (at, Rank::Loss))
            && let Some(sender) = leaders::deposing_node(player, node, at)
        {
            text = localized!("hears from {sender} and {}", "收到 {sender} 的消息后{}", text);
        }

        let deed = if is_sentence { LocalizedText::default() } else { text.clone() };
        let (title, detail) = match (is_timeout, is_sentence) {
            (true, _) => (
                localized!("{who}’s election timeout fires", "{who} 选举超时"),
                localized!("It {}", "它{}", text),
            ),
            (false, true) => (text, why),
            (false, false) => (localized!("{who} {}", "{who} {}", text), why),
        };
        let role = player.cluster().nodes.get(node.index()).map(|node| node.role.en);

        let is_first = rank >= Rank::Request && self.add_step(&(role, without_counters(&deed.en)));
        let node = if is_sentence { None } else { Some(node) };
        let highlight = Highlight::new(at, rank, title, detail);
        let highlight = Highlight { node, topic: Topic::Remark(kind), deed, is_first, ..highlight };
        if !self.is_repetition(&highlight) && !self.merge_into_last(player, &highlight, is_timeout)
        {
            self.list.push(highlight);
        }
    }

    /// Records a kind of step, and returns whether it is new.
    fn add_step(&mut self, kind: &impl Hash) -> bool {
        let step = fingerprint(kind);
        let is_first = self.steps.len() < STEP_KINDS_MAX && !self.steps.contains(&step);
        self.steps.extend(is_first.then_some(step));
        is_first
    }

    /// Whether a highlight only repeats a recent one, such as a retry since the last important
    /// event. Counters such as terms and ballots are ignored when retries are compared.
    fn is_repetition(&self, highlight: &Highlight) -> bool {
        // Nodes that take a step after its outcome would be mistaken for the quorum.
        if let [.., step, outcome] = &self.list[..]
            && (highlight.rank, outcome.rank) == (Rank::Step, Rank::Outcome)
            && step.at == outcome.at
            && step.deed == highlight.deed
        {
            return true;
        }
        let recent = self.list.iter().rev().filter(|it| !it.is_refusal()).take(REMEMBERED);
        let mut recent = recent
            .take_while(|earlier| earlier.rank > Rank::Answer || earlier.rank == highlight.rank);
        let gist = highlight.gist();
        if highlight.rank <= Rank::Answer {
            // A node that discards several entries at once has a remark on each.
            let is_part = |earlier: &Highlight| {
                highlight.rank == Rank::Loss && earlier.at == highlight.at && earlier.gist() == gist
            };
            return (Rank::Loss..=Rank::Outcome).contains(&highlight.rank)
                && recent.any(|earlier| earlier.title == highlight.title || is_part(earlier));
        }
        recent.any(|earlier| {
            let is_by_node = highlight.node.is_some_and(|node| earlier.others.contains(&node));
            (earlier.node == highlight.node || is_by_node) && earlier.gist() == gist
        })
    }

    /// Merges a highlight into the previous one if that says the same of another node ("and so does
    /// S2"), within one flight of a message. Returns whether it did.
    fn merge_into_last(
        &mut self,
        player: &dyn Player,
        highlight: &Highlight,
        is_timeout: bool,
    ) -> bool {
        if highlight.rank <= Rank::Leader {
            return false;
        }
        let is_same = |last: &&mut Highlight| {
            last.deed == highlight.deed
                && !last.is_refusal()
                && last.rank == highlight.rank
                && last.node != highlight.node
        };
        let last = self.list.last_mut().filter(is_same);
        let Some((last, node)) = last.zip(highlight.node) else { return false };
        let Some(first) = last.node else { return false };
        let so_far = (Time::ZERO, highlight.at.time);
        let flight_us = || Traffic::of(player, so_far, FLIGHTS_MAX).flight_us;
        // A step that is left over may get no note, and its node would seem not to have taken it.
        let from = if last.rank == Rank::Step { last.at } else { last.since };
        if highlight.at.time.since(from.time) > *self.flight_us.get_or_insert_with(flight_us) {
            return false;
        }
        if !last.others.contains(&node) {
            last.others.push(node);
        }
        last.title = title_of_several(player, first, &last.others, &highlight.deed, is_timeout);
        // The explanation of a step states a rule. Any other speaks of one node.
        if last.rank != Rank::Step {
            last.detail = LocalizedText::default();
        }
        last.at = highlight.at;
        true
    }
}

/// The title for a deed of `first` that the `others` do too.
fn title_of_several(
    player: &dyn Player,
    first: NodeId,
    others: &[NodeId],
    deed: &LocalizedText,
    is_timeout: bool,
) -> LocalizedText {
    let cluster = player.cluster();
    let all = names(cluster, &[&[first], others].concat()).zh;
    let (is_one, who, others) =
        (others.len() == 1, name(cluster, first), names(cluster, others).en);
    if is_timeout {
        let rest =
            if is_one { format!("does {others}’s") } else { format!("do those of {others}") };
        return localized!("{who}’s election timeout fires, and so {rest}", "{all} 都选举超时");
    }
    let does = if is_one { "does" } else { "do" };
    localized!("{who} {}, and so {does} {others}", "{all} 都{}", deed)
}

/// The first violation of each invariant, in the order of the properties.
fn violations(player: &dyn Player) -> Vec<Highlight> {
    let highlights = player.violations(Lang::En).into_iter().filter_map(|en| {
        let property = player.cluster().properties.get(en.property)?;
        let name = LocalizedText::new(property.text.name(Lang::En), property.text.name(Lang::Zh));
        let title = localized!("Invariant violated: {}", "违反了不变式：{}", name);
        let at = At { event: en.event, time: en.at };
        let highlight = Highlight::new(at, Rank::Violation, title, evidence(player, &en));
        (property.property.kind == PropertyKind::Safety).then_some(highlight)
    });
    highlights.collect()
}
