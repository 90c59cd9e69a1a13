//! The explanation under the logs: which entry it is about, and why that is not committed.

use std::ops::RangeInclusive;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::protocol::NodeId;

use crate::cluster::cluster_info::ClusterInfo;
use crate::topics::logs::byzantine::{conflict, for_entry};
use crate::topics::logs::signatures::Tally;
use crate::topics::logs::status::{Obstacle, Status};
use crate::topics::logs::table::LogTable;
use crate::topics::logs::{LogEntry, Origin, ServerLog};

/// A server, and an index of its log.
pub type CellId = (NodeId, u32);

#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// `None` if no server has the entry any more.
    pub cell: Option<CellId>,
    /// For instance `Why isn’t x=2 committed?`
    pub headline: LocalizedText,
    pub answer: LocalizedText,
    /// A shorter answer, for phones.
    pub brief: LocalizedText,
    /// The key of Raft's rule for which the entry waits.
    pub rule: Option<&'static str>,
}

/// Explains the picked cell, or without one the most interesting entry in `indexes`: one that
/// honest servers disagree on, else a lost one, else an uncommitted one, else the latest. Returns
/// `None` if that range has no entry.
pub fn explain(
    table: &LogTable,
    cluster: &ClusterInfo,
    indexes: RangeInclusive<u32>,
    picked: Option<CellId>,
) -> Option<Explanation> {
    let name = |server: &ServerLog| cluster.nodes[server.node.index()].name.clone();
    let committed = |index: u32| {
        table.logs.committed_at(index)?;
        let table = &*for_entry(table, index, |entry| entry.is_committed);
        Some(of_committed(table, index, Status::of(&table.logs, index, name)?))
    };

    let of_cell = |(node, index): CellId| {
        let entry = table.cell(table.server(node)?, index)?.entry;
        let explanation = match table.tally(node, index) {
            Some((tally, _)) => of_tally(tally),
            None if entry.is_committed => committed(index)?.0,
            None => of_uncommitted(table, index, entry, &name),
        };
        Some(Explanation { cell: Some((node, index)), ..explanation })
    };

    let lost = || indexes.clone().filter_map(committed).find(|(_, is_lost)| *is_lost);
    let latest = || indexes.clone().rev().find_map(committed);
    let picked = picked.filter(|(_, index)| indexes.contains(index));
    let conflict = conflict(table, cluster, picked.map_or(indexes.clone(), |(_, at)| at..=at));

    (conflict.map(|conflict| Explanation { cell: picked.or(conflict.cell), ..conflict }))
        .or_else(|| picked.and_then(of_cell))
        .or_else(|| Some(lost()?.0))
        .or_else(|| of_cell(most_interesting(table, indexes.clone())?))
        .or_else(|| Some(latest()?.0))
}

/// The uncommitted entry to explain. Those of running servers come first, then those of clients,
/// then the oldest. A crashed server's entry that is already replaced is of no interest.
fn most_interesting(table: &LogTable, indexes: RangeInclusive<u32>) -> Option<CellId> {
    let leader = table.logs.leader().map(|leader| leader.node);
    let mut best = None;
    for server in table.logs.servers.iter().filter(|server| !table.byzantine.contains(server.node))
    {
        for index in indexes.clone().filter(|index| server.is_up || *index > table.logs.committed) {
            let cell = table.cell(server, index).filter(|cell| !cell.entry.is_committed);
            let Some(cell) = cell else { continue };
            let is_internal = cell.entry.origin == Origin::Server;
            let rank = (!server.is_up, is_internal, index, leader != Some(server.node));
            if best.is_none_or(|(known, _)| rank < known) {
                best = Some((rank, (server.node, index)));
            }
        }
    }
    best.map(|(_, cell)| cell)
}

fn of_tally(Tally { headline, answer, .. }: &Tally) -> Explanation {
    let headline = headline.clone();
    let answer = answer.clone();
    Explanation { cell: None, headline, brief: answer.clone(), answer, rule: None }
}

