//! Browser commands that follow a user's action (copy, save, open, print, full screen). Part of
//! the chunk `editing`.

use std::rc::Rc;

use splitbrain_layout::Rect;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, SvgElement};
use yew::NodeRef;

use crate::features::sharing::paper::paper;
use crate::shell::browser::window::{document, later};
use crate::shell::browser::{boot, clipboard, files, raster};
use crate::shell::chunks::loaded_drawings;
use crate::shell::store::Store;
use crate::state::msg::{Cmd, Msg, PageCmd};
use crate::state::selection::Point;
use crate::ui::platform::ReturnFocus;

/// The distance in pixels between a floating element and the edge of the window.
const MARGIN_PX: f64 = 8.0;
/// The id of the element with what is printed.
const PAPER: &str = "paper";

pub const ALL: LazyCommands = LazyCommands { run, float, print };

pub struct LazyCommands {
    pub run: fn(&Rc<Store>, Cmd),
    /// As [`crate::ui::platform::Platform::float`].
    pub float: fn(&NodeRef, Option<Point>) -> ReturnFocus,
    /// Prepares the printable version of the page.
    pub print: fn(&Store),
}

fn run(store: &Rc<Store>, cmd: Cmd) {
    let Some(document) = document() else { return };
    match cmd {
        Cmd::Copy { text, what } => clipboard::copy(store, &text, what),
        Cmd::PickFile => {
            files::pick(&document, store);
        }
        Cmd::Download { name, text } => {
            files::save(&document, &name, text.as_bytes());
        }
        Cmd::DownloadPixels { name, svg, payload } => {
            raster::save_png(document, name, &svg, payload);
        }
        Cmd::DownloadBytes { name, bytes } => {
            files::save(&document, &name, &bytes);
        }
        Cmd::PaintFrame { frame, svg } => raster::paint_frame(store.clone(), frame, &svg),
        Cmd::ToggleFullscreen => toggle_fullscreen(),
        Cmd::Page(PageCmd::GoToLine(line)) => boot::go_to_line(line),
        // Nodes tell the page that they lose the focus.
        Cmd::Page(PageCmd::LeaveDrawing) => later(0, move || leave_drawing(&document)),
        Cmd::Page(PageCmd::KeepFocus) => keep_focus(document),
        Cmd::Page(PageCmd::FocusPicture) => later(0, move || focus_picture(&document)),
        Cmd::Wait(ms, then) => wait(store, ms, *then),
        Cmd::ShowPayload { .. }
        | Cmd::ScrollToTop
        | Cmd::Page(PageCmd::ShowPace { .. })
        | Cmd::AddEntry
        | Cmd::Append { .. }
        | Cmd::ShowLink
        | Cmd::FollowEdit
        | Cmd::ApplyTheme
        | Cmd::Remember { .. }
        | Cmd::Simulate
        | Cmd::Tool(_)
        | Cmd::DrawSeed
        | Cmd::Fetch { .. } => {}
    }
}

fn wait(store: &Rc<Store>, ms: i32, then: Msg) {
    let store = store.clone();
    later(ms, move || store.dispatch(then));
}

/// Removes the focus from an element of a drawing, unless it was reached by keyboard.
fn leave_drawing(document: &Document) {
    let active = document.active_element().and_then(|active| active.dyn_into::<SvgElement>().ok());
    if let Some(active) = active.filter(|active| active.matches(":focus-visible") == Ok(false)) {
        let _ = active.blur();
    }
}

/// Moves the keyboard's focus to the picture if it is on something that a fault or playback is
/// about to remove.
fn keep_focus(document: Document) {
    let passing = ":is(.message, .link, .menu, .menu *, .who *):focus-visible";
    if document.active_element().is_some_and(|active| active.matches(passing) == Ok(true)) {
        later(0, move || focus_picture(&document));
    }
}

fn focus_picture(document: &Document) {
    let found = |selector| document.query_selector(selector).ok().flatten();
    let picture = found(".stage").or_else(|| found("main"));
    if let Some(picture) = picture.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        let _ = picture.set_attribute("tabindex", "-1");
        let _ = picture.focus();
    }
}

