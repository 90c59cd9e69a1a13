//! The panel beside an imported trace: a summary, the search, and what is shown.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_draw::memo::memo;
use splitbrain_import::interface::Interface;
use splitbrain_import::trace::read::search::{QUERY_CHARS_MAX, fields};
use splitbrain_import::trace::read::{EACH, FROM_TEXT, Setting, Trace};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::settings::Layout;
use splitbrain_page::ui::context::{RenderContext, UiContext};
use yew::prelude::*;

use crate::imported_trace::assumptions::{assumptions, lanes};
use crate::imported_trace::controls::{beside, hosts, rule, time, window};
use crate::imported_trace::state::{ImportedTrace, ImportedTraceMsg};
use crate::imported_trace::strings as words;

struct PanelProps {
    ui: UiContext,
    opened: ImportedTrace,
    /// Whether the panel's title is the page's `h1`.
    first: bool,
}

impl PartialEq for PanelProps {
    fn eq(&self, other: &PanelProps) -> bool {
        let mine = &self.opened;
        let theirs = &other.opened;
        (&self.ui, self.first) == (&other.ui, other.first)
            && std::rc::Rc::ptr_eq(&mine.whole, &theirs.whole)
            && std::rc::Rc::ptr_eq(&mine.shown, &theirs.shown)
            && std::rc::Rc::ptr_eq(&mine.source, &theirs.source)
            && std::rc::Rc::ptr_eq(&mine.search.found, &theirs.search.found)
            && (&mine.search.query, mine.search.only) == (&theirs.search.query, theirs.search.only)
            && mine.search.problem == theirs.search.problem
            && (&mine.problem, mine.is_beginning) == (&theirs.problem, theirs.is_beginning)
    }
}

pub fn panel(context: &RenderContext) -> Html {
    let Some(opened) = ImportedTrace::of(context.model).cloned() else { return Html::default() };
    let first = context.model.settings.layout != Layout::Narrow;
    memo(draw, PanelProps { ui: context.ui.clone(), opened, first })
}

fn draw(props: &PanelProps) -> Html {
    let ui = &props.ui;
    let opened = &props.opened;
    let trace = &*opened.whole;

    let name = match opened.source.name.as_str() {
        "" => ui.t(words::untitled(trace.origin)),
        name => name,
    };
    let mut notes = opened.report.warnings(trace);
    // The button says it.
    notes.retain(|note| note.kind != "peers_in_text");

    html! {
        <section class="foreign" aria-labelledby="foreign-title">
            <p class="kind">{ ui.t(words::TRACE) }</p>
            <@{if props.first { "h1" } else { "h2" }} id="foreign-title">{ name.to_string() }</@>
            if !trace.verdict.is_empty() {
                <p class="verdict">{ format!("✗ {}", trace.verdict) }</p>
            }
            if let Some(lasso) = trace.ending().and_then(|ending| ending.lasso) {
                <p class="lasso">{ ui.localized(&lasso.text) }</p>
            }
            <p>{ words::summary(trace, ui.lang) }</p>
            for note in notes {
                <p class="hint">{ ui.localized(note.text_for(Interface::Page)) }</p>
            }
            { guess(ui, opened) }
            { constants(ui, opened) }
            { assumptions(ui, opened) }
            { window(ui, opened) }
            { parts(ui, trace) }
            { lanes(ui, opened) }
            { beside(ui, opened) }
            { search(ui, opened) }
            { time(ui, opened) }
            { hosts(ui, opened) }
            { rule(ui, opened) }
            { how(ui, trace) }
        </section>
    }
}

/// For a log without arrows, the button that guesses them, or else that it has found none.
fn guess(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let (setting, value) = (Setting::Sender, FROM_TEXT.to_string());
    let mut assumed = opened.report.assumptions.iter();
    let can_guess = assumed.any(|it| it.setting == setting && it.choices.contains(&value));
    if !can_guess || !opened.whole.messages.is_empty() || opened.whole.hosts.len() < 2 {
        return Html::default();
    }
    if opened.report.value(setting) == Some(FROM_TEXT) {
        return html! { <p class="hint" role="status">{ ui.t(words::NOTHING_GUESSED) }</p> };
    }
    let onclick = ui.on_click(ImportedTraceMsg::SettingPicked { setting, value });
    html! { <p><button type="button" class="small" {onclick}>{ ui.t(words::GUESS) }</button></p> }
}

