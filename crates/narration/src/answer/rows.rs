//! The rows of an answer: each step opens one, and each fact joins the row in which it happened.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::cluster::roles::RoleStyle;
use splitbrain_presentation::comparison::identity::fingerprint;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::{joined, names, sentence};
use splitbrain_sim::protocol::NodeId;

use crate::answer::facts::{Fact, Kind};
use crate::answer::reason::Reason;
use crate::answer::steps::{Step, StepKind, is_workload};
use crate::answer::triggers::trigger;
use crate::outcome::Outcome;
use crate::repetition::without_counters;
use crate::requests::client_requests;

/// Steps this close together are simultaneous, and share a row if nothing happens between them.
const SIMULTANEOUS_US: u64 = 1_000;
/// A step that follows `wait until`, or a click at an event, comes at most this long after it.
const AWAITED_US: u64 = 2;
/// The most facts of one row that are folded and can be opened. The timeline has the others.
const FOLDED_MAX: usize = 100;

/// Some simultaneous steps of the run's author, and what followed them.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The position of the playhead after its first step, to which the row leads.
    pub begins: Moment,
    /// The position after its last step.
    pub moment: Moment,
    /// Empty for what happens before the first step.
    pub steps: Vec<RowSentence>,
    /// Whether a step is a fault, rather than a request or a repair.
    pub has_fault: bool,
    pub lines: Vec<Line>,
}

/// The sentences on one fact.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The position of the playhead after the fact.
    pub moment: Moment,
    pub sentences: Vec<RowSentence>,
    /// Whether it is routine, and shown only on demand.
    pub is_folded: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowSentence {
    /// With its full stop.
    pub text: LocalizedText,
    pub emphasis: Emphasis,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The lead gives it as the reason for the result.
    Reason,
    Violation,
    /// It is an answer, a decision or a change of leader.
    Result,
    None,
}

impl Row {
    /// The steps, and the lines that are not folded.
    pub fn text(&self) -> LocalizedText {
        joined(&paragraph(&self.steps), &self.what_follows())
    }

    /// The text without the steps, for a place where those are written already.
    pub fn what_follows(&self) -> LocalizedText {
        let mut text = LocalizedText::default();
        for line in self.lines.iter().filter(|line| !line.is_folded) {
            text = joined(&text, &paragraph(&line.sentences));
        }
        text
    }

    /// The events from its first step to its last.
    pub fn events(&self) -> RangeInclusive<u32> {
        self.begins.applied.saturating_sub(1)..=self.moment.applied.saturating_sub(1)
    }

    /// The position of the playhead after all that the row tells.
    pub(super) fn told_until(&self) -> Moment {
        let last = self.lines.iter().rfind(|line| !line.is_folded);
        last.map_or(self.moment, |line| line.moment.max(self.moment))
    }
}

fn paragraph(sentences: &[RowSentence]) -> LocalizedText {
    sentences.iter().fold(LocalizedText::default(), |text, next| joined(&text, &next.text))
}

/// The steps of a row, and the facts from them up to the next row.
struct Stretch<'a> {
    steps: &'a [Step],
    facts: &'a [Fact],
    /// The first step of the next row.
    next: Option<&'a Step>,
    events: Range<u32>,
}

pub(super) fn rows(
    player: &dyn Player,
    outcome: &Outcome,
    steps: &[Step],
    facts: &[Fact],
    reason: &Reason,
) -> Vec<Row> {
    let first_fault = steps.iter().find(|step| step.kind == StepKind::Fault);
    let mut folding = Folding {
        player,
        reason,
        first_fault: first_fault.map_or(0, |step| *step.events.start()),
        ends_well: outcome.has_no_obstacle(),
        is_workload: is_workload(player),
        told_routines: Vec::new(),
    };

    let stretches = stretches(player, steps, facts);
    let mut told = Vec::from_iter(stretches.iter().map(|stretch| folding.choose(stretch)));
    if !folding.is_workload {
        complete_phases(&stretches, &mut told);
    }

    let mut rows = Vec::new();
    for (stretch, told) in stretches.into_iter().zip(told) {
        let mut lines = Vec::new();
        for (fact, is_told) in folding.arrange(stretch.facts, told) {
            lines.extend(lines_of(&fact, is_told, reason));
        }
        if folding.is_workload {
            lines.extend(answers_counted(player, &stretch));
        }
        // The lead has the nodes that stay blocked.
        if stretch
            .steps
            .iter()
            .any(|step| !matches!(step.kind, StepKind::Request | StepKind::Command))
        {
            lines.extend(stretch.next.and_then(|next| blocked_until(player, next)));
        }
        rows.extend(row(stretch.steps, lines, reason));
    }
    rows
}

