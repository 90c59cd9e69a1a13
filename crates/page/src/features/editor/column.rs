//! The editor's column: its title bar, the script, and the model checker's controls.

use splitbrain_base::lang::Lang;
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_presentation::player::ViolationView;
use yew::prelude::*;

use crate::features::editor::code::{CodeProps, MarkedEvent, code};
use crate::features::editor::constants::{ConstantsProps, constants};
use crate::features::editor::exercise::exercise;
use crate::features::editor::field::Session;
use crate::features::editor::lesson;
use crate::features::editor::lines::Violation;
use crate::features::editor::search::search;
use crate::features::editor::strings as words;
use crate::features::editor::width::{self, Width};
use crate::state::editor::{Draft, EditorMsg};
use crate::state::model::{Model, Run};
use crate::state::msg::Msg;
use crate::state::panels::Dropdown;
use crate::state::selection::Selection;
use crate::state::text_scenario::TextMsg;
use crate::tool::toolbox;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::dropdown::dropdown;
use crate::ui::strings::sentences;

/// The page of the documentation about the language.
const CHAPTER: &str = "own-protocols";

/// In a run with more events, executed lines are not marked during playback.
const PLAYED_EVENTS_MAX: u32 = 10_000;

/// Returns the text of the script that `run` executes.
pub(super) fn running(run: &Run) -> &str {
    SCRIPTS.get().map_or("", |scripts| (scripts.text)(&run.scenario))
}

/// Returns the editor's draft, if it is based on the script of `run`.
pub(super) fn draft<'a>(model: &'a Model, run: &Run) -> Option<&'a Draft> {
    model.editor.draft.as_deref().filter(|draft| draft.running == running(run))
}

pub fn column(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let has_error = draft(model, run).is_some_and(Draft::has_error);
    let width = Width::of(model);
    let style = format!("--width:{}px", width.now);

    html! {
        <div class="editor" {style} onkeydown={on_column_key(ui)}>
            <div class="file">
                { tabs(ui, model) }
                <span class="hint">
                    { has_error.then(|| ui.t(words::MISTAKE)) }
                </span>
                if ui.editable {
                    <button
                        type="button" class="quiet small"
                        aria-pressed={(!model.editor.is_unwrapped).to_string()}
                        onclick={ui.on_click(EditorMsg::WrapToggled)}
                    >
                        { ui.t(words::WRAP) }
                    </button>
                }
                { examples(context) }
                { reference(ui, CHAPTER) }
                { lesson::toggle(context) }
            </div>
            { field_and_search(context, !model.editor.is_unwrapped) }
            if ui.editable {
                { width::handle(ui, width) }
            }
        </div>
    }
}

/// The menu of examples. Its links need the index of all stories, which is in another chunk.
fn examples(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_open = model.panels.dropdown == Some(Dropdown::Examples);
    let links = is_open.then(|| context.editing(|views| views.script_examples));
    let label = html! { { ui.t(words::EXAMPLES) } };
    dropdown(ui, Dropdown::Examples, classes!("quiet", "small"), label, links)
}

/// The tabs Scenario and Protocol.
pub fn tabs(ui: &UiContext, model: &Model) -> Html {
    let tab = |label, is_shown: bool, msg: Msg| {
        html! {
            <button
                type="button" role="tab" aria-selected={is_shown.to_string()}
                onclick={ui.on_click(msg)}
            >
                { ui.t(label) }
            </button>
        }
    };
    html! {
        <div class="tabs" role="tablist">
            { tab(words::SCENARIO, model.shows_text(), TextMsg::Shown.into()) }
            { tab(words::PROTOCOL, !model.shows_text(), EditorMsg::ProtocolShown.into()) }
        </div>
    }
}

