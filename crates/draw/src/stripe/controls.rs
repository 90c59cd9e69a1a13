//! The bits in the page: a cursor for the keyboard, and the shares that the reader has selected.

use std::rc::Rc;

use splitbrain_presentation::topics::stripe::Stripe;
use splitbrain_sim::protocol::NodeId;
use splitbrain_stage::Stage;
use yew::prelude::*;

use crate::cluster::cells::CellClick;
use crate::stripe::shapes::{self, Controls};
use crate::stripe::{BitCells, BitIndex, Live, Selected, labels};
use crate::svg::is_press;

pub(super) struct BitsProps {
    pub cells: BitCells,
    pub live: Rc<Live>,
    pub stage: Stage,
    pub on_click: Option<Callback<CellClick>>,
}

impl PartialEq for BitsProps {
    fn eq(&self, other: &BitsProps) -> bool {
        Rc::ptr_eq(&self.live, &other.live)
            && (&self.stage, &self.on_click) == (&other.stage, &other.on_click)
    }
}

#[hook]
pub(super) fn use_bits(props: &BitsProps) -> Html {
    let BitsProps { cells, live, stage, on_click } = props;
    let cursor = use_state_eq(BitIndex::default);
    let picked = use_state(|| cells.selected.disks.clone());
    let selected = Selected::new(&cells.stripe, &picked, &*live.possible_secrets);
    let here = nearest_bit(&cells.stripe, *cursor);

    let on_bit = on_click.clone().map(|on_click| {
        let (stripe, cursor) = (cells.stripe.clone(), cursor.setter());
        Callback::from(move |at: BitIndex| {
            cursor.set(at);
            if let Some(click) = flip(&stripe, at) {
                on_click.emit(click);
            }
        })
    });
    let on_key = on_key(cells.stripe.clone(), here, cursor.setter(), on_bit.clone());
    let on_share = Callback::from(move |disk| picked.set(toggled(&picked, disk)));
    let controls = Controls { id: &live.id, cursor: here, on_bit, on_key, on_share };

    let cells = BitCells { selected, ..cells.clone() };
    html! {
        <>
            { shapes::draw(&cells, stage, Some(&controls)) }
            <foreignObject width="1" height="1">
                <p
                    xmlns="http://www.w3.org/1999/xhtml" class="hidden" role="status"
                    aria-live={if live.is_announced { "polite" } else { "off" }}
                >
                    { status(&cells, here) }
                </p>
            </foreignObject>
        </>
    }
}

/// What a screen reader announces: the result of reading the disk at the cursor, and the summary.
fn status(cells: &BitCells, cursor: BitIndex) -> String {
    let disk = cells.stripe.shards.get(cursor.row).map(|shard| {
        format!("{}: {}.", cells.name(shard.node), labels::reading(shard, cells.lang))
    });
    let summary = cells.stripe.summary.get(cells.lang).to_string();
    let secrets = cells.stripe.has_shares.then(|| labels::secrets(cells));
    [disk, Some(summary), secrets].into_iter().flatten().collect::<Vec<_>>().join(" ")
}

fn on_key(
    stripe: Rc<Stripe>,
    here: BitIndex,
    cursor: UseStateSetter<BitIndex>,
    on_bit: Option<Callback<BitIndex>>,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        if let Some(next) = moved(&stripe, here, &event.key()) {
            event.prevent_default();
            event.stop_propagation();
            cursor.set(next);
        } else if let Some(on_bit) = &on_bit
            && is_press(&event)
        {
            on_bit.emit(here);
        }
    })
}

fn flip(stripe: &Stripe, at: BitIndex) -> Option<CellClick> {
    let shard = stripe.shards.get(at.row).filter(|shard| at.column < shard.bits.len())?;
    Some(CellClick::Bit(shard.node, stripe.columns.get(at.column)?.place))
}

/// The rows that have bits.
fn filled_rows(stripe: &Stripe) -> impl DoubleEndedIterator<Item = usize> {
    (0..stripe.shards.len()).filter(|row| !stripe.shards[*row].bits.is_empty())
}

/// Keeps the cursor on a bit after its disk is lost or the code has changed.
fn nearest_bit(stripe: &Stripe, at: BitIndex) -> BitIndex {
    let row = filled_rows(stripe).min_by_key(|row| row.abs_diff(at.row)).unwrap_or(0);
    BitIndex { row, column: at.column.min(stripe.columns.len().saturating_sub(1)) }
}

/// Where a key moves the cursor; `None` if it is not a navigation key.
fn moved(stripe: &Stripe, from: BitIndex, key: &str) -> Option<BitIndex> {
    let BitIndex { row, column } = from;
    let (row, column) = match key {
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowRight" => (row, column + 1),
        "ArrowUp" => (filled_rows(stripe).rfind(|above| *above < row).unwrap_or(row), column),
        "ArrowDown" => (filled_rows(stripe).find(|below| *below > row).unwrap_or(row), column),
        "Home" => (row, 0),
        "End" => (row, usize::MAX),
        _ => return None,
    };
    Some(nearest_bit(stripe, BitIndex { row, column }))
}

fn toggled(selected: &[NodeId], disk: NodeId) -> Vec<NodeId> {
    let others = selected.iter().copied().filter(|other| *other != disk);
    others.chain((!selected.contains(&disk)).then_some(disk)).collect()
}

#[cfg(test)]
mod tests {
    use splitbrain_presentation::topics::stripe::{Bit, BitColumn, ReadOutcome, Shard};

    use super::*;

    /// Three disks of two bits, of which the second is empty.
    fn stripe() -> Stripe {
        let column = |place: u32| BitColumn { label: place.to_string(), place, is_check: false };
        let shard = |(node, bits)| Shard {
            node: NodeId(node),
            name: Default::default(),
            bits: vec![Bit { is_set: false, is_flipped: false }; bits],
            reading: Default::default(),
            outcome: ReadOutcome::Correct,
            expected: None,
        };
        Stripe {
            title: Default::default(),
            columns: [7, 6].map(column).into(),
            shards: [(2, 2), (3, 0), (4, 2)].map(shard).into(),
            summary: Default::default(),
            details: Vec::new(),
            costs: Vec::new(),
            has_shares: false,
        }
    }

    #[test]
    fn the_cursor_skips_empty_disks_and_stops_at_the_edges() {
        let after = |keys: &[&str]| {
            let step = |at, key: &&str| moved(&stripe(), at, key);
            keys.iter().try_fold(BitIndex::default(), step).map(|at| (at.row, at.column))
        };
        assert_eq!(after(&["ArrowUp", "ArrowLeft"]), Some((0, 0)));
        assert_eq!(after(&["ArrowDown", "ArrowDown", "End", "ArrowRight"]), Some((2, 1)));
        assert_eq!(after(&["ArrowDown", "ArrowRight", "ArrowUp", "Home"]), Some((0, 0)));
        assert_eq!(after(&["k"]), None);
    }

    #[test]
    fn a_bit_flips_at_the_place_of_its_column() {
        assert_eq!(
            flip(&stripe(), BitIndex { row: 2, column: 1 }),
            Some(CellClick::Bit(NodeId(4), 6))
        );
        assert_eq!(flip(&stripe(), BitIndex { row: 1, column: 1 }), None);
    }
}
