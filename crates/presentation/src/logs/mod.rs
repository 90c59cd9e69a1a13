//! The replicated logs of a cluster at one moment, as the page draws them: a row for each server,
//! and one axis of indexes for all.

pub mod attempts;
mod byzantine;
pub mod explanation;
pub mod signatures;
pub mod status;
pub mod table;

use splitbrain_sim::protocol::NodeId;

use crate::cluster_info::Hue;

/// Up to so many entries are shown one by one. Of longer logs, the committed entries that every
/// server has are folded into one box.
const UNFOLDED: u32 = 6;
/// The entries that stay in view when the others are folded.
const KEPT: u32 = 4;
/// Entries beyond these are not drawn: a server that was cut off for long must not cost a frame.
const SHOWN_MAX: u32 = 60;

#[derive(Clone, Debug, PartialEq)]
pub struct Logs {
    pub servers: Vec<ServerLog>,
    /// The entries up to this index were committed, whatever the servers believe.
    pub committed: u32,
    /// What was committed, without the entries that are left out.
    pub commands: Vec<String>,
    /// An entry is committed when a majority of each group has stored it. While several members
    /// change there are two groups: the old members, then the new ones.
    pub groups: Vec<Vec<NodeId>>,
    /// An entry keeps the term that it was made in.
    pub keeps_terms: bool,
}

/// A server and its log. While it is down, its log is what is on its disk.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerLog {
    pub node: NodeId,
    pub is_up: bool,
    pub is_leader: bool,
    pub term: u32,
    /// The entries of this log that are left out.
    pub folded: u32,
    /// The entries up to this index are gone from the log: a snapshot stands for them.
    pub compacted: u32,
    pub entries: Vec<LogEntry>,
    /// The server knows that the entries up to this index are committed; `None` while it is down.
    pub commit_index: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LogEntry {
    pub term: u32,
    pub command: String,
    pub origin: Origin,
    pub is_on_disk: bool,
    /// This is what was committed at the index.
    pub is_committed: bool,
}

/// Which start of its client an operation belongs to, and its number since then.
pub type OperationNumber = (u16, u16);

/// Who wanted an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A no-op or a configuration.
    Server,
    Client(NodeId, OperationNumber),
}

/// What a message is to the pictures of a replicated log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogMessage {
    /// A message between servers that names this term, ballot or view.
    OfTerm(u32),
    Ask(OperationNumber),
    Answer(OperationNumber),
    /// It has the server to ask instead, if that is known.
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

    /// The entry that counts at an index: the leader's, or else the one that most servers have.
    pub fn entry(&self, index: u32) -> Option<&LogEntry> {
        let leaders = self.leader().and_then(|leader| leader.entry(index));
        let commonest = || {
            let entries = self.servers.iter().filter_map(|server| server.entry(index));
            entries.max_by_key(|entry| (self.holders(index, entry).len(), entry.term))
        };
        leaders.or_else(commonest)
    }

    /// Whether the copies of a server count. Those of a server that is no member don't.
    pub fn counts(&self, server: NodeId) -> bool {
        self.groups.iter().any(|group| group.contains(&server))
    }

    /// What was committed at an index; `None` if nothing was, or the entry is left out.
    pub fn committed_at(&self, index: u32) -> Option<&str> {
        let position = index.checked_sub(self.folded() + 1)?;
        self.commands.get(position as usize).map(String::as_str)
    }

    /// On how many disks of each group the entry is that counts at an index.
    pub fn copies(&self, index: u32) -> Vec<Share> {
        let entry = self.entry(index);
        let holders = entry.map_or(Vec::new(), |entry| self.holders(index, entry));
        let share = |group: &Vec<NodeId>| Share {
            copies: group.iter().filter(|node| holders.contains(node)).count() as u16,
            servers: group.len() as u16,
        };
        self.groups.iter().map(share).collect()
    }

    /// The servers whose copies of the entry count.
    fn holders(&self, index: u32, wanted: &LogEntry) -> Vec<NodeId> {
        let has_copy = |server: &&ServerLog| {
            let entry = server.entry(index);
            let is_same = |entry: &LogEntry| {
                // Where a new leader numbers old entries again, the number says nothing.
                let is_wanted = match self.keeps_terms {
                    true => entry.term == wanted.term,
                    false => entry.command == wanted.command,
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

    /// `None` if the log is shorter, or the entry is folded.
    pub fn entry(&self, index: u32) -> Option<&LogEntry> {
        let position = index.checked_sub(self.folded + 1)?;
        self.entries.get(position as usize)
    }
}

/// The colour of a term, for lines and as the CSS class of boxes. Term 0 is grey. Green and
/// vermilion are left to verdicts and faults.
fn term_colour(term: u32) -> (Hue, &'static str) {
    const CYCLE: [(Hue, &str); 4] = [
        (Hue::Blue, "term-1"),
        (Hue::Orange, "term-2"),
        (Hue::Pink, "term-3"),
        (Hue::Sky, "term-4"),
    ];
    term.checked_sub(1).map_or((Hue::Ink, "term-0"), |nth| CYCLE[nth as usize % CYCLE.len()])
}

pub fn term_hue(term: u32) -> Hue {
    term_colour(term).0
}

pub fn term_class(term: u32) -> &'static str {
    term_colour(term).1
}

/// The former path of [`status`].
pub mod standing {
    pub use super::status::Obstacle;
    use super::status::Status;

    /// The former name of [`Status`].
    #[deprecated(note = "renamed to `Status`")]
    pub type Standing = Status;
}
