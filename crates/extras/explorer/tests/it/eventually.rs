//! What should hold eventually: judged where runs end, and where they go round.

use splitbrain_explorer::exploration::{Exploration, Finding, explore_with_liveness};
use splitbrain_explorer::model::{Model, Property};
use splitbrain_explorer::settings::{SearchStatus, Settings};

fn finished(mut exploration: Box<dyn Exploration>) -> Finding {
    while exploration.status() == SearchStatus::Running {
        exploration.advance(1, 1);
    }
    assert_eq!(exploration.status(), SearchStatus::Exhausted);
    exploration.findings().remove(0)
}

/// A walk on a line of numbers: from 0 one up or two up, and an end at 7 or beyond.
#[derive(Clone)]
struct Stairs(fn(&u32) -> bool);

impl Model for Stairs {
    type State = u32;
    type Action = u32;

    fn initial(&self) -> Vec<u32> {
        vec![0]
    }

    fn actions(&self, at: &u32, out: &mut Vec<u32>) {
        if *at < 7 {
            out.extend([1, 2]);
        }
    }

    fn next(&self, at: &u32, up: &u32) -> Option<u32> {
        Some(at + up)
    }

    fn properties(&self) -> Vec<Property<Stairs>> {
        vec![Property::eventually("passes", |model: &Stairs, at: &u32| (model.0)(at))]
    }

    fn describe(&self, up: &u32) -> String {
        format!("{up} up")
    }
}

#[test]
fn a_run_that_ends_without_it_is_found_and_is_shortest() {
    let run_past = |passes: fn(&u32) -> bool| {
        let finding = finished(explore_with_liveness(Stairs(passes), Settings::default()));
        assert_eq!(finding.loop_start, None);
        finding.run
    };
    // Nobody climbs past 3 and 4 both; past 4 alone one can.
    assert_eq!(run_past(|at| *at == 3 || *at == 4), None);
    assert_eq!(run_past(|at| *at == 0), None);
    let past_4 = run_past(|at| *at == 4).expect("a run past 4");
    assert_eq!(past_4.len(), 4);
    assert_eq!(run_past(|at| *at > 8).expect("a run that ends lower").len(), 4);
}

/// A graph given by its paths, and the property that a run comes to an odd number.
#[derive(Clone)]
struct Graph(&'static [&'static [u32]]);

impl Model for Graph {
    type State = u32;
    type Action = u32;

    fn initial(&self) -> Vec<u32> {
        self.0.iter().map(|path| path[0]).collect()
    }

    fn actions(&self, at: &u32, out: &mut Vec<u32>) {
        let edges = self.0.iter().flat_map(|path| path.array_windows());
        out.extend(edges.filter(|[from, _]| from == at).map(|&[_, to]| to));
    }

    fn next(&self, _: &u32, to: &u32) -> Option<u32> {
        Some(*to)
    }

    fn properties(&self) -> Vec<Property<Graph>> {
        vec![Property::eventually("odd", |_: &Graph, at: &u32| at % 2 == 1)]
    }

    fn describe(&self, to: &u32) -> String {
        to.to_string()
    }
}

/// The run that never comes to an odd number, in words, and where it goes back to.
fn never_odd(paths: &'static [&'static [u32]]) -> Option<(String, Option<usize>)> {
    let finding = finished(explore_with_liveness(Graph(paths), Settings::default()));
    assert_eq!(finding.is_violation(), finding.run.is_some());
    Some((finding.run?.join(" "), finding.loop_start))
}

#[test]
fn a_run_that_ends_without_the_condition_is_a_counterexample() {
    // It may hold in the first state, in the last one, or only on the way.
    assert_eq!(never_odd(&[&[5]]), None);
    assert_eq!(never_odd(&[&[8, 12, 14, 5]]), None);
    assert_eq!(never_odd(&[&[8, 5, 12, 14]]), None);
    assert_eq!(never_odd(&[&[8, 12, 5], &[8, 12, 14]]), Some(("12 14".into(), None)));
    assert_eq!(never_odd(&[&[5, 7], &[8, 12]]), Some(("12".into(), None)));
    assert_eq!(never_odd(&[&[8]]), Some((String::new(), None)));
}

/// A search that visits each state once misses these.
#[test]
fn a_counterexample_may_pass_a_state_that_was_visited_before() {
    assert_eq!(never_odd(&[&[8, 12, 14, 16, 12]]), Some(("12 14 16 12".into(), Some(1))));
    let paths: &[&[u32]] = &[&[8, 5, 20, 22], &[8, 12, 14, 20]];
    assert_eq!(never_odd(paths), Some(("12 14 20 22".into(), None)));
}

#[test]
fn a_run_that_goes_round_is_found_where_others_end_well() {
    // Every run that ends is right; one can go round 4 6 8 before, or 4 8, which is shorter.
    let paths: &[&[u32]] = &[&[0, 2, 4, 6, 8, 4], &[0, 2, 4, 8, 9], &[0, 11]];
    assert_eq!(never_odd(paths), Some(("2 4 8 4".into(), Some(2))));
    // A way round that leads past an odd number is none, and neither is a step to the same state.
    assert_eq!(never_odd(&[&[0, 2, 3, 0]]), None);
    assert_eq!(never_odd(&[&[0, 2, 2, 3]]), None);
    assert_eq!(never_odd(&[&[0, 2, 2]]), Some(("2".into(), None)));
    // Going round behind an odd number hurts nobody.
    assert_eq!(never_odd(&[&[0, 1, 2, 4, 2]]), None);
    // One that two first states share, and one that is entered at its far side.
    assert_eq!(never_odd(&[&[0, 4], &[2, 4, 6, 4]]), Some(("4 6 4".into(), Some(1))));
}
