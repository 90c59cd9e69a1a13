//! Requests, messages, timers and notes of the disk array.

use std::fmt;

use crate::disks::check::Reading;
use crate::disks::disk_set::{DiskId, DiskSet};
use crate::view::phrases::Phrases;

/// One byte that clients can read and write: `a`, `b`, ….
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Block(pub u8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    Read(Block),
    Write(Block, u8),
}

/// A task of the controller, which does one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Job {
    Client(Request),
    Rebuild(DiskId),
    Scrub,
    /// Repeats the write that the journal holds.
    Replay,
    /// Recomputes the stripe from its first k readable shards, after a crash during a write.
    Resync,
}

/// Identifies a job. Later jobs have higher ids, also across restarts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct JobId {
    /// The number of times that the controller has started.
    pub epoch: u32,
    pub number: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A command of the controller, or a disk's reply to one.
    Io {
        id: JobId,
        job: Job,
        io: Io,
    },
    /// Asks a stale disk whether it is back.
    Probe,
    Online,
    /// A replacement disk asks to be rebuilt.
    Empty,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Io {
    Read,
    /// `None` if the disk is empty.
    Data(Option<Reading>),
    Write(u8),
    Ack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Response {
    pub id: JobId,
    pub request: Request,
    /// The value that was read or written.
    pub result: Result<u8, Failure>,
}

/// Why k shards could not be read. A write that fails has changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Failure {
    /// Every disk has replied.
    Unreadable,
    TimedOut,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Retry,
    Rebuild(DiskId),
    Scrub,
    /// The controller probes stale disks, and an empty disk reports again.
    Poll,
}

/// A random coefficient of Shamir's polynomial.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Coefficient(pub u8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Corrects { bit: u32 },
    DetectsError,
    Reconstructs { block: Block, from: DiskSet },
    Rebuilds { disk: DiskId, from: DiskSet },
    CannotRebuild { disk: DiskId, readable: u8, needed: u8 },
    Scrubs { repairs: DiskSet },
    Replays,
    Resyncs,
    MarksStale(DiskSet),
}

impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", char::from(b'a' + self.0))
    }
}

impl Request {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self {
            Request::Read(block) => phrases.fill("read {}", &[block]),
            Request::Write(block, value) => phrases.fill("write {} = {}", &[block, value]),
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Job {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self {
            Job::Client(request) => request.phrased(phrases),
            Job::Rebuild(disk) => phrases.fill("rebuild {}", &[disk]),
            Job::Scrub => phrases.word("scrub"),
            Job::Replay => phrases.word("replay"),
            Job::Resync => phrases.word("resync"),
        }
    }
}

impl fmt::Display for Job {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl fmt::Display for Io {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Io::Read => f.write_str("Read"),
            Io::Data(None) => f.write_str("Error empty"),
            Io::Data(Some(Reading::Unreadable)) => f.write_str("Error unreadable"),
            Io::Data(Some(Reading::Clean(value))) => write!(f, "Data {value}"),
            Io::Data(Some(Reading::Corrected { value, .. })) => write!(f, "Data {value} corrected"),
            Io::Write(value) => write!(f, "Write {value}"),
            Io::Ack => f.write_str("Ack"),
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Io { job, io, .. } => write!(f, "{io} ({job})"),
            Message::Probe => f.write_str("Probe"),
            Message::Online => f.write_str("Online"),
            Message::Empty => f.write_str("Empty"),
        }
    }
}

impl fmt::Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.request, self.result) {
            (Request::Read(block), Ok(value)) => write!(f, "{block} = {value}"),
            (Request::Write(block, _), Ok(value)) => write!(f, "{block} = {value} is written"),
            (request, Err(Failure::Unreadable)) => {
                write!(f, "cannot {request}: too few shards are readable")
            }
            (request, Err(Failure::TimedOut)) => write!(f, "cannot {request}: too few disks reply"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Retry => f.write_str("retry"),
            Timer::Rebuild(disk) => write!(f, "rebuild {disk}"),
            Timer::Scrub => f.write_str("scrub"),
            Timer::Poll => f.write_str("poll"),
        }
    }
}

impl fmt::Display for Coefficient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "coefficient {}", self.0)
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Corrects { bit } => write!(f, "corrects bit {bit}, where the syndrome points"),
            Note::DetectsError => f.write_str("detects an error that it cannot correct"),
            Note::Reconstructs { block, from } => write!(f, "reconstructs {block} from {from}"),
            Note::Rebuilds { disk, from } => write!(f, "rebuilds {disk} from {from}"),
            Note::CannotRebuild { disk, readable, needed } => {
                write!(f, "cannot rebuild {disk}: it needs k = {needed} and can read {readable}")
            }
            Note::Scrubs { repairs } => write!(f, "scrubs the stripe and rewrites {repairs}"),
            Note::Replays => f.write_str("replays the write in its journal"),
            Note::Resyncs => f.write_str("resyncs the stripe, because a write was in progress"),
            Note::MarksStale(disks) => write!(f, "marks {disks} as stale after a missed write"),
        }
    }
}
