//! The nodes of a run at one moment, as every picture reads them: what their protocol
//! [shows](crate::shown), with what playback adds to it.

pub mod memory;
mod words;

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::clients::ledger::Fate;
use crate::cluster::cluster_info::{ClusterInfo, ClusterNode, Hue};
pub(crate) use crate::cluster::description::words::chip;
use crate::cluster::picture::{NodeLook, Picture};
use crate::cluster::roles::NodeRole;
use crate::shown::{Item, Place, Shown, ShownItem, ShownMark, Slot, Slots, Tint};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Description {
    /// One for each node that exists.
    pub nodes: Vec<DescribedNode>,
    pub marks: Vec<ShownMark>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribedNode {
    /// The name that the scenario's writer has given it.
    pub name: Option<String>,
    pub slots: Rc<Slots>,
    pub status: Option<LocalizedText>,
    pub detail: Option<LocalizedText>,
    /// The fate of its latest request, if it is a client.
    pub fate: Option<Fate>,
    /// Its colour in every picture and note.
    pub hue: Hue,
    pub is_down: bool,
    pub items: Vec<DescribedItem>,
}

/// An item whose tints are all [`Tint::Fixed`].
#[derive(Clone, Debug, PartialEq)]
pub struct DescribedItem {
    pub place: Place,
    /// The heading of its column in a list; may be empty.
    pub heading: LocalizedText,
    pub item: Item,
    pub is_on_disk: bool,
    /// Whether a crash has taken it, or it is a count that was given up.
    pub is_gone: bool,
    /// Whether the last event changed it.
    pub is_changed: bool,
    /// Set for a lease that has been granted.
    pub drain: Option<Drain>,
}

/// How a lease runs out in simulated time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Drain {
    pub ends: Time,
    /// The time that a whole lease lasts, by the node's clock.
    pub length_us: u64,
    /// The rate of that clock.
    pub rate_permille: u32,
}

impl Drain {
    /// What remains by the node's clock.
    pub fn left_us(&self, now: Time) -> u64 {
        self.ends.max(now).since(now).saturating_mul(self.rate_permille.into()) / 1_000
    }
}

impl Description {
    /// The description of a run that is not simulated here, and so has no items.
    pub(crate) fn of_picture(
        cluster: &ClusterInfo,
        picture: &Picture,
        roles: &[NodeRole],
    ) -> Description {
        let describe = |(node, (look, role)): (&ClusterNode, (&NodeLook, &NodeRole))| {
            let slots = Slots { is_left: Some(stands_left(cluster, node.id)), ..Slots::default() };
            let hue = node_tint(&look.shown, Some(*role)).hue();
            DescribedNode::new(Rc::new(slots), Shown::clone(&look.shown), hue)
        };
        let nodes = cluster.nodes.iter().zip(picture.nodes.iter().zip(roles));
        Description { nodes: nodes.map(describe).collect(), marks: Vec::new() }
    }
}

/// Whether a node is in the left column unless its slots say: if it takes requests, or, where all
/// do, if it has the first of several roles.
pub(crate) fn stands_left(cluster: &ClusterInfo, node: NodeId) -> bool {
    let takes_requests = |node: &ClusterNode| cluster.askable.contains(&node.id) || node.is_client;
    let (nodes, node) = (cluster.originals(), &cluster.nodes[node.index()]);
    if nodes.iter().all(takes_requests) {
        node.role == nodes[0].role && nodes.iter().any(|other| other.role != node.role)
    } else {
        takes_requests(node)
    }
}

impl DescribedNode {
    /// A node whose items are in its memory, and whose tints are not resolved yet.
    pub(crate) fn new(slots: Rc<Slots>, shown: Shown, hue: Hue) -> DescribedNode {
        let mut items = Vec::new();
        for item in shown.items {
            if slots.slot(item.place).is_some() {
                items.push(DescribedItem::new(item));
            }
        }
        DescribedNode {
            name: None,
            slots,
            status: shown.status,
            detail: shown.detail,
            fate: None,
            hue,
            is_down: false,
            items,
        }
    }

    pub fn item(&self, place: Place) -> Option<&DescribedItem> {
        self.items.iter().find(|item| item.place == place)
    }

    /// The items of a slot, in the protocol's order.
    pub fn items_in<'a>(&'a self, slot: &'a Slot) -> impl Iterator<Item = &'a DescribedItem> {
        self.items.iter().filter(|item| item.place.rank == slot.rank)
    }

    /// Adds a slot before the others, and moves the node to the right column.
    pub(crate) fn prepend_slot(&mut self, slot: Slot) {
        let slots = Rc::make_mut(&mut self.slots);
        slots.is_left = Some(false);
        slots.slots.insert(0, slot);
    }
}

impl DescribedItem {
    pub fn new(ShownItem { place, heading, item }: ShownItem) -> DescribedItem {
        DescribedItem::at(place, heading, item)
    }

    pub fn at(place: Place, heading: LocalizedText, item: Item) -> DescribedItem {
        let (is_on_disk, is_gone, is_changed) = (false, false, false);
        DescribedItem { place, heading, item, is_on_disk, is_gone, is_changed, drain: None }
    }

    /// Replaces each tint by the hue that it has in the run.
    pub(crate) fn fix_tints(&mut self, hue: &dyn Fn(&Tint) -> Hue) {
        let fix = |tint: &mut Tint| *tint = Tint::Fixed(hue(tint));
        match &mut self.item {
            Item::Cell(cell) => {
                fix(&mut cell.tint);
                cell.lock.iter_mut().for_each(fix);
            }
            Item::Count(count) => {
                fix(&mut count.tint);
                count.counted.iter_mut().for_each(|(_, report)| fix(&mut report.tint));
            }
            Item::Lease(lease) => fix(&mut lease.tint),
            Item::Pointer(_) => {}
        }
    }
}

/// What gives a node its colour: its own choice, or else its term, or else its first tinted cell,
/// which in a list is the newest.
pub(crate) fn node_tint(shown: &Shown, role: Option<NodeRole>) -> Tint {
    if let Some(tint) = &shown.tint {
        return tint.clone();
    }
    if let Some(term) = role.and_then(|role| role.term) {
        return Tint::Term(term.number);
    }
    let mut found: Option<(u8, &Tint)> = None;
    for ShownItem { place, item, .. } in &shown.items {
        if let Item::Cell(cell) = item
            && cell.tint != Tint::None
            && found.is_none_or(|(rank, _)| rank == place.rank)
        {
            found = Some((place.rank, &cell.tint));
        }
    }
    found.map_or(Tint::None, |(_, tint)| tint.clone())
}
