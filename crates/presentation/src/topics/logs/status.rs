//! The replication status of a log entry in one sentence: why it is not committed yet, which
//! servers don't know that it is, or that it has been lost.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

use crate::topics::logs::{LogEntry, Logs, ServerLog, Share};

/// The most servers that a sentence names. More are only counted.
const NAMED_MAX: usize = 4;

/// The replication status of the log entry at an index.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    pub command: String,
    /// The entry's replica count in each group that needs a majority.
    pub copies: Vec<Share>,
    pub obstacle: Obstacle,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Obstacle {
    /// The entry is committed. These servers are up and don't know it yet.
    Committed {
        unaware: Vec<String>,
    },
    /// The entry was committed, but `leader` lacks it. `leader` is `None` if no server has it any
    /// more.
    Lost {
        leader: Option<String>,
    },
    /// There is no leader to commit the entry.
    NoLeader,
    NotInLeadersLog {
        leader: String,
    },
    TooFewCopies,
    /// Raft, section 5.4.2: copies of older terms don't count, because such an entry can still be
    /// replaced.
    OldTerm {
        term: u32,
        leader_term: u32,
    },
    /// Enough servers have the entry, and their answers have not yet reached the leader.
    Unheard {
        leader: String,
    },
}

impl Obstacle {
    /// Finds why an entry is not committed. `leader` is paired with whether its log has the entry.
    pub(super) fn of_uncommitted(
        logs: &Logs,
        entry: &LogEntry,
        copies: &[Share],
        leader: Option<(&ServerLog, bool)>,
        name: &dyn Fn(&ServerLog) -> String,
    ) -> Obstacle {
        match leader {
            None => Obstacle::NoLeader,
            Some((leader, false)) => Obstacle::NotInLeadersLog { leader: name(leader) },
            _ if !copies.iter().all(|share| share.is_majority()) => Obstacle::TooFewCopies,
            Some((leader, _)) if logs.keeps_terms && entry.term < leader.term => {
                Obstacle::OldTerm { term: entry.term, leader_term: leader.term }
            }
            Some((leader, _)) => Obstacle::Unheard { leader: name(leader) },
        }
    }
}

impl Status {
    /// The status of the entry at `index`; `None` if no server has one there.
    pub fn of(logs: &Logs, index: u32, name: impl Fn(&ServerLog) -> String) -> Option<Status> {
        let copies = logs.copies(index);
        if let Some(committed) = logs.committed_at(index) {
            let command = committed.to_string();
            let obstacle = of_committed(logs, index, name);
            return Some(Status { command, copies, obstacle });
        }
        let entry = logs.entry(index)?;
        let leader = logs.leader().map(|leader| (leader, leader.entry(index).is_some()));
        let obstacle = Obstacle::of_uncommitted(logs, entry, &copies, leader, &name);
        Some(Status { command: entry.command.clone(), copies, obstacle })
    }

    pub fn is_committed(&self) -> bool {
        matches!(self.obstacle, Obstacle::Committed { .. })
    }

    pub fn is_lost(&self) -> bool {
        matches!(self.obstacle, Obstacle::Lost { .. })
    }

