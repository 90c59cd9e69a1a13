//! A server, and what it does as a learner: rules 5 and 6.

use std::collections::BTreeMap;

use splitbrain_sim::protocol::{Effect, Effects, NodeId, StateRows};

use crate::multi_paxos::Ballot;
use crate::multi_paxos::{
    ClientMessage, ClientNote, Leader, Log, Machine, Message, MultiPaxos, NO_BALLOT, Note, Record,
    ReplicatedLog, ServerId, Slot, Timer, Value, Vote,
};
use crate::replicated_log::{LogServer, Stimulus};
use crate::view::phrases::Phrases;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    pub id: ServerId,
    /// The highest ballot that it has promised.
    pub promised: Ballot,
    /// Its last vote in each slot.
    pub votes: Log<Slot>,
    /// What is chosen in each slot, up to the first one of which it does not know.
    pub chosen: Log<Value>,
    /// What is chosen behind that.
    pub ahead: BTreeMap<u32, Value>,
    /// What the state machine has executed, in that order.
    pub executed: Log<Value>,
    pub machine: Machine,
    pub role: Role,
    /// The leader that it has heard since the last time-out; a leader hears itself.
    pub hears: Option<ServerId>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    Follower,
    /// It wants to lead with the ballot that it has promised. These are the promises of others and
    /// its own, with the votes that they report.
    Candidate(BTreeMap<ServerId, Vec<(u32, Vote)>>),
    Leader(Leader),
}

impl LogServer<MultiPaxos> for Server {
    fn start(
        paxos: &MultiPaxos,
        id: ServerId,
        disk: &Record,
        fx: &mut Effects<MultiPaxos>,
    ) -> Server {
        let (promised, votes) = match disk {
            Record::Server { promised, votes } => (*promised, votes.clone()),
            _ => (NO_BALLOT, Log::default()),
        };
        fx.set_timer(Timer::Suspect, paxos.timeout());
        Server {
            id,
            promised,
            votes,
            chosen: Log::default(),
            ahead: BTreeMap::new(),
            executed: Log::default(),
            machine: Machine::default(),
            role: Role::Follower,
            hears: None,
        }
    }

    /// Rule 1: messages wait until promises and votes are on disk.
    fn react(
        &mut self,
        paxos: &MultiPaxos,
        _: ServerId,
        stimulus: Stimulus<MultiPaxos>,
        fx: &mut Effects<MultiPaxos>,
    ) {
        let before = (self.promised, self.votes.clone());
        match stimulus {
            Stimulus::Message { from, message } => self.on_message(paxos, from, message, fx),
            Stimulus::Timer(Timer::Heartbeat) => self.on_heartbeat(paxos, fx),
            Stimulus::Timer(_) | Stimulus::Request(_) => self.on_time_out(paxos, fx),
        }
        let has_changed = before.0 != self.promised || before.1 != self.votes;
        let record = || Record::Server { promised: self.promised, votes: self.votes.clone() };
        let write = has_changed.then(|| Effect::Persist(record()));
        fx.write_before_sending(write);
    }

    fn rows(&self) -> StateRows {
        self.rows_in(Phrases::ENGLISH)
    }
}

impl Server {
    pub(super) fn send_to_others(
        &self,
        paxos: &MultiPaxos,
        message: &Message,
        fx: &mut Effects<MultiPaxos>,
    ) {
        let others = paxos.others(self.id);
        others.for_each(|other| fx.send(paxos.node_of(other), message.clone()));
    }

