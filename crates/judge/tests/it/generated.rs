//! The judge against slower ones, on generated histories.

use std::assert_matches;
use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::sample::Index;
use splitbrain_judge::operation::{Action, Operation, Outcome, Value, history_until};
use splitbrain_judge::untimed::UntimedRegister;
use splitbrain_judge::verdict::{Level, Precedence, Reason, Verdict, Verdicts};
use splitbrain_judge::{judge, linearization, search};
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::property::{check, one_in, up_to};
use splitbrain_testkit::slow;

use crate::calls::{End, Event, calls, ends, events};
use crate::definitions;

/// What a generated history is like.
#[derive(Clone, Copy)]
struct Shape {
    sessions: u32,
    keys: u32,
    operations: usize,
    /// Written values are drawn from so many; 0 for a new one each time.
    values: usize,
}

const ONE_KEY: Shape = Shape { sessions: 4, keys: 1, operations: 10, values: 0 };
const TWO_KEYS: Shape = Shape { sessions: 3, keys: 2, operations: 9, values: 0 };

#[derive(Debug)]
struct PlannedAccess {
    key: u32,
    is_write: bool,
    /// Which of the shape's values is written.
    value: usize,
    /// How many writes a read lags behind.
    lag: usize,
    end: End,
    /// Without a response, the client goes on in a new session.
    reconnects: bool,
}

/// Histories that can really happen: a read returns a value whose write was invoked before, mostly
/// lately.
fn histories(shape: Shape) -> impl Strategy<Value = Vec<Operation>> {
    let step = (
        0..shape.keys,
        any::<bool>(),
        1..=shape.values.max(1),
        0..=3_usize,
        ends(20),
        any::<bool>(),
    )
        .prop_map(|(key, is_write, value, lag, end, reconnects)| PlannedAccess {
            key,
            is_write,
            value,
            lag,
            end,
            reconnects,
        });
    calls(shape.sessions, shape.operations, step).prop_map(move |calls| {
        let mut operations: Vec<Operation> = Vec::new();
        let mut names: Vec<u32> = (0..shape.sessions).collect();
        let mut written = vec![vec![None]; shape.keys as usize];
        for (index, event) in events(&calls) {
            let (Event::Invocation(at) | Event::Response(at)) = event;
            let PlannedAccess { key, is_write, value, lag, end, reconnects } = calls[at].what;
            let (name, written) =
                (&mut names[calls[at].session as usize], &mut written[key as usize]);
            if event == Event::Invocation(at) {
                let value = Some(if shape.values == 0 { at } else { value } as i64);
                written.extend(is_write.then_some(value));
                let action = if is_write { Action::Write(value) } else { Action::Read(None) };
                let (session, outcome) = (*name, Outcome::Unknown);
                operations.push(Operation { session, key, action, asked: index, outcome });
                continue;
            }
            if let Action::Read(found) = &mut operations[at].action {
                *found = written[(written.len() - 1).saturating_sub(lag)];
            }
            let end = if end == End::Failed && !is_write { End::Ok } else { end };
            operations[at].outcome = end.at(index);
            if end == End::Unknown && reconnects {
                *name += 100;
            }
        }
        operations
    })
}

fn verdicts(operations: &[Operation]) -> Verdicts {
    judge(operations, &BTreeMap::new())
}

/// The operation at which a level broke. Small histories are always decided.
pub fn broken(verdict: &Verdict) -> Option<usize> {
    assert_ne!(*verdict, Verdict::NotDecided);
    verdict.broken().map(|broken| broken.operation)
}

fn answered(operation: &Operation) -> Option<u32> {
    match operation.outcome {
        Outcome::Ok(place) => Some(place),
        Outcome::Failed(_) | Outcome::Unknown => None,
    }
}

