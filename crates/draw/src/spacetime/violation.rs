//! What the diagram shows of a violation: the messages that it rests on, and the part of the run
//! that is stuck or loops.

use splitbrain_presentation::notes::dead_end::DeadEnd;
use yew::prelude::*;

use crate::shapes::draw_shapes;
use crate::spacetime::laid_out::LaidOut;
use crate::spacetime::static_layer::arrow;
use crate::svg::{area, line, px};

/// The distance of the label from the edges of the marked area.
const LABEL_MARGIN: f64 = 5.0;
const LABEL_HEIGHT: f64 = 11.0;

/// The messages that the violation rests on, drawn again and bolder.
pub fn culprit_arrows(diagram: &LaidOut) -> Html {
    let arrows = diagram.scene.shapes.arrows.iter().zip(&diagram.content.window.messages);
    let culprits = arrows.filter(|(_, message)| diagram.highlight.is_culprit(message));
    let shapes: Vec<_> = culprits.map(|(shown, _)| arrow(diagram, shown)).collect();
    if shapes.is_empty() {
        return Html::default();
    }
    html! { <g class="arrows lit culprit">{ draw_shapes(shapes) }</g> }
}

/// A tint over all lanes from the start of the dead end, with its label at the far end.
pub fn dead_end(diagram: &LaidOut, dead_end: DeadEnd) -> Html {
    let (axes, plot) = (&diagram.axes, diagram.axes.plot());
    let from = axes.along(dead_end.from);
    if from > axes.end {
        return Html::default();
    }
    let across = if axes.down { (plot.left, plot.right) } else { (plot.top, plot.bottom) };
    let rect = axes.rect((from.max(axes.start), axes.end), across);
    let baseline = if axes.down { rect.bottom - LABEL_MARGIN } else { rect.top + LABEL_HEIGHT };
    html! {
        <g class="dead-end">
            { area(&rect, Classes::new()) }
            if from >= axes.start {
                <path d={line(axes.place(from, across.0), axes.place(from, across.1))} />
            }
            <text
                class="note fault" x={px(rect.right - LABEL_MARGIN)} y={px(baseline)}
                text-anchor="end"
            >
                { dead_end.label().get(diagram.lang) }
            </text>
        </g>
    }
}
