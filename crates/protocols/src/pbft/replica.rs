//! The state of a replica, in memory and on disk, and how events reach its rules.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effect, Effects, NodeId, Protocol, StateRows};
use splitbrain_sim::signed::Signed;

use crate::pbft::messages::proposals_text;
use crate::pbft::normal_case::count;
use crate::pbft::{Certificate, Digest, Message, NewView, Pbft, Proposal, Shared, ViewChange};
use crate::register_clients::workload::OperationId;
use crate::replicated_log::{Command, Log, Machine};
use crate::shared_map::SharedMap;
use crate::view::phrases::Phrases;

/// The disk of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// How often a client has started.
    pub(super) starts: u16,
    /// The view that a replica is in, or asks for.
    pub(super) view: u32,
    /// The message that began the last view that it entered. View 0 needs none.
    pub(super) new_view: Option<Shared<NewView>>,
    /// Each `PrePrepare` that it accepted, and the `Prepare`s of each certificate, oldest first.
    /// Its own votes follow from these.
    pub(super) journal: Log<Signed<Proposal>>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Replica {
    pub(super) id: NodeId,
    pub(super) record: Record,
    /// By view and sequence number, from the last view that it entered on.
    pub(super) slots: SharedMap<(u32, u32), Slot>,
    /// The `PrePrepare`s of views that it has not entered yet.
    pub(super) early: BTreeSet<Signed<Proposal>>,
    /// The latest certificate for each sequence number.
    pub(super) certificates: SharedMap<u32, Certificate>,
    /// The valid `ViewChange` with the highest view from each replica, itself included.
    pub(super) view_changes: BTreeMap<NodeId, Shared<ViewChange>>,
    pub(super) executed: Log<Digest>,
    pub(super) machine: Machine,
    /// The last reply to each client.
    pub(super) replies: BTreeMap<NodeId, (OperationId, Access)>,
    /// The requests that it waits for, oldest first, at most one for each client.
    pub(super) pending: Vec<Signed<Command>>,
    pub(super) is_timer_running: bool,
    /// The number of view changes since it last executed a request.
    pub(super) failed_views: u8,
}

/// What a replica knows about one sequence number in one view.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Slot {
    pub pre_prepare: Option<Signed<Proposal>>,
    pub is_prepared: bool,
    /// The `Prepare`s and `Commit`s for any request. Both are sorted, so that the order of their
    /// arrival makes no different states.
    pub prepares: Vec<Signed<Proposal>>,
    pub commits: Vec<Signed<Proposal>>,
}

impl Slot {
    pub fn proposal(&self) -> Option<Proposal> {
        self.pre_prepare.map(|signed| signed.body)
    }

    /// Those of `votes` that match the accepted `PrePrepare`.
    pub fn matching(&self, votes: &[Signed<Proposal>]) -> impl Iterator<Item = Signed<Proposal>> {
        let accepted = self.proposal();
        votes.iter().copied().filter(move |vote| Some(vote.body) == accepted)
    }

    /// The paper's committed-local (rule 5).
    pub fn is_committed(&self, pbft: &Pbft) -> bool {
        let has_commits = self.matching(&self.commits).count() >= pbft.quorum();
        self.is_prepared && (has_commits || !pbft.rules.waits_for_commits)
    }
}

impl Replica {
    /// A replica that restarts has its own votes only, and asks the others for theirs.
    pub(super) fn start(pbft: &Pbft, id: NodeId, disk: &Record, fx: &mut Effects<Pbft>) -> Replica {
        let mut replica = Replica::recover(pbft, id, disk);
        if !replica.is_active() {
            replica.send_view_change(pbft, fx);
        } else if !replica.slots.is_empty() {
            pbft.multicast(id, &replica.status(pbft), fx);
        }
        replica
    }

    /// Rebuilds what follows from a disk.
    pub(super) fn recover(pbft: &Pbft, id: NodeId, disk: &Record) -> Replica {
        let mut replica = Replica::empty(id);
        replica.catch_up(pbft, disk);
        replica
    }

    pub(super) fn empty(id: NodeId) -> Replica {
        Replica {
            id,
            record: Record::default(),
            slots: SharedMap::default(),
            early: BTreeSet::new(),
            certificates: SharedMap::default(),
            view_changes: BTreeMap::new(),
            executed: Log::default(),
            machine: Machine::default(),
            replies: BTreeMap::new(),
            pending: Vec::new(),
            is_timer_running: false,
            failed_views: 0,
        }
    }

