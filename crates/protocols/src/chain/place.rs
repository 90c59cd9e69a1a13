//! A server's place in the chain: what it does when its neighbours change.

use splitbrain_sim::protocol::Effects;
use splitbrain_sim::time::Span;

use crate::chain::server::{HEARTBEAT_US, Server};
use crate::chain::{Chain, ChainReplication, Message, Note, Timer};
use crate::register_clients::log::Log;

impl Server {
    /// Rule 3: the master has changed the chain. Its version is on disk before the server acts on
    /// it: after a restart, an older chain could make it a second tail.
    pub(super) fn on_chain(
        &mut self,
        protocol: &ChainReplication,
        chain: &Chain,
        has: u16,
        fx: &mut Effects<ChainReplication>,
    ) {
        if chain.version <= self.chain.version || chain.version < self.version {
            return self.on_chain_again(protocol, chain, fx);
        }

        let old = std::mem::replace(&mut self.chain, chain.clone());
        self.version = chain.version;
        self.is_ready &= chain.contains(self.id);
        self.store(fx);

        if !chain.contains(self.id) {
            fx.note(Note::IsLeftOut);
            return self.report(protocol, fx);
        }

        if let Some(predecessor) = chain.predecessor(self.id) {
            if old.predecessor(self.id) != Some(predecessor) {
                self.meet_predecessor(protocol, fx);
            }
        } else if old.predecessor(self.id).is_some() {
            fx.note(Note::IsHead);
        }

        match chain.successor(self.id) {
            None if self.is_ready => {
                let was_before = old.successor(self.id).is_some();
                if was_before {
                    fx.note(Note::IsTail);
                }
                if self.acknowledged < self.length() {
                    self.commit(protocol, was_before, fx);
                }
            }
            successor if old.successor(self.id) != successor => {
                self.successor_since = chain.version;
                self.passed = if protocol.resends { has } else { self.length() };
                self.pass(protocol, fx);
            }
            _ => {}
        }
    }

    /// The master has not heard from everybody who has a new neighbour.
    fn on_chain_again(
        &self,
        protocol: &ChainReplication,
        chain: &Chain,
        fx: &mut Effects<ChainReplication>,
    ) {
        if *chain == self.chain && self.predecessor_since == chain.version {
            self.say_how_far(protocol, fx);
        }
        // Heartbeats repeat updates, but a joining successor must also hear that there are none.
        let is_never_repeated = self.successor_since > 0 && self.history.is_empty();
        if *chain == self.chain && (self.successor_since == chain.version || is_never_repeated) {
            self.pass(protocol, fx);
        }
    }

    /// A server that was left out forgets what it had: its new predecessor passes everything on.
    fn meet_predecessor(
        &mut self,
        protocol: &ChainReplication,
        fx: &mut Effects<ChainReplication>,
    ) {
        self.predecessor_since = self.chain.version;
        if !self.is_ready {
            self.history = Log::default();
            self.acknowledged = 0;
        }
        self.say_how_far(protocol, fx);
    }

    fn say_how_far(&self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        let (version, length) = (self.chain.version, self.length());
        fx.send(protocol.master(), Message::Has { version, length, asked_us: fx.clock_us() });
    }

    /// Tells the master that it is there, and will do so again after a while.
    pub(super) fn report(&self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        let version = self.chain.version;
        let is_restarted = version == 0;
        if !is_restarted && !self.chain.contains(self.id) {
            fx.send(protocol.master(), Message::Join { version });
        } else if !is_restarted && !self.is_ready {
            self.say_how_far(protocol, fx);
        } else {
            fx.send(protocol.master(), Message::Alive { version, asked_us: fx.clock_us() });
        }
        fx.set_timer(Timer::Heartbeat, Span::exactly(HEARTBEAT_US));
    }
}
