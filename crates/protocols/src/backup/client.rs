//! The client: sends its operations to the primary, and asks the monitor when nobody answers.

use splitbrain_judge::operation::{Action, Value};
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::backup::primary::writes_text;
use crate::backup::{Message, Note, PrimaryBackup, Reads, Record, ServerId, Timer};
use crate::register_clients::Answer;
use crate::register_clients::workload::Workload;
use crate::view::phrases::Phrases;

/// Above four message delays and two forced writes of the usual network.
const RETRY_US: u64 = 70_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    pub workload: Workload,
    /// The newest term that the client has heard of, and its primary.
    pub term: u16,
    pub primary: ServerId,
    /// The server that it reads from, if any may answer.
    nearest: ServerId,
    /// The writes of the log that its answers have shown so far.
    seen: u16,
}

impl Client {
    pub fn start(
        backup: &PrimaryBackup,
        me: NodeId,
        disk: &Record,
        fx: &mut Effects<PrimaryBackup>,
    ) -> Client {
        let starts = if let Record::Client { starts } = disk { *starts } else { 0 };
        let workload = Workload::new(starts);
        fx.write_forced(Record::Client { starts: workload.start });
        Client {
            workload,
            term: 1,
            primary: ServerId(0),
            nearest: ServerId(me.0 % backup.servers),
            seen: 0,
        }
    }

    pub fn on_request(
        &mut self,
        backup: &PrimaryBackup,
        access: Access,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        self.workload.add(access);
        self.begin_next(backup, fx);
    }

    fn begin_next(&mut self, backup: &PrimaryBackup, fx: &mut Effects<PrimaryBackup>) {
        if self.workload.begin_next().is_some() {
            self.ask(backup, fx);
        }
    }

    fn ask(&self, backup: &PrimaryBackup, fx: &mut Effects<PrimaryBackup>) {
        let Some(access) = self.workload.session.open else { return };
        let to = if backup.may_read_anywhere(access.action) { self.nearest } else { self.primary };
        let message =
            Message::Ask { operation: self.workload.operation(), access, seen: self.seen };
        fx.send(backup.node_of(to), message);
        fx.set_timer(Timer::Retry, Span::exactly(RETRY_US));
    }

    /// Nobody has answered: the client reads elsewhere, or asks who is primary.
    pub fn on_retry(&mut self, backup: &PrimaryBackup, fx: &mut Effects<PrimaryBackup>) {
        let Some(access) = self.workload.session.open else { return };
        if backup.may_read_anywhere(access.action) {
            self.nearest = ServerId((self.nearest.0 + 1) % backup.servers);
        } else {
            fx.send(backup.monitor(), Message::Lookup);
        }
        self.ask(backup, fx);
    }

    pub fn on_message(
        &mut self,
        backup: &PrimaryBackup,
        message: &Message,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        match message {
            Message::Follow { term, primary } if *term > self.term => {
                (self.term, self.primary) = (*term, *primary);
                let open = self.workload.session.open.map(|access| access.action);
                if open.is_some_and(|action| !backup.may_read_anywhere(action)) {
                    self.ask(backup, fx);
                }
            }
            Message::Answer { operation, access, version }
                if *operation == self.workload.operation()
                    && self.workload.session.open.is_some() =>
            {
                if backup.keeps_sessions {
                    self.seen = self.seen.max(*version);
                }
                self.finish(backup, access.action.value(), fx);
            }
            _ => {}
        }
    }

    fn finish(&mut self, backup: &PrimaryBackup, value: Value, fx: &mut Effects<PrimaryBackup>) {
        self.workload.session.respond(value);
        fx.cancel_timer(Timer::Retry);
        if let Some(answered) = self.workload.session.answered {
            let key = answered.key;
            fx.note(match answered.action {
                Action::Read(value) => Note::Finds { key, value },
                action => Note::HasWritten { key, value: action.result() },
            });
            fx.reply(Answer(answered));
        }
        self.begin_next(backup, fx);
    }

    pub(crate) fn rows_in(&self, backup: &PrimaryBackup, phrases: Phrases) -> StateRows {
        let mut own =
            vec![("primary", phrases.fill("{} in term {}", &[&self.primary, &self.term]))];
        if backup.reads == Reads::Any {
            own.push(("reads from", self.nearest.to_string()));
        }
        if backup.keeps_sessions {
            own.push(("has seen", writes_text(self.seen, phrases)));
        }
        self.workload.rows_in(own, phrases)
    }
}
