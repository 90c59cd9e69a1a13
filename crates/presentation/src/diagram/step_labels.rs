//! What the diagram of a short run says at its steps: causes, messages, changes and the verdict.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_sim::protocol::{NodeId, PropertyKind};
use splitbrain_sim::time::Time;

use crate::diagram::content::Content;
use crate::diagram::log_changes::missing_from;
use crate::identity::fingerprint;
use crate::logs::ServerLog;
use crate::narration::words::property_name;
use crate::player::{
    EventCategory, LossReason, Mark, MessageEnd, MessageView, Moment, Player, ViolationView,
};
use crate::remark::RemarkKind;
use crate::roles::MessageClass;
use crate::script::words::{spaced, told, variables};

/// The most changed variables or log entries that the label of one step lists.
const CHANGES_MAX: usize = 4;
/// Equal messages share a label if they are sent within so many labels of each other.
const SHARED_WITHIN: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct StepLabel {
    pub time: Time,
    pub subject: Subject,
    pub lines: Vec<(String, Meaning)>,
}

/// What a label stands beside.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    Node(NodeId),
    /// Any one of these equal messages.
    Messages(Vec<u32>),
    /// The run as a whole.
    Run,
}

/// What a line of a label says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// A timer, a request, a choice, a response or a note.
    Event,
    Message,
    /// What a node holds from now on.
    Value,
    /// A value that a node no longer holds: a variable lost in a crash, or a removed log entry.
    LostValue,
    Fault,
    Violation,
}

type Lines = Vec<(String, Meaning)>;
type Variables = Vec<(String, String)>;

/// A reader of a run's events, in their order.
pub(super) struct Labeller<'a> {
    player: &'a dyn Player,
    content: &'a Content,
    lang: Lang,
    labels: Vec<StepLabel>,
    /// The variables of each node, as it started and as they were last seen.
    variables: Vec<Option<[Variables; 2]>>,
    /// The replicated log of each node, as it was last seen.
    logs: Vec<Option<ServerLog>>,
    /// The nodes that show all their variables, because their script chooses nothing else.
    undecorated: Vec<NodeId>,
    /// The variables that a violated property reads.
    culprits: Vec<(NodeId, &'static str)>,
    /// The fingerprints of the steps since the last request or fault.
    seen: Vec<u64>,
}

