//! The operations of recorded runs, as `histories/recorded` of the corpus has them. The judge's
//! tests read them with this file, too.

use serde_json::Value as Json;
use splitbrain_judge::object::{CasRegister, Text};
use splitbrain_judge::operation::{Operation, Outcome};

pub fn etcd(run: &Json) -> Vec<Operation<CasRegister>> {
    operations(run, |input, output| match input[0].as_str() {
        Some("read") => CasRegister::Read(output.as_i64()),
        Some("write") => CasRegister::Write(input[1].as_i64()),
        _ => CasRegister::CompareAndSet {
            from: input[1].as_i64(),
            to: input[2].as_i64(),
            succeeded: output == "ok",
        },
    })
}

pub fn key_value(run: &Json) -> Vec<Operation<Text>> {
    operations(run, |input, output| {
        let text = |json: &Json| json.as_str().unwrap_or_default().to_string();
        match input[0].as_str() {
            Some("get") => Text::Get(text(output)),
            Some("put") => Text::Put(text(&input[2])),
            _ => Text::Append(text(&input[2])),
        }
    })
}

/// An answer that says nothing, long after the question, is none.
fn operations<A>(run: &Json, action: impl Fn(&Json, &Json) -> A) -> Vec<Operation<A>> {
    let mut operations: Vec<Operation<A>> = Vec::new();
    for (event, place) in run["events"].as_array().expect("a list").iter().zip(0..) {
        let number = |at: usize| event[at].as_u64().expect("a number") as usize;
        let at = number(1);
        let (input, output) = (&run["input"][at], &run["output"][at]);
        if event[0] == "c" {
            assert_eq!(at, operations.len(), "operations are sorted by when they were asked");
            operations.push(Operation {
                session: number(2) as u32,
                key: input[1].as_str().and_then(|key| key.parse().ok()).unwrap_or_default(),
                action: action(input, output),
                asked: place,
                outcome: Outcome::Unknown,
            });
        } else if output != "unknown" {
            operations[at].outcome = Outcome::Ok(place);
        }
    }
    operations
}
