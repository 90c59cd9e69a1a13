//! The lessons that "Try next" follows. Each step stands for one whole scenario, so what its author
//! says of the run is true whenever the step is taken.

use splitbrain_base::chunk::File;
use splitbrain_base::lang::StaticText;
use splitbrain_protocols::lessons::{Edit, LESSONS, LessonAction};
use splitbrain_scenario::constants;
use splitbrain_scenario::gallery::build;
use splitbrain_scenario::sandboxes::listed;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::ParamSpec;
use splitbrain_sim::time::Time;

use crate::sandboxes::bare_base;

#[derive(Clone, Debug, PartialEq)]
pub struct LessonStep {
    pub label: StaticText,
    /// What the run shows.
    pub point: StaticText,
    /// The moment from which it is played.
    pub from: Time,
    pub scenario: Scenario,
}

impl LessonStep {
    /// Whether this is the step's scenario, however long it has become.
    pub fn is(&self, scenario: &Scenario) -> bool {
        self.scenario
            .eq_ignoring_names(&Scenario { until: self.scenario.until, ..scenario.clone() })
    }
}

/// The lesson in the sandbox of the scenario's protocol or script. It is empty if there is none,
/// and for a story or a comparison.
pub fn lesson_steps(scenario: &Scenario) -> Vec<LessonStep> {
    sandbox_with_lesson(scenario).and_then(steps_of).unwrap_or_default()
}

/// The chunk to load before [`lesson_steps`] has a step that leads to another protocol.
pub fn lesson_chunk(scenario: &Scenario) -> Option<&'static File> {
    let name = sandbox_with_lesson(scenario)?;
    let lesson = LESSONS.iter().find(|lesson| lesson.sandbox == name)?;
    (lesson.steps)().into_iter().find_map(|step| match step {
        LessonAction::Edit(_) => None,
        LessonAction::LeadsTo { sandbox, .. } => crate::absent(sandbox),
    })
}

fn sandbox_with_lesson(scenario: &Scenario) -> Option<&'static str> {
    let has_lesson = !scenario.story.tells() && scenario.compared_with.is_empty();
    has_lesson.then(|| bare_base(scenario).unwrap_or(scenario.protocol))
}

fn steps_of(name: &str) -> Option<Vec<LessonStep>> {
    let lesson = LESSONS.iter().find(|lesson| lesson.sandbox == name)?;
    let sandbox = crate::sandbox(listed(name))?;
    let mut scenario = sandbox.to_scenario();
    let mut from = Time::ZERO;
    let steps = (lesson.steps)().into_iter().filter_map(|step| match step {
        LessonAction::Edit(edit) => {
            let Edit { label, point, from_ms, .. } = edit;
            apply(edit, &mut scenario, sandbox.info().specs)?;
            from = from_ms.map_or(from, Time::from_ms);
            Some(LessonStep { label, point, from, scenario: scenario.clone() })
        }
        LessonAction::LeadsTo { label, sandbox } => {
            Some(LessonStep { label, ..steps_of(sandbox)?.into_iter().next()? })
        }
    });
    Some(steps.collect())
}

/// Returns `None` if a value is refused; a test sees to it that none is.
fn apply(edit: Edit, scenario: &mut Scenario, specs: &[ParamSpec]) -> Option<()> {
    if scenario.base.is_some_and(crate::sandboxes::is_sandbox_name) {
        constants::set(scenario, specs, edit.set, &[]).ok()?;
    } else {
        for (key, value) in edit.set {
            scenario.params.set(specs, key, value).ok()?;
        }
    }
    if let Some(from) = edit.from_ms.map(Time::from_ms) {
        scenario.faults.retain(|timed| timed.at < from);
        scenario.requests.retain(|timed| timed.at < from);
    }
    scenario.requests.extend(build::requests(edit.requests));
    for (ms, fault) in edit.faults {
        build::add_fault(scenario, ms, fault);
    }
    Some(())
}
