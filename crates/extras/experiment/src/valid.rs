//! A checked experiment, and the pure function from a setting and a seed to a scenario.

use std::ops::{Deref, Range};
use std::sync::Arc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::comparison::{self, Part};
use splitbrain_scenario::registry::ProtocolInfo;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario::validate;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::params::ParamKind;

use crate::chaos::Chaos;
use crate::error::ExperimentError;
use crate::experiment::{Experiment, without_own_story};
use crate::fixed::{self, Fixed};
use crate::limits::Limit;
use crate::load::Clients;
use crate::nodes::Renumbering;
use crate::protocols::Protocols;
use crate::setting::{Grid, Setting};
use crate::template::{self, Template};
use crate::vary::{self, Variable};
use crate::{link, notes, tied};

/// An experiment that is within all limits, and in which every setting and seed gives a valid
/// scenario. Copies are cheap, and threads can share it.
#[derive(Clone, Debug)]
pub struct ValidExperiment(Arc<Checked>);

#[derive(Clone, Debug)]
struct Checked {
    experiment: Experiment,
    own_requests: Vec<TimedRequest>,
    grid: Grid,
    /// One for each setting, and then the present one.
    templates: Vec<Template>,
    measures: Vec<Measure>,
    notes: Vec<LocalizedText>,
    /// One list for each side.
    fixed: Vec<Vec<Fixed>>,
    link: String,
    infos: Vec<ProtocolInfo>,
}

impl ValidExperiment {
    /// Checks the experiment. If its scenario has a story of its own, that is dropped.
    pub fn new(
        mut experiment: Experiment,
        protocols: &dyn Protocols,
    ) -> Result<ValidExperiment, ExperimentError> {
        let infos = protocols.infos();
        validate::well_formed(&experiment.scenario, infos)?;

        experiment.scenario = without_own_story(experiment.scenario, infos);
        experiment.aimed.sort_by_key(|timed| timed.at);
        let measures_majority = measures_of(&experiment).any(|it| it == Measure::Majority);
        experiment.keeps_majority &= measures_majority;
        experiment.ties_spread &= !tied::varies(&experiment, tied::SPREAD);

        check_values(&experiment)?;
        check_deadline(&experiment)?;

        let parts = parts(&experiment, protocols)?;
        let variables = parts.iter().map(|part| vary::variables(&part.scenario, protocols));
        let variables = variables.collect::<Result<Vec<_>, _>>()?;
        let grid = grid(&experiment, &parts, &variables, infos)?;

        let template = |mut scenario, aimed| {
            let ties_spread = experiment.ties_spread
                && tied::tie_spread(&mut scenario, &experiment.scenario, infos)?;
            Template::new(&experiment, scenario, aimed, ties_spread, protocols)
        };
        let side = |side: usize| (&parts[side].scenario, &variables[side][..]);
        let mut templates = Vec::new();
        for setting in &grid.settings {
            let side = side(setting.side);
            let template = setting_scenario(&grid, setting, side, protocols).and_then(|scenario| {
                let aimed = renumbered(&experiment.aimed, side.0, &scenario, protocols)?;
                template(scenario, aimed)
            });
            templates.push(template.map_err(|error| in_setting(error, &grid, setting))?);
        }

        for measure in experiment.goal.iter().flat_map(|goal| goal.measures()) {
            check_measure("goal", measure, &grid, &templates)?;
        }
        check_measure("measure", experiment.measure, &grid, &templates)?;
        let measures = shared_measures(&templates);
        // Only the tuner runs the present setting.
        if experiment.goal.is_some() {
            templates.push(template(parts[0].scenario.clone(), experiment.aimed.clone())?);
        }

        let mut notes = notes::of_sides(&grid, &parts, &variables);
        notes.extend(notes::of_settings(&experiment, &grid, &templates, protocols));
        let fixed = (0..parts.len()).map(|it| fixed::of_side(it, side(it), &grid, &templates));
        let fixed = fixed.collect();

        let link = link::sealed(
            &experiment,
            &template::payload(&experiment, experiment.scenario.clone(), infos)?,
        );
        Limit::SCENARIO_BYTES.check(link.len() as u64)?;
        let own_requests = own_requests(&experiment, &parts, infos)?;
        let infos = infos.to_vec();

        Ok(ValidExperiment(Arc::new(Checked {
            experiment,
            own_requests,
            grid,
            templates,
            measures,
            notes,
            fixed,
            link,
            infos,
        })))
    }

