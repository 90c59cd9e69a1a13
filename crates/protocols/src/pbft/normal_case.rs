//! The three phases that order a request within a view: pre-prepare, prepare and commit (section
//! 4.2).

use splitbrain_sim::protocol::Effects;
use splitbrain_sim::signed::Signed;

use crate::pbft::replica::Slot;
use crate::pbft::{Certificate, Message, Note, Pbft, Proposal, Replica};

impl Replica {
    /// Rule 3. The primary accepts its own `PrePrepare` in the same way.
    pub(super) fn on_pre_prepare(
        &mut self,
        pbft: &Pbft,
        signed: Signed<Proposal>,
        fx: &mut Effects<Pbft>,
    ) {
        let Proposal { view, sequence, digest } = signed.body;
        if view < self.view() || !signed.is_genuine || signed.by != pbft.primary(view) {
            return;
        }
        if digest.is_forged() && pbft.rules.checks_client_signature {
            return fx.note(Note::RejectsForgedRequest);
        }
        if view > self.entered() {
            self.early.insert(signed);
            return;
        }
        match self.slots.get(&(view, sequence)).and_then(Slot::proposal) {
            Some(accepted) if accepted == signed.body => return,
            Some(_) if pbft.rules.accepts_once => {
                return fx.note(Note::RejectsConflict { sequence });
            }
            _ => {}
        }
        self.log_pre_prepare(pbft, signed);
        self.record.journal.push(signed);
        if signed.by != self.id {
            pbft.multicast(self.id, &Message::Prepare(Signed::new(self.id, signed.body)), fx);
        }
        self.advance(pbft, signed.body, fx);
    }

    /// Stores an accepted `PrePrepare`, and a backup's own `Prepare` for it.
    pub(super) fn log_pre_prepare(&mut self, pbft: &Pbft, signed: Signed<Proposal>) {
        let Proposal { view, sequence, .. } = signed.body;
        let slot = self.slots.get_or_insert_with((view, sequence), Slot::default);
        (slot.pre_prepare, slot.is_prepared) = (Some(signed), false);
        if signed.by != self.id {
            count(pbft, &mut slot.prepares, Signed::new(self.id, signed.body));
        }
    }

    /// The primary's `PrePrepare` is its vote, so a `Prepare` from it would count it twice.
    pub(super) fn on_prepare(
        &mut self,
        pbft: &Pbft,
        signed: Signed<Proposal>,
        fx: &mut Effects<Pbft>,
    ) {
        let proposal = signed.body;
        let is_valid = signed.is_genuine && signed.by != pbft.primary(proposal.view);
        if proposal.view < self.view() || !is_valid {
            return;
        }
        let slot = self.slots.get_or_insert_with((proposal.view, proposal.sequence), Slot::default);
        if !slot.is_prepared || slot.proposal() != Some(proposal) {
            count(pbft, &mut slot.prepares, signed);
            self.advance(pbft, proposal, fx);
        }
    }

    pub(super) fn on_commit(
        &mut self,
        pbft: &Pbft,
        signed: Signed<Proposal>,
        fx: &mut Effects<Pbft>,
    ) {
        let proposal = signed.body;
        if proposal.view < self.view() || !signed.is_genuine {
            return;
        }
        let slot = self.slots.get_or_insert_with((proposal.view, proposal.sequence), Slot::default);
        if !slot.is_committed(pbft) || slot.proposal() != Some(proposal) {
            count(pbft, &mut slot.commits, signed);
            self.advance(pbft, proposal, fx);
        }
    }

    /// Rules 4 and 5: takes the steps that the votes on this proposal's slot allow.
    fn advance(&mut self, pbft: &Pbft, voted: Proposal, fx: &mut Effects<Pbft>) {
        if voted.view > self.entered() {
            return;
        }
        if let Some(Certificate { pre_prepare, prepares }) =
            self.log_certificate(pbft, (voted.view, voted.sequence)).cloned()
        {
            let Proposal { sequence, digest, .. } = pre_prepare.body;
            prepares.into_iter().for_each(|prepare| self.record.journal.push(prepare));
            fx.note(Note::Prepared { sequence, digest });
            if pbft.rules.waits_for_commits {
                let commit = Message::Commit(Signed::new(self.id, pre_prepare.body));
                pbft.multicast(self.id, &commit, fx);
            }
        }
        self.execute(pbft, fx);
    }

    /// If the slot has just become prepared, stores its certificate and the replica's own
    /// `Commit`, and returns the certificate.
    pub(super) fn log_certificate(&mut self, pbft: &Pbft, key: (u32, u32)) -> Option<&Certificate> {
        let slot = self.slots.get_mut(&key).filter(|slot| !slot.is_prepared)?;
        let (pre_prepare, needed) = (slot.pre_prepare?, pbft.quorum() - 1);
        let prepares: Vec<_> = slot.matching(&slot.prepares).take(needed).collect();
        if prepares.len() < needed {
            return None;
        }
        slot.is_prepared = true;
        count(pbft, &mut slot.commits, Signed::new(self.id, pre_prepare.body));
        self.certificates.insert(key.1, Certificate { pre_prepare, prepares });
        self.certificates.get(&key.1)
    }
}

/// Adds a vote to a sorted list. Under rule 4 a sender counts once.
pub(super) fn count(pbft: &Pbft, votes: &mut Vec<Signed<Proposal>>, vote: Signed<Proposal>) {
    let copies_max = if pbft.rules.counts_senders { 1 } else { pbft.quorum() };
    let place = votes.partition_point(|known| *known < vote);
    if votes.get(place + copies_max - 1) != Some(&vote) {
        votes.insert(place, vote);
    }
}
