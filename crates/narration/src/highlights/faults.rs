//! Highlights for faults and repairs, with their effect on the quorum.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::cluster::groups::Group;
use splitbrain_presentation::cluster::roles::RoleStyle;
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::notes::fault_titles::{
    Titles, faults_sentence, is_cut, share_highlight, target, target_message, targets, titles,
};
use splitbrain_presentation::notes::unsent::{crash_of_drop, dropped_message};
use splitbrain_presentation::player::{FaultOutcome, Moment, Player};
use splitbrain_presentation::text::words::{name, sentence_case};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::highlights::leaders::Suspect;
use crate::highlights::{Highlight, Highlights, Rank, Topic};
use crate::news::previous_loss;

/// The fault of an event as a sentence without its full stop.
pub fn fault_sentence(player: &dyn Player, event: u32) -> Option<LocalizedText> {
    let outcomes = player.fault_outcomes();
    let outcome = outcomes.iter().find(|outcome| outcome.event == Some(event))?;
    Some(faults_sentence(player, &[&outcome.fault], At { event, time: outcome.at }))
}

impl Highlight {
    /// Adds what a script says about the fault.
    fn add_remark(&mut self, remark: LocalizedText) {
        self.effect = remark.clone();
        self.note = Some([self.sentences(), vec![remark.clone()]].concat());
        self.detail = if self.detail.is_empty() {
            LocalizedText::new(sentence_case(&remark.en), remark.zh)
        } else {
            localized!("{}. {}", "{}。{}", self.detail, remark)
        };
    }
}

impl Highlights {
    /// Adds the highlight for the fault in this event. Simultaneous faults of one kind share one
    /// highlight, at the last of their events.
    pub(super) fn add_fault(&mut self, player: &dyn Player, all: &[FaultOutcome], at: At) {
        let Some(last) = all.iter().find(|outcome| outcome.event == Some(at.event)) else { return };
        if crash_of_drop(player, at.event).is_some() {
            return;
        }
        if let Some(previous) = previous_loss(player, at.event) {
            return self.add_repeated_loss(player, previous);
        }

        let is_alike = |outcome: &&FaultOutcome| {
            outcome.at == last.at
                && outcome.event.is_some_and(|event| previous_loss(player, event).is_none())
                && share_highlight(&outcome.fault, &last.fault)
                && delayed_send(player, outcome) == delayed_send(player, last)
        };
        let alike: Vec<&FaultOutcome> = all.iter().filter(is_alike).collect();
        if alike.iter().any(|outcome| outcome.event > last.event) {
            return;
        }

        let mut first = alike.iter().filter_map(|outcome| outcome.event).min().unwrap_or(at.event);
        let mut faults: Vec<&Fault> = alike.iter().map(|outcome| &outcome.fault).collect();
        if faults.is_empty() {
            faults.push(&last.fault);
        }

        let is_own = self.are_readers_own(&faults, last.at);
        if !is_own && let Some(since) = self.take_losses_of_broadcast(player, at.event) {
            first = since;
            let is_merged = |event: u32| {
                (first..=at.event).contains(&event)
                    && dropped_send(player, event).is_some()
                    && previous_loss(player, event).is_none()
            };
            let merged = all.iter().filter(|outcome| outcome.event.is_some_and(is_merged));
            faults = merged.map(|outcome| &outcome.fault).collect();
            // Another sender's losses may lie between them.
            faults.retain(|fault| share_highlight(fault, &last.fault));
        }
        let Titles(own, plain) = titles(player, &faults, at);

        let before = Connectivity::at(player, Moment { applied: first, time: at.time });
        let after = Connectivity::at(player, Moment { applied: at.event + 1, time: at.time });
        let loses_quorum = before.has_quorum() && !after.has_quorum();
        let rank = if is_own {
            Rank::Edit
        } else if loses_quorum {
            Rank::QuorumLost
        } else {
            Rank::Fault
        };
        let separates_leader =
            !after.leaders.is_empty() && after.groups.len() > before.groups.len();
        if after.leaders.len() < before.leaders.len() || separates_leader {
            // Nodes fail one by one, but simultaneous cuts make one partition.
            for group in alike.chunk_by(|one, _| target(&one.fault).is_none()) {
                let text = past_tense(player, &[&group[0].fault], is_own);
                let faults = group.iter().copied().cloned().collect();
                self.suspects.extend(text.map(|text| Suspect { faults, text }));
            }
        }

        let is_twin = matches!(last.fault, Fault::Twin { .. });
        let change = if is_twin { None } else { after.change_from(player, &before) };
        let detail = change.unwrap_or_else(|| effect(player, &faults, at));

        let topic = topic(&faults, plain.clone());
        let mut highlight = Highlight::new(at, rank, if is_own { own } else { plain }, detail);
        if loses_quorum || player.simulation().tears_write(at.event) {
            highlight.effect = highlight.detail.clone();
        }

        if let Some(remark) = player.script().and_then(|script| script.fault_remark(at.event)) {
            highlight.add_remark(remark);
        }
        let (is_benign, since) = (is_repair(&last.fault), At { event: first, ..at });
        self.list.push(Highlight { is_benign, loses_quorum, topic, since, ..highlight });
    }

