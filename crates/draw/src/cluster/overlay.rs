//! What belongs to no single node: the headings of columns, pointers, marks, and cells with a
//! drawing of their own.

use std::rc::Rc;

use splitbrain_presentation::cluster::description::Description;
use splitbrain_presentation::shown::Item;
use splitbrain_sim::protocol::NodeId;
use splitbrain_stage::Stage;
use splitbrain_stage::state::State;
use yew::prelude::*;

use crate::cluster::cells::{CellClick, Cells};
use crate::cluster::items::{heading, mark, pointer};
use crate::cluster::shapes::words;
use crate::svg::layer;

pub(super) struct OverlayProps {
    pub stage: Rc<Stage>,
    pub state: Rc<State>,
    pub cells: Option<Rc<dyn Cells>>,
    /// A number that changes when nodes slide, after which the overlay fades in.
    pub revision: u32,
    pub on_click: Option<Callback<CellClick>>,
}

impl PartialEq for OverlayProps {
    fn eq(&self, other: &OverlayProps) -> bool {
        let address = |cells| Rc::as_ptr(cells) as *const ();
        Rc::ptr_eq(&self.stage, &other.stage)
            && (self.state.heads == other.state.heads && self.state.marks == other.state.marks)
            && self.cells.as_ref().map(address) == other.cells.as_ref().map(address)
            && (self.cells.is_none() || Rc::ptr_eq(&self.state, &other.state))
            && self.on_click == other.on_click
    }
}

pub(super) fn overlay(props: &OverlayProps) -> Html {
    let OverlayProps { stage, state, .. } = props;
    let mut shapes: Vec<Html> = state.heads.iter().map(heading).collect();
    shapes.extend(
        state.earlier.map(|(room, _)| words("column earlier", room.centre(), "middle", "‹")),
    );
    shapes.extend(state.marks.iter().map(mark));
    let cells = props.cells.as_ref().map(|cells| cells.draw(stage, state, props.on_click.as_ref()));
    let keyed =
        html! { <g key={props.revision} class="cells late"><g>{ for shapes }</g>{ cells }</g> };
    layer(stage.size, html! { { for [keyed] } })
}

/// The pointers of all nodes. They lie under the messages that take the same routes.
pub(super) fn pointers(description: &Description, stage: &Stage) -> Html {
    let mut shapes = Vec::new();
    for (id, node) in (0..).map(NodeId).zip(&description.nodes) {
        for item in &node.items {
            if let Item::Pointer(target) = item.item
                && target.index() < stage.rows.len()
            {
                shapes.push(pointer(stage.route((id, target))));
            }
        }
    }
    html! { <g>{ for shapes }</g> }
}
