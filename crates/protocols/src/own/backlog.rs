//! What the runtime keeps for a node beside its variables: its named requests, which it serves one
//! at a time unless they are concurrent, and the message that it handles again if a crash
//! interrupts the handler.

use std::sync::Arc;

use splitbrain_script::interpreter::Trigger;
use splitbrain_script::program::{Program, Storage};
use splitbrain_script::requests::{awaits_answer, handlers, is_concurrent};
use splitbrain_script::value::{Node, Value};
use splitbrain_sim::protocol::{Effect, Effects, NodeId};

use crate::own::history::records;
use crate::own::{OwnProtocol, State};

/// The steps of all handlers that run in one event: enough to refuse a long queue at once.
const EVENT_STEPS_MAX: u32 = 100_000;

/// A node's pending work. Its messages are `none` where there are none.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Backlog {
    /// The requests whose handlers have run, and which have no answer yet, the oldest first.
    pub open: Vec<Value>,
    pub queued: Vec<Value>,
    /// The message whose handler waits for its write: `[sender, kind, values]`.
    unacknowledged: Value,
    /// The same message after a restart, until its handler runs again.
    interrupted: Value,
    /// Whether the handler of the latest request waits at a choice, and has not answered yet.
    is_latest_choosing: bool,
}

static EMPTY: Backlog = Backlog {
    open: Vec::new(),
    queued: Vec::new(),
    unacknowledged: Value::None,
    interrupted: Value::None,
    is_latest_choosing: false,
};

impl State {
    pub(super) fn backlog(&self) -> &Backlog {
        self.backlog.as_deref().unwrap_or(&EMPTY)
    }

    /// The state once the message that the node is handling can no longer be interrupted.
    pub(super) fn acknowledged(&self) -> Option<State> {
        self.backlog().unacknowledged.holds().then(|| {
            let mut state = self.clone();
            state.set_backlog(Backlog { unacknowledged: Value::None, ..self.backlog().clone() });
            state
        })
    }

    fn set_backlog(&mut self, backlog: Backlog) {
        self.backlog = (backlog != EMPTY).then(|| Arc::new(backlog));
    }
}

impl Backlog {
    /// The backlog with which a node restarts from this disk.
    pub fn on_disk(script: &Program, me: NodeId, disk: &[Value]) -> Backlog {
        let variables = script.role(me.0).variables.iter();
        let kept = variables.filter(|variable| variable.storage != Storage::Memory).count();
        Backlog { interrupted: disk.get(kept).cloned().unwrap_or_default(), ..Backlog::default() }
    }

    /// The values as which it is hashed and weighed.
    pub fn values(&self) -> [Value; 5] {
        let Backlog { open, queued, unacknowledged, interrupted, is_latest_choosing } =
            self.clone();
        let [open, queued] = [open, queued].map(Value::list);
        [open, queued, unacknowledged, interrupted, Value::Bool(is_latest_choosing)]
    }

    /// The requests without an answer, the oldest first.
    pub fn pending(&self) -> impl Iterator<Item = &Value> {
        self.open.iter().chain(&self.queued)
    }

    /// The sender, kind and values of the message that a crash has interrupted.
    pub fn interrupted(&self) -> Option<(Node, u16, Vec<Value>)> {
        match &self.interrupted.items()?[..] {
            [Value::Node(from), Value::Number(kind), values] => {
                Some((*from, *kind as u16, values.items()?))
            }
            _ => None,
        }
    }
}

/// The handlers that a node runs in one event.
struct Turn<'a> {
    protocol: &'a OwnProtocol,
    me: NodeId,
    state: &'a mut State,
    backlog: Backlog,
    clock_us: u64,
    steps_left: u32,
    effects: Vec<Effect<OwnProtocol>>,
}

