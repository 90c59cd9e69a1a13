//! Draws a plot's scene as SVG elements.

use splitbrain_draw::svg::{self, circle, cross, glyph, line, polyline, px};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::Glyph;
use yew::prelude::*;

use crate::layout::{BASELINE, Cell, Cursor, DEPTHS, Dot, Scene, Series, TextRole, hatching};

const GLYPHS: [Glyph; 5] =
    [Glyph::Disc, Glyph::Square, Glyph::Triangle, Glyph::Diamond, Glyph::Ring];
/// From this depth on, a cell needs text of the opposite color.
const DEEP: u8 = DEPTHS - 3;

pub fn scene(scene: &Scene) -> Html {
    let series = |class: &'static str, close: &'static str| {
        move |series: &Series| {
            let d = polyline(&series.points) + close;
            html! { <path class={classes!(class, style(series.style))} {d} /> }
        }
    };
    let hatches: Vec<[Point; 2]> = scene.hatched.iter().flat_map(hatching).collect();
    let texts = scene.texts.iter().map(|(role, label)| svg::text(label, text_class(*role)));
    let best = scene.cells.iter().filter(|cell| cell.is_best);
    html! {
        <g>
            { lines(&scene.grid, "gridlines") }
            <g>{ for scene.cells.iter().map(cell) }</g>
            <g>{ for scene.hatched.iter().map(|rect| svg::area(rect, classes!("unfinished"))) }</g>
            { lines(&hatches, "hatches") }
            <g>{ for best.map(|cell| rounded(&cell.rect, 1.0, classes!("best"))) }</g>
            <g>{ for scene.bands.iter().map(series("range", "z")) }</g>
            <g>{ for scene.curves.iter().map(series("curve", "")) }</g>
            <g>{ for scene.swatches.iter().map(series("sample", "")) }</g>
            { lines(&scene.whiskers, "whiskers") }
            { lines(&scene.open_whiskers, "open-whiskers") }
            <g>{ for scene.dots.iter().map(dot) }</g>
            { for scene.cursor.map(|at| cursor(at, "chosen")) }
            <g>{ for texts }</g>
        </g>
    }
}

pub fn cursor(cursor: Cursor, class: &'static str) -> Html {
    match cursor {
        Cursor::Ring { at, foot } => html! {
            <g {class}>
                <path class="guide" d={line(at, foot)} />
                <path class="marker" d={circle(at, Cursor::RADIUS)} />
            </g>
        },
        Cursor::Frame(rect) => {
            html! { <g {class}>{ rounded(&rect, -1.0, classes!("outline")) }</g> }
        }
    }
}

fn style(style: usize) -> String {
    if style == BASELINE { "s-baseline".into() } else { format!("s{style}") }
}

fn lines(lines: &[[Point; 2]], class: &'static str) -> Html {
    let d: String = lines.iter().map(|[from, to]| line(*from, *to)).collect();
    html! { if !lines.is_empty() { <path {class} {d} /> } }
}

fn rounded(rect: &Rect, inset: f64, class: Classes) -> Html {
    html! {
        <rect
            {class} x={px(rect.left + inset)} y={px(rect.top + inset)} rx="3"
            width={px(rect.width() - 2.0 * inset)} height={px(rect.height() - 2.0 * inset)}
        />
    }
}

fn cell(cell: &Cell) -> Html {
    rounded(&cell.rect, 0.0, classes!("cell", cell.depth.map(|depth| format!("d{depth}"))))
}

fn dot(dot: &Dot) -> Html {
    let (class, d) = match dot.is_unfinished {
        true => (classes!("point", "missing"), cross(dot.at, 3.5)),
        false => (classes!("point"), glyph(GLYPHS[dot.style % GLYPHS.len()], dot.at, 3.6)),
    };
    html! { <path class={classes!(class, style(dot.style))} {d} /> }
}

fn text_class(role: TextRole) -> Classes {
    match role {
        TextRole::Title => classes!("plot-title"),
        TextRole::Note => classes!("plot-note"),
        TextRole::Tick => classes!("plot-tick"),
        TextRole::Name(of) => classes!("plot-name", style(of)),
        TextRole::Beyond(of) => classes!("plot-beyond", style(of)),
        TextRole::Value { depth, is_best } => {
            classes!("plot-value", (depth >= DEEP).then_some("deep"), is_best.then_some("bold"))
        }
    }
}
