//! Copying to the clipboard.

use std::rc::Rc;

use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;

use crate::shell::store::Store;
use crate::state::msg::Msg;
use crate::state::sharing::Copied;

/// Copies the text and reports to the store whether that worked.
pub fn copy(store: &Rc<Store>, text: &str, what: Copied) {
    let Some(window) = web_sys::window() else { return };
    // There is no clipboard outside of secure contexts, whatever the type says.
    let navigator = window.navigator();
    let absent = js_sys::Reflect::get(&navigator, &JsValue::from_str("clipboard"))
        .is_ok_and(|found| found.is_undefined());
    if absent {
        return store.dispatch(Msg::TextCopied { what: Copied::Failed });
    }
    let report = |what: Copied| {
        let store = store.clone();
        Closure::once(move |_: JsValue| store.dispatch(Msg::TextCopied { what }))
    };
    let (done, failed) = (report(what), report(Copied::Failed));
    let _ = navigator.clipboard().write_text(text).then2(&done, &failed);
    done.forget();
    failed.forget();
}
