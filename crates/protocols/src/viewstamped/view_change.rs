//! How another primary takes over: rules 4 and 5.

use splitbrain_sim::protocol::Effects;

use crate::viewstamped::{
    Command, Log, Message, Note, Offer, Prepared, Replica, ReplicatedLog, ServerId, Status, Timer,
    ViewChange, Viewstamped,
};

impl Replica {
    /// A replica has waited long enough: for the primary, for the next view, or for its recovery.
    pub fn on_silence(&mut self, vr: &Viewstamped, fx: &mut Effects<Viewstamped>) {
        match &self.status {
            Status::Normal(_) if self.is_primary(vr) => {}
            Status::Normal(_) => {
                fx.note(Note::MissesPrimary(vr.primary(self.view)));
                self.change_to(vr, self.view + 1, fx);
            }
            // The others know of this view, and its primary does not begin.
            Status::ViewChange(change) if change.has_offered => {
                self.change_to(vr, self.view + 1, fx);
            }
            Status::ViewChange(_) => {
                fx.set_timer(Timer::ViewChange, vr.timeouts.election());
                self.announce(vr, fx);
            }
            Status::Recovering { .. } => self.ask_to_recover(vr, fx),
        }
    }

    fn change_to(&mut self, vr: &Viewstamped, view: u32, fx: &mut Effects<Viewstamped>) {
        fx.note(Note::ChangesTo { view });
        self.turn(vr, view, Status::ViewChange(ViewChange::default()), fx);
        self.announce(vr, fx);
        self.offer_log(vr, fx);
    }

    fn announce(&self, vr: &Viewstamped, fx: &mut Effects<Viewstamped>) {
        let announcement = Message::StartViewChange { view: self.view };
        self.send_to_others(vr, &self.crash_vector.clone().attach_to(announcement), fx);
    }

    pub(super) fn on_announcement(
        &mut self,
        vr: &Viewstamped,
        from: ServerId,
        view: u32,
        fx: &mut Effects<Viewstamped>,
    ) {
        if view > self.view {
            self.change_to(vr, view, fx);
        }
        let Status::ViewChange(change) = &mut self.status else { return };
        if view == self.view {
            change.others.insert(from);
            self.offer_log(vr, fx);
        }
    }

    /// Rule 4: sends the log to the new primary, once f others change to the view.
    fn offer_log(&mut self, vr: &Viewstamped, fx: &mut Effects<Viewstamped>) {
        let Status::ViewChange(change) = &mut self.status else { return };
        let are_enough = change.others.len() + 1 >= vr.enough() || !vr.waits_for_others;
        if change.has_offered || !are_enough {
            return;
        }
        change.has_offered = true;
        let (view, primary) = (self.view, vr.primary(self.view));
        fx.note(Note::OffersLog { view });
        let (last_normal, log, commit) = (self.last_normal, self.log.clone(), self.commit);
        let offer = Offer { last_normal, log, commit };
        if primary == self.id {
            self.take_offer(vr, primary, offer, fx);
        } else {
            fx.send(vr.node_of(primary), Message::DoViewChange { view, offer });
        }
    }

    /// A log for the new primary. Its sender has seen a quorum leave the earlier views, so the
    /// offer stands even if the sender has restarted since.
    pub(super) fn on_offer(
        &mut self,
        vr: &Viewstamped,
        from: ServerId,
        view: u32,
        offer: &Offer,
        fx: &mut Effects<Viewstamped>,
    ) {
        self.on_announcement(vr, from, view, fx);
        if view == self.view {
            self.take_offer(vr, from, offer.clone(), fx);
        }
    }

    /// Rule 5: with f + 1 logs, its own among them, the new primary begins the view.
    fn take_offer(
        &mut self,
        vr: &Viewstamped,
        from: ServerId,
        offer: Offer,
        fx: &mut Effects<Viewstamped>,
    ) {
        let Status::ViewChange(change) = &mut self.status else { return };
        change.offers.insert(from, offer);
        if change.offers.len() < vr.enough() || !change.offers.contains_key(&self.id) {
            return;
        }
        let worth = |offer: &Offer| {
            let view = if vr.takes_latest { offer.last_normal } else { 0 };
            (view, offer.log.length())
        };
        // Of equal ones the first.
        let best = change.offers.iter().rev().max_by_key(|(_, offer)| worth(offer));
        let Some((log_of, best)) = best.map(|(id, offer)| (*id, offer.log.clone())) else { return };
        let commit = change.offers.values().map(|offer| offer.commit).max().unwrap_or(0);
        let view = self.view;
        fx.note(Note::Begins { view, log_of });
        self.log = best;
        self.turn(vr, view, Status::Normal(Prepared::default()), fx);
        let log = self.log.clone();
        self.send_to_others(vr, &Message::StartView { view, log, commit }, fx);
        self.execute_up_to(commit.min(self.log.length()), vr, fx);
    }

    pub(super) fn on_start_view(
        &mut self,
        vr: &Viewstamped,
        primary: ServerId,
        view: u32,
        log: &Log<Command>,
        commit: u32,
        fx: &mut Effects<Viewstamped>,
    ) {
        if view < self.view {
            return fx.explain(Note::IgnoresOldPrimary { view });
        }
        if view == self.view && self.is_normal() {
            return;
        }
        self.log = log.clone();
        self.follow(vr, primary, view, commit, fx);
    }

    /// Becomes a backup in this view, whose log it has.
    pub(super) fn follow(
        &mut self,
        vr: &Viewstamped,
        primary: ServerId,
        view: u32,
        commit: u32,
        fx: &mut Effects<Viewstamped>,
    ) {
        if view != self.view || !self.is_normal() {
            fx.note(Note::Follows(primary));
        }
        self.turn(vr, view, Status::Normal(Prepared::default()), fx);
        let op = self.log.length();
        if op > commit {
            fx.send(vr.node_of(primary), Message::PrepareOk { view, op });
        }
        self.execute_up_to(commit.min(op), vr, fx);
    }
}
