//! The names of the buttons that take back an edit, or make it again.

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::TimedFault;

use crate::context::RenderContext;
use crate::edits::changes::Change;
use crate::strings;
use crate::strings::sentences::act_on;

/// `Undo: crash A2`; `None` if there is nothing to take back.
pub fn undo(context: &RenderContext) -> Option<String> {
    let before = context.model.edits.undo.last()?.scenario.shared();
    Some(name(context, strings::UNDO, (before, context.run.script())))
}

/// `Redo: crash A2`; `None` if nothing was taken back.
pub fn redo(context: &RenderContext) -> Option<String> {
    let after = context.model.edits.redo.last()?.scenario.shared();
    Some(name(context, strings::REDO, (context.run.script(), after)))
}

fn name(
    context: &RenderContext,
    act: StaticText,
    (before, after): (&Scenario, &Scenario),
) -> String {
    let (run, lang) = (context.run, context.ui.lang);
    let label = |timed: &TimedFault| {
        let index = run.script().faults.iter().position(|fault| fault == timed)?;
        context.derived.fault_labels.get(index)?.as_deref()
    };
    let change = Change { cluster: &run.cluster, before, after, label: &label, lang };
    act_on(act.get(lang), &change.words(), lang)
}
