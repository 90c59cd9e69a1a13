//! How a replica gets what it has lost or missed: rules 6 and 7.

use splitbrain_sim::protocol::Effects;

use crate::viewstamped::{
    Command, Message, Note, Prepared, PrimaryState, Replica, ReplicatedLog, ServerId, Status,
    Timer, Transfer, ViewChange, Viewstamped,
};

impl Replica {
    pub(super) fn ask_to_recover(&self, vr: &Viewstamped, fx: &mut Effects<Viewstamped>) {
        let Status::Recovering { nonce, .. } = self.status else { return };
        fx.set_timer(Timer::ViewChange, vr.timeouts.election());
        self.send_to_others(vr, &Message::Recovery { nonce }, fx);
    }

    /// Only replicas whose status is normal answer.
    pub(super) fn on_recovery(
        &mut self,
        vr: &Viewstamped,
        from: ServerId,
        nonce: u16,
        fx: &mut Effects<Viewstamped>,
    ) {
        if self.is_normal() {
            let state = self.is_primary(vr).then(|| (self.log.clone(), self.commit));
            let answer = Message::RecoveryResponse { view: self.view, nonce, state };
            self.learn_incarnation(vr, from, nonce);
            fx.send(vr.node_of(from), self.crash_vector.clone().without(from).attach_to(answer));
        }
    }

    /// Rule 6: f + 1 answers, and the log of the primary of the latest view among them.
    pub(super) fn on_recovery_response(
        &mut self,
        vr: &Viewstamped,
        from: ServerId,
        (view, answered): (u32, u16),
        state: &Option<PrimaryState>,
        fx: &mut Effects<Viewstamped>,
    ) {
        let Status::Recovering { nonce, answers } = &mut self.status else { return };
        if answered != *nonce {
            return;
        }
        answers.insert(from, (view, state.clone()));
        let latest = answers.values().map(|(view, _)| *view).max().unwrap_or(0);
        let primary = vr.primary(latest);
        let Some((known, Some((log, commit)))) = answers.get(&primary).cloned() else { return };
        if answers.len() < vr.enough() || known != latest {
            return;
        }
        fx.note(Note::Recovers { view: latest });
        self.log = log;
        self.follow(vr, primary, latest, commit, fx);
    }

    /// Whether the replica can go on with a message of the primary of this view. If it is behind,
    /// it asks for what it has missed.
    pub(super) fn hears_primary(
        &mut self,
        vr: &Viewstamped,
        primary: ServerId,
        view: u32,
        fx: &mut Effects<Viewstamped>,
    ) -> bool {
        if view < self.view {
            fx.explain(Note::IgnoresOldPrimary { view });
            return false;
        }
        if view == self.view && self.is_normal() {
            fx.set_timer(Timer::ViewChange, vr.timeouts.election());
            return true;
        }
        fx.note(Note::HearsOf { view });
        if vr.transfer == Transfer::Paper {
            if self.log.length() > self.commit {
                fx.note(Note::CutsFrom { op: self.commit + 1 });
            }
            self.log = self.log.up_to(self.commit).clone();
            self.turn(vr, view, Status::Normal(Prepared::default()), fx);
        } else {
            self.turn(vr, view, Status::ViewChange(ViewChange::default()), fx);
        }
        fx.send(vr.node_of(primary), Message::GetState { view, after: self.commit });
        false
    }

    /// The replica lacks operations of its own view.
    pub(super) fn ask_for_missing(
        &self,
        vr: &Viewstamped,
        primary: ServerId,
        fx: &mut Effects<Viewstamped>,
    ) {
        let (view, after) = (self.view, self.log.length());
        fx.note(Note::Lacks { op: after + 1 });
        fx.send(vr.node_of(primary), Message::GetState { view, after });
    }

    pub(super) fn on_get_state(
        &self,
        vr: &Viewstamped,
        from: ServerId,
        view: u32,
        after: u32,
        fx: &mut Effects<Viewstamped>,
    ) {
        if self.is_normal() && view == self.view {
            let (operations, commit) = (self.log.after(after), self.commit);
            fx.send(vr.node_of(from), Message::NewState { view, after, operations, commit });
        }
    }

    /// The operations after an op-number, up to which the replica has the log of this view.
    pub(super) fn on_new_state(
        &mut self,
        vr: &Viewstamped,
        from: ServerId,
        view: u32,
        (after, operations): (u32, &[Command]),
        commit: u32,
        fx: &mut Effects<Viewstamped>,
    ) {
        let is_longer = after + operations.len() as u32 > self.log.length();
        let is_news = is_longer || !self.is_normal();
        if view != self.view || after > self.log.length() || !is_news {
            return;
        }
        self.log = self.log.up_to(after).clone();
        operations.iter().for_each(|command| self.log.push(*command));
        self.follow(vr, from, view, commit, fx);
    }
}
