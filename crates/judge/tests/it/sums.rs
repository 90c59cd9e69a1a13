//! The values at which an eventually consistent counter may end.

use std::collections::BTreeSet;

use proptest::collection::vec;
use splitbrain_judge::budget::{Budget, Cause};
use splitbrain_judge::sums::Sums;
use splitbrain_testkit::property::check;

#[test]
fn possible_sums_are_those_of_all_subsets() {
    check(300, vec(-5_i64..5, 0..7), |deltas| {
        let mut expected = BTreeSet::from([7]);
        for delta in &deltas {
            expected.extend(expected.clone().iter().map(|sum| sum + delta));
        }
        let sums = Sums::of(7, deltas, &Budget::unlimited()).expect("no limit");
        assert!((-40..40).filter(|value| sums.contains(*value)).eq(expected), "{sums}");
    });
}

#[test]
fn too_many_ranges_reach_the_memory_limit() {
    let deltas = (1..60).map(|bit| 1 << bit).collect();
    assert_eq!(Sums::of(0, deltas, &Budget::new(1 << 20, &|_| None)), Err(Cause::Memory));
}
