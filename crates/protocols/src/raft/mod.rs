//! Raft: servers elect a leader, which replicates its log to the others. Ongaro and Ousterhout, "In
//! Search of an Understandable Consensus Algorithm", extended version, 2014 (cited as *paper*);
//! Ongaro, "Consensus: Bridging Theory and Practice", 2014 (cited as *dissertation*, and below by
//! section alone).
//!
//! Clients get linearizable registers, which are available as long as a majority of the servers is
//! up and connected.
//!
//! # Figure 2 of the paper, by function
//!
//! | figure 2                           | file             | function                        |
//! | ---------------------------------- | ---------------- | ------------------------------- |
//! | State                              | `server.rs`      | `Server`; persisted in `react`  |
//! | State on leaders                   | `leader.rs`      | `Follower`                      |
//! | RequestVote RPC, receiver          | `election.rs`    | `judge_candidate`               |
//! | AppendEntries RPC, receiver        | `replication.rs` | `on_append`                     |
//! | All servers: apply entries         | `replication.rs` | `commit_and_apply`              |
//! | All servers: a higher term         | `server.rs`      | `advance_term`                  |
//! | Followers: election timeout        | `election.rs`    | `on_silence`, `on_time_out`     |
//! | Candidates: start an election      | `election.rs`    | `start_election`                |
//! | Candidates: votes of a majority    | `election.rs`    | `on_vote`, `count_vote`         |
//! | Candidates: a new leader           | `replication.rs` | `check_leader_term`             |
//! | Leaders: upon election, heartbeats | `replication.rs` | `become_leader`, `on_heartbeat` |
//! | Leaders: a client's command        | `reads.rs`       | `on_ask`                        |
//! | Leaders: `nextIndex`, `matchIndex` | `replication.rs` | `send_entries`, `on_appended`   |
//! | Leaders: `commitIndex`             | `replication.rs` | `advance_commit_index`          |
//!
//! Figure 2 is the core of rules 1 to 7 below. These parts of those rules are not in the figure:
//!
//! | addition                           | rule | file             | function           |
//! | ---------------------------------- | ---- | ---------------- | ------------------ |
//! | PreVote (9.6)                      | 3    | `election.rs`    | `on_time_out`      |
//! | Ignoring candidates (4.2.3)        | 3    | `election.rs`    | `judge_candidate`  |
//! | The leader's quorum check (6.2)    | 3    | `replication.rs` | `on_heartbeat`     |
//! | Random timeouts (3.4)              | 3    | `election.rs`    | `on_silence`       |
//! | A new leader's no-op (6.4)         | 6    | `replication.rs` | `start_serving`    |
//! | Client sessions (6.3)              | 7    | `replication.rs` | `commit_and_apply` |
//!
//! Each later rule is an extension that a first reading can skip: 8 is in `reads.rs`, 9 in
//! `snapshot.rs`, 10 in `transfer.rs`, 11 and 12 in `change.rs`, 13 in `lease.rs` and 14 in
//! `recovery.rs`. `observer.rs` checks the properties.
//!
//! # Rules
//!
//! Behind each rule are the keys of the parameters that break it. In the code, a comment at each
//! switch says that a value "breaks" a rule, or that it "is a variant", which is as correct as the
//! default. Most values that break a rule are bugs that we have planted. Those that only turn off
//! an addition in the table above are not: they leave Raft as in figure 2, with the safety
//! properties of figure 3, and lose what the addition is for.
//!
//! 1. A server votes once per term, and persists its vote before it replies (3.4, 3.8; `vote`).
//! 2. A server votes only for a candidate whose log is at least as up-to-date as its own (3.6.1;
//!    `newer`). A majority elects, and a majority commits (`majority`).
//! 3. PreVote: a server checks that it could win before it starts an election (9.6; `prevote`). A
//!    server ignores candidates while it hears from a leader (4.2.3; `sticky`). A leader that hears
//!    from no majority steps down (6.2; `quorum`). Election timeouts are random (3.4; `timeouts`).
//! 4. `AppendEntries` names the entry that precedes the new ones. A follower without that entry
//!    rejects the request (3.5; `match`). A follower removes entries only where they conflict
//!    (paper, figure 2; `cut`), and rejects a leader with a stale term (3.3; `acks`).
//! 5. Entries are on disk before they are acknowledged (3.8; `store`).
//! 6. An entry of the leader's own term is committed when a majority has it, and so are all earlier
//!    entries (3.6.2; `commit`). A new leader appends a no-op, to have such an entry (6.4; `noop`).
//!    A follower commits only entries that it knows to match the leader's (paper, figure 2;
//!    `commit`).
//! 7. Each server applies the committed commands in log order, each command once, however often its
//!    client has sent it (6.3; `sessions`).
//! 8. A leader answers a read when it has committed an entry of its term, and a majority has
//!    acknowledged a heartbeat that was sent after the read arrived (6.4; `reads`).
//! 9. When a log grows longer than the setting `compact`, a snapshot of the state machine replaces
//!    its committed entries (5.1; `snapshot`). A follower that lacks some of those entries receives
//!    the snapshot, but keeps its log if the log has the snapshot's last entry (paper, figure 13;
//!    `install`).
//! 10. A leader transfers leadership only to a server that has its whole log, and accepts no writes
//!     during the transfer (3.10; `transfer`).
//! 11. A server uses the latest configuration in its log, committed or not. It votes and accepts
//!     entries without checking that it is a member itself (4.1; `vote`). A leader changes one
//!     server at a time, once the previous change and an entry of its own term are committed
//!     (Ongaro on raft-dev, July 2015; `change`). A new server first catches up (4.2.1; `catchup`).
//!     A removed leader leads until its removal is committed (4.2.2; `removed`). A configuration
//!     may have learners, which receive the log and have no vote.
//! 12. A leader changes several servers by joint consensus: during the change, a quorum is a
//!     majority of the old voters together with a majority of the new ones (4.3; `joint`).
//! 13. With `reads=lease` a leader answers reads locally, for so many ms (the setting `lease`)
//!     after sending heartbeats that a majority has acknowledged. For one election timeout after a
//!     heartbeat or a restart, a server neither votes nor starts an election, whatever arrives
//!     (`sticky`). That covers the lease if clock drift is small (6.4.1). A leader that transfers
//!     leadership gives up its lease (`transfer`).
//! 14. A server that restarts with a corrupt entry fetches it from another server. It discards the
//!     entry only if its leader lacks it or, as leader, if a majority made of other servers does
//!     (Alagappan et al., FAST 2018; `rot`).
//!
//! The caveats are in `protocol.toml`.

