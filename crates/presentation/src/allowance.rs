//! An allowance of steps for looking at many events at once. To show an event or a state, a script
//! runs again, and it may take long.

use crate::player::Player;

/// The steps of one allowance: a few milliseconds in a browser.
pub const STEPS_AT_ONCE: u64 = 80_000;

/// What a player may take from now on. Only scripts take steps.
pub struct Allowance<'a> {
    player: &'a dyn Player,
    ends_at: u64,
}

impl<'a> Allowance<'a> {
    pub fn of(player: &'a dyn Player) -> Allowance<'a> {
        Allowance { player, ends_at: player.steps_taken() + STEPS_AT_ONCE }
    }

    /// A quarter of that, for work that shares its task with other work.
    pub fn small(player: &'a dyn Player) -> Allowance<'a> {
        Allowance { player, ends_at: player.steps_taken() + STEPS_AT_ONCE / 4 }
    }

    pub fn is_left(&self) -> bool {
        self.player.steps_taken() < self.ends_at
    }
}
