//! What has happened in a run, as far as steps can refer to it.

use std::collections::BTreeMap;

use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::verdict::settling::Activity;
use splitbrain_protocols::view::event_phrases::{AnswerPhrase, spell_answer, spell_note};
use splitbrain_sim::event::{Event, EventKind, LossReason, MessageId};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::{Effect, NodeId, Protocol};
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::scheduler::clock::RATE_EXACT;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::World;
use splitbrain_sim::world::network::Latency;

use crate::names::Message;

pub struct SentMessage {
    pub name: MessageName,
    pub content: Message,
    pub at: Time,
    pub is_into_cut: bool,
    /// Whether a fault made it of another message.
    pub is_duplicate: bool,
    pub lost: Option<(Time, LossReason)>,
}

/// Something that a step can wait for.
pub struct Record {
    pub at: Time,
    pub node: NodeId,
    pub kind: RecordKind,
}

pub enum RecordKind {
    Sent(MessageId),
    /// The node has handled the message, including its forced write.
    Received(MessageId),
    BeganWrite,
    Answered(AnswerPhrase),
    /// The spelling of a note, once the forced write of its reaction is on disk.
    Noted(String),
}

#[derive(Default)]
pub struct History {
    /// By id.
    pub messages: Vec<SentMessage>,
    pub records: Vec<Record>,
    /// The number of records when the latest wait ended.
    pub past: usize,
    pub deliveries: Vec<(Time, NodeId)>,
    pub event_count: u32,
    /// The time of the latest event.
    pub latest: Option<Time>,
    /// What each node will have done once its present reaction is over.
    handling: BTreeMap<NodeId, Vec<RecordKind>>,
    protocol: &'static str,
    activity: Activity,
    slowest_clock_permille: u32,
}

impl History {
    pub fn new(protocol: &'static str, setup: &SimulationConfig<DynProtocol>) -> History {
        let write_us = match setup.disk.force {
            Latency::Fixed { us } | Latency::Uniform { max_us: us, .. } => us,
            Latency::Exponential { min_us, mean_us } => min_us + mean_us,
        };
        let inputs = [setup.faults.last().map(|it| it.at), setup.requests.last().map(|it| it.0)];
        let activity = Activity {
            timeout_us: setup.protocol.cluster().detection_us.max(write_us).max(setup.disk.lazy_us),
            stall_us: setup.protocol.stall_timeout_us(),
            last_input: inputs.into_iter().flatten().max().unwrap_or_default(),
            // A script may count silent timeouts before it acts, so only the limit ends its waits.
            last_progress: setup.protocol.script().map_or(Time::ZERO, |_| Time(u64::MAX)),
            ..Activity::default()
        };
        History { protocol, activity, slowest_clock_permille: RATE_EXACT, ..History::default() }
    }

    /// Counts the time without progress from `time`, unless an input comes later.
    pub fn begin_wait(&mut self, time: Time) {
        let activity = &mut self.activity;
        activity.last_input = activity.last_input.max(time);
        activity.last_progress = activity.last_progress.max(activity.last_input);
    }

    /// Like `begin_wait`, but nothing is awaited, so a script gets no more time than others.
    pub fn begin_ending(&mut self, time: Time) {
        self.activity.last_progress = time;
        self.begin_wait(time);
    }

    pub fn end_wait(&mut self) {
        self.past = self.records.len();
    }

    pub fn deadline(&self) -> Time {
        let slowed = self.activity.timeout_us.saturating_mul(RATE_EXACT.into());
        let timeout_us = slowed / u64::from(self.slowest_clock_permille);
        Activity { timeout_us, ..self.activity.clone() }.deadline()
    }

    /// Adds an event. `world` is the one after it.
    pub fn add(&mut self, event: &Event<DynProtocol>, world: &World<DynProtocol>) {
        let at = event.time;
        self.event_count += 1;
        self.latest = Some(at);

        match event.kind {
            EventKind::Delivered { id, to } => {
                self.deliveries.push((at, to));
                self.handling.insert(to, vec![RecordKind::Received(id)]);
            }
            EventKind::Lost { id, reason } => self.messages[id as usize].lost = Some((at, reason)),
            EventKind::Crashed { node, .. } => drop(self.handling.remove(&node)),
            EventKind::NodeSlowed { step_us, .. } => self.allow(step_us),
            EventKind::ClockDrifted { rate_permille, .. } => {
                self.slowest_clock_permille = self.slowest_clock_permille.min(rate_permille);
            }
            _ => {}
        }

        for sent in &event.sent {
            self.allow(sent.due.since(at));
            self.messages.push(SentMessage {
                name: MessageName { from: sent.from, to: sent.to, nth: sent.nth },
                content: sent.message.clone(),
                at,
                is_into_cut: world.is_cut(sent.from, sent.to),
                is_duplicate: sent.is_copy && event.fault.is_some(),
                lost: None,
            });
            if !sent.is_copy || event.is_retransmission() {
                self.records.push(Record { at, node: sent.from, kind: RecordKind::Sent(sent.id) });
            }
        }

        let Some(node) = event.kind.node() else { return };
        for effect in &event.effects {
            match effect {
                Effect::SetTimer { span, .. } => self.allow(span.max_us),
                Effect::Persist(_) => {
                    self.records.push(Record { at, node, kind: RecordKind::BeganWrite })
                }
                Effect::Note(note) => {
                    let spellings = spell_note(self.protocol, note).into_iter();
                    self.handling.entry(node).or_default().extend(spellings.map(RecordKind::Noted));
                }
                Effect::Reply(answer) => {
                    self.activity.last_progress = self.activity.last_progress.max(at);
                    let kind = RecordKind::Answered(spell_answer(self.protocol, answer));
                    self.records.push(Record { at, node, kind });
                }
                _ => {}
            }
        }
        if !world.node(node).is_reacting()
            && let Some(done) = self.handling.remove(&node)
        {
            self.records.extend(done.into_iter().map(|kind| Record { at, node, kind }));
        }
    }

    /// Notes that something in this run may take so long.
    pub fn allow(&mut self, us: u64) {
        self.activity.timeout_us = self.activity.timeout_us.max(us);
    }
}
