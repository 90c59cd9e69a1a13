//! A node's label with its items under it, each after its heading.

use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::cluster::description::DescribedItem;
use splitbrain_presentation::shown::{Item, Slot, SlotKind};

use crate::cell;
use crate::columns::STACK_LINE;
use crate::count::{self, Form, SOCKET_HEIGHT};
use crate::label::{Edge, Label, Packing};
use crate::slots::{GAP, item_width};
use crate::state::{Contents, NodeState, Placed, Words};
use crate::text::{LINE_HEIGHT, plain_width};

/// The space between two items.
const BETWEEN: f64 = 3.0;
/// The least width that a cell without a heading asks for.
const UNHEADED_MIN: f64 = 40.0;

struct Line<'a> {
    item: &'a DescribedItem,
    heading: String,
    width: f64,
    height: f64,
}

/// The state of a row whose label has all of its room. What it shows is centred on its node.
pub(super) fn fit(contents: Contents, index: usize) -> NodeState {
    let (row, node) = (&contents.stage.rows[index], &contents.description.nodes[index]);
    let room = row.label.unwrap_or_default();

    let mut lines = Vec::new();
    for slot in &node.slots.slots {
        let items: Vec<&DescribedItem> = node.items_in(slot).collect();
        for item in &items[items.len().saturating_sub(slot.columns())..] {
            lines.push(line(contents, slot, item, room.width()));
        }
    }

    // Spare height lets long cells take more lines, from the top down.
    let mut spare = room.height() - LINE_HEIGHT - STACK_LINE * lines.len() as f64;
    for line in &mut lines {
        if let Item::Cell(it) = &line.item.item {
            let most = 1 + (spare.max(0.0) / cell::LINE_HEIGHT) as usize;
            let added = cell::LINE_HEIGHT
                * cell::lines(it, line.width, most, contents.lang).len().saturating_sub(1) as f64;
            line.height += added;
            spare -= added;
        }
    }

    // The label gets what the items leave.
    let below: f64 = lines.iter().map(|line| line.height).sum();
    let above = Rect { bottom: room.bottom - below, ..room };
    let label = Label::fitted(&contents.phrases[index], &above, Packing::LineEach);
    let mut state = NodeState { label, ..NodeState::default() };

    let label_height = LINE_HEIGHT * state.label.lines.len() as f64;
    let top = (row.at.y - (label_height + below) / 2.0).round();
    let next_to_node = if row.is_left { Edge::Right } else { Edge::Left };
    state.label.move_to(&room, top, next_to_node);
    add_lines(contents, &lines, &Rect { top: top + label_height, ..room }, row.is_left, &mut state);
    state
}

fn line<'a>(contents: Contents, slot: &Slot, item: &'a DescribedItem, room: f64) -> Line<'a> {
    let Contents { cluster, lang, .. } = contents;
    let mut heading = match slot.kind {
        SlotKind::Single => slot.heading.get(lang).to_string(),
        _ => item.heading.get(lang).to_string(),
    };
    let (least, wish) = match &item.item {
        Item::Cell(it) => {
            let usual = if heading.is_empty() { UNHEADED_MIN } else { item_width(slot) };
            (cell::least_width(it, lang), cell::whole_width(it, lang).max(usual))
        }
        Item::Count(it) => {
            let [least, names, wish] = [Form::Fraction, Form::Names, Form::Reports]
                .map(|form| count::width(it, form, cluster, lang));
            if heading.is_empty() {
                heading = contents.noun(it, room - GAP - names);
            }
            (least, wish)
        }
        _ => (item_width(slot), item_width(slot)),
    };

    // The heading gives way to its item.
    let mut beside = room - plain_width(&heading) - GAP;
    if heading.is_empty() || beside < least {
        heading = String::new();
        beside = room;
    }
    Line { item, heading, width: wish.min(beside), height: STACK_LINE }
}

/// Adds the lines from the top of a room. Their items begin at one edge, as far as they can.
fn add_lines(
    contents: Contents,
    lines: &[Line],
    room: &Rect,
    is_left: bool,
    state: &mut NodeState,
) {
    let headed = lines.iter().filter(|line| !line.heading.is_empty());
    let widest = headed.map(|line| line.width).fold(0.0, f64::max);

    let mut top = room.top + BETWEEN;
    for line in lines {
        let earliest = room.left
            + if line.heading.is_empty() { 0.0 } else { plain_width(&line.heading) + GAP };
        let left = match is_left {
            true if line.heading.is_empty() => room.right - line.width,
            true => (room.right - widest).max(earliest),
            false => earliest,
        };
        let own = Rect::new(left, top, line.width, line.height - BETWEEN);

        if !line.heading.is_empty() {
            let end = Point::new(left - GAP, own.centre().y);
            state.heads.push(Words::new(line.heading.clone(), end, 1.0));
        }
        state.items.push(match &line.item.item {
            Item::Count(count) => {
                let own = Rect { bottom: own.centre().y + SOCKET_HEIGHT / 2.0, ..own };
                contents.place_count(line.item, count, &own)
            }
            _ => Placed {
                place: line.item.place,
                room: own,
                item: Some(line.item.clone()),
                sockets: Vec::new(),
            },
        });
        top += line.height;
    }
}
