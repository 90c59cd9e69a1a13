//! The searches that show why a rule is needed, from the protocols' `searches.txt`.

use splitbrain_presentation::model_check::report::{RuleOff, RuleSearch};
use splitbrain_protocols::listing::RULE_SEARCHES;
use splitbrain_scenario::registry::ProtocolInfo;

/// Stands for an empty column.
const NONE: &str = "-";

struct Row {
    link: &'static str,
    budget: &'static str,
    from_ms: Option<u32>,
    /// The keys and values of the rules that its link sets.
    rules: Vec<(&'static str, &'static str)>,
}

/// Returns a search that finds a violation because this rule is off, if one is known.
pub fn rule_search(protocol: &ProtocolInfo, rule: &RuleOff) -> Option<RuleSearch> {
    let rows = Vec::from_iter(RULE_SEARCHES.lines().filter_map(|line| row(protocol, line)));

    // A row may turn off further rules just to be shorter. Many other rows do the same.
    let uses = |pair: &&(&str, &str)| rows.iter().filter(|row| row.rules.contains(pair)).count();
    // One search stands for all sizes of a quorum.
    let is_number = |value: &str| value.parse::<u32>().is_ok();
    let is_about_rule = |row: &&Row| {
        row.rules.iter().min_by_key(uses).is_some_and(|(key, value)| {
            *key == rule.key && (*value == rule.value || is_number(value) && is_number(&rule.value))
        })
    };

    let Row { link, budget, from_ms, .. } = *rows.iter().find(is_about_rule)?;
    Some(RuleSearch { key: rule.key.clone(), link: link.into(), budget: budget.into(), from_ms })
}

/// Reads a line of the table, unless it belongs to another protocol.
fn row(protocol: &ProtocolInfo, line: &'static str) -> Option<Row> {
    let [link, budget, from] = Vec::from_iter(line.split(' '))[..] else { return None };
    let pairs = link.strip_prefix(protocol.id)?.strip_prefix('?')?.split('&');
    let is_rule = |key: &str| protocol.specs.iter().any(|spec| spec.is_rule && spec.key == key);
    let rules = pairs.filter_map(|pair| pair.split_once('=')).filter(|(key, _)| is_rule(key));
    let budget = if budget == NONE { "" } else { budget };
    Some(Row { link, budget, from_ms: from.parse().ok(), rules: rules.collect() })
}
