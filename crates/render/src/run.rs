//! A finished run to draw, and whether it is the one that its link recorded.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use splitbrain_catalog as catalog;
use splitbrain_catalog::own_scripts::script_of;
use splitbrain_narration::Narration;
use splitbrain_narration::answer::Answer;
use splitbrain_narration::story::explanation::EXPLAIN;
use splitbrain_narration::story::resting_time;
use splitbrain_narration::story::subject::{Subject, ToldRun};
use splitbrain_narration::story::telling::{Narrator, Told};
use splitbrain_presentation::comparison::{self, Played};
use splitbrain_scenario::link::{self, Comparison, Provenance};
use splitbrain_scenario::scenario::{ENGINE_EPOCH, Scenario};
use splitbrain_scenario::text::{Diagnostic, text_of_link};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::time::Time;
use splitbrain_steps::{Source, resolve};

pub struct Run {
    pub scenario: ValidScenario,
    /// One run, or several that are compared. All are simulated to their end.
    pub sides: Vec<ToldRun>,
    /// The payload of its link.
    pub payload: String,
    first_side: OnceCell<Box<Told>>,
}

impl Run {
    pub fn new(scenario: ValidScenario, sides: Vec<Played>) -> Result<Run, String> {
        let hash = comparison::trace_hash(&sides);
        let payload = link::encode(&scenario, Some(hash), &catalog::protocols())
            .map_err(|error| error.to_string())?;
        let told = |Played { part, player }: Played| ToldRun {
            script: scenario.shared().clone(),
            scenario: Rc::new(part.scenario),
            mapping: Rc::new(part.mapping),
            cluster: Rc::new(player.cluster().clone()),
            player: Rc::new(RefCell::new(player)),
        };
        let sides = sides.into_iter().map(told).collect();
        Ok(Run { scenario, sides, payload, first_side: OnceCell::new() })
    }

    /// The notes of the first side. Not every view needs them.
    pub fn narration(&self) -> &Narration {
        &self.first_side().narration
    }

    /// The answer of the first side.
    pub fn answer(&self) -> Option<&Answer> {
        self.first_side().answer.as_deref()
    }

    /// As [`resting_time`].
    pub fn rests_at(&self) -> Time {
        // Without faults, the run need not be told for that.
        if self.scenario.faults.is_empty() {
            return self.scenario.until;
        }
        resting_time(&self.scenario, self.narration(), self.first_side().has_ending_note)
    }

    fn first_side(&self) -> &Told {
        self.first_side.get_or_init(|| Box::new(self.told(0)))
    }

    pub fn told(&self, side: usize) -> Told {
        let players = self.sides.iter().map(|side| side.player.clone()).collect();
        let subject =
            self.sides.get(side).map(|run| Subject::new(run.clone(), side, players, None));
        Narrator::new(0, subject, Some(EXPLAIN)).go_on(&|| true).unwrap_or_default()
    }
}

/// Says why a run may differ from the one that its link was made from.
pub fn mismatch(provenance: Provenance, scenario: &Scenario, sides: &[Played]) -> Option<String> {
    let epoch = provenance.epoch;
    let has_put_off = sides.iter().any(|side| side.player.ring().has_put_off_retry());
    let made = if has_put_off { provenance } else { provenance.without_retry_put_off(scenario) };
    match made.compare_run(scenario, comparison::trace_hash(sides)) {
        Comparison::Same | Comparison::Unsaid => None,
        Comparison::Differs => Some(
            "this run differs from the one that was shared: the link was edited, or this is a bug"
                .into(),
        ),
        Comparison::OlderEngine if provenance.hash.is_some() => Some(format!(
            "the link was made with engine {epoch}, this is {ENGINE_EPOCH}: the run has changed"
        )),
        Comparison::OlderEngine => Some(format!(
            "the link was made with engine {epoch}, this is {ENGINE_EPOCH}: the run may differ"
        )),
        Comparison::NewerEngine => Some(format!(
            "the link was made with engine {epoch}, newer than {ENGINE_EPOCH}: the run may differ"
        )),
    }
}

/// The warning for a link that was made from a text with an error. Its run has only the steps that
/// could be taken.
pub fn text_error(link: &str, scenario: &Scenario) -> Option<String> {
    let source = Source { text: &text_of_link(link)?, script: script_of(scenario), keys: "" };
    let Diagnostic { line, message, .. } = resolve(source).err()?.error;
    Some(format!(
        "this run may lack steps, because its text has an error in line {line}: {}",
        message.en
    ))
}