/// Divides a run at its steps. The first stretch is what happens before them.
fn stretches<'a>(player: &dyn Player, steps: &'a [Step], facts: &'a [Fact]) -> Vec<Stretch<'a>> {
    let facts_before = |event: u32| facts.partition_point(|fact| fact.at.event < event);
    let mut stretches = Vec::new();
    let mut first = 0;
    for end in 0..=steps.len() {
        let (own, next) = (&steps[first..end], steps.get(end));
        let from = own.first().map_or(0, |step| *step.events.start());
        let to = next.map_or(player.event_count(), |next| *next.events.start());
        let facts = &facts[facts_before(from)..facts_before(to)];

        let has_effect = !facts.is_empty() || own.iter().any(|step| !step.effect.is_empty());
        let gap_us = own.first().zip(next).map(|(first, next)| next.time.since(first.time));
        if has_effect || gap_us.is_none_or(|us| us > SIMULTANEOUS_US) {
            stretches.push(Stretch { steps: own, facts, next, events: from..to });
            first = end;
        }
    }
    stretches
}

fn row(steps: &[Step], mut lines: Vec<Line>, reason: &Reason) -> Option<Row> {
    let after = |step: &Step| Moment { applied: step.events.end() + 1, time: step.time };
    let begins = steps.first().map(after).or(lines.first().map(|line| line.moment))?;
    let moment = steps.last().map_or(begins, after);

    let (mut sentences, mut effects) = (Vec::new(), Vec::new());
    for step in steps {
        let is_reason = reason.steps.contains(step.events.start());
        let emphasis = if is_reason { Emphasis::Reason } else { Emphasis::None };
        sentences.push(RowSentence { text: sentence(&step.text), emphasis });
        if !step.effect.is_empty() {
            effects.push(Line::plain(after(step), &step.effect));
        }
    }
    lines.splice(..0, effects);

    let has_fault = steps.iter().any(|step| step.kind == StepKind::Fault);
    Some(Row { begins, moment, steps: sentences, has_fault, lines })
}

impl Line {
    fn plain(moment: Moment, text: &LocalizedText) -> Line {
        let sentences = vec![RowSentence { text: sentence(text), emphasis: Emphasis::None }];
        Line { moment, sentences, is_folded: false }
    }
}

/// The line of a fact, and that of the sentences which explain it.
fn lines_of(fact: &Fact, is_told: bool, reason: &Reason) -> Vec<Line> {
    let moment = Moment { applied: fact.at.event + 1, time: fact.at.time };
    let emphasis = match fact.kind {
        _ if reason.has(fact) => Emphasis::Reason,
        Kind::Violation => Emphasis::Violation,
        Kind::Answer | Kind::Read | Kind::Outcome | Kind::Leader if is_told => Emphasis::Result,
        _ => Emphasis::None,
    };
    let plain = |text| RowSentence { text: sentence(text), emphasis: Emphasis::None };

    let mut sentences = vec![RowSentence { text: sentence(&fact.text), emphasis }];
    sentences.extend(fact.details.iter().map(plain));
    let asides = Vec::from_iter(fact.asides.iter().map(plain));
    if !is_told || asides.is_empty() {
        sentences.extend(asides);
        return vec![Line { moment, sentences, is_folded: !is_told }];
    }
    let told = Line { moment, sentences, is_folded: false };
    vec![told, Line { moment, sentences: asides, is_folded: true }]
}

/// The line that counts the answers to a workload's requests in a stretch, if it has any of them.
fn answers_counted(player: &dyn Player, stretch: &Stretch) -> Option<Line> {
    let (mut asked, mut answers) = (0, Vec::new());
    for request in client_requests(player) {
        asked += usize::from(stretch.events.contains(&request.asked.event));
        answers.extend(request.answered().filter(|at| stretch.events.contains(&at.event)));
    }

    let text = match answers.len() {
        0 if asked == 0 => return None,
        0 => localized!("No request is answered", "没有请求得到响应"),
        1 => localized!("1 request is answered", "1 个请求得到响应"),
        count => localized!("{count} requests are answered", "{count} 个请求得到响应"),
    };
    let last = answers.iter().map(|at| at.event).max().unwrap_or(stretch.events.end - 1);
    Some(Line::plain(Moment { applied: last + 1, time: player.outline(last)?.time }, &text))
}

