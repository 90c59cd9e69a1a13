//! The observer: computes what is chosen from the acceptors' states, not from what anybody
//! believes, and judges the properties.
//!
//! - Agreement: at most one value is chosen.
//! - Validity: a chosen value was asked for by a client.
//! - Stability: once chosen, a value stays chosen: nothing else is, and a phase-2 quorum still
//!   holds it.
//! - Integrity: a node learns only what is chosen, and never two values.
//! - Progress, the liveness goal: a value is chosen.
//!
//! Once a node has a twin, agreement and validity are about the values that honest nodes learn.

use std::fmt;
use std::sync::Arc;

use litemap::LiteMap;
use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::evidence::Reported;
use crate::incremental::{Incremental, NodeSet, Uncompared};
use crate::paxos::duel::Duel;
use crate::paxos::{Acceptor, Paxos, Proposal, Proposer, Role, State, Store};

pub const AGREEMENT: Property = Property::safety("Agreement");
pub const VALIDITY: Property = Property::safety("Validity");
pub const STABILITY: Property = Property::safety("Stability");
pub const INTEGRITY: Property = Property::safety("Integrity");
pub const PROGRESS: Property = Property::liveness("Progress");

/// The acceptors that have voted for each proposal. Sorted, so that the order of the votes makes no
/// difference to the explorer.
type Votes = LiteMap<Proposal, Vec<NodeId>>;

const ROUNDS_PER_BLOCK: u32 = 64;

/// The observer's memory of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observer {
    /// The acceptors that have ever accepted each proposal, in blocks of rounds. Copies of the
    /// observer share the blocks, because the recording of a long run keeps many copies.
    votes: LiteMap<u32, Arc<Votes>>,
    /// Each acceptor's latest vote, by which most steps are recognised as nothing new.
    latest: LiteMap<NodeId, Proposal>,
    /// The chosen values in the order in which they were first chosen.
    pub chosen: Vec<RequestText>,
    pub learned: LiteMap<NodeId, RequestText>,
    /// The values that a quorum no longer holds; each is reported once.
    forgotten: Vec<RequestText>,
    summary: Incremental<Summary>,
    pub(crate) evidence: Reported,
    duel: Uncompared<Duel>,
}

/// What the observer would otherwise have to scan all acceptors for after each event.
#[derive(Clone, Default)]
struct Summary {
    /// Until a value is chosen: the proposers that can reach a majority.
    connected: NodeSet,
    /// From then on: the acceptors that hold the first chosen value.
    holders: NodeSet,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    Chosen(Proposal),
    TwoChosen {
        first: RequestText,
        second: RequestText,
    },
    NoLongerAlone {
        first: RequestText,
        second: RequestText,
    },
    NeverAsked(RequestText),
    Forgotten {
        value: RequestText,
        holders: u16,
        needed: u16,
    },
    Learned {
        who: Who,
        value: RequestText,
    },
    LearnedUnchosen {
        who: Who,
        value: RequestText,
    },
    LearnedTwo {
        who: Who,
        first: RequestText,
        second: RequestText,
    },
    /// An explanation: two proposers keep preempting each other.
    Duel(Who, Who),
}

/// A node's name as users see it, such as `P1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Who {
    letter: char,
    number: u16,
}

impl Who {
    pub fn of(paxos: &Paxos, node: NodeId) -> Who {
        let first_acceptor = paxos.proposers;
        let first_learner = first_acceptor + paxos.acceptors;
        let (letter, first) = match paxos.role(node) {
            Role::Proposer => ('P', 0),
            Role::Acceptor => ('A', first_acceptor),
            Role::Learner => ('L', first_learner),
        };
        Who { letter, number: node.0 - first + 1 }
    }
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.letter, self.number)
    }
}

impl Observer {
    pub fn look(
        &mut self,
        paxos: &Paxos,
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.evidence.0.begin(world);
        self.count_votes(paxos, world, found);
        self.summarize(paxos, world);
        self.check_holders(paxos, world, found);
        self.check_learners(paxos, world, found);
        if self.chosen.is_empty() {
            found.extend(self.duel.0.follow(paxos, world));
        }
    }

    fn summarize(&mut self, paxos: &Paxos, world: &dyn WorldView<Paxos>) {
        let Some((summary, changes)) = self.summary.update(world) else { return };
        if let Some(value) = self.chosen.first() {
            for node in changes.nodes.map(NodeId) {
                let is_acceptor = paxos.role(node) == Role::Acceptor;
                summary.holders.set(node, is_acceptor && holds(world, node, *value));
            }
        } else if changes.connectivity {
            for proposer in paxos.proposer_ids() {
                summary.connected.set(proposer, reaches_majority(paxos, world, proposer));
            }
        }
    }

