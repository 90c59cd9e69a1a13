//! The store's rest between the events of a run that plays. It asks for no frames then: the
//! compositor moves the marks, and a timer ends the rest.

use std::cell::Cell;

use crate::features::playback::lookahead::lookahead;
#[cfg(target_arch = "wasm32")]
use crate::shell::browser::animation::animate;
use crate::shell::store::Store;
use crate::state::msg::Msg;
use crate::state::playback::PlaybackMsg;

#[derive(Default)]
pub struct Rest {
    /// Whether the playhead on the screen moves on without the model.
    is_model_behind: Cell<bool>,
    /// The real time at which the rest ends.
    wake_ms: Cell<Option<f64>>,
}

impl Rest {
    pub fn is_resting(&self) -> bool {
        self.wake_ms.get().is_some()
    }
}

/// Gives the drawings their keyframes, and begins a rest if the model allows one.
pub fn begin(store: &Store) {
    let rest = &store.tasks.rest;
    let ahead = lookahead(&store.model(), animate);
    let wake_ms = ahead.as_ref().map(|ahead| ahead.wake_ms).filter(|_| store.model().finished());
    rest.is_model_behind.set(ahead.is_some());
    rest.wake_ms.set(wake_ms);
    store.model.borrow_mut().playback.glides = ahead.map(|it| it.glides).unwrap_or_default();
    let (Some(platform), Some(due_ms)) = (store.platform(), wake_ms) else { return };
    let me = store.me.clone();
    let wake = move || {
        if let Some(store) = me.upgrade().filter(|it| it.tasks.rest.wake_ms.get() == wake_ms) {
            store.tasks.rest.wake_ms.set(None);
            store.ask_frames();
        }
    };
    platform.later((due_ms - store.now_ms()).ceil() as i32, Box::new(wake));
}

/// Ends the rest. Returns the frame that moves the model's playhead to the one on the screen, so
/// that a pause or a fault happens where the user saw it.
pub fn end(store: &Store) -> Option<Msg> {
    let rest = &store.tasks.rest;
    rest.wake_ms.set(None);
    let frame = || Msg::Playback(PlaybackMsg::FrameArrived { now_ms: store.now_ms() });
    rest.is_model_behind.take().then(frame)
}

/// Nothing is animated outside of a browser.
#[cfg(not(target_arch = "wasm32"))]
fn animate(_: &yew::NodeRef, _: f64, _: &[String]) -> Box<dyn std::any::Any> {
    Box::new(())
}
