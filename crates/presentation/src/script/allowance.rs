//! A budget of interpreter steps for work that inspects many events. Showing an event or a state of
//! a script runs the script again, which can be slow.

use crate::player::Player;

/// The interpreter steps in one allowance, which take a few milliseconds in a browser.
pub const STEPS_AT_ONCE: u64 = 80_000;

/// The interpreter steps that a player may still take. It never runs out for a built-in protocol,
/// because only scripts count steps.
pub struct Allowance<'a> {
    player: &'a dyn Player,
    ends_at: u64,
}

impl<'a> Allowance<'a> {
    pub fn of(player: &'a dyn Player) -> Allowance<'a> {
        Allowance { player, ends_at: player.steps_taken() + STEPS_AT_ONCE }
    }

    /// A quarter of the usual allowance, for work that shares a browser task with other work.
    pub fn small(player: &'a dyn Player) -> Allowance<'a> {
        Allowance { player, ends_at: player.steps_taken() + STEPS_AT_ONCE / 4 }
    }

    pub fn is_left(&self) -> bool {
        self.player.steps_taken() < self.ends_at
    }
}
