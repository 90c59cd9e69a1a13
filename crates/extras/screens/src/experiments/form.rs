//! The model of the experiment form: what each field changes, and where a validation error is
//! shown.

use std::rc::Rc;

use splitbrain_base::chunk::File;
use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_catalog as catalog;
use splitbrain_experiment::chaos::{Chaos, Outage};
use splitbrain_experiment::experiment::{Experiment, Vary};
use splitbrain_experiment::fixed::Fixed;
use splitbrain_experiment::goal::{Bound, Goal, Relation, Threshold};
use splitbrain_experiment::load::{Load, WRITES_PERCENT_DEFAULT};
use splitbrain_experiment::regions::Regions;
use splitbrain_experiment::roles::LEADER;
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment::vary::{Variable, VariableKind};
use splitbrain_experiment_runs::{ExperimentDecoding, validate_experiment, variables};
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::state::options::parse_ms;
use splitbrain_presentation::measures::{Measure, Unit};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::comparison;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::assumptions::{CUTS, ME};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use crate::experiments::msg::Field;
use crate::experiments::{strings as words, values};

/// The largest number that a link takes for a time in milliseconds.
const NUMBER_MAX: u32 = 1_000_000_000;
/// A new load has about this many requests in a run.
const REQUESTS: u32 = 100;
/// New regions are about as far apart as the coasts of a continent.
const REGION_LATENCY_MS: u32 = 40;

#[derive(Clone)]
pub struct Form {
    /// The experiment that the fields describe. It equals the open one unless there is a validation
    /// error.
    pub draft: Experiment,
    /// The scenario's requests that every run includes. A generated load replaces the protocol's
    /// sample requests, so those are then omitted.
    pub own_requests: Vec<TimedRequest>,
    pub protocol: StaticText,
    pub cluster: Option<Rc<ClusterInfo>>,
    pub measures: Vec<Measure>,
    pub variables: Vec<Variable>,
    /// The numbers that the first side holds fixed.
    pub fixed: Vec<Fixed>,
    /// The same for each other side, in one line.
    pub other_sides: Vec<String>,
    pub mistake: Option<Mistake>,
}

#[derive(Clone)]
pub struct Mistake {
    /// The group of fields under which the error is shown; see [`key_of`].
    pub key: &'static str,
    pub text: LocalizedText,
    /// The field and its text, if the text could not be parsed and so is not in the draft.
    pub typed: Option<(Field, String)>,
}

pub enum Checked {
    Valid(ValidExperiment),
    Invalid(Box<Form>),
}

/// The parameter of the experiment's link that a field of the form sets.
pub fn key_of(field: Field) -> &'static str {
    match field {
        Field::Measure | Field::Deadline => "measure",
        Field::Runs => "runs",
        Field::Fixed(_) => "fixed",
        Field::Duration => "until",
        Field::Variable(_) | Field::Values(_) => "vary",
        Field::Fault(_) | Field::FaultTime(_) | Field::Downtime(_) | Field::Target(_) => "chaos",
        Field::OwnFault(_) => "chaos",
        Field::Load | Field::Interval | Field::Writes | Field::OwnRequest(_) => "load",
        Field::Regions | Field::LatencyBetween | Field::LatencyWithin => "regions",
        Field::Goal
        | Field::Constraint(_)
        | Field::ConstraintStatistic(_)
        | Field::Relation(_)
        | Field::Bound(_) => "goal",
    }
}

impl Form {
    pub fn new(experiment: &ValidExperiment) -> Form {
        let player = catalog::open(&experiment.scenario).ok();
        let mut variables = variables(&experiment.scenario).unwrap_or_default();

        // Links need these keys, but they are no choice of a design.
        variables.retain(|it| ![CUTS.key, ME.key].contains(&it.key.as_str()));
        variables.retain(|Variable { key, kind, .. }| match (kind, &player) {
            (VariableKind::Param(spec), Some(player)) => {
                player.cluster().mode_without(spec.key, &experiment.scenario.params).is_none()
                    || experiment.vary.iter().any(|vary| vary.key == *key)
            }
            _ => true,
        });

        let id = StaticText::same(experiment.scenario.protocol);
        let sides = experiment.grid().sides.iter().zip(experiment.fixed());
        let other_sides = sides.skip(1).map(|(side, fixed)| {
            format!("{side}: {}", Vec::from_iter(fixed.iter().map(Fixed::label)).join(", "))
        });
        let cluster = player.as_ref().map(|it| experiment.named_cluster(it.cluster().clone()));

        Form {
            fixed: experiment.fixed()[0].clone(),
            other_sides: other_sides.collect(),
            draft: experiment.to_experiment(),
            own_requests: experiment.own_requests().to_vec(),
            cluster: cluster.map(Rc::new),
            protocol: player.map_or(id, |player| player.cluster().protocol),
            measures: experiment.measures().to_vec(),
            variables,
            mistake: None,
        }
    }

