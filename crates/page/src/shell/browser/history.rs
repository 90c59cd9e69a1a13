//! Writes the address and the state of the browser's history. Browsers limit how often a page may
//! do so: Safari throws, and Chromium ignores the call. A refused update is repeated.

use std::cell::RefCell;

use wasm_bindgen::JsValue;
use web_sys::Url;

use crate::shell::browser::location::entry_state;
use crate::shell::browser::window::later;

/// The query keys that name the content and where it starts. They are removed when the address gets
/// a new payload.
const SPENT: [&str; 6] = ["s", "t", "upto", "step", "lookup", "autoplay"];
const RETRY_MS: i32 = 1_000;

#[derive(Clone, PartialEq)]
struct Entry {
    href: String,
    state: String,
}

struct Update {
    from: Entry,
    to: Entry,
    /// Whether `to` follows `from` in the history, instead of replacing it.
    push: bool,
}

thread_local! {
    /// The update that the browser has refused. Later ones are merged into it.
    static REFUSED: RefCell<Option<Update>> = const { RefCell::new(None) };
}

/// Shows the payload in the address bar, and returns the fragment as the browser spells it.
pub fn show_payload(payload: &str, push: bool) -> String {
    let mut fragment = String::new();
    update(|url, update| {
        let params = url.search_params();
        for key in SPENT {
            params.delete(key);
        }
        url.set_hash(payload);
        fragment = url.hash();
        if push {
            update.push = true;
            update.to.state.clear();
        }
    });
    fragment
}

pub fn set_entry_state(state: &str) {
    update(|_, update| update.to.state = state.to_string());
}

/// Sets or removes `ui=story` in the address.
pub fn show_pace(waits_at_notes: bool) {
    update(|url, _| {
        let params = url.search_params();
        let is_shown = params.get("ui").is_some_and(|ui| ui == "story");
        match (waits_at_notes, is_shown) {
            (true, false) => params.set("ui", "story"),
            (false, true) => params.delete("ui"),
            _ => {}
        }
    });
}

fn update(change: impl FnOnce(&Url, &mut Update)) {
    let refused = REFUSED.take();
    let is_retry_due = refused.is_some();
    let Some(from) = present() else { return };
    // Once the user has moved to another entry, what was meant for the last one is void.
    let refused = refused.filter(|refused| refused.from == from);
    let mut update = refused.unwrap_or(Update { to: from.clone(), from, push: false });

    let Ok(url) = Url::new(&update.to.href) else { return };
    change(&url, &mut update);
    update.to.href = url.href();

    if !write(&update) {
        REFUSED.set(Some(update));
        if !is_retry_due {
            later(RETRY_MS, retry);
        }
    }
}

fn retry() {
    let Some(update) = REFUSED.take() else { return };
    if present().as_ref() == Some(&update.from) && !write(&update) {
        REFUSED.set(Some(update));
        later(RETRY_MS, retry);
    }
}

/// Returns whether the browser has made the update.
fn write(Update { from, to, push }: &Update) -> bool {
    let Some(history) = web_sys::window().and_then(|it| it.history().ok()) else { return false };
    let state = JsValue::from_str(&to.state);
    let result = match push {
        true => history.push_state_with_url(&state, "", Some(&to.href)),
        false if from == to => return true,
        false => history.replace_state_with_url(&state, "", Some(&to.href)),
    };
    result.is_ok() && present().as_ref() == Some(to)
}

fn present() -> Option<Entry> {
    Some(Entry { href: web_sys::window()?.location().href().ok()?, state: entry_state() })
}
