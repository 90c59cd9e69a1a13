//! Scripts whose nodes read and write a register: what they are told is judged by two ways that know
//! nothing of each other, after each step without a clock, and as a whole history.

use splitbrain_catalog::own_scripts;
use splitbrain_check::search_violation;
use splitbrain_check::violation_search::SearchScope;
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::Finding;
use splitbrain_explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain_judge::verdict::Level;
use splitbrain_presentation::events::lanes::OperationEnd;
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Promise, Status};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, valid, violated, violated_in};
use splitbrain_testkit::repo_path;

const REGISTER: &str = "examples/scripts/register.sb";

/// Each node has a copy of its own and tells the others later.
const COPIES: &str = "node N * 2 {\n\
    let value = none\n\
    on read { answer value }\n\
    on write(new) { value = new; send Copy(new) to others; answer new }\n\
    on Copy(new) { value = new }\n\
}\nask N1 write 1, N2 read at 1, N2 read at 50, N2 write 2 at 60, N1 read at 61, N1 read at 90";

/// One node has the value on disk, and all ask it. What a client is asked for meanwhile waits.
const ONE_COPY: &str = "node Store {\n\
    disk value = none\n\
    on read { answer value }\n\
    on write(new) { value = new; answer new }\n\
    on Get() { reply Value(value) }\n\
    on Set(new) { value = new; reply Value(new) }\n\
}\nnode Client * 2 {\n\
    on read { send Get() to Store }\n\
    on write(new) { send Set(new) to Store }\n\
    on Value(found) { answer found }\n\
}\nask C1 write 1, C1 read at 1, C1 read at 2, S read at 3, S write 4 at 9, S read at 10, \
    C2 read at 11, C2 write 5 at 12, C1 read at 30, S read at 31, C2 read at 40, S read at 45";

fn scenario(text: &str) -> Scenario {
    own_scripts::scenario(text).unwrap_or_else(|error| panic!("{}", error.with_line(text)))
}

fn register() -> String {
    std::fs::read_to_string(repo_path(REGISTER)).expect("a script")
}

#[test]
fn answers_of_a_script_are_judged_like_those_of_every_register() {
    assert!(violated(&scenario(&register())).is_empty());
    let copies = finished(&scenario(COPIES));
    assert_eq!(violated_in(&*copies), ["Linearizable", "Fresh"]);
    let told: Vec<String> = copies
        .violations(splitbrain_base::lang::Lang::En)
        .into_iter()
        .map(|violation| violation.text)
        .collect();
    assert!(told.iter().any(|text| text.contains("N2 read x = null")), "{told:?}");
    // A script without such nodes has no such properties.
    let other = finished(&scenario("node A { on request { answer 1 } }\nask A"));
    assert!(other.cluster().properties.iter().all(|one| one.property.name != "Linearizable"));
}

mod thorough {
    use super::*;

    /// Whatever the run, the property is broken if and only if the whole history is not linearizable.
    #[test]
    fn both_ways_of_judging_agree() {
        let broken_register = register().replace("quorum = 2", "quorum = 1");
        let (mut held, mut broke) = (0, 0);
        for text in [&register(), &broken_register, COPIES, ONE_COPY] {
            for seed in 0..60 {
                let player = finished(&Scenario { seed, ..scenario(text) });
                let judged = JudgedLanes::new(player.clients().lanes(), player.clients().kind());
                let standing = judged.at(Promise::Consistency(Level::Linearizable), u32::MAX);
                let is_broken = violated_in(&*player).contains(&"Linearizable");
                assert_eq!(is_broken, matches!(standing, Status::Broken(_)), "{seed}: {text}");
                *(if is_broken { &mut broke } else { &mut held }) += 1;
                let is_answered = |end| matches!(end, OperationEnd::Answered(_));
                let answered = judged.lanes.operations.iter().all(|one| is_answered(one.end));
                assert!(answered, "{seed}: {:?}", judged.lanes.operations);
            }
        }
        assert!(held > 100 && broke > 50, "{held} held, {broke} broke");
        let one_copy = finished(&scenario(ONE_COPY));
        assert_eq!(one_copy.clients().lanes().operations.len(), 12);
        assert!(violated_in(&*one_copy).is_empty());
    }

    #[test]
    fn the_explorer_finds_that_quorums_must_meet() {
        let text = "ask C1 write 1, C2 read at 60, C1 write 2 at 70, C2 read at 130";
        let broken =
            register().replace("quorum = 2", "quorum = 1").replace(text, "ask C1 write 1, C2 read");
        let settings = Settings { stop_at_violation: true, ..Settings::default() };
        let scope =
            SearchScope { events: 0, budget: Budget::parse("").expect("nothing"), wanted: None };
        let mut search =
            search_violation(&valid(&scenario(&broken)), scope, settings).expect("a search");
        while search.status() == SearchStatus::Running {
            search.advance(BLOCK, 1);
        }
        assert!(search.findings().iter().any(Finding::is_violation));
        let played = search.counterexample().expect("a run with times");
        assert!(!violated_in(&*finished(&played)).is_empty());
    }
}
