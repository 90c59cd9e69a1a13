//! A side of a comparison in two lines: its strongest consistency model, and the anomaly or the
//! delay that its clients saw.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_judge::verdict::Level;
use splitbrain_sim::protocol::NodeId;

use crate::comparison::side_row::SideRow;
use crate::events::lanes::verdict::{JudgedLanes, Promise, SHOWN, Status, level_text};
use crate::events::lanes::{ClientOperation, value_word};
use crate::player::{ClusterInfo, Moment};

#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    pub headline: LocalizedText,
    /// Whether read your writes or monotonic reads is violated, which a client notices by itself.
    pub is_bad: bool,
    pub sentence: LocalizedText,
}

/// The status of each consistency model in [`SHOWN`] at a moment, the weakest first.
pub fn rungs(judged: &JudgedLanes, at: Moment) -> [Status; SHOWN.len()] {
    let mut rungs = SHOWN.map(|level| status(judged, level, at));
    rungs.reverse();
    rungs
}

fn status(judged: &JudgedLanes, level: Level, at: Moment) -> Status {
    judged.at(Promise::Consistency(level), at.applied)
}

/// For each model that is violated at this moment, the index of the operation that violates it.
pub fn culprits(judged: &JudgedLanes, at: Moment) -> Vec<usize> {
    let broken = SHOWN.into_iter().filter_map(|level| culprit(judged, level, at));
    broken.collect()
}

fn culprit(judged: &JudgedLanes, level: Level, at: Moment) -> Option<usize> {
    let Status::Broken(_) = status(judged, level, at) else { return None };
    let (operation, _) = judged.verdicts.broken_by(level)?;
    Some(operation)
}

/// Summarises a side at a moment.
pub fn summary(row: &SideRow, judged: &JudgedLanes, cluster: &ClusterInfo, at: Moment) -> Summary {
    let describer = Describer { judged, cluster };
    // These two are the worst for a client, and the easiest to understand.
    if let Some(read) = culprit(judged, Level::ReadYourWrites, at) {
        return describer.missed_own_write(read);
    }
    if let Some(read) = culprit(judged, Level::MonotonicReads, at) {
        return describer.non_monotonic_read(read);
    }
    let strongest = SHOWN.into_iter().find(|level| status(judged, *level, at) == Status::Holds);
    let headline = strongest.map_or_default(|level| level_text(level).0);
    let broken = SHOWN.into_iter().find_map(|level| culprit(judged, level, at));
    Summary {
        headline: LocalizedText::new(headline.en, headline.zh),
        is_bad: false,
        sentence: match broken {
            Some(read) => describer.stale_read(read),
            // Without a fault-free baseline, no operation can be called late.
            None if strongest.is_none() || row.prices.is_none() => LocalizedText::default(),
            None => describer.waiting(row, at),
        },
    }
}

/// Words the anomalies and delays in a client history.
struct Describer<'a> {
    judged: &'a JudgedLanes,
    cluster: &'a ClusterInfo,
}