/// Says that variables are hidden because they never change.
fn constants(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let are_hidden = opened.shown_hosts().len() < opened.whole.hosts.len();
    html! {
        if opened.lanes.is_empty() && are_hidden {
            <p class="hint">{ ui.t(words::CONSTANTS) }</p>
        }
    }
}

/// A choice among the executions of a log or the traces of spans, if there are several.
fn parts(ui: &UiContext, trace: &Trace) -> Html {
    // These parts are the variables that can make lanes, which are chosen as the host.
    let are_lanes = trace.origin.has_states() && trace.parts.last().is_some_and(|it| it == EACH);
    if trace.parts.len() < 2 || are_lanes {
        return Html::default();
    }
    let label = if trace.origin.has_spans() { words::SPANS_OF } else { words::EXECUTION };
    let pick = ui.on_value(|part| Some(Msg::from(ImportedTraceMsg::PartPicked { part })));
    let options = trace.parts.iter().enumerate().map(|(index, part)| {
        let description = if part == EACH { ui.t(words::ALL).to_string() } else { part.clone() };
        html! {
            <option value={part.clone()} selected={index == trace.part}>{ description }</option>
        }
    });
    html! {
        <label class="field">
            <span>{ ui.t(label) }</span>
            <select name="part" onchange={pick}>{ for options }</select>
        </label>
    }
}

fn search(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let search = &opened.search;
    let typed = {
        let send = ui.send.clone();
        let platform = ui.platform.clone();
        Callback::from(move |event: InputEvent| {
            let query = platform.value(&event);
            send.emit(Msg::from(ImportedTraceMsg::Searched { query }));
        })
    };
    let entered = {
        let send = ui.send.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            send.emit(Msg::from(ImportedTraceMsg::Stepped { forward: true }));
        })
    };

    let looks = !search.query.trim().is_empty();
    let step = |label: StaticText, sign: &'static str, forward: bool| {
        html! {
            <button
                type="button" aria-label={ui.t(label)} title={ui.t(label)}
                disabled={search.all.is_empty()}
                onclick={ui.on_click(ImportedTraceMsg::Stepped { forward })}
            >
                { sign }
            </button>
        }
    };
    let switch = ui.on_value(|_| Some(Msg::from(ImportedTraceMsg::OnlySwitched)));

    html! {
        <form class="search" role="search" onsubmit={entered}>
            <label class="field">
                <span>{ ui.t(words::SEARCH_FOR) }</span>
                <input
                    type="search" name="query" autocomplete="off" spellcheck="false"
                    maxlength={QUERY_CHARS_MAX.to_string()} value={search.query.clone()}
                    aria-invalid={search.problem.is_some().to_string()} oninput={typed}
                />
            </label>
            <div class="hits">
                <span class="count" role="status">
                    if looks && search.problem.is_none() {
                        { words::found(search.all.len(), opened.whole.events.len(), ui.lang) }
                    }
                </span>
                { step(words::PREVIOUS, "↑", false) }
                { step(words::NEXT, "↓", true) }
            </div>
            if let Some(why) = &search.problem {
                <p class="reason" role="alert">{ ui.localized(why) }</p>
            }
            <label class="check">
                <input type="checkbox" checked={search.only} onchange={switch} />
                { ui.t(words::ONLY) }
            </label>
        </form>
    }
}

fn how(ui: &UiContext, trace: &Trace) -> Html {
    let named = fields(trace);
    let example = trace.hosts.first().map_or("a", String::as_str);
    let example = example.split_whitespace().next().unwrap_or("a");
    let rows = [
        ("commit ack".to_string(), words::HOW_WORDS),
        ("\"commit ack\"".to_string(), words::HOW_QUOTES),
        (format!("host:{example}"), words::HOW_FIELD),
        ("-timeout".to_string(), words::HOW_NOT),
        ("/term \\d+/".to_string(), words::HOW_PATTERN),
    ];
    let rows = rows.into_iter().map(|(example, description)| {
        html! {
            <tr>
                <th scope="row"><code>{ example }</code></th>
                <td>{ ui.t(description) }</td>
            </tr>
        }
    });
    let stop = if ui.lang == Lang::En { ": " } else { "：" };
    html! {
        <details>
            <summary>{ ui.t(words::HOW) }</summary>
            <table class="how"><tbody>{ for rows }</tbody></table>
            <p class="hint">{ ui.t(words::FIELDS) }{ stop }{ named.join(", ") }</p>
        </details>
    }
}
