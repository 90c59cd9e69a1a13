//! Typing into the field of the editor as a person would, so that the browser can undo it.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlTextAreaElement};

use crate::editor::FIELD;
use crate::editor::typing::{Change, Typing, byte_at, change, units_until};
use crate::selection::Point;

/// Types as soon as the page has done with the message that asked for it: it hears of the change.
pub fn type_soon(document: &Document, typing: Typing) {
    let document = document.clone();
    let act = Closure::once(move |_: JsValue| type_now(&document, typing));
    let _ = Promise::resolve(&JsValue::UNDEFINED).then(&act);
    act.forget();
}

fn type_now(document: &Document, typing: Typing) {
    let field = document.get_element_by_id(FIELD);
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok()) else {
        return;
    };
    let script = field.value();
    let place = |units: Result<Option<u32>, JsValue>| {
        byte_at(&script, units.ok().flatten().unwrap_or_default() as usize)
    };
    let selected = place(field.selection_start())..place(field.selection_end());
    let Some(Change { range, text, selected }) = change(&script, selected, typing) else { return };
    // The focus scrolls to what is selected.
    select(&field, &script, range.start, range.end);
    let _ = field.focus();
    if !range.is_empty() || !text.is_empty() {
        insert(document, &text);
    }
    let script = field.value();
    select(&field, &script, selected.start, selected.end);
}

/// The line of the script at a point of the screen, or else that of the caret; the first is 0.
pub fn line(document: &Document, at: Option<Point>) -> Option<u32> {
    if let Some((_, y)) = at {
        let lines = document.query_selector_all(".code .line").ok()?;
        let is_at = |index: &u32| {
            let line = lines.get(*index).and_then(|line| line.dyn_into::<Element>().ok());
            let bounds = line.map(|line| line.get_bounding_client_rect());
            bounds.is_some_and(|bounds| (bounds.top()..bounds.bottom()).contains(&y))
        };
        return (0..lines.length()).find(is_at);
    }
    let field = document.get_element_by_id(FIELD)?.dyn_into::<HtmlTextAreaElement>().ok()?;
    let script = field.value();
    let caret = byte_at(&script, field.selection_start().ok()?? as usize);
    Some(script.get(..caret)?.matches('\n').count() as u32)
}

fn select(field: &HtmlTextAreaElement, script: &str, start: usize, end: usize) {
    let units = |byte| units_until(script, byte) as u32;
    let _ = field.set_selection_range(units(start), units(end));
}

/// Only this old command writes in a way that can be undone.
fn insert(document: &Document, text: &str) {
    let command = Reflect::get(document, &"execCommand".into());
    let Some(command) = command.ok().and_then(|found| found.dyn_into::<Function>().ok()) else {
        return;
    };
    let (name, text) = if text.is_empty() { ("delete", "") } else { ("insertText", text) };
    let _ = command.call3(document, &name.into(), &JsValue::FALSE, &text.into());
}
