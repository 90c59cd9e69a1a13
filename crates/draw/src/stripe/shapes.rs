//! The SVG elements of a stripe, for the page and for saved figures.

use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::topics::stripe::Stripe;
use splitbrain_sim::protocol::NodeId;
use splitbrain_stage::Stage;
use splitbrain_stage::text::{LINE_HEIGHT, lines};
use yew::prelude::*;

use crate::cluster::shapes::{path, rounded, words};
use crate::stripe::{BitCells, BitIndex, labels};
use crate::svg::{area, is_press, polyline};

const PITCH_MAX: f64 = 29.0;
const MARGIN: f64 = 10.0;
/// The 256 secrets are a grid of this many columns, with two lines of text under it.
const SECRET_COLUMNS: u8 = 64;
const SECRET_HEIGHT: f64 = 8.0;
const SECRETS_HEIGHT: f64 = 4.0 * SECRET_HEIGHT + 2.0 * LINE_HEIGHT;

/// How the picture reacts in the page.
pub(super) struct Controls<'a> {
    /// The prefix of the bits' ids.
    pub id: &'a str,
    /// The bit that the arrow keys have reached.
    pub cursor: BitIndex,
    /// `None` if the run is read-only.
    pub on_bit: Option<Callback<BitIndex>>,
    pub on_key: Callback<KeyboardEvent>,
    pub on_share: Callback<NodeId>,
}

impl Controls<'_> {
    fn id_of(&self, at: BitIndex) -> String {
        format!("{}-{}-{}", self.id, at.row, at.column)
    }
}

/// The places of a word's bits. They depend on no text, so a bit stays under the pointer.
struct Slots {
    lines: usize,
    per_line: usize,
    pitch: f64,
}

impl Slots {
    fn new(cells: &BitCells, width: f64) -> Slots {
        let lines = cells.lines().count(width);
        let per_line = cells.lines().cells.div_ceil(lines);
        Slots { lines, per_line, pitch: (width / per_line as f64).min(PITCH_MAX) }
    }

    fn at(&self, room: &Rect, index: usize) -> Rect {
        let (line, column) = ((index / self.per_line) as f64, (index % self.per_line) as f64);
        let height = room.height() / self.lines as f64;
        Rect::new(room.left + self.pitch * column, room.top + height * line, self.pitch, height)
    }
}

pub(super) fn draw(cells: &BitCells, stage: &Stage, controls: Option<&Controls>) -> Html {
    let (stripe, slots) = (&cells.stripe, Slots::new(cells, stage.heads.width()));
    let (mut shapes, mut all) = (Vec::new(), Vec::new());

    // The checkbox comes first. Behind hidden bits it would seem to belong to the next disk.
    let first_bit = usize::from(stripe.has_shares);
    for (row, shard) in stripe.shards.iter().enumerate() {
        let Some(room) = stage.row(shard.node).cells else { continue };
        let is_shown = cells.shows_bits(shard);
        if is_shown || controls.is_some() {
            let bit = |column| {
                let hit = slots.at(&room, first_bit + column);
                bit(cells, BitIndex { row, column }, &hit, controls)
            };
            let class = classes!("word", (!is_shown).then_some("resting"));
            all.push(html! { <g {class}>{ for (0..shard.bits.len()).map(bit) }</g> });
        }
        if stripe.has_shares {
            shapes.push(checkbox(cells, shard.node, &slots.at(&room, 0), controls));
        }
    }

    html! {
        <g class="stripe" role="group" aria-label={stripe.title.get(cells.lang).to_string()}>
            { bits(cells, all, controls) }
            <g>{ for shapes }</g>
            if stripe.has_shares {
                // No route reaches below the rows, so the secrets take the whole width.
                <g>{ for secrets(cells, &Rect { left: MARGIN, ..stage.totals }) }</g>
            }
        </g>
    }
}

pub(super) fn totals_height(stripe: &Stripe) -> f64 {
    if stripe.has_shares { SECRETS_HEIGHT } else { 0.0 }
}

