//! The browser as the platform of the page.

use std::any::Any;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

use splitbrain_base::lang::Lang;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{
    ClipboardEvent, Element, Event, FormData, HtmlDialogElement, HtmlElement, HtmlFormElement,
    HtmlInputElement, HtmlLinkElement, HtmlSelectElement, HtmlTextAreaElement,
};
use yew::{Callback, NodeRef};

use crate::shell::browser::frames::Frames;
use crate::shell::browser::in_view::InViewWatch;
use crate::shell::browser::storage::WebStorage;
use crate::shell::browser::window::document;
use crate::shell::browser::{boot, location};
use crate::shell::chunks::browser::{LAZY_COMMANDS, VIEWING_COMMANDS};
use crate::shell::store::{Store, StoreHandle, effect};
use crate::state::model::{Model, Place};
use crate::state::msg::Cmd;
use crate::state::selection::Point;
use crate::tool::toolbox;
use crate::ui::platform::{EditorListener, Platform, ReturnFocus, Storage};
use crate::ui::strings;

pub struct Browser {
    store: Weak<Store>,
    pub frames: Rc<Frames>,
    /// The payload in the address bar, to distinguish the page's own changes from navigation. The
    /// address bar lags behind it while the browser refuses updates.
    pub shown: RefCell<String>,
    /// The state of that entry of the history. Two entries may have the same payload.
    pub shown_state: RefCell<String>,
}

/// Returns whether a field's value is valid, and otherwise says what it takes. For a pattern that
/// is the field's title, because the browser's own sentence names no format.
fn report_validity(input: &HtmlInputElement) -> bool {
    input.set_custom_validity("");
    if !input.pattern().is_empty() && !input.check_validity() {
        input.set_custom_validity(&input.title());

        // The message would otherwise keep the field invalid, whatever value it gets.
        let field = input.clone();
        let clear = Closure::<dyn Fn()>::new(move || field.set_custom_validity("")).into_js_value();
        input.set_oninput(Some(clear.unchecked_ref()));
        input.set_onblur(Some(clear.unchecked_ref()));
    }
    input.report_validity()
}

impl Browser {
    pub fn new(store: &StoreHandle) -> Rc<Browser> {
        Rc::new(Browser {
            store: Rc::downgrade(&store.0),
            frames: Frames::new(&store.0),
            shown: RefCell::new(location::payload()),
            shown_state: RefCell::new(location::entry_state()),
        })
    }

    fn show_payload(&self, model: &Model, payload: &str, push: bool) {
        // The address belongs to the embedding page.
        if model.options.embed {
            return;
        }
        if let Some(commands) = VIEWING_COMMANDS.get() {
            self.shown.replace((commands.show_payload)(payload, push));
            if push {
                self.shown_state.take();
            }
        }
    }
}

impl Platform for Browser {
    fn storage(&self) -> &dyn Storage {
        &WebStorage::Local
    }

    fn session_storage(&self) -> &dyn Storage {
        &WebStorage::Session
    }

    fn entry_state(&self) -> String {
        self.shown_state.borrow().clone()
    }

    fn set_entry_state(&self, state: &str) {
        self.shown_state.replace(state.to_string());
        if let Some(commands) = VIEWING_COMMANDS.get() {
            (commands.set_entry_state)(state);
        }
    }

    fn show_editor(
        &self,
        host: &NodeRef,
        content: &str,
        may_fetch: bool,
        listener: EditorListener,
    ) {
        if let Some(host) = host.get() {
            boot::show_editor(&host, content, may_fetch, Closure::wrap(listener).into_js_value());
        }
    }

    fn fresh_id(&self) -> u64 {
        getrandom::u64().unwrap_or_else(|_| self.unix_ms())
    }

    fn unix_ms(&self) -> u64 {
        js_sys::Date::now() as u64
    }

    fn now_ms(&self) -> f64 {
        let performance = web_sys::window().and_then(|window| window.performance());
        performance.map_or(0.0, |performance| performance.now())
    }

    fn set_frames(&self, wanted: bool) {
        self.frames.set_wanted(wanted);
    }

    fn later(&self, ms: i32, work: Box<dyn FnOnce()>) {
        if let Some(commands) = VIEWING_COMMANDS.get() {
            (commands.later)(ms, work);
        }
    }

    fn run(&self, cmd: Cmd, model: &Model) {
        match cmd {
            Cmd::ShowPayload { payload, push } => self.show_payload(model, &payload, push),
            Cmd::ApplyTheme => apply_theme(model),
            Cmd::AddEntry => {
                let payload = self.shown.borrow().clone();
                self.show_payload(model, &payload, true);
            }
            Cmd::Remember { key, value } => _ = WebStorage::Local.set(key, &value),
            Cmd::Append { key, value } => {
                WebStorage::Local
                    .set(key, &(WebStorage::Local.get(key).unwrap_or_default() + &value));
            }
            Cmd::ShowLink | Cmd::FollowEdit | Cmd::Simulate | Cmd::DrawSeed | Cmd::Fetch { .. } => {
            }
            Cmd::Tool(_) => {
                if let Some((effect, store)) = effect::of(&cmd).zip(self.store.upgrade()) {
                    effect.run(&store);
                }
            }
            cmd => {
                let left = VIEWING_COMMANDS.get().and_then(|commands| (commands.run)(cmd));
                if let (Some(cmd), Some(store), Some(commands)) =
                    (left, self.store.upgrade(), LAZY_COMMANDS.get())
                {
                    (commands.run)(&store, cmd);
                }
            }
        }
    }

