//! The rules that may stand in the way of a step.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::refusal::{Rule, RuleSwitch};

use super::Resolver;

impl Resolver<'_> {
    /// The setting and the title of each rule by which a node refuses something in the run so far.
    pub fn rules_applied(&self) -> Vec<(RuleSwitch, StaticText)> {
        // What nodes refuse before anybody has asked for something holds up no request.
        let Some(first) = self.scenario.requests.first() else { return Vec::new() };
        let Some(player) = self.played() else { return Vec::new() };
        let events = (0..).map_while(|event| Some((event, player.outline(event)?.time)));
        let late = events.filter(|(_, time)| *time >= first.at);

        let mut rules = Vec::new();
        for refusal in late.filter_map(|(event, _)| player.words().refusal(event)) {
            if let Rule::Switch(switch) = refusal.rule
                && rules.iter().all(|(known, _)| *known != switch)
            {
                rules.push((switch, refusal.rule.title(&self.cluster)));
            }
        }
        rules
    }
}
