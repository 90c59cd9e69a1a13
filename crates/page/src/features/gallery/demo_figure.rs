//! The live figure of the front page: the cluster, the verdict on its invariants, and a caption.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_sim::protocol::PropertyKind;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::gallery::icons::{self, line_icon};
use crate::features::gallery::{demo, start_strings as words};
use crate::features::pictures;
use crate::state::gallery::DemoMsg;
use crate::state::msg::Msg;
use crate::state::playback::PlaybackMsg;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

/// The id of the figure.
const FIGURE: &str = "demo";

/// The captions of the loop: the time from which each is shown, its headword and its text.
pub const CAPTIONS: [(Time, StaticText, StaticText); 4] = [
    (Time::ZERO, words::REPLICATION, words::REPLICATION_TEXT),
    (Time::from_ms(60), words::PARTITION, words::PARTITION_TEXT),
    (Time::from_ms(183), words::SPLIT_BRAIN, words::SPLIT_BRAIN_TEXT),
    (Time::from_ms(235), words::LOST_WRITE, words::LOST_WRITE_TEXT),
];

pub fn figure(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_looping = demo::is_looping(model);
    let (width, height) = demo::picture_size(model);
    let (icon, label) = if model.playback.is_playing() {
        (Icon::Pause, strings::PAUSE)
    } else {
        (Icon::Play, strings::PLAY)
    };
    html! {
        <section class="demo" id={FIGURE} aria-labelledby="demo-title">
            { memo_with_hooks("watch".into(), |ui, ctx| use_watch(ui).run(ctx), ui.clone()) }
            <div class="demo-head">
                <h2 id="demo-title">{ ui.t(words::DEMO_TITLE) }</h2>
                if !is_looping {
                    <button
                        type="button" class="link"
                        onclick={ui.on_click(Msg::LinkArrived { payload: String::new() })}
                    >
                        { ui.t(words::START_OVER) }
                    </button>
                } else if ui.editable {
                    <p>{ ui.t(words::CLICK_TO_CRASH) }</p>
                }
                { verdict(context) }
            </div>
            <div class="stage" style={format!("width:{width}px;height:{height}px")}>
                { pictures::cluster(context) }
            </div>
            <div class="demo-foot">
                <button
                    type="button" class="round" aria-label={ui.t(label)}
                    onclick={ui.on_click(PlaybackMsg::PlayToggled)}
                >
                    { picture(icon) }
                </button>
                { if is_looping { captions(context) } else { note(context) } }
            </div>
        </section>
    }
}

/// Reports whether the figure is in view.
#[hook]
fn use_watch(ui: &UiContext) -> Html {
    let platform = ui.platform.clone();
    let report = ui.send.reform(|is_in_view| Msg::Demo(DemoMsg::Scrolled { is_in_view }));
    use_effect_with((), move |()| {
        let watch = platform.watch_in_view(FIGURE, report);
        move || drop(watch)
    });
    Html::default()
}

/// Names the first invariant that was violated up to the playhead.
fn verdict(context: &RenderContext) -> Html {
    let RenderContext { ui, run, derived, .. } = *context;
    let past = derived.violations.iter().filter(|found| found.event < run.playhead.applied);
    let past = past.map(|found| (found.event, &run.cluster.properties[found.property]));
    let safety = past.filter(|(_, known)| known.property.kind == PropertyKind::Safety);
    let (class, icon, text) = match safety.min_by_key(|(event, _)| *event) {
        Some((_, known)) => {
            let name = known.text.name(ui.lang);
            ("demo-verdict violated", icons::VIOLATED, format!("{}{name}", ui.t(words::VIOLATED)))
        }
        None => ("demo-verdict", icons::CHECK, ui.t(words::NOT_VIOLATED).to_string()),
    };
    html! { <span {class}>{ line_icon(icon) }{ text }</span> }
}

/// Draws the loop's captions. All are laid out and only the current one is visible, so that the
/// figure keeps its height.
fn captions(context: &RenderContext) -> Html {
    let RenderContext { ui, run, .. } = *context;
    let begun = CAPTIONS.iter().filter(|(from, ..)| *from <= run.playhead.time).count();
    let captions = CAPTIONS.iter().zip(1..).map(|((_, headword, text), number)| {
        html! {
            <p class={(number == begun).then_some("now")}>
                <b>{ ui.t(*headword) }</b>{ ui.t(*text) }
            </p>
        }
    });
    let dashes = (0..CAPTIONS.len()).map(|at| html! { <i class={(at < begun).then_some("on")} /> });
    html! {
        <>
            <div class="demo-caption">{ for captions }</div>
            <span class="demo-progress" aria-hidden="true">{ for dashes }</span>
            <a class="button demo-open" href={format!("#{}", demo::RUN)}>
                { ui.t(words::OPEN_STORY) }{ line_icon(icons::CHEVRON) }
            </a>
        </>
    }
}

/// The present note of a run that the visitor has edited.
fn note(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let story = &model.story;
    let violation = if story.is_at_violation() {
        model.telling.told.narration.violation.as_ref()
    } else {
        None
    };
    let text = violation.map(|violation| &violation.headline);
    let text = text.or(model.note_now().map(|note| &note.text));
    html! {
        <>
            <div class="demo-caption">
                <p class="now">{ text.map_or("", |text| ui.localized(text)) }</p>
            </div>
            <button
                type="button" class="demo-next" disabled={model.is_story_over()}
                onclick={ui.on_click(PlaybackMsg::NoteStepped { notes: 1 })}
            >
                { ui.t(words::NEXT_NOTE) }
            </button>
            <button type="button" class="demo-open" onclick={ui.on_click(DemoMsg::Opened)}>
                { ui.t(words::OPEN_RUN) }{ line_icon(icons::CHEVRON) }
            </button>
        </>
    }
}