/// The line on the running participants that the picture shows as blocked just before a step.
fn blocked_until(player: &dyn Player, step: &Step) -> Option<Line> {
    if player.clients().kind() != Clients::Transactors {
        return None;
    }
    let moment = Moment { applied: *step.events.start(), time: step.time };
    let mut nodes = Vec::new();
    for (node, look) in (0..).map(NodeId).zip(player.picture(moment).nodes) {
        if look.blocked.is_some() && look.status.is_running() {
            nodes.push(node);
        }
    }

    let (are, they) = match nodes.len() {
        0 => return None,
        1 => ("is", "it"),
        _ => ("are", "they"),
    };
    let text = localized!(
        "{} {are} blocked, because {they} voted yes",
        "{} 已投赞成票，只能阻塞等待",
        names(player.cluster(), &nodes)
    );
    Some(Line::plain(moment, &text))
}

/// What a fact has in common with its repetitions. A retry differs only in its term or ballot, but
/// a loss of another value is news.
fn gist(fact: &Fact) -> (Kind, u64) {
    match fact.kind {
        Kind::Loss => (fact.kind, fingerprint(&fact.text.en)),
        _ => (fact.kind, fingerprint(&without_counters(&fact.text.en))),
    }
}

/// Tells a phase for all of its nodes if it is told for one, or the others would seem to skip it.
fn complete_phases(stretches: &[Stretch], told: &mut [Vec<bool>]) {
    let facts = || stretches.iter().flat_map(|stretch| stretch.facts);
    let is_phase = |fact: &Fact| fact.kind == Kind::Routine && !fact.deed.is_empty();

    let mut phases: BTreeMap<u64, Vec<NodeId>> = BTreeMap::new();
    for (fact, is_told) in facts().zip(told.iter().flatten()) {
        if *is_told && is_phase(fact) {
            phases.entry(fingerprint(&fact.deed.en)).or_default().extend(&fact.nodes);
        }
    }

    for (fact, is_told) in facts().zip(told.iter_mut().flatten()) {
        if is_phase(fact)
            && let Some(nodes) = phases.get_mut(&fingerprint(&fact.deed.en))
            && fact.nodes.iter().any(|node| !nodes.contains(node))
        {
            nodes.extend(&fact.nodes);
            *is_told = true;
        }
    }
}

/// What decides which facts are folded, as the rows are made in order.
struct Folding<'a> {
    player: &'a dyn Player,
    reason: &'a Reason,
    /// The event of the first fault. What happens before it is only the setting.
    first_fault: u32,
    ends_well: bool,
    is_workload: bool,
    /// The routine steps that earlier rows tell, each with the kind of message that it reacts to.
    told_routines: Vec<(u8, LocalizedText)>,
}

