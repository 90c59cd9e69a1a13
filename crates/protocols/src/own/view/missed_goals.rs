//! Which goal of a script is missed, and why.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::script::run::MissedGoal;
use splitbrain_script::interpreter::PROPERTY_STEPS_MAX;
use splitbrain_sim::world_view::WorldView;

use crate::own::goals::{evaluate_goal, goals, view};
use crate::own::program::NamedProgram;
use crate::own::{Memory, OwnProtocol};

/// The largest number of steps for saying why a goal is false in the picture of a run.
const EVIDENCE_STEPS_MAX: u32 = 5_000;

/// Says why an `eventually` is not known to be true, in the words of its `else` if it has one.
/// The world alone does not tell whether a goal that reads the past is true.
pub fn missed(program: &NamedProgram, world: &dyn WorldView<OwnProtocol>) -> Option<MissedGoal> {
    let no_past = Memory::default();
    let mut steps_left = PROPERTY_STEPS_MAX;
    let mut unknown = Vec::new();
    for goal in goals(program) {
        let view = view(program, world, &no_past);
        let truth = evaluate_goal(goal, &view, world, &mut steps_left);
        let [name, _] = program.title_and_description(&goal.text);
        if view.has_read_past.get() || truth.is_err() {
            unknown.push(name);
        } else if matches!(truth, Ok(false)) {
            let written = view.violation(&goal.condition, &[], &mut { EVIDENCE_STEPS_MAX });
            let values = || view.evidence(&goal.condition, &mut { EVIDENCE_STEPS_MAX });
            let is_written = written.is_some();
            let evidence = written.unwrap_or_else(values);
            return Some(match is_written {
                // The script's words may read the past even if its condition does not.
                _ if view.has_read_past.get() || evidence.is_empty() => not_reached(&name),
                true => MissedGoal { words: evidence, values: None },
                false => MissedGoal { values: Some(evidence), ..not_reached(&name) },
            });
        }
    }
    match &unknown[..] {
        [] => None,
        [name] => Some(not_reached(name)),
        _ => {
            let words = localized!("not every goal is reached", "并非所有目标都已达成");
            Some(MissedGoal { words, values: None })
        }
    }
}

fn not_reached(name: &LocalizedText) -> MissedGoal {
    let words = localized!("the goal “{}” is not reached", "目标“{}”尚未达成", name);
    MissedGoal { words, values: None }
}
