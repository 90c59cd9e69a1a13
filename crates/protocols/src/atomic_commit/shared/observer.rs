//! The observer: judges what the nodes have done by their states and logs, not by what anybody
//! says. Transactions that only read are left out: both outcomes are the same.
//!
//! - Atomicity: no transaction commits at one node, and at another one aborts or is unknown in the
//!   end.
//! - Validity: a transaction commits only if all its participants voted yes (or read-only).
//! - No undo: no node reverses what it has decided or carried out.
//! - Durability: a decision outlives crashes: who is in doubt is not told the opposite, and no
//!   participant loses what it was prepared to do.
//! - Conservation: with nothing in doubt, the accounts add up to what they began with.
//! - Isolation, against dirty reads and dirty writes: no transaction gets at what another, still
//!   undecided, has changed.
//! - Progress, the liveness goal: every transaction that was begun has ended everywhere.
//!
//! Atomicity and no undo ignore Byzantine nodes. The other properties are not checked with them.

use std::borrow::Cow;
use std::fmt;
use std::ops::Deref;

use litemap::LiteMap;
use splitbrain_sim::protocol::{NodeId, Observation, Property};
use splitbrain_sim::world_view::WorldView;

use crate::atomic_commit::shared::bank::{Bank, OPENING_BALANCE, Part, Phase};
use crate::atomic_commit::shared::deadlock::Wait;
use crate::atomic_commit::shared::log::{Kind, Log};
use crate::atomic_commit::shared::sentence::Terms;
use crate::atomic_commit::shared::summary::{BankSummary, Summary, insert};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{CommitProtocol, Outcome, Who, deadlock};
use crate::evidence::Reported;
use crate::incremental::{Incremental, Uncompared};

pub const ATOMICITY: Property = Property::safety("Atomicity");
pub const VALIDITY: Property = Property::safety("Validity");
pub const NO_UNDO: Property = Property::safety("No undo");
pub const DURABILITY: Property = Property::safety("Durability");
pub const CONSERVATION: Property = Property::safety("Conservation");
pub const ISOLATION: Property = Property::safety("Isolation");
pub const PROGRESS: Property = Property::liveness("Progress");

/// The observer's memory of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observer {
    fates: LiteMap<Id, TransactionRecord>,
    /// A wrong total was reported; it is reported once.
    does_not_add_up: bool,
    /// The dirty accesses reported so far, as pairs of reader and writer.
    dirty: LiteMap<(Id, Id), ()>,
    summary: Incremental<Summary>,
    pub(crate) evidence: Reported,
    /// The cycle of waits that has been explained last.
    deadlock: Uncompared<Vec<Wait>>,
}

/// The history of one transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct TransactionRecord {
    voted: Members,
    /// Participants that were prepared, so that their work must not be lost.
    prepared: Members,
    committed: Members,
    aborted: Members,
    /// Leaders that have decided: the first, whom findings name, and the others sorted.
    decided_commit: Vec<NodeId>,
    decided_abort: Vec<NodeId>,
    split: bool,
    unvoted: bool,
    lost: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    /// A leader decides, or a participant carries it out.
    Ends {
        who: Who,
        id: Id,
        outcome: Outcome,
    },
    Split {
        id: Id,
        committed: Who,
        aborted: Who,
    },
    /// Carried out by one participant, while another one has no record of it.
    HalfDone {
        id: Id,
        committed: Who,
        missing: Who,
    },
    NotAllVotedYes {
        id: Id,
        missing: Members,
    },
    Undone {
        who: Who,
        id: Id,
    },
    DecisionLost {
        who: Who,
        id: Id,
        decided: Outcome,
        doubts: Who,
    },
    WorkLost {
        who: Who,
        id: Id,
    },
    AddsUpTo {
        total: i64,
        expected: i64,
    },
    Dirty {
        who: Who,
        id: Id,
        writer: Id,
    },
    /// An explanation: a cycle of transactions that wait for each other's locks.
    Deadlock(Vec<Wait>),
}

