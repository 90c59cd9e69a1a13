//! Raft's messages, timers, notes and durable state.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;

use crate::raft::{
    ClientMessage, ClientNote, Entry, Log, Members, Position, ServerId, Servers, entries_text,
};

/// The most entries that a message's text shows.
const ENTRIES_SHOWN_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Message {
    Client(ClientMessage),
    /// A candidate asks for a vote in `term`. `end` is its last log entry: the paper's
    /// `lastLogTerm` and `lastLogIndex`.
    RequestVote {
        term: u32,
        campaign: Campaign,
        end: Position,
    },
    /// The reply to `RequestVote`.
    Vote {
        term: u32,
        is_pre_vote: bool,
        is_granted: bool,
    },
    AppendEntries(AppendEntries),
    /// The reply to `AppendEntries` or `InstallSnapshot`.
    Appended {
        term: u32,
        round: u32,
        result: AppendResult,
    },
    /// The leader sends its snapshot to a follower that lacks compacted entries. The reply is
    /// `Appended`.
    InstallSnapshot {
        term: u32,
        log: Log,
        round: u32,
    },
    /// The leader of `term` transfers leadership by telling the receiver to start an election now.
    TimeoutNow {
        term: u32,
    },
    /// Requests an entry of which the sender's replica is corrupt.
    Fetch {
        term: u32,
        entry: Position,
        /// Whether the sender leads this term.
        is_leader: bool,
    },
    /// The response to `Fetch`.
    Fetched {
        term: u32,
        entry: Position,
        result: Fetched,
    },
}

/// What a server has of a requested entry. The first three names are those of Alagappan et al.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fetched {
    Have(Entry),
    /// The log has no entry with this term and index.
    DontHave,
    /// The server's own replica is corrupt too.
    HaveFaulty,
    /// The index is covered by this snapshot.
    Compacted(Log),
}

/// Why a server asks for votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Campaign {
    Election,
    /// The server only asks whether it would get the vote, and no term changes.
    PreVote,
    /// The leader has sent the server `TimeoutNow` to transfer leadership.
    Transfer,
}

/// The request by which a leader replicates log entries to a follower. Without entries it is a
/// heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AppendEntries {
    pub term: u32,
    /// The entry that precedes `entries`: the paper's `prevLogTerm` and `prevLogIndex`.
    pub previous: Position,
    pub entries: Vec<Entry>,
    /// The leader's commit index.
    pub commit: u32,
    /// The leader's heartbeat round, which the reply echoes. A new round starts when a read or a
    /// lease needs a majority to confirm the leader.
    pub round: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AppendResult {
    /// Success: the follower's log matches the leader's up to this index.
    Matches(u32),
    /// Failure: the follower lacks the preceding entry, at index `previous`, or the request's term
    /// is stale. The follower's log may match the leader's up to `hint`.
    Refused { previous: u32, hint: Position },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout, which fires when a server has not heard from a leader for a while.
    Election,
    /// The interval at which a leader sends heartbeats.
    Heartbeat,
    /// The timeout after which a client resends its request.
    Retry,
}

/// Why a server refuses its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Refusal {
    /// The voter is already in this term, so the candidate's term is stale.
    TermHasBegun(u32),
    /// The voter has already voted for this other candidate in the term.
    HasVoted(ServerId),
    /// The candidate's log is less up-to-date than the voter's.
    OlderLog,
}

