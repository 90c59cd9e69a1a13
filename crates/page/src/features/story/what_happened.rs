//! "What happened": the most important events up to the playhead, or in the end the run's answer.

use splitbrain_draw::memo::memo;
use splitbrain_narration::highlights::refusals::refusal_of;
use splitbrain_narration::highlights::{Highlight, Rank};
use yew::prelude::*;

use crate::features::story::{answer_rows, answer_view, strings as words};
use crate::state::panels::PanelMsg;
use crate::state::playback::PlaybackMsg;
use crate::state::settings::Layout;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::strings::sentences::ms_whole;

const CROWN: &str = "M4.5 14 3.5 6.5 7.5 9.5 10 5l2.5 4.5 4-3-1 7.5z";
const BOLT: &str = "M11.5 2 4.5 11h5l-1 7 7-9h-5z";
const CHECK: &str = "M5 10.5l3.5 3.5L15 6.5";
const CROSS: &str = "M5.5 5.5l9 9M14.5 5.5l-9 9";
const ALERT: &str = "M10 4v8M10 15.5v.5";
const PLUS: &str = "M10 4.5v11M4.5 10h11";
const CLOCK: &str = "M17.5 10a7.5 7.5 0 1 1-15 0 7.5 7.5 0 0 1 15 0zM10 6v4l3 2";
const LAPTOP: &str = "M4 5h12v8H4zM2 16h16";
const ARROW: &str = "M4 10h12M11 5l5 5-5 5";

#[derive(PartialEq)]
struct SummaryProps {
    ui: UiContext,
    highlights: Vec<Highlight>,
    /// The title and the detail of each highlight, as they are read.
    texts: Vec<[String; 2]>,
}

pub fn what_happened(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let has_rows = model.telling.answer().is_some_and(|answer| !answer.rows.is_empty());
    if !model.shows_answer() || !has_rows {
        let highlights = model.telling.told.highlights.summary(run.playhead.applied);
        let texts =
            highlights.iter().map(|it| [context.named(&it.title), context.named(&it.detail)]);
        let texts = texts.collect();
        let highlights = highlights.into_iter().cloned().collect();
        return memo(summary, SummaryProps { ui: ui.clone(), highlights, texts });
    }

    // In a wide window, the lead stands beside this tab, and the rows may too.
    let is_wide = model.settings.layout == Layout::Wide;
    html! {
        <>
            if !is_wide {
                { answer_view::lead(context) }
            }
            { answer_view::reruns(context) }
            if !is_wide || !context.shows_rows() {
                { answer_rows::listed(context) }
            }
        </>
    }
}

fn summary(SummaryProps { ui, highlights, texts }: &SummaryProps) -> Html {
    // The latest fault and the latest leader stand out, and every violation.
    let latest = |rank: Rank| highlights.iter().rposition(|one| one.rank == rank);
    let rows = highlights.iter().enumerate().map(|(index, one)| {
        let is_latest = one.rank <= Rank::QuorumLost && latest(one.rank) == Some(index);
        row(ui, one, &texts[index], is_latest || one.rank == Rank::Violation)
    });
    html! {
        <section class="what-happened" aria-labelledby="what-happened-title">
            <h2 id="what-happened-title">{ ui.t(words::WHAT_HAPPENED) }</h2>
            if highlights.is_empty() {
                <p class="hint">{ ui.t(words::NOTHING_YET) }</p>
            } else {
                <ol>{ for rows }</ol>
            }
        </section>
    }
}

/// The button that switches between the summary and the list of all events.
pub fn switch(ui: &UiContext, lists_all: bool) -> Html {
    let label = if lists_all { words::WHAT_HAPPENED } else { words::ALL_EVENTS };
    let switch = ui.on_click(PanelMsg::EventsListed { all: !lists_all });
    html! {
        <button type="button" class="link events-switch" onclick={switch}>{ ui.t(label) }</button>
    }
}

fn row(
    ui: &UiContext,
    highlight: &Highlight,
    [title, detail]: &[String; 2],
    stands_out: bool,
) -> Html {
    let (path, tone) = symbol(highlight);
    let colour = highlight.role.map_or("term-1", |role| role.colour_class());
    let seek = ui.on_click(PlaybackMsg::SoughtToEvent { event: highlight.at.event });
    html! {
        <li>
            <button type="button" class="quiet" onclick={seek}>
                <span class="when">{ ms_whole(highlight.at.time) }</span>
                <span class={classes!("symbol", tone, colour)}>
                    <svg class="icon" width="14" height="14" viewBox="0 0 20 20" aria-hidden="true">
                        <path d={path} />
                    </svg>
                </span>
                <span class={classes!("event", stands_out.then_some("major"))}>
                    { title }
                    if !detail.is_empty() {
                        { " " }<small>{ detail }</small>
                    }
                </span>
            </button>
        </li>
    }
}

/// The path of the icon, and the class that colours it.
fn symbol(highlight: &Highlight) -> (&'static str, Option<&'static str>) {
    match highlight.rank {
        _ if refusal_of(highlight).is_some() => (CROSS, None),
        Rank::Violation => (ALERT, Some("harm")),
        Rank::Edit | Rank::Fault if highlight.is_benign => (PLUS, Some("success")),
        Rank::Edit | Rank::QuorumLost | Rank::Fault => (BOLT, Some("harm")),
        Rank::Leader => (CROWN, Some("crowned")),
        Rank::Loss => (CROSS, None),
        Rank::Outcome => (CHECK, None),
        Rank::Answer if highlight.is_benign => (CHECK, Some("success")),
        Rank::Answer | Rank::Request => (LAPTOP, None),
        Rank::Timeout => (CLOCK, None),
        Rank::Step => (ARROW, None),
    }
}