fn secrets(cells: &BitCells, room: &Rect) -> Vec<Html> {
    let pitch = room.width() / f64::from(SECRET_COLUMNS);
    let mut shapes = Vec::new();
    for secret in 0..=u8::MAX {
        let [column, row] = [secret % SECRET_COLUMNS, secret / SECRET_COLUMNS].map(f64::from);
        let (left, top) = (room.left + pitch * column, room.top + SECRET_HEIGHT * row);
        let possible = cells.selected.secrets.contains(&secret).then_some("possible");
        let square = Rect::new(left, top, pitch - 1.0, SECRET_HEIGHT - 1.0);
        shapes.push(area(&square, classes!("secret", possible)));
    }
    for (text, above) in lines(&labels::secrets(cells), room.width(), 2).iter().zip([1.5, 0.5]) {
        let y = room.top + SECRETS_HEIGHT - LINE_HEIGHT * above;
        shapes.push(words("role", Point::new(room.left, y), "start", text));
    }
    shapes
}

fn checkbox(cells: &BitCells, node: NodeId, hit: &Rect, controls: Option<&Controls>) -> Html {
    let (Point { x, y }, is_selected) = (hit.centre(), cells.selected.disks.contains(&node));
    let tick = [(-4.0, 0.0), (-1.0, 3.0), (4.0, -3.5)].map(|(dx, dy)| Point::new(x + dx, y + dy));
    let onclick = controls.map(|controls| controls.on_share.reform(move |_| node));
    let onkeydown = controls.map(|controls| {
        let on_share = controls.on_share.clone();
        move |event: KeyboardEvent| {
            if is_press(&event) {
                on_share.emit(node);
            }
        }
    });
    html! {
        <g
            class={classes!("share", is_selected.then_some("selected"))} role="checkbox"
            tabindex="0" aria-checked={is_selected.to_string()}
            aria-label={labels::share(cells.name(node), cells.lang)} {onclick} {onkeydown}
        >
            { area(&Rect::around(hit.centre(), 14.0, 14.0), classes!("box")) }
            <path d={polyline(&tick)} />
            { area(hit, classes!("hit")) }
        </g>
    }
}

/// All bits as one tab stop, within which the arrow keys move.
fn bits(cells: &BitCells, all: Vec<Html>, controls: Option<&Controls>) -> Html {
    let is_editable = controls.is_some_and(|controls| controls.on_bit.is_some());
    let name = if is_editable { labels::EDITABLE_BITS } else { labels::BITS };
    let active = controls.filter(|controls| cells.bit(controls.cursor).is_some());
    html! {
        <g
            class={classes!("bits", is_editable.then_some("editable"))} role="application"
            tabindex="0" aria-label={name.get(cells.lang)}
            aria-activedescendant={active.map(|controls| controls.id_of(controls.cursor))}
            onkeydown={controls.map(|controls| controls.on_key.clone())}
        >
            { for all }
        </g>
    }
}

fn bit(cells: &BitCells, at: BitIndex, hit: &Rect, controls: Option<&Controls>) -> Html {
    let Some((shard, column, bit)) = cells.bit(at) else { return Html::default() };
    let radius = if column.is_check { hit.height() } else { 3.0 };
    let class = classes!(
        "bit",
        column.is_check.then_some("check"),
        bit.is_flipped.then_some("flipped"),
        controls.is_some_and(|controls| controls.cursor == at).then_some("cursor")
    );
    let on_bit = controls.and_then(|controls| controls.on_bit.as_ref());
    html! {
        <g
            {class} id={controls.map(|controls| controls.id_of(at))}
            role={if on_bit.is_some() { "button" } else { "img" }}
            aria-label={labels::bit(cells.name(shard.node), column, bit, cells.lang)}
            onclick={on_bit.map(|on_bit| on_bit.reform(move |_| at))}
        >
            { path("cell", rounded(*hit, -1.2, radius)) }
            { words("", hit.centre(), "middle", if bit.is_set { "1" } else { "0" }) }
            { area(hit, classes!("hit")) }
        </g>
    }
}
