//! Tests of the pool, with fake workers.

use splitbrain_maelstrom::{Options, Workload};
use splitbrain_runner::worker::Progress;
use splitbrain_runner::{Invocation, Row, Status};

use super::*;

fn module() -> Module {
    Module { name: "node.wasm".into(), hash: "ab".into(), bytes: Rc::new([0]) }
}

fn job(node_count: u16) -> Job {
    let options = Options { node_count, ..Options::new(Workload::Echo) };
    Job { program: Invocation::default(), options, seed: 1, plan: None }
}

fn tried(seed: u64) -> Reply {
    let verdict = Status::Holds;
    let trace = String::new();
    Reply::Tried(Row {
        seed,
        verdict,
        trace,
        operations: 0,
        ok: 0,
        server_messages: 0,
        faults: None,
    })
}

/// A pool, and the request that each of its workers has yet to answer.
struct Rig {
    pool: Pool,
    asked: BTreeMap<WorkerId, Option<Request>>,
}

impl Rig {
    fn new(cores: usize) -> Rig {
        Rig { pool: Pool::new(cores, true), asked: BTreeMap::new() }
    }

    /// Carries out the actions, and returns the busy workers.
    fn busy(&mut self) -> Vec<WorkerId> {
        for action in self.pool.actions.drain(..) {
            match action {
                Action::Spawn(id) => assert!(self.asked.insert(id, None).is_none()),
                Action::Post(id, request, _) => {
                    assert_eq!(self.asked.insert(id, Some(*request)), Some(None));
                }
                Action::Terminate(id) => assert!(self.asked.remove(&id).is_some()),
                Action::Remember(_) => {}
            }
        }
        self.asked.iter().filter(|(_, request)| request.is_some()).map(|(id, _)| *id).collect()
    }

    fn answer(&mut self, id: WorkerId) {
        self.busy();
        let reply = match self.asked.insert(id, None).flatten().expect("a request") {
            Request::Load => Reply::Loaded { hash: module().hash },
            Request::Try(job) => tried(job.seed),
            _ => Reply::Shrunk(None),
        };
        self.pool.receive(id, reply, Vec::new());
    }

    /// Answers all requests, and returns the most workers that were busy at once.
    fn settle(&mut self) -> usize {
        let mut most = 0;
        while let busy @ [_, ..] = &self.busy()[..] {
            most = most.max(busy.len());
            busy.iter().for_each(|id| self.answer(*id));
        }
        most
    }

    fn wait(&mut self, ms: u32) {
        (0..ms / TICK_MS).for_each(|_| self.pool.tick());
    }

    fn finished(&mut self) -> Vec<(Channel, Option<Failure>)> {
        let finished = self.pool.events.drain(..).filter_map(|event| match event {
            Event::Finished(channel, result) => Some((channel, result.err())),
            _ => None,
        });
        let mut finished: Vec<_> = finished.collect();
        finished.sort_by_key(|(channel, _)| *channel);
        finished
    }
}

fn all_hold(seeds: &[u64]) -> Vec<(Channel, Option<Failure>)> {
    seeds.iter().map(|seed| (Channel::Seed(*seed), None)).collect()
}

#[test]
fn each_seed_runs_once_on_as_many_cores_as_its_nodes_allow() {
    let seeds: Vec<u64> = (1..=30).collect();
    for (cores, nodes, workers) in [(1, 5, 1), (8, 5, 8), (8, 25, 4), (8, 100, 1)] {
        let mut rig = Rig::new(cores);
        rig.pool.try_seeds(&module(), &job(nodes), &seeds);
        assert_eq!(rig.settle(), workers);
        assert_eq!(rig.finished(), all_hold(&seeds));
        assert_eq!(rig.asked.len(), 1);
        rig.wait(IDLE_MS);
        assert!(!rig.pool.has_workers());
    }
}

