//! A large cluster as a grid on two canvases: one for the cells, of which only those that have
//! changed are painted again, and one for what moves over them.

mod cells;
pub mod curve;
pub mod figure;
pub mod labels;
pub mod marks;
mod overlay;
mod pointer;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::grid::Grid;
use splitbrain_layout::{Rect, Size};
use splitbrain_presentation::cluster::grid::GridView;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_sim::protocol::NodeId;
use yew::functional::Hook;
use yew::prelude::*;

use crate::cluster::Pressed;
use crate::grid::cells::{Cell, cells};
use crate::grid::marks::{Mark, Shape, outline};
use crate::grid::overlay::{Overlay, ring};
use crate::grid::pointer::{Drag, Handlers};
use crate::memo::memo_with_hooks;
use crate::surface::{SurfaceHandle, use_size};

/// What to do to a canvas, in this order.
pub struct Painting<'a> {
    /// The size of the canvas in CSS pixels, if it is new or has changed.
    pub resized: Option<Size>,
    pub cleared: &'a [Rect],
    pub marks: &'a [Mark],
}

/// Paints on a canvas element. The caller passes it, so that it is downloaded with the grid.
pub type Paint = fn(&NodeRef, &Painting);

/// What the picked tool acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aim {
    /// A node, or a message that is clicked exactly.
    Either,
    /// A node, or all nodes in a dragged rectangle.
    Areas,
    Messages,
}

pub struct GridProps {
    pub surface: SurfaceHandle,
    pub lang: Lang,
    /// The name of the theme: a canvas has to be painted again when that changes.
    pub theme: &'static str,
    pub cluster: Rc<ClusterInfo>,
    pub view: GridView,
    pub selected: Option<NodeId>,
    pub selected_message: Option<u32>,
    /// The node under the pointer, or the one that the arrow keys have reached.
    pub pointed: Option<NodeId>,
    /// The nodes that the note names.
    pub named: Vec<NodeId>,
    pub aim: Aim,
    /// Reduced motion: whole arrows instead of moving dots.
    pub still: bool,
    pub on_node: Callback<(NodeId, Pressed)>,
    pub on_message: Callback<(u32, Pressed)>,
    pub on_pointed: Callback<Option<NodeId>>,
    /// Called with the nodes in a rectangle, in ascending order.
    pub on_area: Callback<Vec<NodeId>>,
    pub on_ground: Callback<()>,
}

impl GridProps {
    fn overlay<'a>(&'a self, grid: &'a Grid) -> Overlay<'a> {
        let (still, selected_message) = (self.still, self.selected_message);
        Overlay { grid, cluster: &self.cluster, view: &self.view, still, selected_message }
    }
}

struct Painted(Rc<GridProps>, Paint);

/// Comparing the data would take longer than finding the cells that have changed.
impl PartialEq for Painted {
    fn eq(&self, other: &Painted) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

pub fn grid(props: GridProps, paint: Paint) -> Html {
    let painted = Painted(Rc::new(props), paint);
    memo_with_hooks("grid".into(), |painted, ctx| use_grid(painted).run(ctx), painted)
}

#[hook]
fn use_grid(painted: &Painted) -> Html {
    let Painted(props, paint) = painted;
    let (element, below, above) = (use_node_ref(), use_node_ref(), use_node_ref());
    let size = use_size(&props.surface, &element, (860.0, 400.0));
    let grid = Grid::new(props.view.faces.len(), Size::new(size.0, size.1));

    let drag = use_state_eq(|| None);
    let canvases = use_mut_ref(Canvases::default);
    let next = Canvases {
        made_for: Some((grid, props.theme)),
        cells: cells(&grid, &props.cluster, &props.view, props.lang),
        overlay: overlay(props, &grid, *drag),
    };
    let (elements, paint) = ([below.clone(), above.clone()], *paint);
    use_effect(move || canvases.borrow_mut().change_to(next, &grid, &elements, paint));

    let handlers = Handlers { props: props.clone(), element: element.clone(), grid, drag };
    let class = classes!("node-grid", "drawing", (props.aim == Aim::Areas).then_some("marking"));

    html! {
        <div
            ref={element} {class} role="application" tabindex="0"
            aria-label={labels::GRID.get(props.lang)} data-columns={grid.columns.to_string()}
            onpointerdown={handlers.on(Handlers::pressed)}
            onpointermove={handlers.on(Handlers::moved)}
            onpointerup={handlers.on(Handlers::released)}
            onpointercancel={handlers.on(Handlers::left)}
            onpointerleave={handlers.on(Handlers::left)} onblur={handlers.on(Handlers::left)}
            onkeydown={handlers.on(Handlers::key)}
        >
            <canvas ref={below} aria-hidden="true" />
            <canvas ref={above} aria-hidden="true" />
        </div>
    }
}

fn overlay(props: &GridProps, grid: &Grid, drag: Option<Drag>) -> Vec<Mark> {
    let mut marks = props.overlay(grid).marks();
    marks.extend(props.named.iter().map(|node| ring(grid, *node).tinted("--blue", 0.5)));
    let outlined = props.selected.into_iter().chain(props.pointed);
    marks.extend(outlined.map(|node| ring(grid, node).colored("--sel")));
    if let Some(Drag { from, to, .. }) = drag.filter(|drag| drag.has_moved) {
        let squares = grid.between(from, to).into_iter().map(|node| grid.cell(node));
        let joined = |all: Rect, one: Rect| Rect {
            right: all.right.max(one.right),
            bottom: one.bottom,
            ..all
        };
        if let Some(area) = squares.reduce(joined) {
            marks.push(Shape::Square(area).tinted("--red", 0.18));
            marks.push(Shape::dashed(outline(area), 2.0).colored("--red"));
        }
    }
    marks
}

/// What the canvases show.
#[derive(Default)]
struct Canvases {
    /// The layout and the theme; `None` before the first painting.
    made_for: Option<(Grid, &'static str)>,
    cells: Vec<Cell>,
    overlay: Vec<Mark>,
}

impl Canvases {
    fn change_to(&mut self, next: Canvases, grid: &Grid, canvases: &[NodeRef; 2], paint: Paint) {
        let resized = (self.made_for != next.made_for).then_some(grid.size);
        let (mut cleared, mut marks) = (Vec::new(), Vec::new());
        for (index, cell) in next.cells.iter().enumerate() {
            if resized.is_some() || self.cells[index] != *cell {
                let square = grid.cell(NodeId(index as u16));
                cleared.extend(resized.is_none().then_some(square));
                cell.draw(square, &mut marks);
            }
        }
        if !marks.is_empty() {
            paint(&canvases[0], &Painting { resized, cleared: &cleared, marks: &marks });
        }
        if resized.is_some() || self.overlay != next.overlay {
            let cleared = &[Rect::new(0.0, 0.0, grid.size.width, grid.size.height)];
            paint(&canvases[1], &Painting { resized, cleared, marks: &next.overlay });
        }
        *self = next;
    }
}
