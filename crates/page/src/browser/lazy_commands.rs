//! Browser commands that follow a user's action (copy, save, open, full screen). Part of the chunk
//! `acts`.

use std::rc::Rc;

use splitbrain_base::chunk;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, HtmlLinkElement, SvgElement, Url};
use yew::NodeRef;

use crate::browser::clipboard;
use crate::browser::explorer::Explorer;
use crate::browser::files;
use crate::browser::history_judge;
use crate::browser::png_export;
use crate::browser::text_field;
use crate::browser::{document, later};
use crate::editor::EditorMsg;
use crate::lazy::EDITING_FILE;
use crate::msg::{Cmd, Msg, Point};
use crate::page_cmd::PageCmd;
use crate::paper::paper;
use crate::platform::ReturnFocus;
use crate::store::Store;

/// The distance in pixels between a floating element and the edge of the window.
const MARGIN_PX: f64 = 8.0;

/// The id of the element with what is printed.
const PAPER: &str = "paper";

chunk! {
    pub static LAZY_COMMANDS: LazyCommands =
        "acts" beside(EDITING_FILE, "1") of LazyCommands { run, later, float, docs, print };
}

pub struct LazyCommands {
    pub run: fn(&Rc<Store>, &Rc<Explorer>, Cmd),
    /// As [`crate::platform::Platform::later`].
    pub later: fn(i32, Box<dyn FnOnce()>),
    /// As [`crate::platform::Platform::float`].
    pub float: fn(&NodeRef, Option<Point>) -> ReturnFocus,
    /// As [`crate::platform::Platform::docs`].
    pub docs: fn() -> Option<String>,
    /// Puts what is to be printed beside the page.
    pub print: fn(&Store),
}

fn run(store: &Rc<Store>, explorer: &Rc<Explorer>, cmd: Cmd) {
    let Some(document) = document() else { return };
    match cmd {
        Cmd::Copy { text, what } => clipboard::copy(store, &text, what),
        Cmd::PickFile => {
            files::pick(&document, store);
        }
        Cmd::Download { name, text } => {
            files::save(&document, &name, &text);
        }
        Cmd::DownloadPixels { name, svg, payload } => {
            png_export::save(&document, name, &svg, payload);
        }
        Cmd::ToggleFullscreen => toggle_fullscreen(),
        Cmd::ScrollToTop => {
            if let Some(window) = web_sys::window() {
                window.scroll_to_with_x_and_y(0.0, 0.0);
            }
        }
        Cmd::Type(typing) => text_field::type_soon(&document, typing),
        Cmd::Page(PageCmd::FindLine(at)) => {
            let line = text_field::line(&document, at);
            // The message that asked for it is still being handled.
            wait(store, 0, Msg::Editor(EditorMsg::LinePointed { line }));
        }
        // Nodes tell the page that they lose the focus.
        Cmd::Page(PageCmd::LeaveDrawing) => later(0, move || leave_drawing(&document)),
        Cmd::Page(PageCmd::ShowMode { is_story }) => show_mode(is_story),
        Cmd::Wait(ms, then) => wait(store, ms, *then),
        Cmd::Explore { request, next } => explorer.start(request, next),
        Cmd::JudgeLevels { request } => history_judge::judge(store, request),
        Cmd::ExplorerPause(paused) => explorer.set_paused(paused),
        Cmd::ExplorerStop => explorer.stop(),
        Cmd::ShowPayload { .. }
        | Cmd::ShowLink
        | Cmd::ApplyTheme
        | Cmd::Remember { .. }
        | Cmd::Simulate
        | Cmd::DrawSeed
        | Cmd::Fetch { .. } => {}
    }
}

/// The styles show either this or the page.
fn print(store: &Store) {
    let Some(document) = document() else { return };
    let old = document.get_element_by_id(PAPER);
    let content = paper(&store.model());
    let made = || {
        let made = document.create_element("div").ok()?;
        made.set_id(PAPER);
        document.body()?.append_child(&made).ok()?;
        Some(made)
    };
    match (old, content) {
        (Some(old), None) => old.remove(),
        (old, Some(content)) => {
            if let Some(paper) = old.or_else(made) {
                paper.set_inner_html(&content);
            }
        }
        (None, None) => {}
    }
}

