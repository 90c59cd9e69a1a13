//! Scripts that are damaged word by word: each is refused with a place in the text, or runs.

use std::fs;
use std::time::{Duration, Instant};

use splitbrain_catalog::{self as catalog, own_scripts};
use splitbrain_script::lexer;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::repo_path;

/// So many damaged scripts are tried at least. `DAMAGED_SCRIPTS` asks for more by their number, and
/// `FUZZ_SECONDS` by their time.
const DAMAGED_MIN: u64 = 2_000;
const EVENTS_MAX: u32 = 200;

fn scripts() -> Vec<String> {
    let folders = ["examples/scripts", "crates/protocols/src/own/scripts"];
    let files =
        folders.into_iter().flat_map(|folder| fs::read_dir(repo_path(folder)).expect("a folder"));
    let mut paths: Vec<_> = files.map(|file| file.expect("a file").path()).collect();
    paths.sort();
    paths.into_iter().map(|path| fs::read_to_string(path).expect("a script")).collect()
}

/// Leaves words out, doubles them, or puts others in their place.
fn damaged(chance: &mut Chance, text: &str) -> String {
    let mut words: Vec<&str> = text.split_inclusive(|c: char| !c.is_alphanumeric()).collect();
    for _ in 0..=chance.between(0, 3) {
        let last = words.len() as u64 - 1;
        let (at, other) = (chance.between(0, last) as usize, chance.between(0, last) as usize);
        match chance.between(0, 3) {
            0 => drop(words.remove(at)),
            1 => words.insert(at, words[other]),
            2 => words[at] = words[other],
            _ => words.swap(at, other),
        }
    }
    words.concat()
}

mod thorough {
    use super::*;

    #[test]
    fn damaged_scripts_are_refused_or_run() {
        let scripts = scripts();
        let (mut read, mut refused) = (0, 0);
        let seconds = std::env::var("FUZZ_SECONDS").ok().and_then(|seconds| seconds.parse().ok());
        let end = Instant::now() + Duration::from_secs(seconds.unwrap_or(0));
        let wanted = std::env::var("DAMAGED_SCRIPTS").ok().and_then(|count| count.parse().ok());
        let count = DAMAGED_MIN.max(wanted.unwrap_or(0));
        for seed in (0..).take_while(|seed| *seed < count || Instant::now() < end) {
            let mut chance = Chance::new(seed);
            let text = damaged(&mut chance, &scripts[seed as usize % scripts.len()]);
            // Every part of the text has a colour but the space between.
            let covered = lexer::colours(&text);
            assert!(covered.is_sorted_by(|(one, _), (next, _)| one.end <= next.start), "{text}");
            match own_scripts::scenario(&text) {
                Ok(mut scenario) => {
                    read += 1;
                    scenario.seed = seed;
                    // The whole of it is too slow for every one.
                    if seed % 8 < 2 {
                        let mut player = catalog::open(&scenario).expect("a checked script");
                        player.advance(EVENTS_MAX);
                    }
                }
                Err(error) => {
                    refused += 1;
                    assert!(error.range.end as usize <= text.len(), "{text}");
                    assert!(!error.with_line(&text).is_empty());
                    assert!(own_scripts::errors(&text).contains(&error), "{text}");
                }
            }
        }
        println!("{read} damaged scripts were read and {refused} refused");
        assert!(read > 200 && refused > 200, "{read} read, {refused} refused");
    }
}
