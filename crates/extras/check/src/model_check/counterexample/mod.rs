//! A counterexample as an engineer reads it: each step with its time and the variables that it
//! changed, and then why the property is false. `check`, `explore` and the page all show this.

mod ending;
pub(super) mod fault_model;
mod steps;

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_sim::fingerprint::Fingerprint;
use splitbrain_sim::protocol::{Property, PropertyKind};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;

use self::ending::Goals;
use self::steps::Steps;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Counterexample {
    pub steps: Vec<CounterexampleStep>,
    /// Sentences. The first names the property.
    pub explanation: Vec<Sentence>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Sentence(
    #[serde(with = "splitbrain_presentation::export::worker_message::TextDef")] pub LocalizedText,
);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CounterexampleStep {
    /// `None` for a remark between steps.
    pub at_us: Option<u64>,
    #[serde(with = "splitbrain_presentation::export::worker_message::TextDef")]
    pub text: LocalizedText,
    pub changes: Vec<Change>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Change {
    /// With its node, as in `S1.term`.
    pub variable: String,
    pub before: String,
    pub after: String,
}

/// The loop in which a counterexample to liveness ends.
#[derive(Clone, Copy)]
pub struct Loop {
    pub from: Time,
    /// The number of model-checker steps in one iteration.
    pub steps: usize,
}

impl CounterexampleStep {
    /// The step's time, such as `12 ms`; empty for a remark.
    pub fn time(&self) -> String {
        self.at_us.map_or_default(|us| format!("{} ms", Time(us)))
    }
}

impl Change {
    pub fn text(&self) -> String {
        format!("{}: {} → {}", self.variable, self.before, self.after)
    }
}

impl Counterexample {
    /// Simulates a run up to its violation of `property`, or once around its loop.
    pub fn of<P: ProtocolView>(
        setup: SimulationConfig<P>,
        property: Property,
        repeats: Option<Loop>,
    ) -> Counterexample {
        let mut run = Run::with_few_snapshots(setup);
        let mut steps = Steps::default();
        let mut goals = Goals::default();
        let mut lap = repeats.map(Lap::new);
        let mut findings_seen = 0;

        loop {
            let before = lap.as_ref().map(|_| state_hash(run.latest()));
            let mut latest = None;
            run.step(|_, event, _, _| latest = Some(event.clone()));
            let Some(event) = latest else { break };
            if let (Some(lap), Some(before)) = (&mut lap, before)
                && lap.begins(event.time, before)
            {
                steps.remark(localized!(
                    "the steps from here on repeat forever:",
                    "从这里起的步骤永远重复："
                ));
                goals.begin_loop();
            }
            steps.add(&run, &event);
            let findings = &run.trace().observations[findings_seen..];
            findings_seen += findings.len();
            if let Some((_, found)) =
                findings.iter().find(|(_, observation)| observation.violates == Some(property))
            {
                let why = run.setup().protocol.finding(&found.finding, Naming::ForPrograms);
                let explanation = vec![ending::verdict(&run, property, &why)];
                let mut steps = steps.finish();
                if steps.is_empty() {
                    let text = localized!("violated in the initial state", "在初始状态即被违反");
                    steps.push(CounterexampleStep { at_us: None, text, changes: Vec::new() });
                }
                return Counterexample { steps, explanation };
            }
            if property.kind == PropertyKind::Liveness {
                goals.watch(&run);
            }
            if lap.as_mut().is_some_and(|lap| lap.ends(state_hash(run.latest()))) {
                break;
            }
        }

        let explanation = goals.explain(&run, property, repeats.is_some());
        Counterexample { steps: steps.finish(), explanation }
    }

    /// The same steps as those of a run that only misses its goal so far.
    pub(super) fn without_verdict(mut self) -> Counterexample {
        if let Some(verdict) = self.explanation.first_mut() {
            *verdict = Sentence(localized!(
                "This is the longest run found that ends without the goal. It may still reach it.",
                "这是找到的最长的一条尚未达成目标的运行，它之后仍可能达成。"
            ));
        }
        self
    }

    /// The steps with their times in a column, and then the explanation.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let width = self.steps.iter().map(|step| step.time().len()).max().unwrap_or(0);
        let mut lines = Vec::new();
        for step in &self.steps {
            lines.push(format!("{:>width$}  {}", step.time(), step.text.get(lang)));
            lines.extend(
                step.changes.iter().map(|change| format!("{:width$}      {}", "", change.text())),
            );
        }
        lines.extend(self.explanation.iter().map(|sentence| sentence.0.get(lang).to_string()));
        lines
    }
}

/// Finds one iteration of the loop in the simulator's run, whose events may differ from the model
/// checker's steps.
struct Lap {
    repeats: Loop,
    /// The hash of the state in which the iteration began.
    start: Option<u64>,
    events: usize,
}

impl Lap {
    fn new(repeats: Loop) -> Lap {
        Lap { repeats, start: None, events: 0 }
    }

    fn begins(&mut self, time: Time, state: u64) -> bool {
        let begins = self.start.is_none() && time > self.repeats.from;
        if begins {
            self.start = Some(state);
        }
        begins
    }

    /// Counts an event that led to `state`, and returns whether the iteration is over: the run is
    /// back in its starting state, or has taken eight times the expected steps.
    fn ends(&mut self, state: u64) -> bool {
        self.events += usize::from(self.start.is_some());
        let is_back = self.start == Some(state) && self.events >= self.repeats.steps;
        is_back || self.events >= 8 * self.repeats.steps
    }
}

fn state_hash<P: ProtocolView>(simulation: &Simulation<P>) -> u64 {
    let mut hash = Fingerprint::default();
    for (_, node) in simulation.world().nodes() {
        hash.add(&(&node.state, &node.synced, node.choices()));
    }
    simulation.flights().for_each(|(_, flight)| hash.add(&flight.envelope));
    std::hash::Hasher::finish(&hash)
}
