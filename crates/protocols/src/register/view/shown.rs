//! What the nodes and messages of the quorum register show.

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::shown::{
    Cell, ChipStyle, Count, Observed, Report, Shown, ShownMark, ShownMessage, Slot, Slots, Tint,
};
use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::register::client::{Client, Phase};
use crate::register::messages::{Content, Copy, Message};
use crate::register::view::Kind;
use crate::register::{QuorumRegister, Record, State};
use crate::register_clients::view::shown::{self as clients, value};
use crate::register_clients::view::value_word;
use crate::register_clients::{Request, key_name};
use crate::view::shown::{self as words, with_replies};

const REPLIES: Slot = Slot::ranked(0, words::REPLIES).needing(2);
const COPIES: Slot = Slot::ranked(1, words::COPIES).needing(2);

/// The slot of a key's value. Earlier letters stay longer.
fn value_slot(key: u8) -> Slot {
    Slot::ranked(key, StaticText::new("Value and tag", "值与标签"))
        .with_letters(14)
        .with_chips(ChipStyle::Bare)
}

pub fn slots(register: &QuorumRegister, me: NodeId, requests: &[&Request]) -> Slots {
    if register.is_client(me) {
        // A reply's socket has its value too.
        let replies = REPLIES.needing(2 * register.read_size());
        return Slots::new(&[replies, COPIES.needing(register.write_size())]).on_left();
    }
    let mut slots = Slots::default().headed(StaticText::new("Replicas", "副本"));
    for key in b'a'..=b'z' {
        let is_default = requests.is_empty() && key == b'x';
        if is_default || requests.iter().any(|request| request.0.key == key) {
            slots.slots.push(value_slot(key));
        }
    }
    slots
}

pub fn node(register: &QuorumRegister, _: NodeId, state: Option<&State>, disk: &Record) -> Shown {
    let copies = match state {
        Some(State::Client(client)) => return of_client(register, client),
        Some(State::Replica(replica)) => &replica.copies,
        None => &disk.copies,
    };
    let mut shown = Shown::default();
    for (key, copy) in copies {
        let cell = Cell::new(value(*key, copy.value)).with_detail(LocalizedText::same(copy.tag));
        shown.put(value_slot(*key), cell.tinted(Tint::of_value(copy.value)));
    }
    shown
}

fn of_client(register: &QuorumRegister, client: &Client) -> Shown {
    let mut shown = clients::client(&client.workload.session);
    let Some(access) = client.workload.session.open else { return shown };
    let replicas = (register.clients..register.nodes()).map(NodeId).collect();
    match &client.phase {
        Phase::Querying { copies } => {
            let mut count = Count::new(words::REPLIES, register.read_size(), replicas);
            count
                .counted
                .extend(copies.iter().map(|(node, copy)| (*node, report(access.key, copy))));
            shown.put(REPLIES, count);
        }
        Phase::Storing { copy, stored } => {
            let count = Count::new(words::COPIES, register.write_size(), replicas);
            let count =
                count.about(value(access.key, copy.value)).tinted(Tint::of_value(copy.value));
            shown.put(COPIES, with_replies(count, stored));
        }
        Phase::Idle => {}
    }
    shown
}

fn report(key: u8, copy: &Copy) -> Report {
    Report::new(value(key, copy.value), Tint::of_value(copy.value))
}

/// The replies of the latest wrong read, as long as that is its client's last operation.
pub fn marks(_: &QuorumRegister, observed: &Observed<QuorumRegister>) -> Vec<ShownMark> {
    let Some(broken) = observed.findings.last().map(|finding| finding.0) else { return Vec::new() };
    let (node, mut items) = (NodeId(broken.client), Vec::new());
    if let Some(State::Client(client)) = observed.world.node(node).state
        && client.workload.session.open.is_none()
        && client.workload.session.answered == Some(broken.access)
    {
        items.push((node, REPLIES.place()));
    }
    vec![clients::wrong_answer(broken, items)]
}

pub fn message(register: &QuorumRegister, message: &Message) -> ShownMessage {
    let name = Kind::ALL[usize::from(register.message_kind(message))].name_zh;
    let key = key_name(message.key);
    let shown = ShownMessage::labelled(Label::new(message)).in_chinese(label!("{name} {key}"));
    match message.content {
        Content::Query => shown.shortened_to(LocalizedText::same(format!("{key}?"))),
        Content::Stored => shown.counted(Report::default()),
        Content::Value(copy) | Content::Store(copy) => {
            let word = value_word(copy.value).zh;
            let shown = shown.in_chinese(label!("{name} {key} = {word}"));
            let shown = shown.carrying(value(message.key, copy.value));
            shown.tinted(Tint::of_value(copy.value)).counted(report(message.key, &copy))
        }
    }
}