mod change;
mod election;
mod first_logs;
mod hashes;
mod leader;
mod lease;
mod log;
mod members;
mod messages;
mod observer;
mod params;
mod reads;
mod recovery;
mod replication;
mod requests;
mod server;
mod snapshot;
pub mod stories;
mod transfer;
pub mod view;

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{
    Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;
use splitbrain_sim::world_view::WorldView;

pub use crate::raft::first_logs::FirstLogs;
pub use crate::raft::leader::{Follower, Leader};
pub use crate::raft::log::{Content, Entries, Entry, Log, Position, entries_text};
pub use crate::raft::members::{Change, Members, Obstacle, Servers};
pub use crate::raft::messages::*;
pub use crate::raft::observer::*;
pub use crate::raft::params::{
    Changes, Commit, Enough, Install, Joint, Reads, Recovery, Snapshots, Store, Vote,
};
pub use crate::raft::requests::Request;
pub use crate::raft::server::{Role, Server};
pub use crate::raft::snapshot::Snapshot;
use crate::register_clients::Answer;
use crate::replicated_log::{self, Stimulus, Timeouts};
pub use crate::replicated_log::{
    Client, ClientMessage, ClientNote, Command, Machine, Node, ReplicatedLog, ServerId,
};
use crate::view::phrases::{PhrasedState, Phrases};

/// The Raft protocol with its settings: the cluster's size, and which rules are kept or broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Raft {
    pub clients: u16,
    pub servers: u16,
    /// How many voters form a quorum.
    pub enough: Enough,
    pub vote: Vote,
    /// Whether a server votes only for a candidate whose log is at least as up-to-date as its own.
    pub compares_logs: bool,
    /// Whether a follower accepts entries only if its log has the preceding entry with the same
    /// term: the consistency check of `AppendEntries`.
    pub checks_match: bool,
    /// Whether a follower truncates its log on every `AppendEntries`, even without a conflict.
    pub cuts_always: bool,
    pub commit: Commit,
    pub store: Store,
    /// Whether a follower accepts entries from a leader with a stale term.
    pub takes_old_terms: bool,
    /// Whether a new leader appends a no-op entry.
    pub has_noop: bool,
    pub has_random_timeouts: bool,
    /// Whether a leader steps down after an election timeout without replies from a majority.
    pub checks_quorum: bool,
    pub has_pre_vote: bool,
    /// Whether a server ignores vote requests while it hears from a leader.
    pub is_sticky: bool,
    pub reads: Reads,
    /// Whether the state machine uses client sessions to apply a retried command only once.
    pub has_sessions: bool,
    /// The number of log entries above which a server takes a snapshot; `None` turns compaction
    /// off.
    pub entries_max: Option<u32>,
    pub snapshots: Snapshots,
    pub install: Install,
    /// Whether a leadership transfer waits until its target has the leader's whole log.
    pub waits_for_successor: bool,
    /// Whether a leader keeps serving reads under its lease after it has sent `TimeoutNow`.
    pub keeps_lease: bool,
    pub lease_us: u64,
    /// The initial configuration, which applies until the log contains another.
    pub first_members: Members,
    pub changes: Changes,
    pub joint: Joint,
    /// Whether a new server must catch up with the leader's log before it becomes a voter.
    pub new_servers_learn: bool,
    /// Whether a leader steps down, and starts no more elections, as soon as it appends its own
    /// removal, without waiting for the commit.
    pub leaves_at_once: bool,
    pub recovery: Recovery,
    /// Whether a leader uses the hint in a follower's rejection to lower `nextIndex` by more than
    /// one entry.
    pub gives_hints: bool,
    /// Whether an `AppendEntries` request carries at most one entry.
    pub sends_one: bool,
    pub first_logs: FirstLogs,
    pub timeouts: Timeouts,
}