impl Turn<'_> {
    fn run(&mut self, trigger: Option<Trigger>) {
        let script = &self.protocol.program.script;
        if let Some(Trigger::Message { kind, values, from }) = trigger
            && script.assumptions.reliable
            && !(self.protocol.has_local_messages && from.id == self.me.0)
        {
            let parts = [Value::Node(from), Value::Number(kind.into()), Value::list(values.into())];
            self.backlog.unacknowledged = Value::list(parts.into());
        }

        let mut fx = Effects::new(self.clock_us);
        self.steps_left -=
            self.protocol.run_handlers(self.me, self.state, trigger, self.steps_left, &mut fx);
        let role = script.role(self.me.0);

        let mut has_own_request = match trigger {
            Some(Trigger::Request(_)) => true,
            Some(Trigger::Choice(_)) => self.backlog.is_latest_choosing,
            _ => false,
        };
        for effect in fx.take() {
            // Nobody waits for an answer that comes twice, or after a crash.
            let is_answer = matches!(effect, Effect::Reply(_)) && !handlers(role).is_empty();
            if is_answer {
                if self.backlog.open.is_empty() {
                    continue;
                }
                self.end_request(std::mem::take(&mut has_own_request));
            }
            self.effects.push(effect);
        }

        self.backlog.is_latest_choosing =
            has_own_request && self.is_choosing() && !self.backlog.open.is_empty();
        if !awaits_answer(role) && !self.is_choosing() {
            self.backlog.open.clear();
        }
    }

    /// Ends the request whose handler has answered, which is the latest. An answer from another
    /// handler does not tell its request, and ends the oldest.
    fn end_request(&mut self, is_own: bool) {
        let open = &mut self.backlog.open;
        open.remove(if is_own { open.len() - 1 } else { 0 });
        if !is_own && !open.is_empty() {
            self.protocol.meter.note_guessed_request();
        }
    }

    fn is_choosing(&self) -> bool {
        self.effects.iter().any(|effect| matches!(effect, Effect::Choose(_)))
    }

    fn may_go_on(&self) -> bool {
        self.state.stopped.is_none() && !self.is_choosing()
    }

    fn redeliver(&mut self) {
        let Some((from, kind, values)) = self.backlog.interrupted() else { return };
        self.backlog.interrupted = Value::None;
        self.run(Some(Trigger::Message { kind, values: &values, from }));
        // Even if the handler changes nothing this time, the message has to leave the disk.
        let record = record(&self.protocol.program.script, self.me, &self.state.variables);
        let choice = self.effects.iter().position(|effect| matches!(effect, Effect::Choose(_)));
        self.effects.insert(choice.unwrap_or(self.effects.len()), Effect::Persist(record));
    }

    fn serve_requests(&mut self) {
        let may_overlap = is_concurrent(self.protocol.program.script.role(self.me.0));
        while self.may_go_on() && !self.backlog.queued.is_empty() {
            if !may_overlap && !self.backlog.open.is_empty() {
                return self.protocol.meter.note_queue(self.me);
            }
            let request = self.backlog.queued.remove(0);
            self.backlog.open.push(request.clone());
            self.run(Some(Trigger::Request(&request)));
        }
    }

    /// Replaces all forced writes by the last, before anything leaves the node. A crash then either
    /// undoes the whole event or none of it, so no message takes effect in part or twice.
    fn write_atomically(&mut self) {
        let is_forced = |effect: &Effect<OwnProtocol>| matches!(effect, Effect::Persist(_));
        let is_seen = |effect: &Effect<OwnProtocol>| {
            matches!(effect, Effect::Persist(_) | Effect::Send { .. } | Effect::Reply(_))
        };
        let Some(last) = self.effects.iter().rposition(is_forced) else {
            // The write may still come in the branch of a choice.
            if !self.is_choosing() || self.effects.iter().any(is_seen) {
                self.backlog.unacknowledged = Value::None;
            }
            return;
        };
        let after = self.effects.split_off(last + 1);
        let write = self.effects.remove(last);
        self.effects.retain(|effect| !matches!(effect, Effect::Persist(_) | Effect::Write(_)));
        let first = self.effects.iter().position(is_seen).unwrap_or(self.effects.len());
        self.effects.insert(first, write);
        self.effects.extend(after);
    }
}

impl OwnProtocol {
    /// Whether a node may have a backlog.
    pub(super) fn keeps_backlog(&self, me: NodeId) -> bool {
        let script = &self.program.script;
        script.assumptions.reliable || !handlers(script.role(me.0)).is_empty()
    }

    /// Lets a node react, and then work off as much of its backlog as it can.
    pub(super) fn react_with_backlog(
        &self,
        me: NodeId,
        state: &mut State,
        (trigger, backlog): (Option<Trigger>, Backlog),
        fx: &mut Effects<Self>,
    ) {
        let script = &self.program.script;
        if state.stopped.is_none() {
            state.forget_observed();
        }

        let mut turn = Turn {
            protocol: self,
            me,
            state,
            backlog,
            clock_us: fx.clock_us(),
            steps_left: EVENT_STEPS_MAX,
            effects: Vec::new(),
        };
        turn.run(trigger);
        if turn.may_go_on() {
            turn.redeliver();
        }
        turn.serve_requests();
        if script.assumptions.reliable {
            turn.write_atomically();
        }

        let Turn { state, backlog, effects, .. } = turn;
        state.set_backlog(backlog);
        state.answers.retain(records::is_internal);

        for effect in effects {
            if let (Effect::Reply(answer), true) = (&effect, script.reads_answers) {
                state.answers.push(answer.clone());
            }
            fx.push(effect);
        }
    }

    /// The disk with the message that a crash in this state interrupts, if there is one.
    pub(super) fn with_interrupted(
        &self,
        me: NodeId,
        state: &State,
        disk: &[Value],
    ) -> Option<Vec<Value>> {
        let script = &self.program.script;
        let Backlog { unacknowledged, interrupted, .. } = state.backlog();
        let message = [unacknowledged, interrupted].into_iter().find(|it| it.holds())?.clone();
        let mut disk = record(script, me, &self.program.with_disk(me.0, None, disk));
        disk.push(message);
        Some(disk)
    }
}

/// Those of a node's variables that it keeps on disk.
fn record(script: &Program, me: NodeId, values: &[Value]) -> Vec<Value> {
    let variables = script.role(me.0).variables.iter().zip(values);
    let kept = variables.filter(|(variable, _)| variable.storage != Storage::Memory);
    kept.map(|(_, value)| value.clone()).collect()
}