/// An event at a node that the timeline and the narration report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Note {
    /// A follower has not heard from its leader for an election timeout.
    MissesLeader(ServerId),
    /// A server starts a PreVote for this term.
    AsksFirst {
        term: u32,
    },
    /// A server becomes a candidate for this term.
    RunsFor {
        term: u32,
    },
    VotesFor {
        candidate: ServerId,
        term: u32,
    },
    RefusesVote(Refusal),
    /// A server ignores a vote request, or starts no election, because this leader is still
    /// current.
    HearsLeader(ServerId),
    Leads {
        term: u32,
    },
    StepsDown {
        term: u32,
    },
    /// A leader steps down because no majority has responded for an election timeout.
    LosesMajority,
    /// A follower rejects a request because its log lacks this entry.
    Lacks(Position),
    /// A server rejects a leader's message because its term is stale.
    RefusesTerm {
        term: u32,
    },
    /// A follower removes an entry that conflicts with the leader's.
    Removes(Position),
    Commits {
        index: u32,
    },
    Client(ClientNote),
    /// A server replaces its log up to this entry with a snapshot.
    Compacts(Position),
    /// A server installs another server's snapshot, which ends at this entry.
    Installs(Position),
    /// A leader starts to transfer leadership to this server.
    HandsOver(ServerId),
    /// A leader rejects a write because it is transferring leadership to this server.
    TakesNoWrites(ServerId),
    /// A leader aborts a leadership transfer because the target did not take over in time.
    KeepsLeading,
    /// A leader appends a configuration.
    Changes(Members),
    /// A leader starts to catch this new server up before making it a voter.
    Teaches(ServerId),
    /// A leader steps down because its removal from the cluster is committed.
    Leaves,
    /// A server starts no election, or withholds its vote, because its own log does not list it as
    /// a voter.
    IsNoMember,
    /// A server starts no election because it is a learner.
    OnlyLearns,
    /// A leader answers a read locally under its lease.
    HasLease,
    /// A restarted server does not vote yet, because it may have acknowledged a lease before the
    /// crash.
    HasRestarted,
    /// A restarted server finds its first corrupt entry, and keeps it until it can repair it.
    FindsCorrupt(Position),
    /// A server drops a corrupt entry and all later ones without asking other servers.
    TruncatesCorrupt(Position),
    /// A server refuses to run because this log entry is corrupt.
    Halts(Position),
    Repairs {
        entry: Position,
        from: ServerId,
    },
    /// A server concludes from replies that its corrupt entry is uncommitted, and truncates its
    /// log.
    DiscardsCorrupt(Position),
    /// A leader ignores a request because its log is not repaired yet.
    IsRecovering,
    /// A leader could neither repair nor discard an entry within an election timeout.
    RecoveryTimesOut,
    // Explanations
    /// The log has an entry at that index, but of another term.
    Conflicts(Position),
    /// A follower keeps its entries after the last one of an overtaken `AppendEntries`.
    KeepsLater {
        index: u32,
    },
    /// A quorum has this entry, but it is of an earlier term.
    HoldsCommit(Position),
    HoldsRead,
    /// A new leader's no-op follows entries that it does not know to be committed.
    AppendsNoop,
    LeaseHasExpired,
    /// A new configuration of so many voters needs a larger majority than the old one.
    MajorityGrows {
        voters: u16,
    },
}

/// The durable state of a client or a server, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    #[default]
    Empty,
    /// The number of times that the client has started, which keeps it from taking a reply to an
    /// earlier session for one to the current session.
    Client {
        starts: u16,
    },
    Server {
        term: u32,
        voted_for: Option<ServerId>,
        log: Log,
    },
}

impl Record {
    /// A server's log; a client has none.
    pub fn log(&self) -> Option<&Log> {
        match self {
            Record::Server { log, .. } => Some(log),
            _ => None,
        }
    }
}

impl Message {
    /// Builds the successful reply to `AppendEntries`: the follower's log matches the leader's up
    /// to `index`.
    pub fn matches(term: u32, round: u32, index: u32) -> Message {
        Message::Appended { term, round, result: AppendResult::Matches(index) }
    }
}

impl From<ClientMessage> for Message {
    fn from(message: ClientMessage) -> Message {
        Message::Client(message)
    }
}

impl From<ClientNote> for Note {
    fn from(note: ClientNote) -> Note {
        Note::Client(note)
    }
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Client(message) => message.label(),
            Message::RequestVote { term, campaign, end } => {
                let name = if *campaign == Campaign::PreVote { "PreVote" } else { "RequestVote" };
                let label = label!("{name}", "log ends at {end}", "term {term}");
                if *campaign == Campaign::Transfer { label.with(&"transfer") } else { label }
            }
            Message::Vote { term, is_pre_vote, is_granted } => {
                let name = if *is_pre_vote { "Would vote" } else { "Vote" };
                let answer = if *is_granted { "yes" } else { "no" };
                label!("{name} {answer}", "term {term}")
            }
            Message::AppendEntries(append) => append.label(),
            Message::Appended { term, result, .. } => match result {
                AppendResult::Matches(index) => label!("Appended up to {index}", "term {term}"),
                AppendResult::Refused { previous, .. } => {
                    label!("Refused", "after {previous}", "term {term}")
                }
            },
            Message::InstallSnapshot { term, log, .. } => {
                let label = match log.snapshot() {
                    Some(snapshot) => {
                        let end = snapshot.end;
                        snapshot.values_appended_to(label!("InstallSnapshot up to {end}"))
                    }
                    None => label!("InstallSnapshot"),
                };
                label.with(&format_args!("term {term}"))
            }
            Message::TimeoutNow { term } => label!("TimeoutNow", "term {term}"),
            Message::Fetch { term, entry, .. } => label!("Fetch {entry}", "term {term}"),
            Message::Fetched { term, entry, result } => {
                label!("Fetched {entry}", "{result}", "term {term}")
            }
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(), f)
    }
}

