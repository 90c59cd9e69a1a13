//! Highlights for faults and repairs, with their effect on the quorum.

use std::mem::discriminant;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::cluster::groups::{Group, cut_off};
use splitbrain_presentation::cluster::roles::{NodeRole, RoleStyle};
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::notes::unsent::{
    crash_of_drop, dropped_message, kind_name, unsent_by,
};
use splitbrain_presentation::player::{FaultOutcome, Moment, Player};
use splitbrain_presentation::text::words::{ms, name, names, sentence_case};
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::highlights::leaders::{Suspect, noun};
use crate::highlights::{Highlight, Highlights, Rank, Topic, byzantine};
use crate::news::previous_loss;

/// The titles of a fault: as injected by the reader ("You …"), and as part of the scenario.
struct Titles(LocalizedText, LocalizedText);

/// The fault of an event as a sentence without its full stop.
pub fn fault_sentence(player: &dyn Player, event: u32) -> Option<LocalizedText> {
    let outcomes = player.fault_outcomes();
    let outcome = outcomes.iter().find(|outcome| outcome.event == Some(event))?;
    Some(faults_sentence(player, &[&outcome.fault], At { event, time: outcome.at }))
}

/// Faults that share a highlight at `at`, as a sentence without its full stop.
pub(crate) fn faults_sentence(player: &dyn Player, faults: &[&Fault], at: At) -> LocalizedText {
    titles(player, faults, at).1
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
        let is_own = self.authored.as_ref().is_some_and(|authored| {
            let is_known =
                |fault| authored.iter().any(|known| known.at == last.at && known.fault == fault);
            !faults.iter().any(|fault| is_known(Fault::clone(fault)))
        });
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
        if loses_quorum || player.event_details(at.event).is_torn {
            highlight.effect = highlight.detail.clone();
        }
        if let Some(remark) = player.script().and_then(|script| script.fault_remark(at.event)) {
            highlight.effect = remark.clone();
            let sentences = [highlight.sentences(), vec![remark.clone()]].concat();
            highlight.note = Some(sentences);
            highlight.detail = if highlight.detail.is_empty() {
                LocalizedText::new(sentence_case(&remark.en), remark.zh)
            } else {
                localized!("{}. {}", "{}。{}", highlight.detail, remark)
            };
        }
        let (is_benign, since) = (is_repair(&last.fault), At { event: first, ..at });
        self.list.push(Highlight { is_benign, loses_quorum, topic, since, ..highlight });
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

pub fn share_highlight(one: &Fault, other: &Fault) -> bool {
    match (one, other) {
        (Fault::Drop { message }, Fault::Drop { message: other })
        | (Fault::Delay { message, .. }, Fault::Delay { message: other, .. }) => {
            message.from == other.from
        }
        (Fault::Heal { .. }, Fault::Heal { .. }) => true,
        _ if target(one).is_some() => discriminant(one) == discriminant(other),
        _ => is_cut(one) && is_cut(other),
    }
}

pub fn is_cut(fault: &Fault) -> bool {
    matches!(fault, Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. })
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

/// The node that a fault crashes, restarts, pauses or resumes.
fn target(fault: &Fault) -> Option<NodeId> {
    match *fault {
        Fault::Crash { node }
        | Fault::TearWrite { node }
        | Fault::Restart { node }
        | Fault::RestartDiskLost { node }
        | Fault::Pause { node }
        | Fault::Resume { node } => Some(node),
        _ => None,
    }
}

fn targets(player: &dyn Player, faults: &[&Fault]) -> LocalizedText {
    let nodes: Vec<NodeId> = faults.iter().filter_map(|fault| target(fault)).collect();
    names(player.cluster(), &nodes)
}

/// The titles of one fault, or of several that share a highlight.
fn titles(player: &dyn Player, faults: &[&Fault], at: At) -> Titles {
    if let Some([own, plain]) = byzantine::titles(player, faults[0], at) {
        return Titles(own, plain);
    }
    let who = targets(player, faults);
    let one = faults.len() == 1;
    let (s, es, is) = if one { ("s", "es", "is") } else { ("", "", "are") };
    let roles = player.roles(Moment { applied: at.event, time: at.time });
    let sole_target = if one { target(faults[0]) } else { None };
    let role = sole_target.and_then(|node| roles.get(node.index()).copied());
    // A deposed leader may not know yet that another has a higher term.
    let term = |role: &NodeRole| role.term.map(|term| term.number);
    let newest = roles.iter().filter(|role| role.style.has_crown()).filter_map(term).max();
    let role = role.filter(|role| role.style.has_crown() && term(role) == newest);
    let (object, subject) = match role.and_then(|role| noun(player.cluster(), role)) {
        Some(role) => (
            localized!("{0}, the {1}", "{1} {0}", who, role),
            localized!("{0}, the {1},", "{1} {0}", who, role),
        ),
        None => (localized!("{}", " {}", who), who.clone()),
    };
    if one && let Some(unsent) = unsent_by(player, at.event).first() {
        let kind = kind_name(player, unsent);
        // The sentence goes on after the role, which then needs its second comma.
        let object = LocalizedText::new(&subject.en, &object.zh);
        return Titles(
            localized!(
                "You crash {} before it sends {kind}",
                "你让{} 在发送 {kind} 前崩溃",
                object
            ),
            localized!("{} crashes before it sends {kind}", "{} 在发送 {kind} 前崩溃", subject),
        );
    }
    match faults[0] {
        Fault::Crash { .. } | Fault::TearWrite { .. } => Titles(
            localized!("You crash {}", "你让{} 崩溃", object),
            localized!("{} crash{es}", "{} 崩溃", subject),
        ),
        Fault::Pause { .. } => Titles(
            localized!("You pause {}", "你暂停了{}", object),
            localized!("{} {is} paused", "{} 被暂停", subject),
        ),
        Fault::Resume { .. } => Titles(
            localized!("You resume {}", "你让 {} 继续运行", who),
            localized!("{} resume{s}", "{} 继续运行", who),
        ),
        Fault::Restart { .. } => Titles(
            localized!("You restart {}", "你重启了 {}", who),
            localized!("{} restart{s}", "{} 重启", who),
        ),
        Fault::RestartDiskLost { .. } => Titles(
            localized!("You restart {} with an empty disk", "你清空磁盘后重启了 {}", who),
            localized!("{} restart{s} with an empty disk", "{} 重启，磁盘已清空", who),
        ),
        fault if is_cut(fault) => cut_titles(player, faults, at),
        fault if target_message(fault).is_some() => message_titles(player, faults, at),
        _ => other_titles(player, faults, at),
    }
}

fn cut_titles(player: &dyn Player, faults: &[&Fault], at: At) -> Titles {
    let cluster = player.cluster();
    let after = Moment { applied: at.event + 1, time: at.time };
    let groups_after = || player.groups(&player.picture(after), after);
    let (links, is) = match faults {
        [Fault::Partition { side }] => {
            let who = names(cluster, side);
            let is = if side.len() == 1 { "is" } else { "are" };
            return Titles(
                localized!("You cut {} off from the rest", "你把 {} 与其他节点隔开", who),
                localized!("{} {is} cut off from the rest", "{} 与其他节点断开", who),
            );
        }
        [Fault::Cut { a, b }] => {
            let a = name(cluster, *a);
            let b = name(cluster, *b);
            (localized!("the link between {a} and {b}", "{a} 与 {b} 之间的链路"), "is")
        }
        [Fault::CutOneWay { from, to }] => {
            let from = name(cluster, *from);
            let to = name(cluster, *to);
            (localized!("the link from {from} to {to}", "{from} 到 {to} 的单向链路"), "is")
        }
        _ => {
            let count = groups_after().len();
            if count > 1 {
                return Titles(
                    localized!(
                        "You split the network into {count} groups",
                        "你把网络分成 {count} 组"
                    ),
                    localized!("The network splits into {count} groups", "网络分成 {count} 组"),
                );
            }
            (several_links(player, faults), "are")
        }
    };
    Titles(
        localized!("You cut {}", "你切断了 {}", links),
        localized!("{} {is} cut", "{}被切断", links),
    )
}

/// Names several links: `S1’s links to S2 and S3`, or their number if they share no node.
fn several_links(player: &dyn Player, faults: &[&Fault]) -> LocalizedText {
    let ends = |fault: &&Fault| match **fault {
        Fault::Cut { a, b } | Fault::Heal { a, b } => Some([a, b]),
        _ => None,
    };
    if let Some(links) = one_way_links(player, faults) {
        return links;
    }
    let links: Vec<[NodeId; 2]> =
        faults.iter().map(ends).collect::<Option<_>>().unwrap_or_default();
    let is_shared = |node: &&NodeId| links.iter().all(|link| link.contains(node));
    let count = faults.len();
    let Some(hub) = links.iter().flatten().find(is_shared) else {
        return localized!("{count} links", "{count} 条链路");
    };
    let others: Vec<NodeId> = links.iter().flatten().copied().filter(|end| end != hub).collect();
    let hub = name(player.cluster(), *hub);
    let others = names(player.cluster(), &others);
    let s = if count == 1 { "" } else { "s" };
    localized!("{hub}’s link{s} to {}", "{hub} 与 {} 之间的链路", others)
}

/// Names one-way cuts that all begin or all end at one node: `the links from S1 and S2 to S3`.
fn one_way_links(player: &dyn Player, faults: &[&Fault]) -> Option<LocalizedText> {
    let (mut senders, mut receivers) = (Vec::new(), Vec::new());
    for fault in faults {
        let Fault::CutOneWay { from, to } = **fault else { return None };
        senders.push(from);
        receivers.push(to);
    }
    senders.dedup();
    receivers.dedup();
    let (from, to) = (names(player.cluster(), &senders), names(player.cluster(), &receivers));
    (senders.len() == 1 || receivers.len() == 1)
        .then(|| localized!("the links from {} to {}", "{} 到 {} 的单向链路", from, to))
}

fn target_message(fault: &Fault) -> Option<MessageName> {
    match *fault {
        Fault::Drop { message }
        | Fault::Delay { message, .. }
        | Fault::Duplicate { message }
        | Fault::Corrupt { message } => Some(message),
        _ => None,
    }
}

/// The delay of messages in ms, or its range: a hold gives each message another.
fn delays(faults: &[&Fault], first_us: u64) -> LocalizedText {
    let (mut least, mut most) = (first_us, first_us);
    for fault in faults {
        if let Fault::Delay { by_us, .. } = **fault {
            (least, most) = (least.min(by_us), most.max(by_us));
        }
    }

    let (least, most) = (ms(least), ms(most));
    if least == most {
        return LocalizedText::same(least);
    }
    localized!("{least} to {most}", "{least} 到 {most}")
}

/// The titles of drops, delays, duplicates or corruptions of messages from one sender.
fn message_titles(player: &dyn Player, faults: &[&Fault], at: At) -> Titles {
    let cluster = player.cluster();
    let messages: Vec<MessageName> =
        faults.iter().filter_map(|fault| target_message(fault)).collect();
    let kinds = messages.iter().filter_map(|message| {
        let id = player.find_message(*message, Moment { applied: at.event, time: at.time })?;
        Some(cluster.message_kinds.get(usize::from(player.message(id)?.kind))?.name)
    });
    let mut kinds: Vec<&str> = kinds.collect();
    kinds.sort_unstable();
    kinds.dedup();
    let mut to: Vec<NodeId> = messages.iter().map(|message| message.to).collect();
    to.sort_unstable();
    to.dedup();
    let from = name(cluster, messages[0].from);
    let kind = kinds.join("/");
    let what = localized!("{from}’s {kind} to {}", "{from} 发给 {} 的 {kind}", names(cluster, &to));
    match *faults[0] {
        Fault::Delay { by_us, .. } => {
            let by = delays(faults, by_us);
            Titles(
                localized!("You delay {} by {} ms", "你把 {} 延迟 {} ms", what, by),
                localized!("{} is delayed by {} ms", "{} 延迟 {} ms", what, by),
            )
        }
        Fault::Duplicate { .. } => Titles(
            localized!("You duplicate {}", "你复制了 {}", what),
            localized!("{} is duplicated", "{} 被重复发送", what),
        ),
        Fault::Corrupt { .. } => Titles(
            localized!("You corrupt {}", "你损坏了 {}", what),
            localized!("{} is corrupted", "{} 被损坏", what),
        ),
        _ => Titles(
            localized!("You drop {}", "你丢弃了 {}", what),
            localized!("{} is lost", "{} 丢失", what),
        ),
    }
}

/// The titles of network repairs, clock faults and slowdowns.
fn other_titles(player: &dyn Player, faults: &[&Fault], at: At) -> Titles {
    let name = |node: NodeId| name(player.cluster(), node);
    let text = match *faults[0] {
        Fault::Heal { .. } => {
            let links = several_links(player, faults);
            let s = if faults.len() == 1 { "s" } else { "" };
            return Titles(
                localized!("You heal {}", "你恢复了 {}", links),
                localized!("{} heal{s}", "{}恢复", links),
            );
        }
        Fault::HealCuts => {
            return Titles(
                localized!("You heal the network", "你恢复了网络"),
                localized!("The network heals", "网络恢复"),
            );
        }
        Fault::HealEverything => {
            return Titles(
                localized!("You heal all faults", "你修复了所有故障"),
                localized!("All faults heal", "所有故障都已修复"),
            );
        }
        Fault::JumpClock { node, by_us } => {
            let who = name(node);
            let by = ms(by_us.unsigned_abs());
            let way = if by_us < 0 {
                localized!("back", "回拨")
            } else {
                localized!("ahead", "前跳")
            };
            localized!("{who}’s clock jumps {} {by} ms", "{who} 的时钟{} {by} ms", way)
        }
        Fault::DriftClock { node, rate_permille } => {
            let who = name(node);
            let whole = rate_permille / 10;
            let tenths = rate_permille % 10;
            let rate = if tenths == 0 { whole.to_string() } else { format!("{whole}.{tenths}") };
            localized!("{who}’s clock runs at {rate}% speed", "{who} 的时钟速率变为 {rate}%")
        }
        Fault::SlowNode { node, step_us } => {
            let who = name(node);
            localized!("{who} {}", "{who} {}", speed(step_us))
        }
        Fault::SlowLink { from, to, extra_us } => {
            let from = name(from);
            let to = name(to);
            localized!(
                "The link from {from} to {to} {}",
                "{from} 到 {to} 的链路{}",
                speed(extra_us)
            )
        }
        _ => {
            let text =
                |lang| player.event(at.event, lang).map(|event| event.text).unwrap_or_default();
            LocalizedText::new(text(Lang::En), text(Lang::Zh))
        }
    };
    Titles(text.clone(), text)
}

fn speed(extra_us: u64) -> LocalizedText {
    match extra_us {
        0 => localized!("is back at full speed", "恢复全速"),
        _ => localized!("slows down", "变慢"),
    }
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
        [Fault::TearWrite { .. }] if player.event_details(at.event).is_torn => {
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
