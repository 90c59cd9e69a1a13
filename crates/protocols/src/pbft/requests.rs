//! A replica and its clients: ordering or relaying their requests, waiting for them, executing them
//! and replying (sections 4.1 and 4.4).

use splitbrain_sim::protocol::{Effects, NodeId};
use splitbrain_sim::signed::Signed;
use splitbrain_sim::time::Span;

use crate::pbft::{DOUBLINGS_MAX, Digest, Message, Note, Pbft, Proposal, Replica, Timer};
use crate::replicated_log::{ClientNote, Command, LogEntry};

impl Replica {
    /// Rule 2.
    pub(super) fn on_request(
        &mut self,
        pbft: &Pbft,
        from: NodeId,
        request: Signed<Command>,
        fx: &mut Effects<Pbft>,
    ) {
        if !request.is_genuine && pbft.rules.checks_client_signature {
            return fx.note(Note::RejectsForgedRequest);
        }
        let Command { client, operation, .. } = request.body;
        let is_new = self.is_new(request.body);
        if is_new && self.is_primary(pbft) {
            return self.order(pbft, request, fx);
        }
        // The client itself repeats its request, so a relayed one needs no attention beyond this.
        if from != client {
            return;
        }
        let is_repeated = self.pending.contains(&request);
        if self.machine.has_executed(client, operation) {
            if self.replies.get(&client).is_some_and(|(last, _)| *last == operation) {
                self.reply(client, fx);
            }
        } else {
            self.wait_for(pbft, request, fx);
        }
        if is_new && self.is_active() {
            fx.send(pbft.primary(self.view()), Message::Request(request));
        }
        self.on_client_retry(pbft, is_repeated, fx);
    }

    /// Whether the request is neither executed nor assigned a sequence number in this view.
    pub(super) fn is_new(&self, Command { client, operation, .. }: Command) -> bool {
        let open = self.slots_after(self.executed.length());
        let mut ordered = open.filter_map(|(_, slot)| slot.pre_prepare?.command());
        !self.machine.has_executed(client, operation)
            && !ordered.any(|other| (other.client, other.operation) == (client, operation))
    }

    /// Assigns the next sequence number to a request.
    pub(super) fn order(&mut self, pbft: &Pbft, request: Signed<Command>, fx: &mut Effects<Pbft>) {
        let (view, sequence) = (self.view(), self.last_accepted() + 1);
        let signed = Signed::new(self.id, Proposal { view, sequence, digest: Digest::Of(request) });
        pbft.multicast(self.id, &Message::PrePrepare(signed), fx);
        self.on_pre_prepare(pbft, signed, fx);
    }

    fn wait_for(&mut self, pbft: &Pbft, request: Signed<Command>, fx: &mut Effects<Pbft>) {
        match self.pending.iter_mut().find(|known| known.body.client == request.body.client) {
            Some(known) if known.body.operation < request.body.operation => *known = request,
            Some(_) => {}
            None => self.pending.push(request),
        }
        if self.is_active() && !self.is_timer_running {
            self.start_timer(pbft, fx);
        }
    }

    /// Executes the committed requests that are next in order.
    pub(super) fn execute(&mut self, pbft: &Pbft, fx: &mut Effects<Pbft>) {
        while let Some(slot) = self.slots.get(&(self.view(), self.executed.length() + 1))
            && slot.is_committed(pbft)
            && let Some(Proposal { sequence, digest, .. }) = slot.proposal()
        {
            self.executed.push(digest);
            fx.note(Note::Executes { sequence, digest });
            let Some(command) = digest.command() else { continue };
            if self.machine.has_executed(command.client, command.operation) {
                fx.note(Note::Client(ClientNote::KnowsCommand));
                continue;
            }
            let result = self.machine.execute(command, true);
            self.replies.insert(command.client, (command.operation, result));
            self.reply(command.client, fx);
            self.failed_views = 0;
        }
        // Only the oldest request restarts the timer, or a primary could starve one client.
        let oldest = self.pending.first().copied();
        self.pending.retain(|it| !self.machine.has_executed(it.body.client, it.body.operation));
        if self.pending.first() != oldest.as_ref() {
            self.restart_timer(pbft, fx);
        }
    }

    fn reply(&self, client: NodeId, fx: &mut Effects<Pbft>) {
        if let Some(&(operation, result)) = self.replies.get(&client) {
            fx.send(client, Message::Reply { view: self.entered(), operation, result });
        }
    }

    /// Gives the primary its full time for the pending requests, if there are any.
    pub(super) fn restart_timer(&mut self, pbft: &Pbft, fx: &mut Effects<Pbft>) {
        if self.pending.is_empty() { self.stop_timer(fx) } else { self.start_timer(pbft, fx) }
    }

    /// Rule 10: the first view change gets the plain timeout, and each further one twice as long.
    pub(super) fn start_timer(&mut self, pbft: &Pbft, fx: &mut Effects<Pbft>) {
        let doublings = self.failed_views.saturating_sub(1).min(DOUBLINGS_MAX);
        fx.set_timer(Timer::ViewChange, Span::exactly(pbft.timeout_us << doublings));
        self.is_timer_running = true;
    }

    pub(super) fn stop_timer(&mut self, fx: &mut Effects<Pbft>) {
        if std::mem::take(&mut self.is_timer_running) {
            fx.cancel_timer(Timer::ViewChange);
        }
    }
}