type Found = Vec<Observation<Finding>>;

/// A participant's bank: the one in memory, or the one that its disk gives.
pub enum View<'a> {
    Memory(&'a Bank),
    Disk(Bank),
}

impl Deref for View<'_> {
    type Target = Bank;

    fn deref(&self) -> &Bank {
        match self {
            View::Memory(bank) => bank,
            View::Disk(bank) => bank,
        }
    }
}

/// A participant's bank in memory, or on disk while it is down.
pub fn present<'a, P: CommitProtocol>(
    config: &P,
    world: &'a dyn WorldView<P>,
    node: NodeId,
) -> View<'a> {
    let (at, roles) = (world.node(node), config.roles());
    match at.state.and_then(P::bank) {
        Some(bank) => View::Memory(bank),
        _ => View::Disk(Bank::replay(roles.accounts, roles.index(node), at.synced)),
    }
}

/// The part of a leader's log that other nodes may have been told of.
fn told<P: CommitProtocol>(world: &dyn WorldView<P>, node: NodeId) -> &Log {
    let at = world.node(node);
    match at.state.and_then(P::log) {
        Some(log) if !at.writing => log,
        _ => at.synced,
    }
}

impl TransactionRecord {
    /// An honest node that committed and another that aborted, participants before leaders.
    fn split_between<P: CommitProtocol>(
        &self,
        config: &P,
        world: &dyn WorldView<P>,
    ) -> Option<(Who, Who)> {
        if self.committed.is_empty() && self.decided_commit.is_empty()
            || self.aborted.is_empty() && self.decided_abort.is_empty()
        {
            return None;
        }
        let names = |members: Members, leaders: &[NodeId]| -> Vec<Who> {
            let participants = members.iter().map(|at| config.roles().participant(at));
            let nodes = participants.chain(leaders.iter().copied());
            nodes.filter(|node| !world.is_byzantine(*node)).map(|node| config.who(node)).collect()
        };
        let committed = names(self.committed, &self.decided_commit);
        let aborted = names(self.aborted, &self.decided_abort);
        let pairs = committed.iter().flat_map(|c| aborted.iter().map(move |a| (*c, *a)));
        pairs.into_iter().find(|(committed, aborted)| committed != aborted)
    }
}

