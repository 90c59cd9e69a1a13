//! The replicated logs of a cluster at one moment, as the page draws them: a row for each server,
//! and one axis of indexes for all.

pub mod attempts;
mod byzantine;
pub mod commit_word;
pub mod explanation;
mod overwritten;
pub mod shown;
pub mod signatures;
pub mod status;
pub mod table;

use splitbrain_sim::protocol::NodeId;

use crate::cluster::cluster_info::Hue;

/// Logs up to this length are shown entry by entry. In longer ones, the committed prefix that all
/// servers share is folded into one box.
const UNFOLDED: u32 = 6;
/// The entries that stay in view when the others are folded.
const KEPT: u32 = 4;
/// The most entries drawn per log, so that a server that lags far behind does not slow a frame.
const SHOWN_MAX: u32 = 60;

#[derive(Clone, Debug, PartialEq)]
pub struct Logs {
    pub servers: Vec<ServerLog>,
    /// The true commit index, whatever the servers believe.
    pub committed: u32,
    /// The committed commands, from the first index that is not folded.
    pub commands: Vec<String>,
    /// The configurations in force. An entry is committed once a majority of each has stored it.
    /// Joint consensus has two: the old members, then the new ones.
    pub groups: Vec<Vec<NodeId>>,
    /// Whether an entry keeps the term in which it was created. Otherwise a new leader restamps it.
    pub keeps_terms: bool,
}

/// A server and its log. While it is down, its log is what is on its disk.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerLog {
    pub node: NodeId,
    pub is_up: bool,
    pub is_leader: bool,
    pub term: u32,
    /// The number of entries at the start of the log that `entries` omits.
    pub folded: u32,
    /// The last index that a snapshot has replaced.
    pub compacted: u32,
    pub entries: Vec<LogEntry>,
    /// The server's own commit index; `None` while it is down.
    pub commit_index: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LogEntry {
    pub term: u32,
    pub command: String,
    pub origin: Origin,
    pub is_on_disk: bool,
    /// Whether this is the entry that was actually committed at its index.
    pub is_committed: bool,
}

/// Identifies a client's operation: the client's incarnation, and a sequence number within it.
pub type OperationNumber = (u16, u16);

/// The source of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A no-op or a configuration.
    Server,
    Client(NodeId, OperationNumber),
}

/// The role of a message in a replicated log, as far as its pictures need it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogMessage {
    /// A message between servers that names this term, ballot or view.
    OfTerm(u32),
    Ask(OperationNumber),
    Answer(OperationNumber),
    /// A rejection by a server that does not lead, with the leader to try instead if it knows one.
    NotLeader(OperationNumber, Option<NodeId>),
    Other,
}

impl LogMessage {
    pub fn term(self) -> Option<u32> {
        if let LogMessage::OfTerm(term) = self { Some(term) } else { None }
    }

    pub fn operation(self) -> Option<OperationNumber> {
        match self {
            LogMessage::Ask(number)
            | LogMessage::Answer(number)
            | LogMessage::NotLeader(number, _) => Some(number),
            LogMessage::OfTerm(_) | LogMessage::Other => None,
        }
    }
}

/// How many servers of a group have stored an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    pub copies: u16,
    pub servers: u16,
}

impl Share {
    pub fn is_majority(self) -> bool {
        2 * self.copies > self.servers
    }
}

/// The number of entries that a picture leaves out at the beginning of each log. `shared` counts
/// the committed entries that every server has, `longest` is the length of the longest log.
pub fn folded(shared: u32, longest: u32) -> u32 {
    if longest <= UNFOLDED {
        return 0;
    }
    shared.min(longest - KEPT).max(longest.saturating_sub(SHOWN_MAX))
}

impl Logs {
    /// The index of the last entry that is left out.
    pub fn folded(&self) -> u32 {
        self.servers.iter().map(|server| server.folded).max().unwrap_or(0)
    }

    /// The length of the longest log.
    pub fn longest(&self) -> u32 {
        self.servers.iter().map(ServerLog::length).max().unwrap_or(0)
    }

    /// The leader of the highest term that is up. Others may still take themselves for leaders.
    pub fn leader(&self) -> Option<&ServerLog> {
        let leaders = self.servers.iter().filter(|server| server.is_up && server.is_leader);
        leaders.max_by_key(|server| server.term)
    }

    /// The prevailing entry at an index: the leader's, or else the one that most servers store.
    pub fn entry(&self, index: u32) -> Option<&LogEntry> {
        let leaders = self.leader().and_then(|leader| leader.entry(index));
        let commonest = || {
            let entries = self.servers.iter().filter_map(|server| server.entry(index));
            entries.max_by_key(|entry| (self.holders(index, entry).len(), entry.term))
        };
        leaders.or_else(commonest)
    }

    /// Whether a server is a member, so that its replicas count towards a majority.
    pub fn counts(&self, server: NodeId) -> bool {
        self.groups.iter().any(|group| group.contains(&server))
    }

    /// The command committed at an index; `None` if there is none, or if the index is folded.
    pub(crate) fn committed_at(&self, index: u32) -> Option<&str> {
        let position = index.checked_sub(self.folded() + 1)?;
        self.commands.get(position as usize).map(String::as_str)
    }

    /// For each group, how many of its servers have the prevailing entry at `index` on disk.
    pub fn copies(&self, index: u32) -> Vec<Share> {
        let entry = self.entry(index);
        let holders = entry.map_or_default(|entry| self.holders(index, entry));
        let share = |group: &Vec<NodeId>| Share {
            copies: group.iter().filter(|node| holders.contains(node)).count() as u16,
            servers: group.len() as u16,
        };
        self.groups.iter().map(share).collect()
    }

    /// The members that have `wanted` on disk at `index`.
    fn holders(&self, index: u32, wanted: &LogEntry) -> Vec<NodeId> {
        let has_copy = |server: &&ServerLog| {
            let entry = server.entry(index);
            let is_same = |entry: &LogEntry| {
                // If a new leader restamps old entries, their terms don't identify them.
                let is_wanted = if self.keeps_terms {
                    entry.term == wanted.term
                } else {
                    entry.command == wanted.command
                };
                entry.is_on_disk && is_wanted
            };
            self.counts(server.node) && entry.is_some_and(is_same)
        };
        self.servers.iter().filter(has_copy).map(|server| server.node).collect()
    }
}

impl ServerLog {
    pub fn length(&self) -> u32 {
        self.folded + self.entries.len() as u32
    }

    /// The entry at a 1-based index; `None` if the log is shorter, or the entry is folded.
    pub fn entry(&self, index: u32) -> Option<&LogEntry> {
        let position = index.checked_sub(self.folded + 1)?;
        self.entries.get(position as usize)
    }
}

/// The colour of a term, for lines and as the CSS class of boxes. Term 0 is grey. Vermilion is left
/// to faults.
fn term_colour(term: u32) -> (Hue, &'static str) {
    const CYCLE: [(Hue, &str); 5] = [
        (Hue::Blue, "term-1"),
        (Hue::Orange, "term-2"),
        (Hue::Pink, "term-3"),
        (Hue::Sky, "term-4"),
        (Hue::Green, "term-5"),
    ];
    term.checked_sub(1).map_or((Hue::Ink, "term-0"), |nth| CYCLE[nth as usize % CYCLE.len()])
}

pub fn term_hue(term: u32) -> Hue {
    term_colour(term).0
}

pub fn term_class(term: u32) -> &'static str {
    term_colour(term).1
}
