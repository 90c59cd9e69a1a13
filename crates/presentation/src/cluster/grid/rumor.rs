//! How news about a node spreads: who believes what, how many know over time, and from whom a node
//! has heard.

use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::cluster::membership::{Belief, BeliefChange, Health};
use crate::player::{EventCategory, Player};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Direction {
    /// What each node believes about the one in focus.
    #[default]
    About,
    /// What the node in focus believes about each of the others.
    By,
}

/// Selects the beliefs that the grid shows: those about one node, or those held by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Focus {
    pub node: NodeId,
    pub direction: Direction,
}

impl Focus {
    /// The observer and the subject of the belief that the cell of `other` shows.
    pub fn pair(self, other: NodeId) -> (NodeId, NodeId) {
        match self.direction {
            Direction::About => (other, self.node),
            Direction::By => (self.node, other),
        }
    }

    /// The node whose cell shows this change; `None` if the change is outside the focus.
    fn cell_of(self, change: &BeliefChange) -> Option<NodeId> {
        let (own, other) = match self.direction {
            Direction::About => (change.subject, change.observer),
            Direction::By => (change.observer, change.subject),
        };
        (own == self.node && other != own).then_some(other)
    }
}

/// The node to watch while none is selected: the first that crashes, or else the one about which
/// beliefs change most often.
pub fn default_focus(player: &dyn Player) -> NodeId {
    let crashed = player.fault_outcomes().into_iter().find_map(|outcome| match outcome.fault {
        Fault::Crash { node } | Fault::TearWrite { node } => outcome.event.and(Some(node)),
        _ => None,
    });
    crashed.unwrap_or_else(|| {
        let mut counts = vec![0_u32; player.cluster().nodes.len()];
        for change in player.belief_changes().unwrap_or_default() {
            counts[change.subject.index()] += 1;
        }
        let most = counts.iter().enumerate().rev().max_by_key(|(_, count)| **count);
        NodeId(most.map_or(0, |(index, _)| index as u16))
    })
}

/// The changes of the beliefs that a [`Focus`] selects, over the simulated part of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spread {
    pub focus: Focus,
    pub nodes: usize,
    /// In order of their events.
    pub steps: Vec<Step>,
}

/// A change of one cell's belief, with the numbers of suspect and dead cells after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub event: u32,
    pub time: Time,
    pub cell: NodeId,
    pub belief: Belief,
    pub suspect: u32,
    pub dead: u32,
}

impl Spread {
    /// Collects the belief changes in `focus`; `None` for protocols whose nodes have no beliefs.
    pub fn new(player: &dyn Player, focus: Focus) -> Option<Spread> {
        let mut counts = [0_u32; 3];
        let nodes = player.cluster().originals().len();
        counts[Health::Alive as usize] = nodes as u32;
        let steps = player.belief_changes()?.iter().filter_map(|change| {
            let cell = focus.cell_of(change)?;
            let event = change.event;
            counts[change.before.health as usize] -= 1;
            counts[change.after.health as usize] += 1;
            let [_, suspect, dead] = counts;
            let time = player.outline(event)?.time;
            Some(Step { event, time, cell, belief: change.after, suspect, dead })
        });
        Some(Spread { focus, nodes, steps: steps.collect() })
    }

    /// The steps of the first `applied` events.
    pub fn until(&self, applied: u32) -> &[Step] {
        &self.steps[..self.steps.partition_point(|step| step.event < applied)]
    }

    /// The belief in each node's cell after `applied` events.
    pub fn beliefs(&self, applied: u32) -> Vec<Belief> {
        let mut beliefs = vec![Belief::default(); self.nodes];
        self.until(applied).iter().for_each(|step| beliefs[step.cell.index()] = step.belief);
        beliefs
    }
}

/// The gossip path by which a belief reached a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hearing {
    pub subject: NodeId,
    pub belief: Belief,
    pub time: Time,
    /// The nodes that relayed the belief, from the one that originated it to the observer.
    pub path: Vec<NodeId>,
}

impl Hearing {
    /// Traces the observer's latest belief change about `subject`, or about any other node, within
    /// the first `applied` events. Returns `None` if there is none, or if a crash erased it.
    pub fn latest(
        player: &dyn Player,
        observer: NodeId,
        subject: Option<NodeId>,
        applied: u32,
    ) -> Option<Hearing> {
        let changes = player.belief_changes()?;
        let until = changes.partition_point(|change| change.event < applied);
        let mut earlier = changes[..until].iter().rev();

        let is_wanted = |about: NodeId| subject.map_or(about != observer, |wanted| wanted == about);
        let last =
            earlier.find(|change| change.observer == observer && is_wanted(change.subject))?;
        let event =
            player.outline(last.event).filter(|event| event.kind != EventCategory::Crash)?;
        let subject = last.subject;
        let belief = last.after;

        let mut path = vec![observer];
        let mut change = last;
        // A sender has passed the belief on if it held the same one when it sent the message.
        while let Some((sender, sent_by)) = sender_of(player, change.event) {
            let held = earlier.find(|earlier_change| {
                earlier_change.observer == sender
                    && earlier_change.subject == subject
                    && earlier_change.event <= sent_by
            });
            if held.map_or(Belief::default(), |held| held.after) != belief {
                break;
            }
            path.push(sender);
            let Some(held) = held else { break };
            change = held;
        }

        path.reverse();
        Some(Hearing { subject, belief, time: event.time, path })
    }
}

/// If an event is a delivery: the sender, and the event in which it sent the message.
fn sender_of(player: &dyn Player, event: u32) -> Option<(NodeId, u32)> {
    player.outline(event).filter(|event| event.kind == EventCategory::Deliver)?;
    let message = player.message(player.event_messages(event).0?)?;
    Some((message.name.from, message.sent_by))
}
