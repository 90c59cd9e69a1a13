//! Rewrites the formulas of a random script in ways whose effect on the verdicts is known: limits
//! that read crashed nodes, properties that fail to evaluate or aren't Boolean, nodes that halt, and
//! goals that have to stay true.

use std::collections::BTreeMap;

use splitbrain_catalog as catalog;
use splitbrain_check::model_check::report::Verdict::{self, Holds, Violated};
use splitbrain_scenario_testkit::runs;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::Simulation;
use splitbrain_testkit::chance::Chance;

use super::audit::Audit;
use super::design::Design;
use super::{check, seeds};

/// The seed of a random script that is searched with `timer=1`, and whose counterexample fires
/// three timers when the simulator replays it.
const EXCEEDS_TIMERS: u64 = 178_815_585;
const STATES_MAX: u64 = 3_000;
const SCRIPT_RUNS: &str = "The script runs";

/// Each is true in every state, unless a crashed node's `one` is taken for `none`.
const TRUE_LIMITS: [&str; 7] = [
    "limit \"l\": A.one >= 1 && B.all(b => b.one >= 1)",
    "limit \"l\": !B.any(b => b.one != 1) && A.one == 1",
    "limit \"l\": nodes.map(n => n.one).min > 0",
    "limit \"l\": nodes.count(n => n.one == 1) == nodes.size",
    "limit \"l\": A.d == 9 || [A.one, B[0].one].same",
    "fn ok(n) { return n.one == 1 }\nlimit \"l\": nodes.all(n => ok(n))",
    "remember least = 1: nodes.map(n => n.one).min\nlimit \"l\": least >= 1",
];
/// Each is unknown where `C` is false. The first two are true elsewhere.
const NEVER_FALSE: [&str; 6] = [
    "(C) || 1 / 0 == 1",
    "(C) ? 1 : 0",
    "[A].count(a => C)",
    "[A].filter(a => C)",
    "[A].all(a => [a].count(c => C))",
    "((C) ? [1] : []).size && true",
];

type Verdicts = BTreeMap<String, Verdict>;

fn verdicts(design: &Design) -> Verdicts {
    let check = check(design, STATES_MAX, true);
    check.report().properties.iter().map(|it| (it.name.clone(), it.verdict)).collect()
}

/// The budget of timers that covers the counterexample to an invariant. Its replay also fires the
/// timers that the untimed search left pending, and a pass says nothing about such a longer run.
fn timers_to_violate(design: &Design, name: &str) -> u32 {
    let check = check(design, STATES_MAX, true);
    let results = &check.report().properties;
    let (_, found) = check.runs().iter().find(|(at, _)| results[*at].name == name).unwrap();
    let setup = catalog::setup_of(found).unwrap();
    let (mut simulation, mut run) = (Simulation::new(&setup), Run::new(setup.clone()));
    let mut audit = Audit::default();
    while run.step(|_, _, _, _| {}) {
        audit.watch(design, &simulation.step(&setup).unwrap()).unwrap();
        let mut violated = run.trace().observations.iter().filter_map(|(_, it)| it.violates);
        if violated.any(|property| property.name == name) {
            return audit.timers.max(design.timers);
        }
    }
    panic!("the counterexample does not violate {name}:\n{}", design.text());
}

fn holds_with(design: &Design, name: &str, timers: u32) -> bool {
    verdicts(&Design { timers, ..design.clone() })[name] == Holds
}

fn rewritten(design: &Design, rewrite: impl FnMut(&String) -> String) -> Design {
    Design { lines: design.lines.iter().map(rewrite).collect(), ..design.clone() }
}

/// A design with crashes, in which every node has a variable that is always 1.
fn crashing(chance: &mut Chance) -> Design {
    let design = Design { faults: [0, 0, 1, 0, 0], ..Design::new(chance) };
    rewritten(&design, |line| line.replace("let x = 0;", "let x = 0, one = 1;"))
}

/// Runs a comparison for each seed, and requires that some of them were not in vain.
fn for_each_design(compare: impl Fn(&Design, &mut Chance) -> Result<bool, String>) {
    let mut telling = 0;
    for seed in seeds().into_iter().chain([EXCEEDS_TIMERS]) {
        let chance = &mut Chance::new(seed);
        let design = crashing(chance);
        match compare(&design, chance) {
            Ok(is_telling) => telling += u32::from(is_telling),
            Err(error) => panic!("seed {seed}: {error}\n{}", design.text()),
        }
    }
    assert!(telling >= 2, "only {telling} designs could have shown a fault");
}

mod thorough {
    use super::*;

