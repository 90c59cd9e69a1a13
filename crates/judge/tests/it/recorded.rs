//! The judge against recorded runs of etcd and of a key-value store.

use std::collections::BTreeMap;

use serde_json::Value as Json;
use splitbrain_judge::bounded;
use splitbrain_judge::budget::Budget;
use splitbrain_judge::object::Text;
use splitbrain_judge::operation::{Operation, Outcome};
use splitbrain_judge::search;
use splitbrain_judge::verdict::Verdict;
use splitbrain_testkit::corpus::Corpus;

use crate::bounded::culprit as first_illegal;
use crate::generated::broken;

#[path = "../../../../benches/judge/recorded.rs"]
mod recorded_runs;

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn recorded_runs_of_etcd_break_at_the_known_answer() {
    let corpus = Corpus::open();
    let culprits = corpus.json("histories/etcd_culprits.json");
    let culprits = culprits["first_unexplained"].as_array().expect("a list");
    assert_eq!(culprits.len(), 52);
    for culprit in culprits {
        let name = culprit["name"].as_str().expect("a name");
        let operations =
            recorded_runs::etcd(&corpus.json(&format!("histories/recorded/{name}.json")));
        let verdict = search::linearizable(&operations, &BTreeMap::new());
        let first = broken(&verdict);
        let decision = bounded::register(&operations, None, &Budget::unlimited());
        assert_eq!(first_illegal(&decision), first, "{name}");
        let place = first.map(|first| match operations[first].outcome {
            Outcome::Ok(place) => u64::from(place),
            outcome => panic!("{name}: {outcome:?} needs no explanation"),
        });
        assert_eq!(first.map(|first| first as u64), culprit["op"].as_u64(), "{name}");
        assert_eq!(place, culprit["event"].as_u64(), "{name}");
    }
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn recorded_runs_of_a_key_value_store_have_their_verdicts() {
    let corpus = Corpus::open();
    for name in ["kv-c01-ok", "kv-c01-bad", "kv-c10-ok", "kv-c10-bad"] {
        let file = corpus.json(&format!("histories/recorded/{name}.json"));
        let operations = recorded_runs::key_value(&file);
        let mut bad_keys = Vec::new();
        for key in 0..10 {
            let of_key = |operation: &&Operation<Text>| operation.key == key;
            let operations: Vec<_> = operations.iter().filter(of_key).cloned().collect();
            let first = broken(&search::linearizable(&operations, &BTreeMap::new()));
            let decision = bounded::text(&operations, "", &Budget::unlimited());
            assert_eq!(first_illegal(&decision), first, "{name} {key}");
            if first.is_some() {
                bad_keys.push(key.to_string());
            }
        }
        let expected = file["bad_keys"].as_array().into_iter().flatten();
        let expected: Vec<&str> = expected.filter_map(Json::as_str).collect();
        assert_eq!(bad_keys, expected, "{name}");
        let all = search::linearizable(&operations, &BTreeMap::new());
        assert_eq!(all == Verdict::Holds, file["valid"] == true, "{name}: {all:?}");
    }
}
