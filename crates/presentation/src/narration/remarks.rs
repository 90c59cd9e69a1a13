//! A run told by its own events: requests, faults, what nodes remark and what the observer finds.

use litemap::LiteMap;
use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::allowance::Allowance;
use crate::lanes::OperationEnd;
use crate::narration::repetition::{is_unfinished, uncounted};
use crate::narration::{Note, node_action};
use crate::player::{ClusterInfo, EventCategory, EventView, Moment, Player};
use crate::request_form;

/// The number of events that are looked through.
const LOOKED_AT_MAX: usize = 4_000;

/// A sentence about one event, or about several that say the same of different nodes.
#[derive(Clone, Debug)]
pub struct Remark {
    pub event: u32,
    pub time: Time,
    pub text: LocalizedText,
    rank: Rank,
    /// Who remarks what, without the numbers that count up; `None` if it comes from outside.
    gist: Option<(Vec<NodeId>, String)>,
}

/// What is kept first when there is not room for everything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// A violation rests on it.
    Important,
    Fault,
    /// The observer found something, or a client asked or got its answer.
    Outside,
    /// A node remarked something.
    Inside,
}

impl Remark {
    pub fn into_note(self) -> Note {
        let moment = Moment { applied: self.event + 1, time: self.time };
        Note { moment, text: self.text, by_author: false }
    }
}

/// Tells the run from the event `first` on, in at most `count_max` sentences. Events in `important`
/// are always among them.
pub fn remarks(
    player: &dyn Player,
    first: u32,
    important: &[u32],
    count_max: usize,
) -> Vec<Remark> {
    let findings = findings(player);
    let mut told: Vec<Remark> = Vec::new();
    let mut group: Option<Group> = None;
    for index in candidates(player, &findings).into_iter().take(LOOKED_AT_MAX) {
        let finding = findings.get(&index);
        let Some(spoken) = Spoken::of(player, index, finding) else { continue };
        group = Some(match group.take() {
            Some(mut group) if group.takes(&spoken) => {
                group.add(spoken);
                group
            }
            earlier => {
                told.extend(earlier.map(|group| group.remark(player.cluster(), important)));
                Group::new(spoken)
            }
        });
    }
    told.extend(group.map(|group| group.remark(player.cluster(), important)));
    // Who said the same just before is named, so only whole remarks are left out.
    told.retain(|remark| remark.event >= first);
    if is_unfinished(player) {
        leave_out_repetitions(&mut told);
    }
    shorten(told, count_max)
}

/// Ends with "and so on" where nodes that try in vain have nothing new to remark any more.
fn leave_out_repetitions(told: &mut Vec<Remark>) {
    let first = told.iter().rposition(|remark| remark.gist.is_none()).map_or(0, |last| last + 1);
    let is_new =
        |index: &usize| told[first..*index].iter().all(|old| old.gist != told[*index].gist);
    let Some(last_new) = (first..told.len()).rfind(is_new) else { return };
    let mut repeated = told.split_off(last_new + 1).into_iter();
    if repeated.len() > 1 {
        told.extend(repeated.next().map(|next| Remark { text: and_so_on(&next.text), ..next }));
        told.extend(repeated.filter(|remark| remark.rank == Rank::Important));
    } else {
        told.extend(repeated);
    }
}

/// A remark that stands for all that follow it.
pub fn and_so_on(next: &LocalizedText) -> LocalizedText {
    LocalizedText::new(format!("And so on: {}", next.en), format!("如此继续：{}", next.zh))
}

/// The events in which clients get their answers.
pub fn answers(player: &dyn Player) -> impl Iterator<Item = u32> {
    player.lanes().operations.iter().filter_map(|operation| match operation.end {
        OperationEnd::Answered(at) => Some(at.event),
        _ => None,
    })
}

/// The sentence about one event; what the node does in it if there is nothing to remark.
pub fn remark_on(player: &dyn Player, index: u32) -> Option<Remark> {
    let findings = findings(player);
    if let Some(spoken) = Spoken::of(player, index, findings.get(&index)) {
        return Some(Group::new(spoken).remark(player.cluster(), &[]));
    }
    let time = player.outline(index)?.time;
    let text = node_action::told(player, index)?;
    Some(Remark { event: index, time, text, rank: Rank::Inside, gist: None })
}

/// Keeps the most important remarks, in their order.
fn shorten(mut told: Vec<Remark>, count_max: usize) -> Vec<Remark> {
    told.sort_by_key(|remark| (remark.rank, remark.event));
    told.truncate(count_max);
    told.sort_by_key(|remark| remark.event);
    told
}

