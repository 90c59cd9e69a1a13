//! The step `name`: it changes no run, and its names survive links, files, texts and edits.

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_presentation::notes::reading::named_nodes;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::request_form::Entry;
use splitbrain_presentation::text::writer_names::{with_ids, with_names};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_scenario::writer_names::ACCOUNTS;
use splitbrain_scenario::{file, link};
use splitbrain_sim::protocol::NodeId;
use splitbrain_steps::{Source, amend, print, renamed, resolve};

use crate::support::{attempt, resolved};

const SHOP: &str = "scenario commit n=2; name C1 Orders; name R1 Payments; name R2 Stock; \
    name Checking Wallet; Orders: transfer 30 from Wallet to Savings; \
    wait until Payments commits; crash Orders";

fn finished(scenario: &ValidScenario) -> Box<dyn Player> {
    let mut player = catalog::open_sides(scenario).expect("a valid scenario").remove(0).player;
    while !player.advance(u32::MAX).finished {}
    player
}

fn run_of(text: &str) -> ValidScenario {
    resolve(Source { text, ..Source::default() }).expect(text).scenario
}

#[test]
fn steps_with_names_give_the_run_of_those_with_ids() {
    let plain = "scenario commit n=2; C1: transfer 30 from Checking to Savings; \
        wait until R1 commits; crash C1";
    assert_eq!(
        resolved(SHOP).scenario.to_scenario().unnamed(),
        resolved(plain).scenario.to_scenario()
    );

    // A name holds above its line too, and in a request that names a server.
    let raft = "scenario raft n=3; S1: timeout; wait until east leads; \
        east: transfer leadership to US West; twin east S2; crash east'; name S1 east; name S2 US West";
    let plain = raft.split("; name").next().expect("steps").replace("east", "S1");
    let plain = resolved(&plain.replace("US West", "S2")).scenario;
    assert_eq!(resolved(raft).scenario.to_scenario().unnamed(), plain.to_scenario());
}

#[test]
fn naming_all_nodes_keeps_each_protocols_hash_and_events() {
    for info in catalog::protocols() {
        let plain = catalog::built_in(info.id).expect("a protocol");
        let before = finished(&plain);
        let mut named = plain.clone();
        for node in before.cluster().originals() {
            named = renamed(&named, &node.name, &format!("host-{}", node.id.0)).expect(info.id);
        }

        let after = finished(&named);
        assert_eq!(after.trace_hash(), before.trace_hash(), "{}", info.id);
        assert_eq!(after.timeline(), before.timeline(), "{}", info.id);
        let first = after.describe(Moment::default()).nodes.remove(0);
        assert_eq!((first.name.as_deref(), first.slots.heading), (Some("host-0"), None));
    }
}

#[test]
fn names_survive_links_files_and_texts() {
    let protocols = catalog::protocols();
    let of_story = renamed(&catalog::built_in("paxos.duel").expect("a story"), "P1", "Ann");
    let mut scenarios = vec![resolved(SHOP).scenario, of_story.expect("a name")];
    for name in ["订单服务", "Acme Inc.", "\"A\" & <b>", "as is", "= x", "a, b", "O'Neil"] {
        scenarios.push(renamed(&scenarios[0], "R2", name).expect(name));
    }
    // A story in two languages makes the link a packed file.
    let mut translated = scenarios[1].to_scenario();
    translated.story.notes.pop();
    scenarios.push(catalog::validate(translated).expect("a story"));

    for scenario in &scenarios {
        let payload = link::encode(scenario, None, &protocols).expect("a link");
        assert_eq!(&link::decode(&payload, &protocols).expect(&payload).scenario, scenario);
        let json = file::to_json(scenario, None, &protocols).expect("a file");
        assert_eq!(&file::from_json(&json, &protocols).expect(&json).scenario, scenario);
        let text = print(scenario, Lang::En, None).expect("a text");
        assert_eq!(run_of(&text).names, scenario.names, "{text}");
    }
}

