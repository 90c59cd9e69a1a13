//! The parameters: sizes, and the rules that may be broken.

use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::Configured;

use crate::raft::{FirstLogs, Members, Raft, Servers};
use crate::replicated_log::{Timeouts, timeouts};

/// The rule by which a server votes. All variants but `Once` are bugs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Vote {
    /// A server votes once per term and persists its vote.
    Once,
    /// A server does not persist its vote, and so forgets it in a crash.
    Forgotten,
    /// A candidate that follows the leader of its own term may vote again.
    Reset,
    /// A server votes only if the configuration in its own log lists it as a voter.
    Members,
}

/// The rule by which servers advance their commit index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Commit {
    /// A leader commits by counting replicas only for entries of its own term.
    OwnTerm,
    /// A leader commits any entry that a majority stores, even one of an earlier term.
    Counted,
    /// A follower commits whatever is in its log, up to the leader's commit index.
    WholeLog,
}

/// How entries get to disk before they are acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Store {
    Forced,
    Lazy,
    Never,
}

/// How a read is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reads {
    /// The leader answers once a majority has acknowledged a heartbeat sent after the read arrived
    /// (ReadIndex).
    Index,
    /// The read goes through the log like a write.
    Log,
    /// A server that believes it is the leader answers at once from its own state.
    Local,
    /// Any server answers at once from its own state.
    Follower,
    /// As `Index`, but the leader need not have committed an entry of its term.
    Early,
    /// As `Index`, but a pending read is kept when its leader steps down.
    Survive,
    /// As `Index`, but the acknowledgement of an older heartbeat also confirms a read.
    OldAnswers,
    /// The leader answers at once while its lease is valid.
    Lease,
}

/// What a snapshot is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Snapshots {
    /// A snapshot covers the committed entries, and includes the last entry's term and the client
    /// sessions.
    Whole,
    /// A snapshot covers the whole log, even uncommitted entries.
    Uncommitted,
    WithoutTerm,
    WithoutSessions,
}

/// The rule for when a follower replaces its log with the leader's snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Install {
    /// The follower installs the snapshot unless its log has the snapshot's last entry.
    UnlessKnown,
    Always,
    /// The follower installs the snapshot only if its log is shorter. A longer log stays, even if
    /// it conflicts.
    IntoShorterLogs,
}

/// The rule for when a leader may start a membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Changes {
    /// The leader waits until the previous change and an entry of its own term are committed. It
    /// changes one server at a time, or several by joint consensus.
    Safe,
    /// The leader changes several servers at a time without joint consensus.
    Any,
    /// The leader starts a membership change before the previous one is committed.
    Overlap,
    /// The leader starts a membership change before it has committed an entry of its own term, as
    /// the rules first published allowed.
    BeforeFirstCommit,
}

/// The size of the quorum that elects a leader or commits an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Enough {
    Majority,
    One,
    Half,
}

/// The quorum during joint consensus, when several servers change at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Joint {
    /// A quorum needs a majority of the old voters and a majority of the new voters.
    Both,
    /// A majority of the new voters alone is a quorum.
    New,
    /// As `Both`, but the leader leaves the joint configuration before it is committed.
    LeftEarly,
}

/// What a server does when it restarts with a corrupt entry in its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Recovery {
    /// The server fetches the corrupt entry from other servers: protocol-aware recovery.
    Ask,
    /// Like `Ask`, but a leader counts itself among the servers that lack the entry.
    Hasty,
    /// The server drops the corrupt entry and all later ones, as it would after a torn write.
    Truncate,
    /// The server refuses to run with a corrupt entry.
    Stop,
    /// The server has no checksums, so it applies and replicates the damaged entry.
    Ignore,
}

