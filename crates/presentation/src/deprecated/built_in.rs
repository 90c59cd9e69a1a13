//! Released methods that have only a protocol's texts, from which they must recognise it. They know
//! the protocols of 0.2.0; a later one needs no row here.

use splitbrain_scenario::json::Json;

use crate::player::{ClusterInfo, ParamText, Player, ViolationView};
use crate::property_id::{self, SCRIPT_RUNS, names};

impl ClusterInfo {
    /// The stable id of the property at `index`. For a property that a script declares, it is the
    /// English text.
    #[deprecated(note = "use the player's `property_id`")]
    pub fn property_id(&self, index: usize) -> &'static str {
        let property = self.properties[index];
        if self.properties.iter().any(|known| names(SCRIPT_RUNS, known.property.name)) {
            return property_id::id_in_script(property);
        }
        // Parameters may add kinds of messages at the end.
        let has_kinds = |listed: &str| {
            let mut kinds = self.message_kinds.iter();
            listed.split(',').all(|name| kinds.next().is_some_and(|kind| kind.name == name))
        };
        let row = PROPERTY_IDS.iter().find(|(kinds, _)| has_kinds(kinds));
        property_id::id_among(row.map_or(&[], |(_, ids)| ids), property)
    }

    /// The index of the property with this name or title, or else of the first whose id or English
    /// text begins with `prefix`. Case does not matter.
    #[deprecated(note = "use the player's `find_property`")]
    #[expect(deprecated)]
    pub fn find_property(&self, prefix: &str) -> Option<usize> {
        property_id::find(self, prefix, &|index| self.property_id(index))
    }
}

impl ViolationView {
    /// The violation for scripts and exports, with its time in µs.
    #[deprecated(note = "use the player's `violation_json`")]
    #[expect(deprecated)]
    pub fn to_json(&self, cluster: &ClusterInfo) -> Json {
        self.json(cluster, cluster.property_id(self.property))
    }
}

impl dyn Player {
    /// Whether a rule is on or off, and not set to one of several values.
    #[deprecated(note = "use `ParamText::is_switch`")]
    pub fn is_switch(&self, rule: &ParamText) -> bool {
        rule.is_switch()
    }
}

