//! Every fault and request happens, or is named.

use std::fs;

use splitbrain::catalog::{self, PROTOCOLS};
use splitbrain::scenario::typed::has_late_inputs;
use splitbrain_renderer::open::{Opened, open_file, open_link};

use crate::cli::commands::{printed, splitbrain};

const SCRIPT: &str = "tests/designs/edges/deposit.sb";
const FILE: &str = "tests/designs/edges/late-fault.json";

#[test]
fn no_built_in_scenario_ends_before_its_inputs() {
    let plain = PROTOCOLS.iter().map(|info| (info.plain)());
    for scenario in catalog::entries().map(|entry| (entry.make)()).chain(plain) {
        assert!(!has_late_inputs(&scenario), "{:?}", scenario.base);
    }
}

#[test]
fn a_run_of_open_length_grows_for_commands_and_figures_alike() {
    for (input, event) in [
        ("raft?f=500cL", "! crash"),
        ("raft?f=500c2&e=7", "! crash"),
        ("paxos?q=5000-0-mauve", "mauve"),
        ("commit?beside=commit-n-2&f=3000c0", "! crash"),
        (&format!("{SCRIPT}?f=90000c1"), "! crash"),
        (FILE, "! crash"),
        (&format!("{FILE}?seed=3"), "! crash"),
    ] {
        let timeline = printed(&["run", input], "");
        assert!(timeline.contains(event), "{input}");
        let link = printed(&["link", "encode", input], "");
        let file = fs::read(input.split('?').next().expect("a name"));
        let figure = file.map_or_else(|_| open_link(input), |bytes| open_file(input, &bytes));
        let (Ok(Opened::Run(figure)), Ok(Opened::Run(linked))) = (figure, open_link(&link)) else {
            panic!("{input}")
        };
        assert_eq!(figure.scenario.until, linked.scenario.until, "{input}");
    }
}

#[test]
fn a_run_of_fixed_length_stays_and_only_strict_fails() {
    let link = "raft?f=500c2&until=240";
    let [sealed, json] =
        ["encode", "decode"].map(|how| splitbrain(&["link", how, link], "").stdout);
    let sealed = String::from_utf8(sealed).expect("text");
    let hashed = format!("raft?{}", sealed.trim().split_once('&').expect("pairs").1);
    let file = tempfile::Builder::new().suffix(".json").tempfile().expect("a file");
    fs::write(&file, json).expect("written");
    let file = file.path().to_str().expect("a path");
    let (with_keys, request) = (format!("{file}?seed=1"), "paxos?q=500-0-blue&until=240");
    for input in [link, "raft?f=500cL&until=240", sealed.trim(), &hashed, file, &with_keys, request]
    {
        let list = format!("{input} holds");
        for (arguments, status) in [
            (["run", input, "--check"], 0),
            // Without its only request, the run gives no evidence for `holds`.
            (["check", "-", "--json"], i32::from(input == request)),
            (["check", "-", "--strict"], 1),
        ] {
            let output = splitbrain(&arguments, &list);
            let told = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
            assert_eq!(output.status.code(), Some(status), "{input}: {told}");
            assert!(told.contains("ends at 240 ms") && told.contains(" at 500 ms"), "{told}");
        }
    }
}