    pub fn variable(&self, key: &str) -> Option<&Variable> {
        self.variables.iter().find(|variable| variable.key == key)
    }

    /// Whether there are settings for the tuner to choose from.
    pub fn has_candidates(&self) -> bool {
        let Experiment { scenario, vary, .. } = &self.draft;
        comparison::count(scenario) > 1 || vary.iter().any(|vary| vary.values.len() > 1)
    }

    /// Returns a copy of the form with `text` entered in `field`. `Err` names a chunk that must be
    /// downloaded first.
    pub fn edited(&self, field: Field, text: &str) -> Result<Form, &'static File> {
        let mistake = self.mistake.clone().filter(|mistake| mistake.typed.is_none());
        let mut form = Form { mistake, ..self.clone() };
        if let Field::Fixed(row) = field {
            form.set_fixed(row, text)?;
        } else if let Err(why) = form.set(field, text.trim()) {
            let key = key_of(field);
            let typed = Some((field, text.to_string()));
            form.mistake = Some(Mistake { key, text: LocalizedText::new(why.en, why.zh), typed });
        } else {
            form.tie_defaults(field);
        }
        Ok(form)
    }

    /// Validates the draft after an edit of `field`. `Err` names a chunk that must be downloaded
    /// first.
    pub fn check(mut self, field: Field) -> Result<Checked, &'static File> {
        if self.mistake.as_ref().is_some_and(|mistake| mistake.typed.is_some()) {
            return Ok(Checked::Invalid(Box::new(self)));
        }
        let mut checked = validate_experiment(self.draft.clone());
        // Removing the load or the faults may have made the measure unavailable, so pick another.
        if field != Field::Measure && matches!(&checked, Err(error) if error.key == Some("measure"))
        {
            let other = Experiment { measure: Measure::Broken, ..self.draft.clone() };
            if let Ok(ExperimentDecoding::Done(other)) = validate_experiment(other) {
                self.draft.measure = other.measures().first().copied().unwrap_or(Measure::Broken);
                checked = validate_experiment(self.draft.clone());
            }
        }
        let error = match checked {
            Ok(ExperimentDecoding::Done(experiment)) => return Ok(Checked::Valid(experiment)),
            Ok(ExperimentDecoding::NeedsChunk(file)) => return Err(file),
            Err(error) => error,
        };
        // An unchanged error stays at the field that caused it, while other fields are edited.
        let text = sentence(&error.cause);
        let key = self.mistake.filter(|old| old.text == text).map_or(key_of(field), |old| old.key);
        self.mistake = Some(Mistake { key, text, typed: None });
        Ok(Checked::Invalid(Box::new(self)))
    }

    fn set(&mut self, field: Field, text: &str) -> Result<(), StaticText> {
        let draft = &mut self.draft;
        let until_ms = u32::try_from(draft.scenario.until.us() / 1_000).unwrap_or(NUMBER_MAX);

        match field {
            Field::Measure => draft.measure = Measure::from_key(text).unwrap_or(draft.measure),
            Field::Runs => draft.runs = number(text)?,
            Field::Duration => {
                draft.scenario.until = parse_ms(&ungrouped(text)).ok_or(words::NOT_A_TIME)?;
            }
            Field::Variable(_) | Field::Values(_) => self.set_vary(field, text)?,
            Field::Deadline => self.draft.deadline_ms = number(text)?,
            Field::Fault(row) => self.set_fault(row, text, until_ms),
            Field::FaultTime(row) | Field::Downtime(row) | Field::Target(row) => {
                self.set_fault_detail(field, row, text)?
            }
            Field::OwnFault(row) => remove(&mut draft.scenario.faults, row),
            Field::OwnRequest(row) => {
                remove(&mut self.own_requests, row);
                draft.scenario.requests = self.own_requests.clone();
            }
            Field::Regions | Field::LatencyBetween | Field::LatencyWithin => {
                self.set_regions(field, text)?
            }
            Field::Load => draft.load = (!text.is_empty()).then(|| first_load(until_ms)),
            Field::Interval => {
                let every_ms = number(text)?;
                draft.load = draft.load.map(|load| Load { every_ms, ..load });
            }
            Field::Writes => {
                let percent =
                    text.trim_end_matches('%').parse().ok().filter(|percent| *percent <= 100);
                let writes_percent = percent.ok_or(words::NOT_A_PERCENTAGE)?;
                draft.load = draft.load.map(|load| Load { writes_percent, ..load });
            }
            Field::Goal => {
                let limits = draft.goal.take().map(|goal| goal.limits).unwrap_or_default();
                draft.goal = Goal::parse(text).ok().map(|goal| Goal { limits, ..goal });
            }
            _ => {
                if let Some(goal) = &mut draft.goal {
                    set_constraint(&mut goal.limits, field, text)?;
                }
            }
        }
        Ok(())
    }

    fn set_regions(&mut self, field: Field, text: &str) -> Result<(), StaticText> {
        let regions = &mut self.draft.regions;
        match (field, regions.as_mut()) {
            (Field::LatencyBetween, Some(regions)) => regions.latency_ms = number(text)?,
            (Field::LatencyWithin, _) => {
                let us = parse_ms(&ungrouped(text)).ok_or(words::NOT_A_TIME)?.us();
                self.draft.scenario.network.default.latency = Latency::Fixed { us };
            }
            _ => {
                let latency_ms = regions.map_or(REGION_LATENCY_MS, |old| old.latency_ms);
                *regions = text.parse().ok().map(|count| Regions { count, latency_ms });
            }
        }
        Ok(())
    }

    /// Sets the fault of a row to the kind `key`, or removes it. Faults aimed at a role occupy the
    /// first rows, followed by the random faults of `chaos`.
    fn set_fault(&mut self, row: usize, key: &str, until_ms: u32) {
        let Experiment { aimed, at_leader, chaos, .. } = &mut self.draft;
        let later =
            aimed.last().map_or(Time::ZERO, |last| last.at) + u64::from(until_ms / 5) * 1_000;
        let at = aimed.get(row).map_or(later, |old| old.at);
        let of_leader = leader_faults().into_iter().find(|(known, ..)| *known == key);
        let of_leader = of_leader.map(|(.., fault)| TimedFault { at, fault });
        let is_first = aimed.is_empty() && of_leader.is_some();
        let random = faults(until_ms).into_iter().find(|fault| fault.key() == key);
        let random_row = row.checked_sub(aimed.len()).unwrap_or(chaos.len());
        replace(chaos, random_row, random);
        replace(aimed, row, of_leader);
        at_leader.retain(|kind| chaos.iter().any(|item| item.key() == kind.key()));
        if is_first && self.draft.measure == Measure::Leader && self.draft.goal.is_none() {
            self.measure_failover(until_ms);
        }
    }

    /// Switches the measure to failover time, or else to re-election time. The first election ends
    /// before the leader fails, so it would not show the fault's effect.
    fn measure_failover(&mut self, until_ms: u32) {
        let load = self.draft.load.or(Some(Load { writes_percent: 100, ..first_load(until_ms) }));
        let failover = Experiment { measure: Measure::Failover, load, ..self.draft.clone() };
        match validate_experiment(failover.clone()) {
            Ok(_) => self.draft = failover,
            Err(_) => self.draft.measure = Measure::Reelection,
        }
    }

    fn set_fault_detail(&mut self, field: Field, row: usize, text: &str) -> Result<(), StaticText> {
        let Experiment { aimed, at_leader, chaos, .. } = &mut self.draft;
        if let Some(timed) = aimed.get_mut(row) {
            timed.at = parse_ms(&ungrouped(text)).ok_or(words::NOT_A_TIME)?;
            return Ok(());
        }
        match (field, chaos.get_mut(row - aimed.len())) {
            (Field::Target(_), Some(Chaos::Outages { kind, .. })) => {
                at_leader.retain(|other| other != kind);
                at_leader.extend((!text.is_empty()).then_some(*kind));
            }
            (Field::Downtime(_), Some(Chaos::Outages { down_ms: ms, .. }))
            | (Field::FaultTime(_), Some(Chaos::Outages { up_ms: ms, .. }))
            | (Field::FaultTime(_), Some(Chaos::Heal { at_ms: ms }))
            | (Field::FaultTime(_), Some(Chaos::Shift { by_ms_max: ms })) => *ms = number(text)?,
            _ => {}
        }
        Ok(())
    }

    fn set_vary(&mut self, field: Field, text: &str) -> Result<(), StaticText> {
        if let Field::Variable(row) = field {
            let vary = self.variable(text).map(|variable| self.first_values(variable));
            replace(&mut self.draft.vary, row, vary);
        } else if let Field::Values(row) = field
            && let Some(vary) = self.draft.vary.get(row)
        {
            let kind = self.variable(&vary.key).map(|variable| &variable.kind);
            self.draft.vary[row].values = values::parse(kind, text)?;
        }
        if !self.has_candidates() {
            self.draft.goal = None;
        }
        Ok(())
    }

    /// Returns the initial values of a newly varied parameter: the suggested ones that are valid
    /// for this scenario, or else the current one.
    fn first_values(&self, variable: &Variable) -> Vary {
        let vary = |values| Vary { key: variable.key.clone(), values };
        let mut values = values::suggested(variable);
        values.retain(|value| {
            let vary = vec![vary(vec![value.clone()])];
            let alone = Experiment { vary, goal: None, runs: 1, ..self.draft.clone() };
            validate_experiment(alone).is_ok()
        });
        vary(if values.is_empty() { vec![variable.present.clone()] } else { values })
    }
}