impl fmt::Display for Fetched {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fetched::Have(entry) => write!(f, "have {entry}"),
            Fetched::DontHave => f.write_str("dontHave"),
            Fetched::HaveFaulty => f.write_str("haveFaulty"),
            Fetched::Compacted(log) => write!(f, "snapshot up to {}", log.start()),
        }
    }
}

impl AppendEntries {
    fn label(&self) -> Label {
        let AppendEntries { term, previous, entries, commit, .. } = self;
        let shown = &entries[..entries.len().min(ENTRIES_SHOWN_MAX)];
        let list = entries_text(shown, previous.index + 1);
        let subject = match entries.len() - shown.len() {
            _ if entries.is_empty() => String::from("Heartbeat"),
            0 => format!("AppendEntries {list}"),
            hidden => format!("AppendEntries {list} and {hidden} more"),
        };
        label!("{subject}", "after {previous}", "commit {commit}", "term {term}")
    }
}

impl fmt::Display for AppendEntries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(), f)
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Election => "election",
            Timer::Heartbeat => "heartbeat",
            Timer::Retry => "retry",
        })
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::TermHasBegun(term) => write!(f, "it is already in term {term}"),
            Refusal::HasVoted(candidate) => write!(f, "it already voted for {candidate}"),
            Refusal::OlderLog => f.write_str("the candidate’s log is behind"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::MissesLeader(leader) => write!(f, "gets no heartbeat from {leader}"),
            Note::AsksFirst { term } => write!(f, "starts a PreVote for term {term}"),
            Note::RunsFor { term } => write!(f, "becomes a candidate for term {term}"),
            Note::VotesFor { candidate, term } => {
                write!(f, "votes for {candidate} in term {term}")
            }
            Note::RefusesVote(why) => write!(f, "denies its vote: {why}"),
            Note::HearsLeader(leader) => write!(f, "sticks with its leader, {leader}"),
            Note::Leads { term } => write!(f, "becomes leader for term {term}"),
            Note::StepsDown { term } => write!(f, "steps down on seeing term {term}"),
            Note::LosesMajority => f.write_str("steps down: no majority responds"),
            Note::Lacks(position) => write!(f, "has no entry {position}"),
            Note::RefusesTerm { term } => {
                write!(f, "rejects stale term {term}")
            }
            Note::Removes(position) => write!(f, "discards {position}"),
            Note::Commits { index } => write!(f, "commits up to index {index}"),
            Note::Client(note) => note.fmt(f),
            Note::Compacts(end) => write!(f, "compacts its log up to {end}"),
            Note::Installs(end) => write!(f, "installs a snapshot up to {end}"),
            Note::HandsOver(to) => write!(f, "starts a transfer to {to}"),
            Note::TakesNoWrites(to) => write!(f, "rejects writes during the transfer to {to}"),
            Note::Changes(members) => {
                let deciding = Members { learners: Servers::NONE, ..*members };
                write!(f, "appends configuration {deciding}")?;
                match members.learners.is_empty() {
                    true => Ok(()),
                    false => write!(f, " with learners {}", members.learners),
                }
            }
            Note::Teaches(server) => write!(f, "catches {server} up before it can vote"),
            Note::Leaves => f.write_str("steps down: it was removed"),
            Note::IsNoMember => f.write_str("is not a voter in its own log"),
            Note::OnlyLearns => f.write_str("is a learner and starts no election"),
            Note::HasLease => f.write_str("reads locally under its lease"),
            Note::HasRestarted => f.write_str("withholds its vote after a restart"),
            Note::KeepsLeading => f.write_str("abandons the transfer"),
            Note::FindsCorrupt(entry) => write!(f, "finds that {entry} is corrupt"),
            Note::TruncatesCorrupt(entry) => write!(f, "truncates its log at corrupt {entry}"),
            Note::Halts(entry) => write!(f, "halts: {entry} is corrupt"),
            Note::Repairs { entry, from } => write!(f, "repairs {entry} from {from}"),
            Note::DiscardsCorrupt(entry) => write!(f, "discards corrupt {entry} as uncommitted"),
            Note::IsRecovering => f.write_str("serves no requests until its log is repaired"),
            Note::RecoveryTimesOut => f.write_str("steps down: it cannot repair its log"),
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