    fn fresh_seed(&self) -> Option<u64> {
        let mut bytes = [0; 4];
        getrandom::fill(&mut bytes).ok()?;
        // A seed has up to four digits, because people read it out and type it in.
        Some(u64::from(u32::from_le_bytes(bytes) % 10_000))
    }

    fn value(&self, event: &Event) -> String {
        if let Some(data) = event.dyn_ref().and_then(ClipboardEvent::clipboard_data) {
            return data.get_data("text/plain").unwrap_or_default();
        }
        let Some(target) = event.target() else { return String::new() };
        if let Some(input) = target.dyn_ref::<HtmlInputElement>() {
            input.value()
        } else if let Some(select) = target.dyn_ref::<HtmlSelectElement>() {
            select.value()
        } else if let Some(area) = target.dyn_ref::<HtmlTextAreaElement>() {
            area.value()
        } else {
            String::new()
        }
    }

    fn fitting_value(&self, event: &Event) -> Option<String> {
        let target = event.target()?;
        let input = target.dyn_ref::<HtmlInputElement>();
        input.is_none_or(report_validity).then(|| self.value(event))
    }

    fn field(&self, form: &NodeRef, name: &str) -> String {
        let Some(form) = form.cast::<HtmlFormElement>() else { return String::new() };
        let data = FormData::new_with_form(&form);
        data.ok().and_then(|data| data.get(name).as_string()).unwrap_or_default()
    }

    fn focus(&self, id: &str) {
        if let Some(element) = element(id) {
            // Fails only if the element can't have the focus.
            let _ = element.focus();
        }
    }

    fn offer_focus(&self, id: &str) {
        let in_use = ":focus:not(.acts :not(.tbtn), .crumb *)";
        if document().is_some_and(|page| matches!(page.query_selector(in_use), Ok(None))) {
            self.focus(id);
        }
    }

    fn jump_to(&self, id: &str) {
        if let Some(element) = element(id) {
            let _ = element.focus();
            element.scroll_into_view();
        }
    }

    fn watch_in_view(&self, id: &str, report: Callback<bool>) -> Box<dyn Any> {
        Box::new(element(id).and_then(|element| InViewWatch::new(&element, report)))
    }

    fn press(&self, id: &str) {
        if let Some(element) = element(id) {
            element.click();
        }
    }

    fn show_dialog(&self, dialog: &NodeRef) {
        if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
            // Fails only when it is open already.
            let _ = dialog.show_modal();
        }
    }

    fn close_dialog(&self, dialog: &NodeRef) {
        if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
            dialog.close();
        }
    }

    fn float(&self, element: &NodeRef, at: Option<Point>) -> ReturnFocus {
        LAZY_COMMANDS.get().map_or_else(
            || Box::new(|| {}) as ReturnFocus,
            |commands| (commands.float)(element, at),
        )
    }

    fn reveal(&self, element: &NodeRef) {
        let Some(element) = element.cast::<Element>() else { return };
        scroll_within(&element);
    }

    fn address(&self) -> String {
        location::address()
    }

    fn is_outdated(&self) -> bool {
        boot::is_outdated()
    }

    fn reload(&self, keeps_run: bool, is_asked: bool) -> bool {
        boot::reload(keeps_run, is_asked)
    }

    fn replace_fallback(&self, payload: &str) -> String {
        boot::replace_fallback(payload)
    }

    fn link(&self, rel: &str) -> Option<String> {
        let link = document()?.query_selector(&format!("link[rel={rel}]")).ok().flatten()?;
        Some(link.dyn_into::<HtmlLinkElement>().ok()?.href())
    }
}

fn element(id: &str) -> Option<HtmlElement> {
    document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// Applies theme, language and title to the document.
fn apply_theme(model: &Model) {
    let Some(document) = document() else { return };
    let Some(root) = document.document_element() else { return };
    let theme = model.settings.shown_theme();
    let lang = if model.settings.lang == Lang::En { "en" } else { "zh-Hans" };
    let _ = root.set_attribute("data-theme", theme);
    let _ = root.set_attribute("lang", lang);
    let run = if model.place == Place::Run { model.run() } else { None };
    let of_tool = toolbox::shown(model).map_or_default(|tool| tool.status(model).title);
    let title = match model.place {
        Place::Gallery => strings::GALLERY.get(model.settings.lang),
        Place::Tool(_) => of_tool.get(model.settings.lang),
        _ => run.map_or("", |run| run.scenario.story.title.get(model.settings.lang)),
    };
    let protocol = run.map_or("", |run| run.cluster.protocol.get(model.settings.lang));
    let parts = [title, if title.contains(protocol) { "" } else { protocol }];
    let parts = parts.into_iter().filter(|part| !part.is_empty());
    document.set_title(&(parts.fold(String::new(), |all, part| all + part + " · ") + "Splitbrain"));
}

/// Scrolls the nearest scrolling ancestor, never the page itself.
fn scroll_within(element: &Element) {
    let mut parent = element.parent_element();
    while let Some(scroller) = parent {
        let scrolls = scroller.scroll_height() > scroller.client_height() + 1
            && scroller.has_attribute("data-scroll");
        if scrolls {
            let (inner, outer) =
                (element.get_bounding_client_rect(), scroller.get_bounding_client_rect());
            let above = outer.top() - inner.top();
            let below = inner.bottom() - outer.bottom();
            let top = f64::from(scroller.scroll_top());
            if above > 0.0 {
                scroller.set_scroll_top((top - above) as i32);
            } else if below > 0.0 {
                scroller.set_scroll_top((top + below.min(-above)) as i32);
            }
            return;
        }
        parent = scroller.parent_element();
    }
}
