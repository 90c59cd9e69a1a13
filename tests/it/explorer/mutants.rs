//! The broken rules of Raft, Multi-Paxos and Viewstamped Replication beside the mutants of the
//! reference models. A played protocol has more kinds of steps, so its runs are no shorter.

use serde_json::Value as Json;

use crate::explorer::searches::whole_length;

/// A model with its mutant, and the protocol with the setting that breaks the same rule.
const MUTANTS: &[(&str, &str, &str, &str)] = &[
    ("abstract_raft", "old_terms", "raft", "commit=counted"),
    ("abstract_raft", "no_log_check", "raft", "newer=off"),
    ("abstract_raft", "vote_twice", "raft", "vote=forget"),
    ("abstract_raft", "half", "raft", "majority=half"),
    ("abstract_raft", "old_acks", "raft", "acks=any"),
    ("abstract_raft", "no_match", "raft", "match=off"),
    ("abstract_raft", "forget_log", "raft", "store=none"),
    ("raft_messages", "forget_vote", "raft", "vote=forget"),
    ("raft_messages", "reset_vote", "raft", "vote=reset"),
    ("raft_messages", "truncate", "raft", "cut=always"),
    ("raft_messages", "no_match", "raft", "match=off"),
    ("raft_reconfig", "2015", "raft", "change=2015"),
    ("raft_reconfig", "overlap", "raft", "change=overlap"),
    ("raft_reconfig", "at_once", "raft", "change=any"),
    ("raft_reconfig", "joint_new", "raft", "joint=new"),
    ("raft_reads", "early", "raft", "reads=early"),
    ("raft_reads", "local", "raft", "reads=local"),
    ("raft_reads", "follower", "raft", "reads=follower"),
    ("raft_reads", "survive", "raft", "reads=survive"),
    ("raft_snapshot", "discard", "raft", "install=always"),
    ("raft_snapshot", "uncommitted", "raft", "snapshot=uncommitted"),
    ("raft_snapshot", "no_term", "raft", "snapshot=noterm"),
    ("viewstamped", "transfer", "vr", "transfer=paper"),
    ("viewstamped", "longest", "vr", "log=longest"),
    ("viewstamped", "amnesia", "vr", "recovery=off"),
    ("multi_paxos", "ignore", "multipaxos", "adopt=ignore"),
    ("multi_paxos", "first", "multipaxos", "q1=1"),
    ("multi_paxos", "filled", "multipaxos", "adopt=prefix"),
];

/// These runs go on until two servers have committed different entries. The played Raft is stopped
/// sooner, by properties that this model lacks, so the same mutants of `abstract_raft` are its bound.
const NOT_COMPARED: [(&str, &str); 2] =
    [("raft_messages", "no_log_check"), ("raft_messages", "forget_log")];

#[test]
fn no_broken_rule_is_found_by_a_shorter_run_than_the_models_allow() {
    let models: Json =
        serde_json::from_str(include_str!("../../models/replicated_log.json")).expect("JSON");
    let (mut compared, mut others) = (0, Vec::new());
    for (name, model) in models.as_object().expect("models") {
        for mutant in model["broken"].as_array().into_iter().flatten() {
            // Within some bounds a mutant breaks nothing.
            let Some(least) = mutant["steps"].as_u64() else { continue };
            let key = (name.as_str(), mutant["rule"].as_str().expect("a rule"));
            let Some((.., protocol, setting)) = MUTANTS.iter().find(|row| (row.0, row.1) == key)
            else {
                others.push(key);
                continue;
            };
            let length = whole_length(protocol, setting);
            assert!(length >= least, "{protocol}?{setting}: {length} steps, {key:?}: {least}");
            compared += 1;
        }
    }
    assert_eq!(others, NOT_COMPARED);
    assert_eq!(compared, 30);
}
