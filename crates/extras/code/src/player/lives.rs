//! What happens to each node in a trace, indexed so that any moment is found by binary search.

use std::ops::Range;

use splitbrain_maelstrom::{Json, NodeKind, Trace, TraceEffect, TraceStep, state_in};
use splitbrain_presentation::cluster::roles::{NodeRole, RoleSpan, RoleStyle, TermKind};
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::player::Status;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::player::cluster;
use crate::player::faults::{NEVER, covers};
use crate::player::text::members;

const ROLES: [NodeRole; 3] = [
    NodeRole::new(RoleStyle::Leader, "Leader", "领导者"),
    NodeRole::CANDIDATE,
    NodeRole::new(RoleStyle::Member, "Follower", "跟随者"),
];

/// Every list is in the order of the events.
#[derive(Clone, Default)]
pub struct Life {
    /// From the event that begins each period to the one that ends it.
    pub down: Vec<Range<u32>>,
    pub paused: Vec<Range<u32>>,
    pub writing: Vec<Range<u32>>,
    /// Events, each with the position of an effect of the trace.
    pub states: Vec<(u32, usize)>,
    pub stderr: Vec<(u32, usize)>,
    /// Events, each with the message that was delivered in it.
    pub received: Vec<(u32, usize)>,
    /// Events, each with the operation that the client began in it.
    pub operations: Vec<(u32, usize)>,
    /// The events in which a write reached the disk, or the disk was lost.
    pub disk: Vec<u32>,
    /// The threads that wait in `fsync`, while the trace is indexed.
    syncs: u32,
}

pub fn lives(trace: &Trace) -> Vec<Life> {
    let mut lives = vec![Life::default(); trace.nodes.len()];
    let mut effects = trace.effects.iter().enumerate().peekable();
    for (index, event) in (0..).zip(&trace.events) {
        let Some(node) = trace.node_of(event.step) else { continue };
        let life = &mut lives[usize::from(node)];
        life.take_step(index, event.step);
        while let Some((position, (_, effect))) = effects.next_if(|(_, (at, _))| *at == index) {
            match effect {
                TraceEffect::Fsync => {
                    life.writing.extend((life.syncs == 0).then_some(index..NEVER));
                    life.syncs += 1;
                }
                TraceEffect::Stderr(line) if state_in(line).is_some() => {
                    life.states.push((index, position));
                }
                TraceEffect::Stderr(_) => life.stderr.push((index, position)),
                _ => {}
            }
        }
    }
    for (position, operation) in trace.operations.iter().enumerate() {
        let request = &trace.messages[operation.request as usize];
        lives[usize::from(request.from)].operations.push((request.sent_by, position));
    }
    lives
}

impl Life {
    fn take_step(&mut self, event: u32, step: TraceStep) {
        let end = |spans: &mut Vec<Range<u32>>| {
            spans.last_mut().into_iter().for_each(|span| span.end = span.end.min(event));
        };

        match step {
            TraceStep::Delivered(message) => self.received.push((event, message as usize)),
            TraceStep::Crashed(_) => {
                end(&mut self.paused);
                end(&mut self.writing);
                self.syncs = 0;
                self.down.push(event..NEVER);
            }
            TraceStep::Restarted(_) | TraceStep::RestartedEmpty(_) => end(&mut self.down),
            TraceStep::Paused(_) => self.paused.push(event..NEVER),
            TraceStep::Resumed(_) => end(&mut self.paused),
            TraceStep::Synced(_) => {
                self.syncs = self.syncs.saturating_sub(1);
                if self.syncs == 0 {
                    end(&mut self.writing);
                }
            }
            _ => {}
        }

        if matches!(
            step,
            TraceStep::Synced(_) | TraceStep::WrittenBack(_) | TraceStep::RestartedEmpty(_)
        ) {
            self.disk.push(event);
        }
    }

    pub fn status(&self, applied: u32) -> Status {
        let is_in = |spans: &[Range<u32>]| {
            begun(spans, applied).last().is_some_and(|span| covers(span, applied))
        };
        let periods = [
            (&self.down, Status::Crashed),
            (&self.paused, Status::Paused),
            (&self.writing, Status::Writing),
        ];
        periods.into_iter().find(|(spans, _)| is_in(spans)).map_or(Status::Up, |(_, it)| it)
    }

    /// Returns the last entry of one of the lists among `applied` events, unless the node has
    /// crashed since.
    pub fn latest(&self, list: &[(u32, usize)], applied: u32) -> Option<(u32, usize)> {
        let entry = list[..list.partition_point(|(event, _)| *event < applied)].last()?;
        let crash = begun(&self.down, applied).last();
        Some(*entry).filter(|(event, _)| crash.is_none_or(|crash| crash.start < *event))
    }

    /// Returns the object of the node's latest `state` line.
    pub fn state<'a>(&self, trace: &'a Trace, applied: u32) -> Option<&'a str> {
        state_in(line(trace, self.latest(&self.states, applied)?.1))
    }
}

/// Returns the periods that have begun among `applied` events.
pub fn begun(spans: &[Range<u32>], applied: u32) -> &[Range<u32>] {
    &spans[..spans.partition_point(|span| span.start < applied)]
}

/// Returns the line of standard error at a position among the trace's effects.
pub fn line(trace: &Trace, position: usize) -> &str {
    match &trace.effects[position].1 {
        TraceEffect::Stderr(line) => line,
        _ => "",
    }
}

/// Returns the role that a state such as `{"role": "leader", "term": 3}` reports.
pub fn reported_role(state: &str) -> Option<NodeRole> {
    let (mut role, mut term) = (None, None);
    for (name, value) in members(state)? {
        match &*name {
            "role" | "state" => role = role.or(role_called(value)),
            "term" => term = value.integer().and_then(|term| u32::try_from(term).ok()),
            _ => {}
        }
    }
    role.map(|role| term.map_or(role, |term| role.in_term(TermKind::Term, term)))
}

fn role_called(value: Json) -> Option<NodeRole> {
    let name = value.string()?;
    // As etcd-io/raft names them.
    let name = name.trim_prefix("State");
    ROLES.into_iter().find(|role| role.name.en.eq_ignore_ascii_case(name))
}

/// Returns the reported roles of all servers, in the order in which they begin.
pub fn role_spans(trace: &Trace, lives: &[Life]) -> Vec<RoleSpan> {
    let mut spans: Vec<RoleSpan> = Vec::new();
    for (node, life) in (0..).map(NodeId).zip(lives) {
        let crashes = life.down.iter().map(|span| span.start);
        let mut events: Vec<u32> = life.states.iter().map(|it| it.0).chain(crashes).collect();
        events.sort_unstable();
        let mut current = None;
        for event in events {
            let role = life.state(trace, event + 1).and_then(reported_role);
            let before = std::mem::replace(&mut current, role);
            if before != role {
                let at = At { event, time: Time(trace.events[event as usize].time_us) };
                if before.is_some()
                    && let Some(span) = spans.last_mut()
                {
                    span.to = Some(at);
                }
                spans.extend(role.map(|role| RoleSpan { node, role, from: at, to: None }));
            }
        }
    }
    spans.sort_by_key(|span| span.from.event);
    spans
}

/// Returns a node's role after so many events.
pub fn role(trace: &Trace, life: &Life, kind: NodeKind, applied: u32) -> NodeRole {
    let crash = begun(&life.down, applied).last().filter(|span| covers(span, applied));
    let state = life.state(trace, crash.map_or(applied, |crash| crash.start));
    state.and_then(reported_role).unwrap_or(cluster::role(kind))
}
