//! SPIN on `two_phase.pml`, which has the same states as the explorer's model `2pc`.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::measured::Measured;

/// How SPIN keeps the states that it has seen: whole, or a hash of each, by which it may take a new
/// state for a known one.
pub const WAYS: [(&str, &str); 2] = [("spin", ""), ("spin, hash-compact", "-DHC4")];

/// `None`, and a sentence that says why, where SPIN or a C compiler is missing.
pub fn two_phase(managers: usize, (who, flag): (&'static str, &str)) -> Option<Measured> {
    let folder = std::env::temp_dir().join(format!("splitbrain-spin-{}", std::process::id()));
    fs::create_dir_all(&folder).expect("a temporary folder");
    let model = Path::new(env!("CARGO_MANIFEST_DIR")).join("explore/two_phase.pml");
    let script = format!(
        "spin -DN={managers} -a '{}' && cc -O3 -DSAFETY -DNOREDUCE {flag} -o pan pan.c && \
         TIMEFORMAT='processor %U' && time ./pan -E -m1000 -w24",
        model.display()
    );
    let output = Command::new("bash").args(["-c", &script]).current_dir(&folder).output();
    fs::remove_dir_all(&folder).expect("the temporary folder");
    let output = output.ok().filter(|output| output.status.success());
    let Some(output) = output else {
        println!("explore: {who} is left out: it needs bash, spin and a C compiler");
        return None;
    };
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    // Such as `10340352 states, stored`, `pan: elapsed time 29 seconds` and `processor 28.893`.
    let number = |begins: &str, ends: &str| {
        let mut numbers = text.lines().filter_map(|line| {
            line.trim().strip_prefix(begins)?.strip_suffix(ends)?.trim().parse::<f64>().ok()
        });
        numbers.next_back().unwrap_or_default()
    };
    Some(Measured {
        who,
        states: number("", "states, stored") as u64,
        seconds: number("pan: elapsed time", "seconds"),
        processor_s: number("processor", ""),
    })
}
