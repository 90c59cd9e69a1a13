//! The fault model that a script states with `tolerate`.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// A crash that is followed by a restart.
    Crash,
    /// A crash that may last.
    Down,
    Disk,
    Pause,
    Clock,
    Lose,
    Duplicate,
    Delay,
    Cut,
}

impl FaultKind {
    pub(crate) const WORDS: [&str; 9] =
        ["crash", "down", "disk", "pause", "clock", "lose", "duplicate", "delay", "cut"];
    /// In the order of [`FaultKind::WORDS`].
    pub(crate) const ALL: [FaultKind; 9] = {
        use FaultKind::{Clock, Crash, Cut, Delay, Disk, Down, Duplicate, Lose, Pause};
        [Crash, Down, Disk, Pause, Clock, Lose, Duplicate, Delay, Cut]
    };

    pub(crate) fn is_of_nodes(self) -> bool {
        use FaultKind::{Cut, Delay, Duplicate, Lose};
        !matches!(self, Lose | Duplicate | Delay | Cut)
    }
}

/// One item of a `tolerate` line, such as `crash 1 of Broker`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tolerance {
    pub fault: FaultKind,
    /// The most nodes with this fault. For clocks, the largest error in ms.
    pub most: Option<u32>,
    /// The node type that it is limited to.
    pub role: Option<u16>,
}
