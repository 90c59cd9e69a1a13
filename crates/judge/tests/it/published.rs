//! The judge against histories whose verdicts others have published or an exhaustive search found.

use std::collections::BTreeMap;

use serde_json::Value as Json;
use splitbrain_judge::judge;
use splitbrain_judge::locks::judge_locks;
use splitbrain_judge::object::{CasRegister, Lock, Object, Queue, Stack, Text};
use splitbrain_judge::operation::{Operation, Outcome};
use splitbrain_judge::search;
use splitbrain_judge::verdict::{Level, Verdict};
use splitbrain_testkit::corpus::Corpus;
use splitbrain_testkit::histories::{KnownHistory, histories, read};

const LEVELS: [(&str, Level); 7] = [
    ("linearizable", Level::Linearizable),
    ("sequential", Level::Sequential),
    ("causal", Level::Causal),
    ("read_your_writes", Level::ReadYourWrites),
    ("monotonic_reads", Level::MonotonicReads),
    ("monotonic_writes", Level::MonotonicWrites),
    ("writes_follow_reads", Level::WritesFollowReads),
];

#[test]
fn generated_histories_have_their_verdicts() {
    let registers = histories(&read("operations_random.json"));
    assert_eq!(check_levels(&registers), 2_100);
    check_search(&registers);
    let objects = histories(&read("objects_random.json"));
    assert_eq!((objects.len(), check_levels(&objects)), (91, 32));
    check_search(&objects);
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn published_histories_have_their_verdicts() {
    let corpus = Corpus::open();
    let published = histories(&corpus.json("histories/operations.json"));
    assert_eq!(published.len(), 40);
    assert!(check_levels(&published) > 100);
    check_search(&published);
}

/// Checks every level of the registers' histories, and returns the number of verdicts compared.
fn check_levels(histories: &[KnownHistory]) -> usize {
    let mut wrong = Vec::new();
    let mut judged = 0;
    for history in histories.iter().filter(|history| history.model() == "register") {
        let operations = history.registers();
        let verdicts = judge(&operations, &history.initial());
        compare(history, &operations, verdicts.of(Level::Linearizable), &mut wrong);
        for (name, level) in LEVELS {
            let Some(holds) = history.verdict(name) else { continue };
            judged += 1;
            if *verdicts.of(level) == Verdict::NotDecided
                || holds != (*verdicts.of(level) == Verdict::Holds)
            {
                wrong.push(format!("{}, {name}: {:?}", history.name(), verdicts.of(level)));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    judged
}

/// Checks the general search, which takes any object.
fn check_search(histories: &[KnownHistory]) {
    let mut wrong = Vec::new();
    for history in histories {
        match history.model() {
            "register" => search_for(history, history.registers(), history.initial(), &mut wrong),
            "queue" => {
                search_for(history, history.operations(queue), BTreeMap::new(), &mut wrong);
            }
            "vec" => search_for(history, history.operations(stack), BTreeMap::new(), &mut wrong),
            "text" => search_for(history, history.operations(text), BTreeMap::new(), &mut wrong),
            "cas-register" => {
                let operations = history.operations(cas_register);
                search_for(history, operations, history.initial(), &mut wrong);
            }
            "lock" => {
                let operations = history.operations(lock);
                compare(history, &operations, &judge_locks(&operations), &mut wrong);
                search_for(history, operations, BTreeMap::new(), &mut wrong);
            }
            model => panic!("a model without a judge: {model}"),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn search_for<O: Object>(
    history: &KnownHistory,
    operations: Vec<Operation<O>>,
    initial: BTreeMap<u32, O::State>,
    wrong: &mut Vec<String>,
) {
    compare(history, &operations, &search::linearizable(&operations, &initial), wrong);
    let sequential = search::sequential(&operations, &initial);
    if history.verdict("sequential") != Some(sequential == Verdict::Holds) {
        wrong.push(format!("{}, sequential: {sequential:?}", history.name()));
    }
}

/// Holds a verdict on linearizability against the file's first unexplained answer.
fn compare<O>(
    history: &KnownHistory,
    operations: &[Operation<O>],
    verdict: &Verdict,
    wrong: &mut Vec<String>,
) {
    let first = verdict.broken().and_then(|broken| match operations[broken.operation].outcome {
        Outcome::Ok(place) => Some((broken.operation, place)),
        Outcome::Failed(_) | Outcome::Unknown => None,
    });
    let is_decided = *verdict != Verdict::NotDecided;
    if !is_decided || first != history.first_unexplained() {
        wrong.push(format!("{}, linearizable: {verdict:?}", history.name()));
    }
}

fn queue(function: &str, operation: &Json) -> Queue {
    match function {
        "enq" => Queue::Enqueue(operation["v"].as_i64().expect("an item")),
        _ => Queue::Dequeue(operation["v"].as_i64()),
    }
}

fn stack(function: &str, operation: &Json) -> Stack {
    match function {
        "push" => Stack::Push(operation["v"].as_i64().expect("an item")),
        "pop" => Stack::Pop(operation["v"].as_i64()),
        _ => Stack::Length(operation["v"].as_u64().expect("a length") as usize),
    }
}

fn cas_register(function: &str, operation: &Json) -> CasRegister {
    let value = &operation["v"];
    match function {
        "read" => CasRegister::Read(value.as_i64()),
        "write" => CasRegister::Write(value.as_i64()),
        _ => CasRegister::CompareAndSet {
            from: value[0].as_i64(),
            to: value[1].as_i64(),
            succeeded: operation["r"].as_bool().expect("a result"),
        },
    }
}

fn text(function: &str, operation: &Json) -> Text {
    let text = operation["v"].as_str().unwrap_or_default().to_string();
    match function {
        "get" => Text::Get(text),
        "put" => Text::Put(text),
        _ => Text::Append(text),
    }
}

fn lock(function: &str, _: &Json) -> Lock {
    if function == "acquire" { Lock::Acquire } else { Lock::Release }
}
