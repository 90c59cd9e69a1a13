//! The reports on what clients can still read and write, and on whether their data survives.

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::remark::RemarkKind::{Loss, Outcome};
use splitbrain_presentation::topics::ring_report::{Report, Subject};
use splitbrain_sim::protocol::NodeId;

use crate::hash_ring::HashRing;
use crate::hash_ring::arcs::ArcSet;
use crate::hash_ring::journal::{Cause, JournalEntry};
use crate::hash_ring::sides::Reach;
use crate::hash_ring::view::reports::{list, node_list, on_largest_side, so_many_keys};
use crate::hash_ring::view::unavailable::lost_text;

/// The positions that the clients of the largest side cannot use.
#[derive(Default)]
struct Outage {
    /// Those on no disk, those only on crashed nodes, and those whose running copies are all paused
    /// or cut off.
    lost: ArcSet,
    stranded: ArcSet,
    unreachable: ArcSet,
    /// Those with fewer than W reachable replicas (rule 7).
    without_quorum: ArcSet,
    /// Those with a quorum, whose writes wait for an unreachable owner (rule 7).
    without_owner: ArcSet,
}

impl Outage {
    fn at(ring: &HashRing, entry: &JournalEntry) -> Outage {
        let all = ArcSet::of(vec![(0, u32::MAX)]);
        let not_reachable = all.minus(&reachable_arcs(entry));
        let not_running = not_reachable.minus(&arcs_on(entry, &[Reach::Paused, Reach::CutOff]));
        let lost = not_running.minus(&arcs_on(entry, &[Reach::Crashed]));
        let outage = Outage {
            stranded: not_running.minus(&lost),
            unreachable: not_reachable.minus(&not_running),
            lost,
            ..Outage::default()
        };

        let is_reachable = |node: &NodeId| entry.reach[node.index()] == Reach::Reachable;
        if entry.ring.now.members.iter().all(|member| is_reachable(&member.node)) {
            return outage;
        }
        let placing = entry.ring.now.placing(ring);
        let (mut without_quorum, mut without_owner) = (Vec::new(), Vec::new());
        for (low, high, list) in (0..placing.segment_count()).map(|it| placing.segment(it)) {
            if list.iter().filter(|node| is_reachable(node)).count() < ring.quorum_of(&list) {
                without_quorum.push((low, high));
            } else if !list.first().is_some_and(is_reachable) {
                without_owner.push((low, high));
            }
        }
        let (without_quorum, without_owner) =
            (ArcSet::of(without_quorum), ArcSet::of(without_owner));
        Outage { without_quorum, without_owner, ..outage }
    }
}

/// The numbers of keys in an [`Outage`].
#[derive(Clone, Copy, Default, PartialEq)]
struct Counts {
    lost: u32,
    stranded: u32,
    unreachable: u32,
    without_quorum: u32,
    without_owner: u32,
}

impl Counts {
    /// Counts the keys of `now` that the outage of `entry` affects.
    fn of(ring: &HashRing, entry: &JournalEntry, now: &JournalEntry) -> Counts {
        let outage = Outage::at(ring, entry);
        let count = |arcs: &ArcSet| now.keys.count_in(ring, arcs);

        // That a key without a copy has no quorum is news only along with keys that have a copy.
        let with_copy = outage.without_quorum.intersection(&reachable_arcs(entry));
        Counts {
            lost: count(&outage.lost),
            stranded: count(&outage.stranded),
            unreachable: count(&outage.unreachable),
            without_quorum: if count(&with_copy) > 0 { count(&outage.without_quorum) } else { 0 },
            without_owner: count(&outage.without_owner),
        }
    }

    fn without_copy(self) -> u32 {
        self.lost + self.stranded + self.unreachable
    }

    fn unwritable(self) -> [u32; 2] {
        [self.without_quorum, self.without_owner]
    }
}

/// Returns the arcs that reachable nodes hold.
pub fn reachable_arcs(entry: &JournalEntry) -> ArcSet {
    arcs_on(entry, &[Reach::Reachable])
}

fn arcs_on(entry: &JournalEntry, nodes: &[Reach]) -> ArcSet {
    let mut arcs = Vec::new();
    for (reach, held) in entry.reach.iter().zip(&entry.held) {
        if nodes.contains(reach) {
            arcs.extend(held.arcs());
        }
    }
    ArcSet::of(arcs)
}

/// Returns a report on each thing that has changed for clients between two entries.
pub fn reports(ring: &HashRing, before: &JournalEntry, now: &JournalEntry) -> Vec<Report> {
    let (old, new) = (Counts::of(ring, before, now), Counts::of(ring, now, now));
    let mut reports = copies(ring, now, old, new);
    reports.extend(stranded_writes(before, now));
    if old.unwritable() != new.unwritable() {
        reports.extend(quorums(ring, now, new));
    }
    reports
}

