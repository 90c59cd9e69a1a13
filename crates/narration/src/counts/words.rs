//! A tally in short sentences, without their full stops.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::shown::Report;
use splitbrain_presentation::text::words::{name, names, spaced};
use splitbrain_sim::protocol::NodeId;

use crate::counts::{Absence, Standing, Tally};

/// The most counted nodes that a sentence names.
const NAMED_MAX: usize = 5;

/// When a count falls short, seen from the event that tells it.
#[derive(Clone, Copy)]
enum Tense {
    Present,
    Past,
    AtCrash,
}

impl Tally {
    /// The sentences for the event `at`, which follow what else that event tells.
    pub fn sentences(&self, cluster: &ClusterInfo) -> Vec<LocalizedText> {
        let tense = if self.standing == Standing::Waiting { Tense::Present } else { Tense::Past };
        self.in_tense(cluster, tense)
    }

    /// The sentences for the event `settled`, which stand alone.
    pub fn sentences_as_settled(&self, cluster: &ClusterInfo) -> Vec<LocalizedText> {
        match self.standing {
            Standing::Crashed => self.in_tense(cluster, Tense::AtCrash),
            Standing::GivenUp if self.settled < self.at => self.in_tense(cluster, Tense::Present),
            _ => self.sentences(cluster),
        }
    }

    fn in_tense(&self, cluster: &ClusterInfo, tense: Tense) -> Vec<LocalizedText> {
        let (who, subject) = (name(cluster, self.node), &self.count.subject);
        let mut noun = spaced(&self.count.noun.into());
        let mut topic = String::new();
        if !subject.is_empty() {
            noun.en = format!("{} for {}", noun.en, subject.en);
            topic = format!("针对{}，", spaced(subject).zh);
        }
        let deed = match self.standing {
            Standing::Met => self.met(cluster, &noun),
            _ => self.short(&noun, tense),
        };
        let count = localized!("{who} {}", "{topic}{who} {}", deed);
        [vec![count], self.reports(cluster), self.absences(cluster)].concat()
    }

    /// The count in the words that follow its node's name: `needs 2 copies and has counted 1`.
    pub(crate) fn deed(&self, cluster: &ClusterInfo) -> LocalizedText {
        let noun = spaced(&self.count.noun.into());
        match self.standing {
            Standing::Met => self.met(cluster, &noun),
            _ => self.short(&noun, Tense::Present),
        }
    }

    fn met(&self, cluster: &ClusterInfo, noun: &LocalizedText) -> LocalizedText {
        let (needed, counted) = (self.count.needed, self.counted(cluster));
        if self.count.counted.len() > NAMED_MAX {
            localized!("gets its {needed} {}", "凑齐 {needed} 个{}", noun)
        } else if needed == 1 {
            localized!(
                "needs only one of the {}, and gets it from {}",
                "只需要 1 个{}（来自{}）",
                noun,
                spaced(&counted)
            )
        } else {
            localized!("gets its {needed} {} from {}", "凑齐 {needed} 个{}（{}）", noun, counted)
        }
    }

    fn short(&self, noun: &LocalizedText, tense: Tense) -> LocalizedText {
        let (needed, number) = (self.count.needed, self.count.counted.len());
        let wanted = match needed {
            1 => localized!("one of the {}", "1 个{}", noun),
            _ => localized!("{needed} {}", "{needed} 个{}", noun),
        };
        // A peer may have stored a copy whose acknowledgment is still in flight.
        let got = match number {
            0 => localized!("none", "一个也没有收到"),
            _ => localized!("{number}", "只统计到 {number} 个"),
        };
        match tense {
            Tense::Present => {
                localized!("needs {} and has counted {}", "需要 {}，目前{}", wanted, got)
            }
            Tense::Past => {
                localized!("needed {} and had counted {}", "需要 {}，当时{}", wanted, got)
            }
            Tense::AtCrash => {
                localized!(
                    "needs {} and has counted {} when it crashes",
                    "需要 {}，崩溃时{}",
                    wanted,
                    got
                )
            }
        }
    }

    /// The counted nodes, the counting one first.
    fn counted(&self, cluster: &ClusterInfo) -> LocalizedText {
        let mut others = Vec::from_iter(self.count.counted.iter().map(|(node, _)| *node));
        others.retain(|node| *node != self.node);
        let listed = names(cluster, &others);
        match others.len() {
            _ if !self.count.has_counted(self.node) => listed,
            0 => localized!("itself", "自己"),
            1 => localized!("itself and {}", "自己、{}", listed),
            _ => localized!("itself, {}", "自己、{}", listed),
        }
    }

