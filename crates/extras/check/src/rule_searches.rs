//! The searches that show why a rule is needed, from the protocols' `searches.txt`.

use splitbrain_presentation::script::warning::RuleOff;
use splitbrain_protocols::listing::RULE_SEARCHES;
use splitbrain_scenario::registry::ProtocolInfo;

use crate::model_check::report::RuleSearch;

/// Stands for an empty column.
const NONE: &str = "-";

/// The key of a rule, and a value.
type Setting = (&'static str, &'static str);

/// Returns a search that finds a violation because this rule is off, if one is known.
pub fn rule_search(protocol: &ProtocolInfo, rule: &RuleOff) -> Option<RuleSearch> {
    let rows = Vec::from_iter(RULE_SEARCHES.lines().map(|line| (line, rules_in(protocol, line))));

    // A row may change further rules on the way to its own. Other rows share those, or they come
    // first in its link.
    let uses = |setting: &&Setting| rows.iter().filter(|(_, all)| all.contains(setting)).count();
    // One search stands for all sizes of a quorum.
    let is_number = |value: &str| value.parse::<u32>().is_ok();
    let (line, _) = rows.iter().find(|(_, rules)| {
        rules.iter().rev().min_by_key(uses).is_some_and(|(key, value)| {
            *key == rule.key && (*value == rule.value || is_number(value) && is_number(&rule.value))
        })
    })?;

    let [link, budget, from, states] = Vec::from_iter(line.split(' '))[..] else { return None };
    Some(RuleSearch {
        key: rule.key.clone(),
        link: link.to_string(),
        budget: if budget == NONE { String::new() } else { budget.to_string() },
        from_ms: from.parse().ok(),
        states_max: states.parse().ok(),
    })
}

/// The rules that a line of the table sets; none if it belongs to another protocol.
fn rules_in(protocol: &ProtocolInfo, line: &'static str) -> Vec<Setting> {
    let query = line.strip_prefix(protocol.id).and_then(|rest| rest.strip_prefix('?'));
    let pairs = query.and_then(|rest| rest.split(' ').next()).unwrap_or_default().split('&');
    let is_rule = |key: &str| protocol.specs.iter().any(|spec| spec.is_rule && spec.key == key);
    pairs.filter_map(|pair| pair.split_once('=')).filter(|(key, _)| is_rule(key)).collect()
}