pub const PARAMS: [ParamSpec; 35] = [
    ParamSpec::number("clients", 1, 5, "2"),
    ParamSpec::number("n", 1, 9, "3"),
    ParamSpec::rule("vote", &["once", "forget", "reset", "members"], "once"),
    ParamSpec::rule("newer", &["on", "off"], "on"),
    ParamSpec::rule("majority", &["most", "one", "half"], "most"),
    ParamSpec::rule("match", &["on", "off"], "on"),
    ParamSpec::rule("cut", &["conflict", "always"], "conflict"),
    ParamSpec::rule("commit", &["own", "counted", "last"], "own"),
    ParamSpec::rule("store", &["forced", "lazy", "none"], "forced"),
    ParamSpec::rule("acks", &["term", "any"], "term"),
    ParamSpec::rule("noop", &["on", "off"], "on"),
    ParamSpec::rule("timeouts", &["random", "fixed"], "random"),
    ParamSpec::rule("quorum", &["on", "off"], "on"),
    ParamSpec::rule("prevote", &["on", "off"], "on"),
    ParamSpec::rule("sticky", &["on", "off"], "on"),
    ParamSpec::rule(
        "reads",
        &["index", "log", "local", "follower", "early", "survive", "old", "lease"],
        "index",
    ),
    ParamSpec::rule("sessions", &["on", "off"], "on"),
    ParamSpec::number("compact", 0, 99, "0"),
    ParamSpec::rule("snapshot", &["whole", "uncommitted", "noterm", "nosessions"], "whole"),
    ParamSpec::rule("install", &["conflict", "always", "shorter"], "conflict"),
    ParamSpec::rule("transfer", &["ready", "early", "lease"], "ready"),
    ParamSpec::number("members", 0, 9, "0"),
    ParamSpec::rule("change", &["safe", "any", "overlap", "2015"], "safe"),
    ParamSpec::rule("joint", &["both", "new", "early"], "both"),
    ParamSpec::rule("catchup", &["on", "off"], "on"),
    ParamSpec::rule("removed", &["leads", "leaves"], "leads"),
    ParamSpec::rule("rot", &["ask", "hasty", "truncate", "stop", "ignore"], "ask"),
    ParamSpec::number("lease", 1, 300, "135"),
    ParamSpec::variant("hints", &["on", "off"], "on"),
    ParamSpec::variant("batch", &["all", "1"], "all"),
    ParamSpec::variant("logs", &["empty", "figure7", "quiz"], "empty"),
    timeouts::ELECTION,
    timeouts::SPREAD,
    timeouts::HEARTBEAT,
    timeouts::RETRY,
];

/// What the values of the rules stand for.
const ENOUGH: [(&str, Enough); 3] =
    [("most", Enough::Majority), ("one", Enough::One), ("half", Enough::Half)];
const VOTE: [(&str, Vote); 4] = [
    ("once", Vote::Once),
    ("forget", Vote::Forgotten),
    ("reset", Vote::Reset),
    ("members", Vote::Members),
];
const COMMIT: [(&str, Commit); 3] =
    [("own", Commit::OwnTerm), ("counted", Commit::Counted), ("last", Commit::WholeLog)];
const STORE: [(&str, Store); 3] =
    [("forced", Store::Forced), ("lazy", Store::Lazy), ("none", Store::Never)];
const READS: [(&str, Reads); 8] = [
    ("index", Reads::Index),
    ("log", Reads::Log),
    ("local", Reads::Local),
    ("follower", Reads::Follower),
    ("early", Reads::Early),
    ("survive", Reads::Survive),
    ("old", Reads::OldAnswers),
    ("lease", Reads::Lease),
];
const SNAPSHOTS: [(&str, Snapshots); 4] = [
    ("whole", Snapshots::Whole),
    ("uncommitted", Snapshots::Uncommitted),
    ("noterm", Snapshots::WithoutTerm),
    ("nosessions", Snapshots::WithoutSessions),
];
const INSTALL: [(&str, Install); 3] = [
    ("conflict", Install::UnlessKnown),
    ("always", Install::Always),
    ("shorter", Install::IntoShorterLogs),
];
const CHANGES: [(&str, Changes); 4] = [
    ("safe", Changes::Safe),
    ("any", Changes::Any),
    ("overlap", Changes::Overlap),
    ("2015", Changes::BeforeFirstCommit),
];
const JOINT: [(&str, Joint); 3] =
    [("both", Joint::Both), ("new", Joint::New), ("early", Joint::LeftEarly)];
