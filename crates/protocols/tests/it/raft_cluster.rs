//! A cluster of Raft servers whose timers fire only when they are told to. Servers are counted from 1.

use splitbrain_judge::operation::{Action as Does, Value};
use splitbrain_judge::session::Access;
use splitbrain_protocols::raft::{
    ClientMessage, Message, Raft, ReplicatedLog, Request, Role, Server, ServerId, State, Timer,
};
use splitbrain_protocols::register_clients::workload::OperationId;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::action::{Action, Envelope, FaultBudget};
use splitbrain_testkit::walk::{Watched, configured, violated};

const CLIENT: NodeId = NodeId(0);

pub struct Cluster {
    watched: Watched<Raft>,
    written: u16,
    /// The values in the replies that have reached the client.
    pub replies: Vec<Value>,
    /// Messages with entries, and heartbeats, are lost.
    pub loses_entries: bool,
}

impl Cluster {
    /// With the rules of the extended paper, and what came later only as far as it is named.
    pub fn new(servers: u16, with: &[&str]) -> Cluster {
        Cluster::with(servers, with, &[])
    }

    /// The same with other settings, too.
    pub fn with(servers: u16, with: &[&str], more: &[(&str, &str)]) -> Cluster {
        let later = ["prevote", "sticky", "quorum"];
        let mut settings: Vec<(&str, &str)> =
            later.map(|key| (key, if with.contains(&key) { "on" } else { "off" })).to_vec();
        settings.extend(more);
        let servers = servers.to_string();
        settings.extend([("clients", "1"), ("n", &servers)]);
        Cluster::of(configured(&settings))
    }

    pub fn of(raft: Raft) -> Cluster {
        let watched = Watched::new(raft, &[], FaultBudget::NO_FAULTS);
        let mut cluster =
            Cluster { watched, written: 0, replies: Vec::new(), loses_entries: false };
        cluster.deliver_all();
        cluster
    }

    /// All servers as they are now.
    pub fn servers(&self) -> Vec<Server> {
        let states = self.numbers().map(|server| &self.watched.world.node(self.node(server)).state);
        let servers = states.map(|state| match state {
            Some(State::Server(server)) => server.clone(),
            _ => panic!("a server is down"),
        });
        servers.collect()
    }

    pub fn in_short(&self) -> Vec<String> {
        self.servers().iter().map(in_short).collect()
    }

    fn numbers(&self) -> impl Iterator<Item = u16> + use<> {
        1..=self.watched.protocol.servers
    }

    fn node(&self, server: u16) -> NodeId {
        self.watched.protocol.node_of(ServerId(server - 1))
    }

    /// No run may break a promise.
    fn act(&mut self, action: Action<Raft>) {
        if let Action::Deliver(Envelope { message: Message::Client(message), .. }) = &action
            && let ClientMessage::Answer { access, .. } = message
        {
            self.replies.push(access.action.value());
        }
        let broken = violated(&self.watched.act(action));
        assert!(broken.is_empty(), "{broken:?}");
    }

    pub fn campaign(&mut self, server: u16) {
        self.request(server, Request::TimeOut);
    }

    pub fn request(&mut self, server: u16, request: Request) {
        let node = self.node(server);
        self.finish_write(node);
        self.act(Action::Request { node, request });
    }

    /// A node takes nothing while it waits for its disk.
    fn finish_write(&mut self, node: NodeId) {
        while self.watched.world.node(node).writing {
            self.act(Action::Sync { node });
        }
    }

    /// A server that hears a leader sends the client there.
    pub fn ask(&mut self, server: u16, action: Does) {
        let node = self.node(server);
        let to = match &self.watched.world.node(node).state {
            Some(State::Server(server)) => {
                server.hears.map_or(node, |leader| self.watched.protocol.node_of(leader))
            }
            _ => node,
        };
        self.written += 1;
        let ask = ClientMessage::Ask {
            operation: OperationId { start: 1, number: self.written },
            access: Access { key: b'x', action },
        };
        let message = Message::Client(ask);
        self.finish_write(to);
        self.act(Action::Deliver(Envelope { from: CLIENT, to, message }));
    }

    pub fn write(&mut self, server: u16) {
        let value = i64::from(self.written + 1);
        self.ask(server, Does::Write(Some(value)));
    }

    /// Crashes a server and starts it from its disk.
    pub fn restart(&mut self, server: u16) {
        let node = self.node(server);
        self.act(Action::Crash { node, torn: false });
        self.act(Action::Restart { node, disk_lost: false });
    }

