//! The line of a script that is pointed at, and the events in which it ran. What runs in an event
//! is found by running it again, so that a long run is looked through bit by bit.

use std::rc::Rc;

use splitbrain_catalog::internal::SCRIPTS;
use splitbrain_presentation::allowance::Allowance;
use splitbrain_script::error::LineStarts;

use crate::state::editor::{EditorMsg, PointedLine};
use crate::state::model::Model;
use crate::state::msg::{Cmd, Msg};

/// So many events are looked through at once.
const EVENTS_AT_ONCE: u32 = 16;
/// Of longer runs the beginning counts.
const EVENTS_MAX: u32 = 4_000;

pub fn point(model: &mut Model, line: Option<u32>) -> Vec<Cmd> {
    let (generation, pointed) = (model.generation, &mut model.editor.pointed_line);
    pointed.line = line;
    // The events of this run are being looked through already.
    if line.is_none() || pointed.generation == generation {
        pointed.find();
        return Vec::new();
    }
    *pointed = PointedLine { line, generation, ..PointedLine::default() };
    read(model)
}

/// Looks through the next events, and asks for more if there are any.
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
    let (mut ran, mut last) = (Vec::new(), first);
    while last < end.min(first + EVENTS_AT_ONCE) && allowance.is_left() {
        ran.extend(player.ran(last).iter().map(|part| (starts.index(part.range.0), last)));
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
    /// Finds the events of the line among those that have been looked through.
    fn find(&mut self) {
        let of_line = self.ran.iter().filter(|(line, _)| Some(*line) == self.line);
        let mut events: Vec<u32> = of_line.map(|(_, event)| *event).collect();
        events.dedup();
        if events != *self.events {
            self.events = Rc::new(events);
        }
    }
}
