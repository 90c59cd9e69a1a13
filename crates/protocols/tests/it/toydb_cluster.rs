//! A cluster of Raft servers that obeys the commands of toyDB's scripts. As there, messages keep
//! their order, a partition loses them when they are sent, and disks take no time. Node 0 is the
//! client, so that servers have the numbers of the scripts.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value as Json, json};
use splitbrain_judge::operation::{Action as Does, Value};
use splitbrain_judge::session::Access;
use splitbrain_protocols::raft::{
    AppendEntries, AppendResult, ClientMessage, Message, Position, Raft, Request, Server, State,
    Timer,
};
use splitbrain_protocols::register_clients::workload::OperationId;
use splitbrain_sim::protocol::{Effect, NodeId, Protocol};
use splitbrain_sim::world::action::{Action, Envelope, FaultBudget};
use splitbrain_testkit::walk::{Watched, configured, violated};

use crate::raft_cluster::role;

const CLIENT: NodeId = NodeId(0);

pub struct ToyCluster {
    watched: Watched<Raft>,
    pending: Vec<Envelope<Raft>>,
    /// The servers on one side of the partition.
    side: BTreeSet<u16>,
    /// The ticks since the timer of a server was set.
    ticks: BTreeMap<u16, u16>,
    heartbeat_ticks: Option<u16>,
    election_ticks: Option<u16>,
    /// The answers to candidates, as the scripts record them.
    pub votes: Vec<Json>,
    /// What the client asked for, such as `get a`, and the value in the answer once it has come.
    pub asked: Vec<(String, Option<Value>)>,
}

/// A number for a value of the scripts, which may be a word.
pub fn value_of(word: &str) -> Value {
    (word != "None").then(|| i64::from_str_radix(word, 36).expect(word))
}

fn option(command: &str, name: &str) -> Option<u16> {
    command.split(' ').find_map(|word| word.strip_prefix(name)?.parse().ok())
}

impl ToyCluster {
    /// Carries out the command `cluster`, with the rules of the extended paper.
    pub fn new(command: &str) -> ToyCluster {
        let servers = option(command, "nodes=").expect(command);
        let raft = configured(&[
            ("clients", "1"),
            ("n", &servers.to_string()),
            ("prevote", "off"),
            ("sticky", "off"),
            ("quorum", "off"),
        ]);
        let mut cluster = ToyCluster {
            watched: Watched::new(raft, &[], FaultBudget::NO_FAULTS),
            pending: Vec::new(),
            side: BTreeSet::new(),
            ticks: BTreeMap::new(),
            heartbeat_ticks: option(command, "heartbeat_interval="),
            election_ticks: option(command, "election_timeout="),
            votes: Vec::new(),
            asked: Vec::new(),
        };
        // In toyDB a server that is alone leads at once.
        if let Some(leader) = option(command, "leader=").or((servers == 1).then_some(1)) {
            cluster.campaign(leader);
            cluster.obey("stabilize heartbeat=true");
        }
        cluster
    }

    pub fn server(&self, number: u16) -> &Server {
        match &self.watched.world.node(NodeId(number)).state {
            Some(State::Server(server)) => server,
            _ => panic!("server {number} is down"),
        }
    }

    pub fn obey(&mut self, command: &str) {
        let words: Vec<&str> = command.split(' ').collect();
        let mut servers: Vec<u16> = words.iter().filter_map(|word| word.parse().ok()).collect();
        if servers.is_empty() {
            servers.extend(1..=self.watched.protocol.servers);
        }
        let each = servers.iter().copied();
        match words[0] {
            "cluster" => *self = ToyCluster::new(command),
            "partition" => self.side = each.collect(),
            "heal" => self.side.clear(),
            "campaign" => each.for_each(|server| self.campaign(server)),
            "heartbeat" => each.for_each(|server| self.beat(server)),
            "tick" => each.for_each(|server| self.tick(server)),
            "restart" => each.for_each(|server| self.restart(server)),
            "put" | "get" => self.ask(servers[0], words[0], words[2]),
            "deliver" => self.deliver(&servers, option(command, "from=")),
            "step" => self.step(servers[0], command.split('\'').nth(1).expect(command)),
            "stabilize" => {
                self.stabilize(&servers);
                if words.contains(&"heartbeat=true") {
                    let leaders = each.filter(|server| role(self.server(*server)) == "leader");
                    let latest = leaders.max_by_key(|server| self.server(*server).term);
                    self.beat(latest.expect("a leader"));
                    self.stabilize(&servers);
                }
            }
            "status" | "log" | "state" => {}
            _ => panic!("unknown command: {command}"),
        }
    }