/// Long histories of a register that works, except that a read now and then returns any earlier
/// value.
fn nearly_right() -> impl Strategy<Value = Vec<Operation>> {
    let step = (any::<bool>(), any::<bool>(), one_in(150), any::<Index>());
    calls(4, 200, step).prop_map(|calls| {
        let mut operations: Vec<Operation> = Vec::new();
        let mut written = vec![None];
        for (index, event) in events(&calls).take(390) {
            let (Event::Invocation(at) | Event::Response(at)) = event;
            // An operation takes effect at its response, or else at its invocation.
            let (is_write, is_late, is_wrong, earlier) = calls[at].what;
            let now = written[written.len() - 1];
            if event == Event::Invocation(at) {
                let value = Some(i64::from(index));
                written.extend((is_write && !is_late).then_some(value));
                let action = if is_write { Action::Write(value) } else { Action::Read(now) };
                let (session, outcome) = (calls[at].session, Outcome::Unknown);
                operations.push(Operation { session, key: 0, action, asked: index, outcome });
                continue;
            }
            operations[at].outcome = Outcome::Ok(index);
            match &mut operations[at].action {
                Action::Read(found) if is_late => *found = now,
                Action::Read(found) if is_wrong => *found = *earlier.get(&written),
                Action::Write(value) if is_late => written.push(*value),
                _ => {}
            }
        }
        operations
    })
}

/// Each session reads ever newer prefixes of one order of writes, and all lag behind.
#[test]
fn long_histories_are_decided() {
    let chance = &mut Chance::new(1);
    let (sessions, keys) = (5, 3);
    let mut log: Vec<(u32, i64)> = Vec::new();
    let mut read_until = vec![0; sessions as usize];
    let mut operations: Vec<Operation> = Vec::new();
    for at in 0..20_000 {
        let session = chance.between(0, sessions - 1) as u32;
        let key = chance.between(0, keys - 1) as u32;
        let read_until = &mut read_until[session as usize];
        let action = if chance.one_in(2) {
            log.push((key, at));
            *read_until = log.len();
            Action::Write(Some(at))
        } else {
            let lag = chance.between(0, 30) as usize;
            *read_until = log.len().saturating_sub(lag).max(*read_until);
            let written = log[..*read_until].iter().rev().find(|(written, _)| *written == key);
            Action::Read(written.map(|(_, value)| *value))
        };
        let asked = 2 * at as u32;
        operations.push(Operation { session, key, action, asked, outcome: Outcome::Ok(asked + 1) });
    }
    let verdicts = verdicts(&operations);
    assert!(broken(verdicts.of(Level::Linearizable)).is_some_and(|at| at < 200));
    assert_eq!(verdicts.strongest(), Some(Level::Sequential));
}

mod thorough {
    use super::*;

    #[test]
    fn registers_break_where_the_general_search_says() {
        let mut holding = 0;
        check(100_000, prop_oneof![histories(ONE_KEY), histories(TWO_KEYS)], |operations| {
            let found = broken(verdicts(&operations).of(Level::Linearizable));
            let searched = broken(&search::linearizable(&operations, &BTreeMap::new()));
            assert_eq!(found, searched);
            holding += u64::from(found.is_none());
        });
        let all = slow::cases(100_000);
        assert!((all / 20..all / 2).contains(&holding), "{holding} are linearizable");
    }

    #[test]
    fn sequential_consistency_breaks_where_the_general_search_says() {
        check(
            20_000,
            prop_oneof![1 => histories(ONE_KEY), 3 => histories(TWO_KEYS)],
            |operations| {
                let found = broken(verdicts(&operations).of(Level::Sequential));
                let searched = broken(&search::sequential(&operations, &BTreeMap::new()));
                assert_eq!(found, searched);
            },
        );
    }

    #[test]
    fn session_levels_break_where_their_definitions_say() {
        check(10_000, histories(TWO_KEYS), |operations| {
            let verdicts = verdicts(&operations);
            let mut answers: Vec<(u32, usize)> = (0..operations.len())
                .filter_map(|at| Some((answered(&operations[at])?, at)))
                .collect();
            answers.sort_unstable();
            for level in &Level::ALL[2..] {
                let is_broken = |(place, _): &(u32, usize)| {
                    !definitions::holds(&history_until(&operations, *place), *level)
                };
                let first = answers.partition_point(|answer| !is_broken(answer));
                let expected = answers.get(first).map(|(_, at)| *at);
                let found = broken(verdicts.of(*level));
                assert_eq!(found, expected, "{level:?}");
            }
        });
    }