    /// Cuts or heals all links between the servers of both sides.
    pub fn cut(&mut self, side: &[u16], others: &[u16]) {
        for (a, b) in side.iter().flat_map(|a| others.iter().map(move |b| (*a, *b))) {
            let (a, b) = (self.node(a), self.node(b));
            self.act(Action::Cut((a, b)));
            self.act(Action::Cut((b, a)));
        }
    }

    pub fn isolate(&mut self, side: &[u16]) {
        let others: Vec<u16> = self.numbers().filter(|server| !side.contains(server)).collect();
        self.cut(side, &others);
    }

    pub fn heal(&mut self) {
        let cuts: Vec<_> = self.watched.world.cuts().collect();
        cuts.into_iter().for_each(|link| self.act(Action::Heal(link)));
    }

    /// Delivers messages and ends writes until there are no more.
    pub fn deliver_all(&mut self) {
        loop {
            let is_own = |action: &Action<Raft>| {
                matches!(action, Action::Deliver(_) | Action::Drop(_) | Action::Sync { .. })
            };
            let Some(next) = self.watched.world.enabled().into_iter().find(is_own) else { return };
            self.act(match next {
                Action::Deliver(envelope) if self.loses(&envelope) => Action::Drop(envelope),
                next => next,
            });
        }
    }

    /// The messages that are on their way to these servers.
    pub fn on_their_way(&self, to: &[u16]) -> Vec<Envelope<Raft>> {
        let nodes: Vec<NodeId> = to.iter().map(|server| self.node(*server)).collect();
        let enabled = self.watched.world.enabled().into_iter();
        let messages = enabled.filter_map(|action| match action {
            Action::Deliver(envelope) if nodes.contains(&envelope.to) => Some(envelope),
            _ => None,
        });
        messages.collect()
    }

    /// What the server writes gets to disk, and its messages leave.
    pub fn end_write(&mut self, server: u16) {
        let node = self.node(server);
        while self.watched.world.enabled().contains(&Action::Sync { node }) {
            self.act(Action::Sync { node });
        }
    }

    pub fn deliver(&mut self, envelope: Envelope<Raft>) {
        self.act(Action::Deliver(envelope));
    }

    /// Loses the messages to these servers, also those that wait at a cut.
    pub fn lose(&mut self, to: &[u16]) {
        let nodes: Vec<NodeId> = to.iter().map(|server| self.node(*server)).collect();
        for action in self.watched.world.enabled() {
            if let Action::Deliver(envelope) | Action::Drop(envelope) = action
                && nodes.contains(&envelope.to)
            {
                self.act(Action::Drop(envelope));
            }
        }
    }

    /// Delivers messages to these servers, and ends their writes, until there are no more. Then their
    /// leader tells them what is committed.
    pub fn settle_among(&mut self, servers: &[u16]) {
        self.deliver_to(servers);
        servers.iter().for_each(|server| self.beat(*server));
        self.deliver_to(servers);
    }

    fn deliver_to(&mut self, servers: &[u16]) {
        loop {
            servers.iter().for_each(|server| self.end_write(*server));
            let Some(next) = self.on_their_way(servers).into_iter().next() else { return };
            self.deliver(next);
        }
    }

    fn loses(&self, envelope: &Envelope<Raft>) -> bool {
        self.loses_entries && matches!(envelope.message, Message::AppendEntries(_))
    }

    /// Lets a leader's heartbeat timer fire.
    pub fn beat(&mut self, server: u16) {
        let node = self.node(server);
        let leads = match &self.watched.world.node(node).state {
            Some(State::Server(server)) => matches!(server.role, Role::Leader(_)),
            _ => false,
        };
        if leads {
            self.act(Action::Fire { node, timer: Timer::Heartbeat });
        }
    }

    /// Lets all leaders send heartbeats, too, until nothing changes any more.
    pub fn settle(&mut self) {
        self.deliver_all();
        loop {
            let before = self.in_short();
            self.numbers().for_each(|server| self.beat(server));
            self.deliver_all();
            if self.in_short() == before {
                return;
            }
        }
    }
}

/// `3L 1 1 3 | 3`: leader of term 3, the terms of its log, and its commit index.
fn in_short(server: &Server) -> String {
    let leads = if matches!(server.role, Role::Leader(_)) { "L" } else { "" };
    let entries = server.log.after(0);
    let terms = entries.iter().map(|entry| format!(" {}", entry.term));
    format!("{}{leads}{} | {}", server.term, terms.collect::<String>(), server.commit)
}

pub fn role(server: &Server) -> &'static str {
    match server.role {
        Role::Follower => "follower",
        Role::PreCandidate(_) => "pre-candidate",
        Role::Candidate(_) => "candidate",
        Role::Leader(_) => "leader",
    }
}
