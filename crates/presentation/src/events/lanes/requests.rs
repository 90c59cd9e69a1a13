//! Reconstructs the requests of external clients from the steps that nodes took for them.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::events::lanes::isolation::{ClientTransaction, TransactionAccess};
use crate::events::lanes::{At, ClientOperation, Lanes, NamedKey, OperationEnd};

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Ok,
    /// The operation has not happened and never will.
    Fail,
    /// The operation may have happened.
    Unknown,
}

/// The parts of a node's event that may concern clients.
pub struct Reaction<'a, P: Protocol> {
    pub node: NodeId,
    pub request: Option<&'a P::Request>,
    pub notes: Vec<&'a P::Note>,
    pub answers: Vec<&'a P::Response>,
    /// The node's state after the event; `None` if it is down.
    pub state: Option<&'a P::State>,
}

/// A step that a node took for a client. A request has a name, which also identifies its writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestStep {
    /// A client sends a request. One without a name is refused at once.
    Asked {
        request: Option<String>,
        accesses: Vec<KeyAccess>,
    },
    /// The request reads a key, and sees the writes of the requests in `written_by`, in any order.
    Found {
        request: String,
        key: String,
        written_by: Writers,
    },
    /// The request's write to a key is ordered after all earlier writes to that key.
    Wrote {
        request: String,
        key: String,
    },
    Ended {
        request: String,
        outcome: Outcome,
    },
    /// The node gives up its oldest request for the key.
    GaveUp {
        key: String,
    },
    /// The node crashed, so none of its pending requests will get a response.
    Crashed,
}

/// The names of the requests whose writes a read sees. They are listed on demand, because a
/// transaction sees all earlier ones, and a list for each would take quadratic memory.
#[derive(Clone)]
pub struct Writers(Arc<dyn Fn() -> Vec<String> + Send + Sync>);

impl Writers {
    pub fn new(list: impl Fn() -> Vec<String> + Send + Sync + 'static) -> Writers {
        Writers(Arc::new(list))
    }

    fn names(&self) -> Vec<String> {
        (self.0)()
    }
}

impl PartialEq for Writers {
    fn eq(&self, other: &Writers) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.names() == other.names()
    }
}

impl Eq for Writers {}

impl fmt::Debug for Writers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.names().fmt(f)
    }
}

/// The name in `written_by` of [`RequestStep::Found`] that stands for a key's initial value.
pub const FIRST: &str = "";

/// What a request does to a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyAccess {
    pub key: String,
    pub writes: bool,
    /// Whether the key has an initial value.
    pub is_stored: bool,
}

/// A step with its node and its event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedStep {
    pub node: NodeId,
    pub at: At,
    pub step: RequestStep,
}

struct Request {
    name: Option<String>,
    node: NodeId,
    session: u32,
    asked: At,
    end: OperationEnd,
    accesses: Vec<KeyAccess>,
    /// For each key that the request read, the names of the requests whose writes it saw.
    found: BTreeMap<String, Writers>,
}

/// All requests of a run.
#[derive(Default)]
pub(crate) struct Requests {
    list: Vec<Request>,
    /// Keys and the names of the requests that wrote them, in order. Of equal ones, the last
    /// counts.
    writes: Vec<(String, String)>,
    /// The idle sessions, each with its node. A request that arrives while all of its node's
    /// sessions are busy starts a new one.
    free: Vec<(NodeId, u32)>,
    sessions: u32,
}

impl Requests {
    pub fn new(steps: &[TimedStep]) -> Requests {
        let mut requests = Requests::default();
        for TimedStep { node, at, step } in steps {
            requests.take(*node, *at, step);
        }
        requests
    }

    fn take(&mut self, node: NodeId, at: At, step: &RequestStep) {
        match step {
            RequestStep::Asked { request, accesses } => self.begin(node, at, request, accesses),
            RequestStep::Found { request, key, written_by } => {
                if let Some(index) = self.open(request) {
                    self.list[index].found.insert(key.clone(), written_by.clone());
                }
            }
            RequestStep::Wrote { request, key } => {
                self.writes.push((key.clone(), request.clone()));
            }
            RequestStep::Ended { request, outcome } => {
                if let Some(index) = self.open(request) {
                    self.end(index, at, *outcome);
                }
            }
            RequestStep::GaveUp { key } => {
                let is_for =
                    |request: &Request| request.accesses.iter().any(|access| access.key == *key);
                let oldest = |request: &Request| {
                    request.is_open() && request.node == node && is_for(request)
                };
                if let Some(index) = self.list.iter().position(oldest) {
                    self.end(index, at, Outcome::Unknown);
                }
            }
            RequestStep::Crashed => {
                for index in 0..self.list.len() {
                    if self.list[index].is_open() && self.list[index].node == node {
                        self.end(index, at, Outcome::Unknown);
                    }
                }
            }
        }
    }

    fn begin(&mut self, node: NodeId, at: At, name: &Option<String>, accesses: &[KeyAccess]) {
        let free = self.free.iter().position(|(of, _)| *of == node);
        let session = free.map(|place| self.free.remove(place).1).unwrap_or_else(|| {
            self.sessions += 1;
            self.sessions - 1
        });
        self.list.push(Request {
            name: name.clone(),
            node,
            session,
            asked: at,
            end: OperationEnd::Open,
            accesses: accesses.to_vec(),
            found: BTreeMap::new(),
        });
        if name.is_none() {
            self.end(self.list.len() - 1, at, Outcome::Fail);
        }
    }

