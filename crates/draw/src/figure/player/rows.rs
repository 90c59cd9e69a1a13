//! The sides of a comparison as rows on one axis of time, each with its name and its verdict.

use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::side_row::least_height;
use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::comparison::side_row::SideRow;
use splitbrain_presentation::comparison::side_row::summary::summary;
use splitbrain_presentation::player::Moment;
use yew::prelude::*;

use crate::figure::player::fit::fitted;
use crate::figure::player::shapes::{MARGIN, NARROW};
use crate::figure::player::{PlayerFigure, Row, Side};
use crate::figure::text::paragraph;
use crate::side_row::{HEAD, RowLanes, lanes, ticks};
use crate::svg::{area, line, translation};

pub(super) const STYLES: &str = include_str!("../../../../../www/styles/rows.css");
const NAMES_WIDTH: f64 = 170.0;
const VERDICTS_WIDTH: f64 = 190.0;
/// The least height of a row that has only words, and what each client's lane adds to a row.
const WORDS_HEIGHT: f64 = 52.0;
const CLIENT_HEIGHT: f64 = 33.0;

/// The height at which the rows need not be scaled down.
pub(super) fn height(figure: &PlayerFigure, width: f64) -> f64 {
    let clients = figure.sides.iter().map(|side| {
        side.player.roles(Moment::default()).iter().filter(|role| role.style.is_client()).count()
    });
    let (head, least) = heights(width, clients.max().unwrap_or(0));
    head + least * figure.sides.len() as f64
}

/// The height of the axis, and the least height of a row with the lanes of so many clients.
fn heights(width: f64, clients: usize) -> (f64, f64) {
    match width < NARROW {
        true => (0.0, WORDS_HEIGHT),
        false => (HEAD, WORDS_HEIGHT.max(CLIENT_HEIGHT * clients as f64)),
    }
}

/// `None` unless every side has a row.
pub fn draw(figure: &PlayerFigure, first: Moment, room: &Rect) -> Option<Html> {
    let rows = figure.sides.iter().map(|side| Some((side, side.row.as_ref()?)));
    let rows: Vec<(&Side, &Row)> = rows.collect::<Option<_>>()?;

    let clients = rows.iter().map(|(_, row)| row.lanes.clients.len()).max()?;
    let has_lanes = room.width() >= NARROW;
    let (head, least) = heights(room.width(), clients);

    let names = rows.iter().flat_map(|(side, row)| {
        let nodes = row.lanes.clients.iter().chain(&row.lanes.servers);
        nodes.filter_map(|node| Some(side.player.cluster().nodes.get(node.index())?.name.as_str()))
    });
    let names: Vec<&str> = names.collect();

    let (drawing, placed) = fitted(room, &|size| {
        let height = ((size.height - head) / rows.len() as f64).max(least);
        let middle = size.width - NAMES_WIDTH - VERDICTS_WIDTH;
        let axes = has_lanes.then(|| {
            let axes = Axes::new(&names, Size::new(middle, 0.0), false, View::all(figure.end));
            Axes { size: Size::new(middle, height), ..axes }
        });
        let drawn = rows.iter().enumerate().map(|(index, shown)| {
            let room = Rect::new(0.0, head + height * index as f64, size.width, height);
            row(figure, *shown, figure.moment_of(index, first), &room, axes.as_ref())
        });
        let drawn: Vec<Html> = drawn.collect();
        let axis = axes.as_ref().map(|axes| between(0.0, ticks(axes, &[])));
        let size = Size::new(size.width, head + height * rows.len() as f64);
        Some((html! { <>{ axis }{ for drawn }</> }, size))
    })?;

    let ground = area(room, classes!("bar"));
    Some(html! { <><g class="saved">{ ground }</g>{ placed.group(drawing) }</> })
}

/// Without axes, only the name and the verdict.
fn row(
    figure: &PlayerFigure,
    (side, row): (&Side, &Row),
    at: Moment,
    room: &Rect,
    axes: Option<&Axes>,
) -> Html {
    let (cluster, judged, [name, more]) = (side.player.cluster(), &*row.judged, &side.row_names);
    let told = summary(&row.lanes, judged, cluster, at);

    let drawn = axes.map(|axes| {
        let SideRow { clients, servers, .. } = &*row.lanes;
        let has_servers = room.height() >= least_height(clients.len(), servers.len());
        let servers = if has_servers { servers.clone() } else { Vec::new() };
        let shown = RowLanes {
            cluster,
            judged,
            row: &SideRow { servers, ..SideRow::clone(&row.lanes) },
            at,
            now: at.time,
            until: figure.end,
            hides_future: false,
            selected: None,
            selected_event: None,
            has_tool: false,
            on_node: &Callback::noop(),
            on_event: &Callback::noop(),
        };
        between(room.top, lanes(&shown, axes))
    });

    let names_end = NAMES_WIDTH.min(room.width() / 2.0);
    let verdicts = if axes.is_some() { room.right - VERDICTS_WIDTH } else { names_end + 12.0 };
    let words = |left: f64, right: f64, class, heading: &str, more: &str| {
        let top = room.top + (room.height() - WORDS_HEIGHT) / 2.0;
        let above = Rect::new(left, top + 2.0, right - left, 17.0);
        let below = Rect { top: above.bottom, bottom: top + WORDS_HEIGHT, ..above };
        html! {
            <>
                { paragraph(class, &above, &[13.0, 12.0, 11.0], heading) }
                { paragraph("quiet", &below, &[11.0], more) }
            </>
        }
    };

    let [headline, sentence] = [&told.headline, &told.sentence].map(|text| text.get(figure.lang));
    let class = if told.is_bad { "bad" } else { "strong" };
    let edge = line(Point::new(room.left, room.top), Point::new(room.right, room.top));

    html! {
        <>
            { drawn }
            <g class="saved">
                <path class="cell" d={edge} />
                { words(MARGIN, names_end - 4.0, "strong", name, more) }
                { words(verdicts, room.right - MARGIN, class, headline, sentence) }
            </g>
        </>
    }
}

/// Puts a drawing between the columns, in the elements that the page's styles expect.
fn between(top: f64, drawing: Html) -> Html {
    html! {
        <g class="side-row" transform={translation(Point::new(NAMES_WIDTH, top))}>
            <g class="spacetime drawing">{ drawing }</g>
        </g>
    }
}