    #[test]
    fn a_history_that_is_cut_off_has_the_verdicts_it_had_then() {
        check(5_000, histories(TWO_KEYS), |operations| {
            let whole = verdicts(&operations);
            for place in 0..=2 * operations.len() as u32 {
                let then = verdicts(&history_until(&operations, place));
                for level in Level::ALL {
                    let was_answered =
                        |at: &usize| answered(&operations[*at]).is_some_and(|end| end <= place);
                    let expected = broken(whole.of(level)).filter(was_answered);
                    assert_eq!(broken(then.of(level)), expected, "{level:?} at {place}");
                }
            }
        });
    }

    #[test]
    fn the_order_before_the_first_break_explains_every_answer() {
        let repeating = histories(Shape { values: 3, ..TWO_KEYS });
        check(20_000, prop_oneof![3 => histories(TWO_KEYS), 1 => repeating], |operations| {
            let until = broken(verdicts(&operations).of(Level::Linearizable));
            let until = until.and_then(|at| answered(&operations[at])).unwrap_or(u32::MAX);
            let moments = linearization(&operations, &BTreeMap::new(), until);
            let mut values: BTreeMap<u32, Value> = BTreeMap::new();
            for moment in &moments {
                let operation = operations[moment.operation];
                assert!(moment.after >= operation.asked, "before its question");
                let end = answered(&operation).unwrap_or(u32::MAX);
                assert!(moment.after < end, "after its answer");
                match operation.action {
                    Action::Write(value) => {
                        values.insert(operation.key, value);
                    }
                    action => {
                        let (found, value) = (action.value(), values.get(&operation.key));
                        let value = value.copied().flatten();
                        assert_eq!(found, value);
                    }
                }
            }
            let is_explained = |at| moments.iter().any(|moment| moment.operation == at);
            let was_answered = |at: &usize| answered(&operations[*at]).is_some_and(|at| at < until);
            assert!((0..operations.len()).filter(was_answered).all(is_explained));
        });
    }

    #[test]
    fn the_untimed_judge_says_the_same_at_every_event() {
        let short = histories(Shape { operations: 12, ..ONE_KEY });
        check(50_500, prop_oneof![100 => short, 1 => nearly_right()], |operations| {
            let expected = broken(verdicts(&operations).of(Level::Linearizable));
            let mut events = Vec::new();
            for (at, operation) in operations.iter().enumerate() {
                events.push((operation.asked, at, true));
                events.extend(answered(operation).map(|place| (place, at, false)));
            }
            events.sort_unstable();
            let mut register = UntimedRegister::new(None);
            let mut found = None;
            for (_, at, is_question) in events {
                // A session of its own for each operation: some have gone on without an answer.
                let session = at as u32;
                match (operations[at].action, is_question) {
                    (_, true) if matches!(operations[at].outcome, Outcome::Failed(_)) => {}
                    (Action::Write(value), true) => register.invoke_write(session, value),
                    (_, true) => register.invoke_read(session),
                    (action, false) => {
                        if register.respond(session, action.value()).is_err() {
                            found = Some(at);
                            break;
                        }
                    }
                }
            }
            assert_eq!(found, expected);
        });
    }

    #[test]
    fn a_stronger_level_breaks_no_later() {
        check(20_000, histories(TWO_KEYS), |operations| {
            let verdicts = verdicts(&operations);
            let place = |level: Level| {
                let broken = broken(verdicts.of(level));
                broken.and_then(|at| answered(&operations[at])).unwrap_or(u32::MAX)
            };
            let causal = place(Level::Causal);
            assert!(place(Level::Linearizable) <= place(Level::Sequential));
            assert!(place(Level::Sequential) <= causal);
            assert!(Level::ALL[3..].iter().all(|level| causal <= place(*level)));
        });
    }