impl<'a> Labeller<'a> {
    pub fn new(player: &'a dyn Player, content: &'a Content, lang: Lang) -> Labeller<'a> {
        let violations = player.violations(lang);
        Labeller {
            player,
            content,
            lang,
            labels: Vec::new(),
            variables: vec![None; player.cluster().nodes.len()],
            logs: vec![None; player.cluster().nodes.len()],
            undecorated: variables(player, Moment::default()).iter().map(|it| it.node).collect(),
            culprits: violations.iter().flat_map(|found| player.variables_read(found)).collect(),
            seen: Vec::new(),
        }
    }

    /// Labels an event. Returns whether it shows anything that earlier ones have not.
    pub fn add(&mut self, mark: &Mark) -> bool {
        let Labeller { player, lang, .. } = *self;
        let (received, sent) = player.event_messages(mark.event);
        let effects = self.effects(mark);
        let is_idle = effects.is_empty() && sent.is_empty();
        let cause = self.cause(mark);
        let is_fault = matches!(cause, Some((_, Meaning::Fault)));
        if is_fault || mark.kind == EventCategory::Request {
            self.seen.clear();
        }
        let mut lines: Lines = cause.into_iter().chain(effects).collect();
        let messages = received.into_iter().chain(sent).filter_map(|id| player.message(id));
        let messages = Vec::from_iter(messages.map(|it| (it.name.from, it.name.to, it.label)));
        let texts = Vec::from_iter(lines.iter().map(|(text, _)| text));
        let state = &self.variables[mark.node.index()];
        let step = fingerprint(&(mark.node, mark.kind as u8, &texts, &messages, state));
        let is_empty = texts.is_empty() && messages.is_empty() && mark.label.is_none();
        let is_new = !is_empty && !self.seen.contains(&step);
        self.seen.extend(is_new.then_some(step));
        if is_new && is_idle && self.has_no_effect(mark) {
            lines.push((text!(lang, "no effect", "无影响"), Meaning::Event));
        }
        if !lines.is_empty() && (is_new || !is_idle) {
            self.labels.push(StepLabel {
                time: mark.time,
                subject: Subject::Node(mark.node),
                lines,
            });
        }
        is_new
    }

    /// The lines of an event's label that follow its cause: the variables or log entries that it
    /// changes, then the node's notes and responses.
    fn effects(&mut self, mark: &Mark) -> Lines {
        let lang = self.lang;
        let mut effects = self.log_changes(mark).unwrap_or_else(|| self.changes(mark));
        effects.truncate(CHANGES_MAX + 1);
        effects.iter_mut().skip(CHANGES_MAX).for_each(|(text, _)| *text = "…".into());
        let has = |meaning| effects.iter().any(|line| line.1 == meaning);
        let overwrites = has(Meaning::LostValue) && has(Meaning::Value);
        if mark.kind == EventCategory::Crash && has(Meaning::LostValue) {
            effects.insert(0, (text!(lang, "not on disk:", "未写入磁盘："), Meaning::Event));
        }
        // As lines of their own, two remarks that are wrapped would read as one sentence.
        let remarks = self.remarks(mark, overwrites).join(&text!(lang, "; ", "；"));
        effects.extend((!remarks.is_empty()).then_some((remarks, Meaning::Event)));
        effects
    }

    /// Whether a message leaves a node that shows all its variables exactly as it was. A bare
    /// arrowhead would not tell that, and an ignored retry is a common bug.
    fn has_no_effect(&self, mark: &Mark) -> bool {
        let Labeller { player, lang, .. } = *self;
        // Labels shorten long values, and so can miss a change.
        let state = |applied| player.debug_state(mark.node, Moment { applied, time: mark.time });
        mark.kind == EventCategory::Deliver
            && self.undecorated.contains(&mark.node)
            && player.event(mark.event, lang).is_some_and(|event| event.details.is_empty())
            && state(mark.event) == state(mark.event + 1)
    }

    /// What brings an event about, unless an arrow or a bar shows that.
    fn cause(&self, mark: &Mark) -> Option<(String, Meaning)> {
        let Labeller { player, lang, .. } = *self;
        let summary = || Some(player.event(mark.event, lang)?.text);
        let (received, sent) = player.event_messages(mark.event);
        let timeout = self.content.timeouts.iter().find(|it| it.event == mark.event);
        let has_bar = || player.lanes().operations.iter().any(|it| it.asked.event == mark.event);
        let is_shown = player.script().is_some() || timeout.is_some() || !sent.is_empty();
        let text = match mark.kind {
            _ if received.is_some() => return None,
            _ if timeout.is_some_and(|it| it.is_election) => {
                text!(lang, "election timeout", "选举超时")
            }
            EventCategory::Request if !has_bar() => {
                let request = player.request_word(mark.event)?;
                match player.script().is_some() {
                    true => {
                        text!(lang, "request {}", "请求 {}", spaced(player, mark.node, request))
                    }
                    false => told(player, mark.node, request, lang),
                }
            }
            EventCategory::Timer if is_shown => summary()?,
            EventCategory::Choice if player.script().is_some() => summary()?,
            _ if player.outline(mark.event)?.is_fault => return Some((summary()?, Meaning::Fault)),
            _ => return None,
        };
        Some((text, Meaning::Event))
    }

    /// An event's note and its responses. Built-in protocols have a note on nearly every step,
    /// so only their outcomes are kept. A step that `overwrites` entries has them struck out.
    fn remarks(&self, mark: &Mark, overwrites: bool) -> Vec<String> {
        let Labeller { player, lang, .. } = *self;
        let mut notes = Vec::new();
        if player.script().is_some() {
            notes.extend(mark.label.clone());
        } else {
            let is_minor = |kind| match kind {
                RemarkKind::Answer | RemarkKind::Campaign | RemarkKind::Step => true,
                RemarkKind::Loss => overwrites,
                _ => false,
            };
            // An event has one label, however many of its notes matter.
            let mut label = mark.label.clone();
            for remark in player.remarks(mark.event).into_iter().filter(|it| !is_minor(it.kind)) {
                notes.extend(if remark.is_sentence { Some(remark.text) } else { label.take() });
            }
        }
        let mut remarks = Vec::from_iter(notes.iter().map(|note| note.get(lang).to_string()));
        let answers = player.outline(mark.event).is_some_and(|event| event.answers);
        if answers && player.lanes().operations.iter().all(|it| it.client != mark.node) {
            let (responses, _) = player.responses_and_write(mark.event);
            remarks.extend(responses.iter().map(|it| text!(lang, "answers {it}", "响应 {it}")));
        }
        remarks
    }

    /// The variables of a script that an event changes, or that a crash takes.
    fn changes(&mut self, mark: &Mark) -> Lines {
        let Some(script) = self.player.script() else { return Vec::new() };
        let at = |applied| script.values(mark.node, applied).unwrap_or_default();
        let now = at(mark.event + 1);
        let [first, before] = self.variables[mark.node.index()].get_or_insert_with(|| {
            let is_start = mark.kind == EventCategory::Start;
            let first = at(mark.event + u32::from(is_start));
            // A start that sends is a step, and has set every variable.
            let is_step = is_start && !self.player.event_messages(mark.event).1.is_empty();
            [first.clone(), if is_step { Vec::new() } else { first }]
        });
        let (values, meaning) = match mark.kind {
            EventCategory::Crash => {
                let is_lost = |it: &&(String, String)| !now.contains(it) && !first.contains(it);
                (Vec::from_iter(before.iter().filter(is_lost).cloned()), Meaning::LostValue)
            }
            // The node is down. Its restart will show what it has lost.
            _ if now.len() < before.len() => return Vec::new(),
            _ => {
                let old = std::mem::replace(before, now.clone());
                (now.into_iter().filter(|it| !old.contains(it)).collect(), Meaning::Value)
            }
        };
        let (read, others): (Variables, Variables) =
            values.into_iter().partition(|(name, _)| self.culprits.contains(&(mark.node, name)));
        let others = others.into_iter().filter(|_| self.undecorated.contains(&mark.node));
        read.into_iter()
            .chain(others)
            .map(|(name, it)| (format!("{name} = {it}"), meaning))
            .collect()
    }

    /// The lines that name the entries which an event removes from its node's replicated log or
    /// adds to it; `None` if the node has no such log.
    fn log_changes(&mut self, mark: &Mark) -> Option<Lines> {
        let Labeller { player, lang, .. } = *self;
        let at = Moment { applied: mark.event + 1, time: mark.time };
        let logs = player.cluster().has_terms().then(|| player.logs(at))??;
        let now = logs.servers.into_iter().find(|log| log.node == mark.node)?;
        let before = &mut self.logs[mark.node.index()];
        let mut lines = Lines::new();
        if let Some(before) = before {
            let taken = missing_from(Some(&now), before, logs.keeps_terms, lang);
            lines.extend(taken.into_iter().map(|entry| (entry, Meaning::LostValue)));
        }
        let added = missing_from(before.as_ref(), &now, logs.keeps_terms, lang);
        lines.extend(added.into_iter().map(|entry| (entry, Meaning::Value)));
        *before = Some(now);
        Some(lines)
    }

    /// The labels of the events up to `last`, and of the messages in `content`.
    pub fn finish(self, content: &Content, last: Time) -> Vec<StepLabel> {
        let Labeller { player, lang, mut labels, .. } = self;
        for event in player.fault_outcomes().iter().filter_map(|fault| fault.event) {
            // A partition has a label of its own, and a message's fault is named at its arrow.
            let event = player.event(event, lang).filter(|it| it.node.is_none());
            let event = event.filter(|it| it.message.is_none() && it.kind != EventCategory::Cut);
            labels.extend(event.map(|it| match it.kind {
                EventCategory::Heal => of_run(it.time, text!(lang, "heal", "恢复"), Meaning::Fault),
                _ => of_run(it.time, it.text, Meaning::Fault),
            }));
        }
        labels.retain(|label| label.time <= last);
        for message in &content.window.messages {
            let Some(line) = message_line(player, message, lang) else { continue };
            let mut recent = labels.iter_mut().rev().take(SHARED_WITHIN);
            let is_alike = |ids: &[u32]| {
                let mut others = content.window.messages.iter().filter(|it| ids.contains(&it.id));
                // Built-in protocols have many equal replies. In a script, each may be the bug.
                let is_reply = |it: &MessageView| {
                    it.name.to == message.name.to && it.name.from != message.name.from
                };
                let is_broadcast = |it: &MessageView| {
                    it.sent_by == message.sent_by && it.name.to != message.name.to
                };
                others.all(|it| is_broadcast(it) || player.script().is_none() && is_reply(it))
            };
            match recent.find(|label| label.lines[0] == line).map(|label| &mut label.subject) {
                Some(Subject::Messages(ids)) if is_alike(ids) => ids.push(message.id),
                _ => {
                    let subject = Subject::Messages(vec![message.id]);
                    labels.push(StepLabel { time: message.sent_at, subject, lines: vec![line] });
                }
            }
        }
        labels
    }
}

