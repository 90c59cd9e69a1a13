//! What a node does in an event, told as a sentence, and what it would have done under a rule that
//! is broken.

use std::borrow::Cow;
use std::ops::Range;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_sim::params::ParamKind;
use splitbrain_sim::time::Time;

use crate::narration::remarks::{capitalised, list, name, outside};
use crate::narration::{first_difference, first_other_finding};
use crate::player::{EventCategory, EventView, Moment, ParamText, Player};

/// The number of events in which a visible difference is looked for.
const LOOKED_AT_MAX: u32 = 500;
/// The number of faults before which two runs are compared.
const FAULTS_LOOKED_AT_MAX: usize = 8;

/// A rule that is broken, and the run of the same script that keeps it.
pub struct KeptRule<'a> {
    pub rule: &'a ParamText,
    pub run: Box<dyn Player>,
}

/// Where two runs differ: an event of this one, and what happens in its place in the other.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Difference {
    pub event: u32,
    other: u32,
}

/// The same event in both languages.
struct Event {
    en: EventView,
    zh: EventView,
}

/// Something that a node does, without its name. What comes first is told rather than the rest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum NodeAction {
    /// What the node remarks itself, for instance "proposes “blue”".
    Remark(String, String),
    Message(String, String),
    Answer(String, String),
    Write,
}

impl Event {
    fn of(player: &dyn Player, index: u32) -> Option<Event> {
        Some(Event { en: player.event(index, Lang::En)?, zh: player.event(index, Lang::Zh)? })
    }

    fn actions(&self, player: &dyn Player) -> Vec<NodeAction> {
        let cluster = player.cluster();
        let remarks = self.en.notes.iter().zip(&self.zh.notes);
        let mut actions: Vec<NodeAction> =
            remarks.map(|(en, zh)| NodeAction::Remark(en.clone(), zh.clone())).collect();
        let sent: Vec<_> = self.en.sent.iter().filter_map(|id| player.message(*id)).collect();
        let is_first = |index: usize, kind: u8| sent[..index].iter().all(|one| one.kind != kind);
        let kinds = sent.iter().enumerate().map(|(index, message)| (index, message.kind));
        for (_, kind) in kinds.filter(|(index, kind)| is_first(*index, *kind)) {
            let alike = sent.iter().filter(|message| message.kind == kind);
            let to: Vec<&str> = alike.map(|message| name(cluster, message.name.to)).collect();
            let kind = cluster.message_kinds[usize::from(kind)].name;
            actions.push(NodeAction::Message(
                format!("sends {kind} to {}", list(&to, " and ", ", ")),
                format!("向 {} 发送 {kind}", to.join("、")),
            ));
        }
        for (en, zh) in self.en.details.iter().zip(&self.zh.details) {
            if en.starts_with("answers ") {
                actions.push(NodeAction::Answer(en.clone(), zh.clone()));
            } else if en.starts_with("forces ") {
                actions.push(NodeAction::Write);
            }
        }
        actions
    }
}

/// For instance "P1 gets Promise from A2 and goes on waiting."
pub fn told(player: &dyn Player, index: u32) -> Option<LocalizedText> {
    let event = Event::of(player, index)?;
    Some(sentence(player, &event, &[]))
}

/// The first event that shows a difference between two runs: another event, other actions in the
/// same one, or another finding of the observer. Timers and starts show nothing. A difference that
/// was made up for before the event `until` explains nothing, so a later one is told if there is
/// one.
pub fn first_visible_difference(
    player: &dyn Player,
    mended: &dyn Player,
    until: u32,
) -> Option<Difference> {
    let first = first_difference(player, mended)?;
    let found = first_other_finding(player, mended);
    let shows = |index: &u32| {
        let events = Event::of(player, *index).zip(Event::of(mended, *index));
        events.is_none_or(|(event, other)| {
            let is_start = event.en.kind == EventCategory::Start;
            found == Some(*index)
                || !is_same_place(&event, &other)
                || !is_start && event.actions(player) != other.actions(mended)
        })
    };
    let first = (first..first + LOOKED_AT_MAX).find(shows).unwrap_or(first);
    let agreement = last_agreement(player, mended, first..until);
    let later = agreement.and_then(|from| first_other_actions(player, mended, from, until));
    Some(later.unwrap_or(Difference { event: first, other: first }))
}

