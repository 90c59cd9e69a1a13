//! Each client's own order counts under a coarse clock. The oracle tries every order.

use std::collections::VecDeque;

use proptest::prelude::*;
use serde_json::json;
use splitbrain_import::history::read::Options;
use splitbrain_import::history::view::Status;
use splitbrain_import::history::view::model::Model;
use splitbrain_testkit::property::check;

use crate::history_ties::judged;

#[derive(Clone, Copy, Debug)]
struct Call {
    process: usize,
    key: usize,
    function: &'static str,
    /// What is written or added, and what is found or compared with.
    written: u64,
    found: Option<u64>,
    call: u64,
    /// `None` for the outcome `info`.
    ret: Option<u64>,
}

/// The elements of each key. A register has at most one.
type State = [VecDeque<u64>; 2];

impl Call {
    /// Applies the call, and returns what it finds.
    fn apply(&self, state: &mut State) -> Option<u64> {
        let items = &mut state[self.key];
        match self.function {
            "read" => return items.front().copied(),
            "dequeue" => return items.pop_front(),
            "pop" => return items.pop_back(),
            "cas" if items.front().copied() != self.found => return items.front().copied(),
            "cas" | "write" => *items = [self.written].into(),
            _ => items.push_back(self.written),
        }
        self.found
    }

    fn lines(&self) -> String {
        let value = match self.function {
            "read" | "dequeue" | "pop" => json!(self.found),
            "cas" => json!([self.found, self.written]),
            _ => json!(self.written),
        };
        let Call { process, key, function, .. } = self;
        let line = |kind, time| {
            json!({
                "process": process, "type": kind, "f": function, "key": key, "value": value,
                "time": time,
            })
        };
        let end = self.ret.map_or(line("info", self.call), |ret| line("ok", ret));
        format!("{}\n{end}\n", line("invoke", self.call))
    }
}

fn has_order(left: &[Call], state: &State) -> bool {
    let may_be_next = |(at, next): (usize, &Call)| {
        let waits = left.iter().any(|other| other.ret.is_some_and(|ret| ret < next.call))
            || left[..at].iter().any(|earlier| earlier.process == next.process);
        let mut after = state.clone();
        !waits
            && (next.apply(&mut after) == next.found || next.ret.is_none())
            && has_order(&[&left[..at], &left[at + 1..]].concat(), &after)
    };
    left.iter().all(|call| call.ret.is_none()) || left.iter().enumerate().any(may_be_next)
}

/// Calls that take effect in the order of `effects`, which need not be that of their clients.
fn history(
    functions: &[&'static str],
    draws: &[[u8; 5]],
    effects: &[usize],
    [keys, values]: [u8; 2],
) -> Vec<Call> {
    let (mut processes, mut clocks) = ([0, 1, 2], [1; 3]);
    let mut calls = Vec::new();
    for ([client, key, function, ticks, outcome], number) in draws.iter().zip(0..) {
        let client = usize::from(client % 3);
        let call = clocks[client];
        clocks[client] += u64::from(ticks % 5 == 0);
        let ret = (outcome % 7 != 0).then_some(clocks[client]);
        let function = functions[usize::from(*function) % functions.len()];
        let (key, written) = ((key % keys).into(), number % u64::from(values) + 1);
        calls.push(Call {
            process: processes[client],
            key,
            function,
            written,
            found: None,
            call,
            ret,
        });
        processes[client] += if ret.is_none() { 3 } else { 0 };
    }
    let mut state = State::default();
    for at in effects {
        let call = &mut calls[*at];
        call.found = call.apply(&mut state.clone());
        call.apply(&mut state);
    }
    calls
}

fn status(calls: &[Call], model: Model) -> Status {
    let text = calls.iter().map(Call::lines).collect();
    judged(&[text], Some(model), &Options::default()).status().clone()
}

fn within_a_tick(process: usize, key: usize, function: &'static str, found: Option<u64>) -> Call {
    Call { process, key, function, written: 1, found, call: 1, ret: Some(1) }
}

#[test]
fn keys_that_hold_alone_may_have_no_common_order() {
    let calls = |found| {
        [(0, 0, "write", None), (0, 1, "read", found), (1, 1, "write", None), (1, 0, "read", None)]
            .map(|(process, key, function, found)| within_a_tick(process, key, function, found))
    };
    assert!(status(&calls(None), Model::Register).proof().is_some());
    assert_eq!(status(&calls(Some(1)), Model::Register), Status::Holds);
}

#[test]
fn keys_are_checked_together_although_no_read_succeeded() {
    let calls = |found| {
        let timed_out = Call { ret: None, ..within_a_tick(2, 0, "read", None) };
        let [first, second] = [0, 1].map(|it| within_a_tick(it, it, "write", None));
        let swap = |process, key, found| within_a_tick(process, key, "cas", found);
        [first, swap(0, 1, found), second, swap(1, 0, None), timed_out]
    };
    assert!(status(&calls(None), Model::Register).proof().is_some());
    assert_eq!(status(&calls(Some(1)), Model::Register), Status::NotDecided);
}

#[test]
fn a_read_of_a_counter_or_a_set_has_the_earlier_additions_of_its_client_and_no_later_one() {
    for model in [Model::Counter, Model::Set] {
        for (adds_first, found) in [(true, 1), (true, 0), (false, 1), (false, 0)] {
            let read = |process, found: u64| {
                let lines = within_a_tick(process, 0, "read", Some(99)).lines();
                let value = if model == Model::Set {
                    json!(Vec::from_iter(1..=found))
                } else {
                    json!(found)
                };
                lines.replace("99", &value.to_string())
            };
            let mut own = [read(0, found), within_a_tick(0, 0, "add", None).lines()];
            own.rotate_left(adds_first.into());
            let text = own.concat() + &read(1, 1).repeat(2);
            let judged = judged(&[text], Some(model), &Options::default());
            assert_eq!(judged.status().proof().is_none(), adds_first == (found == 1), "{model:?}");
        }
    }
}

mod thorough {
    use super::*;

    #[test]
    fn the_judge_convicts_exactly_the_histories_without_an_order() {
        for (model, functions) in [
            (Model::Register, &["read", "write"][..]),
            (Model::Register, &["read", "write", "cas"]),
            (Model::Queue, &["enqueue", "dequeue"]),
            (Model::Stack, &["push", "pop"]),
        ] {
            let effects = Just(Vec::from_iter(0..8)).prop_shuffle();
            let cases = (any::<[[u8; 5]; 8]>(), effects, 1..3_u8, prop::sample::select(vec![2, 9]));
            let mut counts = [0; 2];
            check(1_500, cases, |(draws, effects, keys, values)| {
                let calls = history(functions, &draws, &effects, [keys, values]);
                let is_legal = has_order(&calls, &State::default());
                let text: String = calls.iter().map(Call::lines).collect();
                assert_eq!(status(&calls, model).proof().is_none(), is_legal, "{text}");
                counts[usize::from(is_legal)] += 1;
            });
            assert!(counts.iter().all(|count| *count > 150), "{model:?}: {counts:?}");
        }
    }
}
