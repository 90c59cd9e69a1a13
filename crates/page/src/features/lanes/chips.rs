//! The toggle buttons that show what the diagram hides.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::events::diagram::hideable::Hideable;
use splitbrain_timeline::axis::Axis;
use yew::prelude::*;

use crate::features::comparison::sides;
use crate::features::lanes::strings as words;
use crate::state::lanes::LaneMsg;
use crate::state::msg::Msg;
use crate::state::story::StoryMsg;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::derived::timeline::Drawn;

/// A chip for each thing that the diagram of one of these sides can hide.
pub fn chips(contexts: &[RenderContext]) -> Html {
    let Some(&RenderContext { ui, model, run, derived, .. }) = contexts.first() else {
        return Html::default();
    };

    let has_diagram =
        !sides::has_rows(contexts) && contexts.iter().any(|side| model.has_lanes(side.run));
    let has_rows = matches!(derived.timeline.drawn, Drawn::Rows(_));
    let applies = |part: &Hideable| {
        // Rows always show refusals.
        let can_hide = !has_rows || *part != Hideable::DeniedVotes;
        has_diagram
            && can_hide
            && contexts.iter().any(|side| side.derived.overview.hideable.contains(*part))
    };
    let parts = Hideable::ALL.into_iter().filter(applies).map(|part| {
        chip(ui, part.label(), model.lanes.shown.contains(part), LaneMsg::Toggled { part }.into())
    });
    let mut chips: Vec<Html> = parts.collect();

    if has_diagram && derived.timeline.allows_rows {
        let axis = if has_rows { Axis::Time } else { Axis::Rows };
        chips.insert(
            0,
            chip(ui, words::TIME_TO_SCALE, !has_rows, LaneMsg::AxisPicked { axis }.into()),
        );
    }

    let story = &model.story;
    let shown = model.story.shows_future;
    // While a violation is explained, the future is shown whatever the chip says.
    if story.waits_at_notes
        && (shown || story.hides_future())
        && run.playhead.time < model.end_of(run)
    {
        let toggled = StoryMsg::FutureShown { shown: !shown };
        chips.push(chip(ui, words::FUTURE_EVENTS, shown, toggled.into()));
    }

    let is_folded = !model.playback.pace.scale.skips.is_empty();
    if has_diagram && !has_rows && (is_folded || model.lanes.shows_idle_time) {
        let toggled = LaneMsg::IdleTimeSwitched.into();
        chips.push(chip(ui, words::IDLE_TIME, model.lanes.shows_idle_time, toggled));
    }

    if chips.is_empty() {
        return Html::default();
    }
    html! {
        <div class="diagram-chips" role="group" aria-label={ui.t(words::SHOW_IN_DIAGRAM)}>
            { for chips }
        </div>
    }
}

pub fn chip(ui: &UiContext, label: StaticText, is_pressed: bool, msg: Msg) -> Html {
    let sign = if is_pressed { "M4.5 10.5 8.5 14.5 15.5 6" } else { "M10 5v10M5 10h10" };
    html! {
        <button
            key={label.en} type="button" aria-pressed={is_pressed.to_string()}
            onclick={ui.on_click(msg)}
        >
            <svg viewBox="0 0 20 20" aria-hidden="true"><path d={sign} /></svg>
            { ui.t(label) }
        </button>
    }
}