impl Describer<'_> {
    fn name(&self, client: NodeId) -> &str {
        self.cluster.nodes.get(client.index()).map_or("", |node| &node.name)
    }

    fn operation(&self, index: usize) -> &ClientOperation {
        &self.judged.lanes.operations[index]
    }

    /// The latest operation on the same key that completed before `asked` was invoked, has another
    /// value, and satisfies `is_wanted`.
    fn before(
        &self,
        asked: &ClientOperation,
        is_wanted: impl Fn(&ClientOperation) -> bool,
    ) -> Option<&ClientOperation> {
        let is_earlier = |operation: &&ClientOperation| {
            operation.answered().is_some_and(|at| at <= asked.asked)
                && operation.access.key == asked.access.key
                && operation.access.action.result() != asked.access.action.result()
                && is_wanted(operation)
        };
        let earlier = self.judged.lanes.operations.iter().filter(is_earlier);
        earlier.max_by_key(|operation| operation.answered())
    }

    /// Describes a violation of read your writes.
    fn missed_own_write(&self, index: usize) -> Summary {
        let read = self.operation(index);
        let is_own =
            |operation: &ClientOperation| operation.client == read.client && is_write(operation);
        let who = self.name(read.client);
        let key = self.judged.lanes.key_name(read.access.key);
        let found = value_word(read.access.action.result());
        let written = self.before(read, is_own);
        let sentence = written.map(|operation| {
            let written = value_word(operation.access.action.result());
            localized!(
                "Its write {key} = {written} succeeded, then it read {found}",
                "它写入 {key} = {written} 成功，之后却读到 {found}"
            )
        });
        Summary {
            headline: localized!("{who} can’t read its own write", "{who} 读不到自己写的值"),
            is_bad: true,
            sentence: sentence.unwrap_or_else(|| self.stale_read(index)),
        }
    }

    /// Describes a violation of monotonic reads.
    fn non_monotonic_read(&self, index: usize) -> Summary {
        let read = self.operation(index);
        let is_own =
            |operation: &ClientOperation| operation.client == read.client && !is_write(operation);
        let who = self.name(read.client);
        let key = self.judged.lanes.key_name(read.access.key);
        let found = value_word(read.access.action.result());
        let known = self.before(read, is_own);
        let sentence = known.map(|operation| {
            let known = value_word(operation.access.action.result());
            localized!(
                "It read {key} = {known}, then {found}",
                "它先读到 {key} = {known}，之后读到 {found}"
            )
        });
        Summary {
            headline: localized!("{who}’s reads go back in time", "{who} 读到的值倒退了"),
            is_bad: true,
            sentence: sentence.unwrap_or_else(|| self.stale_read(index)),
        }
    }

    /// Describes a stale read, by an operation that had already written or read another value.
    fn stale_read(&self, read: usize) -> LocalizedText {
        let read = self.operation(read);
        let who = self.name(read.client);
        let key = self.judged.lanes.key_name(read.access.key);
        let found = value_word(read.access.action.result());
        let known = if is_write(read) {
            None
        } else {
            self.before(read, is_write).or_else(|| self.before(read, |_| true))
        };
        let Some(known) = known else {
            return localized!(
                "{who}’s response fits no valid order of the operations",
                "{who} 得到的响应不符合任何合法的操作顺序"
            );
        };
        let other = self.name(known.client);
        let value = value_word(known.access.action.result());
        let did = if is_write(known) {
            StaticText::new("written", "写入")
        } else {
            StaticText::new("read", "读到")
        };
        localized!(
            "{who} read {key} = {found} after {other} had already {} {value}",
            "{other} 已{} {value}，之后 {who} 却读到 {key} = {found}",
            did
        )
    }

    /// Names the clients that had late operations, and those that were unaffected.
    fn waiting(&self, row: &SideRow, at: Moment) -> LocalizedText {
        let begun =
            self.judged.lanes.operations.iter().filter(|operation| operation.asked.time <= at.time);
        let late: Vec<NodeId> = begun
            .filter(|operation| row.is_late(operation, at.time))
            .map(|operation| operation.client)
            .collect();
        let (late, others): (Vec<NodeId>, Vec<NodeId>) =
            row.clients.iter().partition(|client| late.contains(client));
        let names = |clients: &[NodeId], and: &str| {
            clients.iter().map(|client| self.name(*client)).collect::<Vec<_>>().join(and)
        };
        if late.is_empty() {
            return LocalizedText::new("No client had to wait", "没有客户端需要等待");
        }
        let mut text = LocalizedText::new(
            format!("{} had to wait", names(&late, " and ")),
            format!("{} 需要等待", names(&late, " 和 ")),
        );
        if !others.is_empty() {
            let verb = if others.len() == 1 { "was" } else { "were" };
            text.en.push_str(&format!("; {} {verb} unaffected", names(&others, " and ")));
            text.zh.push_str(&format!("，{} 不受影响", names(&others, " 和 ")));
        }
        text
    }
}

fn is_write(operation: &ClientOperation) -> bool {
    !matches!(operation.access.action, Action::Read(_))
}
