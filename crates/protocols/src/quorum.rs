//! Quorum arithmetic, shared by every protocol that counts answers.

use std::fmt;

use splitbrain_sim::params::{ParamError, ParamValues};

/// How many of a group must agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Quorum {
    Majority,
    All,
    Size(u16),
}

impl Quorum {
    /// Reads what `ParamKind::Quorum` allows: `majority`, `all`, or a number from 1.
    pub fn parse(text: &str) -> Option<Quorum> {
        match text {
            "majority" => Some(Quorum::Majority),
            "all" => Some(Quorum::All),
            number => number.parse().ok().filter(|size| *size > 0).map(Quorum::Size),
        }
    }

    /// The parameter `key` of a protocol whose parameter `n` gives it a group of so many `members`.
    pub(crate) fn from_param(
        values: ParamValues,
        key: &'static str,
        group: u16,
        members: &str,
    ) -> Result<Quorum, ParamError> {
        let found = values.get(key);
        let fits = Quorum::parse(found).filter(|quorum| quorum.size(group) <= group);
        fits.ok_or_else(|| ParamError::Text {
            key,
            en: format!("{key} is {found}, but n gives only {group} {members}"),
            zh: format!("{key} 为 {found}，但 n 只给出 {group} 个节点"),
        })
    }

    /// The number of answers that make a quorum of `group` nodes.
    pub fn size(self, group: u16) -> u16 {
        match self {
            Quorum::Majority => majority(group),
            Quorum::All => group,
            Quorum::Size(size) => size,
        }
    }
}

/// The smallest number of which any two sets meet.
pub fn majority(group: u16) -> u16 {
    group / 2 + 1
}

impl fmt::Display for Quorum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Quorum::Majority => f.write_str("majority"),
            Quorum::All => f.write_str("all"),
            Quorum::Size(size) => write!(f, "{size}"),
        }
    }
}
