//! The cost of an operation without faults, measured in a separate run in which one client writes
//! and reads.

use std::collections::BTreeMap;

use splitbrain_judge::operation::Action;
use splitbrain_scenario::scenario::{Scenario, Story, TimedRequest};
use splitbrain_sim::event::EventCategory;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::events::lanes::ClientOperation;
use crate::player::{MessageEnd, Player, Window};

/// The requests of that run, with their times in ms. Every cluster has a leader by the first, which
/// is a warm-up, so that the client knows the leader by the second.
const REQUESTS: [(u64, &str); 3] = [(1_000, "wx1"), (1_400, "wx2"), (1_800, "rx")];
const UNTIL_MS: u64 = 2_200;
/// A limit on messages and events that no built-in protocol reaches in that run.
const MARKS_MAX: usize = 20_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Prices {
    pub write: Price,
    pub read: Price,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Price {
    /// The number of messages that the request caused.
    pub messages: u32,
    /// The message delays between the request and its response. `None` if the response also waited
    /// for something else, such as a timer.
    pub delays: Option<u32>,
    pub took_us: u64,
}

impl Prices {
    /// The price of a read, or of anything that writes.
    pub fn of(&self, action: Action) -> Price {
        if matches!(action, Action::Read(_)) { self.read } else { self.write }
    }
}

/// The fault-free scenario in which a side's prices are measured. It keeps the side's protocol,
/// rules, latencies and disks, and has one client that writes and reads.
pub fn in_peace(side: &Scenario, client: NodeId) -> Scenario {
    let requests = REQUESTS.iter().filter_map(|(ms, word)| {
        Some(TimedRequest { at: Time::from_ms(*ms), node: client, word: RequestText::new(word)? })
    });
    let reliable = |link: LinkConfig| LinkConfig { loss_ppm: 0, duplication_ppm: 0, ..link };
    let Network { default, links } = &side.network;
    let links = links.iter().map(|(ends, link)| (*ends, reliable(*link))).collect();
    Scenario {
        base: None,
        until: Time::from_ms(UNTIL_MS),
        network: Network { default: reliable(*default), links },
        requests: requests.collect(),
        faults: Vec::new(),
        story: Story::default(),
        compared_with: Vec::new(),
        ..side.clone()
    }
}

/// The prices in a finished run of [`in_peace`]; `None` if an operation got no response.
pub fn measure(player: &dyn Player) -> Option<Prices> {
    let [_, write, read] = player.clients().lanes().operations.as_slice() else { return None };
    Some(Prices {
        write: price(player, write, read.asked.time)?,
        read: price(player, read, Time::from_ms(UNTIL_MS))?,
    })
}

/// Measures an operation by following its causal future up to `until`: a message leads to its
/// delivery, and a forced write to its completion. Work that timers trigger is not counted.
fn price(player: &dyn Player, operation: &ClientOperation, until: Time) -> Option<Price> {
    let answered = operation.answered()?;
    let Window { messages, marks, .. } = player.window(operation.asked.time, until, MARKS_MAX);
    let delivered = messages.iter().filter_map(|message| match message.end {
        MessageEnd::Delivered { event, .. } => Some((event, message.sent_by)),
        MessageEnd::InFlight { .. } | MessageEnd::Lost { .. } => None,
    });
    let sent_by: BTreeMap<u32, u32> = delivered.collect();

    // The events that the request caused, each with the message delays that lead to it.
    let mut caused = BTreeMap::from([(operation.asked.event, 0)]);
    let mut latest = BTreeMap::new();
    for mark in marks {
        let before = latest.insert(mark.node, mark.event);
        let way = match mark.kind {
            EventCategory::Deliver => {
                let sent_by = sent_by.get(&mark.event);
                sent_by.and_then(|event| caused.get(event)).map(|messages| messages + 1)
            }
            // A node does nothing else during a forced write.
            EventCategory::Synced => before.and_then(|event| caused.get(&event)).copied(),
            _ => None,
        };
        if let Some(messages) = way {
            caused.insert(mark.event, messages);
        }
    }

    let sent = messages.iter().filter(|message| caused.contains_key(&message.sent_by));
    Some(Price {
        messages: sent.count() as u32,
        delays: caused.get(&answered.event).copied(),
        took_us: answered.time.since(operation.asked.time),
    })
}
