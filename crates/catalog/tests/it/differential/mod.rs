//! The model checker against the simulator and against itself, on random scripts.
//! `DESIGNS=1000..9000` runs other seeds.

mod audit;
mod design;
mod formulas;

use splitbrain_catalog as catalog;
use splitbrain_check::model_check;
use splitbrain_check::model_check::ModelCheck;
use splitbrain_check::model_check::report::{Budget, Unchecked, Verdict};
use splitbrain_check::violation_search::SearchScope;
use splitbrain_explorer::settings::Settings;
use splitbrain_protocols::own::stories;
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::Goal;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::Simulation;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use self::audit::Audit;
use self::design::Design;

/// Seeds that have found faults.
const REGRESSIONS: [u64; 7] = [139, 242, 278, 2116, 2452, 4489, 10181];
const STATES_MAX: u64 = 6_000;
const SCHEDULES: u32 = 200;
const GOAL_EVENTS: u32 = 20_000;

fn seeds() -> Vec<u64> {
    let Ok(seeds) = std::env::var("DESIGNS") else { return slow::half(slow::seeds(24)).collect() };
    let (from, to) = seeds.split_once("..").unwrap();
    (from.parse().unwrap()..to.parse().unwrap()).collect()
}

fn check(design: &Design, states_max: u64, reduces: bool) -> Box<dyn ModelCheck> {
    let scenario = catalog::validate(design.scenario().unwrap()).unwrap();
    let budget = Budget::parse(&stories::budget(&design.text()).unwrap()).unwrap();
    let settings = Settings {
        states_max,
        bytes_max: 32 << 20,
        symmetry: reduces,
        relevant_only: reduces,
        ..Settings::default()
    };
    let mut check =
        model_check(&scenario, SearchScope { events: 0, budget, wanted: None }, settings).unwrap();
    while check.activity().is_some() {
        check.advance(1_000, 1);
    }
    check
}

/// The properties that a run violates within the bounds, and the bound that it then breaks. A
/// counterexample may fire more timers than the budget says.
fn violations(
    design: &Design,
    scenario: &Scenario,
    events: u32,
    is_counterexample: bool,
) -> (Vec<&'static str>, Option<&'static str>) {
    let setup = catalog::setup_of(scenario).unwrap();
    let (mut simulation, mut run) = (Simulation::new(&setup), Run::new(setup.clone()));
    let (mut audit, mut found, mut seen) = (Audit::default(), Vec::new(), 0);
    while let Some(event) = simulation.step(&setup)
        && run.event_count() < events
    {
        if !run.step(|_, _, _, _| {}) {
            return (found, Some("length of a recording"));
        }
        if let Err(bound) = audit.watch(design, &event) {
            return (found, Some(bound));
        }
        let is_late =
            design.until_ms.map_or(audit.timers > design.timers, |ms| event.time.us() > ms * 1_000);
        let new = &run.trace().observations[seen..];
        seen += new.len();
        if is_counterexample || !is_late {
            found.extend(
                new.iter().filter_map(|(_, it)| Some(it.violates?.name)).filter(|it| *it != "goal"),
            );
        } else if event.fault.is_some()
            || design.delay_ms.is_none()
            || simulation.flights().count() > 100
        {
            return (found, Some("timer"));
        }
    }
    if let Some((_, since, Goal::Possible | Goal::Impossible)) = run.trace().goals.last() {
        let has_waited = events == GOAL_EVENTS && since.us() < simulation.now().us() / 10;
        found.extend((run.event_count() < events || has_waited).then_some("goal"));
    }
    (found, None)
}

