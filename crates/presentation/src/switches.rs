//! Tells the rules that are on or off from those that choose among alternatives.

use splitbrain_sim::params::ParamKind;

use crate::player::{ParamText, Player};

impl dyn Player {
    /// Whether a rule of the protocol is on or off, and not set to one of several alternatives.
    pub fn is_switch(&self, rule: &ParamText) -> bool {
        let alternatives = self.facts().map_or(&[][..], |facts| facts.alternatives);
        is_switch(rule, alternatives.contains(&rule.spec.key))
    }
}

pub(crate) fn is_switch(rule: &ParamText, has_alternatives: bool) -> bool {
    let is_quorum = matches!(rule.spec.kind, ParamKind::Quorum { .. });
    rule.values.len() == 2 || !(is_quorum || has_alternatives)
}