/// A message with its values and its fate; `None` for a routine reply in a replicated log.
fn message_line(player: &dyn Player, sent: &MessageView, lang: Lang) -> Option<(String, Meaning)> {
    let cluster = player.cluster();
    let label = match player.script().and_then(|script| script.message_words(sent.id, lang)) {
        Some(words) => words.label,
        // The colour tells the term.
        None if cluster.has_terms() => {
            let name = cluster.message_kinds.get(usize::from(sent.kind))?.name;
            match player.message_payload(sent.id) {
                Some(request) if player.message_class(sent.id) == MessageClass::Request => request,
                Some(payload) => format!("{name} {payload}"),
                None => name.into(),
            }
        }
        // A script's label in flight is cut short.
        None if player.script().is_some() => sent.label.clone(),
        None => player.label_in_flight(sent.id)?,
    };
    let fate = match sent.end {
        _ if sent.corrupt => text!(lang, "corrupted", "损坏"),
        MessageEnd::Lost { reason: LossReason::Dropped | LossReason::Chance, .. } => {
            text!(lang, "lost", "丢失")
        }
        _ if sent.duplicate => text!(lang, "duplicate", "重复"),
        _ if sent.delayed_us > 0 => text!(lang, "late", "迟到"),
        _ if cluster.has_terms() && player.message_class(sent.id) == MessageClass::Reply => {
            return None;
        }
        _ => return Some((label, Meaning::Message)),
    };
    Some((text!(lang, "{label} ({fate})", "{label}（{fate}）"), Meaning::Fault))
}

