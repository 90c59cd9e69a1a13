//! What the nodes and messages of SWIM show. Only a member that some node doubts has a column.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::player::Hue;
use splitbrain_presentation::shown::{
    Cell, ChipStyle, Expiry, Lease, Observed, Shown, ShownMark, ShownMessage, Slot, Slots, Tint,
    Tone,
};
use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::swim::view::text::status_word;
use crate::swim::view::{Kind, kind};
use crate::swim::{Finding, Message, Name, State, Status, Swim, Timer};

/// The changes of a belief have chips of their own, which name the member.
const BELIEFS: Slot = Slot::ranked(0, StaticText::new("Belief about", "对成员的判断"))
    .with_letters(11)
    .with_list_columns(2)
    .otherwise(StaticText::new("alive", "存活"))
    .with_chips(ChipStyle::Silent);
const TIMERS: Slot = Slot::ranked(1, StaticText::new("Time to declare dead", "宣告死亡倒计时"))
    .with_letters(14)
    .with_list_columns(1)
    .otherwise(StaticText::same(""));
/// The most members that a node lists. A large cluster is a grid, which has its own colours.
const LISTED_MAX: usize = 8;

pub fn slots(_: &Swim, _: NodeId, _: &[&<Swim as Protocol>::Request]) -> Slots {
    Slots::new(&[BELIEFS, TIMERS]).headed(StaticText::new("Members", "成员"))
}

pub fn node(_: &Swim, _: NodeId, state: Option<&State>, _: &Option<u32>) -> Shown {
    let mut shown = Shown { tint: Some(Tint::None), ..Shown::default() };
    let Some(state) = state else { return shown };
    let entries = state.members.entries();
    let doubted =
        entries.filter(|(_, entry)| entry.status != Status::Alive || entry.incarnation > 0);
    for (member, entry) in doubted.take(LISTED_MAX) {
        let (key, name) = (u32::from(member.0), LocalizedText::same(Name(member)));
        let mut cell = Cell::new(status_word(entry.status).into());
        if entry.incarnation > 0 {
            cell = cell.with_detail(LocalizedText::same(format!("#{}", entry.incarnation)));
        }
        let orange = Tint::Fixed(Hue::Orange);
        match entry.status {
            Status::Alive => {}
            Status::Dead => cell = cell.toned(Tone::Undone),
            Status::Suspect => cell = cell.toned(Tone::Pending).tinted(orange.clone()),
        }
        shown.list(BELIEFS, key, name.clone(), cell);
        if state.suspicions.contains_key(&member) {
            let expiry = Expiry::Timer(Timer::Suspicion(member).to_string());
            shown.list(TIMERS, key, name, Lease::new(expiry, orange));
        }
    }
    shown
}

/// The beliefs that the member of the latest false positive is dead, while it is up.
pub fn marks(swim: &Swim, observed: &Observed<Swim>) -> Vec<ShownMark> {
    let wronged = observed.findings.iter().rev().find_map(|finding| match finding {
        Finding::FalsePositive { member, .. } => Some(*member),
        _ => None,
    });
    let Some(member) = wronged.filter(|it| observed.world.node(*it).state.is_some()) else {
        return Vec::new();
    };
    let mut items = Vec::new();
    for node in (0..swim.count).map(NodeId) {
        let state = observed.world.node(node).state;
        if state.is_some_and(|state| state.members.get(member).status == Status::Dead) {
            items.push((node, BELIEFS.at(member.0.into())));
        }
    }
    if items.is_empty() {
        return Vec::new();
    }
    let member = Name(member);
    vec![ShownMark::violation(localized!("{member} is not dead", "{member} 并没有死"), items)]
}

pub fn message(_: &Swim, message: &Message) -> ShownMessage {
    let shown = ShownMessage::new(&message.body);
    let is_data = matches!(kind(message), Kind::Gossip | Kind::Rejoin);
    match message.updates.split_first() {
        Some((first, others)) if is_data => {
            let text = format!("{} {}", Name(first.member), first.entry.status);
            let text = if others.is_empty() { text } else { format!("{text} +{}", others.len()) };
            shown.carrying(LocalizedText::same(text))
        }
        _ => shown,
    }
}
