//! The ledger of requests: what has become of each one. It is built from request and reply events
//! alone, so it is whole even where the history for linearizability is not.

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::events::lanes::At;

/// What a request's node knows of it at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Waiting {
        is_retried: bool,
    },
    Answered {
        at: Time,
        is_retried: bool,
    },
    /// Its node was down, or crashed before the answer.
    Dropped,
}

/// A request that a node has taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub node: NodeId,
    pub asked: At,
    /// Its read or write, once a client node has begun that. With the answer, it has the result.
    pub access: Option<Access>,
    /// The event that began it, and what it was without its result.
    begun: Option<(u32, Access)>,
    /// What its answer is recognized by, if its node answers in any order.
    subject: Option<Subject>,
    /// The kind of the first message that was sent for it, with the event that sent it.
    pub first_sent: Option<(u8, u32)>,
    /// The first event in which a client sent that kind again.
    retried: Option<u32>,
    /// The event that ended it, and whether that answered it.
    pub end: Option<(At, bool)>,
}

/// What a node knows a request of an outside client by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Subject {
    pub name: String,
    pub keys: Vec<String>,
}

/// The open request of a node that an answer belongs to.
#[derive(Clone, Copy)]
pub(crate) enum Addressee<'a> {
    Oldest,
    /// The one that was taken in this event.
    AskedIn(u32),
    Named(&'a str),
    /// The oldest for this key.
    OfKey(&'a str),
}

impl Request {
    fn is(&self, addressee: Addressee) -> bool {
        let subject = self.subject.as_ref();
        match addressee {
            Addressee::Oldest => true,
            Addressee::AskedIn(event) => self.asked.event == event,
            Addressee::Named(name) => subject.is_some_and(|it| it.name == name),
            Addressee::OfKey(key) => subject.is_some_and(|it| it.keys.iter().any(|own| own == key)),
        }
    }

    /// The event that answered it.
    pub fn answered(&self) -> Option<At> {
        self.end.and_then(|(at, is_answered)| is_answered.then_some(at))
    }

    /// Whether its node was down when it was asked, so that it ended at once without an answer.
    pub fn was_node_down(&self) -> bool {
        matches!(self.end, Some((at, false)) if at == self.asked)
    }

    /// Its fate after so many events.
    pub fn fate(&self, applied: u32) -> Fate {
        let is_retried = self.retried.is_some_and(|event| event < applied);
        match self.end.filter(|(at, _)| at.event < applied) {
            Some((at, true)) => Fate::Answered { at: at.time, is_retried },
            Some((_, false)) => Fate::Dropped,
            None => Fate::Waiting { is_retried },
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    /// In the order in which they were taken.
    pub requests: Vec<Request>,
    /// The indices of those that have not ended.
    open: Vec<usize>,
}

impl Ledger {
    /// The fate of the request on which a node works after so many events, or else of its last.
    pub(crate) fn latest_fate(&self, node: NodeId, applied: u32) -> Option<Fate> {
        let taken = self.requests.partition_point(|request| request.asked.event < applied);
        let mut latest = None;
        for request in self.requests[..taken].iter().rev().filter(|it| it.node == node) {
            let fate = request.fate(applied);
            if !matches!(fate, Fate::Waiting { .. }) {
                return latest.or(Some(fate));
            }
            // Those that came later are queued behind it.
            latest = Some(fate);
        }
        latest
    }

    pub(crate) fn begin(&mut self, node: NodeId, asked: At, subject: Option<Subject>) {
        self.open.push(self.requests.len());
        let (access, begun, first_sent, retried, end) = (None, None, None, None, None);
        self.requests.push(Request {
            node,
            asked,
            access,
            begun,
            subject,
            first_sent,
            retried,
            end,
        });
    }

    /// Records the read or write of a client's oldest request. A client that has none has made a
    /// request of its own.
    pub(crate) fn set_access(&mut self, client: NodeId, at: At, access: Access) {
        let position = self.oldest_open(client, Addressee::Oldest).unwrap_or(self.open.len());
        if position == self.open.len() {
            self.begin(client, at, None);
        }
        let request = &mut self.requests[self.open[position]];
        request.access = Some(access);
        request.begun.get_or_insert((at.event, access));
    }

    /// Records a message that a client sends while it has a request.
    pub(crate) fn send(&mut self, client: NodeId, kind: u8, event: u32) {
        let Some(position) = self.oldest_open(client, Addressee::Oldest) else { return };
        let request = &mut self.requests[self.open[position]];
        let (first_kind, first_event) = *request.first_sent.get_or_insert((kind, event));
        if kind == first_kind && event > first_event {
            request.retried.get_or_insert(event);
        }
    }

    /// Ends one of a node's requests. Returns whether there was such a one.
    pub(crate) fn end(&mut self, node: NodeId, addressee: Addressee, end: (At, bool)) -> bool {
        let Some(position) = self.oldest_open(node, addressee) else { return false };
        self.requests[self.open.remove(position)].end = Some(end);
        true
    }

    fn oldest_open(&self, node: NodeId, addressee: Addressee) -> Option<usize> {
        self.open.iter().position(|index| {
            let request = &self.requests[*index];
            request.node == node && request.is(addressee)
        })
    }

    /// Keeps what happened in the first `count` events.
    pub(crate) fn truncate(&mut self, count: u32) {
        self.requests.truncate(self.requests.partition_point(|it| it.asked.event < count));
        self.open.clear();
        for (index, request) in self.requests.iter_mut().enumerate() {
            request.begun.take_if(|(event, _)| *event >= count);
            request.first_sent.take_if(|(_, event)| *event >= count);
            request.retried.take_if(|event| *event >= count);
            request.end.take_if(|(at, _)| at.event >= count);
            if request.end.is_none() {
                request.access = request.begun.map(|(_, access)| access);
                self.open.push(index);
            }
        }
    }
}
