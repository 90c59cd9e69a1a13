//! What the nodes and messages of chain replication show.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::shown::{
    Cell, ChipStyle, Item, Observed, Shown, ShownMark, ShownMessage, Slot, Slots, Tint,
};
use splitbrain_sim::protocol::NodeId;

use crate::chain::messages::Chain;
use crate::chain::observer::Finding;
use crate::chain::{ChainReplication, Message, Record, State};
use crate::register_clients::Request;
use crate::register_clients::log::Log;
use crate::register_clients::roles::Role;
use crate::register_clients::view::shown::{self as clients, list_writes, value};
use crate::view::roles::{entries_payload, request_payload};

const UPDATES: Slot = Slot::ranked(0, StaticText::new("Updates on disk", "磁盘上的更新"))
    .with_letters(6)
    .with_list_columns(2);
const SUCCESSOR: Slot = Slot::pointer(1, StaticText::new("successor", "后继"));
const CHAIN: Slot =
    Slot::ranked(2, StaticText::new("chain", "链")).with_letters(13).with_chips(ChipStyle::Silent);

pub fn slots(chain: &ChainReplication, me: NodeId, _: &[&Request]) -> Slots {
    match chain.roles().of(me) {
        Role::Client => Slots::default().on_left(),
        Role::Monitor => Slots::new(&[CHAIN]).on_left(),
        Role::Server(_) => Slots::new(&[UPDATES, SUCCESSOR]).on_right(),
    }
}

pub fn node(chain: &ChainReplication, _: NodeId, state: Option<&State>, disk: &Record) -> Shown {
    let mut shown = Shown::default();
    match (state, disk) {
        (Some(State::Client(client)), _) => return clients::client(&client.workload.session),
        (Some(State::Server(server)), _) => {
            list_writes(
                &mut shown,
                UPDATES,
                &server.history,
                Some(server.acknowledged.into()),
                None,
            );
            if let Some(next) = server.chain.successor(server.id) {
                shown.put(SUCCESSOR, Item::Pointer(chain.node_of(next.server)));
            }
        }
        (Some(State::Master(master)), _) => shown.put(CHAIN, members(&master.chain)),
        (None, Record::Server { history, .. }) => {
            list_writes(&mut shown, UPDATES, history, None, None)
        }
        (None, Record::Master { chain, .. }) => shown.put(CHAIN, members(chain)),
        // A master that has never written knows the first chain.
        (None, Record::Empty) => shown.put(CHAIN, members(&chain.first_chain())),
        (None, Record::Client { .. }) => {}
    }
    shown
}

fn members(chain: &Chain) -> Cell {
    let names: Vec<String> = chain.servers().map(|server| server.to_string()).collect();
    Cell::of(&names.join(" → "))
}

pub fn marks(chain: &ChainReplication, observed: &Observed<ChainReplication>) -> Vec<ShownMark> {
    let servers = chain.server_ids().map(|server| chain.node_of(server));
    let logs: Vec<(NodeId, &Log)> = servers
        .filter_map(|node| match observed.world.node(node).synced {
            Record::Server { history, .. } => Some((node, history)),
            _ => None,
        })
        .collect();
    let violation = observed.findings.iter().rev().find_map(|finding| match **finding {
        Finding::Lost { key, value, server } => {
            Some(clients::lost_write(UPDATES, &logs, (key, value), chain.node_of(server)))
        }
        Finding::Answer(broken) => Some(clients::wrong_answer(broken, Vec::new())),
        Finding::Apart { .. } => None,
    });
    Vec::from_iter(violation.or_else(|| committed(chain, observed)))
}

/// The tail's last update, while other servers have it and don't know that it is committed.
fn committed(chain: &ChainReplication, observed: &Observed<ChainReplication>) -> Option<ShownMark> {
    let server = |id| match observed.world.node(chain.node_of(id)).state {
        Some(State::Server(server)) => Some(server),
        _ => None,
    };
    let tails = chain.server_ids().filter_map(server).filter(|server| server.is_tail());
    let tail = tails.max_by_key(|server| server.chain.version)?;
    let index = usize::from(tail.acknowledged).checked_sub(1)?;
    let entry = tail.history.get(index)?;
    let mut items = Vec::new();
    for other in tail.chain.servers().filter_map(server) {
        if other.history.get(index) == Some(entry) && other.acknowledged < tail.acknowledged {
            items.push((chain.node_of(other.id), UPDATES.at(tail.acknowledged.into())));
        }
    }
    let text =
        localized!("{} is committed at the tail", "{} 已在链尾提交", value(entry.key, entry.value));
    (!items.is_empty()).then(|| ShownMark::new(text, items))
}

pub fn message(_: &ChainReplication, message: &Message) -> ShownMessage {
    let shown = ShownMessage::new(message);
    match message {
        Message::Ask { access, .. } => shown
            .shortened_to(LocalizedText::same(request_payload(*access)))
            .tinted(Tint::of_value(access.action.result())),
        Message::Answer { access, .. } => shown.tinted(Tint::of_value(access.action.result())),
        Message::Pass { sent, .. } => match entries_payload(sent).zip(sent.last()) {
            Some((text, last)) => {
                shown.carrying(LocalizedText::same(text)).tinted(Tint::of_value(last.value))
            }
            None => shown,
        },
        _ => shown,
    }
}
