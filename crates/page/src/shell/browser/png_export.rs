//! Saves an SVG picture as a PNG file, which the browser paints.

use std::rc::Rc;

use splitbrain_scenario::image_metadata;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, CanvasRenderingContext2d, Document, HtmlCanvasElement, HtmlImageElement};

use crate::shell::browser::files;

/// The scale of the file, for sharp print.
const SCALE: u32 = 2;
/// The longest side of a canvas that all browsers can paint.
const SIDE_MAX: u32 = 8_192;

/// A PNG file to be saved.
struct PngFile {
    document: Document,
    name: String,
    payload: String,
}

pub fn save(document: &Document, name: String, svg: &str, payload: String) -> Option<()> {
    let file = Rc::new(PngFile { document: document.clone(), name, payload });
    let image = HtmlImageElement::new().ok()?;
    let loaded = image.clone();
    let on_load = Closure::once_into_js(move || {
        paint(&loaded, file);
    });
    image.set_onload(Some(on_load.unchecked_ref()));
    let escaped: String = js_sys::encode_uri_component(svg).into();
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{escaped}"));
    Some(())
}

fn paint(image: &HtmlImageElement, file: Rc<PngFile>) -> Option<()> {
    let canvas = file.document.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
    let (width, height) = (image.natural_width(), image.natural_height());
    let scale = if width.max(height) * SCALE > SIDE_MAX { 1 } else { SCALE };
    canvas.set_width((width * scale).min(SIDE_MAX));
    canvas.set_height((height * scale).min(SIDE_MAX));
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context.scale(f64::from(scale), f64::from(scale)).ok()?;
    context.draw_image_with_html_image_element(image, 0.0, 0.0).ok()?;
    let on_blob = Closure::once_into_js(move |blob: JsValue| {
        if let Ok(blob) = blob.dyn_into::<Blob>() {
            save_with_payload(&blob, file);
        }
    });
    canvas.to_blob(on_blob.unchecked_ref()).ok()
}

fn save_with_payload(blob: &Blob, file: Rc<PngFile>) {
    let done = Closure::once(move |bytes: JsValue| {
        let bytes = js_sys::Uint8Array::new(&bytes).to_vec();
        let whole = image_metadata::png_with(&bytes, &file.payload).unwrap_or(bytes);
        files::save_bytes(&file.document, &file.name, &whole);
    });
    let _ = blob.array_buffer().then(&done);
    done.forget();
}
