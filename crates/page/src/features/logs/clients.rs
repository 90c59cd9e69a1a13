//! The table of clients: which server each one asked, the reply, and what really happened to the
//! request.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_layout::lane_bars::text_of;
use splitbrain_presentation::events::lanes::{OperationEnd, rounded};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::logs::attempts::{Attempt, Attempts, ClientMessages, Told};
use splitbrain_presentation::topics::logs::commit_word::commit_word;
use splitbrain_sim::protocol::NodeId;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::logs::strings as words;
use crate::state::model::SharedPlayer;
use crate::state::playback::PlaybackMsg;
use crate::ui::context::{RenderContext, UiContext};

struct AttemptsProps {
    ui: UiContext,
    player: SharedPlayer,
    generation: u32,
    at: Moment,
}

impl PartialEq for AttemptsProps {
    fn eq(&self, other: &AttemptsProps) -> bool {
        Rc::ptr_eq(&self.player, &other.player)
            && (self.generation, self.at.applied, &self.ui)
                == (other.generation, other.at.applied, &other.ui)
    }
}

pub fn attempts(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let (player, generation) = (run.player.clone(), model.generation);
    let props = AttemptsProps { ui: ui.clone(), player, generation, at: run.playhead };
    memo_with_hooks("attempts".into(), |props, ctx| use_attempts(props).run(ctx), props)
}

#[hook]
fn use_attempts(props: &AttemptsProps) -> Html {
    let run = (props.generation, Rc::as_ptr(&props.player));
    let messages = use_memo(run, |_| RefCell::new(ClientMessages::default()));
    let player = &**props.player.borrow();
    let attempts = messages.borrow_mut().attempts(player, props.at);
    html! {
        <section class="clients-saw">
            <h2>{ props.ui.t(words::CLIENTS) }</h2>
            { clients(&props.ui, player, &attempts, props.at.applied) }
        </section>
    }
}

/// Draws each operation's attempts, as of the first `applied` events.
fn clients(ui: &UiContext, player: &dyn Player, all: &[Attempts], applied: u32) -> Html {
    if all.is_empty() {
        return html! { <p class="attempts hint">{ ui.t(words::NOBODY_ASKED) }</p> };
    }
    let heads = [words::ASKED, words::WAS_TOLD, words::HAPPENED];
    html! {
        <table class="attempts" aria-label={ui.t(words::CLIENTS)}>
            <thead>
                <tr>{ for heads.map(|head| html! { <th scope="col">{ ui.t(head) }</th> }) }</tr>
            </thead>
            { for all.iter().map(|attempts| client(ui, player, attempts, applied)) }
        </table>
    }
}

fn client(ui: &UiContext, player: &dyn Player, attempts: &Attempts, applied: u32) -> Html {
    let Attempts { operation, shown, left_out } = attempts;
    let end = match operation.end {
        OperationEnd::Answered(at) | OperationEnd::Abandoned(at) if at.event < applied => {
            operation.end
        }
        _ => OperationEnd::Open,
    };
    let is_answered = matches!(end, OperationEnd::Answered(_));

    let rows = shown.iter().zip(1..).map(|(attempt, place)| {
        let waits = end == OperationEnd::Open && place == shown.len();
        html! {
            <>
                { row(ui, player, attempt, waits) }
                if place == 1 && *left_out > 0 {
                    <tr><td colspan="3" class="hint">{ words::more(*left_out, ui.lang) }</td></tr>
                }
            </>
        }
    });

    html! {
        <tbody>
            <tr>
                <th scope="rowgroup" colspan="3">
                    { name(player, operation.client) }{ " " }
                    { text_of(player.clients().lanes(), operation, is_answered).0 }{ " " }
                    <small class={is_answered.then_some("answered")}>
                        { words::end(operation.asked.time, end, ui.lang) }
                    </small>
                </th>
            </tr>
            { for rows }
        </tbody>
    }
}

fn row(ui: &UiContext, player: &dyn Player, attempt: &Attempt, waits: bool) -> Html {
    let server = name(player, attempt.server);
    let reply = match attempt.told {
        Told::Nothing if waits => ui.t(words::WAITS).to_string(),
        Told::Nothing => ui.t(words::NOTHING).to_string(),
        Told::Answer => ui.t(words::OK).to_string(),
        Told::NotLeader(None) => ui.t(words::NOT_LEADER).to_string(),
        Told::NotLeader(Some(leader)) => words::ask(name(player, leader), ui.lang),
    };
    let seek = ui.on_click(PlaybackMsg::SoughtToEvent { event: attempt.event });
    html! {
        <tr>
            <td>
                <button type="button" class="link" onclick={seek}>
                    { format!("{server} · {} ms", rounded(attempt.time)) }
                </button>
            </td>
            <td class={(attempt.told == Told::Answer).then_some("answered")}>{ reply }</td>
            <td>{ attempt.fate.text_with(server, commit_word(player), ui.lang) }</td>
        </tr>
    }
}

fn name(player: &dyn Player, node: NodeId) -> &str {
    &player.cluster().nodes[node.index()].name
}
