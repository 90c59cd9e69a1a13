//! The plotted rows of a script's table, up to the playhead.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_draw::surface::use_size;
use splitbrain_layout::Size;
use splitbrain_presentation::script::table::Table;
use splitbrain_presentation::script::table_samples::TableSamples;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::state::model::SharedPlayer;
use crate::tool::toolbox::registered;
use crate::ui::context::{RenderContext, UiContext};

/// The size in px of a plot in a card. The width holds until that is measured.
const SIZE: Size = Size { width: 320.0, height: 92.0 };
/// The room in px above a large plot, for a legend that may wrap.
const LEGEND_HEIGHT: f64 = 40.0;

struct CurvesProps {
    ui: UiContext,
    player: SharedPlayer,
    generation: u32,
    table: Rc<Table>,
    applied: u32,
    now: Time,
    until: Time,
}

impl PartialEq for CurvesProps {
    fn eq(&self, other: &CurvesProps) -> bool {
        (&self.ui, self.generation, self.applied, self.until)
            == (&other.ui, other.generation, other.applied, other.until)
    }
}

pub fn curves(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    let table = derived.content.table.clone().filter(|table| table.plotted().next().is_some());
    let Some(table) = table else { return Html::default() };
    let at = run.playhead;
    let props = CurvesProps {
        ui: ui.clone(),
        player: run.player.clone(),
        generation: model.generation,
        table,
        applied: at.applied,
        now: at.time,
        until: run.scenario.until,
    };
    memo_with_hooks("curves".into(), |props, ctx| use_curves(props).run(ctx), props)
}

#[hook]
fn use_curves(props: &CurvesProps) -> Html {
    let CurvesProps { ui, player, generation, table, now, until, .. } = props;
    let element = use_node_ref();
    let (width, room) = use_size(&ui.surface, &element, (SIZE.width, 0.0));
    let samples =
        use_memo((*generation, Rc::as_ptr(player)), |_| RefCell::new(TableSamples::default()));
    let mut samples = samples.borrow_mut();
    samples.extend(&**player.borrow(), *now, *until);
    let mut rows = Vec::new();
    let mut nth = 0;
    for row in table.plotted() {
        let mut curves = Vec::new();
        for (name, number) in row.numbers {
            let mut curve = samples.curve(nth, *now);
            curve.push((*now, number));
            curves.push((name.map_or("", |name| name.get(ui.lang)), curve));
            nth += 1;
        }
        rows.push((row.heading.get(ui.lang), curves));
    }
    let share = room / rows.len() as f64 - LEGEND_HEIGHT;
    let height = if table.has_large_plot() { share.max(SIZE.height) } else { SIZE.height };
    let draw = registered().and_then(|toolbox| toolbox.curves.get());
    let plots = draw.map(|draw| draw(&rows, *until, Size { width, height }));
    html! { <div ref={element}>{ plots }</div> }
}
