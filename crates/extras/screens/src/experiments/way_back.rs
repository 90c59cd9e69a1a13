//! The bar above a run that was opened from a plot.

use splitbrain_base::lang::Lang;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::playback::PlaybackMsg;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::controls::icon::{Icon, picture};
use splitbrain_presentation::measures::Period;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::experiments::msg::ExperimentMsg;
use crate::experiments::state::State;
use crate::experiments::strings as words;

const ID: &str = "way-back";

#[derive(PartialEq)]
struct BarProps {
    ui: UiContext,
    text: String,
    period: Option<Period>,
}

pub fn way_back(ui: &UiContext, model: &Model) -> Html {
    let is_point = |state: &&State| state.point.is_some() && state.point == model.story.opened;
    let Some(state) = State::of(model).filter(is_point) else { return Html::default() };
    // An edited run is no longer the one that was measured.
    let is_measured = model.run().is_some_and(|run| run.whole == state.point);
    let seed = state.point.as_ref().map(|point| point.seed);
    let mark = state.selected.filter(|mark| is_measured && Some(mark.seed) == seed);
    let text = mark.and_then(|mark| state.plot.describe(mark, ui.lang)).unwrap_or_default();
    let period = if is_measured { state.period } else { None };
    let props = BarProps { ui: ui.clone(), text, period };
    memo_with_hooks(ID.into(), |props, ctx| use_bar(props).run(ctx), props)
}

#[hook]
fn use_bar(props: &BarProps) -> Html {
    let ui = &props.ui;
    // The focus was on the plot, which is gone.
    let platform = ui.platform.clone();
    use_effect_with((), move |()| platform.focus(ID));
    html! {
        <nav id={ID} class="way-back" tabindex="-1" aria-label={ui.t(words::FROM_EXPERIMENT)}>
            { styles() }
            <button type="button" class="small" onclick={ui.on_click(ExperimentMsg::Returned)}>
                { picture(Icon::Back) }{ ui.t(words::BACK) }
            </button>
            <span>{ &props.text }</span>
            if let Some(Period { from, to }) = props.period {
                { moment(ui, from, words::measured_from) }
                { to.map(|to| moment(ui, to, words::measured_to)) }
            }
        </nav>
    }
}

/// A button that moves the playhead to one end of the measured period.
fn moment(ui: &UiContext, time: Time, label: fn(u64, Lang) -> String) -> Html {
    let onclick = ui.on_click(PlaybackMsg::SoughtTo { time });
    html! {
        <button type="button" class="small moment" {onclick}>
            { label(time.us() / 1_000, ui.lang) }
        </button>
    }
}

/// Returns the `<style>` element of experiments. The CSS ships in this chunk to keep it out of the
/// first download.
pub fn styles() -> Html {
    html! { <style>{ include_str!("../../../../../www/styles/experiments.css") }</style> }
}
