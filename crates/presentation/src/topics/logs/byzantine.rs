//! Logs in a run with Byzantine nodes. Two majorities may then commit different entries at one
//! index, so what counts is what honest servers have committed.

use std::borrow::Cow;
use std::ops::RangeInclusive;

use crate::cluster::byzantine::Byzantine;
use crate::cluster::cluster_info::ClusterInfo;
use crate::localized;
use crate::text::words::{name, names};
use crate::topics::logs::explanation::Explanation;
use crate::topics::logs::table::LogTable;
use crate::topics::logs::{LogEntry, Logs, ServerLog};

/// Extends the committed entries with those that only honest servers know of. An observer counts
/// the disks of the originals, and misses a majority that includes a twin.
pub(super) fn add_honest_commits(logs: &mut Logs, byzantine: &Byzantine) {
    for index in logs.committed.max(logs.folded()) + 1.. {
        let Some(entry) = honest_commit(logs, byzantine, index).cloned() else { break };
        logs.committed = index;
        for server in &mut logs.servers {
            let position = (index - 1 - server.folded) as usize;
            if let Some(own) = server.entries.get_mut(position) {
                own.is_committed = is_same_command(own, &entry);
            }
        }
        logs.commands.push(entry.command);
    }
}

fn honest_commit<'a>(logs: &'a Logs, byzantine: &Byzantine, index: u32) -> Option<&'a LogEntry> {
    let mut honest = logs.servers.iter().filter(|server| !byzantine.contains(server.node));
    honest.find_map(|server| committed_at(server, index))
}

fn committed_at(server: &ServerLog, index: u32) -> Option<&LogEntry> {
    if server.commit_index >= Some(index) { server.entry(index) } else { None }
}

fn is_same_command(a: &LogEntry, b: &LogEntry) -> bool {
    (a.origin, &a.command) == (b.origin, &b.command)
}

/// Returns the table to use when explaining the entry that `is_entry` matches at `index`. If a
/// leader and its twin both lead and only one has the entry, only that one counts as leader.
pub(super) fn for_entry(
    table: &LogTable,
    index: u32,
    is_entry: impl Fn(&LogEntry) -> bool,
) -> Cow<'_, LogTable> {
    let leads_with_it = |node| {
        table
            .server(node)
            .is_some_and(|server| server.is_leader && server.entry(index).is_some_and(&is_entry))
    };
    let mut seen = Cow::Borrowed(table);
    for twin in &table.byzantine.twins {
        for (copy, other) in [(twin.id, twin.original), (twin.original, twin.id)] {
            if leads_with_it(other) && !leads_with_it(copy) {
                let rows = seen.to_mut().logs.servers.iter_mut();
                rows.filter(|row| row.node == copy).for_each(|row| row.is_leader = false);
            }
        }
    }
    seen
}

/// Explains the first of these indexes at which an honest server has committed an entry that
/// conflicts with another committed one.
pub(super) fn conflict(
    table: &LogTable,
    cluster: &ClusterInfo,
    mut indexes: RangeInclusive<u32>,
) -> Option<Explanation> {
    let logs = &table.logs;
    let byzantine = &table.byzantine;
    let mut culprits: Vec<_> =
        byzantine.nodes.iter().map(|(node, _)| byzantine.original(*node)).collect();
    culprits.sort_unstable();
    culprits.dedup();
    culprits.first()?;

    let is = if culprits.len() == 1 { "is" } else { "are" };
    let honest = || logs.servers.iter().filter(|server| !byzantine.contains(server.node));

    indexes.find_map(|index| {
        let (one, own) = honest().find_map(|server| {
            Some((server.node, committed_at(server, index).filter(|entry| !entry.is_committed)?))
        })?;
        let (other, its) = honest().find_map(|server| {
            Some((server.node, server.entry(index).filter(|entry| entry.is_committed)?))
        })?;
        let a = name(cluster, one);
        let b = name(cluster, other);
        let own = &own.command;
        let its = &its.command;
        let brief = localized!(
            "{a} has committed {own}, but {b} has {its}, which is committed too.",
            "{a} 提交了 {own}，而 {b} 的 {its} 也已提交。"
        );
        let who = names(cluster, &culprits);
        Some(Explanation {
            cell: Some((one, index)),
            headline: localized!(
                "{a} and {b} differ at index {index}.",
                "{a} 与 {b} 在索引 {index} 处不一致。"
            ),
            answer: localized!("{} {} {is} Byzantine.", "{}{} 是拜占庭节点。", brief, who),
            brief,
            rule: None,
        })
    })
}