pub type State = Node<Server>;

impl Raft {
    /// Returns the range from which an election timeout is drawn. Random timeouts make split votes
    /// rare (rule 3; dissertation §3.4).
    pub(crate) fn election_span(&self) -> Span {
        if !self.has_random_timeouts {
            // `timeouts=fixed` breaks rule 3: candidates can split the vote again and again.
            return Span::exactly(self.timeouts.election_us);
        }
        self.timeouts.election()
    }

    /// Whether the servers in `agree` are a quorum of `members`, and so can elect a leader or
    /// commit an entry (rule 2). Unlike [`Members::decide`], this obeys settings that weaken the
    /// quorum.
    fn is_quorum(&self, members: Members, agree: Servers) -> bool {
        let Members { voters, outgoing, .. } = members;
        let members = match self.joint {
            // `joint=new` breaks rule 12: the old voters have no say.
            Joint::New => Members::new(voters),
            _ => members,
        };

        // `majority=half` and `majority=one` break rule 2: two such quorums need not overlap.
        let has_enough = |group: Servers| match self.enough {
            Enough::Majority => false,
            Enough::Half => 2 * agree.shared(group) >= group.len(),
            Enough::One => group.is_empty() || agree.shared(group) > 0,
        };
        members.decide(agree) || has_enough(voters) && has_enough(outgoing)
    }
}

impl Protocol for Raft {
    type Message = Message;
    type Timer = Timer;
    type Choice = Never;
    type Request = Request;
    type Response = Answer;
    type Note = Note;
    type Durable = Record;
    type State = State;
    type Observer = Seen;
    type Finding = Finding;

