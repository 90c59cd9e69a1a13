//! The rules that stand in the way of a step, with the settings that turn them off.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::refusal::{Rule, RuleSwitch};
use splitbrain_sim::time::Time;

/// A sentence for each rule with a setting by which a node refuses something from `start` on.
pub(super) fn rules_applied(player: &dyn Player, start: Time) -> Vec<LocalizedText> {
    let events = (0..).map_while(|event| Some((event, player.outline(event)?.time)));
    let late = events.filter(|(_, time)| *time >= start);
    let (mut rules, mut sentences) = (Vec::new(), Vec::new());
    for refusal in late.filter_map(|(event, _)| player.words().refusal(event)) {
        let Rule::Switch(RuleSwitch { key, off }) = refusal.rule else { continue };
        if rules.contains(&refusal.rule) {
            continue;
        }
        rules.push(refusal.rule);
        sentences.push(localized!(
            "To turn off the rule “{}”, add “{key}={off}” to the first line.",
            "要关闭规则“{}”，请在第一行加上“{key}={off}”。",
            refusal.rule.title(player.cluster())
        ));
    }
    sentences
}
