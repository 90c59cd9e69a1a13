//! The client: gets the versions of a key, merges them, and puts its change.

use splitbrain_judge::session::Session;
use splitbrain_sim::protocol::{NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::dynamo::{
    Call, Change, Data, Dynamo, Fx, Message, Note, Record, Request, ServerId, Siblings, Timer,
};
use crate::register_clients::workload::OperationId;
use crate::view::phrases::Phrases;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    id: NodeId,
    operation: OperationId,
    coordinator: ServerId,
    /// The first one is open, and the others wait their turn.
    pub requests: Vec<Request>,
    pub phase: Phase,
    /// Its reads and writes of registers, which are judged.
    pub session: Session,
    /// What it found or wrote last.
    pub knows: Option<Data>,
    /// Its latest change that was acknowledged.
    pub written: Option<Change>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Getting,
    Putting { got: Siblings, data: Data },
}

impl Client {
    /// Each client begins with another home.
    pub fn start(dynamo: &Dynamo, id: NodeId, disk: &Record, fx: &mut Fx) -> Client {
        let start = disk.starts.saturating_add(1);
        fx.write_forced(Record { starts: start, ..Record::default() });
        Client {
            id,
            operation: OperationId { start, number: 0 },
            coordinator: ServerId(id.0 % dynamo.homes),
            requests: Vec::new(),
            phase: Phase::Getting,
            session: Session::default(),
            knows: None,
            written: None,
        }
    }

    pub fn on_request(&mut self, dynamo: &Dynamo, request: Request, fx: &mut Fx) {
        self.requests.push(request);
        if self.requests.len() == 1 {
            self.begin(dynamo, fx);
        }
    }

    fn begin(&mut self, dynamo: &Dynamo, fx: &mut Fx) {
        let Some(request) = self.requests.first() else { return };
        if let Request::Register(access) = request {
            self.session.invoke(*access);
        }
        self.operation.number = self.operation.number.saturating_add(1);
        self.ask(dynamo, fx);
    }

    /// The change that the client is putting, and the versions that it has read for it.
    pub(super) fn putting(&self) -> Option<(Change, &Siblings)> {
        let Phase::Putting { got, data } = &self.phase else { return None };
        Some((Change { client: self.id, operation: self.operation, data: *data }, got))
    }

    /// The call whose answer the client waits for.
    fn call(&self) -> Option<Call> {
        let (key, is_put) = (self.requests.first()?.key(), self.phase != Phase::Getting);
        Some(Call { client: self.id, operation: self.operation, is_put, key })
    }

    fn ask(&self, dynamo: &Dynamo, fx: &mut Fx) {
        let Some(call) = self.call() else { return };
        let message = match &self.phase {
            Phase::Getting => Message::Get(call),
            Phase::Putting { got, data } => Message::Put(call, got.context(), *data),
        };
        fx.send(dynamo.node_of(self.coordinator), message);
        fx.set_timer(Timer::Retry, Span::exactly(dynamo.retry_us()));
    }

    pub(crate) fn ask_next_home(&mut self, dynamo: &Dynamo, fx: &mut Fx) {
        self.coordinator = ServerId((self.coordinator.0 + 1) % dynamo.homes);
        self.ask(dynamo, fx);
    }

    /// The client stays with the coordinator that has answered.
    pub fn on_message(&mut self, dynamo: &Dynamo, from: NodeId, message: &Message, fx: &mut Fx) {
        let (Message::Found(call, _) | Message::Done(call)) = message else { return };
        if self.call() != Some(*call) {
            return;
        }
        self.coordinator = dynamo.server_of(from).unwrap_or(self.coordinator);
        if let Message::Found(_, siblings) = message {
            self.on_found(dynamo, siblings, fx);
        } else if let Phase::Putting { data, .. } = self.phase {
            self.written = Some(Change { client: self.id, operation: self.operation, data });
            fx.note(Note::HasWritten(data));
            self.finish(dynamo, data, fx);
        }
    }

    /// Rule 2: the client merges siblings, and its change replaces all of them.
    fn on_found(&mut self, dynamo: &Dynamo, siblings: &Siblings, fx: &mut Fx) {
        let request = self.requests[0];
        let values = siblings.iter().map(|version| version.change.data);
        let found = values.fold(request.key().empty(), Data::merge);
        if siblings.iter().count() > 1 {
            fx.note(Note::Merges(siblings.clone()));
        }
        if let Some(data) = request.change(found) {
            self.phase = Phase::Putting { got: siblings.clone(), data };
            return self.ask(dynamo, fx);
        }
        fx.note(Note::Finds(found));
        self.finish(dynamo, found, fx);
    }

    fn finish(&mut self, dynamo: &Dynamo, data: Data, fx: &mut Fx) {
        if let Data::Register(_, value) = data {
            self.session.respond(value);
        }
        self.requests.remove(0);
        self.phase = Phase::Getting;
        self.knows = Some(data);
        fx.cancel_timer(Timer::Retry);
        fx.reply(data);
        self.begin(dynamo, fx);
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let mut rows = vec![("coordinator", self.coordinator.to_string())];
        rows.extend(self.requests.first().map(|open| ("operation", open.phrased(phrases))));
        if let Phase::Putting { got, .. } = &self.phase {
            rows.extend(got.iter().map(|version| ("replaces", version.phrased(phrases))));
        }
        rows.extend(self.knows.map(|data| ("answer", data.phrased(phrases))));
        rows
    }
}