    replicated_log::delegate_to_node!();

    /// Returns the contents of the disk that replaces a lost one. With leases, a server's new disk
    /// is not blank, because the server may have acknowledged a lease and must treat its next start
    /// as a restart (rule 13).
    fn replacement_disk(&self, me: NodeId, lost: &Record) -> Record {
        match lost {
            Record::Server { .. } if self.reads == Reads::Lease => Record::Server {
                term: self.first_logs.term(),
                voted_for: None,
                log: self.first_logs.of(self.server_of(me)),
            },
            _ => Client::replacement_disk::<Self>(lost),
        }
    }

    /// Returns how many log entries bit rot can damage: those after the snapshot, and none while
    /// the server is running, because it then reads its log from memory.
    fn rot_places(&self, _: NodeId, disk: &Record, state: Option<&State>) -> u32 {
        if state.is_some() {
            return 0;
        }
        disk.log().map_or(0, |log| log.length() - log.start().index)
    }

    fn rot(&self, _: NodeId, place: u32, disk: &mut Record, _: Option<&mut State>) {
        if let Record::Server { log, .. } = disk {
            log.rot(log.start().index + 1 + place);
        }
    }

    fn reads_clock(&self) -> bool {
        self.reads == Reads::Lease
    }

    fn stall_timeout_us(&self) -> u64 {
        self.timeouts.stall_us()
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        Request::parse(self, node, word)
    }

    fn disk(&self, me: NodeId, disk: &Record) -> StateRows {
        self.disk_in(me, disk, Phrases::ENGLISH)
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        node.0 >= self.clients
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        crate::replicated_log::CHECKED_WITH_BYZANTINE_NODES.to_vec()
    }

    fn observe(
        &self,
        seen: &mut Seen,
        world: &dyn WorldView<Raft>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, seen: &Seen, world: &dyn WorldView<Raft>) -> Goal {
        let server = |id: ServerId| world.node(self.node_of(id)).state.and_then(Node::server);
        let decide = |id: ServerId, reached: &[ServerId]| {
            let reached = reached.iter().filter_map(|other| Some((*other, server(*other)?)));
            server(id).is_some_and(|server| {
                server.could_lead(self, id, reached.clone())
                    && (self.recovery == Recovery::Ignore
                        || recovery::can_recover(server.members(self), reached))
            })
        };
        replicated_log::goal_by(self, &seen.clients, world, decide)
    }
}

impl PhrasedState for Raft {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            Node::Client(client) => client.rows_in(phrases),
            Node::Server(server) => server.rows_in(phrases),
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        match disk {
            Record::Empty => Vec::new(),
            Record::Client { starts } => vec![("starts", starts.to_string())],
            Record::Server { term, voted_for, log } => {
                let mut rows = vec![("term", term.to_string())];
                rows.extend(voted_for.map(|candidate| ("voted for", candidate.to_string())));
                rows.extend(log.snapshot().map(|snapshot| ("snapshot", snapshot.to_string())));
                rows.push(("log", log.phrased(phrases)));
                rows
            }
        }
    }
}

impl ReplicatedLog for Raft {
    type Server = Server;

    const RETRY: Timer = Timer::Retry;

    fn retry_us(&self) -> u64 {
        self.timeouts.retry_us
    }

    fn clients(&self) -> u16 {
        self.clients
    }

    fn servers(&self) -> u16 {
        self.servers
    }

    fn client_record(starts: u16) -> Record {
        Record::Client { starts }
    }

    fn starts(disk: &Record) -> u16 {
        if let Record::Client { starts } = disk { *starts } else { 0 }
    }

    fn client_message(message: &Message) -> Option<&ClientMessage> {
        if let Message::Client(message) = message { Some(message) } else { None }
    }

    fn access(request: &Request) -> Option<Access> {
        if let Request::Access(access) = request { Some(*access) } else { None }
    }
}