impl Observer {
    pub fn look<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        found: &mut Found,
    ) {
        self.evidence.0.begin(world);
        let (roles, all) = (config.roles(), 0..world.node_count());

        let kept = self.summary.0.take();
        let kept = if world.changed() == all || world.connectivity_changed() { None } else { kept };
        let changed = if kept.is_some() { world.changed() } else { all.clone() };
        let mut summary = kept.unwrap_or_else(|| Box::new(self.new_summary(config)));

        let stepped = roles.index(NodeId(changed.start))..roles.index(NodeId(changed.end));
        let stepped = stepped.start..stepped.end.min(roles.participants);
        for at in stepped.clone() {
            let bank = &mut summary.banks[usize::from(at)];
            bank.update(config, world);
            self.look_at_memory(config, world, at, bank, found);
        }
        for node in config.leaders().filter(|node| changed.contains(&node.0)) {
            self.look_at_leader(config, world, node, &mut summary.judged[node.index()], found);
        }
        for at in stepped.clone() {
            self.look_at_participant(config, world, at, &summary.banks[usize::from(at)], found);
        }

        self.look_across_participants(config, world, &summary.banks, found);
        if self.evidence.0.lacks(DURABILITY)
            && !self.evidence.0.lacks(NO_UNDO)
            && (world.connectivity_changed() || !found.is_empty())
            && all.clone().any(|id| world.node(NodeId(id)).state.is_none())
        {
            self.evidence.0.report(&DURABILITY);
        }
        // The explorer does not say what has changed, so a summary would be of no use to it.
        if world.changed() == all {
            return;
        }

        for at in stepped {
            let was_prepared = |id| self.fates.get(&id).is_some_and(|it| it.prepared.contains(at));
            let bank = &mut summary.banks[usize::from(at)];
            bank.settle(world, was_prepared);
            bank.waits = deadlock::waits(at, &bank.open);
        }
        found.extend(self.look_for_deadlock(&summary));

        if changed == all {
            let down = |node| Some(world.node(node)).filter(|at| at.state.is_none());
            let kinds = |node| down(node).map_or_default(|at| at.synced.latest_kinds());
            summary.latest_kinds = roles.coordinator_ids().map(kinds).collect();
        }
        self.summary.0 = Some(summary);
    }

    /// Explains a deadlock when it arises.
    fn look_for_deadlock(&mut self, summary: &Summary) -> Option<Observation<Finding>> {
        let mut waits = Vec::from_iter(summary.banks.iter().flat_map(|bank| &bank.waits).copied());

        // The locks of an aborted transaction are about to be released.
        let is_aborted =
            |fate: &TransactionRecord| !fate.decided_abort.is_empty() || !fate.aborted.is_empty();
        waits.retain(|wait| !self.fates.get(&wait.holder).is_some_and(is_aborted));

        let cycle = deadlock::cycle(waits).filter(|cycle| *cycle != self.deadlock.0)?;
        self.deadlock.0 = cycle.clone();
        Some(Observation::explanation(Finding::Deadlock(cycle)))
    }

    /// Judges durability and conservation.
    fn look_across_participants<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        banks: &[BankSummary],
        found: &mut Found,
    ) {
        let views: Vec<&Bank> = banks.iter().map(|bank| bank.view(world)).collect();
        let mut unsettled = Vec::new();
        for id in banks.iter().flat_map(|bank| &bank.unsettled) {
            insert(&mut unsettled, *id);
        }
        self.look_for_losses(config, world, &views, &unsettled, found);
        let mut parts = banks.iter().zip(&views).flat_map(|(bank, view)| bank.parts(view));
        if !parts.any(|part| part.phase.is_open()) {
            self.add_up(config, world, &views, found);
            if !self.evidence.0.lacks(NO_UNDO) {
                self.evidence.0.report(&CONSERVATION);
            }
        }
    }

    /// A summary in which all that was ever prepared is unsettled: a crash may have lost it.
    fn new_summary<P: CommitProtocol>(&self, config: &P) -> Summary {
        let mut summary = Summary::new(config);
        for (id, fate) in self.fates.iter() {
            fate.prepared.iter().for_each(|at| summary.banks[usize::from(at)].unsettle(*id));
        }
        summary
    }

    /// The transactions that have yet to end at a participant, by its [`present`] bank.
    pub(crate) fn open_parts<P: CommitProtocol>(
        &self,
        config: &P,
        world: &dyn WorldView<P>,
        node: NodeId,
    ) -> Cow<'_, [Part]> {
        if let Some(summary) = self.summary.get() {
            return Cow::from(&summary.banks[usize::from(config.roles().index(node))].open);
        }
        let bank = present(config, world, node);
        bank.parts.open().cloned().collect()
    }

    /// The kinds of the transactions' latest records on the disk of a coordinator that is down.
    pub(crate) fn latest_kinds<P: CommitProtocol>(
        &self,
        world: &dyn WorldView<P>,
        node: NodeId,
    ) -> Cow<'_, [Kind]> {
        match self.summary.get() {
            Some(summary) => Cow::from(&summary.latest_kinds[node.index()]),
            None => Cow::from(world.node(node).synced.latest_kinds()),
        }
    }

    fn fate(&mut self, transaction: &Transaction) -> &mut TransactionRecord {
        self.fates.entry(transaction.id).or_default()
    }

    /// Records votes that need no disk, and judges isolation.
    fn look_at_memory<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        at: u16,
        summary: &BankSummary,
        found: &mut Found,
    ) {
        let node = config.roles().participant(at);
        let Some(bank) = world.node(node).state.and_then(P::bank) else { return };
        let holders: Vec<&Part> = summary.parts(bank).filter(|it| it.phase.is_in_doubt()).collect();
        for part in summary.parts(bank) {
            self.look_for_conflict(at, part, &holders);
            let fresh = match part.phase {
                Phase::ReadOnly => {
                    let fate = self.fate(&part.transaction);
                    let fresh = !fate.voted.contains(at);
                    fate.voted.insert(at);
                    fresh
                }
                Phase::Prepared | Phase::Precommitted => {
                    if !config.terms().forces_prepare {
                        self.fate(&part.transaction).voted.insert(at);
                    }
                    true
                }
                Phase::Waiting | Phase::Committed | Phase::Aborted => false,
            };
            // Who was prepared in an earlier step, or has the earlier record, was there first.
            let first = |holder: &Part| match part.phase {
                Phase::ReadOnly => self
                    .fates
                    .get(&holder.transaction.id)
                    .is_some_and(|fate| fate.prepared.contains(at)),
                _ => {
                    let mine = prepared_at(bank, part.transaction.id);
                    prepared_at(bank, holder.transaction.id) < mine
                }
            };
            let in_the_way = |holder: &&Part| {
                fresh
                    && holder.transaction.id != part.transaction.id
                    && holder.transaction.changes_what(&part.transaction, at)
                    && first(holder)
            };
            let others: Vec<&Part> = holders.iter().copied().filter(in_the_way).collect();
            for holder in others {
                let (id, writer) = (part.transaction.id, holder.transaction.id);
                if self.dirty.insert((id, writer), ()).is_none() {
                    let who = config.roles().who(node);
                    found.push(Observation::violation(
                        Finding::Dirty { who, id, writer },
                        ISOLATION,
                    ));
                }
            }
        }
    }

    /// Isolation is tested when a transaction waits or aborts because of an uncommitted write.
    fn look_for_conflict(&mut self, at: u16, part: &Part, holders: &[&Part]) {
        let is_refused = || {
            part.phase == Phase::Aborted
                && self
                    .fates
                    .get(&part.transaction.id)
                    .is_none_or(|fate| !fate.aborted.contains(at))
        };
        if self.evidence.0.lacks(ISOLATION)
            && (part.phase == Phase::Waiting || is_refused())
            && holders.iter().any(|holder| holder.transaction.changes_what(&part.transaction, at))
        {
            self.evidence.0.report(&ISOLATION);
        }
    }

    fn look_at_leader<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        node: NodeId,
        judged: &mut usize,
        found: &mut Found,
    ) {
        let who = config.who(node);
        let records = &told(world, node).records;
        let new = records.after(*judged);
        *judged = records.len().max(*judged);
        for record in new {
            let Kind::Decision(outcome) = record.kind else { continue };
            let transaction = record.transaction;
            let fate = self.fate(&transaction);
            let (this, other) = match outcome {
                Outcome::Commit => (&mut fate.decided_commit, &fate.decided_abort),
                Outcome::Abort => (&mut fate.decided_abort, &fate.decided_commit),
            };
            if this.contains(&node) || transaction.only_reads() {
                continue;
            }
            // Other leaders may only have heard of it.
            if this.is_empty() {
                found.push(ends(who, transaction.id, outcome));
            }
            this.push(node);
            this[1..].sort_unstable();
            if other.contains(&node) && !world.is_byzantine(node) {
                found.push(Observation::violation(
                    Finding::Undone { who, id: transaction.id },
                    NO_UNDO,
                ));
            }
            self.evidence.0.report_one_of_two(&ATOMICITY, node.0);
            self.check(config, world, &transaction, outcome, found);
        }
    }

    fn look_at_participant<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        at: u16,
        summary: &BankSummary,
        found: &mut Found,
    ) {
        let node = config.roles().participant(at);
        let who = config.roles().who(node);
        for part in summary.parts(summary.view(world)) {
            let transaction = part.transaction;
            let fate = self.fate(&transaction);
            let outcome = match part.phase {
                Phase::Committed => Outcome::Commit,
                Phase::Aborted => Outcome::Abort,
                Phase::Prepared | Phase::Precommitted => {
                    fate.voted.insert(at);
                    fate.prepared.insert(at);
                    continue;
                }
                Phase::Waiting | Phase::ReadOnly => continue,
            };
            let (this, other) = match outcome {
                Outcome::Commit => (&mut fate.committed, fate.aborted),
                Outcome::Abort => (&mut fate.aborted, fate.committed),
            };
            if this.contains(at) || transaction.only_reads() {
                continue;
            }
            this.insert(at);
            found.push(ends(who, transaction.id, outcome));
            if other.contains(at) && !world.is_byzantine(node) {
                found.push(Observation::violation(
                    Finding::Undone { who, id: transaction.id },
                    NO_UNDO,
                ));
            }
            self.evidence.0.report_one_of_two(&ATOMICITY, node.0);
            self.check(config, world, &transaction, outcome, found);
        }
    }

    /// Judges atomicity and validity when a node decides, commits or aborts.
    fn check<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        transaction: &Transaction,
        outcome: Outcome,
        found: &mut Found,
    ) {
        self.evidence.0.report(&VALIDITY);
        self.evidence.0.report(&NO_UNDO);
        let fate = self.fate(transaction);
        let missing = transaction.members().without(fate.voted);
        if outcome == Outcome::Commit && !missing.is_empty() && !fate.unvoted {
            fate.unvoted = true;
            let finding = Finding::NotAllVotedYes { id: transaction.id, missing };
            found.push(Observation::violation(finding, VALIDITY));
        }
        if let Some((committed, aborted)) = fate.split_between(config, world)
            && !fate.split
        {
            fate.split = true;
            let finding = Finding::Split { id: transaction.id, committed, aborted };
            found.push(Observation::violation(finding, ATOMICITY));
        }
    }

    /// Judges durability: finds decisions that a coordinator would deny to a participant in doubt,
    /// and prepared work of which a participant has no record.
    fn look_for_losses<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        views: &[&Bank],
        unsettled: &[Id],
        found: &mut Found,
    ) {
        for id in unsettled {
            let Some(fate) = self.fates.get_mut(id) else { continue };
            let decided = match (fate.decided_commit.is_empty(), fate.decided_abort.is_empty()) {
                (false, true) => Outcome::Commit,
                (true, false) => Outcome::Abort,
                _ => continue,
            };
            if fate.lost {
                continue;
            }
            let phase = |at: u16| views[at as usize].parts.get(id).map(|part| part.phase);
            let mut in_doubt =
                fate.prepared.iter().filter(|at| phase(*at).is_some_and(Phase::is_in_doubt));
            let who = NodeId(id.coordinator);
            if let Some(at) = in_doubt.next()
                && answer(config, world, *id).is_some_and(|answer| answer != decided)
            {
                fate.lost = true;
                let doubts = config.roles().who(config.roles().participant(at));
                let who = config.roles().who(who);
                let finding = Finding::DecisionLost { who, id: *id, decided, doubts };
                found.push(Observation::violation(finding, DURABILITY));
            }
            let gone = |at: &u16| {
                let at_node = world.node(config.roles().participant(*at));
                phase(*at).is_none() && !(at_node.state.is_some() && at_node.writing)
            };
            let voted_yes =
                if decided == Outcome::Commit { fate.prepared } else { Members::default() };
            if let Some(at) = voted_yes.iter().find(gone) {
                fate.lost = true;
                let who = config.roles().who(config.roles().participant(at));
                found.push(Observation::violation(Finding::WorkLost { who, id: *id }, DURABILITY));
            }
        }
    }

    /// Judges conservation, when no transaction is open.
    fn add_up<P: CommitProtocol>(
        &mut self,
        config: &P,
        world: &dyn WorldView<P>,
        views: &[&Bank],
        found: &mut Found,
    ) {
        if self.does_not_add_up {
            return;
        }
        let accounts = config.roles().participants as i64 * config.roles().accounts as i64;
        let expected = accounts * OPENING_BALANCE;
        let total: i64 = views.iter().flat_map(|view| view.balances.iter()).sum();
        if total != expected {
            self.does_not_add_up = true;
            let half_done = self.half_done(config, world, views).into_iter();
            found.extend(half_done.map(|finding| Observation::violation(finding, ATOMICITY)));
            found.push(Observation::violation(Finding::AddsUpTo { total, expected }, CONSERVATION));
        }
    }

    /// A transaction that is decided and that one participant has committed, while another one
    /// knows nothing of it.
    fn half_done<P: CommitProtocol>(
        &self,
        config: &P,
        world: &dyn WorldView<P>,
        views: &[&Bank],
    ) -> Option<Finding> {
        let is_honest = |at: &u16| !world.is_byzantine(config.roles().participant(*at));
        let who = |at: u16| config.roles().who(config.roles().participant(at));
        let mut decided = self.fates.iter().filter(|(_, fate)| !fate.decided_commit.is_empty());
        decided.find_map(|(id, fate)| {
            let committed = fate.committed.iter().find(is_honest)?;
            let part = views[committed as usize].parts.get(id)?;
            let knows = |at: &u16| views[*at as usize].parts.get(id).is_some();
            let missing =
                part.transaction.members().iter().filter(is_honest).find(|at| !knows(at))?;
            Some(Finding::HalfDone { id: *id, committed: who(committed), missing: who(missing) })
        })
    }
}