/// The first kinds of messages of each protocol of 0.2.0, and the ids of its properties that differ
/// from their English texts.
#[rustfmt::skip]
const PROPERTY_IDS: &[(&str, &[&str])] = &[
    // paxos
    (
        "Prepare,Promise,Accept,Accepted,Reject,Learned",
        &[
            "Agreement — one value chosen",
            "Validity — a client asked for it",
            "Stability — chosen stays chosen",
            "Integrity — only what is chosen is learned",
            "Progress — something gets chosen",
        ],
    ),
    // commit
    (
        "Prepare,Yes,No,ReadOnly,Commit,Abort,Ack,Inquire,Unsure",
        &[
            "Validity — commit only if all voted yes",
            "No undo — a decision is never reversed",
            "Durability — a decision outlives crashes",
            "Conservation — the accounts add up",
            "Progress — every transaction ends",
        ],
    ),
    // threephase
    (
        "Prepare,Yes,No,Precommit,Retreat,Ack,Commit,Abort,Poll,Here,Inquire,Unsure",
        &[
            "Validity — commit only if all voted yes",
            "No undo — a decision is never reversed",
            "Durability — a decision outlives crashes",
            "Conservation — the accounts add up",
            "Progress — every transaction ends",
        ],
    ),
    // paxoscommit
    (
        "Prepare,Prepared,Aborted,Accepted,Commit,Abort,Inquire,NewBallot,Promise,Accept,Reject",
        &[
            "Validity — commit only if all voted yes",
            "No undo — a decision is never reversed",
            "Durability — a decision outlives crashes",
            "Conservation — the accounts add up",
            "Progress — every transaction ends",
        ],
    ),
    // ring
    (
        "Gossip,Ack,Get,Found,Put,Stored,Replicate,Replicated,Fetch,Transfer,Check,Holds",
        &[
            "Monotone — only keys of the changed arcs move",
            "Distinct — replicas on different nodes",
            "Balance — no node above the bound",
            "Durability — an acknowledged version or a higher one stays",
            "Freshness — a get finds what was acknowledged",
            "Convergence — views agree, keys at home",
        ],
    ),
    // register
    (
        "Query,Value,Store,Stored",
        &[
            "Progress — every operation ends",
        ],
    ),
    // lock
    (
        "Acquire,Granted,Wait,Free,Renew,Release,Write,Stored,Refused",
        &[
            "One holder — the service gives the lock to one at a time",
            "One believer — by the clients’ own clocks",
            "No stale write — the storage takes nothing from an earlier holder",
            "Progress — the lock of a dead client gets free",
        ],
    ),
    // backup
    (
        "Write,Read,Answer,Copy,Copied,Alive,Lease,Stop,Report,Lead,Follow,Lookup,Ping,Pong",
        &[
            "Durable — the primary has every acknowledged write",
            "One primary — nobody answers after somebody else has taken over",
            "Prefix — a backup has the beginning of its primary’s log",
            "Progress — every operation ends",
        ],
    ),
    // chain
    (
        "Write,Read,Answer,Pass,Ack,Check,Committed,Chain,Has,Join,Lookup,Alive,Lease",
        &[
            "Durable — every server of the chain has each acknowledged write",
            "Propagation — a server has the beginning of what the one before it has",
            "Progress — every operation ends",
        ],
    ),
    // dynamo
    (
        "Get,Found,Put,Done,Query,Versions,Store,Stored,Repair,Handoff,Taken",
        &[
            "Nothing forgotten — no change is overwritten unread",
            "Progress — every operation ends",
        ],
    ),
    // raft
    (
        "Write,Read,Answer,NotLeader,PreVote,Would vote,RequestVote,Vote,AppendEntries,Heartbeat,Appended,Refused,InstallSnapshot,TimeoutNow,Fetch,Fetched",
        &[
            "One leader — no term has two leaders",
            "Log matching — same index and term, same log up to there",
            "Completeness — a leader has all that was committed before",
            "Durable — a majority keeps what is committed",
            "Honest commits — no server is ahead of the truth",
            "State machines — all execute the same commands",
            "Exactly once — no command counts twice",
            "Progress — every operation ends",
        ],
    ),
    // multipaxos
    (
        "Write,Read,Answer,NotLeader,Prepare,Promise,Accept,Accepted,Reject,Alive,Fetch,Learned",
        &[
            "Agreement — one value chosen in each slot",
            "Integrity — only what is chosen is learned",
            "State machines — all execute the same commands",
            "Exactly once — no command counts twice",
            "Progress — every operation ends",
        ],
    ),
    // vr
    (
        "Write,Read,Answer,NotPrimary,Prepare,PrepareOk,Commit,StartViewChange,DoViewChange,StartView,GetState,NewState,Recovery,RecoveryResponse",
        &[
            "Kept — a primary has all that was committed before",
            "Honest commits — no replica is ahead of the truth",
            "State machines — all execute the same commands",
            "Exactly once — no command counts twice",
            "Progress — every operation ends",
        ],
    ),
    // pbft
    (
        "Request,PrePrepare,Prepare,Commit,Reply,ViewChange,NewView,Status",
        &[
            "State machines — all execute the same commands",
            "Exactly once — no command counts twice",
            "Validity — a client asked for it",
            "Progress — every operation ends",
        ],
    ),
    // swim
    (
        "Ping,Ack,Gossip,PingReq,Nack,Reconnect,Rejoin",
        &[
            "Accurate — only crashed nodes are declared dead",
            "No return — the dead come back only with a higher incarnation",
            "Complete — every running node learns of each crash",
        ],
    ),
    // disks
    (
        "Read,Data,Error,Write,Ack,Scrub,Empty,Probe,Online",
        &[
            "Intact — no read or repair produces a wrong value",
            "Durable — at least k shards are intact",
            "Secret — fewer than k disks learn nothing",
            "Progress — every request gets a response",
        ],
    ),
];