    fn count_votes(
        &mut self,
        paxos: &Paxos,
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        let changed = world.changed().map(|id| (NodeId(id), NodeId(id)));
        // A twin votes in the name of its original.
        let copies = changed.chain(world.twins().iter().map(|twin| (twin.id, twin.original)));
        for (copy, node) in copies.filter(|(_, node)| paxos.role(*node) == Role::Acceptor) {
            let Some(proposal) = accepted(paxos, world, copy) else { continue };
            if self.latest.get(&copy) == Some(&proposal) {
                continue;
            }
            self.latest.insert(copy, proposal);

            let block = self.votes.entry(proposal.ballot.round / ROUNDS_PER_BLOCK).or_default();
            let voters = Arc::make_mut(block).entry(proposal).or_default();
            let Err(place) = voters.binary_search(&node) else { continue };
            voters.insert(place, node);
            if voters.len() == paxos.phase2_size() {
                self.choose(proposal, world, found);
            }
        }
    }

    fn choose(
        &mut self,
        proposal: Proposal,
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        let second = proposal.value;
        if self.chosen.contains(&second) {
            return;
        }

        let first = self.chosen.first().copied();
        self.chosen.push(second);
        self.summary = Incremental::default();

        const CHOSEN: &[Property] = &[AGREEMENT, VALIDITY, STABILITY, INTEGRITY, PROGRESS];
        found.push(Observation::evidence(Finding::Chosen(proposal), CHOSEN));
        self.evidence.0.report(&AGREEMENT);
        self.evidence.0.report(&VALIDITY);
        self.evidence.0.report(&STABILITY);

        // With twins, Agreement and Validity are judged by what honest nodes learn.
        if !world.twins().is_empty() {
            return;
        }
        if let Some(first) = first {
            found.push(Observation::violation(Finding::TwoChosen { first, second }, AGREEMENT));
            found.push(Observation::violation(Finding::NoLongerAlone { first, second }, STABILITY));
        }
        check_validity(second, world, found);
    }

    fn check_holders(
        &mut self,
        paxos: &Paxos,
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        let Some(value) = self.chosen.first().copied() else { return };
        if self.forgotten.contains(&value) || world.changed().is_empty() {
            return;
        }

        let holders = match self.summary.get() {
            Some(summary) => summary.holders.len(),
            None => paxos.acceptor_ids().filter(|node| holds(world, *node, value)).count(),
        };

        let needed = paxos.phase2_size();
        if holders < needed {
            self.forgotten.push(value);
            let (holders, needed) = (holders as u16, needed as u16);
            found.push(Observation::violation(
                Finding::Forgotten { value, holders, needed },
                STABILITY,
            ));
        }
    }

    fn check_learners(
        &mut self,
        paxos: &Paxos,
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        for node in world.changed().map(NodeId) {
            let value = match world.node(node).state {
                Some(State::Proposer(Proposer { learner, .. })) => learner.learned,
                Some(State::Learner(learner)) => learner.learned,
                Some(State::Acceptor(_)) | None => None,
            };
            let Some(value) = value else { continue };
            if world.is_byzantine(node) {
                continue;
            }

            let before = self.learned.insert(node, value);
            if before == Some(value) {
                continue;
            }

            let who = Who::of(paxos, node);
            let finding = Finding::Learned { who, value };
            if !world.twins().is_empty() {
                found.push(Observation::evidence(finding, &[AGREEMENT, VALIDITY]));
                self.check_honest_learners((before, value), world, found);
                continue;
            }

            found.push(Observation::evidence(finding, &[INTEGRITY]));
            self.evidence.0.report(&INTEGRITY);
            if let Some(first) = before {
                let two = Finding::LearnedTwo { who, first, second: value };
                found.push(Observation::violation(two, INTEGRITY));
            }
            if !self.chosen.contains(&value) {
                found.push(Observation::violation(
                    Finding::LearnedUnchosen { who, value },
                    INTEGRITY,
                ));
            }
        }
    }

    /// Compares a newly learned value with the node's previous one and those of other honest nodes.
    fn check_honest_learners(
        &self,
        (before, second): (Option<RequestText>, RequestText),
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        let honest = self.learned.iter().filter(|(node, _)| !world.is_byzantine(**node));
        let mut values = honest.map(|(_, value)| *value).chain(before);
        if let Some(first) = values.find(|value| *value != second) {
            found.push(Observation::violation(Finding::TwoChosen { first, second }, AGREEMENT));
        }
        check_validity(second, world, found);
    }
}

