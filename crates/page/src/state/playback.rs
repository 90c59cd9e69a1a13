//! The state and messages of playback.

use std::rc::Rc;

use splitbrain_draw::glide::Glide;
use splitbrain_narration::pace::Pace;
use splitbrain_sim::time::Time;

/// The speeds to choose from, as multiples of the pace.
pub(crate) const SPEEDS: [f64; 8] = [0.1, 0.25, 0.5, 1.0, 2.0, 4.0, 10.0, 50.0];
pub const SPEED_NORMAL: usize = 3;
/// How far an endless run is extended beyond the playhead, in simulated µs.
const AHEAD_US: u64 = 2_000_000;
/// The most real time that one frame advances playback by. The compositor moves the marks that far
/// ahead, so a stall causes no jump.
pub(crate) const FRAME_MS_MAX: f64 = 240.0;

/// Whether the run plays, and if not, whether an edit sets it going.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum PlayState {
    /// It has stopped by itself, or for a menu, and plays on after an edit.
    #[default]
    Paused,
    /// The reader has stopped it, so edits leave it stopped.
    Held,
    Playing,
}

#[derive(Debug, Default)]
pub struct Playback {
    state: PlayState,
    /// Whether the reader has pressed Continue, so that playback ends at the next note.
    pub stops_at_note: bool,
    /// Whether a script has started playback, so that nobody may be there to pick a choice.
    pub is_unattended: bool,
    /// The chosen multiple of the pace, as an index into `SPEEDS`.
    pub speed: usize,
    /// The time that the playhead moves to once it is simulated.
    pub seek_target: Option<Time>,
    /// The latest time that was shown. An edit before it keeps the old run as a draft.
    pub watched_until: Time,
    /// The time of the last frame; `None` while there are no frames.
    pub frame_ms: Option<f64>,
    /// Real time that has passed but has not moved the playhead yet.
    pub carry_ms: f64,
    pub pace: Rc<Pace>,
    /// The cache key of `pace`.
    pub paced_for: Option<PaceKey>,
    pub length: RunLength,
    /// The keyframes of each side while the compositor moves its marks; otherwise empty.
    pub glides: Vec<Rc<Glide>>,
}

/// The state of a run that its pace depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PaceKey {
    pub generation: u32,
    pub is_told: bool,
    pub is_endless: bool,
    /// The end of the run, or while it is simulated the order of magnitude of its events.
    pub extent: u64,
}

/// Whether and how the open run is extended automatically.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunLength {
    /// The run grows until it has settled or is stuck.
    pub grows: bool,
    pub endless: Option<Endless>,
    /// An endless run has reached the limit of its memory.
    pub is_full: bool,
}

/// The reason why a run is endless, that is, extended ahead of the playhead as it plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Endless {
    /// "Keep running" was pressed. This holds until the next edit.
    KeptRunning,
    Sandbox,
}

/// The length that an endless run gets when its playhead is at `now`.
pub(crate) fn ahead_of(now: Time) -> Time {
    Time((now + AHEAD_US).us().next_multiple_of(100_000))
}

impl Playback {
    /// Paused, at the nearest speed that can be chosen.
    pub fn new(speed: Option<f64>) -> Playback {
        Playback { speed: speed.map_or(SPEED_NORMAL, nearest_speed), ..Playback::default() }
    }

    pub fn is_playing(&self) -> bool {
        self.state == PlayState::Playing
    }

    /// Whether the reader has stopped the run, so that edits leave it stopped.
    pub fn is_held(&self) -> bool {
        self.state == PlayState::Held
    }

    /// Plays from the next frame on.
    pub fn play(&mut self) {
        self.enter(PlayState::Playing);
    }

    /// Stops until the next edit, or until the reader plays on. A run that is held stays held.
    pub fn pause(&mut self) {
        if self.is_playing() {
            self.enter(PlayState::Paused);
        }
    }

    /// Stops until the reader plays on.
    pub fn hold(&mut self) {
        self.enter(PlayState::Held);
    }

    /// Holds or releases a run that has stopped. One that is playing plays on.
    pub fn set_held(&mut self, is_held: bool) {
        if !self.is_playing() {
            self.state = if is_held { PlayState::Held } else { PlayState::Paused };
        }
    }

    fn enter(&mut self, state: PlayState) {
        self.state = state;
        // The time between two states is not played.
        self.frame_ms = None;
    }

    /// Records a frame, and returns the real milliseconds by which play advances in it.
    pub(crate) fn begin_frame(&mut self, now_ms: f64) -> f64 {
        let last_ms = self.frame_ms.replace(now_ms).unwrap_or(now_ms);
        (now_ms - last_ms).clamp(0.0, FRAME_MS_MAX)
    }
}

fn nearest_speed(wanted: f64) -> usize {
    let mut best = SPEED_NORMAL;
    for (index, speed) in SPEEDS.iter().enumerate() {
        if (speed - wanted).abs() < (SPEEDS[best] - wanted).abs() {
            best = index;
        }
    }
    best
}

/// Messages that move the playhead or change its speed.
#[derive(Clone, Debug, PartialEq)]
pub enum PlaybackMsg {
    FrameArrived {
        now_ms: f64,
    },
    PlayToggled,
    Played,
    /// Plays without waiting for a reader's picks, as a script asks.
    PlayedThrough,
    Paused,
    Stepped {
        events: i32,
    },
    NoteStepped {
        notes: i32,
    },
    SoughtTo {
        time: Time,
    },
    SoughtToEvent {
        event: u32,
    },
    /// A script is about to act on a figure, which has to leave its image for that.
    RestLeft,
    WentHome,
    WentToEnd,
    SpeedChanged {
        by: i32,
    },
}
