//! The whole page with its store and its views, on a platform with only storage and history.
//! The tests of the page and of the tools use it.

pub mod document;
pub mod model;

use std::any::Any;
use std::cell::{Cell, Ref, RefCell};
use std::collections::BTreeMap;
use std::pin::pin;
use std::rc::{Rc, Weak};
use std::task::{Context, Poll, Waker};

use splitbrain_draw::surface::{Local, Surface, SurfaceHandle};
use splitbrain_presentation::player::InFlightMessage;
use splitbrain_render::display::query_pairs;
use splitbrain_scenario::comparison::ROWS_MAX;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use self::document::Document;
use self::model::{fresh, run};
use crate::features::edits::apply::{Edit, apply_edit};
use crate::features::gallery::stored_progress;
use crate::shell::app::{callbacks, derive, frame};
use crate::shell::chunks::loaded_views;
use crate::shell::keyboard::{Focus, Modifier, Press, message_for};
use crate::shell::store::visits::Host;
use crate::shell::store::{Store, StoreHandle, visits};
use crate::state::model::{Model, Run};
use crate::state::msg::{Cmd, Msg};
use crate::state::options::Options;
use crate::state::panels::{PanelMsg, Tab};
use crate::state::playback::PlaybackMsg;
use crate::state::selection::{Point, SelectionMsg, Tool};
use crate::state::settings::SettingsMsg;
use crate::ui::context::{DrawingCallbacks, UiContext};
use crate::ui::derived::DerivedState;
use crate::ui::platform::{EditorListener, Platform, PlatformHandle, ReturnFocus, Storage};

const FRAME_MS: f64 = 100.0;

pub struct Page {
    store: StoreHandle,
    pub platform: Rc<Headless>,
    sides: RefCell<Vec<(DerivedState, DrawingCallbacks)>>,
}

impl Page {
    pub fn open(payload: &str) -> Page {
        Page::open_in(&Rc::default(), payload)
    }

    /// Opens an address with view options, such as `?ui=full&t=40#paxos.crash`, on a desktop.
    pub fn visit(address: &str) -> Page {
        let (query, payload) = address.split_once('#').unwrap_or((address, ""));
        let pairs = query_pairs(query.trim_start_matches('?'));
        let platform = Headless { options: Options::parse(&pairs), ..Headless::default() };
        platform.history.borrow_mut().push((payload.into(), String::new()));
        let page = Page::load(Rc::new(platform));
        page.send(SettingsMsg::Resized { width: 1440.0, height: 900.0 });
        page
    }

    /// Opens a tab of a browser.
    pub fn open_in(profile: &Rc<Profile>, payload: &str) -> Page {
        let platform = Headless { profile: profile.clone(), ..Headless::default() };
        platform.history.borrow_mut().push((payload.into(), String::new()));
        Page::load(Rc::new(platform))
    }

    /// Opens an entry of the history, with its state, in a browser that has stored these items.
    pub fn open_stored(items: BTreeMap<String, String>, payload: &str, state: &str) -> Page {
        let platform = Headless::default();
        platform.profile.items.replace(items);
        platform.history.borrow_mut().push((payload.into(), state.into()));
        Page::load(Rc::new(platform))
    }

    pub fn reload(self) -> Page {
        visits::before_leaving(&*self.store.0);
        Page::load(self.platform)
    }

    /// Begins to reload or close the tab, and returns whether the browser asks first.
    pub fn asks_before_unload(&self) -> bool {
        visits::before_leaving(&*self.store.0);
        visits::is_work_at_risk(&*self.store.0)
    }

    /// Clicks a link.
    pub fn follow(&self, payload: &str) {
        visits::before_leaving(&*self.store.0);
        self.platform.show(payload.into(), true);
        self.go(0);
    }

    /// Moves through the history, as Back and Forward do.
    pub fn go(&self, entries: isize) {
        self.platform.at.update(|at| at.wrapping_add_signed(entries));
        self.send(Msg::LinkArrived { payload: self.platform.entry().0 });
    }

