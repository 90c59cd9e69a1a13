//! The browser: the page's only layer that names web_sys, js_sys and wasm_bindgen.
//!
//! It mounts `shell::app`. Until the program has arrived, `www/boot.js` shows `www/front-page.html`
//! in its place.

pub(crate) mod animation;
mod api;
pub mod boot;
pub(crate) mod canvas;
mod clipboard;
mod dom_events;
pub mod files;
mod frames;
mod history;
mod in_view;
pub(crate) mod lazy_commands;
mod location;
mod platform;
mod raster;
mod script_listeners;
mod storage;
mod surface;
pub(crate) mod viewing_commands;
pub mod window;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::surface::SurfaceHandle;
use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlElement, Window};

use crate::features::gallery::stored_progress;
use crate::shell::app::{App, AppProps};
use crate::shell::browser::platform::Browser;
use crate::shell::browser::storage::WebStorage;
use crate::shell::browser::surface::BrowserSurface;
use crate::shell::browser::window::document;
use crate::shell::store::StoreHandle;
use crate::state::editor;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::{Options, Theme};
use crate::state::settings::{SettingsMsg, System};
use crate::ui::platform::{PlatformHandle, ROOT, Storage};

/// Puts the page into the document and opens what the address names.
pub fn mount() {
    let (Some(window), Some(document)) = (web_sys::window(), document()) else { return };
    let options = Options::parse(&location::query_pairs());
    let lang = options.lang.or_else(remembered_lang).unwrap_or_else(|| device_lang(&window));
    let theme = options.theme.or_else(remembered_theme).unwrap_or_default();
    let system = System {
        dark: dom_events::matches(&window, dom_events::DARK),
        reduced_motion: dom_events::matches(&window, dom_events::REDUCED),
    };
    let keys_remembered = WebStorage::Local.get("keys").is_none_or(|keys| keys != "off");
    let mut model = Model::new(options, lang, theme, system);
    model.settings.keys_on &= keys_remembered;
    stored_progress::load(&mut model, &WebStorage::Local);
    model.editor.width = WebStorage::Local.get(editor::WIDTH).and_then(|width| width.parse().ok());
    model.editor.is_unwrapped =
        WebStorage::Local.get(editor::WRAP).is_some_and(|wrap| wrap == "off");
    let store = StoreHandle::new(model);
    let browser = Browser::new(&store);
    store.0.set_platform(PlatformHandle(browser.clone()), SurfaceHandle(Rc::new(BrowserSurface)));
    let Some(root) = root(&document) else { return };
    dom_events::start(&window, &document, &root, &store, &browser);
    api::install(&window, &store, &browser);
    store.0.dispatch(Msg::Settings(SettingsMsg::SchemeChanged { dark: system.dark }));
    store.0.dispatch(dom_events::resized(&root));
    store.0.dispatch(Msg::LinkArrived { payload: location::payload() });
    yew::Renderer::<App>::with_root_and_props(root.into(), AppProps { store }).render();
}

/// The element that the page lives in.
fn root(document: &Document) -> Option<HtmlElement> {
    let root: HtmlElement = document.get_element_by_id(ROOT)?.dyn_into().ok()?;
    // A browser's translation replaces text nodes, which Yew then fails to update.
    root.set_attribute("translate", "no").ok()?;
    Some(root)
}

fn remembered_lang() -> Option<Lang> {
    match WebStorage::Local.get("lang")?.as_str() {
        "en" => Some(Lang::En),
        "zh" => Some(Lang::Zh),
        _ => None,
    }
}

fn device_lang(window: &Window) -> Lang {
    match window.navigator().language() {
        Some(language) if language.starts_with("zh") => Lang::Zh,
        _ => Lang::En,
    }
}

fn remembered_theme() -> Option<Theme> {
    match WebStorage::Local.get("theme")?.as_str() {
        "auto" => Some(Theme::Auto),
        "light" => Some(Theme::Light),
        "dark" => Some(Theme::Dark),
        "contrast" => Some(Theme::Contrast),
        _ => None,
    }
}
