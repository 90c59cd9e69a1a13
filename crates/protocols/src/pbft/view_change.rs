//! Replacing the primary without losing a request that may have been executed (sections 4.4 and
//! 4.5.2).

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_sim::protocol::{Effects, NodeId};
use splitbrain_sim::signed::Signed;

use crate::pbft::{
    Certificate, Digest, Message, NewView, Note, Pbft, Proposal, Replica, Shared, ViewChange,
};

impl Replica {
    /// A replica that too few have followed repeats itself, so that it does not run ahead.
    pub(super) fn on_timeout(&mut self, pbft: &Pbft, fx: &mut Effects<Pbft>) {
        if self.is_active() || self.is_timer_running {
            let view = self.view().saturating_add(1);
            fx.note(Note::TimesOut { view });
            self.ask_for(pbft, view, fx);
        } else {
            self.send_view_change(pbft, fx);
        }
    }

    fn ask_for(&mut self, pbft: &Pbft, view: u32, fx: &mut Effects<Pbft>) {
        self.record.view = view;
        self.failed_views = self.failed_views.saturating_add(1);
        self.stop_timer(fx);
        self.send_view_change(pbft, fx);
        self.count_view_changes(pbft, fx);
    }

    /// Rule 7. No certificate changes during a view change, so a repeated message is the same.
    pub(super) fn send_view_change(&mut self, pbft: &Pbft, fx: &mut Effects<Pbft>) {
        let prepared = self.certificates.values().cloned().collect();
        let own = Shared::from(Signed::new(self.id, ViewChange { view: self.view(), prepared }));
        pbft.multicast(self.id, &Message::ViewChange(own.clone()), fx);
        self.view_changes.insert(self.id, own);
    }

    pub(super) fn on_view_change(
        &mut self,
        pbft: &Pbft,
        signed: &Shared<ViewChange>,
        fx: &mut Effects<Pbft>,
    ) {
        let (sender, view) = (signed.by, signed.body.view);
        if !is_valid_view_change(pbft, signed) {
            return fx.note(Note::RejectsViewChange(pbft.server(sender)));
        }
        if self.view_changes.get(&sender).is_none_or(|known| known.body.view < view) {
            self.view_changes.insert(sender, signed.clone());
            self.count_view_changes(pbft, fx);
        } else if view <= self.entered() {
            // The sender repeats itself, so it has missed the start of the view.
            self.send_new_view(sender, fx);
        }
    }

    /// Rules 8 and 10: joins the others, starts the view, or starts the timer.
    fn count_view_changes(&mut self, pbft: &Pbft, fx: &mut Effects<Pbft>) {
        let mut views: Vec<u32> = self.view_changes.values().map(|it| it.body.view).collect();
        views.sort_unstable_by(|a, b| b.cmp(a));
        // The highest view that so many replicas have asked for or passed.
        let reached_by = |count: usize| views.get(count - 1).copied().unwrap_or(0);
        let view = reached_by(if pbft.rules.joins_weak_quorum { pbft.weak_quorum() } else { 1 });
        if view > self.view() {
            fx.note(Note::Joins { view });
            return self.ask_for(pbft, view, fx);
        }
        if self.is_active() {
            return;
        }
        if let Some(new_view) = self.new_view(pbft) {
            pbft.multicast(self.id, &Message::NewView(new_view.clone()), fx);
            self.enter(pbft, &new_view, fx);
        } else if reached_by(pbft.quorum()) >= self.view() && !self.is_timer_running {
            self.start_timer(pbft, fx);
        }
    }

    /// The message that starts its view, if it is the primary and has enough `ViewChange`s.
    fn new_view(&self, pbft: &Pbft) -> Option<Shared<NewView>> {
        let (view, needed) = (self.view(), view_changes_needed(pbft));
        if pbft.primary(view) != self.id {
            return None;
        }
        let own = self.view_changes.get(&self.id)?;
        let others =
            self.view_changes.values().filter(|it| it.body.view == view && it.by != self.id);
        let view_changes: Vec<_> = [own].into_iter().chain(others).take(needed).cloned().collect();
        (view_changes.len() == needed).then(|| {
            let proposals = proposals(pbft, view, &view_changes);
            let pre_prepares = proposals.map(|it| Signed::new(self.id, it)).collect();
            Signed::new(self.id, NewView { view, view_changes, pre_prepares }).into()
        })
    }

    pub(super) fn on_new_view(
        &mut self,
        pbft: &Pbft,
        signed: &Shared<NewView>,
        fx: &mut Effects<Pbft>,
    ) {
        let view = signed.body.view;
        if view < self.view() || view == self.entered() {
            return;
        }
        let is_signed = signed.is_genuine && signed.by == pbft.primary(view);
        if is_signed && (!pbft.rules.verifies_new_view || is_justified(pbft, &signed.body)) {
            self.enter(pbft, signed, fx);
        } else {
            fx.note(Note::RejectsNewView { view });
        }
    }

