//! A side of a comparison in two lines: what its clients could rely on, and what was wrong or who
//! had to wait.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_judge::verdict::Level;
use splitbrain_sim::protocol::NodeId;

use crate::lanes::verdict::{JudgedLanes, Promise, SHOWN, Status, level_text};
use crate::lanes::{ClientOperation, value_word};
use crate::player::{ClusterInfo, Moment};
use crate::side_row::SideRow;

#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    pub headline: LocalizedText,
    /// Whether a client was wronged in a way that nobody overlooks.
    pub is_bad: bool,
    pub sentence: LocalizedText,
}

/// Each promise that the page shows, the weakest first, and how it stands at the moment.
pub fn rungs(judged: &JudgedLanes, at: Moment) -> [Status; SHOWN.len()] {
    let mut rungs = SHOWN.map(|level| standing(judged, level, at));
    rungs.reverse();
    rungs
}

fn standing(judged: &JudgedLanes, level: Level, at: Moment) -> Status {
    judged.at(Promise::Consistency(level), at.applied)
}

/// The operations that broke a promise by now.
pub fn culprits(judged: &JudgedLanes, at: Moment) -> Vec<usize> {
    let broken = SHOWN.into_iter().filter_map(|level| culprit(judged, level, at));
    broken.collect()
}

fn culprit(judged: &JudgedLanes, level: Level, at: Moment) -> Option<usize> {
    let is_broken = matches!(standing(judged, level, at), Status::Broken(_));
    let (operation, _) = judged.verdicts.broken_by(level).filter(|_| is_broken)?;
    Some(operation)
}

/// What can be said of the side at the moment.
pub fn summary(row: &SideRow, judged: &JudgedLanes, cluster: &ClusterInfo, at: Moment) -> Summary {
    let told = Told { judged, cluster };
    // These two are the worst for a client, and the easiest to understand.
    if let Some(read) = culprit(judged, Level::ReadYourWrites, at) {
        return told.forgotten(read);
    }
    if let Some(read) = culprit(judged, Level::MonotonicReads, at) {
        return told.backwards(read);
    }
    let strongest = SHOWN.into_iter().find(|level| standing(judged, *level, at) == Status::Holds);
    let headline = strongest.map(|level| level_text(level).0).unwrap_or_default();
    let broken = SHOWN.into_iter().find_map(|level| culprit(judged, level, at));
    Summary {
        headline: LocalizedText::new(headline.en, headline.zh),
        is_bad: false,
        sentence: match broken {
            Some(read) => told.outdated(read),
            // Without a price in peace nobody can tell what is late.
            None if strongest.is_none() || row.prices.is_none() => LocalizedText::default(),
            None => told.waiting(row, at),
        },
    }
}

/// What clients were told, and by what names.
struct Told<'a> {
    judged: &'a JudgedLanes,
    cluster: &'a ClusterInfo,
}

impl Told<'_> {
    fn name(&self, client: NodeId) -> &str {
        self.cluster.nodes.get(client.index()).map_or("", |node| &node.name)
    }

    fn operation(&self, index: usize) -> &ClientOperation {
        &self.judged.lanes.operations[index]
    }

    /// The latest operation that had been answered when this one was asked, with the same key,
    /// another value, and whatever else is wanted.
    fn before(
        &self,
        asked: &ClientOperation,
        is_wanted: impl Fn(&ClientOperation) -> bool,
    ) -> Option<&ClientOperation> {
        let is_earlier = |one: &&ClientOperation| {
            one.answered().is_some_and(|at| at <= asked.asked)
                && one.access.key == asked.access.key
                && one.access.action.result() != asked.access.action.result()
                && is_wanted(one)
        };
        let earlier = self.judged.lanes.operations.iter().filter(is_earlier);
        earlier.max_by_key(|one| one.answered())
    }

    /// A client does not find what it wrote.
    fn forgotten(&self, index: usize) -> Summary {
        let read = self.operation(index);
        let is_own = |one: &ClientOperation| one.client == read.client && is_write(one);
        let (who, key) = (self.name(read.client), self.judged.lanes.key_name(read.access.key));
        let found = value_word(read.access.action.result());
        let written = self.before(read, is_own);
        let sentence = written.map(|one| {
            let written = value_word(one.access.action.result());
            localized!(
                "Its write {key} = {written} succeeded, then it read {found}",
                "它写入 {key} = {written} 成功，之后却读到 {found}"
            )
        });
        Summary {
            headline: localized!("{who} can’t read its own write", "{who} 读不到自己写的值"),
            is_bad: true,
            sentence: sentence.unwrap_or_else(|| self.outdated(index)),
        }
    }

    /// A client finds something older than before.
    fn backwards(&self, index: usize) -> Summary {
        let read = self.operation(index);
        let is_own = |one: &ClientOperation| one.client == read.client && !is_write(one);
        let (who, key) = (self.name(read.client), self.judged.lanes.key_name(read.access.key));
        let found = value_word(read.access.action.result());
        let known = self.before(read, is_own);
        let sentence = known.map(|one| {
            let known = value_word(one.access.action.result());
            localized!(
                "It read {key} = {known}, then {found}",
                "它先读到 {key} = {known}，之后读到 {found}"
            )
        });
        Summary {
            headline: localized!("{who}’s reads go back in time", "{who} 读到的值倒退了"),
            is_bad: true,
            sentence: sentence.unwrap_or_else(|| self.outdated(index)),
        }
    }

    /// A client finds something that others know to be replaced.
    fn outdated(&self, read: usize) -> LocalizedText {
        let read = self.operation(read);
        let (who, key) = (self.name(read.client), self.judged.lanes.key_name(read.access.key));
        let found = value_word(read.access.action.result());
        let known = self.before(read, is_write).or_else(|| self.before(read, |_| true));
        let Some(known) = known.filter(|_| !is_write(read)) else {
            return localized!(
                "{who}’s response fits no valid order of the operations",
                "{who} 得到的响应不符合任何合法的操作顺序"
            );
        };
        let (other, value) = (self.name(known.client), value_word(known.access.action.result()));
        let (did_en, did_zh) =
            if is_write(known) { ("written", "写入") } else { ("read", "读到") };
        localized!(
            "{who} read {key} = {found} after {other} had already {did_en} {value}",
            "{other} 已{did_zh} {value}，之后 {who} 却读到 {key} = {found}"
        )
    }

    /// Who had to wait, and who noticed nothing.
    fn waiting(&self, row: &SideRow, at: Moment) -> LocalizedText {
        let begun = self.judged.lanes.operations.iter().filter(|one| one.asked.time <= at.time);
        let late: Vec<NodeId> =
            begun.filter(|one| row.is_late(one, at.time)).map(|one| one.client).collect();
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