    /// Replays the votes that `disk` has beyond the replica's journal, with which it must begin.
    pub(super) fn catch_up(&mut self, pbft: &Pbft, disk: &Record) {
        for vote in disk.journal.after(self.record.journal.length()) {
            let Proposal { view, sequence, .. } = vote.body;
            if vote.by == pbft.primary(view) {
                self.log_pre_prepare(pbft, vote);
            } else if let Some(slot) = self.slots.get_mut(&(view, sequence)) {
                count(pbft, &mut slot.prepares, vote);
                self.log_certificate(pbft, (view, sequence));
            }
        }
        self.record = disk.clone();
        self.forget_earlier_views();
    }

    /// Runs a reaction. Its messages wait until what it changed of the record is on disk.
    pub(super) fn durably(
        &mut self,
        fx: &mut Effects<Pbft>,
        react: impl FnOnce(&mut Replica, &mut Effects<Pbft>),
    ) {
        let before = self.record.clone();
        react(self, fx);
        fx.write_before_sending(
            (self.record != before).then(|| Effect::Persist(self.record.clone())),
        );
    }

    pub(super) fn on_message(
        &mut self,
        pbft: &Pbft,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Pbft>,
    ) {
        match message {
            Message::Request(request) => self.on_request(pbft, from, *request, fx),
            Message::PrePrepare(signed) => self.on_pre_prepare(pbft, *signed, fx),
            Message::Prepare(signed) => self.on_prepare(pbft, *signed, fx),
            Message::Commit(signed) => self.on_commit(pbft, *signed, fx),
            Message::ViewChange(signed) => self.on_view_change(pbft, signed, fx),
            Message::NewView(signed) => self.on_new_view(pbft, signed, fx),
            Message::Status { view, committed } => {
                self.on_status(pbft, from, (*view, *committed), fx);
            }
            Message::Reply { .. } => {}
        }
    }

    /// The view that it is in, or asks for.
    pub fn view(&self) -> u32 {
        self.record.view
    }

    /// The last view that it entered.
    pub(super) fn entered(&self) -> u32 {
        self.record.new_view.as_ref().map_or(0, |signed| signed.body.view)
    }

    /// Whether it works in its view, and is not in a view change.
    pub fn is_active(&self) -> bool {
        self.entered() == self.view()
    }

    pub fn is_primary(&self, pbft: &Pbft) -> bool {
        self.is_active() && pbft.primary(self.view()) == self.id
    }

    /// The slots of the last view that it entered, with sequence numbers above `after`.
    pub(super) fn slots_after(&self, after: u32) -> impl DoubleEndedIterator<Item = (u32, &Slot)> {
        let view = self.entered();
        let slots = self.slots.range((view, after.saturating_add(1)), (view, u32::MAX));
        slots.map(|((_, sequence), slot)| (*sequence, slot))
    }

    /// The highest sequence number for which it has accepted a `PrePrepare` in that view.
    pub(super) fn last_accepted(&self) -> u32 {
        self.slots_after(0).rev().find_map(|(_, slot)| slot.proposal()).map_or(0, |it| it.sequence)
    }

    pub(super) fn forget_earlier_views(&mut self) {
        self.slots.remove_before((self.entered(), 0));
    }

    pub(super) fn rows_in(&self, pbft: &Pbft, phrases: Phrases) -> StateRows {
        let status = if self.is_active() { "normal" } else { "view-change" };
        let mut rows = vec![("status", phrases.word(status))];
        rows.extend(self.durable_rows(phrases));
        rows.push(("executed", self.executed.length().to_string()));
        let pending = self.pending.iter().map(|request| request.body.phrased(phrases));
        let changes = self.view_changes.values().filter(|it| it.body.view > self.entered());
        let changes = changes.map(|it| format!("{}: {}", pbft.name(it.by), it.body.view));
        let lists: [(_, Vec<String>); 2] =
            [("waits for", pending.collect()), ("views asked for", changes.collect())];
        let lists = lists.into_iter().filter(|(_, list)| !list.is_empty());
        rows.extend(lists.map(|(label, list)| (label, list.join(", "))));
        rows
    }

    pub(super) fn durable_rows(&self, phrases: Phrases) -> StateRows {
        let accepted = self.slots_after(0).filter_map(|(_, slot)| slot.proposal());
        let prepared = self.certificates.values().map(|it| it.pre_prepare.body);
        vec![
            ("view", self.view().to_string()),
            ("pre-prepared", proposals_text(accepted, phrases)),
            ("prepared", proposals_text(prepared, phrases)),
        ]
    }
}