fn copies(ring: &HashRing, now: &JournalEntry, old: Counts, new: Counts) -> Vec<Report> {
    let all = now.keys.count(ring);
    let loss = |text| Report::new(Subject::Service, Loss, text);
    let has = |count| if count == 1 { "has" } else { "have" };
    let mut reports = Vec::new();
    if new.lost != old.lost && new.lost > 0 {
        reports.push(loss(lost_text(new.lost, all)));
    }
    if new.stranded != old.stranded && new.stranded > 0 {
        let (keys, have) = (so_many_keys(new.stranded, all), has(new.stranded));
        reports.push(loss(localized!(
            "{} {have} no copy left on a running node, and can be neither read nor written",
            "{}已没有可用副本，无法读写",
            keys
        )));
    }
    if new.unreachable != old.unreachable && new.unreachable > 0 {
        let (keys, have) = (so_many_keys(new.unreachable, all), has(new.unreachable));
        let text = localized!("{} {have} no reachable copy", "{}没有可访问的副本", keys);
        reports.push(loss(on_largest_side(now, text)));
    }
    if old.without_copy() > 0 && new.without_copy() == 0 {
        let text = localized!("every key has a reachable copy again", "每个键又都有了可访问的副本");
        reports.push(Report::new(Subject::Recovery, Outcome, on_largest_side(now, text)));
    }
    reports
}

fn quorums(ring: &HashRing, now: &JournalEntry, new: Counts) -> Option<Report> {
    let all = now.keys.count(ring);
    let their = if new.without_owner == 1 { "its" } else { "their" };
    let mut report = match new.unwritable() {
        // Those that are left have no copy, which has been told.
        [0, 0] if !now.reach.contains(&Reach::Reachable) || new.without_copy() == all => {
            return None;
        }
        [0, 0] => {
            let text = if new.without_copy() == 0 {
                localized!("every key has its write quorum again", "每个键又都能凑齐写 Quorum 了")
            } else {
                localized!(
                    "every key with a reachable copy has its write quorum again",
                    "还有可访问副本的键又都能凑齐写 Quorum 了"
                )
            };
            return Some(Report::new(Subject::Recovery, Outcome, on_largest_side(now, text)));
        }
        [0, count] => {
            let text = localized!(
                "{} cannot be written, because {their} owner is unreachable",
                "{}因归属节点不可达而无法写入",
                so_many_keys(count, all)
            );
            Report::new(Subject::Service, Loss, on_largest_side(now, text))
        }
        [count, others] => {
            let (keys, s) = (so_many_keys(count, all), if count == 1 { "s" } else { "" });
            let text = localized!("{} lack{s} a write quorum", "{}凑不齐写 Quorum", keys);
            let mut report = Report::new(Subject::Service, Loss, on_largest_side(now, text));
            if others > 0 {
                report.add(localized!(
                    "writes to another {others} wait for {their} owner",
                    "另有 {others} 个键的写入要等待归属节点"
                ));
            }
            report
        }
    };
    if now.cause == Cause::Failure && new.without_copy() == 0 && now.writes.stranded.is_empty() {
        report.add(localized!("every key still has a reachable copy", "每个键仍有可访问的副本"));
    }
    Some(report)
}

fn stranded_writes(before: &JournalEntry, now: &JournalEntry) -> Option<Report> {
    if before.writes.stranded == now.writes.stranded {
        return None;
    }
    if let Some(text) = stranded_text(now) {
        return Some(Report::new(Subject::Service, Loss, text));
    }
    let text = localized!(
        "every acknowledged write is on a running node again",
        "所有已确认的写入又都保存在运行的节点上了"
    );
    (!now.writes.is_any_missing).then(|| Report::new(Subject::Recovery, Outcome, text))
}

/// Names the keys whose latest acknowledged write is only on crashed nodes, if there are any.
fn stranded_text(now: &JournalEntry) -> Option<LocalizedText> {
    let keys = Vec::from_iter(now.writes.stranded.iter().map(|key| format!("“{key}”")));
    let (s, is) = match keys.len() {
        0 => return None,
        1 => ("", "is"),
        _ => ("s", "are"),
    };
    let holders = match nodes_with(now, Reach::Crashed)[..] {
        [only] => localized!("the crashed {}", "已崩溃的 {} ", node_list(&[only])),
        _ => localized!("crashed nodes", "已崩溃的节点"),
    };
    Some(localized!(
        "the acknowledged write{s} of {} {is} only on {}",
        "对 {} 的写入已确认，却只保存在{}上",
        list(&keys),
        holders
    ))
}

/// Returns the report that every key is on its replicas, if that has taken any transfer during
/// these entries.
pub fn replicated(ring: &HashRing, entries: &[Rc<JournalEntry>]) -> Option<Report> {
    let (first, now) = (entries.first()?, entries.last()?);
    let mut held = now.held.iter().zip(&first.held);
    if !held.any(|(new, old)| now.keys.count_in(ring, &new.minus(old)) > 0) {
        return None;
    }

    let each = now.ring.now.members.len().min(ring.replicas as usize);
    let text = if each == 1 {
        localized!("every key has reached its owner", "每个键都已到达归属节点")
    } else if now.ring.now.placing(ring).doubled.is_some() {
        localized!("all copies have arrived", "所有副本都已到达")
    } else {
        localized!("every key now has its {each} copies", "每个键的 {each} 个副本都已就位")
    };
    let mut report = Report::new(Subject::Recovery, Outcome, on_largest_side(now, text));

    // The arcs are whole, but only the versions say whether a write has survived.
    if let Some(text) = stranded_text(now) {
        report.add(localized!("but {}", "但{}", text));
    } else if now.reach.contains(&Reach::Crashed) && !now.writes.is_any_missing {
        report.add(localized!(
            "no data is lost, because running nodes had a copy of every key",
            "没有数据丢失，因为每个键在运行的节点上都有副本"
        ));
    }
    Some(report)
}

fn nodes_with(now: &JournalEntry, reach: Reach) -> Vec<NodeId> {
    (0..now.reach.len() as u16).map(NodeId).filter(|id| now.reach[id.index()] == reach).collect()
}
