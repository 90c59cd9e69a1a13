//! Finds the events that executed the script line under the pointer or caret. Each event has to be
//! re-executed to learn its lines, so a run is scanned in batches.

use std::rc::Rc;

use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_presentation::script::allowance::Allowance;
use splitbrain_script::error::LineStarts;

use crate::state::editor::{EditorMsg, PointedLine};
use crate::state::model::Model;
use crate::state::msg::{Cmd, Msg};

/// The most events scanned in one batch.
const EVENTS_AT_ONCE: u32 = 16;
/// Only the first this many events of a run are scanned.
const EVENTS_MAX: u32 = 4_000;

pub fn point(model: &mut Model, line: Option<u32>) -> Vec<Cmd> {
    let generation = model.generation;
    let pointed = &mut model.editor.pointed_line;
    pointed.line = line;
    // A scan of this run has already begun, or no line needs one.
    if line.is_none() || pointed.generation == generation {
        pointed.find();
        return Vec::new();
    }
    *pointed = PointedLine { line, generation, ..PointedLine::default() };
    read(model)
}

/// Scans the next batch of events, and schedules another if any remain.
pub fn read(model: &mut Model) -> Vec<Cmd> {
    let (Some(scripts), Some(run)) = (SCRIPTS.get(), model.run()) else { return Vec::new() };
    if model.editor.pointed_line.generation != model.generation {
        return Vec::new();
    }

    let starts = LineStarts::of((scripts.text)(&run.scenario));
    let first = model.editor.pointed_line.read;
    let end = run.events.min(EVENTS_MAX);

    let player = run.player.borrow();
    let allowance = Allowance::of(&**player);
    let mut ran = Vec::new();
    let mut last = first;
    while last < end.min(first + EVENTS_AT_ONCE) && allowance.is_left() {
        ran.extend(
            player
                .script()
                .map_or_else(Vec::new, |script| script.ran(last))
                .iter()
                .map(|part| (starts.index(part.range.0), last)),
        );
        last += 1;
    }
    drop(player);

    model.editor.pointed_line.ran.extend(ran);
    model.editor.pointed_line.read = last;
    model.editor.pointed_line.find();

    if last == end {
        return Vec::new();
    }
    vec![Cmd::Wait(0, Box::new(Msg::Editor(EditorMsg::LinesRead)))]
}

impl PointedLine {
    /// Sets `events` to the scanned events that executed the pointed line.
    fn find(&mut self) {
        let of_line = self.ran.iter().filter(|(line, _)| Some(*line) == self.line);
        let mut events: Vec<u32> = of_line.map(|(_, event)| *event).collect();
        events.dedup();
        if events != *self.events {
            self.events = Rc::new(events);
        }
    }
}
