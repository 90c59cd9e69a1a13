//! The slider for the number of virtual nodes.

use splitbrain_base::text;

use yew::prelude::*;

use crate::features::ring::strings as words;
use crate::state::msg::Msg;
use crate::state::ring::{RingMsg, Slider, VIRTUAL_NODES_KEY};
use crate::ui::context::RenderContext;

/// The slider's values, about evenly spaced on a logarithmic scale.
const STEPS: [u32; 13] = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 128];

pub fn slider(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let param = run.cluster.params.iter().find(|param| param.spec.key == VIRTUAL_NODES_KEY);
    let (Some(param), true) = (param, model.has_tools()) else {
        return Html::default();
    };
    let count = run.scenario.params.number(&param.spec);
    let step = STEPS.iter().position(|step| *step >= count).unwrap_or(STEPS.len() - 1);
    let on_step = ui.on_value(|entered| {
        let step: usize = entered.parse().ok()?;
        Some(Msg::Ring(RingMsg::SliderMoved {
            slider: Slider::VirtualNodes,
            value: *STEPS.get(step)?,
        }))
    });
    let oninput = on_step.reform(|event: InputEvent| event.into());
    let release = ui.send.reform(|()| Msg::Ring(RingMsg::SliderReleased));
    let each = text!(ui.lang, "{count} each", "各 {count} 个");
    html! {
        <label class="vnodes">
            { ui.t(words::VIRTUAL_NODES) }
            <input
                type="range" min="0" max={(STEPS.len() - 1).to_string()} value={step.to_string()}
                aria-valuetext={each.clone()} {oninput}
                onpointerdown={release.reform(|_| ())} onclick={release.reform(|_| ())}
                onblur={release.reform(|_| ())}
            />
            <b>{ each }</b>
        </label>
    }
}
