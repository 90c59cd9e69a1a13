//! A Raft server: its state, what it persists, and the dispatch of messages, timers and requests to
//! their handlers.

use std::collections::BTreeSet;

use splitbrain_sim::protocol::{Effect, Effects, NodeId, StateRows};

use crate::raft::reads::Read;
use crate::raft::{
    ClientMessage, FirstLogs, Leader, Log, Machine, Message, Note, Raft, Reads, Record,
    ReplicatedLog, Request, ServerId, Servers, Store, Timer, Vote,
};
use crate::replicated_log::{LogServer, Stimulus};
use crate::view::phrases::Phrases;

/// The state of one Raft server (paper, figure 2).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    /// The latest term that the server has seen: the paper's `currentTerm`.
    pub term: u32,
    /// The candidate that received this server's vote in the current term: the paper's `votedFor`.
    pub voted_for: Option<ServerId>,
    pub log: Log,
    /// The highest index known to be committed: the paper's `commitIndex`. Entries are applied as
    /// soon as they are committed, so this is also `lastApplied`.
    pub commit: u32,
    pub machine: Machine,
    pub role: Role,
    /// The current leader, if this server has heard from it within the last election timeout. On a
    /// leader, this is the server's own id.
    pub hears: Option<ServerId>,
    /// Whether the server restarted within the last election timeout, and so may have acknowledged
    /// a lease that it no longer remembers. Only set with `reads=lease`.
    pub(super) is_new: bool,
    /// The leader whose lease may depend on this server's last acknowledgement. Unlike `hears`, the
    /// field survives a change of term: only the election timer or a leadership transfer clears it.
    pub(super) lease_holder: Option<ServerId>,
    /// The reads that wait for a majority to confirm that this server is still the leader.
    pub(super) reads: Vec<Read>,
    /// The servers that lack a recovering leader's first corrupt entry.
    pub(super) lacking: Servers,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    Follower,
    /// The server is in the PreVote phase for the next term, and has pre-votes from these servers.
    PreCandidate(BTreeSet<ServerId>),
    /// The server is a candidate in its current term, and has votes from these servers.
    Candidate(BTreeSet<ServerId>),
    Leader(Leader),
}

impl LogServer<Raft> for Server {
    fn start(raft: &Raft, me: ServerId, disk: &Record, fx: &mut Effects<Raft>) -> Server {
        // Figure 2: the term, the vote and the log survive a crash. The commit index does not,
        // except that whatever a snapshot covers is committed.
        let (term, voted_for, log) = match disk {
            Record::Server { term, voted_for, log } => (*term, *voted_for, log.clone()),
            _ => (raft.first_logs.term(), None, raft.first_logs.of(me)),
        };
        let mut server = Server {
            term,
            voted_for,
            commit: log.start().index,
            machine: log.snapshot().map_or_default(|it| it.machine.clone()),
            log,
            role: Role::Follower,
            hears: None,
            is_new: raft.reads == Reads::Lease && *disk != Record::Empty,
            lease_holder: None,
            reads: Vec::new(),
            lacking: Servers::NONE,
        };

        // Rule 14: the log may have been damaged while the server was down.
        let is_truncated = server.check_log(raft, fx);
        if !server.is_halted(raft) {
            fx.set_timer(Timer::Election, raft.election_span());
        }

        // A preset log, or one that has just been truncated, is not on disk yet.
        if is_truncated || raft.first_logs != FirstLogs::Empty && *disk == Record::Empty {
            fx.write_forced(server.durable_state(raft));
        }
        server
    }

    /// Handles one message, timer or request. If the term, the vote or the log has changed, the
    /// server persists them before it sends any message (rules 1 and 5; dissertation §3.8).
    fn react(
        &mut self,
        raft: &Raft,
        me: ServerId,
        stimulus: Stimulus<Raft>,
        fx: &mut Effects<Raft>,
    ) {
        let (term, voted_for, before) = (self.term, self.voted_for, self.durable_state(raft));

        match stimulus {
            // Only a corrupt log halts a server or keeps a leader from serving (rule 14).
            _ if self.is_halted(raft) => return,
            _ if self.is_recovering_leader(raft) => {
                self.react_while_recovering(raft, me, stimulus, fx);
            }
            Stimulus::Message { from, message } => self.on_message(raft, me, from, message, fx),
            Stimulus::Timer(Timer::Heartbeat) => self.on_heartbeat(raft, fx),
            Stimulus::Timer(_) => self.on_silence(raft, me, fx),
            Stimulus::Request(request) => self.on_request(raft, me, *request, fx),
        }
        self.compact(raft, fx);

        // Figure 2: persistent state is "updated on stable storage before responding to RPCs".
        let after = self.durable_state(raft);
        let only_log_changed = (term, voted_for) == (self.term, self.voted_for);
        let write = if after == before {
            None
        } else if raft.store == Store::Lazy && only_log_changed {
            // `store=lazy` breaks rule 5: the reply does not wait for the entries.
            Some(Effect::Write(after))
        } else {
            Some(Effect::Persist(after))
        };
        fx.write_before_sending(write);
    }

    fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

impl Server {
    /// Returns the state that a server must persist: its term, its vote and its log (dissertation
    /// §3.8).
    fn durable_state(&self, raft: &Raft) -> Record {
        // `vote=forget` breaks rule 1: after a restart, the server can vote again in the term.
        let voted_for = if raft.vote == Vote::Forgotten { None } else { self.voted_for };
        // `store=none` breaks rule 5: a restart loses acknowledged entries.
        let log = if raft.store == Store::Never { Log::default() } else { self.log.clone() };
        Record::Server { term: self.term, voted_for, log }
    }

    /// Handles an operator's request: a forced election timeout, a leadership transfer or a
    /// membership change.
    fn on_request(&mut self, raft: &Raft, me: ServerId, request: Request, fx: &mut Effects<Raft>) {
        match request {
            Request::TimeOut => match self.why_lease_forbids_election(raft) {
                Some(note) => fx.note(note),
                None => self.on_time_out(raft, me, fx),
            },
            Request::Lead(to) => self.on_transfer(raft, to, fx),
            Request::Change(change) => self.on_change(raft, change, fx),
            Request::Access(_) => {}
        }
    }

    /// Passes a message to its handler, and sends the handler's reply if there is one.
    pub(super) fn on_message(
        &mut self,
        raft: &Raft,
        me: ServerId,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Raft>,
    ) {
        if let Message::Client(ClientMessage::Ask { operation, access }) = message {
            return self.on_ask(raft, me, from, *operation, *access, fx);
        }

        let server = raft.server_of(from);
        match message {
            Message::RequestVote { term, campaign, end } => {
                if let Some(reply) =
                    self.on_request_vote(raft, (me, server), *term, *campaign, *end, fx)
                {
                    fx.send(from, reply);
                }
            }
            Message::Vote { term, is_pre_vote, is_granted } => {
                self.on_vote(raft, me, server, *term, (*is_pre_vote, *is_granted), fx);
            }
            Message::AppendEntries(append) => {
                if let Some(reply) = self.on_append(raft, server, append, fx) {
                    fx.send(from, reply);
                }
            }
            Message::Appended { term, round, result } => {
                self.on_appended(raft, server, *term, *round, *result, fx);
            }

            // The extensions: snapshots, leadership transfer and the repair of corrupt entries.
            Message::InstallSnapshot { term, log, round } => {
                if let Some(reply) = self.on_install(raft, server, (*term, *round), log, fx) {
                    fx.send(from, reply);
                }
            }
            Message::TimeoutNow { term } => self.on_timeout_now(raft, me, *term, fx),
            Message::Fetch { term, entry, is_leader } => {
                self.on_fetch(raft, from, (*term, *is_leader), *entry, fx);
            }
            Message::Fetched { term, entry, result } => {
                self.on_fetched(raft, server, (*term, *entry), result, fx);
            }
            Message::Client(_) => {}
        }
    }

    /// Adopts a higher term, clears the vote and becomes a follower (paper, figure 2, "All
    /// Servers"; dissertation §3.3).
    pub(super) fn advance_term(&mut self, raft: &Raft, term: u32, fx: &mut Effects<Raft>) {
        self.term = term;
        self.voted_for = None;

        if let Role::Leader(_) = self.role {
            fx.note(Note::StepsDown { term });
        }
        self.become_follower(raft, fx);
    }

    /// Makes the server a follower with no known leader. A former leader stops its heartbeats,
    /// restarts its election timer and drops its pending reads.
    pub(super) fn become_follower(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        if let Role::Leader(_) = self.role {
            fx.cancel_timer(Timer::Heartbeat);
            fx.set_timer(Timer::Election, raft.election_span());
        }

        self.role = Role::Follower;
        self.hears = None;

        // What only a leader waits for ends with its leadership.
        self.lacking = Servers::NONE;
        self.drop_pending_reads(raft);
    }

    /// Returns the server's volatile state as labelled rows for display.
    pub(super) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let names = |servers: &BTreeSet<ServerId>| {
            servers.iter().map(ServerId::to_string).collect::<Vec<_>>().join(" ")
        };
        let (role, own) = match &self.role {
            Role::Follower => ("follower", self.hears.map(|it| ("leader", it.to_string()))),
            Role::PreCandidate(votes) => ("pre-candidate", Some(("pre-votes", names(votes)))),
            Role::Candidate(votes) => ("candidate", Some(("votes", names(votes)))),
            Role::Leader(leader) => ("leader", Some(("matchIndex", leader.matches()))),
        };

        let mut rows = vec![("role", phrases.word(role))];
        rows.extend(self.log.members().map(|(_, members)| ("members", members.phrased(phrases))));
        rows.extend(own);
        if let Role::Leader(Leader { transfer: Some(transfer), .. }) = &self.role {
            rows.push(("transfer to", transfer.to.to_string()));
        }
        rows.push(("commitIndex", self.commit.to_string()));
        rows
    }
}
