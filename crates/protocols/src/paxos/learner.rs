//! The Paxos learner, which finds out that a value is chosen by counting the acceptors of each
//! ballot (Paxos Made Simple, §2.3). A proposer counts for its own ballot, and a learner node for
//! every ballot.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;

use crate::paxos::{Ballot, Message, Note, Paxos, Proposal};
use crate::view::phrases::Phrases;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Learner {
    /// The acceptors that accepted each ballot, sorted and without duplicates. The ballot alone
    /// identifies a proposal, because the learner assumes that a ballot has one value.
    accepted: LiteMap<Ballot, Vec<NodeId>>,
    pub learned: Option<RequestText>,
}

impl Learner {
    /// Counts an acceptor's `Accepted`, ignoring duplicates. Returns the chosen value if this
    /// acceptance completes a phase 2 quorum.
    pub fn count(
        &mut self,
        paxos: &Paxos,
        from: NodeId,
        proposal: Proposal,
    ) -> Option<RequestText> {
        let acceptors = self.accepted.entry(proposal.ballot).or_default();
        let place = acceptors.binary_search(&from).err()?;
        acceptors.insert(place, from);

        // Rule 6: a quorum in one ballot chooses the value. Acceptances of different ballots don't
        // add up, even for the same value.
        (acceptors.len() == paxos.phase2_size()).then_some(proposal.value)
    }

    /// Records the chosen value. Returns `false` if the learner already knew that value.
    pub(crate) fn learn(&mut self, value: RequestText, fx: &mut Effects<Paxos>) -> bool {
        if self.learned == Some(value) {
            return false;
        }
        self.learned = Some(value);
        fx.note(Note::Learns(value));
        true
    }

    /// The acceptors that have accepted the ballot so far.
    pub(crate) fn acceptors_of(&self, ballot: Ballot) -> impl Iterator<Item = NodeId> + '_ {
        self.accepted.get(&ballot).into_iter().flatten().copied()
    }

    /// Returns the ballot that the most acceptors have accepted, the highest one in a tie.
    pub(crate) fn best_ballot(&self) -> Option<Ballot> {
        self.accepted.iter().max_by_key(|(_, acceptors)| acceptors.len()).map(|(ballot, _)| *ballot)
    }

    /// Forgets the acceptances of all ballots except `ballot`.
    pub(crate) fn keep_only(&mut self, ballot: Ballot) {
        self.accepted.retain(|counted, _| *counted == ballot);
    }

    /// Learns the chosen value from a quorum of `Accepted` messages, or from a proposer's
    /// `Learned`.
    pub fn on_message(
        &mut self,
        paxos: &Paxos,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Paxos>,
    ) {
        match message {
            Message::Accepted(proposal) => {
                if let Some(value) = self.count(paxos, from, *proposal) {
                    self.learn(value, fx);
                }
            }
            Message::Learned(value) => {
                self.learn(*value, fx);
            }
            _ => {}
        }
    }

    pub(crate) fn rows_in(&self, paxos: &Paxos, phrases: Phrases) -> StateRows {
        let mut facts = Vec::new();
        if let Some((ballot, acceptors)) = self.accepted.last() {
            facts.push(("round", ballot.to_string()));
            facts.push(("accepted", tally(paxos, |node| acceptors.contains(&node), phrases)));
        }
        facts.push(("learned", self.learned.map_or(String::from("–"), |value| value.to_string())));
        facts
    }
}

/// Formats the acceptors for which `is_in` is true, as `A1 ▪ A2 ▫ A3 ▫`, or as a count when there
/// are too many to list.
pub(crate) fn tally(paxos: &Paxos, is_in: impl Fn(NodeId) -> bool, phrases: Phrases) -> String {
    use splitbrain_sim::protocol::Protocol;
    let ids: Vec<NodeId> = paxos.acceptor_ids().collect();
    if ids.len() > 5 {
        let count = ids.iter().filter(|node| is_in(**node)).count();
        return phrases.fill("{} of {}", &[&count, &ids.len()]);
    }
    let mark = |node: &NodeId| if is_in(*node) { "▪" } else { "▫" };
    let marks: Vec<String> =
        ids.iter().map(|node| format!("{} {}", paxos.name(*node), mark(node))).collect();
    marks.join(" ")
}