/// Explains a committed entry, and returns whether it has been lost.
fn of_committed(table: &LogTable, index: u32, status: Status) -> (Explanation, bool) {
    let (command, word) = (&status.command, table.commit_word());
    let is_lost = status.is_lost();
    let headline = if is_lost {
        localized!("Index {index} was {}, but is lost.", "已{}的索引 {index} 丢失了。", word)
    } else {
        localized!("{command} is {} at index {index}.", "{command} 已在索引 {index} {}。", word)
    };
    let has = |server: &&ServerLog| server.entry(index).is_some_and(|entry| entry.is_committed);
    let holder = if is_lost { table.logs.servers.iter().find(has) } else { None };
    let cell = holder.map(|server| (server.node, index));
    let answer = status.text();
    (Explanation { cell, headline, brief: answer.clone(), answer, rule: None }, is_lost)
}

fn of_uncommitted(
    table: &LogTable,
    index: u32,
    entry: &LogEntry,
    name: &dyn Fn(&ServerLog) -> String,
) -> Explanation {
    let table = &*for_entry(table, index, |own| own.command == entry.command);
    let logs = &table.logs;
    let shares = table.shares(index, entry);
    let copies: Vec<_> = shares.iter().map(|(share, _)| *share).collect();

    // A leader of an earlier term than the entry's has been replaced.
    let leader = logs.leader().filter(|leader| leader.term >= entry.term);
    let leader = leader
        .map(|leader| (leader, table.holders(index, entry).any(|has| has.node == leader.node)));
    let obstacle = Obstacle::of_uncommitted(logs, entry, &copies, leader, name);
    let status = Status { command: entry.command.clone(), copies, obstacle };

    let is_writing = matches!(status.obstacle, Obstacle::Unheard { .. })
        && shares.iter().any(|(_, is_on_disk)| !is_on_disk);
    let (answer, rule) = if index <= logs.committed {
        (status.stored_and(replaced(table, index, name)), None)
    } else if is_writing {
        let tail = ("but a majority doesn’t have it on disk yet", "但多数派尚未落盘");
        (status.stored_and(LocalizedText::new(tail.0, tail.1)), None)
    } else {
        (status.text(), status.rule())
    };

    let brief = match status.obstacle {
        Obstacle::OldTerm { term, leader_term } if rule.is_some() => localized!(
            "It is from term {term}, and the leader is in term {leader_term}.",
            "它属于任期 {term}，而领导者在任期 {leader_term}。"
        ),
        _ if status.copies.iter().all(|share| share.is_majority()) => answer.clone(),
        _ => {
            let stored = status.stored();
            localized!("{}.", "{}。", stored)
        }
    };

    let (command, word) = (&entry.command, table.commit_word());
    let article = if command == "no-op" { "the " } else { "" };
    // A retry appends a command again, and its first entry may be committed.
    let is_repeated = entry.origin != Origin::Server && logs.commands.contains(command);
    let headline = if is_repeated {
        localized!(
            "Why isn’t {command} {} at index {index}?",
            "索引 {index} 的 {command} 为何尚未{}？",
            word
        )
    } else {
        localized!("Why isn’t {article}{command} {}?", "{command} 为何尚未{}？", word)
    };

    Explanation { cell: None, headline, answer, brief, rule }
}

/// Says that another entry is committed at the index, and who knows that.
fn replaced(table: &LogTable, index: u32, name: &dyn Fn(&ServerLog) -> String) -> LocalizedText {
    let knows = |server: &&ServerLog| {
        server.is_up
            && table.cell(server, index).is_some_and(|cell| cell.is_solid && !cell.is_wrong)
    };
    match table.logs.leader().into_iter().chain(&table.logs.servers).find(knows).map(name) {
        Some(server) => localized!(
            "and {server} knows that a different entry is {} at index {index}",
            "而 {server} 已得知索引 {index} {}了另一个条目",
            table.commit_word()
        ),
        None => localized!(
            "and a different entry is already {} at index {index}",
            "而索引 {index} 已{}了另一个条目",
            table.commit_word()
        ),
    }
}