    /// The key of Raft's rule for which the entry waits.
    pub fn rule(&self) -> Option<&'static str> {
        match self.obstacle {
            Obstacle::TooFewCopies => Some("majority"),
            Obstacle::OldTerm { .. } => Some("commit"),
            _ => None,
        }
    }

    pub fn text(&self) -> LocalizedText {
        let command = &self.command;
        let obstacle = match &self.obstacle {
            Obstacle::Committed { unaware } => return unaware_text(unaware),
            Obstacle::Lost { leader: Some(leader) } => {
                return localized!(
                    "It held {command}, which the leader, {leader}, doesn’t have.",
                    "那里曾是 {command}，而领导者 {leader} 没有它。"
                );
            }
            Obstacle::Lost { leader: None } => {
                return localized!(
                    "It held {command}, which no server has anymore.",
                    "那里曾是 {command}，现在没有服务器还存有它。"
                );
            }
            Obstacle::NoLeader => LocalizedText::new("and there is no leader", "且没有领导者"),
            Obstacle::NotInLeadersLog { leader } => localized!(
                "but not in the log of the leader, {leader}",
                "但不在领导者 {leader} 的日志中"
            ),
            Obstacle::TooFewCopies => self.needed(),
            Obstacle::OldTerm { term, leader_term } => localized!(
                "but it is from term {term}. It commits only with an entry from the current \
                     term, {leader_term}",
                "但它属于任期 {term}，只能随当前任期 {leader_term} 的条目一起提交"
            ),
            Obstacle::Unheard { leader } => localized!(
                "but {leader} is still waiting for acknowledgments",
                "但 {leader} 仍在等待确认"
            ),
        };

        self.stored_and(obstacle)
    }

    /// The sentence that says on how many servers the entry is, and ends with `tail`.
    pub(super) fn stored_and(&self, tail: LocalizedText) -> LocalizedText {
        let stored = self.stored();
        localized!("{}, {}.", "{}，{}。", stored, tail)
    }

    /// A clause that says how many servers store the entry.
    pub(super) fn stored(&self) -> LocalizedText {
        if let [old, new] = self.copies[..] {
            return LocalizedText::new(
                format!(
                    "It is on {} of {} old members and {} of {} new ones",
                    old.copies, old.servers, new.copies, new.servers
                ),
                format!(
                    "它在 {}/{} 个旧成员和 {}/{} 个新成员上",
                    old.copies, old.servers, new.copies, new.servers
                ),
            );
        }
        let (copies, servers) = self.copies.first().map_or((0, 0), |all| (all.copies, all.servers));
        let plural = if servers == 1 { "" } else { "s" };
        localized!(
            "It is on {copies} of {servers} server{plural}",
            "它在 {copies}/{servers} 台服务器上"
        )
    }

    /// A clause that says how many servers must store the entry.
    fn needed(&self) -> LocalizedText {
        match self.copies[..] {
            [one] => {
                let quorum = one.servers / 2 + 1;
                localized!("and a majority is {quorum}", "而多数派需要 {quorum} 台")
            }
            _ => LocalizedText::new("and needs a majority of each", "而两边都需要过半数"),
        }
    }
}

/// The status of a committed entry: lost if no server has it or the current leader lacks it, and
/// otherwise which servers are unaware of the commit. A leader in a lower term than some holder of
/// the entry is deposed, and is ignored.
fn of_committed(logs: &Logs, index: u32, name: impl Fn(&ServerLog) -> String) -> Obstacle {
    let has = |server: &&ServerLog| server.entry(index).is_some_and(|entry| entry.is_committed);
    let newest = logs.servers.iter().filter(has).map(|server| server.term).max();
    let Some(newest) = newest else { return Obstacle::Lost { leader: None } };
    let leader = logs.leader().filter(|leader| leader.term >= newest && !has(leader));
    if let Some(leader) = leader {
        return Obstacle::Lost { leader: Some(name(leader)) };
    }
    let is_unaware = |server: &&ServerLog| server.commit_index.is_some_and(|at| at < index);
    Obstacle::Committed { unaware: logs.servers.iter().filter(is_unaware).map(name).collect() }
}

fn unaware_text(unaware: &[String]) -> LocalizedText {
    let who = match unaware.len() {
        0 => {
            return LocalizedText::new(
                "Every running server knows.",
                "所有运行中的服务器都已得知。",
            );
        }
        1..=NAMED_MAX => LocalizedText::new(unaware.join(", "), unaware.join("、") + " "),
        count => localized!("{count} servers", "{count} 台服务器"),
    };
    let verb = if unaware.len() == 1 { "doesn’t" } else { "don’t" };
    localized!("{} {verb} know yet.", "{}尚未得知。", who)
}
