//! The client: sends writes to the head and reads to the tail, and asks the master when nobody
//! answers.

use splitbrain_judge::operation::{Action, Value};
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::chain::{Chain, ChainReplication, Message, Note, Record, ServerId, Timer};
use crate::register_clients::Answer;
use crate::register_clients::workload::Workload;
use crate::view::phrases::Phrases;

/// A message and a forced write of the usual network take less time.
const HOP_US: u64 = 25_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    pub workload: Workload,
    /// The newest chain that the client has heard of.
    pub chain: Chain,
    /// The place in the chain of the server that it reads from, if any may answer.
    nearest: u16,
}

impl Client {
    pub fn start(
        protocol: &ChainReplication,
        me: NodeId,
        disk: &Record,
        fx: &mut Effects<ChainReplication>,
    ) -> Client {
        let starts = if let Record::Client { starts } = disk { *starts } else { 0 };
        let workload = Workload::new(starts);
        fx.write_forced(Record::Client { starts: workload.start });
        Client { workload, chain: protocol.first_chain(), nearest: me.0 }
    }

    pub fn on_request(
        &mut self,
        protocol: &ChainReplication,
        access: Access,
        fx: &mut Effects<ChainReplication>,
    ) {
        self.workload.add(access);
        self.begin_next(protocol, fx);
    }

    fn begin_next(&mut self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        if self.workload.begin_next().is_some() {
            self.ask(protocol, fx);
        }
    }

    /// The server that the open operation is for.
    fn server(&self, protocol: &ChainReplication) -> Option<ServerId> {
        let action = self.workload.session.open?.action;
        if protocol.may_read_anywhere(action) {
            return self.chain.servers().cycle().nth(usize::from(self.nearest));
        }
        if matches!(action, Action::Read(_)) { self.chain.tail() } else { self.chain.head() }
    }

    fn ask(&self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        if let Some(access) = self.workload.session.open
            && let Some(server) = self.server(protocol)
        {
            let operation = self.workload.operation();
            fx.send(protocol.node_of(server), Message::Ask { operation, access });
            let hops = u64::from(protocol.servers) + 1;
            fx.set_timer(Timer::Retry, Span::exactly(hops * HOP_US));
        }
    }

    /// Nobody has answered: the client reads elsewhere, or asks for the chain.
    pub fn on_retry(&mut self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        let Some(access) = self.workload.session.open else { return };
        if protocol.may_read_anywhere(access.action) {
            self.nearest = (self.nearest + 1) % protocol.servers;
        }
        fx.send(protocol.master(), Message::Lookup);
        self.ask(protocol, fx);
    }

    pub fn on_message(
        &mut self,
        protocol: &ChainReplication,
        message: &Message,
        fx: &mut Effects<ChainReplication>,
    ) {
        match message {
            Message::Chain { chain, .. } if chain.version > self.chain.version => {
                let asked = self.server(protocol);
                self.chain = chain.clone();
                if self.server(protocol) != asked {
                    self.ask(protocol, fx);
                }
            }
            Message::Answer { operation, access }
                if *operation == self.workload.operation()
                    && self.workload.session.open.is_some() =>
            {
                self.finish(protocol, access.action.value(), fx);
            }
            _ => {}
        }
    }

    fn finish(
        &mut self,
        protocol: &ChainReplication,
        value: Value,
        fx: &mut Effects<ChainReplication>,
    ) {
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
        self.begin_next(protocol, fx);
    }

    pub(crate) fn rows_in(&self, protocol: &ChainReplication, phrases: Phrases) -> StateRows {
        let mut own = vec![("chain", self.chain.to_string())];
        if let Some(server) = self.server(protocol) {
            own.push(("contacts", server.to_string()));
        }
        self.workload.rows_in(own, phrases)
    }
}
