//! Numbers that clients add to and compare: what is said without a clock, answer by answer, against
//! the general search.

use std::collections::BTreeMap;

use proptest::prelude::*;
use splitbrain_judge::clients::WatchedClients;
use splitbrain_judge::judge;
use splitbrain_judge::operation::{Action, Operation, Outcome, Update, Value, history_until};
use splitbrain_judge::session::{Access, Session};
use splitbrain_judge::verdict::{Level, Verdict};
use splitbrain_testkit::property::{check, one_in};

use crate::calls::{Call, Event, calls, events};
use crate::definitions;
use crate::generated::broken;

const KEY: u8 = b'x';
/// Stands for a number that nobody knows.
const ANY: Value = Some(-1);

#[derive(Default)]
struct Client {
    session: Session,
    /// What its operation will find, if it has happened before its answer comes.
    found: Option<Value>,
    name: u32,
}

#[derive(Debug)]
struct PlannedAction {
    action: Action,
    /// It takes effect at its invocation, not at its response.
    is_early: bool,
    /// The client crashes before the response.
    crashes: bool,
    /// The response is 1, whatever the replica holds.
    is_wrong: bool,
}

fn steps(action: impl Strategy<Value = Action>) -> impl Strategy<Value = Vec<Call<PlannedAction>>> {
    let step = (action, one_in(2), one_in(8), one_in(12)).prop_map(
        |(action, is_early, crashes, is_wrong)| PlannedAction {
            action,
            is_early,
            crashes,
            is_wrong,
        },
    );
    calls(3, 14, step)
}

/// Reads, updates, and writes of distinct values.
fn updates() -> impl Strategy<Value = Vec<Call<PlannedAction>>> {
    let action = (0..6, 0..=3_i64).prop_map(|(kind, from)| match kind {
        0 | 1 => Action::Read(None),
        2 => Action::Write(None),
        3 => Action::Update(Update::Swap { from, to: 2 }, None),
        _ => Action::Update(Update::Add(1), None),
    });
    steps(action).prop_map(|mut calls| {
        for (call, number) in calls.iter_mut().zip(1..) {
            if let Action::Write(value) = &mut call.what.action {
                *value = Some(10 * number);
            }
        }
        calls
    })
}

fn reads_and_repeated_writes() -> impl Strategy<Value = Vec<Call<PlannedAction>>> {
    steps((any::<bool>(), 1..=6_i64).prop_map(|(is_write, value)| {
        if is_write { Action::Write(Some(value)) } else { Action::Read(None) }
    }))
}

fn addition_first() -> impl Strategy<Value = Vec<Call<PlannedAction>>> {
    updates().prop_map(|mut calls| {
        if let Some(first) = calls.first_mut() {
            first.what.action = Action::Update(Update::Add(1), None);
        }
        calls
    })
}

/// Lets clients ask one copy, which is wrong now and then. Returns the history, and the operation
/// whose answer the watcher could not explain.
fn run(calls: &[Call<PlannedAction>]) -> (Vec<Operation>, Option<usize>) {
    let (mut operations, mut watched) = (Vec::<Operation>::new(), WatchedClients::default());
    let (mut copy, mut found_broken): (Value, Option<usize>) = (None, None);
    let mut clients = [0, 1, 2].map(|name| Client { name, ..Client::default() });
    for (place, event) in events(calls).take(24) {
        let (Event::Invocation(at) | Event::Response(at)) = event;
        let PlannedAction { action, is_early, crashes, is_wrong } = calls[at].what;
        let id = calls[at].session as u16;
        let client = &mut clients[usize::from(id)];
        if event == Event::Invocation(at) {
            client.session.invoke(Access { key: KEY, action });
            client.found = is_early.then(|| apply(&mut copy, action));
            let (session, key, asked) = (client.name, u32::from(KEY), place);
            let outcome = Outcome::Unknown;
            operations.push(Operation { session, key, action, asked, outcome });
            watched.look(id, Some(&client.session));
            continue;
        }
        if crashes {
            watched.look(id, None);
            *client = Client { name: place + 10, ..Client::default() };
            continue;
        }
        let found = client.found.take().unwrap_or_else(|| apply(&mut copy, action));
        let found = if is_wrong { Some(1) } else { found };
        operations[at].action = action.finding(found);
        operations[at].outcome = Outcome::Ok(place);
        client.session.respond(found);
        let is_broken = !watched.look(id, Some(&client.session)).is_empty();
        found_broken = found_broken.or(is_broken.then_some(at));
    }
    (operations, found_broken)
}

/// The action happens; returns what it finds.
fn apply(copy: &mut Value, action: Action) -> Value {
    let found = *copy;
    *copy = action.finding(found).result();
    found
}

fn answered(operation: &Operation) -> Option<u32> {
    if let Outcome::Ok(place) = operation.outcome { Some(place) } else { None }
}

fn searched(operations: &[Operation]) -> Option<usize> {
    broken(&splitbrain_judge::judge_linearizable(operations, &BTreeMap::new()))
}

/// Whether some choice of writes for the reads from `next` on makes the history hold at a level, by
/// the definitions. An update is a read and a write here, and values name their writes.
fn holds_somehow(
    named: &mut Vec<Operation>,
    sources: &[Vec<Value>],
    next: usize,
    level: Level,
) -> bool {
    let Some(values) = sources.get(next) else { return definitions::holds(named, level) };
    if matches!(named[next].action, Action::Write(_)) {
        return holds_somehow(named, sources, next + 1, level);
    }
    values.iter().any(|value| {
        named[next].action = Action::Read(*value);
        holds_somehow(named, sources, next + 1, level)
    })
}

