//! The words of a rule's values agree with what the values do.

use std::collections::BTreeSet;

use splitbrain_scenario_testkit::scenarios::from_gallery;

#[test]
fn values_say_on_and_off_exactly_when_they_are() {
    let (mut wrong, mut checked) = (BTreeSet::new(), 0);
    for scenario in from_gallery(0) {
        let scenario = splitbrain_catalog::validate(scenario).unwrap();
        let sides = splitbrain_catalog::open_sides(&scenario).unwrap();
        for rule in sides[0].player.cluster().params.iter().filter(|param| param.spec.is_rule) {
            let name = format!("{} {}", scenario.protocol, rule.spec.key);
            let has_off = rule.values.iter().any(|(_, words)| words.en.starts_with("off"));
            if sides[0].player.is_switch(rule) != (has_off || rule.values.len() == 2) {
                wrong.insert(name.clone());
            }
            for (value, words) in rule.values.iter().filter(|it| it.0 != rule.spec.default) {
                checked += 1;
                if words.en.starts_with("off") && !rule.is_off(value) {
                    wrong.insert(format!("{name}={value}"));
                }
            }
        }
    }
    assert!(checked > 100);
    assert!(wrong.is_empty(), "see `keeps` and `alternatives` in protocol.toml: {wrong:?}");
}