/// The verdicts, or the first disagreement.
fn compare(design: &Design, seed: u64) -> Result<Vec<Verdict>, String> {
    let (first, chance) = (check(design, STATES_MAX, true), &mut Chance::new(!seed));
    let results = &first.report().properties;
    let mut scenario = design.scenario().unwrap();
    for nth in 0..SCHEDULES {
        design.schedule(chance, &mut scenario);
        let (found, _) =
            violations(design, &scenario, if nth == 0 { GOAL_EVENTS } else { 60 }, false);
        if let Some(it) =
            results.iter().find(|it| it.verdict == Verdict::Holds && found.contains(&&*it.name))
        {
            return Err(format!(
                "false pass: {} with seed {}, {:?} and {:?}",
                it.name, scenario.seed, scenario.requests, scenario.faults
            ));
        }
    }
    for (position, result) in
        results.iter().enumerate().filter(|it| it.1.verdict == Verdict::Violated)
    {
        let (_, run) =
            first.runs().iter().find(|it| it.0 == position).ok_or("no counterexample:")?;
        let link = link::encode(&catalog::validate(run.clone()).unwrap(), None, catalog::PROTOCOLS)
            .unwrap();
        let replayed = link::decode(&link, catalog::PROTOCOLS).unwrap().scenario;
        let (found, bound) = violations(design, &replayed, u32::MAX, true);
        if !found.contains(&&*result.name) {
            return Err(format!(
                "false alarm: {} breaks {bound:?} with {:?}",
                result.name, run.faults
            ));
        }
    }
    let wider = design.widened(chance);
    let (widened, limited) =
        (check(&wider, STATES_MAX, true), check(design, 1 << chance.between(1, 12), false));
    for (position, result) in results.iter().enumerate() {
        let [widened, limited] =
            [&widened, &limited].map(|it| it.report().properties[position].verdict);
        let is_lost =
            matches!(widened, Verdict::Holds | Verdict::NotChecked(Unchecked::NotReproduced));
        if result.verdict == Verdict::Violated && is_lost {
            return Err(format!(
                "not monotonic, {widened:?}: {} in {:?}",
                result.name,
                (wider.links, wider.delay_ms, wider.drift_percent, wider.faults)
            ));
        }
        if [Verdict::Holds, Verdict::Violated]
            .iter()
            .all(|it| [result.verdict, limited].contains(it))
        {
            return Err(format!("a limit or a reduction changes the verdict: {}", result.name));
        }
    }
    Ok(results.iter().map(|result| result.verdict).collect())
}

/// Deletes lines as long as the same kind of disagreement stays.
fn shrunk(mut design: Design, seed: u64, mut error: String) -> String {
    for index in (0..design.lines.len()).rev() {
        let mut smaller = design.clone();
        smaller.lines.remove(index);
        if let Some(Err(other)) = smaller.scenario().map(|_| compare(&smaller, seed))
            && other.split(':').next() == error.split(':').next()
        {
            (design, error) = (smaller, other);
        }
    }
    format!("seed {seed}, {:?}: {error}\n{}", design.links, design.text())
}

mod thorough {
    use super::*;

    #[test]
    fn the_checker_agrees_with_the_simulator_and_is_monotonic() {
        let (mut verdicts, mut failed) = (Vec::new(), Vec::new());
        for seed in seeds().into_iter().chain(REGRESSIONS) {
            let design = Design::new(&mut Chance::new(seed));
            assert!(design.scenario().is_some(), "{:?}", stories::errors(&design.text()));
            match compare(&design, seed) {
                Ok(more) => verdicts.extend(more),
                Err(error) => {
                    println!("{}", shrunk(design, seed, error));
                    failed.push(seed);
                }
            }
        }
        let counts =
            [Verdict::Holds, Verdict::Violated, Verdict::NotChecked(Unchecked::NotReproduced)]
                .map(|one| verdicts.iter().filter(|it| **it == one).count());
        println!(
            "of {} verdicts, {counts:?} hold, are violated and are not reproduced",
            verdicts.len()
        );
        assert!(failed.is_empty(), "{failed:?}");
        assert!(counts[..2].iter().all(|count| count * 8 > verdicts.len()));
    }
}
