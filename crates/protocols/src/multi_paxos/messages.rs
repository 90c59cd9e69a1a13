//! Votes, messages, timers, notes, and what is on disk.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;

use crate::multi_paxos::{ClientMessage, ClientNote, Command, Log, LogEntry, ServerId};
use crate::paxos_acceptor;
use crate::view::phrases::Phrases;

/// Votes and values that a message's text shows.
const SHOWN_MAX: usize = 3;

pub type Ballot = paxos_acceptor::Ballot<ServerId>;

/// Every ballot of a leader is higher.
pub(crate) const NO_BALLOT: Ballot = Ballot { round: 0, proposer: ServerId(0) };

/// What a slot holds: a command, or a no-op.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub Option<Command>);

/// An acceptor accepts a value in a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub ballot: Ballot,
    pub value: Value,
}

/// An acceptor's last vote in a slot, if it has voted there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slot(pub Option<Vote>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Client(ClientMessage),
    /// Phase 1a, for all slots from `first` on.
    Prepare {
        ballot: Ballot,
        first: u32,
    },
    /// Phase 1b, with the acceptor's votes in these slots.
    Promise {
        ballot: Ballot,
        votes: Vec<(u32, Vote)>,
    },
    /// Phase 2a. The slots up to `chosen` are chosen.
    Accept {
        slot: u32,
        vote: Vote,
        chosen: u32,
    },
    /// Phase 2b.
    Accepted {
        slot: u32,
        ballot: Ballot,
    },
    /// The ballot is too low: a higher one is promised.
    Reject {
        promised: Ballot,
    },
    /// The leader is there, and the slots up to this one are chosen.
    Alive {
        ballot: Ballot,
        chosen: u32,
    },
    /// A learner lacks what is chosen behind this slot.
    Fetch {
        after: u32,
    },
    Learned {
        after: u32,
        values: Vec<Value>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A server has heard nothing from a leader.
    Suspect,
    /// The leader tells the others that it is there.
    Heartbeat,
    /// A client asks again.
    Retry,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Client(ClientNote),
    RunsWith(Ballot),
    Promises(Ballot),
    /// The ballot is below what it has promised.
    Refuses {
        ballot: Ballot,
        promised: Ballot,
    },
    Leads(Ballot),
    /// A leader takes over the value of an earlier ballot.
    Adopts {
        slot: u32,
        ballot: Ballot,
    },
    /// A leader finds no value for a slot, and proposes a no-op.
    Fills {
        slot: u32,
    },
    GivesUp {
        promised: Ballot,
    },
    /// The command waits until the window has moved on.
    Waits,
    /// All slots up to this one are chosen, as far as the server knows.
    Learns {
        slot: u32,
    },
    Lacks {
        slot: u32,
    },
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    #[default]
    Empty,
    /// How often the client has started. Answers to an earlier session are not for a later one.
    Client {
        starts: u16,
    },
    Server {
        promised: Ballot,
        votes: Log<Slot>,
    },
}

impl LogEntry for Value {
    fn command(&self) -> Option<Command> {
        self.0
    }
}

impl LogEntry for Slot {
    fn command(&self) -> Option<Command> {
        self.0.and_then(|vote| vote.value.0)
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

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}·{}", self.round, self.proposer)
    }
}

impl Value {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        self.0.map_or_else(|| String::from("no-op"), |command| command.phrased(phrases))
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Slot {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self.0 {
            Some(Vote { ballot, value }) => {
                phrases.fill("{} in {}", &[&value.phrased(phrases), &ballot])
            }
            None => String::from("–"),
        }
    }
}

impl fmt::Display for Slot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

/// The first few of a list, and how many more there are.
fn shown(texts: impl ExactSizeIterator<Item = String>) -> String {
    let hidden = texts.len().saturating_sub(SHOWN_MAX);
    let shown = texts.take(SHOWN_MAX).collect::<Vec<_>>().join(", ");
    if hidden > 0 { format!("{shown} and {hidden} more") } else { shown }
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Client(message) => message.label(),
            Message::Prepare { ballot, first } => label!("Prepare {ballot}", "from slot {first}"),
            Message::Promise { ballot, votes } if votes.is_empty() => {
                label!("Promise {ballot}")
            }
            Message::Promise { ballot, votes } => {
                let votes =
                    votes.iter().map(|(slot, vote)| format!("{slot} {}", Slot(Some(*vote))));
                let votes = shown(votes);
                label!("Promise {ballot}", "accepted {votes}")
            }
            Message::Accept { slot, vote: Vote { ballot, value }, chosen } => {
                label!("Accept {ballot}", "slot {slot} {value}", "chosen {chosen}")
            }
            Message::Accepted { slot, ballot } => label!("Accepted {ballot}", "slot {slot}"),
            Message::Reject { promised } => label!("Reject", "promised {promised}"),
            Message::Alive { ballot, chosen } => label!("Alive {ballot}", "chosen {chosen}"),
            Message::Fetch { after } => label!("Fetch", "after slot {after}"),
            Message::Learned { after, values } => {
                let first = after + 1;
                let values = values.iter().enumerate();
                let values = values.map(|(nth, value)| format!("{} {value}", first + nth as u32));
                Label::new(&format_args!("Learned {}", shown(values)))
            }
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(), f)
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Suspect => "suspect",
            Timer::Heartbeat => "heartbeat",
            Timer::Retry => "retry",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Client(note) => note.fmt(f),
            Note::RunsWith(ballot) => write!(f, "starts phase 1 with ballot {ballot}"),
            Note::Promises(ballot) => write!(f, "promises {ballot}"),
            Note::Refuses { ballot, promised } => {
                write!(f, "rejects {ballot}, promised {promised}")
            }
            Note::Leads(ballot) => write!(f, "becomes leader with ballot {ballot}"),
            Note::Adopts { slot, ballot } => {
                write!(f, "adopts the value of {ballot} in slot {slot}")
            }
            Note::Fills { slot } => write!(f, "fills slot {slot} with a no-op"),
            Note::GivesUp { promised } => write!(f, "steps down, preempted by {promised}"),
            Note::Waits => f.write_str("queues the command: the window is full"),
            Note::Learns { slot } => write!(f, "learns the chosen values up to slot {slot}"),
            Note::Lacks { slot } => write!(f, "is missing the chosen value of slot {slot}"),
        }
    }
}
