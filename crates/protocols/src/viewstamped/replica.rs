//! A replica, and how the primary gets operations to its backups: rules 1 to 3.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};

use crate::register_clients::workload::OperationId;
use crate::replicated_log::{LogServer, Stimulus, log_text_in};
use crate::view::phrases::Phrases;
use crate::viewstamped::{
    ClientMessage, ClientNote, Command, CrashVector, Log, Machine, Message, Note, PrimaryState,
    Record, ReplicatedLog, ServerId, Timer, Viewstamped,
};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Replica {
    pub id: ServerId,
    pub status: Status,
    /// The view-number.
    pub view: u32,
    /// The last view in which the status was normal.
    pub last_normal: u32,
    /// Operations count from 1. The last one's number is the op-number.
    pub log: Log<Command>,
    /// The commit-number: operations up to this one are committed and executed.
    pub commit: u32,
    pub machine: Machine,
    pub crash_vector: CrashVector,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    Normal(Prepared),
    ViewChange(ViewChange),
    /// The answers to its nonce: each replica's view, and a primary's state.
    Recovering {
        nonce: u16,
        answers: BTreeMap<ServerId, (u32, Option<PrimaryState>)>,
    },
}

/// What a primary knows of its backups.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Prepared {
    /// Up to which op-number each of them has the log.
    pub ops: BTreeMap<ServerId, u32>,
    /// The op-number when the primary last told how far it has committed.
    pub told_at: u32,
}

/// What a replica knows of the change to its view.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ViewChange {
    /// The others that change to the view.
    pub others: BTreeSet<ServerId>,
    /// It has sent its log.
    pub has_offered: bool,
    /// The logs that the new primary has got, its own included.
    pub offers: BTreeMap<ServerId, Offer>,
}

/// A replica's log for the new primary to choose from.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Offer {
    pub last_normal: u32,
    pub log: Log<Command>,
    pub commit: u32,
}

impl LogServer<Viewstamped> for Replica {
    /// View 0 begins without a view change. Rule 6: only the first start is the beginning.
    fn start(
        vr: &Viewstamped,
        id: ServerId,
        disk: &Record,
        fx: &mut Effects<Viewstamped>,
    ) -> Replica {
        let starts = disk.starts.saturating_add(1);
        fx.write_forced(Record { starts });
        let mut replica = Replica {
            id,
            status: Status::Normal(Prepared::default()),
            view: 0,
            last_normal: 0,
            log: Log::default(),
            commit: 0,
            machine: Machine::default(),
            crash_vector: CrashVector::default(),
        };
        if starts > 1 && vr.recovers {
            fx.note(Note::LostMemory);
            replica.status = Status::Recovering { nonce: starts, answers: BTreeMap::new() };
            replica.learn_incarnation(vr, id, starts);
            replica.ask_to_recover(vr, fx);
        } else if replica.is_primary(vr) {
            fx.set_timer(Timer::Commit, vr.timeouts.heartbeat());
        } else {
            fx.set_timer(Timer::ViewChange, vr.timeouts.election());
        }
        replica
    }

    fn react(
        &mut self,
        vr: &Viewstamped,
        _: ServerId,
        stimulus: Stimulus<Viewstamped>,
        fx: &mut Effects<Viewstamped>,
    ) {
        match stimulus {
            Stimulus::Message { from, message } => self.on_message(vr, from, message, fx),
            Stimulus::Timer(Timer::Commit) => self.on_commit_timer(vr, fx),
            Stimulus::Timer(_) | Stimulus::Request(_) => self.on_silence(vr, fx),
        }
    }

    fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

impl Replica {
    pub(crate) fn is_normal(&self) -> bool {
        matches!(self.status, Status::Normal(_))
    }

    pub fn is_primary(&self, vr: &Viewstamped) -> bool {
        self.is_normal() && vr.primary(self.view) == self.id
    }

    pub(super) fn send_to_others(
        &self,
        vr: &Viewstamped,
        message: &Message,
        fx: &mut Effects<Viewstamped>,
    ) {
        vr.others(self.id).for_each(|other| fx.send(vr.node_of(other), message.clone()));
    }