/// Writes the printable version into the element `PAPER`, which the print styles show in place of
/// the page. Removes that element if there is nothing to print.
fn print(store: &Store) {
    let Some(document) = document() else { return };
    let old = document.get_element_by_id(PAPER);
    let content = paper(&store.model(), loaded_drawings());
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

fn toggle_fullscreen() {
    let Some(document) = document() else { return };
    if document.fullscreen_element().is_some() {
        document.exit_fullscreen();
    } else if let Some(root) = document.document_element() {
        // Refused where the host page forbids it.
        let _ = root.request_fullscreen();
    }
}

fn float(element: &NodeRef, at: Option<Point>) -> ReturnFocus {
    let had_focus = document().and_then(|document| document.active_element());
    let element = element.cast::<HtmlElement>();
    if let Some(element) = &element {
        // Until it is placed, the element may itself cover the point that was clicked.
        let _ = element.style().set_property("pointer-events", "none");
        let target = match at {
            Some(at) => Some(clicked_box(at)),
            None => had_focus.as_ref().map(bounds),
        };
        let _ = element.style().set_property("pointer-events", "");
        let opener =
            had_focus.as_ref().filter(|it| at.is_none() && it.has_attribute("aria-haspopup"));
        if let Some(target) = target {
            place(element, target, if opener.is_some() { Side::Below } else { Side::Beside });
        }
        let _ = element.focus();
    }
    // After a click the focus is not returned, because Space would then press the clicked element
    // instead of playing.
    let back = if at.is_none() { had_focus } else { None };
    Box::new(move || give_focus(element, back))
}

/// Moves the focus from a closing element back to `to`, unless something else has taken it
/// meanwhile.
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

fn bounds(element: &Element) -> Rect {
    let bounds = element.get_bounding_client_rect();
    Rect::new(bounds.left(), bounds.top(), bounds.width(), bounds.height())
}

/// The box of the node that was clicked at a point, or else the point alone.
fn clicked_box((x, y): Point) -> Rect {
    let node = || {
        let clicked = document()?.element_from_point(x as f32, y as f32)?;
        match clicked.closest(".node").ok()? {
            Some(node) => node.query_selector("[role=button]").ok()?,
            None => clicked.closest("g[role=button]").ok()?,
        }
    };
    node().as_ref().map_or(Rect::new(x, y, 0.0, 0.0), bounds)
}

/// The side of its target that a floating element prefers.
#[derive(PartialEq)]
enum Side {
    Beside,
    /// As a menu hangs under its button, and ends where that does.
    Below,
}

/// Moves a floating element next to a box, on the first side where the window has room for it.
fn place(element: &HtmlElement, target: Rect, side: Side) {
    let Some(window) = web_sys::window() else { return };
    let size = |value: Result<JsValue, JsValue>| {
        value.ok().and_then(|value| value.as_f64()).unwrap_or_default()
    };
    let own = bounds(element);
    let left_max = size(window.inner_width()) - own.width() - MARGIN_PX;
    let top_max = size(window.inner_height()) - own.height() - MARGIN_PX;
    let before = target.left - MARGIN_PX - own.width();
    let aligned = if side == Side::Below { target.right - own.width() } else { target.left };
    let (left, top) = if side == Side::Beside && target.right + MARGIN_PX <= left_max {
        (target.right + MARGIN_PX, target.top)
    } else if side == Side::Beside && before >= MARGIN_PX {
        (before, target.top)
    } else if target.bottom + MARGIN_PX <= top_max {
        (aligned, target.bottom + MARGIN_PX)
    } else {
        (aligned, target.top - MARGIN_PX - own.height())
    };
    let style = element.style();
    let _ = style.set_property("left", &format!("{}px", left.min(left_max).max(MARGIN_PX) as i32));
    let _ = style.set_property("top", &format!("{}px", top.min(top_max).max(MARGIN_PX) as i32));
}