impl Folding<'_> {
    /// For each fact of a stretch, whether it is told rather than folded.
    fn choose(&mut self, stretch: &Stretch) -> Vec<bool> {
        // The reason stands for all facts that are like it.
        let reasons = stretch.facts.iter().filter(|fact| self.reason.has(fact));
        let mut seen = BTreeSet::from_iter(reasons.map(gist));
        let mut told = Vec::new();
        for (index, fact) in stretch.facts.iter().enumerate() {
            let is_new = seen.insert(gist(fact));
            told.push(self.is_needed(stretch, index) || self.is_news(stretch, index, is_new));
        }

        // A row with nothing but a fold would seem to have no effect.
        if !told.contains(&true)
            && let Some(first) = told.first_mut()
        {
            *first = true;
        }

        for (fact, is_told) in stretch.facts.iter().zip(&told) {
            if *is_told && fact.kind == Kind::Routine {
                self.told_routines.extend(self.kind_of_trigger(fact).zip(Some(fact.deed.clone())));
            }
        }
        told
    }

    /// Joins neighbouring facts in which several nodes do the same.
    fn arrange(&self, facts: &[Fact], told: Vec<bool>) -> Vec<(Fact, bool)> {
        let mut arranged: Vec<(Fact, bool)> = Vec::new();
        let mut folded = 0;
        for (fact, is_told) in facts.iter().zip(told) {
            // What is folded does not come between two facts that are told.
            let previous = arranged.iter().rposition(|(_, is_last_told)| *is_last_told || !is_told);
            if let Some(index) = previous
                && let (last, is_last_told) = &mut arranged[index]
                && *is_last_told == is_told
                && !self.reason.has(last)
                && !self.reason.has(fact)
                && last.absorb(self.player, fact)
            {
                arranged[index..].rotate_left(1);
                continue;
            }

            folded += usize::from(!is_told);
            if is_told || folded <= FOLDED_MAX {
                arranged.push((fact.clone(), is_told));
            }
        }
        arranged
    }

    /// Whether the reader needs a fact even if it is routine: it is the reason, the author has
    /// waited for it, it is a node's last deed before a fault, or it replaces a step that was told.
    fn is_needed(&self, stretch: &Stretch, index: usize) -> bool {
        let (fact, later) = (&stretch.facts[index], &stretch.facts[index + 1..]);
        if self.reason.has(fact) {
            return true;
        }
        if fact.kind.is_count() {
            return false;
        }

        if let Some(next) = stretch.next.filter(|next| next.kind != StepKind::LateArrival) {
            let acts_later = |node: &NodeId| {
                later.iter().any(|it| !it.kind.is_count() && it.nodes.contains(node))
            };
            let mut victims = fact.nodes.iter().filter(|node| next.targets.contains(node));
            if next.time.since(fact.at.time) <= AWAITED_US || victims.any(|it| !acts_later(it)) {
                return true;
            }
        }

        if fact.kind != Kind::Routine || self.is_workload || self.told_routines.is_empty() {
            return false;
        }
        let kind = self.kind_of_trigger(fact);
        let alike = self.told_routines.iter().rfind(|(told, _)| Some(*told) == kind);
        alike.is_some_and(|(_, deed)| without_counters(&deed.en) != without_counters(&fact.deed.en))
    }

    /// Whether a fact is told for its kind. `is_new` if its row has none like it before.
    fn is_news(&self, stretch: &Stretch, index: usize, is_new: bool) -> bool {
        let (fact, later) = (&stretch.facts[index], &stretch.facts[index + 1..]);
        let before = stretch.facts[..index].last().filter(|other| other.at == fact.at);
        match fact.kind {
            _ if fact.report.is_some() => true,
            Kind::Violation => true,
            Kind::Answer | Kind::Read | Kind::Outcome if self.is_workload => {
                is_new && fact.at.event >= self.first_fault
            }
            Kind::Leader if self.is_workload => {
                is_new || later.iter().all(|it| it.kind != Kind::Leader)
            }
            Kind::Answer | Kind::Read | Kind::Outcome | Kind::Leader => true,
            Kind::Impasse | Kind::Loss | Kind::Refusal | Kind::Wait | Kind::Reaction => is_new,
            // What a node makes of replies that differ is no routine.
            Kind::Routine => {
                is_new
                    && before.is_some_and(|it| it.kind == Kind::MetCount && !it.details.is_empty())
            }
            Kind::UsualCount => false,
            // The same step is told already, in words that say more.
            Kind::Other
                if before.is_some_and(|it| matches!(it.kind, Kind::Wait | Kind::Leader)) =>
            {
                false
            }
            // A leader that has just been elected has had no time to get replies.
            Kind::OpenCount if before.is_some_and(|it| it.kind == Kind::Leader) => false,
            Kind::OpenCount if self.is_overtaken(stretch, fact, later) => false,
            Kind::OpenCount => is_new,
            Kind::Other | Kind::MetCount => is_new && fact.at.event >= self.first_fault,
        }
    }

    /// Whether the cluster gets past a count that falls short, within its row. What a leader can't
    /// commit stays news, whatever its successor achieves.
    fn is_overtaken(&self, stretch: &Stretch, count: &Fact, later: &[Fact]) -> bool {
        let at = count.at;
        let mut spans = self.player.role_spans().iter();
        let role = spans.rfind(|span| count.nodes == [span.node] && span.from <= at);
        if !self.is_workload && role.is_some_and(|span| span.role.style == RoleStyle::Leader) {
            return false;
        }

        let is_progress = |it: &Fact| {
            it.at > at && matches!(it.kind, Kind::Answer | Kind::Outcome | Kind::Leader)
        };
        later.iter().any(is_progress) || stretch.next.is_none() && self.ends_well
    }

    fn kind_of_trigger(&self, fact: &Fact) -> Option<u8> {
        Some(trigger(self.player, fact.at.event)?.kind)
    }
}
