//! What the nodes and messages of the distributed locks show.

use splitbrain_base::label;
use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::shown::{
    Cell, ChipStyle, Count, Expiry, Lease, Observed, Report, Shown, ShownMark, ShownMessage, Slot,
    Slots, Tint, Tone,
};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::lock::client::{Client, Phase};
use crate::lock::lock_node::Place;
use crate::lock::observer::Finding;
use crate::lock::storage::Storage;
use crate::lock::{DistributedLock, Kind, Message, Record, State, Token};
use crate::view::shown::{self as words, OWN_NOUN, with_replies};

const OWN_LEASE: Slot = Slot::lease(0, StaticText::new("lease", "租约"));
const GRANTS_NOUN: StaticText = StaticText::new("grants", "授予");
const GRANTS: Slot = Slot::ranked(1, OWN_NOUN).needing(2);
const TOKEN: Slot = Slot::ranked(2, StaticText::new("token", "令牌")).with_letters(5);

const HOLDER: Slot = Slot::ranked(3, StaticText::new("Holder", "持有者")).with_letters(10);
const QUEUE: Slot = Slot::ranked(4, StaticText::new("Queue", "队列")).with_list_columns(3);
const LEASE: Slot = Slot::lease(5, words::LEASE);

const VALUE: Slot =
    Slot::ranked(6, StaticText::new("Value", "值")).with_letters(10).with_chips(ChipStyle::Bare);
const HIGHEST: Slot = Slot::ranked(7, StaticText::new("Highest token", "最高令牌"))
    .with_letters(12)
    .with_chips(ChipStyle::Silent);

pub fn slots(lock: &DistributedLock, me: NodeId, _: &[&RequestText]) -> Slots {
    let service = StaticText::new("Lock service", "锁服务");
    if me == lock.storage_id() {
        let slots = Slots::new(if lock.fences { &[VALUE, HIGHEST] } else { &[VALUE] });
        return slots.headed(StaticText::new("Storage", "存储"));
    }
    match (lock.is_client(me), lock.kind) {
        (true, Kind::Redlock) => {
            Slots::new(&[GRANTS.needing(lock.quorum()), TOKEN, OWN_LEASE]).on_left()
        }
        (true, _) => Slots::new(&[TOKEN, OWN_LEASE]).on_left(),
        (false, Kind::Redlock) => {
            Slots::new(&[HOLDER, LEASE]).headed(StaticText::new("Lock nodes", "锁节点"))
        }
        (false, Kind::Queue) => Slots::new(&[QUEUE, LEASE]).headed(service),
        (false, _) => Slots::new(&[HOLDER, LEASE]).headed(service),
    }
}

pub fn node(lock: &DistributedLock, me: NodeId, state: Option<&State>, disk: &Record) -> Shown {
    match state {
        Some(State::Client(client)) => of_client(lock, client),
        Some(State::LockNode(node)) => {
            let mut shown = of_places(&node.places);
            if let Some(place) = node.places.first()
                && place.until_us > 0
                && place.expires(lock)
            {
                shown.put(LEASE, lease(lock, place.until_us, place.token));
            }
            shown
        }
        Some(State::Storage(storage)) => of_storage(storage),
        None if me == lock.storage_id() => of_storage(&disk.storage),
        None if lock.is_client(me) => Shown::default(),
        None => of_places(&disk.places),
    }
}

fn tint(token: Token) -> Tint {
    Tint::Number(token.into())
}

fn lease(lock: &DistributedLock, until_us: u64, token: Token) -> Lease {
    Lease::new(Expiry::Clock { until_us, length_us: lock.ttl_us }, tint(token))
}

fn of_client(lock: &DistributedLock, client: &Client) -> Shown {
    let detail = match client.tasks.first() {
        Some(value) => localized!("to write “{value}”", "要写入 “{value}”"),
        None => localized!("idle", "空闲"),
    };
    let mut shown = Shown { detail: Some(detail), ..Shown::default() };
    if let Phase::Acquiring { granted, .. } = &client.phase {
        shown.status = Some(localized!("Wants the lock", "申请锁"));
        let count = Count::new(GRANTS_NOUN, lock.quorum(), lock.lock_node_ids().collect());
        shown.put(GRANTS, with_replies(count, granted));
    }
    if let Some(held) = client.lease {
        shown.put(TOKEN, Cell::of(&held.token).tinted(tint(held.token)));
        if let Some(until_us) = held.until_us {
            shown.put(OWN_LEASE, lease(lock, until_us, held.token));
        }
    }
    shown
}