    /// An editable copy of the experiment, which has to be validated again before it can run.
    pub fn to_experiment(&self) -> Experiment {
        self.0.experiment.clone()
    }

    /// The scenario's requests, without the samples that the load replaces.
    pub fn own_requests(&self) -> &[TimedRequest] {
        &self.0.own_requests
    }

    /// For each side, the numbers that are the same in all its settings.
    pub fn fixed(&self) -> &[Vec<Fixed>] {
        &self.0.fixed
    }

    /// Whether a note already says that a varied parameter has no effect in this setting.
    pub(crate) fn varies_unused(&self, setting: usize) -> bool {
        self.vary.iter().any(|vary| self.0.templates[setting].unused.contains(&&*vary.key))
    }

    pub fn grid(&self) -> &Grid {
        &self.0.grid
    }

    pub fn settings(&self) -> &[Setting] {
        &self.0.grid.settings
    }

    /// The seeds with which each setting runs.
    pub fn seeds(&self) -> Range<u64> {
        self.scenario.seed..self.scenario.seed + u64::from(self.runs)
    }

    /// The measures that apply to every setting.
    pub fn measures(&self) -> &[Measure] {
        &self.0.measures
    }

    /// The measures that the plots and the tuner need. With only these a run stops as soon as they
    /// are known, which for `leader` is many times faster, but its properties go unchecked.
    pub fn needed_measures(&self) -> Vec<Measure> {
        let of_goal = self.goal.iter().flat_map(|goal| goal.measures().chain([Measure::Broken]));
        let baseline = (self.measure == Measure::Recovery).then_some(Measure::Baseline);
        let needed: Vec<Measure> = of_goal.chain(baseline).chain([self.measure]).collect();
        self.measures().iter().copied().filter(|measure| needed.contains(measure)).collect()
    }

    /// Checks that a measure applies to every setting. The error says why it doesn't.
    pub fn check_measure(&self, measure: Measure) -> Result<(), ExperimentError> {
        check_measure("measure", measure, self.grid(), &self.0.templates)
    }

    /// What was guessed or left out, in whole sentences without the last full stop. Show them with
    /// the results.
    pub fn notes(&self) -> &[LocalizedText] {
        &self.0.notes
    }

    pub(crate) fn with_note(mut self, note: LocalizedText) -> ValidExperiment {
        Arc::make_mut(&mut self.0).notes.push(note);
        self
    }

    /// The payload of the experiment's link, with its checksum.
    pub fn link(&self) -> &str {
        &self.0.link
    }

    /// Returns the scenario of one run, which depends on nothing but the arguments.
    ///
    /// # Panics
    ///
    /// If `setting` is neither an index into [`Grid::settings`], nor [`Grid::present`] in an
    /// experiment with a goal.
    pub fn scenario(&self, setting: usize, seed: u64) -> Scenario {
        self.run(setting, seed).0
    }

    /// The same, and whether an aimed fault has found nobody in its role.
    pub fn run(&self, setting: usize, seed: u64) -> (Scenario, bool) {
        self.0.templates[setting].scenario(self, seed)
    }

    /// Returns the payload of one run's link, an ordinary one.
    pub fn run_link(&self, setting: usize, seed: u64) -> Result<String, ExperimentError> {
        template::payload(self, self.scenario(setting, seed), &self.0.infos)
    }

    /// Returns the experiment with the values of one setting, and nothing left to vary or tune.
    pub fn with_setting(&self, setting: usize) -> Experiment {
        let Template { scenario, network, aimed, ties_spread, .. } = &self.0.templates[setting];
        Experiment {
            scenario: Scenario { network: network.clone(), ..scenario.clone() },
            aimed: aimed.clone(),
            ties_spread: *ties_spread,
            vary: Vec::new(),
            goal: None,
            ..self.to_experiment()
        }
    }

    /// The number of runs in a batch that is short enough for a live plot.
    pub fn batch_runs(&self) -> u64 {
        self.0.templates.iter().map(Template::batch_runs).min().unwrap_or(1)
    }
}

impl Deref for ValidExperiment {
    type Target = Experiment;

    fn deref(&self) -> &Experiment {
        &self.0.experiment
    }
}

impl PartialEq for ValidExperiment {
    fn eq(&self, other: &ValidExperiment) -> bool {
        self.link() == other.link()
    }
}

impl Eq for ValidExperiment {}

/// The plotted measure, and those of the goal.
pub(crate) fn measures_of(experiment: &Experiment) -> impl Iterator<Item = Measure> {
    experiment.goal.iter().flat_map(|goal| goal.measures()).chain([experiment.measure])
}