    /// Whether the reader has added all these faults to an author's story.
    fn are_readers_own(&self, faults: &[&Fault], at: Time) -> bool {
        self.authored.as_ref().is_some_and(|authored| {
            !authored.iter().any(|known| known.at == at && faults.contains(&&known.fault))
        })
    }

    /// Removes the latest highlight if it tells of lost messages that were sent together with the
    /// one that `event` drops, so that a broadcast gets one note. Returns its first event.
    fn take_losses_of_broadcast(&mut self, player: &dyn Player, event: u32) -> Option<u32> {
        let send = dropped_send(player, event)?;
        let is_same = |last: &mut Highlight| {
            last.rank == Rank::Fault && dropped_send(player, last.at.event) == Some(send)
        };
        Some(self.list.pop_if(is_same)?.since.event)
    }

    /// Notes in the highlight of the loss in the event `previous` that it has been repeated.
    fn add_repeated_loss(&mut self, player: &dyn Player, previous: u32) {
        if previous_loss(player, previous).is_some() {
            return;
        }
        let from = self.until(previous).len();
        if let Some(first) = self.list.get_mut(from).filter(|it| it.detail.is_empty()) {
            first.detail = localized!("More such losses follow", "之后同样的消息还会丢失");
            first.effect = first.detail.clone();
        }
    }
}

/// The topic of faults that share a highlight.
fn topic(faults: &[&Fault], sentence: LocalizedText) -> Topic {
    if target_message(faults[0]).is_some() || matches!(faults[0], Fault::Lie { .. }) {
        return Topic::MessageFault(sentence);
    }
    let targets = faults.iter().filter_map(|fault| target(fault)).collect();
    Topic::Fault { sentence, targets }
}

/// The sender and the time of sending of the message that a fault drops in `event`.
fn dropped_send(player: &dyn Player, event: u32) -> Option<(NodeId, Time)> {
    let message = dropped_message(player, event)?;
    Some((message.name.from, message.sent_at))
}

pub(crate) fn is_repair(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Restart { .. }
            | Fault::Resume { .. }
            | Fault::Heal { .. }
            | Fault::HealCuts
            | Fault::HealEverything
            | Fault::SlowNode { step_us: 0, .. }
            | Fault::SlowLink { extra_us: 0, .. }
    )
}

/// Describes the faults in the past tense, to follow "200 ms after". `is_own` is set if the reader
/// injected them.
fn past_tense(player: &dyn Player, faults: &[&Fault], is_own: bool) -> Option<LocalizedText> {
    let who = targets(player, faults);
    Some(match (faults[0], is_own) {
        (Fault::Crash { .. } | Fault::TearWrite { .. }, true) => {
            localized!("you crashed {}", "你让 {} 崩溃", who)
        }
        (Fault::Crash { .. } | Fault::TearWrite { .. }, false) => {
            localized!("{} crashed", " {} 崩溃", who)
        }
        (Fault::Pause { .. }, true) => localized!("you paused {}", "你暂停 {} ", who),
        (Fault::Pause { .. }, false) => localized!("{} paused", " {} 暂停", who),
        (fault, _) if is_cut(fault) => localized!("the partition began", "网络分区"),
        _ => return None,
    })
}

/// Explains what a fault does to its node. It is the detail of a fault that affects no quorum.
fn effect(player: &dyn Player, faults: &[&Fault], at: At) -> LocalizedText {
    let before = Moment { applied: at.event, time: at.time };
    match faults {
        [Fault::TearWrite { .. }] if player.simulation().tears_write(at.event) => {
            localized!("The write in progress is torn", "正在进行的写入被撕裂")
        }
        [Fault::Crash { node } | Fault::TearWrite { node }]
            if !player.node(*node, before).memory.is_empty() =>
        {
            localized!("It loses everything that is not on disk", "未落盘的状态全部丢失")
        }
        [Fault::Pause { .. }] => {
            localized!("It takes no steps, but keeps its state", "它停止运行，但状态不会丢失")
        }
        [Fault::Twin { .. }] => localized!(
            "Both copies follow the protocol under one identity, so the node can equivocate",
            "两个副本以同一身份按协议运行，因此该节点可以对两侧各说一套"
        ),
        _ => LocalizedText::default(),
    }
}

