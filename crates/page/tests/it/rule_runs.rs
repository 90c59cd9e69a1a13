//! Every rule has a run in which it matters, and every protocol its characteristic failures.

use splitbrain_catalog::PROTOCOLS;
use splitbrain_page::features::edits::rule_runs;
use splitbrain_page::features::failures;
use splitbrain_page::state::editor::OWN;
use splitbrain_presentation::comparison::timeline;
use splitbrain_scenario_testkit::runs::{finished_sides, open, set, violated};

#[test]
fn every_protocol_has_two_or_three_failures() {
    for info in PROTOCOLS.iter().filter(|info| info.id != OWN) {
        // A new protocol may have a single story.
        let expected = info.entries().count().min(2)..=3;
        assert!(expected.contains(&failures::of(info.id).count()), "{}: [failures]", info.id);
        assert!(failures::of(info.id).all(|failure| open(failure.story).protocol == info.id));
    }
}

#[test]
fn every_topic_has_failures_of_its_own_and_other_scripts_have_none() {
    for sandbox in splitbrain_catalog::sandboxes::sandboxes() {
        let count = failures::of_scenario(&(sandbox.start)()).count();
        assert!((1..=4).contains(&count), "{} has {count} stories with `failure`", sandbox.topic);
    }
    assert_eq!(failures::of_scenario(&open(OWN)).count(), 0);
}

mod thorough {
    use super::*;

    #[test]
    fn turning_a_rule_on_changes_the_outcome_of_its_run() {
        let mut wrong = Vec::new();
        for info in PROTOCOLS {
            for rule in info.specs.iter().filter(|spec| spec.is_rule) {
                let case = format!("{} {}", info.id, rule.key);
                let Some((link, phrase)) = rule_runs::of(info.id, rule.key) else {
                    wrong.push(format!("{case} needs a `run` in its protocol.toml"));
                    continue;
                };
                let (off, mut on) = (open(link), open(link));
                set(&mut on, rule.key, rule.default);
                let count = |scenario| timeline(&finished_sides(scenario)).matches(phrase).count();
                let matters = match phrase {
                    "" => violated(&off).iter().any(|property| !violated(&on).contains(property)),
                    _ => count(&off) != count(&on),
                };
                wrong.extend((!matters).then_some(case));
            }
        }
        assert_eq!(wrong, [""; 0]);
    }
}
