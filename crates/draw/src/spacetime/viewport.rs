//! The part of the run that the diagram shows, and how it follows the playhead.

use splitbrain_layout::axes::View;
use splitbrain_presentation::events::diagram::content::Revealed;
use splitbrain_presentation::notes::schedule::TimeScale;
use splitbrain_sim::time::Time;

use crate::spacetime::fit::{Subject, fit};
use crate::spacetime::pointer::DragState;
use crate::spacetime::{SpacetimeProps, WindowRequest};

/// The width that the first view gives each message along the time axis.
const PX_PER_MESSAGE: f64 = 10.0;
/// A replicated log is seen from closer up, so that the bar of a candidate has room for its label.
const ELECTION_STRETCH: f64 = 1.8;
const NARROWING: f64 = 1.3;
const NARROWINGS_MAX: usize = 12;
/// A view that hides the future is chosen again when a seek leaves more than this of it blank.
const BLANK_SHARE_MAX: f64 = 0.5;

#[derive(Clone, Debug)]
pub struct Viewport {
    pub view: View,
    /// The scale that the view is on. It may fold more than `given_scale`.
    pub scale: TimeScale,
    /// Set once a person has zoomed or panned: the view no longer resets by itself.
    touched: bool,
    // What the view was chosen for.
    given_scale: TimeScale,
    until: Time,
    size: (f64, f64),
    down: bool,
    hides_future: bool,
    time: Time,
    revision: u64,
}

impl Viewport {
    pub fn new(props: &SpacetimeProps, size: (f64, f64)) -> Viewport {
        let length_px = (if props.down { size.1 - 42.0 } else { size.0 - 112.0 }).max(60.0);
        let (view, scale) = if props.starts_whole {
            (View::all(props.scale.shown(props.until)), props.scale.clone())
        } else if props.hides_future {
            let faults = props.faults.iter().map(|fault| fault.at);
            fit(&Subject {
                scale: &props.scale,
                flight_us: props.flight_us,
                now: props.time,
                until: props.until,
                fault: faults.filter(|at| *at <= props.time).max(),
                length_px,
            })
        } else {
            (widest_legible(props, length_px), props.scale.clone())
        };

        Viewport {
            view,
            scale,
            touched: false,
            given_scale: props.scale.clone(),
            until: props.until,
            size,
            down: props.down,
            hides_future: props.hides_future,
            time: props.time,
            revision: props.revision,
        }
    }

    /// Follows the run and the playhead, unless a pointer is dragging it.
    pub fn follow(&mut self, props: &SpacetimeProps, size: (f64, f64), drag: &DragState) {
        if *drag == DragState::Seeking {
            return;
        }
        if self.is_stale(props, size) {
            *self = Viewport::new(props, size);
            return;
        }
        if self.given_scale != props.scale {
            self.given_scale = props.scale.clone();
            self.unfold();
        }
        if self.time != props.time {
            let playhead = self.scale.shown(props.time);
            self.view = turned(props, self.view, playhead, self.scale.shown(props.until));
        }
        self.until = props.until;
        self.size = size;
        self.hides_future = props.hides_future;
        self.time = props.time;
        self.revision = props.revision;
    }

    fn is_stale(&self, props: &SpacetimeProps, size: (f64, f64)) -> bool {
        // A run that has only become longer keeps the view that a person chose.
        let has_grown = props.until > self.until && props.time >= self.time;
        if self.down != props.down || self.until != props.until && !has_grown {
            return true;
        }
        let share = (self.scale.shown(props.time).us() as f64 - self.view.from) / self.view.span;
        let has_gone_back = props.time < self.time && share < 1.0 - BLANK_SHARE_MAX;
        let has_left = props.time != self.time && (share > 1.0 || has_gone_back);
        let has_changed = (self.size, self.revision) != (size, props.revision)
            || self.hides_future != props.hides_future
            || self.given_scale != props.scale
            || has_grown;
        !self.touched && (has_changed || props.hides_future && has_left)
    }

    /// Shows the same times on the given scale.
    fn unfold(&mut self) {
        let ends = [self.view.from_time(), self.view.to_time()];
        let [from, to] = ends.map(|end| self.given_scale.shown(self.scale.time(end)));
        self.view = View::between(from, to);
        self.scale = self.given_scale.clone();
    }

    /// Takes the view that a person has chosen.
    pub fn change(&mut self, view: View) {
        self.view = view;
        self.touched = true;
    }

    pub fn show_all(&mut self, until: Time) {
        self.scale = self.given_scale.clone();
        self.change(View::all(self.scale.shown(until)));
    }
}

/// The longest view around the playhead in which single arrows can still be told apart.
fn widest_legible(props: &SpacetimeProps, length_px: f64) -> View {
    let pinned = props.revealed.pinned.clone();
    let lanes = if pinned.is_empty() { props.cluster.nodes.len() } else { pinned.len() } as f64;
    let room = (length_px / PX_PER_MESSAGE * (lanes / 5.0).max(1.0)) as usize;
    let last = props.scale.shown(props.until);
    let now = props.scale.shown(props.time);
    let stretch = if props.cluster.has_terms() && !props.down { ELECTION_STRETCH } else { 1.0 };
    let first = match props.first_span_us {
        Some(us) => View::all(last.min(Time(us))),
        None => View::first(last, length_px / stretch, props.down, props.cluster.unit),
    };
    let mut view = turned(props, first, now, last);
    let revealed = Revealed { parts: props.revealed.parts, pinned, ..Revealed::default() };
    for _ in 0..NARROWINGS_MAX {
        let wanted = WindowRequest::new(props, view, revealed.clone());
        let seen = props.window.emit(WindowRequest { marks_max: room, ..wanted });
        if seen.window.messages.len() <= room {
            break;
        }
        view = view.zoomed(now, NARROWING, last);
    }
    view
}

/// The view of the same length that has the playhead in it.
fn turned(props: &SpacetimeProps, view: View, playhead: Time, until: Time) -> View {
    if props.hides_future {
        view.trailing(playhead, until)
    } else if props.down && props.clock.is_none() {
        view.keeping(playhead, until)
    } else {
        // A playing view turns pages, because a new view is laid out and painted as a whole.
        view.following(playhead, until)
    }
}
