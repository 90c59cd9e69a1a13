//! Copying to the clipboard. Browsers have no Clipboard API on plain HTTP, and deny it to most
//! frames, but there they still copy a selection.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, HtmlDialogElement, HtmlElement, HtmlTextAreaElement};

use crate::features::sharing::strings as words;
use crate::shell::browser::window::document;
use crate::shell::store::Store;
use crate::state::msg::Msg;
use crate::state::sharing::Copied;
use crate::ui::strings;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = document, js_name = execCommand)]
    fn exec_command(name: &str) -> bool;
}

/// Copies the text and tells the store. If the browser refuses, shows the text selected.
pub fn copy(store: &Rc<Store>, text: &str, what: Copied) {
    let Some(window) = web_sys::window() else { return };
    let by_selection = {
        let (store, text) = (store.clone(), text.to_string());
        move || {
            let lang = store.model().settings.lang;
            if copy_selected(&text, lang) == Some(true) {
                store.dispatch(Msg::TextCopied { what });
            }
        }
    };
    let clipboard = window.navigator().clipboard();
    if clipboard.is_undefined() {
        return by_selection();
    }

    let store = store.clone();
    let done = Closure::once(move |_: JsValue| store.dispatch(Msg::TextCopied { what }));
    let denied = Closure::once(move |_: JsValue| by_selection());
    let _ = clipboard.write_text(text).then2(&done, &denied);
    done.forget();
    denied.forget();
}

/// Selects the text in a dialog, and returns whether the browser has copied it. If so, the dialog
/// closes before it is painted. It is modal because an open dialog makes all else unselectable.
fn copy_selected(text: &str, lang: Lang) -> Option<bool> {
    let dialog = open_dialog(lang)?;
    let field: HtmlTextAreaElement = dialog.query_selector("textarea").ok()??.unchecked_into();
    field.set_value(text);
    field.select();

    let is_copied = exec_command("copy");
    if is_copied {
        dialog.close();
        dialog.remove();
    }
    Some(is_copied)
}

fn open_dialog(lang: Lang) -> Option<HtmlDialogElement> {
    let document = document()?;
    let dialog: HtmlDialogElement = document.create_element("dialog").ok()?.unchecked_into();
    let (advice, close) = (words::COPY_FAILED.get(lang), strings::CLOSE.get(lang));
    dialog.set_class_name("dialog");
    dialog.set_attribute("aria-label", words::COPY.get(lang)).ok()?;
    dialog.set_inner_html(&format!(
        "<div class=\"body copyable\"><label><p>{advice}</p>\
         <textarea class=\"mono\" rows=\"7\" readonly></textarea></label>\
         <button type=\"button\">{close}</button></div>"
    ));

    let button: HtmlElement = dialog.query_selector("button").ok()??.unchecked_into();
    let (closed, removed) = (dialog.clone(), dialog.clone());
    button.set_onclick(Some(Closure::once_into_js(move || closed.close()).unchecked_ref()));
    dialog.set_onclose(Some(Closure::once_into_js(move || removed.remove()).unchecked_ref()));
    // Escape is to close this dialog, and not the one below it.
    let keep = Closure::<dyn Fn(Event)>::new(|event: Event| event.stop_propagation());
    dialog.set_onkeydown(Some(keep.into_js_value().unchecked_ref()));

    document.body()?.append_child(&dialog).ok()?;
    dialog.show_modal().ok()?;
    Some(dialog)
}