/// A lock node's holder, and in a queue those that wait behind it.
fn of_places(places: &[Place]) -> Shown {
    let cell = |place: &Place| {
        if place.is_closed {
            return Cell::new(localized!("closed", "关闭中"));
        }
        let client = format!("C{}", place.client.0 + 1);
        Cell::of(&client).with_detail(LocalizedText::same(place.token)).tinted(tint(place.token))
    };
    let mut shown = Shown::default();
    shown.put(HOLDER, places.first().map_or_default(cell));
    for (key, place) in (1..).zip(places) {
        let tone = if key == 1 { Tone::Held } else { Tone::Pending };
        shown.list(QUEUE, key, LocalizedText::default(), cell(place).toned(tone));
    }
    shown.tint = Some(places.first().map_or(Tint::None, |place| cell(place).tint));
    shown
}

fn of_storage(storage: &Storage) -> Shown {
    let [mut value, mut highest]: [Cell; 2] = Default::default();
    if let Some(stored) = storage.stored {
        let (writer, token) = (stored.writer.0 + 1, stored.token);
        let detail = LocalizedText::same(format!("C{writer}, {token}"));
        value =
            Cell::of(&format_args!("“{}”", stored.value)).with_detail(detail).tinted(tint(token));
    }
    if storage.highest > 0 {
        highest = Cell::of(&storage.highest).tinted(tint(storage.highest));
    }
    let mut shown = Shown::default();
    shown.put(VALUE, value);
    shown.put(HIGHEST, highest);
    shown
}

pub fn marks(lock: &DistributedLock, observed: &Observed<DistributedLock>) -> Vec<ShownMark> {
    let (world, mut marks, mut believers) = (observed.world, Vec::new(), Vec::new());
    for id in lock.client_ids() {
        let Some(State::Client(Client { lease: Some(held), .. })) = world.node(id).state else {
            continue;
        };
        believers.push((id, TOKEN.place()));
        if held.until_us.is_some_and(|until_us| observed.clocks_us[id.index()] >= until_us) {
            let client = id.0 + 1;
            let text = localized!("C{client} has not noticed", "C{client} 没有察觉");
            marks.push(ShownMark::new(text, vec![(id, OWN_LEASE.place())]));
        }
    }
    if believers.len() > 1 {
        marks.push(ShownMark::violation(localized!("two holders", "两个持有者"), believers));
    }
    if let Some(Finding::StaleWrite { late, after, .. }) = observed.findings.last() {
        let (late, after) = (late.client.0 + 1, after.client.0 + 1);
        let text =
            localized!("C{late} wrote after C{after}’s turn", "C{late} 在 C{after} 之后写入");
        marks.push(ShownMark::violation(text, vec![(lock.storage_id(), VALUE.place())]));
    }
    marks
}

pub fn message(lock: &DistributedLock, message: &Message) -> ShownMessage {
    let name = super::Kind::ALL[usize::from(lock.message_kind(message))].name_zh;
    let shown = ShownMessage::labelled(message.label());
    let of_token =
        |token: Token| shown.clone().in_chinese(label!("{name} {token}")).tinted(tint(token));
    let verb = |verb: &str| LocalizedText::new(verb, name);
    match *message {
        Message::Acquire { .. } => shown.in_chinese(label!("{name}")).shortened_to(verb("acquire")),
        Message::Wait { place: None, .. } | Message::Free => shown.in_chinese(label!("{name}")),
        Message::Wait { place: Some(token), .. } => of_token(token).tinted(Tint::None),
        Message::Granted { token, .. } => of_token(token).counted(Report::default()),
        Message::Renew { token, .. } => of_token(token).shortened_to(verb("renew")),
        Message::Release { token } => of_token(token).shortened_to(verb("release")),
        Message::Stored { token } | Message::Refused { token, .. } => of_token(token),
        Message::Write { token, value } => of_token(token)
            .in_chinese(label!("{name} {value}", "{token}"))
            .carrying(LocalizedText::same(format!("{value} · {token}"))),
    }
}
