//! The server: keeps a log of writes, answers clients, and takes over or steps down when told.

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};

use crate::backup::primary::Primary;
use crate::backup::{
    Entry, InSync, Message, Note, PrimaryBackup, Progress, Reads, Record, ServerId, Timer, value_in,
};
use crate::register_clients::log::{Log, log_text_in};
use crate::register_clients::workload::OperationId;
use crate::view::phrases::Phrases;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    /// The newest term that the server has heard of.
    pub term: u16,
    /// The term of the primary that the log is from.
    pub log_term: u16,
    pub log: Log,
    /// What the server keeps while it is the primary.
    pub primary: Option<Primary>,
    /// The primary of its term, once it has sent its log.
    follows: Option<ServerId>,
    questions: Vec<Question>,
}

/// A client's operation that can't be answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Question {
    client: NodeId,
    operation: OperationId,
    access: Access,
    /// The number of writes that the answer has to know of.
    needs: u16,
}

impl Server {
    /// S1 is the primary of the first term. A server that comes back is a backup.
    pub fn start(
        backup: &PrimaryBackup,
        me: NodeId,
        disk: &Record,
        fx: &mut Effects<PrimaryBackup>,
    ) -> Server {
        let (term, log_term, log) = match disk {
            Record::Server { term, log_term, log } => (*term, *log_term, log.clone()),
            _ => (1, 1, Log::default()),
        };
        let is_first = *disk == Record::Empty && backup.server_of(me) == ServerId(0);
        let primary = is_first.then(|| Primary::first(backup, fx));
        Server { term, log_term, log, primary, follows: None, questions: Vec::new() }
    }

    pub fn length(&self) -> u16 {
        self.log.len() as u16
    }

    fn store(&self, fx: &mut Effects<PrimaryBackup>) {
        let Server { term, log_term, log, .. } = self;
        fx.write_forced(Record::Server { term: *term, log_term: *log_term, log: log.clone() });
    }

    pub fn on_message(
        &mut self,
        backup: &PrimaryBackup,
        me: NodeId,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        match message {
            Message::Ask { operation, access, seen } => {
                let question =
                    Question { client: from, operation: *operation, access: *access, needs: *seen };
                self.on_question(backup, me, question, fx);
            }
            Message::Copy { term, log } => self.on_copy(backup, from, *term, log, fx),
            Message::Ping => fx.send(from, Message::Pong),
            Message::Pong if self.primary.is_some() => {
                let from = backup.server_of(from);
                self.copy_to(backup, me, |server| server == from, fx);
            }
            Message::Stop { term } => self.on_stop(backup, *term, fx),
            Message::Lead { term, in_sync, asked_us } => {
                self.on_lead(backup, me, *term, in_sync, *asked_us, fx);
            }
            Message::Copied { term, length } if *term == self.term => {
                let (own, from) = (self.length(), backup.server_of(from));
                if let Some(primary) = &mut self.primary {
                    primary.on_copied(backup, from, *length, own, fx);
                }
            }
            Message::Lease { term, in_sync, asked_us } if *term == self.term => {
                if let Some(primary) = &mut self.primary {
                    primary.on_lease(backup, in_sync, *asked_us, fx);
                }
            }
            _ => {}
        }
        self.answer(backup, me, fx);
    }

    /// Rule 1: the primary puts a write into its log, and sends the log to its backups.
    fn on_question(
        &mut self,
        backup: &PrimaryBackup,
        me: NodeId,
        question: Question,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        let Question { client, operation, access, needs } = question;
        if backup.may_read_anywhere(access.action) {
            self.questions.push(question);
            return;
        }

        let Some(primary) = &self.primary else {
            fx.note(Note::IsNoPrimary);
            let follow = self.follows.map(|primary| Message::Follow { term: self.term, primary });
            return follow.into_iter().for_each(|follow| fx.send(client, follow));
        };
        if !primary.has_lease(backup, fx) {
            return fx.note(Note::HasNoLease);
        }

        let needs = match access.action {
            Action::Read(_) if backup.reads == Reads::Primary => needs.max(primary.inherited),
            Action::Read(_) => needs,
            action => {
                let entry = Entry { client, operation, key: access.key, value: action.result() };
                let known = self.log.iter().position(|known| *known == entry);
                if known.is_none() {
                    self.log.push(entry);
                    self.store(fx);
                    self.copy_to(backup, me, |_| true, fx);
                }
                known.map_or(self.length(), |place| place as u16 + 1)
            }
        };

        let is_same = |known: &Question| (known.client, known.operation) == (client, operation);
        if !self.questions.iter().any(is_same) {
            self.questions.push(Question { needs, ..question });
        }
    }

    fn copy_to(
        &self,
        backup: &PrimaryBackup,
        me: NodeId,
        lacks_it: impl Fn(ServerId) -> bool,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        for server in backup.others(me).filter(|server| lacks_it(*server)) {
            let copy = Message::Copy { term: self.term, log: self.log.clone() };
            fx.send(backup.node_of(server), copy);
        }
    }