    /// Takes another status, in this view. Each replica has the timer of its role.
    pub(super) fn turn(
        &mut self,
        vr: &Viewstamped,
        view: u32,
        status: Status,
        fx: &mut Effects<Viewstamped>,
    ) {
        let was_primary = self.is_primary(vr);
        (self.view, self.status) = (view, status);
        if self.is_normal() {
            self.last_normal = view;
        }
        let is_primary = self.is_primary(vr);
        if is_primary && !was_primary {
            fx.cancel_timer(Timer::ViewChange);
            fx.set_timer(Timer::Commit, vr.timeouts.heartbeat());
        }
        if was_primary && !is_primary {
            fx.cancel_timer(Timer::Commit);
        }
        if !is_primary {
            fx.set_timer(Timer::ViewChange, vr.timeouts.election());
        }
    }

    fn on_message(
        &mut self,
        vr: &Viewstamped,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Viewstamped>,
    ) {
        if let Message::Client(message) = message {
            if let ClientMessage::Ask { operation, access } = message {
                self.on_ask(vr, from, *operation, *access, fx);
            }
            return;
        }
        let sender = vr.server_of(from);
        let (vector, message) = match message {
            Message::WithVector(vector, message) => (vector, &**message),
            _ => (&CrashVector::default(), message),
        };
        if let Status::Recovering { .. } = self.status {
            let Message::RecoveryResponse { view, nonce, state } = message else {
                return fx.explain(Note::IgnoresWhileRecovering);
            };
            if self.merge_vector(vr, sender, vector, fx) {
                self.on_recovery_response(vr, sender, (*view, *nonce), state, fx);
            }
            return;
        }
        match message {
            Message::Prepare { view, op, command, commit } => {
                if self.hears_primary(vr, sender, *view, fx) {
                    self.on_prepare(vr, sender, *op, *command, fx);
                    self.execute_up_to((*commit).min(self.log.length()), vr, fx);
                }
            }
            Message::Commit { view, commit } => {
                if self.hears_primary(vr, sender, *view, fx) {
                    if *commit > self.log.length() {
                        self.ask_for_missing(vr, sender, fx);
                    }
                    self.execute_up_to((*commit).min(self.log.length()), vr, fx);
                }
            }
            Message::PrepareOk { view, op } => self.on_prepare_ok(vr, sender, *view, *op, fx),
            Message::StartViewChange { view } => {
                if self.merge_vector(vr, sender, vector, fx) {
                    self.on_announcement(vr, sender, *view, fx);
                }
            }
            Message::DoViewChange { view, offer } => self.on_offer(vr, sender, *view, offer, fx),
            Message::StartView { view, log, commit } => {
                self.on_start_view(vr, sender, *view, log, *commit, fx);
            }
            Message::GetState { view, after } => self.on_get_state(vr, sender, *view, *after, fx),
            Message::NewState { view, after, operations, commit } => {
                self.on_new_state(vr, sender, *view, (*after, operations), *commit, fx);
            }
            Message::Recovery { nonce } => self.on_recovery(vr, sender, *nonce, fx),
            Message::Client(_) | Message::RecoveryResponse { .. } | Message::WithVector(..) => {}
        }
    }

    fn on_ask(
        &mut self,
        vr: &Viewstamped,
        client: NodeId,
        operation: OperationId,
        access: Access,
        fx: &mut Effects<Viewstamped>,
    ) {
        if !self.is_primary(vr) {
            fx.note(ClientNote::IsNoLeader.into());
            let leader = self.is_normal().then(|| vr.primary(self.view));
            return fx.send(client, ClientMessage::NotLeader { operation, leader }.into());
        }
        if let Some(access) = self.machine.answer_again(client, operation, access) {
            fx.note(ClientNote::KnowsCommand.into());
            return fx.send(client, ClientMessage::Answer { operation, access }.into());
        }
        let command = Command { client, operation, access };
        if self.log.after(self.commit).contains(&command) {
            return;
        }
        self.log.push(command);
        let (view, op, commit) = (self.view, self.log.length(), self.commit);
        self.send_to_others(vr, &Message::Prepare { view, op, command, commit }, fx);
        self.commit_what_enough_have(vr, fx);
    }

