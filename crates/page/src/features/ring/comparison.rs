//! A comparison of all placement algorithms under the latest change of membership.

use splitbrain_draw::ring_labels;
use splitbrain_presentation::topics::ring_data::{ComparisonRow, Measured, RingPicture};
use yew::prelude::*;

use crate::features::ring::strings as words;
use crate::ui::context::UiContext;

/// The share of moved keys, per million, from which it is marked as large.
const MUCH_PPM: u32 = 500_000;

pub fn comparison(ui: &UiContext, picture: &RingPicture, rows: &[ComparisonRow]) -> Html {
    let change = picture.change.as_ref();
    let shown = rows.iter().map(|row| {
        html! {
            <tr class={classes!(row.current.then_some("on"))}>
                <th scope="row">
                    { ui.localized(&row.algorithm) }
                    if row.current {
                        <span class="hidden">{ ui.t(words::THIS_RUN) }</span>
                    }
                </th>
                { measured(row.measured, change.is_some()) }
                <td class="mono">{ row.lookup }</td>
            </tr>
        }
    });

    html! {
        <div class="comparison" tabindex="0" role="region" aria-label={ui.t(words::COMPARISON)}>
            <table class="cmp">
                <thead>
                    <tr>
                        <th scope="col">{ ui.t(ring_labels::ALGORITHM) }</th>
                        <th scope="col">
                            { ui.t(ring_labels::KEYS_MOVED) }
                            { " · " }
                            {
                                match change {
                                    Some(change) => ui.localized(&change.text),
                                    None => ui.t(ring_labels::NO_CHANGE_YET),
                                }
                            }
                        </th>
                        <th scope="col">{ ui.t(ring_labels::PEAK) }</th>
                        <th scope="col">{ ui.t(ring_labels::TABLE_ENTRIES) }</th>
                        <th scope="col">{ ui.t(ring_labels::LOOK_UP) }</th>
                    </tr>
                </thead>
                <tbody>{ for shown }</tbody>
            </table>
        </div>
    }
}

fn measured(measured: Option<Measured>, changed: bool) -> Html {
    let Some(Measured { moved_ppm, peak_permille, table_entries }) = measured else {
        return html! {
            <>
                <td class="mono">{ "…" }</td>
                <td class="mono">{ "…" }</td>
                <td class="mono">{ "…" }</td>
            </>
        };
    };
    let much = moved_ppm > MUCH_PPM;
    let width = moved_ppm.min(1_000_000) / 10_000;
    html! {
        <>
            <td class="mono">
                if changed {
                    <span class={classes!("m", much.then_some("much"))} aria-hidden="true">
                        <i style={format!("width:{width}%")} />
                    </span>
                    { ring_labels::percent(moved_ppm) }
                } else {
                    { "–" }
                }
            </td>
            <td class="mono">{ ring_labels::times(u64::from(peak_permille)) }</td>
            <td class="mono">{ ring_labels::grouped(table_entries) }</td>
        </>
    }
}
