//! Connects seeds and shrinking to the open test.

use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::ui::context::UiContext;
use yew::Html;

use crate::code::runs::open_plan;
use crate::code::seeds::update::Effect;
use crate::code::seeds::{Seeds, SeedsMsg, ShrinkStage, panel};
use crate::code::state::{State, TestRun, is_editable};
use crate::code::work::Event;

pub fn update(model: &mut Model, msg: SeedsMsg) -> Vec<Cmd> {
    apply(model, |State { seeds, module, shown, .. }| {
        Some(seeds.update(msg, module.as_ref()?, &shown.as_ref()?.job))
    })
}

pub fn receive(model: &mut Model, event: Event) -> Vec<Cmd> {
    apply(model, |State { seeds, shown, .. }| {
        let effects = seeds.receive(event);
        // Only the shown run knows which of the aimed faults hit.
        if let ([Effect::Open(_)], Some(shrinking), Some(shown)) =
            (&effects[..], &mut seeds.shrinking, shown)
        {
            shrinking.stage = ShrinkStage::Shrunk(Box::new(shown.plan.clone()));
        }
        Some(effects)
    })
}

/// Keeps the seeds and shrinking in step with the shown run. Call it whenever that run may have
/// changed.
pub fn follow(model: &mut Model) -> Vec<Cmd> {
    apply(model, |State { seeds, module, shown, .. }| {
        Some(seeds.follow(module.as_ref()?, &shown.as_ref()?.job))
    })
}

fn apply(model: &mut Model, change: impl FnOnce(&mut State) -> Option<Vec<Effect>>) -> Vec<Cmd> {
    let mut cmds = Vec::new();
    for effect in State::of_mut(model).and_then(change).unwrap_or_default() {
        match effect {
            Effect::Command(command) => cmds.push(command.into()),
            Effect::Open(plan) => cmds.extend(open_plan(model, &plan)),
            Effect::Announce(text) => {
                model.notices.announcement = text.get(model.settings.lang).into();
            }
        }
    }
    cmds
}

pub fn seed_controls(ui: &UiContext, model: &Model) -> Html {
    let draw =
        |(seeds, shown): (_, &TestRun)| panel::seeds(ui, seeds, &shown.plan, shown.is_edited);
    runnable(model).map(draw).unwrap_or_default()
}

pub fn shrink_controls(ui: &UiContext, model: &Model) -> Html {
    let draw = |(seeds, shown): (_, &TestRun)| {
        panel::shrink(ui, seeds, &shown.plan, &shown.trace.report.verdict)
    };
    runnable(model).map(draw).unwrap_or_default()
}

/// Returns the seeds' state and the shown run, if the test can be run again.
fn runnable(model: &Model) -> Option<(&Seeds, &TestRun)> {
    if !is_editable(model) {
        return None;
    }
    let state = State::of(model)?;
    Some((&state.seeds, state.shown.as_deref()?))
}