    fn enter(&mut self, pbft: &Pbft, signed: &Shared<NewView>, fx: &mut Effects<Pbft>) {
        let view = signed.body.view;
        fx.note(Note::Enters { view });
        if signed.by == self.id {
            explain_carried_requests(&signed.body, fx);
        }

        (self.record.view, self.record.new_view) = (view, Some(signed.clone()));
        self.forget_earlier_views();
        self.restart_timer(pbft, fx);

        // The proposals of `NewView` come first, so that no early message can displace them.
        let early = std::mem::take(&mut self.early);
        for pre_prepare in signed.body.pre_prepares.iter().copied().chain(early) {
            self.on_pre_prepare(pbft, pre_prepare, fx);
        }
        if self.is_primary(pbft) {
            for request in self.pending.clone() {
                if self.is_new(request.body) {
                    self.order(pbft, request, fx);
                }
            }
        }
    }
}

fn view_changes_needed(pbft: &Pbft) -> usize {
    pbft.quorum() - usize::from(!pbft.rules.waits_for_view_changes)
}

/// Rule 8: what the primary of `view` has to propose, given these `ViewChange`s.
fn proposals(
    pbft: &Pbft,
    view: u32,
    view_changes: &[Shared<ViewChange>],
) -> impl Iterator<Item = Proposal> + use<> {
    let certificates = view_changes.iter().flat_map(|signed| &signed.body.prepared);
    let mut chosen: BTreeMap<u32, Proposal> = BTreeMap::new();
    if pbft.rules.carries_prepared {
        for certificate in certificates {
            let found = certificate.pre_prepare.body;
            let known = chosen.entry(found.sequence).or_insert(found);
            // Proposals are ordered by view first. Valid ones of the same view are equal.
            *known = if pbft.rules.takes_highest { found.max(*known) } else { found.min(*known) };
        }
    }
    let last = chosen.keys().next_back().copied().unwrap_or(0);
    (1..=last).map(move |sequence| {
        let digest = chosen.get(&sequence).map_or(Digest::Null, |proposal| proposal.digest);
        Proposal { view, sequence, digest }
    })
}

/// Rule 9: whether the proposals of a `NewView` follow from a quorum of valid `ViewChange`s.
fn is_justified(pbft: &Pbft, NewView { view, view_changes, pre_prepares }: &NewView) -> bool {
    let senders: BTreeSet<NodeId> = view_changes.iter().map(|signed| signed.by).collect();
    let is_signed = |it: &Signed<Proposal>| it.is_genuine && it.by == pbft.primary(*view);
    senders.len() >= view_changes_needed(pbft)
        && view_changes.iter().all(|it| it.body.view == *view && is_valid_view_change(pbft, it))
        && pre_prepares.iter().all(is_signed)
        && pre_prepares.iter().map(|it| it.body).eq(proposals(pbft, *view, view_changes))
}

/// Rule 7.
fn is_valid_view_change(pbft: &Pbft, signed: &Signed<ViewChange>) -> bool {
    let ViewChange { view, prepared } = &signed.body;
    let is_valid = |it: &Certificate| it.pre_prepare.body.view < *view && is_proof(pbft, it);
    signed.is_genuine && (!pbft.rules.checks_certificates || prepared.iter().all(is_valid))
}

/// Whether the primary and q − 1 backups have signed the certificate's proposal.
fn is_proof(pbft: &Pbft, Certificate { pre_prepare, prepares }: &Certificate) -> bool {
    let primary = pbft.primary(pre_prepare.body.view);
    let matching = prepares
        .iter()
        .filter(|it| it.is_genuine && it.by != primary && it.body == pre_prepare.body);
    let votes = match pbft.rules.counts_senders {
        true => matching.map(|it| it.by).collect::<BTreeSet<_>>().len(),
        false => matching.count(),
    };
    pre_prepare.is_genuine && pre_prepare.by == primary && votes + 1 >= pbft.quorum()
}

/// Explains what a primary carries into its new view, unless it skips prepared requests.
fn explain_carried_requests(new_view: &NewView, fx: &mut Effects<Pbft>) {
    if new_view.view_changes.iter().all(|change| change.body.prepared.is_empty()) {
        fx.explain(Note::CarriesNothing);
    } else if let Some(last) = new_view.pre_prepares.last() {
        fx.explain(Note::CarriesOver { sequence: last.body.sequence, digest: last.body.digest });
    }
}