#[test]
fn a_wrong_name_is_an_error_at_its_line() {
    for (step, expected) in [
        ("name R9 Stock", "There is no node “R9”."),
        ("name R1 r2", "“R2” already means something"),
        ("name R1 prepare", "“Prepare” already means something"),
        ("name R1 Leader", "“leader” already means something"),
        ("name R1 commits", "“commits” already means something"),
        ("name Rent savings", "“Savings” already means something"),
        ("name R1 orders", "C1 already has this name."),
        ("name C1 Shop", "C1 already has the name “Orders”."),
        ("name R1 Shard #1", "A name has 1 to 24 characters"),
        ("name R1 db:5432", "A name has 1 to 24 characters"),
        ("name R1 The Payments Service of Ours", "A name has 1 to 24 characters"),
        ("name R1", "Write “name NODE NAME”."),
        ("crash Order", "Did you mean “Orders”?"),
        ("crash Stock; name R2 Stock Service", "write “R2” for “Stock Service”"),
    ] {
        let failure =
            attempt(&format!("scenario commit n=2; name C1 Orders; {step}")).expect_err(step);
        assert!(failure.error.message.en.contains(expected), "{step}: {}", failure.error);
        assert_eq!(failure.error.line, 3, "{step}");
        assert_eq!(failure.before.expect("a run").scenario.names.get("C1"), Some("Orders"));
    }
    let account = attempt("scenario raft; name Checking Wallet").expect_err("no accounts");
    assert!(account.error.message.en.starts_with("There is no node “Checking”."));
}

#[test]
fn a_file_with_a_wrong_name_says_which() {
    for (names, expected) in [
        (r#"{"R9": "Stock"}"#, "unknown node \"R9\""),
        (r#"{"R1": 5}"#, "names.R1 should be a string"),
        (r#"{"R1": "Bank", "R2": "bank"}"#, "names.R2: R1 already has this name"),
        (r#"{"R1": "a\u0007"}"#, "names.R1: A name has 1 to 24 characters"),
    ] {
        let json = format!(r#"{{"scenario": "commit", "names": {names}}}"#);
        let error = file::from_json(&json, &catalog::protocols()).expect_err(names).to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn renaming_rewrites_the_steps_that_use_the_name_and_no_note() {
    let text = "scenario raft n=3\nname S1 east\nname S2 west\neast: timeout\nwait until east leads\n\
        note east leads.\neast: transfer leadership to west\nwait 50ms\ncrash west # west\n";
    let before = run_of(text);
    let amended = |id, name| {
        let after = renamed(&before, id, name).expect("a name");
        let amended = amend(Source { text, ..Source::default() }, &before, &after).expect("a text");
        assert_eq!(run_of(&amended), after, "{amended}");
        amended
    };

    let kept_note = |text: String| text.replace("note Ohio", "note east");
    assert_eq!(amended("S1", "Ohio"), kept_note(text.replace("east", "Ohio")));
    assert!(amended("S2", "US West").ends_with("to S2\nwait 50ms\ncrash S2 # west\n"));
    assert!(!amended("S2", "").contains("name S2"));
    assert_eq!(amended("S3", "north"), text.replace("S2 west\n", "S2 west\nname S3 north\n"));
}

#[test]
fn a_node_that_vanishes_loses_its_name() {
    let text = "scenario commit n=3\nname C1 Orders\nname R3 Stock\n";
    let before = run_of(text);
    let mut fewer = before.to_scenario();
    fewer.params.set(before.info().specs, "n", "2").expect("a setting");
    let after = catalog::validate(fewer).expect("an edit");
    let amended = amend(Source { text, ..Source::default() }, &before, &after).expect("a text");
    assert!(amended.ends_with("\nname C1 Orders\n"), "{amended}");
    assert_eq!(run_of(&amended).names, after.names);
}

#[test]
fn sentences_get_names_where_they_name_a_node_or_an_account() {
    let scenario = renamed(&resolved(SHOP).scenario, "R2", "库存服务").expect("a name");
    let player = finished(&scenario);
    for (text, expected) in [
        ("C1 asks R1’s peer R2.", "Orders asks Payments’s peer 库存服务."),
        ("R1 notes “R1 Checking”, 1·R1 and R12.", "Payments notes “R1 Checking”, 1·R1 and R12."),
        ("Checking −30, Savings +30", "Wallet −30, Savings +30"),
        ("参与者 R2 询问 C1 活期的余额", "参与者库存服务询问 Orders Wallet的余额"),
    ] {
        assert_eq!(with_names(text, &*player), expected);
    }

    let written = with_ids("Payments, but no Ordersheet, waits for库存服务", &*player);
    assert_eq!(named_nodes(&written, player.cluster()), [NodeId(1), NodeId(2)]);
}

#[test]
fn the_accounts_that_can_be_named_are_those_of_the_bank() {
    let player = finished(&resolved("scenario commit n=3").scenario);
    let Entry::Choice(choices) = &player.cluster().requests[0].fields[0].entry else {
        panic!("a transfer begins with an account");
    };
    assert_eq!(choices.len(), ACCOUNTS.len());
    for (_, name) in choices {
        assert!(ACCOUNTS.iter().any(|it| it.en == name.en && it.zh == name.zh), "{}", name.en);
    }
}
