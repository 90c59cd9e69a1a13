//! The buttons beside the last note: a suggested fault, repair or request, and "Keep running".

use splitbrain_base::lang::LocalizedText;
use splitbrain_catalog::internal::{Step, sandbox_of};
use splitbrain_presentation::lanes::Clients;
use splitbrain_presentation::next_steps::next_steps;
use splitbrain_presentation::player::{Picture, Status};
use splitbrain_presentation::request_form;
use splitbrain_presentation::settling::EndState;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use yew::prelude::*;

use crate::features::edits::run_length::is_out_of_memory;
use crate::features::story::strings as words;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::{Model, Run};
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{self, Icon};
use crate::ui::strings::ASK_TITLE;

pub struct Suggestion {
    pub label: LocalizedText,
    pub edit: FaultMsg,
}

/// Draws the suggested next step and "Keep running". There is a suggestion at a run's ending, and
/// at all times in an endless run.
pub fn try_next(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, side, .. } = *context;
    if !ui.editable || is_out_of_memory(model) {
        return Html::default();
    }
    let picture = derived.picture.as_ref();
    let picture = picture.filter(|_| model.story.is_at_ending() || model.is_endless());
    let suggested = picture.and_then(|picture| suggestion(model, run, side, picture));
    let button = suggested.map(|Suggestion { label, edit }| {
        let (icon, class) = match edit {
            FaultMsg::FaultInjected { ref fault } => match fault {
                Fault::HealCuts | Fault::Heal { .. } | Fault::HealEverything => (Icon::Heal, None),
                Fault::Restart { .. } | Fault::Resume { .. } => (Icon::Restart, None),
                _ => (Icon::Crash, Some("fault")),
            },
            _ => (Icon::Request, None),
        };
        html! {
            <>
                <span aria-hidden="true">{ ui.t(words::TRY_NEXT) }</span>
                <button type="button" {class} onclick={ui.on_click(edit)}>
                    { icon::picture(icon) }{ label.get(ui.lang) }
                </button>
            </>
        }
    });
    html! {
        <div class="try-next" role="group" aria-label={ui.t(words::TRY_NEXT)}>
            { button }
            if !model.is_endless() {
                <button type="button" onclick={ui.on_click(EditMsg::KeptRunning)}>
                    { ui.t(words::KEEP_RUNNING) }
                </button>
            }
        </div>
    }
}

pub fn suggestion(model: &Model, run: &Run, side: usize, picture: &Picture) -> Option<Suggestion> {
    if let Some(suggestion) = of_topic(run, picture) {
        return Some(suggestion);
    }
    let ending = model.story.endings.get(side).filter(|_| model.story.is_at_ending());
    let state = ending.map(|ending| ending.settling.state);
    let is_idle = model.is_endless() && state == Some(EndState::Settled);
    if let Some(request) = is_idle.then(|| informative_request(run, picture)).flatten() {
        let label = LocalizedText::new(ASK_TITLE.en, ASK_TITLE.zh);
        return Some(Suggestion { label, edit: FaultMsg::RequestAdded { request } });
    }
    let roles = run.player.borrow().roles(run.playhead);
    let steps = next_steps(&run.cluster, picture, &roles, state == Some(EndState::Stuck));
    let ahead = || run.scenario.faults.iter().filter(|timed| timed.at > run.playhead.time);
    let step = steps.into_iter().find(|step| ahead().all(|timed| timed.fault != step.fault))?;
    Some(Suggestion { label: step.label, edit: FaultMsg::FaultInjected { fault: step.fault } })
}

/// Returns the first suggestion of a topic's sandbox that is untried and would have an effect now.
fn of_topic(run: &Run, picture: &Picture) -> Option<Suggestion> {
    let base = run.scenario.base?;
    let sandbox = sandbox_of(base).filter(|sandbox| sandbox.name == base)?;
    // Another script, or other constants, may have other nodes.
    if !run.cluster.nodes.iter().map(|node| &node.name).eq(sandbox.nodes) {
        return None;
    }
    let mut untried = sandbox.untried(&run.scenario).into_iter();
    let next = untried.find(|suggestion| has_effect(&suggestion.step, picture))?;
    let edit = match next.step {
        Step::Fault(fault) => FaultMsg::FaultInjected { fault },
        Step::Request(node, word) => {
            let word = RequestText::new(word)?;
            FaultMsg::RequestAdded { request: TimedRequest { at: run.playhead.time, node, word } }
        }
    };
    Some(Suggestion { label: LocalizedText::new(next.label.en, next.label.zh), edit })
}

fn has_effect(step: &Step, picture: &Picture) -> bool {
    let status = |node: &NodeId| picture.nodes.get(node.index()).map(|look| look.status);
    match step {
        Step::Request(node, _) | Step::Fault(Fault::Crash { node } | Fault::Pause { node }) => {
            matches!(status(node), Some(Status::Up | Status::Writing))
        }
        Step::Fault(Fault::Restart { node } | Fault::RestartDiskLost { node }) => {
            status(node) == Some(Status::Crashed)
        }
        Step::Fault(Fault::Resume { node }) => status(node) == Some(Status::Paused),
        Step::Fault(Fault::HealCuts | Fault::Heal { .. }) => !picture.cuts.is_empty(),
        Step::Fault(_) => true,
    }
}

/// Returns a request to suggest in an idle cluster, if it would show more than a fault. A commit or
/// a ballot can fail only while it runs, and only a request shows what a cluster can still do
/// without a node.
fn informative_request(run: &Run, picture: &Picture) -> Option<TimedRequest> {
    let is_up = |node: &NodeId| picture.nodes[node.index()].status == Status::Up;
    let is_whole = picture.cuts.is_empty() && run.cluster.nodes.iter().all(|node| is_up(&node.id));
    let Scenario { requests, faults, .. } = &*run.scenario;
    let is_untried = faults.last().map(|last| last.at) >= requests.last().map(|last| last.at);
    let is_informative = match run.player.borrow().clients() {
        Clients::Transactors | Clients::Others => is_whole && !requests.is_empty(),
        Clients::Nodes => !is_whole && is_untried,
        Clients::Readers => false,
    };
    let running = run.cluster.askable.iter().copied().filter(|node| is_informative && is_up(node));
    let times_asked = |node: &NodeId| requests.iter().filter(|asked| asked.node == *node).count();
    offered_request(run, running.min_by_key(times_asked)?)
}

/// The request that a client of this node is offered at the playhead.
pub fn offered_request(run: &Run, node: NodeId) -> Option<TimedRequest> {
    let asked: Vec<RequestText> =
        run.edited().requests.iter().map(|request| request.word).collect();
    let forms = run.forms_by_node();
    let word = request_form::offer(forms.of(&run.cluster, node), &asked)?;
    Some(TimedRequest { at: run.playhead.time, node, word })
}
