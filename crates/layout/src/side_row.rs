//! The layout of one side's row in a comparison: a lane per client with bars for its operations,
//! and thin lanes for servers with bars for the periods in which they served. All rows share the
//! time axis.

use splitbrain_presentation::comparison::side_row::{SideRow, end_of, taken_us};
use splitbrain_presentation::events::lanes::{ClientOperation, Lanes, OperationEnd};
use splitbrain_presentation::player::BandKind;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::axes::Axes;
use crate::font::Font;
use crate::label_placer::{Anchor, Label, LabelPlacer};
use crate::lane_bars::text_of;
use crate::{Point, Rect};

/// The font of a bar that violates a property. The others are narrower.
const FONT: Font = Font::bold(12.0);
/// The y coordinate of the first client's lane, in px.
const FIRST: f64 = 30.0;
const CLIENTS_APART: f64 = 35.0;
const CLIENTS_TO_SERVERS: f64 = 29.0;
const SERVERS_APART: f64 = 14.0;
const BELOW: f64 = 13.0;
/// The bounds of the factor by which lane spacing is scaled to fit the row's height.
const TIGHT: f64 = 0.84;
const LOOSE: f64 = 1.2;
const HALF: f64 = 8.0;
const WIDTH_MIN: f64 = 3.0;

/// What a row shows.
pub struct Shown<'a> {
    pub row: &'a SideRow,
    pub lanes: &'a Lanes,
    /// The time up to which the run is drawn.
    pub until: Time,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct RowDrawing {
    pub lanes: Vec<RowLane>,
    /// Times in which a node was cut off, paused or down.
    pub bands: Vec<(BandKind, Rect)>,
    /// The periods in which a server led. The flag marks a run without a leader, where any running
    /// server may answer.
    pub in_charge: Vec<(Rect, bool)>,
    pub bars: Vec<RowBar>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowLane {
    pub node: NodeId,
    pub y: f64,
    pub is_client: bool,
    /// The lane's background, across the whole time axis.
    pub ground: Rect,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowBar {
    /// The position of the operation in the history.
    pub operation: usize,
    pub rect: Rect,
    pub is_late: bool,
    pub is_answered: bool,
    pub text: String,
    /// The text, if there is room for it.
    pub label: Option<Label>,
    /// The label with a late operation's latency, and whether it stands beside the bar.
    pub waited: Option<(Label, bool)>,
}

/// The minimum height of a row with this many clients and servers, in px.
pub fn least_height(clients: usize, servers: usize) -> f64 {
    (height(clients, servers) * TIGHT).ceil()
}

fn height(clients: usize, servers: usize) -> f64 {
    place_of_server(clients, servers.saturating_sub(1)) + BELOW
}

fn place_of_client(client: usize) -> f64 {
    FIRST + CLIENTS_APART * client as f64
}

fn place_of_server(clients: usize, server: usize) -> f64 {
    place_of_client(clients.saturating_sub(1)) + CLIENTS_TO_SERVERS + SERVERS_APART * server as f64
}

/// Lays out a row to fill the height of `axes`.
pub fn draw(axes: &Axes, shown: &Shown) -> RowDrawing {
    let lanes = lanes(axes, shown.row);
    let end = axes.along(shown.until).clamp(axes.start, axes.end);
    let stretch = |from: Time, to: Option<Time>| {
        let to = to.map_or(end, |to| axes.along(to).min(end));
        let from = axes.along(from).max(axes.start);
        (from < to).then_some((from, to))
    };

    let lane_of = |node: NodeId| lanes.iter().find(|lane| lane.node == node);
    let bands = shown.row.bands.iter().filter_map(|band| {
        let (left, right) = stretch(band.from, band.to)?;
        Some((band.kind, Rect { left, right, ..lane_of(band.node)?.ground }))
    });

    let serving = |node: NodeId, (left, right): (f64, f64)| {
        let y = lane_of(node)?.y;
        Some(Rect { left, right, top: y - 4.0, bottom: y + 4.0 })
    };
    let in_charge = shown.row.in_charge.iter().filter_map(|one| {
        let serving = serving(one.node, stretch(one.from, one.to)?)?;
        Some((serving, false))
    });
    let mut in_charge: Vec<(Rect, bool)> = in_charge.collect();

    // If no operation was answered, a leader may simply never have been elected.
    let has_answers = shown.lanes.operations.iter().any(|one| one.answered().is_some());
    if shown.row.in_charge.is_empty() && has_answers {
        for node in &shown.row.servers {
            let pale = |(from, to)| Some((serving(*node, stretch(from, to)?)?, true));
            in_charge.extend(shown.row.running(*node).into_iter().filter_map(pale));
        }
    }

    let bars = bars(axes, shown, &|node| Some(lane_of(node)?.y));
    RowDrawing { bands: bands.collect(), in_charge, bars, lanes }
}

fn lanes(axes: &Axes, row: &SideRow) -> Vec<RowLane> {
    let (clients, servers) = (row.clients.len(), row.servers.len());
    let stretch = (axes.size.height / height(clients, servers)).clamp(TIGHT, LOOSE);
    let lane = |node: &NodeId, y: f64, half: f64, is_client: bool| {
        let (y, half) = (y * stretch, half * stretch);
        let ground = Rect { left: axes.start, right: axes.end, top: y - half, bottom: y + half };
        RowLane { node: *node, y, is_client, ground }
    };
    let clients_lanes = row.clients.iter().enumerate();
    let clients_lanes =
        clients_lanes.map(|(at, node)| lane(node, place_of_client(at), CLIENTS_APART / 2.0, true));
    let servers_lanes = row.servers.iter().enumerate();
    let servers_lanes = servers_lanes
        .map(|(at, node)| lane(node, place_of_server(clients, at), SERVERS_APART / 2.0, false));
    clients_lanes.chain(servers_lanes).collect()
}

fn bars(axes: &Axes, shown: &Shown, y_of: &dyn Fn(NodeId) -> Option<f64>) -> Vec<RowBar> {
    let operations = shown.lanes.operations.iter().enumerate();
    let begun = operations.filter(|(_, one)| one.asked.time <= shown.until);

    let bar = |(place, one): (usize, &ClientOperation)| {
        let y = y_of(one.client)?;
        let ended = end_of(one).filter(|end| *end <= shown.until);
        let left = axes.along(one.asked.time);
        let right = axes.along(ended.unwrap_or(shown.until)).max(left + WIDTH_MIN);
        let is_answered = ended.is_some() && matches!(one.end, OperationEnd::Answered(_));
        Some(RowBar {
            operation: place,
            rect: Rect { left, right, top: y - HALF, bottom: y + HALF },
            is_late: shown.row.is_late(one, shown.until),
            is_answered,
            text: text_of(shown.lanes, one, is_answered).0,
            label: None,
            waited: None,
        })
    };
    let mut bars: Vec<RowBar> = begun.filter_map(bar).collect();

    let mut placer =
        LabelPlacer::new(Rect::new(axes.start - 12.0, 0.0, axes.size.width, axes.size.height));
    // A label may come close to a bar.
    let core = |rect: Rect| Rect { top: rect.top + 2.0, bottom: rect.bottom - 2.0, ..rect };
    bars.iter().for_each(|bar| placer.reserve(core(bar.rect)));
    for bar in &mut bars {
        let operation = &shown.lanes.operations[bar.operation];
        let waited = format!("{} ms", (taken_us(operation, shown.until) + 500) / 1_000);
        add_labels(bar, bar.is_late.then_some(waited), &mut placer);
    }
    bars
}

/// Places an operation's text inside its bar or above it, and the latency `waited` inside the bar's
/// end or after it.
fn add_labels(bar: &mut RowBar, waited: Option<String>, placer: &mut LabelPlacer) {
    let Rect { left, right, top, .. } = bar.rect;
    let width = bar.rect.width();
    let base = top + HALF + 4.0;
    let length = FONT.width(&bar.text);
    let is_inside = length + 8.0 <= width;
    let label =
        |text: &str, x: f64, y: f64, anchor| Label::in_font(text, Point::new(x, y), anchor, FONT);
    let above = [
        label(&bar.text, (left + right) / 2.0, top - 3.0, Anchor::Middle),
        label(&bar.text, left, top - 3.0, Anchor::Start),
        label(&bar.text, right, top - 3.0, Anchor::End),
    ];
    bar.label = if is_inside {
        Some(label(&bar.text, left + 4.0, base, Anchor::Start))
    } else {
        placer.place(above)
    };
    bar.waited = waited.and_then(|waited| {
        let taken = if is_inside { length + 8.0 } else { 0.0 };
        if taken + FONT.width(&waited) + 8.0 <= width {
            return Some((label(&waited, right - 5.0, base, Anchor::End), false));
        }
        let behind = placer.place([label(&waited, right + 5.0, base, Anchor::Start)])?;
        Some((behind, true))
    });
}
