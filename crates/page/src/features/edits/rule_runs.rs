//! The run that shows why a rule is needed.

use splitbrain_protocols::listing::RULE_RUNS;

/// Returns the link to a run that needs `rule`, and a phrase by which tests detect the rule's
/// effect when no property does.
pub fn of(protocol: &str, rule: &str) -> Option<(&'static str, &'static str)> {
    let start = format!("{protocol} {rule} ");
    let rest = RULE_RUNS.lines().find_map(|line| line.strip_prefix(&start))?;
    Some(rest.split_once(' ').unwrap_or((rest, "")))
}