/// The place of the prepare record in the log, which says who was prepared first.
fn prepared_at(bank: &Bank, id: Id) -> Option<usize> {
    bank.log.records.span(id).map(|span| span.start)
}

fn ends(who: Who, id: Id, outcome: Outcome) -> Observation<Finding> {
    let bears_on: &'static [Property] =
        &[ATOMICITY, VALIDITY, NO_UNDO, DURABILITY, CONSERVATION, ISOLATION, PROGRESS];
    Observation::evidence(Finding::Ends { who, id, outcome }, bears_on)
}

/// The coordinator's answer to an inquiry at this moment.
fn answer<P: CommitProtocol>(config: &P, world: &dyn WorldView<P>, id: Id) -> Option<Outcome> {
    let at = world.node(NodeId(id.coordinator));
    if at.writing { None } else { config.answer(at.state?, id) }
}

impl Finding {
    pub(crate) fn in_english(&self, terms: &Terms) -> String {
        let (id, template) = match self {
            Finding::Ends { who, id, outcome } => (id, format!("{who} {outcome}s[ @]")),
            Finding::Split { id, committed, aborted } => {
                (id, format!("{committed} committed[ @], but {aborted} aborted[ it]"))
            }
            Finding::HalfDone { id, committed, missing } => (
                id,
                format!(
                    "{committed} committed[ @], but {missing} has no record of [it|the transaction]"
                ),
            ),
            Finding::NotAllVotedYes { id, missing } => {
                let missing = terms.members(*missing);
                (id, format!("[@|the transaction] committed, but {missing} never voted yes"))
            }
            Finding::Undone { who, id } => (id, format!("{who} reverses its decision[ on @]")),
            Finding::DecisionLost { who, id, decided, doubts } => (
                id,
                format!("{who} decided to {decided}[ @], but would now tell {doubts} the opposite"),
            ),
            Finding::WorkLost { who, id } => (
                id,
                format!(
                    "[@|the transaction] committed, but {who} lost its writes after voting yes"
                ),
            ),
            Finding::Dirty { who, id, writer } => {
                let writer = (terms.transaction)(*writer);
                (id, format!("@ reads an uncommitted write of {writer} at {who}"))
            }
            // An explanation has words only for readers.
            Finding::Deadlock(_) => return String::new(),
            Finding::AddsUpTo { total, expected } => {
                return format!("the total balance is {total} instead of {expected}");
            }
        };
        terms.fill(&template, *id)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.in_english(&Terms::OF_TRACE))
    }
}