    #[test]
    fn reasons_name_operations_that_prove_them() {
        check(20_000, histories(TWO_KEYS), |operations| {
            let verdicts = verdicts(&operations);
            for level in Level::ALL {
                let Some(broken) = verdicts.of(level).broken() else { continue };
                let read = &operations[broken.operation];
                match &broken.reason {
                    Reason::BothBefore([one, other]) => {
                        assert_eq!(level, Level::Linearizable);
                        let carried = |at: usize| operations[at].action.value();
                        for Precedence { answered: earlier, asked } in [one, other] {
                            let end = earlier.map(|at| answered(&operations[at]));
                            assert!(end.is_none_or(|end| end < Some(operations[*asked].asked)));
                            assert!(end.is_none_or(|end| end.is_some()));
                        }
                        assert_eq!(one.answered.and_then(carried), carried(other.asked));
                        assert_eq!(other.answered.and_then(carried), carried(one.asked));
                        assert_ne!(carried(one.asked), carried(other.asked));
                    }
                    Reason::Outdated { newer, known_by, shown_by } => {
                        assert_eq!(operations[*newer].key, read.key);
                        assert_matches!(operations[*newer].action, Action::Write(_));
                        assert_eq!(operations[*known_by].session, read.session);
                        assert!(*known_by <= broken.operation && !shown_by.is_empty());
                    }
                    Reason::NeverWritten => {}
                    Reason::FailedWrite(write) => {
                        assert_matches!(operations[*write].outcome, Outcome::Failed(_));
                    }
                    Reason::Circle(circle) => {
                        assert_eq!(level, Level::Sequential);
                        let end = answered(read).expect("an answer");
                        assert!(
                            circle.len() > 1 && circle.iter().all(|at| operations[*at].asked < end)
                        );
                    }
                    Reason::NoOrder => assert_eq!(level, Level::Sequential),
                    Reason::HeldBy(_) => panic!("a register is no lock"),
                }
            }
        });
    }

    /// A read may return the value of a write that is invoked only later.
    #[test]
    fn reasons_name_only_operations_of_the_history() {
        let assert_named_exist = |operations: &[Operation]| {
            let verdicts = verdicts(operations);
            for broken in Level::ALL.into_iter().filter_map(|level| verdicts.of(level).broken()) {
                let mut named = vec![broken.operation];
                match &broken.reason {
                    Reason::BothBefore(both) => {
                        named.extend(both.iter().flat_map(|one| one.answered));
                        named.extend(both.iter().map(|one| one.asked));
                    }
                    Reason::Outdated { newer, known_by, shown_by } => {
                        named.extend([newer, known_by].into_iter().chain(shown_by));
                    }
                    Reason::FailedWrite(other) | Reason::HeldBy(other) => named.push(*other),
                    Reason::Circle(cycle) => named.extend(cycle),
                    Reason::NeverWritten | Reason::NoOrder => {}
                }
                assert!(named.iter().all(|at| *at < operations.len()), "{broken:?}");
            }
        };
        let actions = [Action::Read(Some(1)), Action::Read(None), Action::Write(Some(1))];
        let operation = |(action, asked): (Action, u32)| Operation {
            session: 0,
            key: 0,
            action,
            asked,
            outcome: Outcome::Ok(asked + 1),
        };
        assert_named_exist(&Vec::from_iter(actions.into_iter().zip([0, 2, 4]).map(operation)));

        let sources = prop::collection::vec(any::<Index>(), TWO_KEYS.operations);
        check(5_000, (histories(TWO_KEYS), sources), |(mut operations, sources)| {
            for (at, source) in (0..operations.len()).zip(sources) {
                let of_key = operations.iter().filter(|other| other.key == operations[at].key);
                let writes = of_key.filter(|other| matches!(other.action, Action::Write(_)));
                let values: Vec<Value> =
                    writes.map(|write| write.action.value()).chain([None]).collect();
                if let Action::Read(found) = &mut operations[at].action {
                    *found = *source.get(&values);
                }
            }
            assert_named_exist(&operations);
        });
    }

    /// Whoever reads a file does not know what is in it.
    #[test]
    fn lists_that_are_no_histories_are_judged_too() {
        let action = (any::<bool>(), prop::option::weighted(0.85, 2..=12_i64)).prop_map(
            |(is_write, value)| {
                if is_write { Action::Write(value) } else { Action::Read(value) }
            },
        );
        let outcome = (ends(13), 0..=12_u32).prop_map(|(end, index)| end.at(index));
        let operation = (0..3_u32, 0..2_u32, action, 0..=12_u32, outcome).prop_map(
            |(session, key, action, asked, outcome)| Operation {
                session,
                key,
                action,
                asked,
                outcome,
            },
        );
        check(20_000, up_to(8, operation), |operations| {
            verdicts(&operations);
            linearization(&operations, &BTreeMap::new(), u32::MAX);
        });
    }
}
