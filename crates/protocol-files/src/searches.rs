//! Compiles the protocols' `searches.txt` to the table `RULE_SEARCHES` of `listing`.

use std::fs;
use std::path::Path;

use crate::stories::value::Result;

pub(crate) const FILE: &str = "searches.txt";
/// Runs with running clocks follow the exhaustive search, which this limit keeps short.
const TIMED_STATES: u32 = 5_000;

/// Returns a line for each quick search in a file: its link, budget, start and limit of states.
pub(crate) fn read(path: &Path) -> Result<String> {
    let text = fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let mut lines = String::new();
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        lines += &match Vec::from_iter(line.split(' '))[..] {
            // The page tries runs with running clocks only if its budget has a timer.
            ["timed", link, "-", ..] => format!("{link} timer=1 - {TIMED_STATES}\n"),
            ["timed", link, budget, ..] => format!("{link} {budget},timer=1 - {TIMED_STATES}\n"),
            [link, budget, from, _, _, "quick", ..] => format!("{link} {budget} {from} -\n"),
            _ => continue,
        };
    }
    Ok(lines)
}