/// The column's key handler, in which Control + Enter starts the model checker.
fn on_column_key(ui: &UiContext) -> Callback<KeyboardEvent> {
    let send = ui.send.clone();
    Callback::from(move |event: KeyboardEvent| {
        if (event.ctrl_key() || event.meta_key()) && event.key() == "Enter" {
            event.prevent_default();
            send.emit(EditorMsg::SearchAsked.into());
        }
    })
}

/// Draws the link to a language's documentation, if this site has docs.
pub fn reference(ui: &UiContext, chapter: &str) -> Html {
    let Some(docs) = ui.platform.docs() else { return Html::default() };
    let address = sentences::chapter(&docs, chapter, ui.lang);
    html! { <a href={address} target="_blank" rel="noopener">{ ui.t(words::LANGUAGE) }</a> }
}

/// The script without its title bar.
pub fn script(context: &RenderContext) -> Html {
    html! {
        <div class="editor" onkeydown={on_column_key(context.ui)}>
            { field_and_search(context, true) }
        </div>
    }
}

fn field_and_search(context: &RenderContext, wraps: bool) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let draft = draft(model, run);
    let whole = running(run);
    let shown = || SCRIPTS.get().map_or(whole, |scripts| (scripts.shown)(whole));
    let text = draft.map_or_else(shown, Draft::shown);

    // An exercise is in the reader's language until they edit it.
    let is_translated = draft.is_none() && ui.lang == Lang::Zh && text.len() < whole.len();
    let translated = match SCRIPTS.get() {
        Some(scripts) if is_translated => Some((scripts.shown_in_chinese)(whole).into()),
        _ => None,
    };

    let errors = draft.map(|draft| draft.errors.clone()).unwrap_or_default();
    let is_running = draft.is_none_or(|draft| draft.text == whole);
    let wrong_line = errors.first().map(|error| error.line(text));
    // The model checker's verdict disappears as soon as the text differs from the checked script.
    let searched = if is_running { toolbox::search(model) } else { None };

    let constants = constants(ConstantsProps {
        ui: ui.clone(),
        script: whole.to_string().into(),
        disabled: wrong_line.is_some(),
        refusals: model.editor.refusals,
    });

    html! {
        <>
            { exercise(context, whole) }
            { if ui.editable { constants } else { Html::default() } }
            {
                code(CodeProps {
                    ui: ui.clone(),
                    script: text.to_string().into(),
                    translated,
                    session: Session::of(model, wraps),
                    errors,
                    marked_event: if is_running { marked_event(model, run) } else { None },
                    violations: if is_running { violations(context) } else { Vec::new() },
                    never_ran: searched.as_ref().map_or_default(|it| it.never_ran.clone()),
                })
            }
            if ui.editable {
                { search(context, searched.as_ref(), wrong_line) }
            }
        </>
    }
}

/// Returns the event whose lines are marked: the selected one, or else the last before the
/// playhead. Returns `None` while a long run plays, because finding its executed lines is slow.
fn marked_event(model: &Model, run: &Run) -> Option<MarkedEvent> {
    if model.playback.is_playing() && run.events > PLAYED_EVENTS_MAX {
        return None;
    }
    let event = match model.selection.current {
        Selection::Event(event) => Some(event),
        _ => run.playhead.applied.checked_sub(1),
    };
    Some(MarkedEvent { player: run.player.clone(), event: event? })
}

/// Returns the violations that occurred before the playhead.
fn violations(context: &RenderContext) -> Vec<Violation> {
    let RenderContext { run, derived, .. } = *context;
    let violation = |found: &ViolationView| Violation {
        property: run.cluster.properties[found.property].text.en,
        text: found.text.clone(),
    };
    let found = derived.violations.iter();
    found.filter(|found| found.event < run.playhead.applied).map(violation).collect()
}

pub fn stale(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let has_error = draft(model, run).is_some_and(Draft::has_error);
    if !has_error {
        return Html::default();
    }
    html! { <p class="stage-stale">{ ui.t(words::LAST_THAT_RAN) }</p> }
}