fn wait(store: &Rc<Store>, ms: i32, then: Msg) {
    let store = store.clone();
    later(ms, move || store.dispatch(then));
}

/// Who has reached the drawing by keyboard stays there.
fn leave_drawing(document: &Document) {
    let active = document.active_element().and_then(|active| active.dyn_into::<SvgElement>().ok());
    if let Some(active) = active.filter(|active| active.matches(":focus-visible") == Ok(false)) {
        let _ = active.blur();
    }
}

/// The workbench is what an address opens that says nothing.
fn show_mode(is_story: bool) {
    let Some(window) = web_sys::window() else { return };
    let Some(url) = window.location().href().ok().and_then(|href| Url::new(&href).ok()) else {
        return;
    };
    let params = url.search_params();
    let is_shown = params.get("ui").is_some_and(|ui| ui == "story");
    match (is_story, is_shown) {
        (true, false) => params.set("ui", "story"),
        (false, true) => params.delete("ui"),
        _ => return,
    }
    if let Ok(history) = window.history() {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&url.href()));
    }
}

fn toggle_fullscreen() {
    let Some(document) = document() else { return };
    if document.fullscreen_element().is_some() {
        document.exit_fullscreen();
    } else if let Some(root) = document.document_element() {
        // Refused where the host page forbids it.
        let _ = root.request_fullscreen();
    }
}

/// The address of the documentation, which is built along with the page.
fn docs() -> Option<String> {
    let link = document()?.query_selector("link[rel=help]").ok().flatten()?;
    Some(link.dyn_into::<HtmlLinkElement>().ok()?.href())
}

fn float(element: &NodeRef, at: Option<Point>) -> ReturnFocus {
    let had_focus = document().and_then(|document| document.active_element());
    let element = element.cast::<HtmlElement>();
    if let Some(element) = &element {
        place(element, at.or_else(|| Some(middle(had_focus.as_ref()?))));
        let _ = element.focus();
    }
    // Who has clicked goes on with Space, which would press what was clicked.
    let back = had_focus.filter(|_| at.is_none());
    Box::new(move || give_focus(element, back))
}

fn middle(element: &Element) -> Point {
    let bounds = element.get_bounding_client_rect();
    (bounds.left() + bounds.width() / 2.0, bounds.top() + bounds.height() / 2.0)
}

/// Moves a floating element beside the position, within the window.
fn place(element: &HtmlElement, at: Option<Point>) {
    let (Some(window), Some((x, y))) = (web_sys::window(), at) else { return };
    let size = |value: Result<JsValue, JsValue>| {
        value.ok().and_then(|value| value.as_f64()).unwrap_or_default()
    };
    let (width, height) = (size(window.inner_width()), size(window.inner_height()));
    let bounds = element.get_bounding_client_rect();
    // The element should not cover what was clicked.
    let (x, y) = (x + 2.0 * MARGIN_PX, y - MARGIN_PX);
    let left = x.min(width - bounds.width() - MARGIN_PX).max(MARGIN_PX);
    let top = y.min(height - bounds.height() - MARGIN_PX).max(MARGIN_PX);
    let style = element.style();
    let _ = style.set_property("left", &format!("{}px", left as i32));
    let _ = style.set_property("top", &format!("{}px", top as i32));
}

/// Returns the focus, unless something else has taken it meanwhile.
fn give_focus(from: Option<HtmlElement>, to: Option<Element>) {
    let Some(document) = document() else { return };
    let lost = document.active_element().is_none_or(|now| {
        now.tag_name() == "BODY" || from.is_some_and(|from| from.contains(Some(&now)))
    });
    let Some(to) = to.filter(|to| lost && to.is_connected()) else { return };
    if let Some(to) = to.dyn_ref::<HtmlElement>() {
        let _ = to.focus();
    } else if let Some(to) = to.dyn_ref::<SvgElement>() {
        let _ = to.focus();
    }
}