/// The halves of all operations, and of each read the names of the writes that it may have found.
/// Each addition without an answer may have made one more of any number. What is asked for later
/// is found only with foresight.
fn halves(operations: &[Operation], has_foresight: bool) -> (Vec<Operation>, Vec<Vec<Value>>) {
    let (mut named, mut values) = (Vec::<Operation>::new(), Vec::new());
    let may_find = |number| {
        let mut others = operations.iter().filter(|other| match (other.action, other.outcome) {
            (Action::Read(_), _) => false,
            (Action::Update(Update::Add(_), _), Outcome::Unknown) => true,
            (Action::Update(Update::Swap { from, to }, _), Outcome::Unknown) => {
                from != to && to == number
            }
            (action, _) => action.result() == Some(number),
        });
        number == 0 || others.next().is_some()
    };
    for operation in operations {
        let is_write = matches!(operation.action, Action::Write(_));
        let is_answered = matches!(operation.outcome, Outcome::Ok(_));
        if !is_write && is_answered {
            named.push(Operation { action: Action::Read(None), ..*operation });
            values.push(operation.action.value());
        }
        if is_write || !is_answered || operation.action.changes() {
            let made = match operation.action {
                Action::Read(_) => continue,
                Action::Update(Update::Add(_), _) if !is_answered => ANY,
                Action::Update(Update::Swap { from, to }, _) if !is_answered => {
                    if from == to || !may_find(from) {
                        continue;
                    }
                    Some(to)
                }
                action => action.result(),
            };
            let name = Some(named.len() as i64);
            named.push(Operation { action: Action::Write(name), ..*operation });
            values.push(made);
        }
    }
    let open = values.iter().filter(|value| **value == ANY).count() as i64;
    let may_be_sum = |value: Value| {
        let mut before = (1..=open).map(|more| value.map(|value| value - more));
        before.any(|number| number == Some(0) || number.is_some() && values.contains(&number))
    };
    let sources = (0..named.len()).map(|read| {
        let is_made = |write: usize| match values[write] {
            ANY => may_be_sum(values[read]),
            made => made == values[read],
        };
        let is_source = |write: &usize| {
            matches!(named[*write].action, Action::Write(_))
                && is_made(*write)
                && named[*write].asked != named[read].asked
                && (has_foresight || Some(named[*write].asked) < answered(&named[read]))
        };
        let written = (0..named.len()).filter(is_source).map(|write| Some(write as i64));
        written.chain(values[read].is_none().then_some(None)).collect()
    });
    let sources = sources.collect();
    (named, sources)
}

mod thorough {
    use super::*;

    #[test]
    fn numbers_break_where_the_general_search_says() {
        let mut holding = 0;
        check(20_000, addition_first(), |calls| {
            let (operations, found) = run(&calls);
            assert_eq!(found, searched(&operations), "{operations:#?}");
            holding += u64::from(found.is_none());
        });
        assert!((5_000..50_000).contains(&holding), "{holding} are linearizable");
    }

    /// Also what is open at the first update, or when a value is first written again, is judged.
    #[test]
    fn a_register_that_becomes_a_number_breaks_where_the_general_search_says() {
        for calls in [updates().boxed(), reads_and_repeated_writes().boxed()] {
            let mut broken = 0;
            check(20_000, calls, |calls| {
                let (operations, found) = run(&calls);
                assert_eq!(found, searched(&operations), "{operations:#?}");
                broken += u32::from(found.is_some());
            });
            assert!(broken > 1_000, "{broken} are not linearizable");
        }
    }

    #[test]
    fn sessions_of_numbers_break_where_their_definitions_say() {
        let (mut decided, mut broken_count) = (0, 0);
        check(1_500, addition_first(), |calls| {
            let (operations, _) = run(&calls);
            let operations = &operations[..operations.len().min(7)];
            let verdicts = judge(operations, &BTreeMap::new());
            for level in &Level::ALL[2..] {
                let verdict = verdicts.of(*level);
                if *verdict == Verdict::NotDecided {
                    continue;
                }
                let holds = |place, has_foresight| {
                    let (mut named, sources) =
                        halves(&history_until(operations, place), has_foresight);
                    holds_somehow(&mut named, &sources, 0, *level)
                };
                decided += 1;
                let Some(broken) = verdict.broken() else {
                    assert!(holds(u32::MAX, true), "{level:?}: {operations:#?}");
                    continue;
                };
                broken_count += 1;
                let end = answered(&operations[broken.operation]).expect("an answer");
                assert!(!holds(end, false), "{level:?}: {operations:#?}");
                // What an open update will have found is known from its answer on.
                let is_open = |operation: &Operation| {
                    let is_update = matches!(operation.action, Action::Update(..));
                    is_update && operation.asked < end && answered(operation) >= Some(end)
                };
                let holds_before =
                    end == 0 || holds(end - 1, true) || operations.iter().any(is_open);
                assert!(holds_before, "{level:?}: {operations:#?}");
            }
        });
        assert!(decided > 4_000 && broken_count > 300, "{broken_count} of {decided} broken");
    }
}
