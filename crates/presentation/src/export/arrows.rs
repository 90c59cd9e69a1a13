//! The places of arrows in a sequence diagram. An arrow has one place, but its message is sent at
//! one time and received at another, and both have to be in order with what else happened at these
//! nodes. An arrow therefore stands where its message arrives, or further up: above what its sender
//! did after sending it, such as a crash.
//!
//! Not every run can be drawn in this way. Where two messages cross, one of them is drawn late, and
//! the diagram says so.
//! Charron-Bost, Mattern and Tel, "Synchronous, asynchronous, and causally ordered communication",
//! Distributed Computing 9 (1996): this is possible exactly if there is no "crown".

use std::collections::BTreeMap;
use std::mem;

use crate::export::ExportedEvent;
use crate::player::{EventCategory, Player};

/// The number of arrows that are moved up together at most.
const MOVED_MAX: usize = 200;

/// A line of the diagram, with the position of its event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Line {
    /// The message that this event delivers or loses. `is_late` if its sender did something shown
    /// above before the arrow.
    Arrow { event: usize, is_late: bool },
    /// Everything else that the event shows.
    Notes { event: usize },
}

/// Puts the lines of a diagram in order. `has_notes` says of each event whether it shows more than
/// an arrow.
pub fn in_order(player: &dyn Player, events: &[ExportedEvent], has_notes: &[bool]) -> Vec<Line> {
    let mut diagram = Diagram::new(player, events, has_notes);
    for (event, ExportedEvent { view, .. }) in events.iter().enumerate() {
        diagram.now = event;
        let arrow = diagram.arriving.get(&event).copied();
        if let Some(node) = view.node.filter(|_| arrow.is_some() || has_notes[event]) {
            diagram.draw_sent(node.index(), event);
        }
        if let Some(arrow) = arrow {
            let Arrow { from, sent, .. } = diagram.arrows[arrow];
            diagram.draw_sent(from, sent.unwrap_or(0));
            diagram.draw(arrow);
        }
        if has_notes[event] {
            diagram.lines.push(Line::Notes { event });
        }
    }
    diagram.lines
}

#[derive(Clone, Copy)]
struct Arrow {
    from: usize,
    to: usize,
    /// The position of the event that sends it; `None` if that is not in the diagram.
    sent: Option<usize>,
    /// The position of the event that delivers or loses it.
    ended: usize,
    is_lost: bool,
    place: Place,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Open,
    Drawn,
    /// It can't be drawn before something that its sender did later.
    Late,
}

/// What stands on a node's lane.
#[derive(Clone, Copy)]
enum Mark {
    Notes,
    Sent(usize),
    Received(usize),
}

struct Diagram {
    arrows: Vec<Arrow>,
    /// The arrow that ends in an event.
    arriving: BTreeMap<usize, usize>,
    /// The marks of each node with the positions of their events, in order.
    lanes: Vec<Vec<(usize, Mark)>>,
    /// For each lane, the number of marks that are drawn, without gaps.
    drawn: Vec<usize>,
    /// The position of the present event.
    now: usize,
    lines: Vec<Line>,
}