const RECOVERY: [(&str, Recovery); 5] = [
    ("ask", Recovery::Ask),
    ("hasty", Recovery::Hasty),
    ("truncate", Recovery::Truncate),
    ("stop", Recovery::Stop),
    ("ignore", Recovery::Ignore),
];

const LOGS: [(&str, FirstLogs); 3] =
    [("empty", FirstLogs::Empty), ("figure7", FirstLogs::Figure7), ("quiz", FirstLogs::Quiz)];

impl Configured for Raft {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<Raft, ParamError> {
        let values = params.values(Raft::PARAMS);
        let servers = values.number("n") as u16;
        let members = values.number("members") as u16;
        if members > servers {
            let en = format!("members is {members}, but n gives only {servers} servers");
            let zh = format!("members 为 {members}，但 n 只给出 {servers} 台服务器");
            return Err(ParamError::Text { key: "members", en, zh });
        }
        let members = if members == 0 { servers } else { members };

        let first_logs = values.choice("logs", &LOGS);
        let logs = first_logs.terms().len();
        if logs > 0 && usize::from(servers) != logs {
            let name = if first_logs == FirstLogs::Figure7 { "figure7" } else { "quiz" };
            let en = format!("logs is {name}, which has {logs} servers, but n is {servers}");
            let zh = format!("logs 为 {name}，需要 {logs} 台服务器，但 n 为 {servers}");
            return Err(ParamError::Text { key: "logs", en, zh });
        }

        let timeouts = Timeouts::of(values);
        if timeouts.heartbeats_per_election() > u64::from(u8::MAX) {
            let (election, heartbeat) = (values.get("election"), values.get("heartbeat"));
            let en = format!("election is {election}, more than 255 times heartbeat ({heartbeat})");
            let zh = format!("election 为 {election}，超过 heartbeat（{heartbeat}）的 255 倍");
            return Err(ParamError::Text { key: "election", en, zh });
        }

        Ok(Raft {
            clients: values.number("clients") as u16,
            servers,
            enough: values.choice("majority", &ENOUGH),
            vote: values.choice("vote", &VOTE),
            compares_logs: values.is("newer", "on"),
            checks_match: values.is("match", "on"),
            cuts_always: values.is("cut", "always"),
            commit: values.choice("commit", &COMMIT),
            store: values.choice("store", &STORE),
            takes_old_terms: values.is("acks", "any"),
            has_noop: values.is("noop", "on"),
            has_random_timeouts: values.is("timeouts", "random"),
            checks_quorum: values.is("quorum", "on"),
            has_pre_vote: values.is("prevote", "on"),
            is_sticky: values.is("sticky", "on"),
            reads: values.choice("reads", &READS),
            has_sessions: values.is("sessions", "on"),
            entries_max: Some(values.number("compact")).filter(|max| *max > 0),
            snapshots: values.choice("snapshot", &SNAPSHOTS),
            install: values.choice("install", &INSTALL),
            waits_for_successor: !values.is("transfer", "early"),
            keeps_lease: values.is("transfer", "lease"),
            lease_us: u64::from(values.number("lease")) * 1_000,
            first_members: Members::new(Servers::first(members)),
            changes: values.choice("change", &CHANGES),
            joint: values.choice("joint", &JOINT),
            new_servers_learn: values.is("catchup", "on"),
            leaves_at_once: values.is("removed", "leaves"),
            recovery: values.choice("rot", &RECOVERY),
            gives_hints: values.is("hints", "on"),
            sends_one: values.is("batch", "1"),
            first_logs,
            timeouts,
        })
    }
}
