//! What clients of a replicated log may see, and how their sessions make a command count once.

use std::collections::BTreeMap;

use serde_json::Value as Json;
use splitbrain_judge::judge_linearizable;
use splitbrain_judge::operation::{Action, Operation, Outcome, Update};
use splitbrain_judge::session::Access;
use splitbrain_judge::verdict::Verdict;
use splitbrain_protocols::register_clients::workload::OperationId;
use splitbrain_protocols::replicated_log::{Command, Machine};
use splitbrain_sim::protocol::NodeId;

use crate::raft_steps::{list, number, read};

const KEY: u8 = b'x';

fn operation(json: &Json) -> Operation {
    let (session, answer) = (number(&json["client"]), json["answer"].as_i64());
    let action = match (json["op"].as_str(), json["arg"].as_i64()) {
        (Some("read"), _) => Action::Read(answer),
        (Some("write"), value) => Action::Write(value),
        // The tables have the sum, and the judge wants what was found.
        (Some("add"), Some(addend)) => {
            Action::Update(Update::Add(addend), answer.map(|sum| sum - addend))
        }
        // A lock is taken by compare-and-swap, and the only client can only find its own number.
        (Some("acquire"), _) => {
            let to = i64::from(session);
            Action::Update(Update::Swap { from: 0, to }, (json["answer"] == "taken").then_some(to))
        }
        _ => panic!("{json}"),
    };
    let outcome = json["to"].as_u64().map_or(Outcome::Unknown, |at| Outcome::Ok(at as u32));
    Operation { session, key: 0, action, asked: number(&json["from"]), outcome }
}

#[test]
fn histories_of_clients_have_their_verdicts() {
    let file = read("clients.json");
    for history in list(&file, "histories") {
        let operations: Vec<_> = list(history, "operations").iter().map(operation).collect();
        let initial = BTreeMap::from([(0, history["initially"].as_i64())]);
        let searched = splitbrain_judge::search::linearizable(&operations, &initial);
        for verdict in [searched, judge_linearizable(&operations, &initial)] {
            assert_ne!(verdict, Verdict::NotDecided, "{history}");
            assert_eq!(history["linearizable"], verdict == Verdict::Holds, "{history}");
        }
    }
    assert_eq!(list(&file, "histories").len(), 9);
}

/// The command in an entry; `None` for a registration, which clients do not need here.
fn command(entry: &Json) -> Option<Command> {
    let action = Action::Update(Update::Add(entry["add"].as_i64()?), None);
    Some(Command {
        client: NodeId(number(&entry["client"]) as u16),
        operation: OperationId { start: 1, number: number(&entry["serial"]) as u16 },
        access: Access { key: KEY, action },
    })
}

#[test]
fn sessions_execute_each_command_exactly_once() {
    let file = read("clients.json");
    let (mut compared, mut expired) = (0, Vec::new());
    for table in list(&file, "exactly_once") {
        let (mut machine, mut forgetful) = (Machine::default(), Machine::default());
        for (entry, answer) in list(table, "log").iter().zip(list(table, "answers")) {
            let Some(command) = command(entry) else { continue };
            if answer == "session expired" {
                expired.push(&table["name"]);
                continue;
            }
            forgetful.execute(command, false);
            let before = machine.clone();
            let sum = machine.execute(command, true).action.result();
            if answer == "already answered" {
                assert_eq!(machine, before, "{table}");
            } else {
                assert_eq!(sum, answer.as_i64(), "{table}");
            }
            compared += 1;
        }
        assert_eq!(table["value"], machine.value(KEY).unwrap_or(0), "{table}");
        if let Some(value) = table.get("value_without_sessions") {
            assert_eq!(forgetful.value(KEY), value.as_i64(), "{table}");
        }
    }
    assert_eq!(compared, 14);
    // Sessions are neither registered nor dropped here, so one command of each of these is left out.
    assert_eq!(expired, ["never registered", "the least recently used session is dropped"]);
}