impl Diagram {
    fn new(player: &dyn Player, events: &[ExportedEvent], has_notes: &[bool]) -> Diagram {
        let nodes = player.cluster().nodes.len();
        let first = events.first().map_or(0, |event| event.view.index);
        let (mut arrows, mut arriving) = (Vec::new(), BTreeMap::new());
        let mut sent_in: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for (ended, ExportedEvent { view, .. }) in events.iter().enumerate() {
            let is_lost = view.kind == EventCategory::Lost;
            let is_end = is_lost || view.kind == EventCategory::Deliver;
            let message = view.message.filter(|_| is_end).and_then(|id| player.message(id));
            let Some(message) = message else { continue };
            let (from, to) = (message.name.from.index(), message.name.to.index());
            if from.max(to) >= nodes {
                continue;
            }
            let sent = message.sent_by.checked_sub(first).map(|sent| sent as usize);
            if let Some(sent) = sent {
                sent_in.entry(sent).or_default().push(arrows.len());
            }
            arriving.insert(ended, arrows.len());
            arrows.push(Arrow { from, to, sent, ended, is_lost, place: Place::Open });
        }
        let mut lanes = vec![Vec::new(); nodes];
        for (event, exported) in events.iter().enumerate() {
            if let Some(arrow) = arriving.get(&event).filter(|arrow| !arrows[**arrow].is_lost) {
                lanes[arrows[*arrow].to].push((event, Mark::Received(*arrow)));
            }
            let node = exported.view.node.and_then(|node| lanes.get_mut(node.index()));
            if let Some(lane) = node.filter(|_| has_notes[event]) {
                lane.push((event, Mark::Notes));
            }
            for arrow in sent_in.remove(&event).unwrap_or_default() {
                lanes[arrows[arrow].from].push((event, Mark::Sent(arrow)));
            }
        }
        let drawn = vec![0; nodes];
        Diagram { arrows, arriving, lanes, drawn, now: 0, lines: Vec::new() }
    }

    /// Draws the arrows that a node sent before the event, as far as that is possible.
    fn draw_sent(&mut self, node: usize, before: usize) {
        for mark in self.open_marks(node, before) {
            let Mark::Sent(arrow) = mark else { continue };
            // It may have been moved up with one before it.
            if self.arrows[arrow].place != Place::Open {
                continue;
            }
            let mut moved = Vec::new();
            if self.can_move(arrow, &mut Vec::new(), &mut moved) {
                moved.into_iter().for_each(|arrow| self.draw(arrow));
            } else {
                self.arrows[arrow].place = Place::Late;
            }
        }
    }

    fn draw(&mut self, arrow: usize) {
        let Arrow { ended, place, .. } = self.arrows[arrow];
        if place != Place::Drawn {
            self.lines.push(Line::Arrow { event: ended, is_late: place == Place::Late });
            self.arrows[arrow].place = Place::Drawn;
        }
    }

    /// The marks of a node before an event that are not drawn yet.
    fn open_marks(&mut self, node: usize, before: usize) -> Vec<Mark> {
        let lane = mem::take(&mut self.lanes[node]);
        while lane.get(self.drawn[node]).is_some_and(|(event, mark)| !self.is_open(*event, *mark)) {
            self.drawn[node] += 1;
        }
        let marks = lane[self.drawn[node]..].iter().take_while(|(event, _)| *event < before);
        let open = marks.filter(|(event, mark)| self.is_open(*event, *mark)).map(|(_, mark)| *mark);
        let open = open.collect();
        self.lanes[node] = lane;
        open
    }

    fn is_open(&self, event: usize, mark: Mark) -> bool {
        match mark {
            Mark::Notes => event >= self.now,
            Mark::Sent(arrow) => self.arrows[arrow].place == Place::Open,
            Mark::Received(arrow) => self.arrows[arrow].place != Place::Drawn,
        }
    }

    /// Whether an arrow can be drawn now, after others that have to come before it. `moved` gets
    /// them all in their order; `above` are the arrows that wait for this one.
    fn can_move(&mut self, arrow: usize, above: &mut Vec<usize>, moved: &mut Vec<usize>) -> bool {
        if moved.contains(&arrow) {
            return true;
        }
        let Arrow { from, to, sent, ended, is_lost, .. } = self.arrows[arrow];
        let Some(sent) = sent.filter(|sent| *sent < self.now) else { return false };
        if above.contains(&arrow) || above.len() + moved.len() >= MOVED_MAX {
            return false;
        }
        above.push(arrow);
        let mut first = self.open_marks(from, sent);
        if !is_lost {
            first.extend(self.open_marks(to, ended));
        }
        let is_free = first.into_iter().all(|mark| match mark {
            Mark::Notes => false,
            Mark::Sent(other) | Mark::Received(other) => self.can_move(other, above, moved),
        });
        above.pop();
        if is_free {
            moved.push(arrow);
        }
        is_free
    }
}