/// The sides. A load replaces the protocol's sample requests, so no setting needs their clients.
fn parts(experiment: &Experiment, protocols: &dyn Protocols) -> Result<Vec<Part>, ExperimentError> {
    let (scenario, infos) = (&experiment.scenario, protocols.infos());
    let replaces_samples = replaces_samples(experiment, infos)?;
    let mut parts = comparison::parts(scenario, infos)?;
    for part in &mut parts {
        part.scenario = without_own_story(part.scenario.clone(), infos);
        if replaces_samples {
            let clients = Clients::of(&part.scenario, protocols)?;
            part.scenario.requests.retain(|request| !clients.could_send(request));
        }
    }
    Ok(parts)
}

/// Whether there is a load, and the scenario's requests are only the protocol's samples.
fn replaces_samples(
    experiment: &Experiment,
    infos: &[ProtocolInfo],
) -> Result<bool, ExperimentError> {
    let scenario = &experiment.scenario;
    let samples = (validate::well_formed(scenario, infos)?.plain)().requests;
    let has_samples = scenario.requests == samples
        || samples.iter().filter(|it| !notes::forces_timeout(it)).eq(&scenario.requests);
    Ok(has_samples && experiment.load.is_some())
}

fn own_requests(
    experiment: &Experiment,
    parts: &[Part],
    infos: &[ProtocolInfo],
) -> Result<Vec<TimedRequest>, ExperimentError> {
    let mut requests = experiment.scenario.requests.clone();
    if replaces_samples(experiment, infos)? {
        requests.retain(|it| parts.iter().any(|part| part.scenario.requests.contains(it)));
    }
    Ok(requests)
}

/// Gives the nodes that aimed faults name by number their numbers in a setting.
pub(crate) fn renumbered(
    aimed: &[TimedFault],
    side: &Scenario,
    setting: &Scenario,
    protocols: &dyn Protocols,
) -> Result<Vec<TimedFault>, ExperimentError> {
    if aimed.is_empty() {
        return Ok(Vec::new());
    }

    let (from, to) = (protocols.make(side)?.cluster(), protocols.make(setting)?.cluster());
    let nodes = Renumbering::new(&from, &to).with_twins(&side.faults, to.nodes.len());
    aimed.iter().map(|it| nodes.fault(it)).collect()
}

fn check_deadline(experiment: &Experiment) -> Result<(), ExperimentError> {
    let (ms, until) = (experiment.deadline_ms, experiment.scenario.until);
    let is_used = measures_of(experiment).any(|it| it == Measure::Available);
    if ms > 0 && (!is_used || u64::from(ms) * 1_000 < until.us()) {
        return Ok(());
    }
    Err(ExperimentError::new(
        "deadline",
        format!("\"deadline\" is {ms} ms, but must be above 0 and below the run's {until} ms"),
        format!("“deadline”为 {ms} 毫秒，但必须大于 0 且小于运行时长 {until} 毫秒"),
    ))
}

/// Checks what needs no protocol. A form can make values that no link could spell.
fn check_values(experiment: &Experiment) -> Result<(), ExperimentError> {
    let Experiment { scenario, runs, vary, load, chaos, goal, .. } = experiment;
    let error = |key, en: &str, zh: &str| Err(ExperimentError::new(key, en, zh));

    if *runs == 0 {
        return error("runs", "an experiment needs at least one run", "实验至少要运行一次");
    }
    Limit::RUNS.check((*runs).into())?;
    Limit::SEED.check(scenario.seed)?;

    Limit::AXES.check(vary.len() as u64)?;
    let mut settings = comparison::count(scenario) as u64;
    for vary in vary {
        if vary.values.is_empty() {
            return error("vary", "a varied parameter needs values", "可变参数需要取值");
        }
        Limit::VALUES.check(vary.values.len() as u64)?;
        settings *= vary.values.len() as u64;
    }
    if goal.is_some() {
        Limit::CANDIDATES.check(settings)?;
        if settings < 2 {
            let en = "a goal needs settings to choose from; add \"vary\" with two or more values";
            return error("goal", en, "目标需要可供选择的配置；请用“vary”给出至少两个取值");
        }
    }

    Limit::SETTINGS.check(settings)?;
    Limit::TOTAL_RUNS.check(settings * u64::from(*runs))?;

    if load.is_some_and(|load| load.every_ms == 0 || load.writes_percent > 100) {
        let en = "a load needs an interval of at least 1 ms, and at most 100% writes";
        return error("load", en, "负载的间隔至少为 1 毫秒，写入比例至多为 100%");
    }
    for (index, item) in chaos.iter().enumerate() {
        let key = item.key();
        if matches!(item, Chaos::Outages { up_ms: 0, .. } | Chaos::Outages { down_ms: 0, .. }) {
            let en = format!("both times of \"{key}\" must be at least 1 ms");
            return error("chaos", &en, &format!("“{key}”的两个时间都至少为 1 毫秒"));
        }
        if chaos[..index].iter().any(|other| other.key() == key) {
            return error(
                "chaos",
                &format!("\"chaos\" has \"{key}\" twice"),
                &format!("“chaos”中“{key}”重复"),
            );
        }
    }
    Ok(())
}

