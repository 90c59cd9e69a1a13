//! Clocks with a declared skew, and timers that wait for them.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::verdict::settling::EndState;
use splitbrain_scenario_testkit::runs::{finished, grown, scripted, told, violated, violated_in};
use splitbrain_sim::{Fault, NodeId};

const TRUETIME: &str = include_str!("../scripts/truetime.sb");
const S1: NodeId = NodeId(1);

#[test]
fn commit_wait_survives_crashes_and_pauses_but_not_a_clock_beyond_its_bound() {
    let within = [
        vec![],
        vec![(50, Fault::Crash { node: S1 }), (90, Fault::Restart { node: S1 })],
        vec![(50, Fault::Pause { node: S1 }), (300, Fault::Resume { node: S1 })],
        vec![(50, Fault::JumpClock { node: S1, by_us: -100_000 })],
    ];
    for faults in within {
        let (player, end) = grown(&scripted(TRUETIME, &faults));
        assert_eq!((violated_in(&*player), end), (vec![], EndState::Settled), "{faults:?}");
        assert!(!told(&*player, Lang::En).contains("outside the fault model"), "{faults:?}");
    }
    let beyond = [
        Fault::JumpClock { node: S1, by_us: 500_000 },
        Fault::DriftClock { node: S1, rate_permille: 10_000 },
    ];
    for fault in beyond {
        let (player, _) = grown(&scripted(TRUETIME, &[(1, fault)]));
        assert_eq!(violated_in(&*player), ["External consistency"]);
        assert!(told(&*player, Lang::En).contains("S1’s clock is off by at most 60 ms"));
    }
    let hasty = TRUETIME.replace("waits = true", "waits = false");
    assert_eq!(violated(&scripted(&hasty, &[])), ["External consistency"]);
}

#[test]
fn a_timer_waits_until_the_clock_has_passed_its_reading() {
    let text = "node A { on start { start t }\n timer t until 100 { note clock } }\nskew A 40\n\
        always \"skewed\": A.clock >= 40";
    let jump = (50, Fault::JumpClock { node: NodeId(0), by_us: -30_000 });
    for (faults, fired_ms) in [(vec![], 61), (vec![jump], 91)] {
        let player = finished(&scripted(text, &faults));
        let last = player.event_count() - 1;
        assert_eq!(player.outline(last).unwrap().time.us(), fired_ms * 1_000);
        assert_eq!(player.note(last, true).unwrap().en, "101");
        assert_eq!(violated_in(&*player), [""; 0]);
    }
}
