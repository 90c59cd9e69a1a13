//! The judge against slower ones, on generated histories.

use std::collections::BTreeMap;

use splitbrain_judge::operation::{Action, Operation, Outcome, Value, history_until};
use splitbrain_judge::untimed::UntimedRegister;
use splitbrain_judge::verdict::{Level, Precedence, Reason, Verdict, Verdicts};
use splitbrain_judge::{judge, linearization, search};
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use crate::definitions;

/// Three times as many histories with `SLOW_TESTS=1`.
pub fn histories(usual: u64) -> std::ops::Range<u64> {
    0..slow::cases(usual)
}

/// What a generated history is like.
struct Shape {
    sessions: u64,
    keys: u64,
    operations: usize,
    /// Written values are drawn from so many; 0 for a new one each time.
    values: u64,
}

const ONE_KEY: Shape = Shape { sessions: 4, keys: 1, operations: 10, values: 0 };
const TWO_KEYS: Shape = Shape { sessions: 3, keys: 2, operations: 9, values: 0 };

/// A history that can really happen: what is found was asked to be written before, mostly lately.
fn generate(chance: &mut Chance, shape: &Shape) -> Vec<Operation> {
    let mut operations: Vec<Operation> = Vec::new();
    let mut open: Vec<Option<usize>> = vec![None; shape.sessions as usize];
    let mut names: Vec<u32> = (0..shape.sessions as u32).collect();
    let mut written = vec![vec![None]; shape.keys as usize];
    let mut place = 0;
    while operations.len() < shape.operations || open.iter().any(Option::is_some) {
        let session = chance.between(0, shape.sessions - 1) as usize;
        if let Some(at) = open[session].take() {
            let operation = &mut operations[at];
            let written = &written[operation.key as usize];
            if let Action::Read(found) = &mut operation.action {
                let back = chance.between(0, 3).min(written.len() as u64 - 1) as usize;
                *found = written[written.len() - 1 - back];
            }
            let is_write = matches!(operation.action, Action::Write(_));
            operation.outcome = match chance.between(0, 19) {
                0 => Outcome::Unknown,
                1 if is_write => Outcome::Failed(place),
                _ => Outcome::Ok(place),
            };
            if operation.outcome == Outcome::Unknown && chance.one_in(2) {
                names[session] += 100;
            }
        } else if operations.len() < shape.operations {
            let key = chance.between(0, shape.keys - 1) as u32;
            let value = match shape.values {
                0 => operations.len() as i64,
                values => chance.between(1, values) as i64,
            };
            let action = match chance.between(0, 1) {
                0 => Action::Read(None),
                _ => Action::Write(Some(value)),
            };
            if let Action::Write(value) = action {
                written[key as usize].push(value);
            }
            open[session] = Some(operations.len());
            operations.push(Operation {
                session: names[session],
                key,
                action,
                asked: place,
                outcome: Outcome::Unknown,
            });
        } else {
            continue;
        }
        place += 1;
    }
    operations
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

#[test]
fn registers_break_where_the_general_search_says() {
    let mut holding = 0;
    let all = histories(100_000);
    for seed in all.clone() {
        let shape = if seed % 2 == 0 { ONE_KEY } else { TWO_KEYS };
        let operations = generate(&mut Chance::new(seed), &shape);
        let found = broken(verdicts(&operations).of(Level::Linearizable));
        let searched = broken(&search::linearizable(&operations, &BTreeMap::new()));
        assert_eq!(found, searched, "seed {seed}: {operations:#?}");
        holding += u64::from(found.is_none());
    }
    assert!((all.end / 20..all.end / 2).contains(&holding), "{holding} are linearizable");
}

#[test]
fn sequential_consistency_breaks_where_the_general_search_says() {
    for seed in histories(20_000) {
        let shape = if seed % 4 == 0 { ONE_KEY } else { TWO_KEYS };
        let operations = generate(&mut Chance::new(seed), &shape);
        let found = broken(verdicts(&operations).of(Level::Sequential));
        let searched = broken(&search::sequential(&operations, &BTreeMap::new()));
        assert_eq!(found, searched, "seed {seed}: {operations:#?}");
    }
}

#[test]
fn session_levels_break_where_their_definitions_say() {
    for seed in histories(10_000) {
        let operations = generate(&mut Chance::new(seed), &TWO_KEYS);
        let verdicts = verdicts(&operations);
        let mut answers: Vec<(u32, usize)> =
            (0..operations.len()).filter_map(|at| Some((answered(&operations[at])?, at))).collect();
        answers.sort_unstable();
        for level in &Level::ALL[2..] {
            let is_broken = |(place, _): &(u32, usize)| {
                !definitions::holds(&history_until(&operations, *place), *level)
            };
            let first = answers.partition_point(|answer| !is_broken(answer));
            let expected = answers.get(first).map(|(_, at)| *at);
            let found = broken(verdicts.of(*level));
            assert_eq!(found, expected, "seed {seed}, {level:?}: {operations:#?}");
        }
    }
}

#[test]
fn a_history_that_is_cut_off_has_the_verdicts_it_had_then() {
    for seed in histories(5_000) {
        let operations = generate(&mut Chance::new(seed), &TWO_KEYS);
        let whole = verdicts(&operations);
        for place in 0..=2 * operations.len() as u32 {
            let then = verdicts(&history_until(&operations, place));
            for level in Level::ALL {
                let was_answered =
                    |at: &usize| answered(&operations[*at]).is_some_and(|end| end <= place);
                let expected = broken(whole.of(level)).filter(was_answered);
                assert_eq!(broken(then.of(level)), expected, "seed {seed}, {level:?} at {place}");
            }
        }
    }
}

#[test]
fn a_stronger_level_breaks_no_later() {
    for seed in histories(20_000) {
        let operations = generate(&mut Chance::new(seed), &TWO_KEYS);
        let verdicts = verdicts(&operations);
        let place = |level: Level| {
            let broken = broken(verdicts.of(level));
            broken.and_then(|at| answered(&operations[at])).unwrap_or(u32::MAX)
        };
        let causal = place(Level::Causal);
        assert!(place(Level::Linearizable) <= place(Level::Sequential), "seed {seed}");
        assert!(place(Level::Sequential) <= causal, "seed {seed}");
        assert!(Level::ALL[3..].iter().all(|level| causal <= place(*level)), "seed {seed}");
    }
}

#[test]
fn the_order_before_the_first_break_explains_every_answer() {
    for seed in histories(20_000) {
        let shape = Shape { values: if seed % 4 == 0 { 3 } else { 0 }, ..TWO_KEYS };
        let operations = generate(&mut Chance::new(seed), &shape);
        let until = broken(verdicts(&operations).of(Level::Linearizable));
        let until = until.and_then(|at| answered(&operations[at])).unwrap_or(u32::MAX);
        let moments = linearization(&operations, &BTreeMap::new(), until);
        let mut values: BTreeMap<u32, Value> = BTreeMap::new();
        for moment in &moments {
            let operation = operations[moment.operation];
            assert!(moment.after >= operation.asked, "seed {seed}: before its question");
            let end = answered(&operation).unwrap_or(u32::MAX);
            assert!(moment.after < end, "seed {seed}: after its answer");
            match operation.action {
                Action::Write(value) => {
                    values.insert(operation.key, value);
                }
                action => {
                    let (found, value) = (action.value(), values.get(&operation.key));
                    let value = value.copied().flatten();
                    assert_eq!(found, value, "seed {seed}: {operations:#?}");
                }
            }
        }
        let is_explained = |at| moments.iter().any(|moment| moment.operation == at);
        let was_answered = |at: &usize| answered(&operations[*at]).is_some_and(|at| at < until);
        assert!((0..operations.len()).filter(was_answered).all(is_explained), "seed {seed}");
    }
}

#[test]
fn reasons_name_operations_that_prove_them() {
    for seed in histories(20_000) {
        let operations = generate(&mut Chance::new(seed), &TWO_KEYS);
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
                    assert_eq!(operations[*newer].key, read.key, "seed {seed}");
                    assert!(matches!(operations[*newer].action, Action::Write(_)));
                    assert_eq!(operations[*known_by].session, read.session, "seed {seed}");
                    assert!(*known_by <= broken.operation && !shown_by.is_empty());
                }
                Reason::NeverWritten => {}
                Reason::FailedWrite(write) => {
                    assert!(matches!(operations[*write].outcome, Outcome::Failed(_)));
                }
                Reason::Circle(circle) => {
                    assert_eq!(level, Level::Sequential);
                    let end = answered(read).expect("an answer");
                    assert!(
                        circle.len() > 1 && circle.iter().all(|at| operations[*at].asked < end)
                    );
                }
                Reason::NoOrder => assert_eq!(level, Level::Sequential, "seed {seed}"),
                Reason::HeldBy(_) => panic!("a register is no lock"),
            }
        }
    }
}