/// The connected groups and their running leaders at one moment.
struct Connectivity {
    /// The groups that have running voters.
    groups: Vec<Group>,
    leaders: Vec<NodeId>,
    is_split: bool,
    voters: usize,
    /// Whether the quorums are majorities; `None` if the protocol has no quorums.
    is_majority: Option<bool>,
}

impl Connectivity {
    fn at(player: &dyn Player, at: Moment) -> Connectivity {
        let picture = player.picture(at);
        let nodes = player.cluster().nodes.iter().zip(&picture.nodes).zip(player.roles(at));
        let leaders = nodes.filter(|((_, look), role)| {
            role.style == RoleStyle::Leader && look.status.is_running()
        });
        let leaders = leaders.map(|((node, _), _)| node.id).collect();
        let mut groups = player.groups(&picture, at);
        let voters = groups.first().map_or(0, |group| group.voters);
        let is_majority =
            groups.first().and_then(|group| group.has_quorum.map(|_| group.is_majority));
        groups.retain(|group| group.running > 0);
        Connectivity { is_split: groups.len() > 1, groups, leaders, voters, is_majority }
    }

    fn with_quorum(&self) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(|group| group.has_quorum == Some(true))
    }

    fn has_quorum(&self) -> bool {
        self.with_quorum().next().is_some()
    }

    fn sizes(&self) -> Vec<(usize, Option<bool>)> {
        self.groups.iter().map(|group| (group.running, group.has_quorum)).collect()
    }

    /// Says which group has a quorum now; `None` if the protocol has no quorums, or if there is no
    /// change since `before` to report.
    fn change_from(&self, player: &dyn Player, before: &Connectivity) -> Option<LocalizedText> {
        let is_majority = self.is_majority?;
        if self.sizes() == before.sizes() {
            return None;
        }

        let quorum = if is_majority {
            localized!("majority", "多数派")
        } else {
            localized!("quorum", "法定人数")
        };
        let voters = self.voters;
        let running: usize = self.groups.iter().map(|group| group.running).sum();
        let is = if running == 1 { "is" } else { "are" };

        let able: Vec<&Group> = self.with_quorum().collect();
        Some(match able.as_slice() {
            [] if self.is_split => localized!("No group has a {}", "没有哪一组达到{}", quorum),
            [] if running == voters => {
                localized!("No node has two-way links to a {}", "能双向通信的节点达不到{}", quorum)
            }
            [] if running == 0 => {
                localized!("No node is left to form a {}", "已无节点在运行，达不到{}", quorum)
            }
            [] => localized!(
                "With {running} of {voters} up, there is no {}",
                "{voters} 个节点中有 {running} 个在运行，达不到{}",
                quorum
            ),
            [group] if self.is_split => {
                let count = group.running;
                let is_apart = |id: &&NodeId| !group.nodes.contains(id);
                match self.leaders.iter().find(is_apart).map(|id| name(player.cluster(), *id)) {
                    Some(leader) => localized!(
                        "One side has a {}, {count} of {voters}, and {leader} is not on it",
                        "一侧达到{}（{count}/{voters}），而 {leader} 不在这一侧",
                        quorum
                    ),
                    None => localized!(
                        "One side still has a {}: {count} of {voters}",
                        "一侧仍达到{}（{count}/{voters}）",
                        quorum
                    ),
                }
            }
            [_] if !before.has_quorum() => localized!(
                "There is a {} again: {running} of {voters}",
                "重新达到{}（{running}/{voters}）",
                quorum
            ),
            [_] if running == voters => return None,
            [_] => localized!(
                "{running} of {voters} {is} up, which is a {}",
                "{voters} 个节点中有 {running} 个在运行，达到{}",
                quorum
            ),
            _ => localized!("More than one group has a {}", "不止一组达到{}", quorum),
        })
    }
}

/// The event that has sent a delayed message. Messages of several events are no broadcast.
fn delayed_send(player: &dyn Player, outcome: &FaultOutcome) -> Option<u32> {
    let Fault::Delay { .. } = outcome.fault else { return None };
    Some(player.message(player.event_messages(outcome.event?).0?)?.sent_by)
}