fn check_validity(
    value: RequestText,
    world: &dyn WorldView<Paxos>,
    found: &mut Vec<Observation<Finding>>,
) {
    let mut was_asked = false;
    world.for_each_asked(&mut |_, asked| was_asked |= *asked == value);
    if !was_asked {
        found.push(Observation::violation(Finding::NeverAsked(value), VALIDITY));
    }
}

/// The proposal that an acceptor has accepted: the one on disk under forced writes, else the one in
/// memory.
fn accepted(paxos: &Paxos, world: &dyn WorldView<Paxos>, node: NodeId) -> Option<Proposal> {
    match paxos.store {
        Store::Forced => world.node(node).synced.accepted,
        Store::Lazy | Store::None => in_memory(world, node),
    }
}

fn in_memory(world: &dyn WorldView<Paxos>, node: NodeId) -> Option<Proposal> {
    match world.node(node).state {
        Some(State::Acceptor(Acceptor { accepted, .. })) => *accepted,
        _ => None,
    }
}

/// Whether an acceptor would report this value now or after a restart. It reports the proposal in
/// memory, or the one on disk while the node is down or writing.
fn holds(world: &dyn WorldView<Paxos>, node: NodeId, value: RequestText) -> bool {
    let at = world.node(node);
    let is_done = at.state.is_some() && !at.writing;
    let held = if is_done { in_memory(world, node) } else { at.synced.accepted };
    held.is_some_and(|held| held.value == value)
}

/// The liveness goal is possible when a proposer with a request and a majority of acceptors are up
/// and can reach each other, whatever quorums are set.
pub fn goal(paxos: &Paxos, seen: &Observer, world: &dyn WorldView<Paxos>) -> Goal {
    if !seen.chosen.is_empty() {
        return Goal::Reached;
    }
    if !world.has_asked() {
        return Goal::Idle;
    }

    let is_connected = |proposer| match seen.summary.get() {
        Some(summary) => summary.connected.contains(proposer),
        None => reaches_majority(paxos, world, proposer),
    };
    if proposers_with_wishes(paxos, world).any(is_connected) {
        Goal::Possible
    } else {
        Goal::Impossible
    }
}

fn reaches_majority(paxos: &Paxos, world: &dyn WorldView<Paxos>, proposer: NodeId) -> bool {
    reachable(paxos, world, proposer).nth(paxos.majority() - 1).is_some()
}

fn proposers_with_wishes<'a>(
    paxos: &Paxos,
    world: &'a dyn WorldView<Paxos>,
) -> impl Iterator<Item = NodeId> + 'a {
    paxos.proposer_ids().filter(|id| {
        let node = world.node(*id);
        let wants = matches!(node.state, Some(State::Proposer(p)) if !p.wishes.is_empty());
        wants && !node.paused
    })
}

/// The running acceptors that the proposer can exchange messages with.
fn reachable(
    paxos: &Paxos,
    world: &dyn WorldView<Paxos>,
    proposer: NodeId,
) -> impl Iterator<Item = NodeId> {
    let has_cuts = world.any_cut(&|_| true);
    let answers = move |id: &NodeId| {
        let node = world.node(*id);
        let cut = || world.is_cut((proposer, *id)) || world.is_cut((*id, proposer));
        node.state.is_some() && !node.paused && !(has_cuts && cut())
    };
    paxos.acceptor_ids().filter(answers)
}

/// The largest number of acceptors that a proposer with a request can reach.
pub fn best_reach(paxos: &Paxos, world: &dyn WorldView<Paxos>) -> Option<usize> {
    proposers_with_wishes(paxos, world)
        .map(|proposer| reachable(paxos, world, proposer).count())
        .max()
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Chosen(Proposal { ballot, value }) => {
                write!(f, "“{value}” is chosen, in ballot {ballot}")
            }
            Finding::TwoChosen { first, second } => {
                write!(f, "“{first}” and “{second}” are both chosen")
            }
            Finding::NoLongerAlone { first, second } => {
                write!(f, "the chosen value changed from “{first}” to “{second}”")
            }
            Finding::NeverAsked(value) => {
                write!(f, "“{value}” is chosen, but no client requested it")
            }
            Finding::Forgotten { value, holders, needed } => write!(
                f,
                "“{value}” was chosen, but is now on only {holders} of the {needed} acceptors required"
            ),
            Finding::Learned { who, value } => write!(f, "{who} learns “{value}”"),
            Finding::LearnedUnchosen { who, value } => {
                write!(f, "{who} learns “{value}”, which is not chosen")
            }
            Finding::LearnedTwo { who, first, second } => {
                write!(f, "{who} learned “{first}”, then “{second}”")
            }
            Finding::Duel(one, other) => {
                write!(f, "{one} and {other} keep preempting each other’s ballots")
            }
        }
    }
}
