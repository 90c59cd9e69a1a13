//! The sentences with which a counterexample ends.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::script::view::GoalState;
use splitbrain_presentation::text::words::sentence;
use splitbrain_sim::protocol::Property;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::time::Time;

use super::Sentence;

/// The most cut links that are named.
const CUTS_MAX: usize = 12;

pub fn verdict<P: ProtocolView>(run: &Run<P>, property: Property, why: &LocalizedText) -> Sentence {
    let properties = run.setup().protocol.cluster().properties;
    let known = properties.iter().find(|known| known.property == property);
    let [en, zh] =
        [Lang::En, Lang::Zh].map(|lang| known.map_or(property.name, |known| known.title(lang)));
    let mut text = localized!("Violated: {en}. {}", "违反：{zh}。{}", why);
    text.en.truncate(text.en.trim_end().len());
    Sentence(text)
}

/// Tracks each goal of a script along a run, to explain a liveness violation.
#[derive(Default)]
pub struct Goals {
    goals: Vec<Watched>,
    is_in_loop: bool,
}

#[derive(Default)]
struct Watched {
    /// The goal's latest state. Within the loop, it is the latest state in which the goal is false.
    state: Option<GoalState>,
    is_true: bool,
    /// The last time at which the goal went from true to false.
    lost_at: Option<Time>,
    is_true_in_loop: bool,
}

impl Goals {
    pub fn begin_loop(&mut self) {
        self.is_in_loop = true;
    }

    /// Looks at the goals after the latest event.
    pub fn watch<P: ProtocolView>(&mut self, run: &Run<P>) {
        let script = run.setup().protocol.script();
        let states = script
            .map_or_default(|script| script.goal_states(run.observer(), run.latest().world()));
        self.goals.resize_with(states.len(), Watched::default);
        for (goal, state) in self.goals.iter_mut().zip(states) {
            let is_true = state.is_true == Some(true);
            if goal.is_true && !is_true {
                goal.lost_at = Some(run.latest().now());
            }
            goal.is_true = is_true;
            goal.is_true_in_loop |= self.is_in_loop && is_true;
            if !self.is_in_loop || !is_true {
                goal.state = Some(state);
            }
        }
    }

    pub fn explain<P: ProtocolView>(
        &self,
        run: &Run<P>,
        property: Property,
        loops: bool,
    ) -> Vec<Sentence> {
        let how = if loops {
            localized!("The run loops forever.", "运行永远循环下去。")
        } else if run.latest().is_over(run.setup()) {
            localized!(
                "The run is stuck: nothing more can happen.",
                "运行卡住了：不会再有任何事件。"
            )
        } else {
            localized!("The run makes no more progress.", "运行不再有进展。")
        };
        let mut sentences = vec![verdict(run, property, &how)];
        sentences.extend(self.goals.iter().filter_map(Watched::why_missed).map(Sentence));
        if self.goals.is_empty() {
            let text = run.setup().protocol.goal_text(
                run.latest().world(),
                run.goal(),
                Naming::ForPrograms,
            );
            sentences.push(Sentence(sentence(&localized!("the goal: {}", "目标：{}", text))));
        }
        sentences.extend(lasting_faults(run).into_iter().map(Sentence));
        sentences
    }
}

impl Watched {
    fn why_missed(&self) -> Option<LocalizedText> {
        let state = self.state.as_ref().filter(|state| state.is_true == Some(false))?;
        let name = &state.name;
        let how = match self.lost_at {
            _ if self.is_true_in_loop && state.is_lasting => {
                localized!("“{name}” does not stay true", "“{name}”无法保持为真")
            }
            _ if self.is_true_in_loop => {
                localized!("“{name}” is false at times", "“{name}”时真时假")
            }
            Some(at) => {
                localized!("“{name}” is false from {at} ms on", "“{name}”从 {at} ms 起为假")
            }
            None => localized!("“{name}” is never true", "“{name}”从未为真"),
        };
        let has_evidence = !state.evidence.is_empty();
        Some(if has_evidence { localized!("{}: {}", "{}：{}", how, state.evidence) } else { how })
    }
}

/// The nodes that are down and the links that are cut at the end.
fn lasting_faults<P: ProtocolView>(run: &Run<P>) -> Vec<LocalizedText> {
    let setup = run.setup();
    let world = run.latest().world();
    let down = world.nodes().filter(|(_, node)| !node.is_up()).map(|(id, _)| setup.name(id));
    let down = Vec::from_iter(down).join(", ");
    let cuts = world.cuts().map(|(from, to)| format!("{}→{}", setup.name(from), setup.name(to)));
    let mut cuts: Vec<String> = cuts.take(CUTS_MAX + 1).collect();
    if let Some(more) = cuts.get_mut(CUTS_MAX) {
        *more = "…".into();
    }
    let cuts = cuts.join(", ");
    let down = (!down.is_empty()).then(|| localized!("Still down: {down}.", "仍然宕机：{down}。"));
    let cuts = (!cuts.is_empty()).then(|| localized!("Still cut: {cuts}.", "仍被切断：{cuts}。"));
    down.into_iter().chain(cuts).collect()
}