fn findings(player: &dyn Player) -> LiteMap<u32, LocalizedText> {
    let mut findings = LiteMap::new();
    for (event, text) in player.findings() {
        // Of several findings at one event the first is the cause of the others.
        if !findings.contains_key(&event) {
            findings.insert(event, text);
        }
    }
    findings
}

/// The events that have something to tell, in their order.
fn candidates(player: &dyn Player, findings: &LiteMap<u32, LocalizedText>) -> Vec<u32> {
    let allowance = Allowance::of(player);
    let says_something = |index: &u32| {
        let is_asked = player.outline(*index).is_some_and(|one| one.kind == EventCategory::Request);
        is_asked || player.note(*index, false).is_some()
    };
    let first = 0..player.event_count().min(LOOKED_AT_MAX as u32);
    let first = first.take_while(|_| allowance.is_left()).filter(says_something);
    let faults = player.fault_outcomes().into_iter().filter_map(|outcome| outcome.event);
    let mut events: Vec<u32> = first.chain(faults).collect();
    events.extend(findings.keys().copied().chain(answers(player)));
    events.sort_unstable();
    events.dedup();
    events
}

/// What is said about one event.
struct Spoken {
    event: u32,
    time: Time,
    /// The node that remarks something; `None` if `said` is a whole sentence.
    node: Option<NodeId>,
    said: LocalizedText,
    finding: Option<LocalizedText>,
    rank: Rank,
}

impl Spoken {
    fn of(player: &dyn Player, index: u32, finding: Option<&LocalizedText>) -> Option<Spoken> {
        let event = player.outline(index)?;
        let outside = if event.kind == EventCategory::Request {
            event.node.and_then(|node| request(player, index, node))
        } else if event.is_fault {
            outside(player, &player.event(index, Lang::En)?, &player.event(index, Lang::Zh)?)
        } else {
            None
        };
        let is_answer = || answers(player).any(|event| event == index);
        let rank = match event.is_fault {
            true => Rank::Fault,
            false if outside.is_some() || finding.is_some() || is_answer() => Rank::Outside,
            false => Rank::Inside,
        };
        let remarked = || {
            // A finding comes of what the node did last.
            let note = player.note(index, finding.is_some())?;
            // A finding such as “P2 learns …” repeats what the node says of itself.
            let verb = note.en.split(' ').next().unwrap_or_default();
            let is_repeated = finding.is_some_and(|found| found.en.split(' ').any(|w| w == verb));
            (!is_repeated).then_some(note)
        };
        let (node, said) = match outside {
            Some(sentence) => (None, sentence),
            None => (event.node, remarked().unwrap_or_default()),
        };
        let finding = finding.cloned();
        let says_something = !said.is_empty() || finding.is_some();
        says_something.then_some(Spoken {
            event: index,
            time: event.time,
            node,
            said,
            finding,
            rank,
        })
    }
}

/// The request that a node takes in an event, as a sentence without its full stop.
fn request(player: &dyn Player, event: u32, node: NodeId) -> Option<LocalizedText> {
    let (cluster, request) = (player.cluster(), player.request_word(event)?);
    let sentence = |lang| request_form::sentence(&cluster.requests, request, lang);
    let (who, en, zh) = (name(cluster, node), sentence(Lang::En), sentence(Lang::Zh));
    let (en, zh) = match cluster.nodes.get(node.index())?.role.en == "client" {
        true => (format!("{who} asks {en}"), format!("{who} 请求{zh}")),
        false => (format!("A client asks {who} {en}"), format!("客户端请求 {who} {zh}")),
    };
    Some(LocalizedText { en, zh })
}

