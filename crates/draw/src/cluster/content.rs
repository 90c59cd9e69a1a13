//! The part of the stage that changes only with events: the description of the nodes.

use std::rc::Rc;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::cluster::description::{DescribedItem, Description};
use splitbrain_presentation::cluster::hidden::{Hidden, hide_in_description};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::script::table::{self, Table};
use splitbrain_presentation::shown::{Cell, Item, Slot, Slots, Tint, Tone};
use splitbrain_presentation::topics::logs::term_hue;

use crate::cluster::cells::{Cells, Summary};

const UNNAMED: StaticText = StaticText::same("");
/// The list that has a node's row of a script's table. The table may grow, so it asks for much
/// room.
const TABLE_ROW: Slot =
    Slot::ranked(u8::MAX, UNNAMED).with_letters(13).with_list_columns(4).otherwise(UNNAMED);
/// The one value of a node on the front page.
const LATEST: Slot = Slot::ranked(0, UNNAMED).with_letters(5);

#[derive(Default)]
pub struct Content {
    /// The number of events after which it was read.
    pub applied: u32,
    description: Rc<Description>,
    /// The description with the rows of the table, if all that it has are rows of nodes.
    tabulated: Option<Rc<Description>>,
    /// The table of a script.
    pub table: Option<Rc<Table>>,
    pub cells: Option<Rc<dyn Cells>>,
}

impl Content {
    pub fn at(player: &dyn Player, at: Moment, cells: Option<Rc<dyn Cells>>) -> Content {
        let (mut description, table) =
            (player.describe(at), player.script().and_then(|script| script.table(at)).map(Rc::new));
        if let Some(cells) = &cells {
            cells.complete(&mut description);
        }
        let tabulated =
            table.as_ref().and_then(|table| tabulated(&description, table)).map(Rc::new);
        Content { applied: at.applied, description: Rc::new(description), tabulated, table, cells }
    }

    /// The same content without the signs that a story hides.
    pub fn without(mut self, hidden: Hidden) -> Content {
        if !hidden.is_empty() {
            for description in [&mut self.description].into_iter().chain(&mut self.tabulated) {
                hide_in_description(Rc::make_mut(description), hidden);
            }
        }
        self
    }

    /// The content of a grid, which has room only for the summary of such cells.
    pub fn of_grid(cells: Option<Rc<dyn Cells>>) -> Content {
        Content { cells, ..Content::default() }
    }

    /// The content for facing columns, in which a server has only its latest value.
    pub fn abridged(mut self) -> Content {
        let description = Rc::make_mut(&mut self.description);
        description.marks.clear();
        for node in &mut description.nodes {
            let is_left = node.slots.is_left == Some(true);
            let first = if is_left { None } else { node.slots.slots.first() };
            let latest = first.and_then(|slot| node.items_in(slot).last()).cloned();
            let slots =
                if first.is_some() { Slots::new(&[LATEST]) } else { Slots::default().on_left() };
            node.items =
                Vec::from_iter(latest.map(|item| DescribedItem { place: LATEST.place(), ..item }));
            node.slots = Rc::new(slots);
        }
        self
    }

    /// The nodes. `is_wide` says that the stage has room for the columns of a table beside them.
    pub fn description(&self, is_wide: bool) -> &Rc<Description> {
        match &self.tabulated {
            Some(tabulated) if is_wide => tabulated,
            _ => &self.description,
        }
    }

    pub fn summary(&self) -> Option<Summary> {
        self.cells.as_ref()?.summary()
    }

    /// The table that stays whole, under the nodes.
    pub fn card(&self, is_wide: bool) -> Option<&Rc<Table>> {
        if is_wide && self.tabulated.is_some() { None } else { self.table.as_ref() }
    }
}

fn tabulated(description: &Description, table: &Table) -> Option<Description> {
    if table.nodes.is_empty() || !table.phases.is_empty() || table.plotted().next().is_some() {
        return None;
    }
    let mut description = description.clone();
    for (id, (_, cells)) in table.nodes.iter().zip(&table.rows) {
        let node = description.nodes.get_mut(id.index())?;
        // A script's own cells may say what its table does not, but there is room for one line.
        let own = node.items.iter().rev().find_map(|item| match &item.item {
            Item::Cell(cell) => Some(cell.text.clone()),
            _ => None,
        });
        node.detail = node.detail.take().filter(|detail| !detail.is_empty()).or(own);
        node.slots = Rc::new(Slots::new(&[TABLE_ROW]).on_right());
        node.items.clear();
        for (key, cell) in (1..).zip(cells) {
            let heading = table.columns.get(key as usize).cloned().unwrap_or_default();
            let item = DescribedItem::at(TABLE_ROW.at(key), heading, of_table(cell).into());
            // A table reads the whole world, so nothing says which of its cells a crash would take.
            node.items.push(DescribedItem { is_on_disk: true, ..item });
        }
    }
    Some(description)
}

fn of_table(table::Cell(text, tone): &table::Cell) -> Cell {
    let mut cell = Cell::new(LocalizedText::clone(text));
    cell.tone = match *tone {
        _ if text.is_empty() => Tone::Held,
        table::Tone::Plain | table::Tone::Plotted(_) => Tone::Held,
        table::Tone::Pending => Tone::Pending,
        table::Tone::Decided => Tone::Decided,
        table::Tone::Refused => Tone::Failed,
        table::Tone::Entry { term, is_committed } => {
            (cell.term, cell.tint) = (Some(term), Tint::Fixed(term_hue(term)));
            if is_committed { Tone::Decided } else { Tone::Pending }
        }
    };
    cell
}