#[test]
fn the_shown_run_does_not_wait_for_seeds_and_takes_their_room() {
    for (nodes, busy) in [(5, 3), (50, 2)] {
        let mut rig = Rig::new(2);
        rig.pool.try_seeds(&module(), &job(nodes), &[1, 2, 3]);
        rig.pool.start(Channel::Main, Task::Run(module(), job(nodes)));
        assert_eq!(rig.busy().len(), busy);
        assert_eq!(rig.busy().last(), Some(&3));
        rig.settle();
        assert_eq!(rig.finished(), [vec![(Channel::Main, None)], all_hold(&[1, 2, 3])].concat());
    }
}

#[test]
fn nothing_is_heard_of_a_replaced_task_and_its_worker_is_used_again() {
    let mut rig = Rig::new(4);
    rig.pool.start(Channel::Main, Task::Try(module(), job(5)));
    rig.answer(1);
    rig.pool.start(Channel::Main, Task::Shrink(module(), job(5)));
    assert_eq!(rig.settle(), 1);
    assert!(matches!(
        rig.pool.events.make_contiguous(),
        [Event::Finished(_, Ok(Outcome::Shrunk(_)))]
    ));
    rig.pool.cancel(|_| true);
    assert!(rig.pool.events.is_empty());
}

#[test]
fn a_canceled_worker_is_ended_even_if_it_makes_progress() {
    let mut rig = Rig::new(1);
    rig.pool.try_seeds(&module(), &job(5), &[1, 2]);
    rig.answer(1);
    rig.pool.cancel(Channel::is_seed);
    for _ in 0..GRACE_MS / TICK_MS {
        rig.pool.receive(1, Reply::Progress(Progress::default()), Vec::new());
        rig.pool.tick();
    }
    assert_eq!((rig.busy(), rig.finished()), (vec![], vec![]));
}

#[test]
fn the_watchdog_ends_only_a_silent_module() {
    let mut rig = Rig::new(1);
    rig.pool.try_seeds(&module(), &job(5), &[1, 2]);
    let progress = |is_checking| Reply::Progress(Progress { is_checking, ..Progress::default() });
    rig.wait(2 * SILENCE_MAX_MS);
    rig.answer(1);
    rig.pool.receive(1, progress(true), Vec::new());
    rig.wait(2 * SILENCE_MAX_MS);
    for _ in 0..2 {
        rig.pool.receive(1, progress(false), Vec::new());
        rig.wait(SILENCE_MAX_MS - TICK_MS);
    }
    assert_eq!((rig.busy(), rig.finished()), (vec![1], vec![]));
    rig.pool.tick();
    rig.settle();
    let stuck = (Channel::Seed(1), Some(Failure::Unresponsive));
    assert_eq!(rig.finished(), [stuck, (Channel::Seed(2), None)]);
}

#[test]
fn seeds_go_on_with_the_workers_that_start() {
    let mut rig = Rig::new(3);
    rig.pool.try_seeds(&module(), &job(5), &[1, 2, 3, 4]);
    rig.pool.lose(2);
    rig.pool.receive(3, Reply::Crashed("out of memory".into()), Vec::new());
    assert_eq!(rig.settle(), 1);
    assert_eq!(rig.finished(), all_hold(&[1, 2, 3, 4]));
}

#[test]
fn seeds_stop_if_no_worker_starts() {
    let mut rig = Rig::new(2);
    rig.pool.try_seeds(&module(), &job(5), &[1, 2, 3, 4]);
    rig.pool.lose(1);
    rig.pool.lose(2);
    assert!(rig.busy().is_empty());
    assert_eq!(rig.finished(), [(Channel::Seed(2), Some(Failure::NoWorker))]);
}

#[test]
fn without_jspi_only_recordings_get_a_worker() {
    let mut rig = Rig { pool: Pool::new(2, false), asked: BTreeMap::new() };
    rig.pool.start(Channel::Main, Task::Load { name: "node.wasm".into(), bytes: module().bytes });
    assert_eq!(rig.finished(), [(Channel::Main, Some(Failure::NoJspi))]);
    assert!(rig.busy().is_empty());
    rig.pool.start(Channel::Main, Task::Replay(module().bytes));
    assert_eq!(rig.busy(), [1]);
}
