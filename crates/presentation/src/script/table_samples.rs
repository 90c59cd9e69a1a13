//! The plotted rows of a table, sampled at even times of a run.

use splitbrain_sim::time::Time;

use crate::player::{Moment, Player};
use crate::script::allowance::Allowance;
use crate::script::table::Table;

/// The most samples of a run. Each takes a short replay.
const SAMPLES_MAX: u64 = 120;
const STEP_MIN_US: u64 = 1_000;

#[derive(Default)]
pub struct TableSamples {
    step_us: u64,
    /// The samples, `step_us` apart from time 0. Each has the values of the plotted cells.
    taken: Vec<Vec<i64>>,
}

impl TableSamples {
    /// Takes the missing samples up to `now`, as far as a script's allowance of steps lasts. The
    /// step doubles as the run grows. All calls must be about the same run.
    pub fn extend(&mut self, player: &dyn Player, now: Time, until: Time) {
        let step_us =
            STEP_MIN_US * (until.us() / (STEP_MIN_US * SAMPLES_MAX) + 1).next_power_of_two();
        if step_us != self.step_us {
            *self = TableSamples { step_us, taken: Vec::new() };
        }
        let allowance = Allowance::of(player);
        let times = (self.taken.len() as u64..).map(|nth| Time(nth * step_us));
        for time in times.take_while(|time| *time <= now && allowance.is_left()) {
            let table = player.script().and_then(|script| {
                script.table(Moment { applied: player.events_until(time), time })
            });
            let cells = table.iter().flat_map(Table::plotted).flat_map(|row| row.numbers);
            self.taken.push(cells.map(|(_, number)| number).collect());
        }
    }

    /// The points of one curve until `now`, as time and value. `nth` counts only the cells of the
    /// table that are plotted, from 0.
    pub fn curve(&self, nth: usize, now: Time) -> Vec<(Time, i64)> {
        let times = (0..).map(|index| Time(index * self.step_us)).take_while(|time| *time <= now);
        times.zip(&self.taken).filter_map(|(time, row)| Some((time, *row.get(nth)?))).collect()
    }
}
