//! The costs of the run up to the playhead: messages sent, forced writes, locks, and what each
//! transaction had to wait for.

use std::rc::Rc;

use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::topics::costs::{Costs, Path, WorkCosts, Writes};
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::features::panels::strings as words;
use crate::ui::context::UiContext;

#[derive(PartialEq)]
pub struct CostsProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub costs: Rc<Costs>,
}

pub fn costs(props: &CostsProps) -> Html {
    let CostsProps { ui, cluster, costs } = props;
    let kinds = cluster.message_kinds.iter().zip(&costs.messages).filter(|(_, count)| **count > 0);
    let kinds: Vec<String> = kinds.map(|(kind, count)| format!("{} {count}", kind.name)).collect();

    let roles = costs.by_role(cluster).into_iter().filter(|(_, writes)| writes.all() > 0);
    let roles = roles.map(|(role, writes)| {
        row(words::writes_of(ui.t(role), ui.lang), words::forced_and_lazy(writes, ui.lang))
    });

    let works = costs.works.iter().map(|work| transaction(ui, work));

    html! {
        <details class="costs" data-scroll="y">
            <summary>
                <h2>{ ui.t(words::COSTS) }</h2>
                <span class="sum">{ words::sent(costs.sent(), ui.lang) }</span>
            </summary>
            <table class="kv mono">
                <tbody>
                    { row(ui.t(words::MESSAGES), costs.sent().to_string()) }
                    { for roles }
                    if costs.locked_us > 0 {
                        { row(ui.t(words::LOCKED), ms(costs.locked_us)) }
                    }
                </tbody>
            </table>
            if !kinds.is_empty() {
                <p class="kinds">{ kinds.join(" · ") }</p>
            }
            { for works }
        </details>
    }
}

/// The costs of one transaction.
fn transaction(ui: &UiContext, work: &WorkCosts) -> Html {
    let delays = |path: Path| words::delays(path.message_delays, path.write_delays, ui.lang);
    html! {
        <table class="kv mono" key={work.name.clone()}>
            <caption>{ &work.name }</caption>
            <tbody>
                { row(ui.t(words::MESSAGES), work.messages.to_string()) }
                { row(ui.t(words::WRITES), words::forced_and_lazy(work.writes, ui.lang)) }
                if let Some(path) = work.to_answer {
                    { row(ui.t(words::TO_ANSWER), delays(path)) }
                }
                if let Some(path) = work.to_end {
                    { row(ui.t(words::TO_END), delays(path)) }
                }
                if work.locked_us > 0 {
                    { row(ui.t(words::LOCKED), ms(work.locked_us)) }
                }
            </tbody>
        </table>
    }
}

/// The costs in one line, for runs that are compared.
pub fn summary(ui: &UiContext, costs: &Costs) -> String {
    let Writes { forced, lazy } = costs.writes_of(|_| true);
    words::in_short(costs.sent(), forced, lazy, ui.lang)
}

fn row(label: impl Into<AttrValue>, value: String) -> Html {
    html! { <tr><th scope="row">{ label.into() }</th><td>{ value }</td></tr> }
}

fn ms(us: u64) -> String {
    format!("{} ms", Time(us))
}
