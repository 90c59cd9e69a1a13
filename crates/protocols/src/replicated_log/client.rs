//! The client: sends its operations to the server that it takes for the leader, and tries another
//! one when nobody answers. Hints may lead in a circle, for instance among servers that were
//! removed long ago, so it does not follow them forever.

use splitbrain_judge::operation::Value;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::register_clients::Answer;
use crate::register_clients::workload::Workload;
use crate::replicated_log::{ClientMessage, ClientNote, ReplicatedLog, ServerId};
use crate::view::phrases::Phrases;

/// After so many hints for one operation a client finds the leader by asking each server in turn.
const HINTS_MAX: u8 = 10;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    pub workload: Workload,
    /// The server that it asks.
    pub asks: ServerId,
    /// How many hints it has followed for its operation.
    hints: u8,
}

impl Client {
    /// Each client begins with another server.
    pub fn start<P: ReplicatedLog>(
        protocol: &P,
        me: NodeId,
        disk: &P::Durable,
        fx: &mut Effects<P>,
    ) -> Client {
        let workload = Workload::new(P::starts(disk));
        fx.write_forced(P::client_record(workload.start));
        Client { workload, asks: ServerId(me.0 % protocol.servers()), hints: 0 }
    }

    /// A client that loses its disk gets a new identity. With its old one, servers would take its
    /// requests for duplicates.
    pub(crate) fn replacement_disk<P: ReplicatedLog>(lost: &P::Durable) -> P::Durable {
        match P::starts(lost) {
            0 => P::Durable::default(),
            starts => P::client_record(starts),
        }
    }

    pub fn on_request<P: ReplicatedLog>(
        &mut self,
        protocol: &P,
        access: Access,
        fx: &mut Effects<P>,
    ) {
        self.workload.add(access);
        self.begin_next(protocol, fx);
    }

    fn begin_next<P: ReplicatedLog>(&mut self, protocol: &P, fx: &mut Effects<P>) {
        if self.workload.begin_next().is_some() {
            self.ask(protocol, fx);
        }
    }

    fn ask<P: ReplicatedLog>(&self, protocol: &P, fx: &mut Effects<P>) {
        let Some(access) = self.workload.session.open else { return };
        let operation = self.workload.operation();
        fx.send(protocol.node_of(self.asks), ClientMessage::Ask { operation, access }.into());
        fx.set_timer(P::RETRY, Span::exactly(protocol.retry_us()));
    }

    /// Nobody has answered: the client tries the next server.
    pub fn on_retry<P: ReplicatedLog>(&mut self, protocol: &P, fx: &mut Effects<P>) {
        self.asks = ServerId((self.asks.0 + 1) % protocol.servers());
        self.ask(protocol, fx);
    }

    pub fn on_message<P: ReplicatedLog>(
        &mut self,
        protocol: &P,
        message: &ClientMessage,
        fx: &mut Effects<P>,
    ) {
        let (ClientMessage::Answer { operation, .. } | ClientMessage::NotLeader { operation, .. }) =
            message
        else {
            return;
        };
        if *operation != self.workload.operation() || self.workload.session.open.is_none() {
            return;
        }
        match message {
            ClientMessage::NotLeader { leader: Some(leader), .. }
                if *leader != self.asks && self.hints < HINTS_MAX =>
            {
                self.hints += 1;
                self.asks = *leader;
                self.ask(protocol, fx);
            }
            ClientMessage::Answer { access, .. } => {
                self.finish(protocol, access.action.value(), fx);
            }
            _ => {}
        }
    }

    fn finish<P: ReplicatedLog>(&mut self, protocol: &P, value: Value, fx: &mut Effects<P>) {
        self.workload.session.respond(value);
        self.hints = 0;
        fx.cancel_timer(P::RETRY);
        if let Some(answered) = self.workload.session.answered {
            let (key, value) = (answered.key, answered.action.result());
            let note = match answered.action.changes() {
                false => ClientNote::Finds { key, value },
                true => ClientNote::HasWritten { key, value },
            };
            fx.note(note.into());
            fx.reply(Answer(answered));
        }
        self.begin_next(protocol, fx);
    }

    pub fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        self.workload.rows_in(vec![("asks", self.asks.to_string())], phrases)
    }
}