    #[test]
    fn a_limit_that_is_always_true_prunes_nothing() {
        for_each_design(|design, chance| {
            let mut limited = design.clone();
            let limit = chance.pick(&TRUE_LIMITS);
            limited.lines.push(limit.to_string());
            let check = check(&limited, STATES_MAX, true);
            let plain = verdicts(design);
            let contradicts = check.report().properties.iter().any(|it| {
                matches!((plain[&it.name], it.verdict), (Holds, Violated) | (Violated, Holds))
            });
            if check.report().pruned > 0 || contradicts {
                return Err(format!("{limit} prunes {} states", check.report().pruned));
            }
            Ok(plain.values().any(|verdict| *verdict == Violated))
        });
    }

    #[test]
    fn a_property_that_is_unknown_in_place_of_false_is_not_checked() {
        for_each_design(|design, chance| {
            let mut forms = BTreeMap::new();
            let changed = rewritten(design, |line| match line.split_once("\": ") {
                Some((head, condition)) => {
                    // An error in a goal that reads a crashed node only misses the goal.
                    let form = chance.between(head.starts_with("eventually").into(), 5) as usize;
                    forms.insert(head.split('"').nth(1).unwrap().to_string(), form);
                    format!("{head}\": {}", NEVER_FALSE[form].replace('C', condition))
                }
                None => line.clone(),
            });
            let (plain, unknown) = (verdicts(design), verdicts(&changed));
            for (name, form) in &forms {
                let is_wrong = match (unknown[name], plain[name]) {
                    (Violated, _) => true,
                    (Holds, _) if *form >= 2 => true,
                    (Holds, Violated) if name == "goal" => true,
                    (Holds, Violated) => {
                        holds_with(&changed, name, timers_to_violate(design, name))
                    }
                    _ => false,
                };
                if is_wrong {
                    return Err(format!("{name} as {} is {:?}", NEVER_FALSE[*form], unknown[name]));
                }
            }
            Ok(forms.keys().any(|name| plain[name] == Violated))
        });
    }

    #[test]
    fn nothing_holds_if_a_node_can_halt() {
        for_each_design(|design, _| {
            let halting =
                rewritten(design, |line| line.replace("on N(v) {", "on N(v) { let z = 1 / 0"));
            let verdicts = verdicts(&halting);
            let halts = verdicts[SCRIPT_RUNS] == Violated;
            let timers = || timers_to_violate(&halting, SCRIPT_RUNS);
            let mut passes = verdicts.iter().filter(|(_, verdict)| halts && **verdict == Holds);
            match passes.find(|(name, _)| holds_with(&halting, name, timers())) {
                Some((name, _)) => Err(format!("{name} holds although a node halts")),
                None => Ok(halts),
            }
        });
    }

    #[test]
    fn a_lasting_goal_is_no_easier_and_agrees_with_the_simulator() {
        for_each_design(|design, chance| {
            let design = &Design {
                faults: [0; 5],
                delay_ms: Some((2, 4)),
                until_ms: None,
                ..design.clone()
            };
            // The goal comes and goes, unless `x` ends up as 2.
            let flips = chance.one_in(2);
            let design = &rewritten(design, |line| match line {
                _ if line.starts_with("eventually") => "eventually \"goal\": B[0].one == 1".into(),
                _ if line.starts_with("node B") && flips => {
                    format!("{line} every flip(30) {{ one = x == 2 ? 1 : 1 - one }}")
                }
                _ => line.clone(),
            });
            let lasting = rewritten(design, |line| line.replace("eventually", "eventually always"));
            let check = check(&lasting, STATES_MAX, true);
            let position =
                check.report().properties.iter().position(|it| it.name == "goal").unwrap();
            let verdict = check.report().properties[position].verdict;
            if verdict == Holds {
                let mut scenario = lasting.scenario().unwrap();
                scenario.until = splitbrain_sim::Time::from_ms(3_000);
                let run = Run::new(catalog::setup_of(&scenario).unwrap()).finish();
                if run.flapping().is_some() || verdicts(design)["goal"] == Violated {
                    return Err("false pass".into());
                }
            }
            for (_, found) in check.runs().iter().filter(|(at, _)| *at == position) {
                let sides = runs::finished_sides(&catalog::validate(found.clone()).unwrap());
                let (player, lang) = (&sides[0].player, splitbrain_base::lang::Lang::En);
                let goal = player.cluster().properties.len() - 1;
                if player.violations(lang).iter().all(|violation| violation.property != goal) {
                    return Err("the counterexample shows no violation".into());
                }
            }
            Ok(verdict == Violated)
        });
    }
}
