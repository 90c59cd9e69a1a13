//! Who elects leaders and commits entries. Rules 11 and 12.

use std::fmt;
use std::hash::{Hash, Hasher};

use crate::quorum::majority;
use crate::raft::ServerId;
use crate::view::phrases::Phrases;

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Servers(u16);

/// A configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Members {
    pub voters: Servers,
    /// The voters before a change of several servers, until that is committed. Meanwhile a majority
    /// of them is needed, too.
    pub outgoing: Servers,
    /// Who gets the log and has no vote. One that is outgoing, too, votes until it is released.
    pub learners: Servers,
}

/// A change that somebody asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    Add(ServerId),
    Remove(ServerId),
    /// These servers vote, and there are no others.
    Set(Servers),
    /// The server gets the log, and has no vote.
    Learn(ServerId),
    /// These voters and learners, and no others.
    Arrange(Members),
}

/// Why a configuration can't follow another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    NoVoters,
    /// More than one voter differs, so both groups have to decide for a while.
    SeveralVoters,
    IsJoint,
    IsNotJoint,
}

impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Obstacle::NoVoters => "the configuration has no voters",
            Obstacle::SeveralVoters => "a change of several voters needs joint consensus",
            Obstacle::IsJoint => "the configuration is already joint",
            Obstacle::IsNotJoint => "the configuration is not joint",
        })
    }
}

impl std::error::Error for Obstacle {}

impl Servers {
    pub const NONE: Servers = Servers(0);

    /// The servers from S1 on.
    pub fn first(count: u16) -> Servers {
        (0..count).map(ServerId).collect()
    }

    pub fn contains(self, server: ServerId) -> bool {
        self.0.checked_shr(u32::from(server.0)).is_some_and(|bits| bits & 1 == 1)
    }

    pub fn is_empty(self) -> bool {
        self == Servers::NONE
    }

    pub fn len(self) -> u16 {
        self.0.count_ones() as u16
    }

    pub fn iter(self) -> impl Iterator<Item = ServerId> {
        (0..u16::BITS as u16).filter(move |bit| (self.0 >> bit) & 1 == 1).map(ServerId)
    }

    pub fn and(self, other: Servers) -> Servers {
        Servers(self.0 | other.0)
    }

    pub fn without(self, other: Servers) -> Servers {
        Servers(self.0 & !other.0)
    }

    /// How many of these are in the other set, too.
    pub fn shared(self, other: Servers) -> u16 {
        Servers(self.0 & other.0).len()
    }
}

impl FromIterator<ServerId> for Servers {
    fn from_iter<I: IntoIterator<Item = ServerId>>(servers: I) -> Servers {
        let bits = servers.into_iter().filter_map(|id| 1_u16.checked_shl(u32::from(id.0)));
        Servers(bits.fold(0, |set, bit| set | bit))
    }
}

impl Members {
    pub fn new(voters: Servers) -> Members {
        Members { voters, outgoing: Servers::NONE, learners: Servers::NONE }
    }

    /// Who has a vote.
    pub fn voting(self) -> Servers {
        self.voters.and(self.outgoing)
    }

    /// Who gets the log.
    pub fn all(self) -> Servers {
        self.voting().and(self.learners)
    }

    /// The next configuration if `after` can follow at once.
    pub fn simple(self, after: Members) -> Result<Members, Obstacle> {
        let (removed, added) =
            (self.voters.without(after.voters), after.voters.without(self.voters));
        if !self.outgoing.is_empty() {
            Err(Obstacle::IsJoint)
        } else if after.voters.is_empty() {
            Err(Obstacle::NoVoters)
        } else if removed.len() + added.len() > 1 {
            Err(Obstacle::SeveralVoters)
        } else {
            Ok(after)
        }
    }

    /// The next configuration if the voters before and after decide together for a while.
    pub fn joint(self, after: Members) -> Result<Members, Obstacle> {
        if !self.outgoing.is_empty() {
            Err(Obstacle::IsJoint)
        } else if self.voters.is_empty() || after.voters.is_empty() {
            Err(Obstacle::NoVoters)
        } else {
            Ok(Members { outgoing: self.voters, ..after })
        }
    }

    /// The configuration after a joint one.
    pub fn released(self) -> Result<Members, Obstacle> {
        match self.outgoing.is_empty() {
            true => Err(Obstacle::IsNotJoint),
            false => Ok(Members { outgoing: Servers::NONE, ..self }),
        }
    }

    /// Whether these servers can elect a leader, or commit an entry: they are a majority, and while
    /// several servers change, also one of those before.
    pub fn decide(self, agree: Servers) -> bool {
        let has_most =
            |group: Servers| group.is_empty() || agree.shared(group) >= majority(group.len());
        has_most(self.voters) && has_most(self.outgoing)
    }
}

impl Change {
    /// What shall come of these members.
    pub fn of(self, members: Members) -> Members {
        let Members { voters, learners, .. } = members;
        let one = |server: ServerId| -> Servers { [server].into_iter().collect() };
        let (voters, learners) = match self {
            Change::Add(server) => (voters.and(one(server)), learners.without(one(server))),
            Change::Remove(server) => (voters.without(one(server)), learners.without(one(server))),
            Change::Learn(server) => (voters.without(one(server)), learners.and(one(server))),
            Change::Set(servers) => (servers, Servers::NONE),
            Change::Arrange(members) => (members.voters, members.learners),
        };
        Members { voters, learners, ..members }
    }
}

/// Without learners a configuration has the hash that it had before there were any: hashes of runs
/// are made of it.
impl Hash for Members {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.voters, self.outgoing).hash(state);
        if !self.learners.is_empty() {
            self.learners.hash(state);
        }
    }
}

impl fmt::Display for Servers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<String> = self.iter().map(|server| server.to_string()).collect();
        f.write_str(&names.join(" "))
    }
}

impl Members {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let mut text = format!("{{{}}}", self.voters);
        if !self.outgoing.is_empty() {
            text = phrases.fill("{} and {}", &[&format_args!("{{{}}}", self.outgoing), &text]);
        }
        if self.learners.is_empty() { text } else { format!("{text} + {}", self.learners) }
    }
}

impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Add(server) => write!(f, "add {server}"),
            Change::Remove(server) => write!(f, "remove {server}"),
            Change::Set(servers) => write!(f, "set the voters to {servers}"),
            Change::Learn(server) => write!(f, "add {server} as a learner"),
            Change::Arrange(members) => {
                write!(
                    f,
                    "set the voters to {} and the learners to {}",
                    members.voters, members.learners
                )
            }
        }
    }
}