/// A request or a fault as a sentence without its full stop.
pub fn outside(player: &dyn Player, en: &EventView, zh: &EventView) -> Option<LocalizedText> {
    let cluster = player.cluster();
    let who = en.node.map(|node| name(cluster, node)).unwrap_or_default();
    if en.kind == EventCategory::Request {
        return request(player, en.index, en.node?);
    }
    let outcomes = player.fault_outcomes();
    let fault = &outcomes.get(en.fault? as usize)?.fault;
    let names = |nodes: &[NodeId]| {
        let names: Vec<&str> = nodes.iter().map(|node| name(cluster, *node)).collect();
        (list(&names, " and ", ", "), names.join("、"))
    };
    Some(match fault {
        Fault::Crash { .. } => LocalizedText::new(format!("{who} crashes"), format!("{who} 崩溃")),
        Fault::Restart { .. } => {
            LocalizedText::new(format!("{who} restarts"), format!("{who} 重启"))
        }
        Fault::Pause { .. } => LocalizedText::new(format!("{who} pauses"), format!("{who} 暂停")),
        Fault::Resume { .. } => {
            LocalizedText::new(format!("{who} goes on"), format!("{who} 继续运行"))
        }
        Fault::Partition { side } => {
            let (en, zh) = names(side);
            let verb = if side.len() == 1 { "is" } else { "are" };
            LocalizedText::new(format!("{en} {verb} cut off"), format!("{zh} 被切断"))
        }
        Fault::HealCuts => LocalizedText::new("The cut links work again", "切断的链路恢复"),
        Fault::HealEverything => LocalizedText::new("Everything is repaired", "一切恢复正常"),
        Fault::Drop { message } => {
            let (en, zh) = names(&[message.from, message.to]);
            LocalizedText::new(
                format!("A message between {en} is lost"),
                format!("{zh} 之间丢失一条消息"),
            )
        }
        Fault::Delay { message, .. } => {
            let [from, to] = [message.from, message.to].map(|node| name(cluster, node));
            LocalizedText::new(
                format!("A message from {from} to {to} is slow"),
                format!("{from} 发给 {to} 的一条消息变慢"),
            )
        }
        Fault::Cut { a, b } => {
            let (en, zh) = names(&[*a, *b]);
            LocalizedText::new(
                format!("The link between {en} is cut"),
                format!("{zh} 之间的链路被切断"),
            )
        }
        _ if who.is_empty() => LocalizedText::new(&en.text, &zh.text),
        _ => LocalizedText::new(format!("{who}: {}", en.text), format!("{who}：{}", zh.text)),
    })
}

pub fn name(cluster: &ClusterInfo, node: NodeId) -> &str {
    cluster.nodes.get(node.index()).map_or("", |node| &node.name)
}

/// Joins names as in a sentence: `A1, A2 and A3`.
pub fn list(names: &[&str], last: &str, between: &str) -> String {
    match names {
        [] => String::new(),
        [one] => one.to_string(),
        [first @ .., end] => format!("{}{last}{end}", first.join(between)),
    }
}

/// Remarks in a row that say the same of different nodes.
struct Group {
    first: Spoken,
    others: Vec<NodeId>,
    last: (u32, Time),
    events: Vec<u32>,
    finding: Option<LocalizedText>,
}

impl Group {
    fn new(mut first: Spoken) -> Group {
        let finding = first.finding.take();
        let last = (first.event, first.time);
        Group { events: vec![first.event], first, others: Vec::new(), last, finding }
    }

    /// Whether `spoken` says the same of another node. A finding ends the group.
    fn takes(&self, spoken: &Spoken) -> bool {
        self.finding.is_none()
            && spoken.node.is_some()
            && self.first.node.is_some()
            && self.first.said == spoken.said
            && !spoken.said.is_empty()
            && self.first.node != spoken.node
    }

    fn add(&mut self, spoken: Spoken) {
        self.others.extend(spoken.node);
        self.last = (spoken.event, spoken.time);
        self.events.push(spoken.event);
        self.finding = spoken.finding;
        self.first.rank = self.first.rank.min(spoken.rank);
    }

    fn remark(self, cluster: &ClusterInfo, important: &[u32]) -> Remark {
        let is_important = self.events.iter().any(|event| important.contains(event));
        let rank = if is_important { Rank::Important } else { self.first.rank };
        let mut nodes = self.others.clone();
        nodes.extend(self.first.node);
        nodes.sort_unstable();
        let gist =
            (self.first.rank == Rank::Inside).then(|| (nodes, uncounted(&self.first.said.en)));
        let (event, time) = self.last;
        Remark { event, time, text: self.sentence(cluster), rank, gist }
    }

    fn sentence(&self, cluster: &ClusterInfo) -> LocalizedText {
        let said = &self.first.said;
        let who = self.first.node.map(|node| name(cluster, node));
        let others: Vec<&str> = self.others.iter().map(|node| name(cluster, *node)).collect();
        let (mut en, mut zh) = match who {
            _ if said.is_empty() => (String::new(), String::new()),
            None => (said.en.clone(), said.zh.clone()),
            Some(who) if others.is_empty() => {
                (format!("{who} {}", said.en), format!("{who} {}", said.zh))
            }
            Some(who) => (
                format!("{who} {}, then {} too", said.en, list(&others, " and ", ", ")),
                format!("{who}、{} 先后{}", others.join("、"), said.zh),
            ),
        };
        if let Some(found) = &self.finding {
            let (colon_en, colon_zh) = if en.is_empty() { ("", "") } else { (": ", "：") };
            en = format!("{en}{colon_en}{}", found.en);
            zh = format!("{zh}{colon_zh}{}", found.zh);
        }
        LocalizedText::new(capitalised(&en) + ".", zh + "。")
    }
}

/// The text with a capital first letter.
pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}