/// The first event in which the node of the event `until` does something else than at the same time
/// in the other run; `until` itself if only the observer sees a difference there.
fn first_other_actions(
    player: &dyn Player,
    mended: &dyn Player,
    from: Difference,
    until: u32,
) -> Option<Difference> {
    let node = Event::of(player, until)?.en.node;
    let mut other = from.other;
    (from.event..=until.min(from.event + LOOKED_AT_MAX)).find_map(|index| {
        let event = Event::of(player, index)?;
        let mut counterpart = Event::of(mended, other)?;
        while counterpart.en.time < event.en.time {
            other += 1;
            counterpart = Event::of(mended, other)?;
        }
        let is_other = event.en.node == node
            && counterpart.en.time == event.en.time
            && is_same_place(&event, &counterpart)
            && (index == until || event.actions(player) != counterpart.actions(mended));
        is_other.then_some(Difference { event: index, other })
    })
}

/// The last fault in `range` at which every node of both runs remembers the same.
fn last_agreement(
    player: &dyn Player,
    mended: &dyn Player,
    range: Range<u32>,
) -> Option<Difference> {
    let faults = player.fault_outcomes().into_iter().rev();
    let faults = faults.filter(|fault| fault.event.is_some_and(|at| range.contains(&at)));
    let agree = faults.take(FAULTS_LOOKED_AT_MAX).find_map(|fault| {
        let before = Time(fault.at.us().checked_sub(1)?);
        let at = |run: &dyn Player| Moment { applied: run.events_until(before), time: before };
        let (here, there) = (at(player), at(mended));
        let agree = Difference { event: here.applied, other: there.applied };
        remember_the_same(player, here, mended, there).then_some(agree)
    });
    agree.filter(|agree| range.contains(&agree.event))
}