    /// The index of the latest request with this name, if it is still pending.
    fn open(&self, name: &str) -> Option<usize> {
        let index = self.list.iter().rposition(|request| request.name.as_deref() == Some(name))?;
        self.list[index].is_open().then_some(index)
    }

    fn end(&mut self, index: usize, at: At, outcome: Outcome) {
        let request = &mut self.list[index];
        let writes = request.accesses.iter().any(|access| access.writes);
        request.end = match outcome {
            Outcome::Ok => OperationEnd::Answered(at),
            Outcome::Unknown if writes => OperationEnd::Abandoned(at),
            // A read without an answer has had no effect.
            Outcome::Fail | Outcome::Unknown => OperationEnd::Failed(at),
        };
        // A client that does not know whether it has written asks for nothing more.
        if !matches!(request.end, OperationEnd::Abandoned(_)) {
            self.free.push((request.node, request.session));
            self.free.sort_unstable();
        }
    }

    /// The invocation and the response of each request that succeeded.
    pub fn answered(&self) -> impl Iterator<Item = (At, At)> {
        self.list.iter().filter_map(|request| match request.end {
            OperationEnd::Answered(at) => Some((request.asked, at)),
            _ => None,
        })
    }

    /// Appends the requests to `lanes` as single-key reads and writes. The n-th write has the value
    /// n.
    pub fn operations(&self, lanes: &mut Lanes) {
        let mut values: BTreeMap<&str, Option<i64>> = BTreeMap::from([(FIRST, Some(0))]);
        let mut count = 0;
        for Request { name, accesses, .. } in &self.list {
            if accesses.iter().any(|access| access.writes) {
                count += 1;
                let Some(name) = name else { continue };
                // After the loss of a disk a node may give a name twice: then it names no value.
                values.entry(name).and_modify(|value| *value = None).or_insert(Some(count));
            }
        }

        let mut written = 0;
        for request in &self.list {
            let Some(access) = request.accesses.first() else { continue };
            written += i64::from(access.writes);
            let Ok(key) = u8::try_from(lanes.key(access)) else { continue };
            let found = request.found.get(&access.key).and_then(|it| it.names().into_iter().next());
            let action = match found.map(|name| values.get(name.as_str()).copied().flatten()) {
                _ if access.writes => Action::Write(Some(written)),
                Some(None) => continue,
                found => Action::Read(found.flatten()),
            };
            lanes.operations.push(ClientOperation {
                client: request.node,
                session: request.session,
                access: Access { key, action },
                asked: request.asked,
                end: request.end,
            });
        }
    }

    /// Appends the requests to `lanes` as transactions. A key's versions are numbered in write
    /// order.
    pub fn transactions(&self, lanes: &mut Lanes) {
        let mut versions: BTreeMap<(&str, &str), i64> = BTreeMap::new();
        let mut latest: BTreeMap<&str, i64> = BTreeMap::new();

        // What was never carried out comes behind all others.
        let planned = self.list.iter().flat_map(|request| {
            let writes = request.accesses.iter().filter(|access| access.writes);
            writes.map(|access| (access.key.as_str(), request.name.as_deref().unwrap_or_default()))
        });
        let written = self.writes.iter().map(|(key, name)| (key.as_str(), name.as_str()));
        let mut last_places: BTreeMap<(&str, &str), i64> = BTreeMap::new();
        for (write, place) in written.clone().zip(0..) {
            *last_places.entry(write).or_default() = place;
        }
        let written = written.zip(0..).filter(|(write, place)| last_places[write] == *place);
        for (key, name) in written.map(|(write, _)| write).chain(planned) {
            versions.entry((key, name)).or_insert_with(|| {
                let latest = latest.entry(key).or_default();
                *latest += 1;
                *latest
            });
        }

        for request in &self.list {
            let name = request.name.as_deref().unwrap_or_default();
            let accesses = request.accesses.iter().map(|access| {
                let version = |name: &str| versions.get(&(access.key.as_str(), name)).copied();
                let found = request.found.get(&access.key).map(|writers| {
                    let mut found: Vec<i64> =
                        writers.names().iter().filter_map(|name| version(name)).collect();
                    found.sort_unstable();
                    found
                });
                let made = if access.writes { version(name) } else { None };
                TransactionAccess { key: lanes.key(access), found, made }
            });
            let accesses = accesses.collect();
            lanes.transactions.push(ClientTransaction {
                name: name.to_string(),
                node: request.node,
                session: request.session,
                accesses,
                asked: request.asked,
                end: request.end,
            });
        }
    }
}

impl Request {
    fn is_open(&self) -> bool {
        self.end == OperationEnd::Open
    }
}

impl Lanes {
    /// The index of the accessed key in `keys`, to which it is added if it is new.
    fn key(&mut self, access: &KeyAccess) -> u32 {
        let known = self.keys.iter().position(|key| key.name == access.key);
        let place = known.unwrap_or_else(|| {
            let first = access.is_stored.then_some(0);
            self.keys.push(NamedKey { name: access.key.clone(), first });
            self.keys.len() - 1
        });
        place as u32
    }
}
