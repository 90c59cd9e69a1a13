//! The master: notices which servers fail, and tells all others of the new chain.

use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::chain::{Chain, ChainReplication, Message, Note, Record, ServerId, Timer};

/// How long the master hears nothing from a server before it takes it for dead. A server's lease is
/// shorter and counts from an earlier moment.
const PATIENCE_US: u64 = 140_000;
/// When the master looks again at a server that it could not leave out yet.
const RETRY_US: u64 = 40_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Master {
    pub chain: Chain,
    /// The server with a new predecessor. It has to say how far it is before others are told of the
    /// chain.
    told_first: Option<ServerId>,
    /// The last such server that has answered, and the number of its updates.
    has: Option<(ServerId, u16)>,
    /// The newest server, as long as it is not ready.
    pub joins: Option<ServerId>,
    /// The reading of the master's clock at which the lease of each server is surely over.
    leases_over_us: Vec<u64>,
}

impl Master {
    pub fn start(
        protocol: &ChainReplication,
        disk: &Record,
        fx: &mut Effects<ChainReplication>,
    ) -> Master {
        let (chain, told_first, joins) = match disk {
            Record::Master { chain, told_first, joins } => (chain.clone(), *told_first, *joins),
            _ => (protocol.first_chain(), None, None),
        };
        let leases_over_us = vec![0; usize::from(protocol.servers)];
        let mut master = Master { chain, told_first, has: None, joins, leases_over_us };
        for server in master.chain.clone().servers() {
            master.wait_for(server, fx);
        }
        if let Some(first) = told_first {
            master.tell(protocol, first, fx);
        }
        master
    }

    fn wait_for(&mut self, server: ServerId, fx: &mut Effects<ChainReplication>) {
        let over_us = fx.clock_us().saturating_add(PATIENCE_US);
        self.leases_over_us[usize::from(server.0)] = over_us;
        fx.set_timer(Timer::Patience(server), Span::exactly(PATIENCE_US));
    }

    pub fn on_message(
        &mut self,
        protocol: &ChainReplication,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<ChainReplication>,
    ) {
        if from.0 < protocol.clients {
            if self.told_first.is_none() {
                fx.send(from, Message::Chain { chain: self.chain.clone(), has: 0 });
            }
            return;
        }
        let server = protocol.server_of(from);
        if self.chain.contains(server) {
            self.wait_for(server, fx);
        }
        match message {
            Message::Join { version } if *version == self.chain.version => {
                self.take_in(protocol, server, fx);
            }
            Message::Join { .. } | Message::Lookup => self.tell(protocol, server, fx),
            Message::Has { version, length, asked_us } if *version == self.chain.version => {
                if [self.told_first, self.joins].contains(&Some(server)) {
                    self.told_first = None;
                    self.has = Some((server, *length));
                    self.tell_others(protocol, server, fx);
                }
                if self.joins == Some(server) {
                    fx.send(from, Message::Lease { version: *version, asked_us: *asked_us });
                }
            }
            // A server that is not ready sends no `Alive`, so only this tells it of a new chain.
            Message::Has { .. } => self.tell(protocol, server, fx),
            Message::Alive { .. } if !self.chain.contains(server) => {
                self.tell(protocol, server, fx);
            }
            Message::Alive { version, asked_us } => {
                let knows_chain = *version == self.chain.version;
                if knows_chain && self.told_first == Some(server) {
                    self.tell(protocol, server, fx);
                }
                self.joins = self.joins.filter(|joins| !(knows_chain && *joins == server));
                let may_know = self.told_first.is_none_or(|first| first == server);
                let version = if may_know { self.chain.version } else { *version };
                fx.send(from, Message::Lease { version, asked_us: *asked_us });
            }
            _ => {}
        }
    }

    /// Tells a server of the chain, unless another one has to be told first.
    fn tell(
        &self,
        protocol: &ChainReplication,
        server: ServerId,
        fx: &mut Effects<ChainReplication>,
    ) {
        if self.told_first.is_none_or(|first| first == server) {
            let successor = self.chain.successor(server).map(|member| member.server);
            let has = self.has.filter(|(known, _)| Some(*known) == successor);
            let has = has.map_or(0, |(_, length)| length);
            let message = Message::Chain { chain: self.chain.clone(), has };
            fx.send(protocol.node_of(server), message);
        }
    }

    fn tell_others(
        &self,
        protocol: &ChainReplication,
        told: ServerId,
        fx: &mut Effects<ChainReplication>,
    ) {
        for server in self.chain.servers().filter(|server| *server != told) {
            self.tell(protocol, server, fx);
        }
        for client in protocol.client_ids() {
            fx.send(client, Message::Chain { chain: self.chain.clone(), has: 0 });
        }
    }

    /// A server joins behind the tail, one at a time.
    fn take_in(
        &mut self,
        protocol: &ChainReplication,
        server: ServerId,
        fx: &mut Effects<ChainReplication>,
    ) {
        if self.chain.contains(server) || self.told_first.is_some() || self.joins.is_some() {
            return;
        }
        fx.note(Note::TakesIn(server));
        self.chain = self.chain.with(server);
        self.joins = Some(server);
        self.wait_for(server, fx);
        self.change(protocol, Some(server), server, fx);
    }

    /// A server was silent for too long. The last one that has everything stays in the chain.
    pub(crate) fn on_patience(
        &mut self,
        protocol: &ChainReplication,
        server: ServerId,
        fx: &mut Effects<ChainReplication>,
    ) {
        if !self.chain.contains(server) {
            return;
        }
        let left = self.chain.without(server);
        let has_everything = left.servers().any(|other| self.joins != Some(other));
        let is_busy = self.told_first.is_some_and(|first| first != server);
        let may_act = fx.clock_us() < self.leases_over_us[usize::from(server.0)];
        if !has_everything || is_busy || protocol.has_leases && may_act {
            return fx.set_timer(Timer::Patience(server), Span::exactly(RETRY_US));
        }
        fx.note(Note::Suspects(server));
        let predecessor = self.chain.predecessor(server);
        let successor = self.chain.successor(server).map(|member| member.server);
        let first = if predecessor.is_some() { successor } else { None };
        self.chain = left;
        self.joins = self.joins.filter(|joins| *joins != server);
        self.change(protocol, first, server, fx);
    }

    /// Writes the new chain down and tells the others of it, first of all the server whose
    /// predecessor is new.
    fn change(
        &mut self,
        protocol: &ChainReplication,
        first: Option<ServerId>,
        changed: ServerId,
        fx: &mut Effects<ChainReplication>,
    ) {
        self.told_first = first;
        let Master { chain, told_first, joins, .. } = self;
        let chain = chain.clone();
        fx.write_forced(Record::Master { chain, told_first: *told_first, joins: *joins });
        match first {
            Some(first) => self.tell(protocol, first, fx),
            None => self.tell_others(protocol, changed, fx),
        }
    }

    pub fn rows(&self) -> StateRows {
        let mut rows = vec![("chain", self.chain.to_string())];
        let states = [("waits for", self.told_first), ("joins", self.joins)];
        rows.extend(states.into_iter().filter_map(|(label, id)| Some((label, id?.to_string()))));
        rows
    }
}
