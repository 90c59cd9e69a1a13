//! The logs in the nodes' `state` lines, for the same table as the built-in Raft's.

use std::collections::BTreeMap;

use splitbrain_maelstrom::{Json, RaftState, Trace, state_in};
use splitbrain_presentation::player::Status;
use splitbrain_presentation::topics::logs::table::GAP;
use splitbrain_presentation::topics::logs::{LogEntry, Logs, Origin, ServerLog, folded};
use splitbrain_sim::protocol::NodeId;

use crate::player::lives::{Life, line};
use crate::player::text::brief;

/// A line without a log, or one that the trace has cut off, leaves the one before in the table.
const LINES_BACK_MAX: usize = 100;

/// What the nodes have reported as committed.
pub struct Commits {
    /// By index: the event of the first report, and its entry.
    entries: BTreeMap<u32, (u32, String)>,
    /// Events, each with the highest commit index up to it.
    indexes: Vec<(u32, u32)>,
}

impl Commits {
    /// Returns `None` if no node prints a log.
    pub fn of(trace: &Trace) -> Option<Commits> {
        let (mut entries, mut indexes, mut highest) = (BTreeMap::new(), Vec::new(), 0);
        for (event, _, line) in trace.stderr() {
            let Some(state) = state_with_log(line) else { continue };
            for (index, entry) in state.committed() {
                entries.entry(index).or_insert_with(|| (event, entry.text().into()));
            }
            highest = highest.max(state.commit.unwrap_or(0).min(length(state)));
            indexes.push((event, highest));
        }
        (!indexes.is_empty()).then_some(Commits { entries, indexes })
    }

    /// Returns the logs after so many events. A crashed node keeps the one that it printed last.
    pub fn logs(&self, trace: &Trace, lives: &[Life], applied: u32) -> Logs {
        let lives = &lives[..trace.options.node_count.into()];
        let states = Vec::from_iter(lives.iter().map(|life| {
            let mut lines = before(&life.states, applied).iter().rev().take(LINES_BACK_MAX);
            lines.find_map(|(_, at)| state_with_log(line(trace, *at))).unwrap_or_default()
        }));

        let committed = before(&self.indexes, applied).last().map_or(0, |(_, index)| *index);
        let settled = |state: &RaftState| {
            let differs = state.committed().find(|(index, it)| !self.has(*index, *it, applied));
            differs.map_or(state.commit.unwrap_or(0).min(length(*state)), |(index, _)| index - 1)
        };
        let longest = states.iter().copied().map(length).max().unwrap_or(0);
        let folded = folded(states.iter().map(settled).min().unwrap_or(0), longest);

        let servers = (0..).zip(lives).zip(states).map(|((node, life), state)| {
            let is_up = life.status(applied) != Status::Crashed;
            let now = life.state(trace, applied).and_then(RaftState::parse).unwrap_or_default();
            ServerLog {
                node: NodeId(node),
                is_up,
                is_leader: now.is_leader,
                term: now.term.or(state.term).and_then(|it| it.try_into().ok()).unwrap_or(0),
                folded: folded.min(length(state)),
                compacted: 0,
                entries: self.row(state, folded, applied),
                commit_index: is_up.then(|| state.commit.unwrap_or(0)),
            }
        });

        let command = |index| drawn(self.entry(index, applied), true).command;
        Logs {
            servers: servers.collect(),
            committed,
            commands: (folded + 1..=committed.min(longest + 1)).map(command).collect(),
            groups: vec![(0..trace.options.node_count).map(NodeId).collect()],
            keeps_terms: true,
        }
    }

    /// Entries that a node has committed and no longer lists are taken to be the committed ones.
    fn row(&self, state: RaftState, folded: u32, applied: u32) -> Vec<LogEntry> {
        let unlisted = (folded + 1..state.log.map_or(1, |(_, first)| first)).map(|index| {
            let is_committed = Some(index) <= state.commit;
            let entry = if is_committed { self.entry(index, applied) } else { None };
            drawn(entry, is_committed)
        });
        let listed = state.entries().filter(|(index, _)| *index > folded);
        let listed = listed.map(|(index, it)| drawn(Some(it), self.has(index, it, applied)));
        unlisted.chain(listed).collect()
    }

    fn entry(&self, index: u32, applied: u32) -> Option<Json<'_>> {
        let (_, entry) = self.entries.get(&index).filter(|(event, _)| *event < applied)?;
        Json::parse(entry).ok()
    }

    fn has(&self, index: u32, entry: Json, applied: u32) -> bool {
        self.entry(index, applied).is_some_and(|committed| committed.is_same(entry))
    }
}

fn before<T>(list: &[(u32, T)], applied: u32) -> &[(u32, T)] {
    &list[..list.partition_point(|(event, _)| *event < applied)]
}

fn state_with_log(line: &str) -> Option<RaftState<'_>> {
    let state = RaftState::parse(state_in(line)?)?;
    (state.log.is_some() && state.term.is_some() && state.commit.is_some()).then_some(state)
}

fn length(state: RaftState) -> u32 {
    state.log.map_or(0, |(_, first)| first - 1 + state.entries().count() as u32)
}

/// Reads `[3, "x=1"]`, `{"term": 3, "command": "x=1"}` or just `3`. An unknown entry is a gap.
fn drawn(entry: Option<Json>, is_committed: bool) -> LogEntry {
    let (term, command) = entry.map_or((None, GAP.into()), |entry| {
        let mut parts = entry.elements().into_iter().flatten();
        let term = parts.next().or(entry.get("term")).unwrap_or(entry);
        let mut members = entry.members().into_iter().flatten();
        let other = members.find(|(name, _)| name != "term" && name != "index").map(|it| it.1);
        let command = parts.next().or(entry.get("command")).or(other).unwrap_or(entry);
        (term.text().parse().ok(), brief(command))
    });
    LogEntry {
        term: term.unwrap_or(0),
        command,
        origin: Origin::Server,
        is_on_disk: true,
        is_committed,
    }
}
