//! The words of a rule's values agree with what the values do.

use std::collections::BTreeSet;

use splitbrain_scenario_testkit::scenarios::from_gallery;

mod thorough {
    use super::*;

    #[test]
    fn only_a_value_that_breaks_a_rule_with_two_values_says_off() {
        let (mut wrong, mut checked) = (BTreeSet::new(), 0);
        for scenario in from_gallery(0) {
            let scenario = splitbrain_catalog::validate(scenario).unwrap();
            let sides = splitbrain_catalog::open_sides(&scenario).unwrap();
            for rule in sides[0].player.cluster().params.iter().filter(|param| param.spec.is_rule) {
                let name = format!("{} {}", scenario.protocol, rule.spec.key);
                for (value, words) in rule.values.iter().filter(|it| it.0 != rule.spec.default) {
                    checked += 1;
                    if words.en.starts_with("off") && !(rule.is_switch() && rule.is_off(value)) {
                        wrong.insert(format!("{name}={value}"));
                    }
                }
            }
        }
        assert!(checked > 100);
        assert!(wrong.is_empty(), "see `values` and `keeps` in protocol.toml: {wrong:?}");
    }
}
