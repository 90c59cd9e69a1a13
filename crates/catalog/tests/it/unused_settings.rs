//! In each mode, a setting either changes some run, or has `unused_with` in its `protocol.toml`.

use std::collections::BTreeMap;
use std::fs;

use splitbrain_catalog as catalog;
use splitbrain_presentation::player::ParamText;
use splitbrain_scenario::registry::ProtocolInfo;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{link_of, open, set};
use splitbrain_sim::Run;
use splitbrain_sim::params::{ParamKind, ParamSpec};
use splitbrain_testkit::protocol_files::{folders, link_in, runs};
use splitbrain_testkit::repo_path;

const EVENTS_MAX: u32 = 600;
const NODES_MAX: usize = 12;
const KEYS_MAX: u32 = 240;
/// The runs in which a declared setting has to change nothing.
const RUNS_PER_DECLARATION: usize = 2;

/// A run's trace hash and its number of violations; `None` if its settings are invalid.
type Outcome = Option<(u64, usize)>;

fn outcome(scenario: &Scenario) -> Outcome {
    let scenario = catalog::validate(scenario.clone()).ok()?;
    let mut run = Run::with_few_snapshots(catalog::setup_of(&scenario).ok()?);
    while run.event_count() < EVENTS_MAX && run.step(|_, _, _, _| {}) {}
    let violations = run.trace().observations.iter().filter(|(_, it)| it.violates.is_some());
    Some((run.latest().hash(), violations.count()))
}

fn values(spec: &ParamSpec) -> Vec<String> {
    match spec.kind {
        ParamKind::Choice(choices) => choices.iter().map(ToString::to_string).collect(),
        ParamKind::Quorum { .. } => vec!["1".into(), "all".into()],
        ParamKind::Number { min, max } => {
            let default: u32 = spec.default.parse().unwrap();
            [default + 1, 2 * default + 2, min].map(|it| it.min(max).to_string()).into()
        }
        ParamKind::Text => Vec::new(),
    }
}

/// Every choice is a mode, and so are 0 and the numbers that some declaration names.
fn modes(info: &ProtocolInfo, params: &[ParamText]) -> Vec<(&'static str, String)> {
    let mut modes = Vec::new();
    for spec in info.specs {
        match spec.kind {
            ParamKind::Number { min: 0, .. } => modes.push((spec.key, "0".into())),
            ParamKind::Number { .. } => {}
            _ => modes.extend(values(spec).into_iter().map(|value| (spec.key, value))),
        }
    }
    for unused in params.iter().flat_map(|param| param.unused_with) {
        modes.extend(unused.values.iter().map(|value| (unused.key, value.to_string())));
    }
    modes.sort();
    modes.dedup();
    modes
}

struct Corpus {
    runs: Vec<Scenario>,
    outcomes: BTreeMap<(usize, String), Outcome>,
}

impl Corpus {
    /// The small ones among a protocol's runs.
    fn of(info: &ProtocolInfo, all: &[Scenario]) -> Corpus {
        let is_small = |run: &&Scenario| {
            let mut keys = run.params.changed().filter(|(key, _)| *key == "keys");
            (info.names)(&run.params).unwrap().len() <= NODES_MAX
                && keys.all(|(_, count)| count.parse::<u32>().unwrap() <= KEYS_MAX)
        };
        let runs = all.iter().filter(|run| run.protocol == info.id).filter(is_small).cloned();
        let runs = runs.map(|run| Scenario { compared_with: Vec::new(), ..run });
        Corpus { runs: runs.collect(), outcomes: BTreeMap::new() }
    }

    /// Whether the setting changes a run in this mode.
    fn changes(&mut self, index: usize, spec: &ParamSpec, (mode, value): (&str, &str)) -> bool {
        let mut run = self.runs[index].clone();
        set(&mut run, mode, value);
        let likely = [run.params.get(spec), spec.default].map(String::from);
        let mut outcomes = likely.into_iter().chain(values(spec)).filter_map(|value| {
            set(&mut run, spec.key, &value);
            let key = (index, format!("{:?}", run.params));
            *self.outcomes.entry(key).or_insert_with(|| outcome(&run))
        });
        let first = outcomes.next();
        outcomes.any(|other| Some(other) != first)
    }
}

fn wrong_declarations(info: &ProtocolInfo, all: &[Scenario], exempt: &[&str]) -> Vec<String> {
    let params = catalog::open(&(info.plain)()).unwrap().cluster().params.clone();
    if params.is_empty() {
        return Vec::new();
    }
    let (mut corpus, mut wrong) = (Corpus::of(info, all), Vec::new());
    for spec in info.specs {
        let (id, key) = (info.id, spec.key);
        // Runs that change the setting come first, and then the latest witness.
        let mut order = Vec::from_iter(0..corpus.runs.len());
        order.sort_by_key(|index| corpus.runs[*index].params.get(spec) == spec.default);
        for (mode, value) in modes(info, &params) {
            let case = format!("{id} {key} {mode}={value}");
            let names = [&case, &format!("{id} {key} *"), &format!("{id} * {mode}={value}")];
            if mode == key || names.iter().any(|name| exempt.contains(&name.as_str())) {
                continue;
            }
            let declared =
                params.iter().filter(|it| it.spec.key == key).flat_map(|it| it.unused_with);
            let is_declared =
                declared.into_iter().any(|it| it.key == mode && it.values.contains(&&*value));
            let mut tried =
                order.iter().take(if is_declared { RUNS_PER_DECLARATION } else { usize::MAX });
            match tried.position(|index| corpus.changes(*index, spec, (mode, &value))) {
                Some(at) if is_declared => {
                    wrong.push(format!("{case}: changes {}", link_of(&corpus.runs[order[at]])))
                }
                Some(at) => order[..=at].rotate_right(1),
                None if is_declared => {}
                None => wrong.push(format!("{case}: changes no run")),
            }
        }
    }
    wrong
}

mod thorough {
    use super::*;

    #[test]
    fn a_setting_changes_some_run_unless_it_is_declared_unused() {
        let file = fs::read_to_string(repo_path("crates/catalog/tests/settings.txt")).unwrap();
        let lines = file.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        let (exempt, links): (Vec<&str>, Vec<&str>) = lines.partition(|line| line.contains(' '));
        let golden = folders().into_iter().flat_map(|folder| runs(&folder));
        let golden = golden.map(|path| open(link_in(&fs::read_to_string(path).unwrap())));
        let all = Vec::from_iter(links.into_iter().map(open).chain(golden));
        let wrong = catalog::PROTOCOLS.iter().flat_map(|it| wrong_declarations(it, &all, &exempt));
        let wrong = Vec::from_iter(wrong).join("\n");
        assert!(wrong.is_empty(), "fix `unused_with`, or add a run to settings.txt:\n{wrong}");
    }
}