fn of_run(time: Time, text: String, meaning: Meaning) -> StepLabel {
    StepLabel { time, subject: Subject::Run, lines: vec![(text, meaning)] }
}

fn is_invariant(player: &dyn Player, found: &ViolationView) -> bool {
    player.cluster().properties[found.property].property.kind == PropertyKind::Safety
}

pub(super) fn broken_invariants(
    player: &dyn Player,
    lang: Lang,
) -> impl Iterator<Item = ViolationView> {
    player.violations(lang).into_iter().filter(|found| is_invariant(player, found))
}

/// The name of a violated property, with its verdict.
pub fn verdict(player: &dyn Player, found: &ViolationView, lang: Lang) -> String {
    let name = property_name(player.cluster(), found.property);
    match is_invariant(player, found) {
        true => text!(lang, "✗ {} violated", "✗ {}被违反", name.get(lang)),
        false => text!(lang, "✗ {} stalled", "✗ {}停滞", name.get(lang)),
    }
}

/// The labels of the violations up to `to`, and of a run that `goes_on` after its `last` step.
pub(super) fn ending(
    player: &dyn Player,
    (last, to): (Time, Time),
    goes_on: bool,
    lang: Lang,
) -> Vec<StepLabel> {
    let label = |found: &ViolationView| {
        let event = player.outline(found.event).filter(|_| is_invariant(player, found));
        let subject = event.and_then(|event| event.node).map_or(Subject::Run, Subject::Node);
        let lines = vec![(verdict(player, found, lang), Meaning::Violation)];
        StepLabel { time: found.at.min(last), subject, lines }
    };
    let repeats = || of_run(last, text!(lang, "↻ steps repeat", "↻ 步骤重复"), Meaning::Event);
    let violations = player.violations(lang);
    violations.iter().filter(|it| it.at <= to).map(label).chain(goes_on.then(repeats)).collect()
}