    /// What the counted nodes report, and the late replies that report something else.
    pub(crate) fn reports(&self, cluster: &ClusterInfo) -> Vec<LocalizedText> {
        let mut sentences = Vec::new();
        for (report, nodes) in grouped(&self.count.counted) {
            if !report.text.is_empty() {
                let (s, who) = (if nodes.len() == 1 { "s" } else { "" }, names(cluster, &nodes));
                sentences.push(localized!(
                    "{} report{s} {}",
                    "{} 报告的是{}",
                    who,
                    spaced(&report.text)
                ));
            }
        }
        for (why, nodes) in grouped(&self.missing) {
            if self.is_other_value(why) {
                sentences.push(self.absence(cluster, why, &nodes));
            }
        }
        sentences
    }

    /// Why the other nodes are missing. Replies always come late to a count that is met.
    pub(crate) fn absences(&self, cluster: &ClusterInfo) -> Vec<LocalizedText> {
        let mut sentences = Vec::new();
        for (why, nodes) in grouped(&self.missing) {
            let is_usual = matches!(why, Absence::Late { .. }) && self.standing == Standing::Met;
            if !is_usual && !self.is_other_value(why) {
                sentences.push(self.absence(cluster, why, &nodes));
            }
        }
        sentences
    }

    /// Whether a reply comes too late with a value that no counted node reports.
    fn is_other_value(&self, why: &Absence) -> bool {
        let Absence::Late { report, .. } = why else { return false };
        let is_same = |(_, counted): &(NodeId, Report)| counted.tint == report.tint;
        !report.text.is_empty()
            && self.has_differing_reports()
            && !self.count.counted.iter().any(is_same)
    }

    fn absence(&self, cluster: &ClusterInfo, why: &Absence, nodes: &[NodeId]) -> LocalizedText {
        let (who, counter) = (names(cluster, nodes), name(cluster, self.node));
        let (is, was) = if nodes.len() == 1 { ("is", "was") } else { ("are", "were") };
        let reply = match nodes.len() {
            1 => localized!("{}’s reply", "{} 的回复", who),
            _ => localized!("the replies of {}", "{} 的回复", who),
        };
        let request = |kind: u8| {
            let kind = cluster.message_kinds.get(usize::from(kind)).map_or("", |kind| kind.name);
            localized!("{counter}’s {kind} to {}", "{counter} 发给 {} 的 {kind} ", who)
        };
        match *why {
            Absence::Down => localized!("{} {is} down", "{} 已崩溃", who),
            Absence::WasDown => localized!("{} {was} down", "{} 当时已崩溃", who),
            Absence::Paused => localized!("{} {is} paused", "{} 已暂停", who),
            Absence::CutOff => {
                localized!("{} {is} cut off from {counter}", "{} 与 {counter} 不通", who)
            }
            Absence::Refused => localized!("{} refused", "{} 拒绝了", who),
            Absence::Lost { kind, is_inbound, is_cut } => {
                let (what, was) = if is_inbound { (reply, was) } else { (request(kind), "was") };
                if is_cut {
                    localized!("{} {was} lost on a cut link", "{}因链路切断而丢失", what)
                } else {
                    localized!("{} {was} lost", "{}丢失了", what)
                }
            }
            Absence::Delayed { kind, is_inbound } => {
                let (what, is) = if is_inbound { (reply, is) } else { (request(kind), "is") };
                localized!("{} {is} delayed", "{}被延迟了", what)
            }
            Absence::Late { ref report, .. } => {
                let comes = if nodes.len() == 1 { "comes" } else { "come" };
                if self.is_other_value(why) {
                    localized!("{} ({}) {comes} too late", "{}（{}）来晚了", reply, report.text)
                } else {
                    localized!("{} {comes} too late", "{}来晚了", reply)
                }
            }
        }
    }
}

/// Each distinct value with the nodes that have it, in the order of first occurrence.
fn grouped<T: PartialEq>(pairs: &[(NodeId, T)]) -> Vec<(&T, Vec<NodeId>)> {
    let mut groups: Vec<(&T, Vec<NodeId>)> = Vec::new();
    for (node, value) in pairs {
        match groups.iter_mut().find(|(known, _)| *known == value) {
            Some((_, nodes)) => nodes.push(*node),
            None => groups.push((value, vec![*node])),
        }
    }
    groups
}
