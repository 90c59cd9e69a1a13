//! Why an entry is not committed yet, who does not know that it is, or who leads without it: in one
//! sentence.

use splitbrain_base::lang::LocalizedText;

use crate::logs::{Logs, ServerLog, Share};

/// The replication status of the log entry at an index.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    pub command: String,
    /// For each group of servers that has to store it.
    pub copies: Vec<Share>,
    pub obstacle: Obstacle,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Obstacle {
    /// The entry is committed. These servers are up and don't know it yet.
    Committed {
        unaware: Vec<String>,
    },
    /// The entry was committed, and this leader has another one at the index, or none. `None`: no
    /// server has it any more.
    Lost {
        leader: Option<String>,
    },
    /// Only a leader commits.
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

impl Status {
    /// `None` if no server has an entry at the index.
    pub fn of(logs: &Logs, index: u32, name: impl Fn(&ServerLog) -> String) -> Option<Status> {
        let copies = logs.copies(index);
        if let Some(committed) = logs.committed_at(index) {
            let (command, obstacle) = (committed.to_string(), of_committed(logs, index, name));
            return Some(Status { command, copies, obstacle });
        }
        let entry = logs.entry(index)?;
        let obstacle = if let Some(leader) = logs.leader() {
            if leader.entry(index).is_none() {
                Obstacle::NotInLeadersLog { leader: name(leader) }
            } else if !copies.iter().all(|share| share.is_majority()) {
                Obstacle::TooFewCopies
            } else if entry.term < leader.term {
                Obstacle::OldTerm { term: entry.term, leader_term: leader.term }
            } else {
                Obstacle::Unheard { leader: name(leader) }
            }
        } else {
            Obstacle::NoLeader
        };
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
        let (en, zh) = match &self.obstacle {
            Obstacle::Committed { unaware } => return unaware_text(unaware),
            Obstacle::Lost { leader: Some(leader) } => {
                return LocalizedText::new(
                    format!("It was {command}, and {leader} leads without it."),
                    format!("那里曾是 {command}，而领导者 {leader} 没有它。"),
                );
            }
            Obstacle::Lost { leader: None } => {
                return LocalizedText::new(
                    format!("It was {command}, and no server has it any more."),
                    format!("那里曾是 {command}，现在没有服务器还存有它。"),
                );
            }
            Obstacle::NoLeader => (
                "and there is no leader to commit it".to_string(),
                "但没有领导者来提交它".to_string(),
            ),
            Obstacle::NotInLeadersLog { leader } => (
                format!("but not in the log of {leader}, which leads and won’t commit it"),
                format!("但领导者 {leader} 的日志中没有它，不会提交它"),
            ),
            Obstacle::TooFewCopies => self.needed(),
            Obstacle::OldTerm { term, leader_term } => (
                format!("but of term {term}: it waits for an entry of term {leader_term}"),
                format!("但它属于任期 {term}：要等任期 {leader_term} 的条目"),
            ),
            Obstacle::Unheard { leader } => {
                (format!("and {leader} has not heard of it yet"), format!("但 {leader} 尚未得知"))
            }
        };
        let stored = self.stored();
        LocalizedText::new(
            format!("{command} is on {}, {en}.", stored.en),
            format!("{}已存 {command}，{zh}。", stored.zh),
        )
    }

    /// On how many servers the entry is.
    fn stored(&self) -> LocalizedText {
        if let [old, new] = self.copies[..] {
            return LocalizedText::new(
                format!(
                    "{} of {} old members and {} of {} new ones",
                    old.copies, old.servers, new.copies, new.servers
                ),
                format!(
                    "旧成员 {} 台中有 {} 台、新成员 {} 台中有 {} 台",
                    old.servers, old.copies, new.servers, new.copies
                ),
            );
        }
        let (copies, servers) = self.copies.first().map_or((0, 0), |all| (all.copies, all.servers));
        LocalizedText::new(
            format!("{copies} of {servers} servers"),
            format!("{servers} 台中有 {copies} 台"),
        )
    }

    /// On how many it has to be.
    fn needed(&self) -> (String, String) {
        match self.copies[..] {
            [one] => {
                let quorum = one.servers / 2 + 1;
                (format!("and a majority is {quorum}"), format!("而多数派需要 {quorum} 台"))
            }
            _ => ("and needs a majority of each".to_string(), "而两边都需要过半数".to_string()),
        }
    }
}

/// Who does not know that the entry is committed. An entry that was committed is lost as soon as a
/// leader is without it. A leader that has been replaced, and does not know that, says nothing.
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
    let (en, zh) = (unaware.join(", "), unaware.join("、"));
    match unaware.len() {
        0 => LocalizedText::new("Every server that is up knows it.", "所有在线的服务器都已知道。"),
        1 => LocalizedText::new(format!("{en} does not know it yet."), format!("{zh} 尚不知道。")),
        _ => LocalizedText::new(format!("{en} do not know it yet."), format!("{zh} 尚不知道。")),
    }
}