    /// Lets a server act, and ends its write. No action may break a promise.
    fn act(&mut self, server: u16, action: Action<Raft>) {
        let (node, mut found) = (NodeId(server), Vec::new());
        let Watched { protocol, world, seen } = &mut self.watched;
        let effects = world.apply(protocol, &action);
        protocol.observe(seen, &*world, &mut found);
        assert_eq!(violated(&found), [""; 0]);
        for effect in effects {
            match effect {
                Effect::Send { to, message } => self.send(Envelope { from: node, to, message }),
                Effect::SetTimer { .. } => _ = self.ticks.remove(&server),
                _ => {}
            }
        }
        if self.watched.world.enabled().contains(&Action::Sync { node }) {
            self.act(server, Action::Sync { node });
        }
    }

    fn send(&mut self, envelope: Envelope<Raft>) {
        let (from, to) = (envelope.from.0, envelope.to.0);
        match &envelope.message {
            Message::Client(ClientMessage::Answer { operation, access }) => {
                self.asked[usize::from(operation.number) - 1].1 = Some(access.action.value());
            }
            Message::Vote { term, is_granted, .. } => {
                self.votes
                    .push(json!({"from": from, "for": to, "term": term, "granted": is_granted}));
            }
            _ => {}
        }
        if envelope.to != CLIENT && self.side.contains(&from) == self.side.contains(&to) {
            self.pending.push(envelope);
        }
    }

    /// Delivers what is on its way to these servers, but not what they send in return.
    fn deliver(&mut self, to: &[u16], from: Option<u16>) {
        let is_due = |envelope: &mut Envelope<Raft>| {
            to.contains(&envelope.to.0) && from.is_none_or(|from| from == envelope.from.0)
        };
        let due: Vec<_> = self.pending.extract_if(.., is_due).collect();
        for envelope in due {
            self.act(envelope.to.0, Action::Deliver(envelope));
        }
    }

    fn stabilize(&mut self, servers: &[u16]) {
        while self.pending.iter().any(|envelope| servers.contains(&envelope.to.0)) {
            self.deliver(servers, None);
        }
    }

    fn campaign(&mut self, server: u16) {
        self.act(server, Action::Request { node: NodeId(server), request: Request::TimeOut });
    }

    fn beat(&mut self, server: u16) {
        self.act(server, Action::Fire { node: NodeId(server), timer: Timer::Heartbeat });
    }

    fn tick(&mut self, server: u16) {
        let ticks = Some(*self.ticks.entry(server).and_modify(|ticks| *ticks += 1).or_insert(1));
        match role(self.server(server)) == "leader" {
            true if ticks == self.heartbeat_ticks => self.beat(server),
            false if ticks == self.election_ticks => self.campaign(server),
            _ => {}
        }
    }

    fn restart(&mut self, server: u16) {
        self.act(server, Action::Crash { node: NodeId(server), torn: false });
        self.act(server, Action::Restart { node: NodeId(server), disk_lost: false });
    }

    /// A follower of toyDB passes the request on to its leader; here the client does.
    fn ask(&mut self, server: u16, verb: &str, object: &str) {
        self.asked.push((format!("{verb} {object}"), None));
        let written = object.split_once('=').map(|(_, value)| Does::Write(value_of(value)));
        let message = Message::Client(ClientMessage::Ask {
            operation: OperationId { start: 1, number: self.asked.len() as u16 },
            access: Access {
                key: object.as_bytes()[0],
                action: written.unwrap_or(Does::Read(None)),
            },
        });
        let to = NodeId(self.server(server).hears.map_or(server, |leader| leader.0 + 1));
        self.pending.push(Envelope { from: CLIENT, to, message });
        self.deliver(&[server], Some(CLIENT.0));
    }

    /// Delivers a heartbeat or a refusal that the script has made up.
    fn step(&mut self, server: u16, text: &str) {
        let sent: Json = serde_json::from_str(text).expect(text);
        let number = |json: &Json| json.as_u64().expect(text) as u32;
        let term = number(&sent["term"]);
        let message = if let Some(beat) = sent["message"].get("Heartbeat") {
            let previous = Position { term, index: number(&beat["last_index"]) };
            let (entries, commit) = (Vec::new(), number(&beat["commit_index"]));
            Message::AppendEntries(AppendEntries { term, previous, entries, commit, round: 0 })
        } else {
            let previous = number(&sent["message"]["AppendResponse"]["reject_index"]);
            let hint = Position { term, index: previous - 1 };
            Message::Appended { term, round: 0, result: AppendResult::Refused { previous, hint } }
        };
        let from = NodeId(number(&sent["from"]) as u16);
        self.act(server, Action::Deliver(Envelope { from, to: NodeId(server), message }));
    }
}
