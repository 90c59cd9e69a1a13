//! Golden time lines: a file in a protocol's folder `runs` holds the link of a situation and its
//! whole run as text, reviewed by eye. To add one, write a file with just the link and run the tests
//! with `UPDATE=1`. Lines before the link that begin with `#` say what to look for.

use std::fs;
use std::path::PathBuf;

use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_presentation::comparison::{self, Played};
use splitbrain_scenario::link;
use splitbrain_scenario_testkit::runs;
use splitbrain_testkit::protocol_files::{self, link_in, shown, split_comment};
use splitbrain_testkit::snapshot::check_snapshot;

/// The golden runs of every protocol.
fn files() -> Vec<PathBuf> {
    let folders = protocol_files::folders();
    folders.iter().flat_map(|folder| protocol_files::runs(folder)).collect()
}

fn text_of(files: &[PathBuf]) -> String {
    files.iter().filter_map(|file| fs::read_to_string(file).ok()).collect()
}

/// The link, the run, and its hash.
fn golden_text(payload: &str) -> String {
    let decoded = link::decode(payload, PROTOCOLS).unwrap_or_else(|e| panic!("{payload}: {e}"));
    let sides = runs::finished_sides(&decoded.scenario);
    match sides.as_slice() {
        [Played { player, .. }] => {
            format!("{payload}\n\n{}\ntrace {:016x}\n", player.timeline(), player.trace_hash())
        }
        sides => format!("{payload}\n\n{}", comparison::timeline(sides)),
    }
}

#[test]
fn runs_are_what_they_were() {
    let mut wrong = Vec::new();
    for file in files() {
        let text = fs::read_to_string(&file).expect("a readable file");
        let (comment, _) = split_comment(&text);
        let actual = format!("{comment}{}", golden_text(link_in(&text)));
        wrong.extend(check_snapshot(&file, &actual).err());
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

/// Links name gallery entries forever. These files keep the ids: a file is never removed, and one
/// whose id is gone cannot be played.
#[test]
fn every_gallery_entry_has_a_golden_file() {
    let texts: Vec<String> = files().iter().filter_map(|f| fs::read_to_string(f).ok()).collect();
    let links: Vec<&str> = texts.iter().map(|text| link_in(text)).collect();
    let mut missing = Vec::new();
    for entry in catalog::entries() {
        // A long one may be cut short.
        let shorter = format!("{}?until=", entry.id);
        if !links.iter().any(|link| *link == entry.id || link.starts_with(&shorter)) {
            missing.push(entry.id);
        }
    }
    assert!(
        missing.is_empty(),
        "no golden run of {missing:?}: write each id into a file of its own in the protocol's \
         folder runs/, and run UPDATE=1 cargo test --workspace --test protocols golden"
    );
}

/// A golden run of a broken rule breaks a property; its comment names each that it breaks. With the
/// protocol's own rules the same script breaks nothing.
#[test]
fn runs_of_broken_rules_say_what_they_break() {
    let mut wrong = Vec::new();
    let is_broken = |file: &PathBuf| shown(file).contains("/broken-");
    for file in files().into_iter().filter(is_broken) {
        let text = fs::read_to_string(&file).expect("a readable file");
        let mut scenario = runs::open(link_in(&text));
        let broken = runs::violated(&scenario);
        let comment = split_comment(&text).0;
        if broken.is_empty() || !broken.iter().all(|name| comment.contains(name)) {
            wrong.push(format!("{}: breaks {broken:?}, and says \"{comment}\"", shown(&file)));
        }
        let specs = runs::info(scenario.protocol).specs;
        for rule in specs.iter().filter(|spec| spec.is_rule) {
            runs::set(&mut scenario, rule.key, rule.default);
        }
        let left = runs::violated(&scenario);
        if !left.is_empty() {
            wrong.push(format!("{}: breaks {left:?} with every rule mended", shown(&file)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// What a protocol says, notes and is found to do, as far as its folder lists it.
#[test]
fn what_protocols_list_stands_in_some_golden_file_of_theirs() {
    let mut missing = Vec::new();
    for (folder, line) in protocol_files::lines("expected_in_runs.txt") {
        let words = line.trim_matches('"');
        if !text_of(&protocol_files::runs(&folder)).contains(words) {
            missing.push(format!("{}: {line}", shown(&folder)));
        }
    }
    assert!(missing.is_empty(), "in no file of runs/:\n{}", missing.join("\n"));
}

/// Everything that the kernel can do or undo stands in some golden file.
#[test]
fn everything_that_can_happen_happens_in_some_golden_file() {
    let text = text_of(&files());
    let expected = [
        "start",
        "asked ",
        "is down, refuses",
        "deliver ",
        ": by chance",
        ": the link is cut",
        ": the receiver is down",
        ": dropped",
        ": found corrupt by checksum",
        "disk done",
        "disk synced",
        "! crash",
        "crash, the write is torn",
        "restart, the disk is lost",
        "restart, torn record found by checksum",
        "! restart",
        "! pause",
        "! resume",
        "! cut ",
        "! heal ",
        "! heal everything",
        "! delay ",
        "! duplicate ",
        "! corrupt ",
        "clock jumps ahead",
        "clock jumps back",
        "clock runs at",
        "each step takes",
        "slower by",
        "found nothing to act on",
        "(copy)",
        "forces ",
        "writes ",
        "answers ",
        " off",
    ];
    let missing: Vec<&str> = expected.into_iter().filter(|words| !text.contains(words)).collect();
    assert!(missing.is_empty(), "in no golden file: {missing:?}");
}
