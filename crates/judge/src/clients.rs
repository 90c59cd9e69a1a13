//! An online linearizability checker for clients that are nodes of a protocol. It checks each
//! response as it comes and needs no clock, so the explorer can run it in every schedule.

use std::collections::BTreeSet;

use crate::number::UntimedNumber;
use crate::operation::{Action, Value};
use crate::session::{Access, Session, SessionStep};
use crate::untimed::{Contradiction, UntimedRegister, insert};

/// The observer's memory of all clients and registers.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WatchedClients {
    /// Each client's session as it was seen last.
    sessions: Vec<Option<Session>>,
    registers: Vec<(u8, WatchedRegister)>,
}

/// A register's history, for both of the properties that are judged.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct WatchedRegister {
    history: History,
    /// Somebody has added to the value, or swapped it. Which values are replaced is not followed
    /// from then on.
    has_updates: bool,
    /// The value of each write that was begun and has not ended, sorted.
    unfinished: Vec<Value>,
    /// Values whose write has ended.
    written: BTreeSet<Value>,
    /// Those of them that were not replaced: no write that began after theirs had ended has ended.
    current: Vec<Value>,
    /// Sorted by client.
    open: Vec<OpenOperation>,
}

/// What judges whether a register is linearizable.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum History {
    /// Each value tells which write it is from.
    Register(UntimedRegister),
    /// A value was written twice, or changed.
    Number(UntimedNumber),
    /// A response could not be explained, or there were too many orders to look at.
    NotJudged,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct OpenOperation {
    client: u16,
    action: Action,
    /// The values that were not replaced when it began.
    current: Vec<Value>,
    /// The values whose write has ended since.
    since: Vec<Value>,
}

/// A response that violates a consistency property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct IllegalResponse {
    /// The client that received the response.
    pub client: u16,
    /// The operation, with the value that it returned.
    pub access: Access,
    /// What the response violates.
    pub why: Broken,
}

/// Why a response is illegal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Broken {
    /// The history up to this response is not linearizable.
    NoOrder(Contradiction),
    /// A stale read: the value had been overwritten before the read was invoked.
    Replaced,
}

impl WatchedClients {
    /// Observes a client's session after a step; `None` while the client is down. Returns the
    /// violations of any new response.
    pub fn look(&mut self, client: u16, now: Option<&Session>) -> Vec<IllegalResponse> {
        let index = usize::from(client);
        if self.sessions.len() <= index {
            self.sessions.resize(index + 1, None);
        }
        let before = &mut self.sessions[index];
        if before.as_ref() == now {
            return Vec::new();
        }

        let steps = Session::steps(before.as_ref(), now);
        *before = now.cloned();

        let mut broken = Vec::new();
        for step in steps {
            match step {
                SessionStep::Begun(access) => self.register(access.key).invoke(client, access),
                SessionStep::Answered(access) => {
                    let found = self.register(access.key).respond(client, access);
                    broken.extend(found.into_iter().map(|why| IllegalResponse {
                        client,
                        access,
                        why,
                    }));
                }
                SessionStep::Ended => {
                    for (_, register) in &mut self.registers {
                        register.ended(client);
                    }
                }
            }
        }
        broken
    }

    /// A running client's session as it was seen last.
    pub fn seen(&self, client: u16) -> Option<&Session> {
        self.sessions.get(usize::from(client))?.as_ref()
    }

    /// Returns whether any running client has a pending operation.
    pub fn is_waiting(&self) -> bool {
        self.sessions.iter().flatten().any(|session| session.open.is_some())
    }

    /// Returns whether a register's linearizability is no longer checked: it was violated, or the
    /// history allows too many orders.
    pub fn has_stopped(&self) -> bool {
        self.registers.iter().any(|(_, register)| register.history == History::NotJudged)
    }

    fn register(&mut self, key: u8) -> &mut WatchedRegister {
        let found = self.registers.binary_search_by_key(&key, |(known, _)| *known);
        let index = found.unwrap_or_else(|index| {
            self.registers.insert(index, (key, WatchedRegister::new()));
            index
        });
        &mut self.registers[index].1
    }
}

impl WatchedRegister {
    fn new() -> WatchedRegister {
        WatchedRegister {
            history: History::Register(UntimedRegister::new(None)),
            has_updates: false,
            unfinished: Vec::new(),
            written: BTreeSet::from([None]),
            current: vec![None],
            open: Vec::new(),
        }
    }

    fn invoke(&mut self, client: u16, Access { action, .. }: Access) {
        match action {
            Action::Read(_) => {}
            Action::Write(value) => {
                if self.written.contains(&value) || self.unfinished.contains(&value) {
                    self.judge_as_number();
                }
                let index = self.unfinished.partition_point(|other| *other < value);
                self.unfinished.insert(index, value);
            }
            Action::Update(..) => {
                self.has_updates = true;
                self.judge_as_number();
            }
        }
        let (current, since) = (self.current.clone(), Vec::new());
        insert(&mut self.open, OpenOperation { client, action, current, since });
        let session = u32::from(client);
        match (&mut self.history, action) {
            (History::Register(it), Action::Write(value)) => it.invoke_write(session, value),
            (History::Register(register), _) => register.invoke_read(session),
            (History::Number(number), _) => number.invoke(session, action),
            (History::NotJudged, _) => {}
        }
    }

    fn judge_as_number(&mut self) {
        if let History::Register(register) = &self.history {
            let open = self.open.iter().map(|open| (u32::from(open.client), open.action));
            let number = UntimedNumber::new(register.clone(), open.collect());
            self.history = number.map_or(History::NotJudged, History::Number);
        }
    }

    fn respond(&mut self, client: u16, access: Access) -> Vec<Broken> {
        let open = self.open.iter().position(|open| open.client == client);
        let Some(at) = open else { return Vec::new() };
        let OpenOperation { current, since, .. } = self.open.remove(at);
        let mut broken = Vec::new();
        match access.action {
            Action::Read(value) if !self.has_updates => {
                let may_be_there = [&current, &since, &self.unfinished];
                let may_be_there = may_be_there.iter().any(|values| values.contains(&value));
                let was_replaced = self.written.contains(&value) && !may_be_there;
                broken.extend(was_replaced.then_some(Broken::Replaced));
            }
            Action::Write(value) => {
                if let Ok(index) = self.unfinished.binary_search(&value) {
                    self.unfinished.remove(index);
                }
                self.written.insert(value);
                self.current.retain(|other| since.binary_search(other).is_ok());
                insert(&mut self.current, value);
                self.open.iter_mut().for_each(|open| insert(&mut open.since, value));
            }
            Action::Read(_) | Action::Update(..) => {}
        }
        let contradiction = self.history.respond(u32::from(client), access.action.value());
        broken.extend(contradiction.map(Broken::NoOrder));
        broken
    }

    fn ended(&mut self, client: u16) {
        self.open.retain(|open| open.client != client);
        match &mut self.history {
            History::Register(register) => register.session_ended(u32::from(client)),
            History::Number(number) => number.session_ended(u32::from(client)),
            History::NotJudged => {}
        }
    }
}

impl History {
    /// Takes a response, and returns why no order explains it, if that is so.
    fn respond(&mut self, session: u32, value: Value) -> Option<Contradiction> {
        let contradiction = match self {
            History::Register(register) => Some(register.respond(session, value).err()?),
            History::Number(number) => match number.respond(session, value) {
                Some(true) => return None,
                Some(false) => Some(Contradiction::NoWay),
                None => None,
            },
            History::NotJudged => None,
        };
        *self = History::NotJudged;
        contradiction
    }
}