    pub fn can_go_back(&self) -> bool {
        self.platform.at.get() > 0
    }

    /// Lets the editor's debounce end.
    pub fn rest(&self) {
        self.platform.timers.take().into_iter().for_each(|msg| self.send(msg));
    }

    fn load(platform: Rc<Headless>) -> Page {
        let mut model = fresh(platform.options.clone());
        stored_progress::load(&mut model, &*platform.profile);
        let store = StoreHandle::new(model);
        let (payload, _) = platform.entry();
        platform.timers.take();
        platform.store.replace(Rc::downgrade(&store.0));
        store.0.set_platform(PlatformHandle(platform.clone()), SurfaceHandle(platform.clone()));
        let sides = (0..ROWS_MAX).map(|side| (DerivedState::default(), callbacks(&store, side)));
        let page = Page { sides: RefCell::new(sides.collect()), store, platform };
        page.go(0);
        assert_eq!(page.model().notices.problem, None, "{payload}");
        page
    }

    pub fn model(&self) -> Ref<'_, Model> {
        self.store.0.model()
    }

    /// Edits the scenario in a way that no control offers.
    pub fn edit(&self, change: impl FnOnce(&mut Scenario)) {
        _ = apply_edit(&mut Host::model(&*self.store.0).borrow_mut(), Edit::plain(change));
        self.send(SelectionMsg::Deselected);
    }

    pub fn run(&self) -> Run {
        run(&self.model()).clone()
    }

    pub fn link(&self) -> String {
        self.store.0.link().expect("the chunk").expect("a link").to_string()
    }

    /// The payload in the address bar.
    pub fn fragment(&self) -> String {
        self.platform.entry().0
    }

    /// The link that a panic would offer.
    pub fn fallback(&self) -> String {
        self.platform.fallback.borrow().clone()
    }

    /// Applies a message, and simulates the run to its end while no real time passes.
    pub fn send(&self, msg: impl Into<Msg>) {
        self.store.0.dispatch(msg.into());
        while !self.model().finished() {
            let now_ms = self.platform.now_ms();
            self.store.0.dispatch(PlaybackMsg::FrameArrived { now_ms }.into());
        }
    }

    pub fn press(&self, key: &str) {
        let press =
            Press { key: key.into(), shift: false, modifier: Modifier::None, on: Focus::Page };
        let msg = message_for(&self.model(), &press);
        msg.into_iter().for_each(|msg| self.send(msg));
    }

    pub fn seek(&self, ms: u64) {
        self.send(PlaybackMsg::SoughtTo { time: Time::from_ms(ms) });
    }

    /// Opens a tab of Details, and returns the page with it.
    pub fn details(&self, tab: Tab) -> Document {
        self.send(PanelMsg::TabPicked { tab });
        self.document()
    }

    /// Takes a tool in hand, which a second pick would put away.
    pub fn pick(&self, tool: Tool) {
        if self.model().selection.tool != tool {
            self.send(SelectionMsg::ToolPicked { tool });
        }
    }

    /// The messages that are on their way in the picture.
    pub fn flying(&self) -> Vec<InFlightMessage> {
        let run = self.run();
        let mut flying = run.player.borrow().picture(run.playhead).flying;
        flying.retain(|it| !it.lost && !it.waiting && it.from != it.to);
        flying
    }

    pub fn wait(&self, frames: usize) {
        for _ in 0..frames {
            self.platform.clock_ms.update(|ms| ms + FRAME_MS);
            self.send(PlaybackMsg::FrameArrived { now_ms: self.platform.now_ms() });
        }
    }

    #[track_caller]
    pub fn wait_until(&self, is_done: fn(&Model) -> bool) {
        for _ in 0..2_000 {
            if is_done(&self.model()) {
                return;
            }
            self.wait(1);
        }
        panic!("it never happens");
    }

    pub fn document(&self) -> Document {
        Document::parse(&self.html())
    }

    /// Lays out and draws all views.
    pub fn html(&self) -> String {
        let (store, model) = (&self.store.0, self.model());
        let mut sides = self.sides.borrow_mut();
        for (side, (derived, _)) in sides.iter_mut().enumerate() {
            derive(derived, &model, side);
            while derived.lacks_rows() {
                derive(derived, &model, side);
            }
            derived.ring.compare(&|| true);
        }
        let ui = UiContext {
            lang: model.settings.lang,
            send: Callback::noop(),
            platform: PlatformHandle(self.platform.clone()),
            surface: SurfaceHandle(self.platform.clone()),
            draw_queue: Default::default(),
            editable: model.editable(),
        };
        let children = frame::page(&ui, &model, store.link().as_ref(), &sides, loaded_views());
        let renderer =
            yew::LocalServerRenderer::<Root>::with_props(html::ChildrenProps { children });
        let mut rendering = pin!(renderer.hydratable(false).render());
        loop {
            if let Poll::Ready(text) =
                rendering.as_mut().poll(&mut Context::from_waker(Waker::noop()))
            {
                return text;
            }
        }
    }
}

