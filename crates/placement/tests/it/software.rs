//! Placement against the real libmemcached, libketama, spymemcached, twemproxy and nginx.

use std::assert_matches;

use splitbrain_placement::node_list::{self, NodeListProblem};
use splitbrain_placement::software::Software;

const VECTORS: &str = include_str!("../../../../tests/oracles/software.txt");
const DIGITS: &str = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

#[test]
fn every_key_is_on_the_node_that_the_real_software_chose() {
    let sections: Vec<&str> = VECTORS.split("\n== ").skip(1).collect();
    assert_eq!(sections.len(), 28);
    for section in sections {
        let [name, list, owners] = section.lines().collect::<Vec<_>>()[..] else {
            panic!("{section}")
        };
        let known = Software::ALL.into_iter().find(|software| software.name() == name);
        let software = known.unwrap_or(Software::Twemproxy { md5: true });
        let ring = software.continuum(&node_list::parse(list).expect(list)).expect(list);
        let owner = |n| usize::from(ring.place(format!("key-{n}").as_bytes()).node);
        let found: String = (0..owners.len()).map(|n| &DIGITS[owner(n)..=owner(n)]).collect();
        assert_eq!(found, owners, "{name}: {list}");
    }
}

#[test]
fn what_cannot_be_reproduced_is_refused() {
    let refusal = |software: Software, list| {
        software.continuum(&node_list::parse(list).expect(list)).expect_err(list)
    };
    let unresolved = refusal(Software::Spymemcached, "10.0.0.1:11211\ncache2:11211");
    assert_eq!(unresolved.line, 2);
    assert_matches!(unresolved.problem, NodeListProblem::NoAddress { .. });
    assert!(refusal(Software::Nginx, "a:80 4000000000").to_string().starts_with("too many points"));
}

/// twemproxy 0.5.0 moves 321 of these keys.
#[test]
fn a_name_that_equals_the_address_is_hashed_with_its_port() {
    let [unnamed, named] = ["@:1\n", "@:1 @\n"].map(|form| {
        let line = |host| form.replace('@', &format!("127.0.8.{host}:11211"));
        let list: String = (1..=3).map(line).collect();
        Software::Twemproxy { md5: true }.parse_continuum(&list).expect("a ring")
    });
    let keys = (0..500).map(|n| format!("user:{n}").into_bytes());
    assert_eq!(keys.filter(|key| unnamed.place(key).node != named.place(key).node).count(), 321);
}
