//! Compiles the protocols' `searches.txt` to the table `RULE_SEARCHES` of `listing`.

use std::fs;
use std::path::Path;

use crate::stories::value::Result;

pub(crate) const FILE: &str = "searches.txt";

/// Returns a line with the link, the budget and the start of each quick search in a file.
pub(crate) fn read(path: &Path) -> Result<String> {
    let text = fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let mut lines = String::new();
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        match Vec::from_iter(line.split(' '))[..] {
            // The page tries runs with running clocks only if its budget has a timer.
            ["timed", link, "-", ..] => lines += &format!("{link} timer=1 -\n"),
            ["timed", link, budget, ..] => lines += &format!("{link} {budget},timer=1 -\n"),
            [link, budget, from, _, _, "quick", ..] => {
                lines += &format!("{link} {budget} {from}\n")
            }
            _ => {}
        }
    }
    Ok(lines)
}
