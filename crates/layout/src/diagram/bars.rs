//! Bars on the lanes: roles, client requests, held values and leases, and periods of downtime.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::cluster::roles::{RoleSpan, RoleStyle};
use splitbrain_presentation::events::diagram::content::Content;
use splitbrain_presentation::player::{Band, BandKind, ClusterInfo};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::Rect;
use crate::axes::Axes;
use crate::diagram::role_forms::role_forms;

/// Half of a bar's thickness, in px.
pub const BAR_HALF: f64 = 9.0;
/// Half of the thickness of a follower's line.
pub(super) const LINE_HALF: f64 = 1.5;
/// The thickness of the strip that stays visible of a bar covered by another, in px.
const COVERED: f64 = 3.0;
/// Shorter bars are left out, which bounds their number.
const LENGTH_MIN: f64 = 1.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub node: NodeId,
    pub kind: BarKind,
    /// Its ends on the time axis, in px; they may lie outside the visible part.
    pub along: (f64, f64),
    /// In order of time.
    pub labels: Vec<BarLabel>,
}

/// The text of a bar from the moment the playhead reaches `from` (in px on the time axis).
#[derive(Clone, Debug, PartialEq)]
pub struct BarLabel {
    pub from: f64,
    /// The whole text, then ever shorter forms.
    pub forms: Vec<String>,
}

/// What a bar stands for. `term` is the CSS class of a term's colour, and `colour` the index of a
/// value's colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarKind {
    Crashed,
    Paused,
    Blocked,
    Request(Request),
    Leader { term: &'static str },
    Candidate { term: &'static str },
    Held { colour: usize, is_belief: bool },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The invocation and response events. Without a response, both are the invocation.
    pub events: [u32; 2],
    pub colour: usize,
    pub has_failed: bool,
    /// The operation was invoked after the response that violates the guarantee being explained.
    pub is_unjudged: bool,
}

/// A visible part of a bar.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Piece {
    /// The index of the bar.
    pub bar: usize,
    pub rect: Rect,
    /// Another bar lies over it, so only a strip along the edge remains.
    pub is_covered: bool,
}

impl Bar {
    /// A bar whose label does not change over time.
    pub(crate) fn new(node: NodeId, kind: BarKind, along: (f64, f64), forms: Vec<String>) -> Bar {
        Bar { node, kind, along, labels: vec![BarLabel { from: f64::MIN, forms }] }
    }

    /// The bar's unabridged text with the playhead at `now`, in px.
    pub fn text(&self, now: f64) -> &str {
        let label = self.labels.iter().rfind(|label| label.from <= now);
        label.and_then(|label| label.forms.first()).map_or("", String::as_str)
    }
}

impl BarKind {
    /// The stacking order: a bar with a lower number covers one with a higher number.
    fn layer(self) -> u128 {
        match self {
            BarKind::Crashed => 0,
            BarKind::Paused => 1,
            BarKind::Blocked => 2,
            BarKind::Request(_) => 3,
            BarKind::Leader { .. } | BarKind::Candidate { .. } => 4,
            BarKind::Held { .. } => 5,
        }
    }

    fn is_fault(self) -> bool {
        matches!(self, BarKind::Crashed | BarKind::Paused | BarKind::Blocked)
    }
}

/// The start and end of a period on the time axis, in px. An open period ends at `f64::MAX`.
pub(crate) fn period(axes: &Axes, from: Time, to: Option<Time>) -> (f64, f64) {
    (axes.along(from), to.map_or(f64::MAX, |to| axes.along(to)))
}

/// The part of a range that is in view, unless it is too short to be seen.
pub(crate) fn in_view(axes: &Axes, (from, to): (f64, f64)) -> Option<(f64, f64)> {
    let (from, to) = (from.max(axes.start), to.min(axes.end));
    (to - from >= LENGTH_MIN).then_some((from, to))
}

/// The bars of roles and faults. The overlay may draw the first part of a role, with its values.
pub(super) fn bars(
    axes: &Axes,
    cluster: &ClusterInfo,
    content: &Content,
    overlay: &[Bar],
    lang: Lang,
) -> Vec<Bar> {
    let roles = content.roles.iter().filter_map(|span| {
        let mut bar = role_bar(axes, span, &cluster.nodes.get(span.node.index())?.name, lang)?;
        for part in overlay {
            if (part.node, part.kind, part.along.0) == (bar.node, bar.kind, bar.along.0) {
                bar.along.0 = part.along.1;
            }
        }
        (bar.along.0 < bar.along.1).then_some(bar)
    });
    let bands = content.window.bands.iter().filter_map(|band| band_bar(axes, band, lang));
    roles.chain(bands).collect()
}

fn role_bar(axes: &Axes, span: &RoleSpan, node: &str, lang: Lang) -> Option<Bar> {
    let (role, term) = (span.role, span.role.colour_class());
    let kind = match role.style {
        RoleStyle::Leader => BarKind::Leader { term },
        RoleStyle::Candidate => BarKind::Candidate { term },
        _ => return None,
    };
    let along = period(axes, span.from.time, span.to.map(|to| to.time));
    in_view(axes, along)?;
    Some(Bar::new(span.node, kind, along, role_forms(role, node, lang)))
}

