//! The monitor: lends the primary its lease, and replaces it when it is silent.

use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::backup::{
    Acknowledge, InSync, Message, Note, PrimaryBackup, Progress, Promote, Record, ServerId, Timer,
};
use crate::quorum::majority;
use crate::view::phrases::Phrases;

/// How long the monitor hears nothing before it replaces the primary. A primary's lease is shorter
/// and counts from an earlier moment.
const PATIENCE_US: u64 = 140_000;
/// When the monitor asks servers again that have not reported.
const RETRY_US: u64 = 40_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Monitor {
    pub term: u16,
    /// The server that was made primary last.
    pub primary: ServerId,
    pub in_sync: InSync,
    /// The reading of its clock at which the lease of that server is surely over.
    lease_over_us: u64,
    /// What servers have reported for this term; `None` once it has a primary.
    pub reports: Option<Vec<Reported>>,
}

/// A server that has stopped, how far it is, and its clock when it said so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reported {
    pub(super) server: ServerId,
    progress: Progress,
    asked_us: u64,
}

impl Monitor {
    pub fn start(
        backup: &PrimaryBackup,
        disk: &Record,
        fx: &mut Effects<PrimaryBackup>,
    ) -> Monitor {
        let (term, primary, in_sync) = match disk {
            Record::Monitor { term, primary, in_sync } => (*term, *primary, in_sync.clone()),
            _ => (1, ServerId(0), backup.first_in_sync()),
        };
        let mut monitor = Monitor { term, primary, in_sync, lease_over_us: 0, reports: None };
        monitor.wait_for_primary(fx);
        monitor
    }

    fn wait_for_primary(&mut self, fx: &mut Effects<PrimaryBackup>) {
        self.lease_over_us = fx.clock_us().saturating_add(PATIENCE_US);
        fx.set_timer(Timer::Patience, Span::exactly(PATIENCE_US));
    }

    fn store(&self, fx: &mut Effects<PrimaryBackup>) {
        let Monitor { term, primary, in_sync, .. } = self;
        let in_sync = in_sync.clone();
        fx.write_forced(Record::Monitor { term: *term, primary: *primary, in_sync });
    }

    pub fn on_message(
        &mut self,
        backup: &PrimaryBackup,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        match message {
            Message::Alive { term, .. } if *term < self.term => {
                fx.send(from, Message::Stop { term: self.term });
            }
            Message::Alive { term, in_sync, asked_us } => {
                self.wait_for_primary(fx);
                if in_sync.version > self.in_sync.version {
                    self.in_sync = in_sync.clone();
                    self.store(fx);
                }
                let in_sync = self.in_sync.clone();
                fx.send(from, Message::Lease { term: *term, in_sync, asked_us: *asked_us });
            }
            Message::Report { term, progress, asked_us } if *term == self.term => {
                let server = backup.server_of(from);
                let Some(reports) = &mut self.reports else { return };
                if reports.iter().all(|known| known.server != server) {
                    reports.push(Reported { server, progress: *progress, asked_us: *asked_us });
                }
                self.promote(backup, fx);
            }
            Message::Lookup if self.reports.is_none() => {
                fx.send(from, Message::Follow { term: self.term, primary: self.primary });
            }
            _ => {}
        }
    }

    /// The primary is silent, or too few servers have reported.
    pub(crate) fn on_patience(&mut self, backup: &PrimaryBackup, fx: &mut Effects<PrimaryBackup>) {
        if self.reports.is_none() {
            fx.note(Note::Suspects(self.primary));
            self.term = self.term.saturating_add(1);
            self.reports = Some(Vec::new());
            self.store(fx);
        }
        let reports = self.reports.iter().flatten();
        let reported: Vec<ServerId> = reports.map(|report| report.server).collect();
        for server in backup.server_ids().filter(|server| !reported.contains(server)) {
            fx.send(backup.node_of(server), Message::Stop { term: self.term });
        }
        fx.set_timer(Timer::Patience, Span::exactly(RETRY_US));

        // The others have had a whole retry interval to report.
        if let Some(reports @ [_, ..]) = self.reports.as_deref()
            && self.choose(backup, reports).is_none()
        {
            fx.explain(Note::LacksSuccessor);
        }
        self.promote(backup, fx);
    }

    /// Rule 3: makes a server primary, once the old one has surely stopped and enough have
    /// reported.
    fn promote(&mut self, backup: &PrimaryBackup, fx: &mut Effects<PrimaryBackup>) {
        let Some(reports) = &self.reports else { return };
        let has_reported = |server| reports.iter().any(|report| report.server == server);
        let old_has_stopped = has_reported(self.primary) || fx.clock_us() >= self.lease_over_us;
        let Some(chosen) = self.choose(backup, reports) else { return };
        if backup.has_leases && !old_has_stopped {
            return;
        }
        if backup.acknowledge == Acknowledge::All {
            let old = Some(self.primary).filter(|old| !has_reported(*old));
            let left = self.in_sync.servers.iter().copied().filter(|server| Some(*server) != old);
            self.in_sync = self.in_sync.changed_to(left.chain([chosen.server]));
        }
        self.primary = chosen.server;
        self.reports = None;
        fx.note(Note::Promotes(self.primary));
        self.store(fx);
        let (term, in_sync) = (self.term, self.in_sync.clone());
        let lead = Message::Lead { term, in_sync, asked_us: chosen.asked_us };
        fx.send(backup.node_of(self.primary), lead);
        self.wait_for_primary(fx);
    }

    /// The next primary; `None` while there may be one that has more.
    fn choose(&self, backup: &PrimaryBackup, reports: &[Reported]) -> Option<Reported> {
        if backup.promote == Promote::Any {
            return reports.first().copied();
        }
        let has_most = |report: &&Reported| (report.progress, std::cmp::Reverse(report.server));
        if backup.acknowledge == Acknowledge::All {
            let in_sync = reports.iter().filter(|report| self.in_sync.contains(report.server));
            return in_sync.max_by_key(has_most).copied();
        }
        if reports.len() < usize::from(majority(backup.servers)) {
            return None;
        }
        reports.iter().max_by_key(has_most).copied()
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let mut rows = vec![("term", self.term.to_string())];
        match &self.reports {
            None => rows.push(("primary", self.primary.to_string())),
            Some(reports) => {
                let said = reports.iter().map(|report| {
                    format!("{} {}", report.server, report.progress.phrased(phrases))
                });
                rows.push(("reports", said.collect::<Vec<_>>().join(", ")));
            }
        }
        if !self.in_sync.servers.is_empty() {
            rows.push(("in sync", self.in_sync.names()));
        }
        rows
    }
}