#[component]
fn Root(props: &html::ChildrenProps) -> Html {
    props.children.clone()
}

/// What the tabs of a browser share.
#[derive(Default)]
pub struct Profile {
    pub items: RefCell<BTreeMap<String, String>>,
    pub is_full: Cell<bool>,
    /// Whether it can't even be read.
    pub is_blocked: Cell<bool>,
    /// The most bytes of all values, if there is a limit.
    pub quota: Cell<Option<usize>>,
    ids: Cell<u64>,
}

impl Profile {
    /// Another browser with the same storage.
    pub fn copy(&self) -> Rc<Profile> {
        Rc::new(Profile { items: self.items.clone(), ids: self.ids.clone(), ..Profile::default() })
    }
}

impl Storage for Profile {
    fn keys(&self) -> Vec<String> {
        if self.is_blocked.get() {
            Vec::new()
        } else {
            self.items.borrow().keys().cloned().collect()
        }
    }
    fn get(&self, key: &str) -> Option<String> {
        if self.is_blocked.get() { None } else { self.items.borrow().get(key).cloned() }
    }
    fn set(&self, key: &str, value: &str) -> bool {
        let mut items = self.items.borrow_mut();
        let others = || items.iter().filter(|it| it.0 != key).map(|it| it.1.len()).sum::<usize>();
        let is_over = self.quota.get().is_some_and(|quota| others() + value.len() > quota);
        if self.is_full.get() || self.is_blocked.get() || is_over {
            return false;
        }
        items.insert(key.into(), value.into());
        true
    }
    fn remove(&self, key: &str) {
        self.items.borrow_mut().remove(key);
    }
}

#[derive(Default)]
pub struct Headless {
    store: RefCell<Weak<Store>>,
    options: Options,
    clock_ms: Cell<f64>,
    fallback: RefCell<String>,
    profile: Rc<Profile>,
    pub session: Profile,
    /// The payload and the state of each entry. `at` is the present one.
    history: RefCell<Vec<(String, String)>>,
    at: Cell<usize>,
    timers: RefCell<Vec<Msg>>,
    /// The commands with the tools' effects, which a test may carry out.
    pub effects: RefCell<Vec<Cmd>>,
    /// The address of the documentation, if it is published with the page.
    pub docs: Cell<Option<&'static str>>,
    /// The address of the source code, if the build was given it.
    pub source: Cell<Option<&'static str>>,
    /// The name and the text of the last file that was saved.
    pub download: RefCell<(String, String)>,
    /// The last frame that is to be painted, or the last binary file that was saved.
    pub pixels: Cell<Option<Cmd>>,
}

impl Headless {
    fn entry(&self) -> (String, String) {
        self.history.borrow()[self.at.get()].clone()
    }

