//! The two seconds of fuzzing in `cargo test`: random mutations, without coverage guidance.
//! `make fuzz` runs the same checks under libFuzzer. `FUZZ_SECONDS` and `FUZZ_SEED` apply to both.

mod decoders;
mod real_programs;
mod seeds;

use std::collections::BTreeMap;
use std::env;
use std::panic;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use splitbrain_sim::scheduler::random::{Stream, draw, uniform};
use splitbrain_testkit::slow::first_seed;

use crate::decoders::{TARGETS, Target};

const SECONDS: u64 = 2;
/// Between two looks at the clock.
const AT_ONCE: u64 = 200;
/// One in so many that open is run.
const RUN_ONE_IN: u64 = 20;

fn main() -> ExitCode {
    let number =
        |name: &str, usual| env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(usual);
    let (seconds, seed) = (number("FUZZ_SECONDS", SECONDS), number("FUZZ_SEED", 1 + first_seed()));
    let corpora: Vec<Vec<Vec<u8>>> = TARGETS.iter().map(|target| (target.seeds)()).collect();
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    let began = Instant::now();
    let mut input = 0;
    while began.elapsed() < Duration::from_secs(seconds) {
        for _ in 0..AT_ONCE {
            input += 1;
            let mut chance = Chance { seed, input, drawn: 0 };
            // Half of them links: they come from strangers.
            let which = if chance.one_in(2) { 0 } else { chance.below(TARGETS.len()) };
            let Target { name, check, .. } = TARGETS[which];
            let bytes = mutated(&mut chance, &corpora[which]);
            let run = chance.one_in(RUN_ONE_IN);
            if panic::catch_unwind(|| check(&bytes, run)).is_err() {
                eprintln!("a damaged {name} (FUZZ_SEED={seed}, input {input}) panics:");
                eprintln!("{}", String::from_utf8_lossy(&bytes).escape_debug());
                return ExitCode::FAILURE;
            }
            *counts.entry(name).or_insert(0) += 1;
        }
    }
    let counts: Vec<String> =
        counts.iter().map(|(name, count)| format!("{name} {count}")).collect();
    println!("damaged input, nothing panicked: {}", counts.join(", "));
    ExitCode::SUCCESS
}

struct Chance {
    seed: u64,
    input: u64,
    drawn: u64,
}

impl Chance {
    fn below(&mut self, count: usize) -> usize {
        self.drawn += 1;
        let bits = draw(self.seed, Stream::Tool, self.input, self.drawn);
        uniform(bits, 0, count.max(1) as u64 - 1) as usize
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.below(count as usize) == 0
    }
}

/// One of the corpus with one to four damages.
fn mutated(chance: &mut Chance, corpus: &[Vec<u8>]) -> Vec<u8> {
    let mut bytes = corpus[chance.below(corpus.len())].clone();
    for _ in 0..=chance.below(4) {
        damage(chance, &mut bytes, corpus);
    }
    bytes
}

fn damage(chance: &mut Chance, bytes: &mut Vec<u8>, corpus: &[Vec<u8>]) {
    const WORDS: [&str; 14] = [
        "0",
        "-1",
        "18446744073709551615",
        "4294967296",
        "9999999999999999999999",
        "n",
        ".",
        "&",
        "=",
        "%00",
        "{}",
        "\"",
        "<script>",
        "\u{202e}",
    ];
    let at = chance.below(bytes.len() + 1);
    let end = (at + chance.below(12)).min(bytes.len());
    match chance.below(9) {
        0 => bytes.truncate(at),
        1 if at < bytes.len() => bytes[at] ^= 1 << chance.below(8),
        2 => bytes.insert(at, chance.below(256) as u8),
        3 => drop(bytes.drain(at..end)),
        4 => {
            let word = WORDS[chance.below(WORDS.len())].bytes();
            drop(bytes.splice(at..end, word));
        }
        // A digit becomes another one: the seal is broken, but the rest is well-formed.
        5 => {
            if let Some(byte) = bytes[at..].iter_mut().find(|byte| byte.is_ascii_digit()) {
                *byte = b'0' + chance.below(10) as u8;
            }
        }
        6 => {
            let again = bytes[at..end].repeat(1 + chance.below(50));
            drop(bytes.splice(at..at, again));
        }
        7 => {
            let other = &corpus[chance.below(corpus.len())];
            let from = chance.below(other.len() + 1);
            bytes.truncate(at);
            bytes.extend_from_slice(&other[from..]);
        }
        // Unsealed, a changed link is read to the end.
        _ => unseal(bytes),
    }
}

/// Takes the parts of a readable link away that find out about changes.
fn unseal(bytes: &mut Vec<u8>) {
    let text = String::from_utf8_lossy(bytes).into_owned();
    let Some((name, pairs)) = text.split_once('?') else { return };
    let kept: Vec<&str> = pairs
        .split('&')
        .filter(|pair| !pair.starts_with("c=") && !pair.starts_with("e="))
        .collect();
    *bytes = format!("{name}?{}", kept.join("&")).into_bytes();
}
