//! A home as the coordinator of a get or a put: it asks the other servers and answers the client.

use litemap::LiteMap;
use splitbrain_sim::time::Span;

use crate::dynamo::{
    Call, Change, Data, Dynamo, Fx, Message, Note, PATIENCE_US, Server, ServerId, Siblings, Timer,
    VectorClock, Version,
};
use crate::view::phrases::Phrases;

/// A call that a server coordinates.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Task {
    pub(super) call: Call,
    /// For each home the server that was asked last: itself, or a spare one.
    asked: Vec<ServerId>,
    /// The servers that have answered. For a get, each has the versions that it holds.
    pub(super) answers: LiteMap<ServerId, Siblings>,
    /// Nobody is left to ask. The task waits for its quorum, and for nothing more.
    is_overdue: bool,
}

impl Task {
    pub(super) fn needed(&self, dynamo: &Dynamo) -> usize {
        usize::from(if self.call.is_put { dynamo.write_quorum } else { dynamo.read_quorum })
    }

    fn has_quorum(&self, dynamo: &Dynamo) -> bool {
        self.answers.len() >= self.needed(dynamo)
    }

    /// The homes for which nobody has answered.
    fn silent_homes(&self) -> Vec<ServerId> {
        let is_silent = |server: &ServerId| !self.answers.contains_key(server);
        let homes = (0..).map(ServerId).zip(&self.asked);
        let silent = homes.filter(|(home, asked)| is_silent(home) && is_silent(asked));
        silent.map(|(home, _)| home).collect()
    }

    /// The newest of all versions that were heard of.
    fn heard(&self, dynamo: &Dynamo) -> Siblings {
        let mut all = Siblings::default();
        self.answers.values().for_each(|siblings| all.add_all(dynamo, siblings));
        all
    }

    fn answer_client(&self, dynamo: &Dynamo, fx: &mut Fx) {
        let answer = match self.call.is_put {
            true => Message::Done(self.call),
            false => Message::Found(self.call, self.heard(dynamo)),
        };
        fx.send(self.call.client, answer);
    }

    pub(crate) fn row_in(&self, dynamo: &Dynamo, phrases: Phrases) -> (&'static str, String) {
        let label = if self.call.is_put { "stored" } else { "responses" };
        (label, phrases.fill("{} of {}", &[&self.answers.len(), &self.needed(dynamo)]))
    }
}

impl Server {
    fn find_task(&self, call: Call) -> Result<usize, usize> {
        self.tasks.binary_search_by_key(&call, |task| task.call)
    }

    /// Makes a version of a put, unless it has one of it. It is on disk before anybody hears of it,
    /// so that its number is never given again.
    pub(super) fn add_version(
        &mut self,
        dynamo: &Dynamo,
        Call { client, operation, key, .. }: Call,
        context: VectorClock,
        data: Data,
        fx: &mut Fx,
    ) {
        let change = Change { client, operation, data };
        let mut siblings = self.versions(dynamo, key);
        if siblings.iter().any(|version| version.change == change && version.context == context) {
            return;
        }
        let number = siblings.context().join(context).of(self.id).saturating_add(1);
        let (written_us, coordinator) = (fx.clock_us(), self.id);
        siblings.add(dynamo, Version { written_us, context, coordinator, number, change });
        self.store(dynamo, (self.id, key), &siblings, fx);
    }

    /// Rule 1: asks all homes. If the client asks again, the answers so far still count.
    pub(super) fn coordinate(&mut self, dynamo: &Dynamo, call: Call, fx: &mut Fx) {
        let is_given_up = |task: &Task| {
            task.call.client == call.client && task.call < call && !task.has_quorum(dynamo)
        };
        self.tasks.retain(|task| !is_given_up(task));
        let known = self.find_task(call).map(|index| self.tasks.remove(index).answers);
        let (asked, answers) = (dynamo.home_ids().collect(), known.unwrap_or_default());
        let mut task = Task { call, asked, answers, is_overdue: false };
        let own = if call.is_put { Siblings::default() } else { self.versions(dynamo, call.key) };
        task.answers.insert(self.id, own);
        if task.has_quorum(dynamo) {
            task.answer_client(dynamo, fx);
        }
        let silent = task.silent_homes();
        for home in &silent {
            self.ask(dynamo, call, *home, *home, fx);
        }
        if !silent.is_empty() {
            fx.set_timer(Timer::Patience(call), Span::exactly(PATIENCE_US));
            self.tasks.insert(self.tasks.partition_point(|other| other.call < call), task);
        }
    }

    /// A put sends all siblings: whoever has a version must know the coordinator's earlier ones, as
    /// its context covers them.
    fn ask(&self, dynamo: &Dynamo, call: Call, server: ServerId, home: ServerId, fx: &mut Fx) {
        let question = match call.is_put {
            true => Message::Store(call, home, self.versions(dynamo, call.key)),
            false => Message::Query(call),
        };
        fx.send(dynamo.node_of(server), question);
    }

    pub(super) fn on_answer(
        &mut self,
        dynamo: &Dynamo,
        call: Call,
        from: ServerId,
        siblings: Siblings,
        fx: &mut Fx,
    ) {
        let Ok(index) = self.find_task(call) else { return };
        let task = &mut self.tasks[index];
        let had_quorum = task.has_quorum(dynamo);
        task.answers.insert(from, siblings);
        if !task.has_quorum(dynamo) {
            return;
        }
        if !had_quorum {
            task.answer_client(dynamo, fx);
        }
        if dynamo.repairs && !call.is_put {
            self.repair(dynamo, index, fx);
        }
        if self.tasks[index].is_overdue || self.tasks[index].silent_homes().is_empty() {
            self.tasks.remove(index);
            fx.cancel_timer(Timer::Patience(call));
        }
    }

    /// Rule 4: homes that have answered with something older get the newest versions.
    fn repair(&mut self, dynamo: &Dynamo, index: usize, fx: &mut Fx) {
        let task = &mut self.tasks[index];
        let (key, newest) = (task.call.key, task.heard(dynamo));
        for (server, siblings) in task.answers.iter_mut() {
            if server.0 < dynamo.homes && *server != self.id && *siblings != newest {
                fx.note(Note::Repairs(*server));
                fx.send(dynamo.node_of(*server), Message::Repair(key, newest.clone()));
                *siblings = newest.clone();
            }
        }
        self.store(dynamo, (self.id, key), &newest, fx);
    }

    /// Rule 3: the next spare servers stand in for silent ones. A put does so even if it has its
    /// quorum, to have N copies.
    pub(crate) fn ask_spares(&mut self, dynamo: &Dynamo, call: Call, fx: &mut Fx) {
        let Ok(index) = self.find_task(call) else { return };
        let task = &self.tasks[index];
        let last = task.asked.iter().max().copied();
        let spares = dynamo.preference_list().filter(|server| Some(*server) > last);
        let pairs: Vec<_> = task.silent_homes().into_iter().zip(spares).collect();
        if task.has_quorum(dynamo) && (pairs.is_empty() || !call.is_put) {
            self.tasks.remove(index);
            return;
        }
        for &(home, spare) in &pairs {
            self.tasks[index].asked[usize::from(home.0)] = spare;
            fx.note(Note::AsksSpare { spare, home });
            self.ask(dynamo, call, spare, home, fx);
        }
        self.tasks[index].is_overdue = pairs.is_empty();
        if !pairs.is_empty() {
            fx.set_timer(Timer::Patience(call), Span::exactly(PATIENCE_US));
        }
    }
}
