//! Simulates variants of a scenario within a budget, in slices.

use std::task::Poll;

use splitbrain_catalog as catalog;
use splitbrain_presentation::player::Player;
use splitbrain_scenario::scenario::Scenario;

/// The most events, and steps of a script, that the reruns for one question take together.
const EVENTS_MAX: u32 = 50_000;
const STEPS_MAX: u64 = 20_000_000;
/// What opening a run costs, in events.
const OPENING_EVENTS: u32 = 500;

/// Returns to the caller of the narrator once, so that it can stop if its time is up.
pub(super) fn pause() -> impl Future<Output = ()> {
    let mut is_over = false;
    std::future::poll_fn(move |_| match std::mem::replace(&mut is_over, true) {
        true => Poll::Ready(()),
        false => Poll::Pending,
    })
}

/// A runner of variants of a scenario, such as the same run without one fault. It counts their
/// events and script steps, and gives up once the total exceeds a fixed limit.
#[derive(Default)]
pub(super) struct Reruns {
    events: u32,
    steps: u64,
}

impl Reruns {
    /// Simulates a scenario to its end; `None` if it is invalid or exceeds the budget.
    pub async fn run(&mut self, scenario: &Scenario) -> Option<Box<dyn Player>> {
        self.run_until(scenario, &|_| false).await
    }

    /// Like [`Reruns::run`], but may stop as soon as the run `is_decided`.
    pub async fn run_until(
        &mut self,
        scenario: &Scenario,
        is_decided: &dyn Fn(&dyn Player) -> bool,
    ) -> Option<Box<dyn Player>> {
        self.events += OPENING_EVENTS;
        if self.is_spent() {
            return None;
        }
        let mut player = catalog::open(scenario).ok()?;
        while !self.is_spent() {
            pause().await;
            let steps = player.steps_taken();
            let is_finished = player.advance(1).finished;
            self.events += 1;
            self.steps += player.steps_taken() - steps;
            if is_finished || is_decided(&*player) {
                return (!player.progress().is_full).then_some(player);
            }
        }
        None
    }

    fn is_spent(&self) -> bool {
        self.events >= EVENTS_MAX || self.steps >= STEPS_MAX
    }
}
