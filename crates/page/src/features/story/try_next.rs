//! The buttons beside the last note: suggested faults and repairs, and "Keep running".

use splitbrain_presentation::next_steps::{NextStep, next_steps};
use splitbrain_presentation::settling::EndState;
use splitbrain_sim::fault::Fault;
use yew::prelude::*;

use crate::features::edits::run_length::is_out_of_memory;
use crate::features::story::strings as words;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{Icon, picture};

/// What the reader can do at the playhead. An endless run offers its steps all the time.
pub fn try_next(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if !ui.editable || is_out_of_memory(model) {
        return Html::default();
    }
    let is_at_ending = model.story.is_at_ending();
    let steps = if is_at_ending || model.is_endless() { steps(context) } else { Vec::new() };
    let is_fresh = model.is_sandbox() && model.edits.undo.is_empty() && !model.has_script();
    let button = |step: NextStep| {
        let (icon, class) = match step.fault {
            Fault::Crash { .. } => (Icon::Crash, Some("fault")),
            Fault::HealCuts => (Icon::Heal, None),
            _ => (Icon::Restart, None),
        };
        let inject = ui.on_click(FaultMsg::FaultInjected { fault: step.fault });
        html! {
            <button type="button" {class} onclick={inject}>
                { picture(icon) }{ step.label.get(ui.lang) }
            </button>
        }
    };
    html! {
        <div class="try-next" role="group" aria-label={ui.t(words::TRY_NEXT)}>
            if is_fresh || !steps.is_empty() {
                <span aria-hidden="true">{ ui.t(words::TRY_NEXT) }</span>
            }
            if is_fresh {
                { context.editing(|views| views.failures) }
            }
            { for steps.into_iter().map(button) }
            if !model.is_endless() {
                <button type="button" onclick={ui.on_click(EditMsg::KeptRunning)}>
                    { ui.t(words::KEEP_RUNNING) }
                </button>
            }
        </div>
    }
}

fn steps(context: &RenderContext) -> Vec<NextStep> {
    let RenderContext { model, run, derived, side, .. } = *context;
    let Some(picture) = &derived.picture else { return Vec::new() };
    let ending = model.story.endings.get(side).filter(|_| model.story.is_at_ending());
    let is_stuck = ending.is_some_and(|ending| ending.settling.state == EndState::Stuck);
    let mut steps =
        next_steps(&run.cluster, picture, &run.player.borrow().roles(run.playhead), is_stuck);
    let ahead = || run.scenario.faults.iter().filter(|timed| timed.at > run.playhead.time);
    steps.retain(|step| ahead().all(|timed| timed.fault != step.fault));
    steps
}