fn grid(
    experiment: &Experiment,
    parts: &[Part],
    variables: &[Vec<Variable>],
    infos: &[ProtocolInfo],
) -> Result<Grid, ExperimentError> {
    let axes = experiment.vary.iter().map(|vary| vary::axis(vary, variables));
    let axes = axes.collect::<Result<Vec<_>, _>>()?;
    if let [first, second] = &axes[..]
        && first.key == second.key
    {
        let key = &first.key;
        return Err(ExperimentError::new(
            "vary",
            format!("\"{key}\" is varied twice"),
            format!("“{key}”在“vary”中重复"),
        ));
    }

    let is_varied = |key: &str| axes.iter().any(|axis| axis.key == key);
    let mut sides: Vec<String> = Vec::new();
    for Part { scenario, .. } in parts {
        // Among sides of one protocol, the label has the parameters in which they differ.
        let siblings = || {
            parts.iter().map(|part| &part.scenario).filter(|it| it.protocol == scenario.protocol)
        };
        let specs =
            infos.iter().filter(|info| info.id == scenario.protocol).flat_map(|info| info.specs);
        let pairs = specs
            .filter(|spec| spec.kind != ParamKind::Text && !is_varied(spec.key))
            .filter(|spec| {
                siblings().any(|other| other.params.get(spec) != scenario.params.get(spec))
            })
            .map(|spec| format!(" {}={}", spec.key, scenario.params.get(spec)));
        let label = scenario.protocol.to_string() + &pairs.collect::<String>();
        sides.push(if sides.contains(&label) {
            format!("{label} #{}", sides.len() + 1)
        } else {
            label
        });
    }

    Ok(Grid::new(sides, axes))
}

fn setting_scenario(
    grid: &Grid,
    setting: &Setting,
    (side, variables): (&Scenario, &[Variable]),
    protocols: &dyn Protocols,
) -> Result<Scenario, ExperimentError> {
    let mut values = Vec::new();
    for (axis, value) in grid.axes.iter().zip(grid.values_of(setting)) {
        values.extend(vary::find(variables, &axis.key)?.map(|variable| (variable, value)));
    }
    if values.is_empty() {
        return Ok(side.clone());
    }
    vary::apply((side, &protocols.make(side)?.cluster()), &values, protocols)
}

fn in_setting(error: ExperimentError, grid: &Grid, setting: &Setting) -> ExperimentError {
    match grid.axes.is_empty() && grid.sides.len() == 1 {
        true => error,
        false => {
            ExperimentError { key: error.key.or(Some("vary")), ..error.in_setting(&setting.label) }
        }
    }
}

/// Returns the measures that apply to all settings.
fn shared_measures(templates: &[Template]) -> Vec<Measure> {
    let applies = |measure: &Measure| templates.iter().all(|it| it.why_not(*measure).is_none());
    Measure::ALL.iter().copied().filter(applies).collect()
}

fn check_measure(
    key: &'static str,
    measure: Measure,
    grid: &Grid,
    templates: &[Template],
) -> Result<(), ExperimentError> {
    let templates = &templates[..grid.settings.len()];
    let reasons = || templates.iter().map(|template| template.why_not(measure));
    let Some((setting, why)) =
        grid.settings.iter().zip(reasons()).find_map(|(it, why)| Some((it, why?)))
    else {
        return Ok(());
    };
    let shared: Vec<&str> = shared_measures(templates).into_iter().map(Measure::key).collect();
    let name = measure.key();
    let error = ExperimentError::new(
        key,
        format!(
            "\"{name}\" can't be measured, because {} (available: {})",
            why.en,
            shared.join(", ")
        ),
        format!("无法测量“{name}”，因为{}（可用的指标：{}）", why.zh, shared.join("、")),
    );
    Err(if reasons().all(|why| why.is_some()) { error } else { error.in_setting(&setting.label) })
}
