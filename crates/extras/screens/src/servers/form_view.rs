//! The fields: servers before and after, the software or algorithm, and keys.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_draw::ring_labels;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings::sentences;
use splitbrain_servers::form::Reading;
use splitbrain_servers::method::Method;
use yew::prelude::*;

use crate::servers::state::{Field, Servers, ServersMsg};
use crate::servers::strings as words;

/// Of longer keys only the number is shown, because browsers lay out a long field slowly.
const KEYS_SHOWN_BYTES_MAX: usize = 32 << 10;

pub fn form(ui: &UiContext, servers: &Servers) -> Html {
    html! {
        <>
            { list(ui, servers, 0) }
            { list(ui, servers, 1) }
            { pool(ui, servers) }
            { method(ui, servers) }
            { keys(ui, servers) }
        </>
    }
}

pub fn on_input(ui: &UiContext, field: Field) -> Callback<InputEvent> {
    let on_text = ui.on_value(move |text| Some(ServersMsg::Edited { field, text }.into()));
    on_text.reform(InputEvent::into)
}

fn list(ui: &UiContext, servers: &Servers, at: usize) -> Html {
    let (id, label) = [("servers-before", words::BEFORE), ("servers-after", words::AFTER)][at];
    let error = servers.reading.errors.iter().find(|error| error.file == Some(at));
    let field = Field::Servers(at);
    let is_missing = servers.form.missing_text() == Some(at);
    let error = if is_missing { None } else { error };
    let copy = || ServersMsg::Edited { field, text: servers.form.texts[1 - at].clone() };
    html! {
        <div class="servers-field">
            <label for={id}>{ ui.t(label) }</label>
            if is_missing {
                { button(ui, words::COPY_OTHER, label, copy()) }
            } else if at == 1 {
                { button(ui, words::SWAP, label, ServersMsg::Swapped) }
            }
            { button(ui, words::OPEN, label, ServersMsg::FileAsked { field }) }
            <textarea
                {id} class="mono" rows="6" wrap="off" spellcheck="false" autocapitalize="off"
                aria-invalid={error.map(|_| "true")} aria-describedby={format!("{id}-notes")}
                placeholder="host:port weight" value={servers.form.texts[at].clone()}
                oninput={on_input(ui, field)}
            />
            { notes(ui, id, error.map(|error| &error.text), &servers.reading.notes[at]) }
        </div>
    }
}

/// Whether there is a pool to choose besides the one that is shown.
pub fn has_menu(reading: &Reading) -> bool {
    reading.pools.len() > usize::from(reading.pool.is_some())
}

fn pool(ui: &UiContext, servers: &Servers) -> Html {
    let (id, reading) = ("servers-pool", &servers.reading);
    let options =
        reading.pools.iter().map(|name| choice(name, name, reading.pool.as_ref() == Some(name)));
    html! {
        if has_menu(reading) {
            <div class="servers-field">
                <label for={id}>{ ui.t(words::POOL) }</label>
                <select {id} oninput={on_input(ui, Field::Pool)}>
                    if reading.pool.is_none() {
                        { choice("", "–", true) }
                    }
                    <>{ for options }</>
                </select>
            </div>
        }
    }
}

fn method(ui: &UiContext, servers: &Servers) -> Html {
    let (id, Servers { form, reading, .. }) = ("servers-method", servers);
    let implied = (form.method == Method::Automatic).then_some(reading.method);

    let option = |method: Method| {
        let automatic = ui.t(words::AUTOMATIC);
        let label = match (method, implied) {
            (Method::Automatic, _) if reading.is_method_open => ui.t(words::NOT_CHOSEN).to_string(),
            (Method::Automatic, None | Some(Method::Automatic)) => automatic.to_string(),
            (Method::Automatic, Some(used)) => sentences::act_on(automatic, used.name(), ui.lang),
            _ => method.name().to_string(),
        };
        choice(method.name(), &label, form.method == method)
    };

    let note =
        reading.warning.clone().or(reading.is_method_open.then(|| words::CHOOSE_SOFTWARE.into()));
    let error = reading.errors.iter().find(|error| error.file.is_none());

    html! {
        <div class="servers-field">
            <label for={id}>{ ui.t(words::METHOD) }</label>
            <select {id} oninput={on_input(ui, Field::Method)}>
                { option(Method::Automatic) }
                <optgroup label={ui.t(words::SOFTWARE)}>
                    { for Method::software().map(option) }
                </optgroup>
                <optgroup label={ui.t(words::ALGORITHMS)}>
                    { for Method::algorithms().map(option) }
                </optgroup>
            </select>
            { notes(ui, id, error.map(|error| &error.text), note.as_slice()) }
        </div>
    }
}

/// An option that the user has once picked ignores `selected`, so the key replaces it.
fn choice(value: &str, label: &str, selected: bool) -> Html {
    let key = format!("{value} {selected}");
    html! { <><option {key} value={value.to_string()} {selected}>{ label }</option></> }
}

fn keys(ui: &UiContext, servers: &Servers) -> Html {
    let (id, field, error) = ("servers-keys", Field::Keys, servers.keys_error.as_ref());
    let is_long = servers.keys_text.len() > KEYS_SHOWN_BYTES_MAX;
    let value = match (is_long, error) {
        (false, _) => servers.keys_text.clone(),
        (true, None) => ring_labels::keys(servers.keys.count() as u64, ui.lang),
        (true, Some(_)) => "…".to_string(),
    };
    let clear = ServersMsg::Edited { field, text: String::new() };
    html! {
        <div class="servers-field">
            <label for={id}>{ ui.t(words::KEYS) }</label>
            if !servers.keys_text.is_empty() {
                { button(ui, words::CLEAR, words::KEYS, clear) }
            }
            { button(ui, words::OPEN, words::KEYS, ServersMsg::FileAsked { field }) }
            <textarea
                {id} class="mono" rows="2" wrap="off" spellcheck="false" autocapitalize="off"
                aria-invalid={error.map(|_| "true")} aria-describedby={format!("{id}-notes")}
                placeholder={ui.t(words::KEYS_HINT)} readonly={is_long} {value}
                oninput={on_input(ui, field)} onpaste={on_long_paste(ui)}
            />
            { notes(ui, id, error, &[]) }
        </div>
    }
}

/// Takes pasted keys before the browser inserts them, which would take it many seconds.
fn on_long_paste(ui: &UiContext) -> Callback<Event> {
    let ui = ui.clone();
    Callback::from(move |event: Event| {
        let text = ui.platform.value(&event);
        if text.len() > KEYS_SHOWN_BYTES_MAX {
            event.prevent_default();
            ui.send.emit(ServersMsg::KeysPasted { text }.into());
        }
    })
}

fn button(ui: &UiContext, label: StaticText, field: StaticText, msg: ServersMsg) -> Html {
    let name = sentences::act_on(ui.t(label), ui.t(field), ui.lang);
    html! {
        <button type="button" class="small" aria-label={name} onclick={ui.on_click(msg)}>
            { ui.t(label) }
        </button>
    }
}

/// Draws a field's error, or else its notes.
fn notes(ui: &UiContext, id: &str, error: Option<&LocalizedText>, notes: &[LocalizedText]) -> Html {
    let notes: Vec<&str> = notes.iter().map(|note| ui.localized(note)).collect();
    let text = error.map_or_else(|| notes.join(" · "), |error| ui.localized(error).to_string());
    let class = classes!("hint", error.map(|_| "reason"));
    html! { <p id={format!("{id}-notes")} {class}>{ text }</p> }
}
