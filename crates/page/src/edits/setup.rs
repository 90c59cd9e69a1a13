//! The setup of a run: number of nodes, seed, duration and random loss; and what the model leaves
//! out.

use std::rc::Rc;

use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::context::UiContext;
use crate::edits::EditMsg;
use crate::edits::rules::{ParamSelectProps, param_select};
use crate::edits::strings as words;
use crate::faults::panel::is_empty;
use crate::msg::Msg;
use crate::options::parse_ms;

#[derive(PartialEq)]
pub struct SetupProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
}

pub fn setup(props: &SetupProps) -> Html {
    let ui = &props.ui;
    let scenario = &props.scenario;
    let params = props.cluster.params.iter().filter(|param| !param.spec.is_rule).map(|param| {
        let value = scenario.params.get(&param.spec).to_string();
        html! {
            <div class="field" key={param.spec.key}>
                <span title={ui.t(param.meaning)}>{ ui.t(param.title) }</span>
                {
                    param_select(&ParamSelectProps {
                        ui: ui.clone(),
                        param: param.clone(),
                        value,
                    })
                }
            </div>
        }
    });
    let on_seed = ui.on_value(|text| {
        let seed = text.trim().parse().ok()?;
        Some(Msg::Edit(EditMsg::SeedChanged { seed }))
    });
    let on_until =
        ui.on_value(|text| Some(Msg::Edit(EditMsg::UntilChanged { until: parse_ms(&text)? })));
    let on_loss = ui.on_value(|text| {
        // A percentage is read like a time in ms, with three decimals. A thousandth of a percent is
        // ten per million.
        let thousandths = parse_ms(text.trim_end_matches('%'))?.us();
        let ppm = u32::try_from(thousandths * 10).ok().filter(|ppm| *ppm <= 1_000_000)?;
        Some(Msg::Edit(EditMsg::LossChanged { ppm }))
    });
    let loss = Time(u64::from(scenario.network.default.loss_ppm / 10));
    html! {
        // An empty stage begins with who is on it.
        <details class="setup" open={is_empty(scenario)}>
            <summary><h2>{ ui.t(words::SETUP) }</h2></summary>
            { for params }
            { field(ui, words::SEED, scenario.seed.to_string(), on_seed) }
            <button
                type="button" class="small" disabled={!ui.editable}
                onclick={ui.on_click(Msg::SeedAsked)}
            >
                { ui.t(words::SEED_NEW) }
            </button>
            { field(ui, words::UNTIL, scenario.until.to_string(), on_until) }
            { field(ui, words::LOSS, loss.to_string(), on_loss) }
        </details>
    }
}

fn field(
    ui: &UiContext,
    label: splitbrain_base::lang::StaticText,
    value: String,
    onchange: Callback<Event>,
) -> Html {
    html! {
        <label class="field">
            <span>{ ui.t(label) }</span>
            <input
                type="text" inputmode="decimal" autocomplete="off" {value} {onchange}
                disabled={!ui.editable}
            />
        </label>
    }
}

#[derive(PartialEq)]
pub struct CaveatsProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
}

pub fn caveats(props: &CaveatsProps) -> Html {
    let ui = &props.ui;
    html! {
        <details class="caveats">
            <summary><h2>{ ui.t(words::CAVEATS) }</h2></summary>
            <ul>
                { for props.cluster.caveats.iter().map(|text| html! { <li>{ ui.t(*text) }</li> }) }
            </ul>
        </details>
    }
}