/// Label and value of a row of a node's state.
type Row = (Cow<'static, str>, String);

/// Whether the nodes of two runs have the same in memory and on disk. Some rules have a row of
/// their own, which only one of the runs shows from its start: it doesn't count.
fn remember_the_same(player: &dyn Player, here: Moment, other: &dyn Player, there: Moment) -> bool {
    let start = Moment { applied: 0, time: Time::ZERO };
    let has = |rows: &[Row], label: &str| rows.iter().any(|(other, _)| other == label);
    player.cluster().nodes.iter().all(|node| {
        let rows = |run: &dyn Player, at| -> Vec<Row> {
            let view = run.node(node.id, at);
            let facts = view.memory.into_iter().chain(view.disk);
            facts.map(|fact| (fact.label, fact.value)).collect()
        };
        let (first, others_first) = (rows(player, start), rows(other, start));
        let counts = |(label, _): &Row| has(&first, label) == has(&others_first, label);
        let (mine, others) = (rows(player, here), rows(other, there));
        mine.iter().filter(|row| counts(row)).eq(others.iter().filter(|row| counts(row)))
    })
}

fn is_same_place(event: &Event, other: &Event) -> bool {
    event.en.node == other.en.node && event.en.text == other.en.text
}

/// What happens at the first event that differs from the run with every rule, and what happens
/// there under the rule. The flag says that the text names the time by itself, because the rule
/// would have made its difference earlier.
pub fn told_with_rule(
    player: &dyn Player,
    mended: &dyn Player,
    difference: Difference,
    rule: &ParamText,
) -> Option<(LocalizedText, bool)> {
    let event = Event::of(player, difference.event)?;
    let other = Event::of(mended, difference.other)?;
    let LocalizedText { en: title_en, zh: title_zh } = rule_name(rule);
    // What nodes remark is in the present tense, so the lead-in says that it did not happen.
    let with_rule = format!("With the rule “{title_en}”, it would have gone like this:");
    let who = event.en.node.map(|node| name(player.cluster(), node)).unwrap_or_default();
    if !is_same_place(&event, &other) && other.en.time < event.en.time {
        let LocalizedText { en, zh } = sentence(mended, &other, &[]);
        let ms = other.en.time.us() / 1_000;
        let text = LocalizedText::new(
            format!("{with_rule} at {ms} ms {en}"),
            format!("如果遵守规则“{title_zh}”，在 {ms} ms 时，{zh}"),
        );
        return Some((text, true));
    }
    let (actions, others) = (event.actions(player), other.actions(mended));
    let (told, kept) = match is_same_place(&event, &other) {
        // Only the observer sees a difference, for instance a value that is chosen already.
        true if actions == others => {
            let LocalizedText { en, zh } = sentence(player, &event, &[]);
            let kept = found_with_rule(player, mended, difference);
            let text = LocalizedText::new(
                format!("{en} {with_rule} {}.", kept.en),
                format!("{zh}如果遵守规则“{title_zh}”，{}。", kept.zh),
            );
            return Some((text, false));
        }
        true => (sentence(player, &event, &others), instead(&others, &actions)),
        false => (sentence(player, &event, &[]), instead(&actions, &actions)),
    };
    let text = LocalizedText::new(
        format!("{} {with_rule} {who} {}.", told.en, kept.en),
        format!("{}如果遵守规则“{title_zh}”，{who} 这时{}。", told.zh, kept.zh),
    );
    Some((text, false))
}

/// What the observer finds under the rule where the nodes do the same: less than in this run, or
/// for instance that “blue” is chosen.
fn found_with_rule(player: &dyn Player, mended: &dyn Player, at: Difference) -> LocalizedText {
    let found = |run: &dyn Player, event: u32| -> Vec<LocalizedText> {
        let found = run.findings().into_iter().filter(|(other, _)| *other == event);
        found.map(|(_, text)| text).collect()
    };
    let here = found(player, at.event);
    let kept = found(mended, at.other).into_iter().find(|text| !here.contains(text));
    kept.unwrap_or(LocalizedText::new("that is not enough", "这还不够"))
}

/// The title of a rule; of a quorum also its size.
pub fn rule_name(rule: &ParamText) -> LocalizedText {
    let size = rule.values.iter().find(|(value, _)| *value == rule.spec.default);
    match size.filter(|_| matches!(rule.spec.kind, ParamKind::Quorum { .. })) {
        Some((_, size)) => LocalizedText::new(
            format!("{}: {}", rule.title.en, size.en),
            format!("{}：{}", rule.title.zh, size.zh),
        ),
        None => LocalizedText::new(rule.title.en, rule.title.zh),
    }
}

/// The event with what the node does in it, above all what it does not do among `others`.
fn sentence(player: &dyn Player, event: &Event, others: &[NodeAction]) -> LocalizedText {
    let actions = event.actions(player);
    // Both runs have the request: they differ in what the node makes of it.
    let reacts_otherwise = event.en.kind == EventCategory::Request
        && !others.is_empty()
        && phrase(&actions, others).is_some();
    let outside = outside(player, &event.en, &event.zh).filter(|_| !reacts_otherwise);
    if let Some(LocalizedText { en, zh }) = outside {
        return LocalizedText::new(capitalised(&en) + ".", zh + "。");
    }
    let Some(node) = event.en.node else {
        let (en, zh) = (capitalised(&event.en.text), &event.zh.text);
        return LocalizedText::new(format!("{en}."), format!("{zh}。"));
    };
    let who = name(player.cluster(), node);
    let LocalizedText { en, zh } = phrase(&actions, others)
        .or_else(|| phrase(&actions, &[]))
        .unwrap_or(LocalizedText::new("goes on waiting", "继续等待"));
    match event.en.message.and_then(|id| player.message(id)) {
        Some(message) => {
            let from = name(player.cluster(), message.name.from);
            let kind = player.cluster().message_kinds[usize::from(message.kind)].name;
            LocalizedText::new(
                format!("{who} gets {kind} from {from} and {en}."),
                format!("{who} 收到 {from} 的 {kind}，{zh}。"),
            )
        }
        None => LocalizedText::new(format!("{who} {en}."), format!("{who} {zh}。")),
    }
}

/// What is done under the rule in place of `broken`.
fn instead(kept: &[NodeAction], broken: &[NodeAction]) -> LocalizedText {
    let is_remark = |action: &NodeAction| matches!(action, NodeAction::Remark(..));
    let first = kept.iter().filter(|action| !broken.contains(action)).min();
    let phrase = phrase(kept, broken).unwrap_or_default();
    match first {
        Some(NodeAction::Write) => {
            LocalizedText::new("first writes that to disk", "会先把它写入磁盘")
        }
        // Under the rule it does not get so far.
        Some(NodeAction::Message(..)) if broken.iter().any(is_remark) => {
            LocalizedText::new(format!("only {}", phrase.en), format!("只会{}", phrase.zh))
        }
        Some(_) => LocalizedText::new(phrase.en, format!("会{}", phrase.zh)),
        None if kept.is_empty() => LocalizedText::new("goes on waiting", "会继续等待"),
        None => LocalizedText::new("does not do that yet", "会先不这样做"),
    }
}

/// The actions of the first kind that are not among `others`.
fn phrase(actions: &[NodeAction], others: &[NodeAction]) -> Option<LocalizedText> {
    let own = || actions.iter().filter(|action| !others.contains(action));
    let first = own().min()?;
    let is_alike =
        |action: &&NodeAction| std::mem::discriminant(*action) == std::mem::discriminant(first);
    let texts = own().filter(is_alike).map(|action| match action {
        NodeAction::Remark(en, zh) | NodeAction::Message(en, zh) | NodeAction::Answer(en, zh) => {
            (en.as_str(), zh.as_str())
        }
        NodeAction::Write => ("writes that to disk", "把它写入磁盘"),
    });
    let (en, zh): (Vec<&str>, Vec<&str>) = texts.unzip();
    Some(LocalizedText::new(en.join(" and "), zh.join("，")))
}