    fn on_message(
        &mut self,
        paxos: &MultiPaxos,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<MultiPaxos>,
    ) {
        if let Message::Client(message) = message {
            if let ClientMessage::Ask { operation, access } = message {
                self.on_ask(paxos, from, *operation, *access, fx);
            }
            return;
        }
        let sender = paxos.server_of(from);
        match message {
            Message::Prepare { ballot, first } => self.on_prepare(paxos, from, *ballot, *first, fx),
            Message::Promise { ballot, votes } => {
                self.on_promise(paxos, sender, *ballot, votes, fx);
            }
            Message::Accept { slot, vote, chosen } => {
                if self.hears_leader(paxos, from, vote.ballot, fx) {
                    self.vote(*slot, *vote);
                    fx.send(from, Message::Accepted { slot: *slot, ballot: vote.ballot });
                    self.learn_up_to(*chosen, vote.ballot, paxos, from, fx);
                }
            }
            Message::Accepted { slot, ballot } => {
                self.on_accepted(paxos, sender, *slot, *ballot, fx);
            }
            Message::Reject { promised } => self.on_reject(paxos, *promised, fx),
            Message::Alive { ballot, chosen } => {
                if self.hears_leader(paxos, from, *ballot, fx) {
                    self.learn_up_to(*chosen, *ballot, paxos, from, fx);
                }
            }
            Message::Fetch { after } => {
                let values = self.chosen.after(*after);
                if !values.is_empty() {
                    fx.send(from, Message::Learned { after: *after, values });
                }
            }
            // A late answer may hold values of a higher ballot. If a leader announced their slots
            // as chosen, followers would learn what they accepted in its own ballot.
            Message::Learned { .. } if matches!(self.role, Role::Leader(_)) => {}
            Message::Learned { after, values } => {
                for (slot, value) in (after + 1..).zip(values) {
                    self.learn(slot, *value, paxos, fx);
                }
            }
            Message::Client(_) => {}
        }
    }

    /// All slots up to this one are chosen. In those where the server has voted in the leader's
    /// ballot, it knows the value. Otherwise it asks for it.
    fn learn_up_to(
        &mut self,
        chosen: u32,
        ballot: Ballot,
        paxos: &MultiPaxos,
        leader: NodeId,
        fx: &mut Effects<MultiPaxos>,
    ) {
        let known = self.chosen.length();
        let votes = self.votes.up_to(chosen).after(known);
        let votes = votes.into_iter().map_while(|slot| slot.0.filter(|vote| vote.ballot == ballot));
        for (slot, vote) in (known + 1..).zip(votes) {
            self.learn(slot, vote.value, paxos, fx);
        }
        let after = self.chosen.length();
        if after < chosen {
            fx.note(Note::Lacks { slot: after + 1 });
            fx.send(leader, Message::Fetch { after });
        }
    }

    /// Rule 5: a chosen value is executed when those of all slots before have been.
    pub(super) fn learn(
        &mut self,
        slot: u32,
        value: Value,
        paxos: &MultiPaxos,
        fx: &mut Effects<MultiPaxos>,
    ) {
        if slot <= self.chosen.length() || self.ahead.contains_key(&slot) {
            return;
        }
        self.ahead.insert(slot, value);
        if !paxos.executes_in_order {
            self.execute(value, paxos, fx);
        }
        while let Some(value) = self.ahead.remove(&(self.chosen.length() + 1)) {
            self.chosen.push(value);
            fx.note(Note::Learns { slot: self.chosen.length() });
            if paxos.executes_in_order {
                self.execute(value, paxos, fx);
            }
        }
    }

    /// The leader answers the client.
    fn execute(&mut self, value: Value, paxos: &MultiPaxos, fx: &mut Effects<MultiPaxos>) {
        self.executed.push(value);
        let Some(command) = value.0 else { return };
        let (client, operation) = (command.client, command.operation);
        if paxos.has_sessions && self.machine.has_executed(client, operation) {
            fx.note(ClientNote::KnowsCommand.into());
        }
        let access = self.machine.execute(command, paxos.has_sessions);
        if let Role::Leader(_) = self.role {
            fx.send(client, ClientMessage::Answer { operation, access }.into());
        }
    }

    pub(super) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let (role, own) = match &self.role {
            Role::Follower => ("follower", self.hears.map(|it| ("leader", it.to_string()))),
            Role::Candidate(promises) => {
                let names = promises.keys().map(ServerId::to_string).collect::<Vec<_>>().join(" ");
                ("candidate", Some(("promises", names)))
            }
            Role::Leader(leader) => {
                let open =
                    leader.proposals.keys().map(u32::to_string).collect::<Vec<_>>().join(" ");
                ("leader", (!open.is_empty()).then_some(("open slots", open)))
            }
        };
        let mut rows = vec![("role", phrases.word(role))];
        rows.extend(own);
        rows.push(("chosen up to", self.chosen.length().to_string()));
        rows
    }
}