    /// Rule 1: a backup takes an operation only behind the one before.
    fn on_prepare(
        &mut self,
        vr: &Viewstamped,
        primary: ServerId,
        op: u32,
        command: Command,
        fx: &mut Effects<Viewstamped>,
    ) {
        if op > self.log.length() + 1 {
            return self.ask_for_missing(vr, primary, fx);
        }
        if op > self.log.length() {
            self.log.push(command);
        }
        fx.send(vr.node_of(primary), Message::PrepareOk { view: self.view, op });
    }

    fn on_prepare_ok(
        &mut self,
        vr: &Viewstamped,
        backup: ServerId,
        view: u32,
        op: u32,
        fx: &mut Effects<Viewstamped>,
    ) {
        if view != self.view || !self.is_primary(vr) {
            return;
        }
        if let Status::Normal(prepared) = &mut self.status {
            let known = prepared.ops.entry(backup).or_default();
            *known = op.max(*known);
        }
        self.commit_what_enough_have(vr, fx);
    }

    /// Rule 2.
    fn commit_what_enough_have(&mut self, vr: &Viewstamped, fx: &mut Effects<Viewstamped>) {
        let Status::Normal(prepared) = &self.status else { return };
        let mut ops: Vec<u32> = prepared.ops.values().copied().chain([self.log.length()]).collect();
        ops.sort_unstable_by(|a, b| b.cmp(a));
        if let Some(op) = ops.get(vr.enough() - 1) {
            self.execute_up_to((*op).min(self.log.length()), vr, fx);
        }
    }

    /// The primary tells how far it has committed. If that has not changed although an operation
    /// waits, it sends the last one again; backups then ask for those before.
    pub(crate) fn on_commit_timer(&mut self, vr: &Viewstamped, fx: &mut Effects<Viewstamped>) {
        let Status::Normal(prepared) = &mut self.status else { return };
        fx.set_timer(Timer::Commit, vr.timeouts.heartbeat());
        let (view, op, commit) = (self.view, self.log.length(), self.commit);
        let is_late = prepared.told_at > commit;
        prepared.told_at = op;
        let message = match self.log.last() {
            Some(command) if is_late => Message::Prepare { view, op, command: *command, commit },
            _ => Message::Commit { view, commit },
        };
        self.send_to_others(vr, &message, fx);
    }

    /// Rule 3. The primary answers the clients.
    pub(super) fn execute_up_to(
        &mut self,
        op: u32,
        vr: &Viewstamped,
        fx: &mut Effects<Viewstamped>,
    ) {
        if op <= self.commit {
            return;
        }
        fx.note(Note::Commits { op });
        for command in self.log.up_to(op).after(self.commit) {
            let Command { client, operation, .. } = command;
            if vr.has_sessions && self.machine.has_executed(client, operation) {
                fx.note(ClientNote::KnowsCommand.into());
            }
            let access = self.machine.execute(command, vr.has_sessions);
            if self.is_primary(vr) {
                fx.send(client, ClientMessage::Answer { operation, access }.into());
            }
        }
        self.commit = op;
    }

    pub(super) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let names = |servers: &mut dyn Iterator<Item = &ServerId>| {
            servers.map(ServerId::to_string).collect::<Vec<_>>().join(" ")
        };
        let (status, own) = match &self.status {
            Status::Normal(_) => ("normal", None),
            Status::ViewChange(change) if change.offers.is_empty() => {
                ("view-change", Some(("others", names(&mut change.others.iter()))))
            }
            Status::ViewChange(change) => {
                ("view-change", Some(("logs of", names(&mut change.offers.keys()))))
            }
            Status::Recovering { answers, .. } => {
                ("recovering", Some(("answers", names(&mut answers.keys()))))
            }
        };
        let mut rows = vec![("status", phrases.word(status))];
        rows.extend(own);
        rows.push(("view-number", self.view.to_string()));
        if !self.is_normal() {
            rows.push(("last normal view", self.last_normal.to_string()));
        }
        if !self.crash_vector.is_empty() {
            rows.push(("crash vector", self.crash_vector.to_string()));
        }
        rows.push(("commit-number", self.commit.to_string()));
        rows.push(("log", log_text_in(&self.log, |command| command.phrased(phrases), phrases)));
        rows
    }
}