pub(super) fn band_bar(axes: &Axes, band: &Band, lang: Lang) -> Option<Bar> {
    let (kind, text) = match band.kind {
        BandKind::Crashed => (BarKind::Crashed, StaticText::new("Crashed", "已崩溃")),
        BandKind::Paused => (BarKind::Paused, StaticText::new("Paused", "已暂停")),
        BandKind::Blocked => (BarKind::Blocked, StaticText::new("Blocked", "阻塞")),
        BandKind::CutOff | BandKind::Writing => return None,
    };
    Some(Bar::new(band.node, kind, period(axes, band.from, band.to), vec![text.get(lang).into()]))
}

/// The lines of followers, each with the CSS class of its term.
pub(super) fn term_lines(axes: &Axes, roles: &[RoleSpan]) -> Vec<(Rect, &'static str)> {
    let line = |span: &RoleSpan| {
        span.role.term.filter(|term| term.number > 0 && span.role.style == RoleStyle::Member)?;
        let along = in_view(axes, period(axes, span.from.time, span.to.map(|to| to.time)))?;
        Some((axes.on_lane(span.node, along, LINE_HALF), span.role.colour_class()))
    };
    roles.iter().filter_map(line).collect()
}

/// The ranges of the time axis that bars cover, by node. A node's ranges are sorted and disjoint.
pub(super) struct Occupied(Vec<Vec<(f64, f64)>>);

impl Occupied {
    /// The distance from the middle of a lane to the edge of what is drawn on it.
    pub fn edge(&self, node: NodeId, along: f64) -> f64 {
        let mut ranges = self.0.get(node.index()).into_iter().flatten();
        let is_on_bar = ranges.any(|(from, to)| from - 0.5 <= along && along <= to + 0.5);
        if is_on_bar { BAR_HALF } else { LINE_HALF }
    }
}

/// Cuts the bars into pieces that do not overlap. Within a layer, the later bar is on top.
///
/// Bars are visited from the top down, and each gets what is still free on its lane. A lane's taken
/// ranges stay sorted and disjoint, so one sweep over them finds the free parts.
pub(super) fn pieces(axes: &Axes, bars: &[Bar]) -> (Vec<Piece>, Occupied) {
    let mut order: Vec<usize> = (0..bars.len()).rev().collect();
    sort_by_number(&mut order, |index| bars[*index].kind.layer());

    let mut occupied = vec![Vec::<(f64, f64)>::new(); axes.lanes.len()];
    let mut pieces = Vec::new();
    let mut strips = Vec::new();
    for index in order {
        let Bar { node, kind, along, .. } = bars[index];
        let (Some((mut from, to)), Some(taken)) =
            (in_view(axes, along), occupied.get_mut(node.index()))
        else {
            continue;
        };
        let edge = axes.across(node.index()) + BAR_HALF;
        let mut free = Vec::new();
        for (begin, end) in taken.iter().copied() {
            let under = (begin.max(from), end.min(to));
            if under.0 >= under.1 {
                continue;
            }
            free.push((from, under.0));
            from = under.1;
            if !kind.is_fault() && under.1 - under.0 >= LENGTH_MIN {
                let rect = axes.rect(under, (edge - 1.0, edge - 1.0 + COVERED));
                strips.push(Piece { bar: index, rect, is_covered: true });
            }
        }
        free.push((from, to));
        for along in free.into_iter().filter(|(from, to)| to - from >= LENGTH_MIN) {
            taken.insert(taken.partition_point(|(begin, _)| *begin < along.0), along);
            let rect = axes.on_lane(node, along, BAR_HALF);
            pieces.push(Piece { bar: index, rect, is_covered: false });
        }
    }

    pieces.append(&mut strips);
    (pieces, Occupied(occupied))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::axes::View;

    #[test]
    fn a_pause_leaves_a_strip_of_the_role_under_it() {
        let view = View::all(Time::from_ms(100));
        let axes = Axes::new(&["S1"], Size::new(400.0, 100.0), false, view);
        let bar = |kind, along| Bar::new(NodeId(0), kind, along, Vec::new());
        let bars = [
            bar(BarKind::Leader { term: "term-1" }, (100.0, 300.0)),
            bar(BarKind::Paused, (150.0, 200.0)),
        ];
        let (pieces, occupied) = pieces(&axes, &bars);
        let found: Vec<_> = pieces
            .iter()
            .map(|piece| (piece.bar, piece.rect.left, piece.rect.right, piece.is_covered))
            .collect();
        let whole = [(1, 150.0, 200.0, false), (0, 100.0, 150.0, false), (0, 200.0, 300.0, false)];
        assert_eq!(found, [&whole[..], &[(0, 150.0, 200.0, true)]].concat());
        assert_eq!([90.0, 120.0].map(|at| occupied.edge(NodeId(0), at)), [LINE_HALF, BAR_HALF]);
    }
}