#[test]
fn the_untimed_judge_says_the_same_at_every_event() {
    let shape = Shape { operations: 12, ..ONE_KEY };
    let short = |seed| generate(&mut Chance::new(seed), &shape);
    let short = histories(50_000).map(|seed| (seed, short(seed)));
    let long = histories(500).map(|seed| (seed, nearly_right(&mut Chance::new(seed))));
    for (seed, operations) in short.chain(long) {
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
        assert_eq!(found, expected, "seed {seed}: {operations:#?}");
    }
}

/// The history of a register that works, except that a read now and then finds any earlier value.
fn nearly_right(chance: &mut Chance) -> Vec<Operation> {
    let (mut operations, mut open) = (Vec::<Operation>::new(), [None; 4]);
    let mut written = vec![None];
    for place in 0..400 {
        let session = chance.between(0, 3) as usize;
        let now = written[written.len() - 1];
        if let Some((at, takes_effect)) = open[session].take() {
            let operation: &mut Operation = &mut operations[at];
            operation.outcome = Outcome::Ok(place);
            match &mut operation.action {
                Action::Read(found) if takes_effect => *found = now,
                Action::Read(found) if chance.one_in(150) => *found = *chance.pick(&written),
                Action::Write(value) if takes_effect => written.push(*value),
                _ => {}
            }
            continue;
        }
        // It takes effect when it is answered, or else at once.
        let takes_effect = chance.one_in(2);
        open[session] = Some((operations.len(), takes_effect));
        let action = if chance.one_in(2) {
            let value = Some(i64::from(place));
            written.extend((!takes_effect).then_some(value));
            Action::Write(value)
        } else {
            Action::Read(now)
        };
        let (session, outcome) = (session as u32, Outcome::Unknown);
        operations.push(Operation { session, key: 0, action, asked: place, outcome });
    }
    operations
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

/// Whoever reads a file does not know what is in it.
#[test]
fn lists_that_are_no_histories_are_judged_too() {
    for seed in histories(20_000) {
        let chance = &mut Chance::new(seed);
        let mut place = || chance.between(0, 12) as u32;
        let operations: Vec<Operation> = (0..8)
            .map(|_| {
                let value = Some(i64::from(place())).filter(|value| *value > 1);
                Operation {
                    session: place() % 3,
                    key: place() % 2,
                    action: if place() % 2 == 0 {
                        Action::Write(value)
                    } else {
                        Action::Read(value)
                    },
                    asked: place(),
                    outcome: match place() {
                        0 => Outcome::Unknown,
                        1 => Outcome::Failed(place()),
                        _ => Outcome::Ok(place()),
                    },
                }
            })
            .collect();
        verdicts(&operations);
        linearization(&operations, &BTreeMap::new(), u32::MAX);
    }
}