fn first_load(until_ms: u32) -> Load {
    Load { every_ms: (until_ms / REQUESTS).max(50), writes_percent: WRITES_PERCENT_DEFAULT }
}

/// The faults of the leader that the form offers, each with its key and its name.
pub fn leader_faults() -> [(&'static str, StaticText, Fault); 2] {
    [
        ("crash-leader", words::CRASH_LEADER, Fault::Crash { node: LEADER }),
        ("isolate-leader", words::ISOLATE_LEADER, Fault::Partition { side: vec![LEADER] }),
    ]
}

/// One random fault of each kind, with times that suit a run of this length.
pub fn faults(until_ms: u32) -> Vec<Chaos> {
    let part = |parts: u32| (until_ms / parts).max(1);
    let outages =
        Outage::ALL.map(|kind| Chaos::Outages { kind, up_ms: part(5), down_ms: part(50) });
    let others = [Chaos::Heal { at_ms: part(2) }, Chaos::Shift { by_ms_max: part(200) }];
    outages.into_iter().chain(others).collect()
}

fn set_constraint(limits: &mut Vec<Threshold>, field: Field, text: &str) -> Result<(), StaticText> {
    match field {
        Field::Constraint(row) => replace(limits, row, Measure::from_key(text).map(constraint_on)),
        Field::ConstraintStatistic(row) if row < limits.len() => {
            limits[row].statistic = Statistic::from_key(text).unwrap_or(limits[row].statistic);
        }
        Field::Relation(row) if row < limits.len() => {
            let relation = Relation::ALL.into_iter().find(|relation| relation.key() == text);
            limits[row].relation = relation.unwrap_or(limits[row].relation);
        }
        Field::Bound(row) if row < limits.len() => {
            let bound = Bound::parse(ungrouped(text).trim_end_matches('%'));
            let bound = bound.ok_or(words::NOT_A_BOUND)?;
            if is_share(limits[row].measure) && bound.millionths > 100_000_000 {
                return Err(words::NOT_A_PERCENTAGE);
            }
            limits[row].bound = bound;
        }
        _ => {}
    }
    Ok(())
}

/// Returns the default constraint on a measure.
fn constraint_on(measure: Measure) -> Threshold {
    let (relation, bound) = match measure {
        _ if measure.is_higher_better() => (Relation::AtLeast, 99),
        _ if measure.prefers_mean() => (Relation::AtMost, 1),
        _ if is_share(measure) => (Relation::AtMost, 50),
        _ => (Relation::AtMost, 1_000),
    };
    let bound = Bound { millionths: bound * 1_000_000 };
    Threshold { statistic: Statistic::default_for(measure), measure, relation, bound }
}

fn is_share(measure: Measure) -> bool {
    matches!(measure.unit(), Unit::Ppm | Unit::Flag)
}

/// Replaces, removes or appends a row.
fn replace<T>(rows: &mut Vec<T>, row: usize, item: Option<T>) {
    let range = row.min(rows.len())..(row + 1).min(rows.len());
    rows.splice(range, item);
}

/// Removes one row, or with `None` all of them.
fn remove<T>(rows: &mut Vec<T>, row: Option<usize>) {
    match row {
        Some(row) => replace(rows, row, None),
        None => rows.clear(),
    }
}

fn number(text: &str) -> Result<u32, StaticText> {
    ungrouped(text).parse().ok().filter(|number| *number <= NUMBER_MAX).ok_or(words::NOT_A_NUMBER)
}

/// Strips the thousands separators from a number. Other commas stay and make it invalid, because
/// `1,5` may mean one and a half.
pub fn ungrouped(text: &str) -> String {
    let whole = text.split('.').next().unwrap_or_default();
    let is_grouped = whole.split(',').skip(1).all(|group| group.len() == 3);
    if is_grouped { text.replace(',', "") } else { text.to_string() }
}
