//! The table beside the picture that shows a protocol's mechanism.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::memo::memo;
use splitbrain_presentation::internal::table::{Cell, Table, Tone};
use splitbrain_presentation::player::ClusterInfo;
use yew::prelude::*;

use crate::ui::context::RenderContext;
use crate::ui::strings::faults::node_name;

/// A longer table ends with an ellipsis.
pub const ROWS_MAX: usize = 25;

pub fn card(context: &RenderContext) -> Html {
    let Some(table) = context.derived.table.clone() else {
        return context.ring(|views| views.flows);
    };
    let props = (context.ui.lang, context.run.cluster.clone(), table);
    memo(
        |(lang, cluster, table): &(Lang, Rc<ClusterInfo>, Rc<Table>)| draw(*lang, cluster, table),
        props,
    )
}

pub fn draw(lang: Lang, cluster: &ClusterInfo, table: &Table) -> Html {
    let cell = |Cell(text, tone): &Cell| {
        let class = match tone {
            Tone::Plain => "",
            Tone::Pending => "pending",
            Tone::Decided => "decided",
            Tone::Refused => "refused",
        };
        let (class, text) = if text.is_empty() { ("", "–") } else { (class, text.get(lang)) };
        html! { <td {class}>{ text }</td> }
    };
    let rows = table.rows.iter().take(ROWS_MAX).map(|(node, cells)| {
        html! { <tr><th>{ node_name(cluster, *node) }</th>{ for cells.iter().map(cell) }</tr> }
    });
    let columns = table.columns.iter().map(|name| html! { <th>{ name.get(lang) }</th> });
    html! {
        <section class="mechanism" tabindex="0" aria-label={table.title.get(lang)}>
            <table>
                <caption>{ table.title.get(lang) }</caption>
                <thead><tr>{ for columns }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            { if table.rows.len() > ROWS_MAX { "…" } else { "" } }
            <p>{ table.summary.get(lang) }</p>
        </section>
    }
}