    /// Answers what can be answered by now.
    fn answer(&mut self, backup: &PrimaryBackup, me: NodeId, fx: &mut Effects<PrimaryBackup>) {
        let length = self.length();
        let mut acknowledged = length;
        if let Some(primary) = &mut self.primary {
            primary.acknowledge(backup, backup.server_of(me), length);
            acknowledged = primary.acknowledged;
        }
        let has_lease = self.primary.as_ref().is_some_and(|it| it.has_lease(backup, fx));
        for question in std::mem::take(&mut self.questions) {
            let Question { client, operation, access, needs } = question;
            let is_anywhere = backup.may_read_anywhere(access.action);
            let is_read = matches!(access.action, Action::Read(_));
            let version = match is_read && backup.reads != Reads::Primary {
                true => length,
                false => acknowledged,
            };
            if version < needs || !(is_anywhere || has_lease) {
                self.questions.push(question);
                continue;
            }
            let found = value_in(&self.log, version.into(), access.key);
            let action = if is_read { Action::Read(found) } else { access.action };
            let access = Access { action, ..access };
            fx.send(client, Message::Answer { operation, access, version });
            if !is_anywhere && let Some(primary) = &mut self.primary {
                primary.answers = primary.answers.saturating_add(1);
            }
        }
    }

    /// Rule 2: a backup takes the log of the primary, and refuses that of an older term.
    fn on_copy(
        &mut self,
        backup: &PrimaryBackup,
        from: NodeId,
        term: u16,
        log: &Log,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        let is_over = term < self.term;
        if is_over && (backup.has_fences || self.primary.is_some()) {
            return fx.note(Note::Refuses { term });
        }
        if term > self.term {
            self.step_down(backup, term, fx);
        }
        if !is_over {
            self.follows = Some(backup.server_of(from));
        }
        let is_new = is_over || term > self.log_term || log.len() > self.log.len();
        if is_new {
            let differing = self.log.after(self.log.common(log));
            for entry in differing.filter(|entry| log.iter().all(|other| other != *entry)) {
                fx.note(Note::Forgets { key: entry.key, value: entry.value });
            }
            self.log = log.clone();
            self.log_term = self.log_term.max(term);
            self.store(fx);
        }
        fx.send(from, Message::Copied { term, length: self.length() });
    }

    /// Rule 3: a server that hears of a new term stops, and says how far it is.
    fn on_stop(&mut self, backup: &PrimaryBackup, term: u16, fx: &mut Effects<PrimaryBackup>) {
        if term > self.term {
            self.step_down(backup, term, fx);
            self.store(fx);
        }
        if term == self.term && self.primary.is_none() {
            let progress = Progress { log_term: self.log_term, length: self.length() };
            let report = Message::Report { term, progress, asked_us: fx.clock_us() };
            fx.send(backup.monitor(), report);
        }
    }

    fn step_down(&mut self, backup: &PrimaryBackup, term: u16, fx: &mut Effects<PrimaryBackup>) {
        (self.term, self.follows) = (term, None);
        self.questions.retain(|question| backup.may_read_anywhere(question.access.action));
        if self.primary.take().is_some() {
            fx.note(Note::StepsDown { term });
            fx.cancel_timer(Timer::Heartbeat);
            fx.cancel_timer(Timer::Lease);
        }
    }

    /// Rule 3: the new primary brings the others up to date, and tells the clients. Once it has led
    /// in a term, it does not begin again.
    fn on_lead(
        &mut self,
        backup: &PrimaryBackup,
        me: NodeId,
        term: u16,
        in_sync: &InSync,
        asked_us: u64,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        if term < self.term || term <= self.log_term {
            return;
        }
        (self.term, self.log_term) = (term, term);
        let primary = Primary::new(in_sync.clone(), self.length(), asked_us);
        fx.note(Note::TakesOver { term });
        self.store(fx);
        primary.ask_for_lease(backup, term, fx);
        primary.watch_lease(backup, fx);
        self.primary = Some(primary);
        self.copy_to(backup, me, |_| true, fx);
        for client in backup.client_ids() {
            fx.send(client, Message::Follow { term, primary: backup.server_of(me) });
        }
    }

    /// Rule 4: the primary has heard nothing from the monitor for too long.
    pub(crate) fn on_lease_end(&self, backup: &PrimaryBackup, fx: &mut Effects<PrimaryBackup>) {
        if self.primary.as_ref().is_some_and(|primary| !primary.has_lease(backup, fx)) {
            fx.note(Note::LosesLease);
        }
    }

    pub(crate) fn on_heartbeat(
        &mut self,
        backup: &PrimaryBackup,
        me: NodeId,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        let length = self.length();
        let Some(primary) = &mut self.primary else { return };
        let late = primary.on_heartbeat(backup, me, self.term, length, fx);
        self.copy_to(backup, me, |server| late.contains(&server), fx);
        self.answer(backup, me, fx);
    }

    pub(crate) fn rows_in(&self, backup: &PrimaryBackup, phrases: Phrases) -> StateRows {
        let mut rows =
            vec![("term", self.term.to_string()), ("log", log_text_in(self.log.iter(), phrases))];
        if let Some(primary) = &self.primary {
            rows.extend(primary.rows_in(backup, phrases));
        }
        rows
    }
}
