//! Calls of the Fetch and Cache APIs. They are made by name, because every typed binding adds to
//! the JavaScript of the first download.

use std::rc::Rc;

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlLinkElement;

/// The property, or `undefined` if reading it throws.
pub fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

pub fn global(name: &str) -> JsValue {
    property(&js_sys::global(), name)
}

/// Calls a method that returns a promise, and waits for it. `None` if anything fails.
pub async fn call(object: &JsValue, method: &str, arguments: &[&JsValue]) -> Option<JsValue> {
    let method: Function = property(object, method).dyn_into().ok()?;
    let promise = method.apply(object, &arguments.iter().collect::<Array>()).ok()?;
    promise.unchecked_into::<Promise>().await.ok()
}

/// The body of a successful `Response`.
pub async fn body(response: &JsValue) -> Option<Rc<[u8]>> {
    property(response, "ok").as_bool().filter(|is_ok| *is_ok)?;
    Some(Uint8Array::new(&call(response, "arrayBuffer", &[]).await?).to_vec().into())
}

/// A `Response` with this body.
pub fn response(bytes: &[u8]) -> Option<JsValue> {
    let class: Function = global("Response").dyn_into().ok()?;
    Reflect::construct(&class, &Array::of1(&Uint8Array::from(bytes))).ok()
}

/// The address of the page's `<link>` that a selector names.
pub fn href(selector: &str) -> Option<String> {
    let link = web_sys::window()?.document()?.query_selector(selector).ok()??;
    Some(link.dyn_into::<HtmlLinkElement>().ok()?.href())
}

/// Downloads the file of the page's `<link>` that a selector names.
pub async fn download(selector: &str) -> Option<Rc<[u8]>> {
    body(&call(&js_sys::global(), "fetch", &[&href(selector)?.into()]).await?).await
}