    fn show(&self, payload: String, push: bool) {
        let mut history = self.history.borrow_mut();
        if push {
            self.at.update(|at| at + 1);
            history.truncate(self.at.get());
            history.push(Default::default());
        }
        history[self.at.get()].0 = payload;
    }
}

impl Surface for Headless {
    fn local(&self, _: &NodeRef, _: &MouseEvent) -> Local {
        Local::default()
    }
    fn capture(&self, _: &NodeRef, _: &PointerEvent) {}
    fn watch_size(&self, _: &NodeRef, _: Callback<(f64, f64)>) -> Box<dyn Any> {
        Box::new(())
    }
}

impl Platform for Headless {
    fn now_ms(&self) -> f64 {
        self.clock_ms.get()
    }
    fn replace_fallback(&self, payload: &str) -> String {
        self.fallback.replace(payload.to_string())
    }
    fn set_frames(&self, _: bool) {}
    fn later(&self, _: i32, _: Box<dyn FnOnce()>) {}
    fn run(&self, cmd: Cmd, _: &Model) {
        match cmd {
            Cmd::ShowPayload { payload, push } => self.show(payload, push),
            Cmd::AddEntry => self.show(self.entry().0, true),
            Cmd::Remember { key, value } => _ = self.profile.set(key, &value),
            Cmd::Append { key, value } => {
                self.profile.set(key, &(self.profile.get(key).unwrap_or_default() + &value));
            }
            Cmd::Wait(_, then) => self.timers.borrow_mut().push(*then),
            Cmd::Tool(_) => self.effects.borrow_mut().push(cmd),
            // As a browser without the Clipboard API does, it answers during the command.
            Cmd::Copy { what, .. } => {
                let store = self.store.borrow().upgrade().expect("the store");
                store.dispatch(Msg::TextCopied { what });
            }
            Cmd::Download { name, text } => *self.download.borrow_mut() = (name, text),
            Cmd::PaintFrame { .. } | Cmd::DownloadBytes { .. } => self.pixels.set(Some(cmd)),
            _ => {}
        }
    }
    fn storage(&self) -> &dyn Storage {
        &*self.profile
    }
    fn session_storage(&self) -> &dyn Storage {
        &self.session
    }
    fn entry_state(&self) -> String {
        self.entry().1
    }
    fn set_entry_state(&self, state: &str) {
        self.history.borrow_mut()[self.at.get()].1 = state.into();
    }
    fn show_editor(&self, _: &NodeRef, _: &str, _: bool, _: EditorListener) {}
    fn fresh_id(&self) -> u64 {
        self.profile.ids.update(|id| id + 1);
        self.profile.ids.get()
    }
    fn unix_ms(&self) -> u64 {
        self.fresh_id()
    }
    fn fresh_seed(&self) -> Option<u64> {
        None
    }
    fn value(&self, _: &Event) -> String {
        String::new()
    }
    fn fitting_value(&self, _: &Event) -> Option<String> {
        None
    }
    fn field(&self, _: &NodeRef, _: &str) -> String {
        String::new()
    }
    fn focus(&self, _: &str) {}
    fn offer_focus(&self, _: &str) {}
    fn jump_to(&self, _: &str) {}
    fn watch_in_view(&self, _: &str, _: Callback<bool>) -> Box<dyn Any> {
        Box::new(())
    }
    fn press(&self, _: &str) {}
    fn show_dialog(&self, _: &NodeRef) {}
    fn close_dialog(&self, _: &NodeRef) {}
    fn float(&self, _: &NodeRef, _: Option<Point>) -> ReturnFocus {
        Box::new(|| {})
    }
    fn reveal(&self, _: &NodeRef) {}
    fn address(&self) -> String {
        String::new()
    }
    fn is_outdated(&self) -> bool {
        false
    }
    fn reload(&self, _: bool, _: bool) -> bool {
        false
    }
    fn link(&self, rel: &str) -> Option<String> {
        let link = match rel {
            "help" => self.docs.get(),
            "code-repository" => self.source.get(),
            _ => None,
        };
        link.map(String::from)
    }
}
