//! The rows of a run's answer: each step with its time, and what followed it.

use splitbrain_base::lang::StaticText;
use splitbrain_narration::answer::{Emphasis, Line, Row, RowSentence};
use splitbrain_presentation::player::Moment;
use yew::prelude::*;

use crate::features::story::note_text::with_values;
use crate::features::story::strings as words;
use crate::state::msg::Msg;
use crate::state::settings::Layout;
use crate::state::story::StoryMsg;
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings::sentences::ms_whole;

/// Draws the rows of a question: above the timeline, or under a phone's stage.
pub fn of_question(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(question) = &model.story.question else { return Html::default() };
    let Some(first) = question.first_answer.as_ref() else { return Html::default() };
    if model.runs.len() > 1 {
        return Html::default();
    }
    if model.settings.layout != Layout::Wide {
        return listed(context);
    }

    // An edit gives other rows, which take the room of the first.
    let is_replaced = Some(first) != model.story.answer.as_ref();
    let is_open = !question.hides_rows;
    html! {
        <section class="answer-rows" aria-label={ui.t(words::WHAT_HAPPENED)}>
            <h2>
                <button
                    type="button" class="quiet" aria-expanded={is_open.to_string()}
                    onclick={ui.on_click(StoryMsg::RowsShown { shown: !is_open })}
                >
                    { ui.t(words::WHAT_HAPPENED) }{ picture(Icon::On) }
                </button>
            </h2>
            if is_open {
                <div class="rows-box">
                    if is_replaced {
                        <div class="room" aria-hidden="true" inert={true}>
                            { list(context, &first.rows, &[]) }
                        </div>
                    }
                    <div data-scroll="y">{ current_list(context) }</div>
                </div>
            }
        </section>
    }
}

/// Draws the rows where they scroll with what surrounds them.
pub fn listed(context: &RenderContext) -> Html {
    html! {
        <section class="answer-rows" aria-label={context.ui.t(words::WHAT_HAPPENED)}>
            { current_list(context) }
        </section>
    }
}

fn current_list(context: &RenderContext) -> Html {
    let story = &context.model.story;
    list(context, story.answer.as_ref().map_or(&[], |answer| &answer.rows), &story.unfolded)
}

/// A row with the lines that its fold leaves in view.
struct ShownRow<'a> {
    index: usize,
    row: &'a Row,
    lines: Vec<&'a Line>,
    is_unfolded: bool,
}

fn list(context: &RenderContext, rows: &[Row], unfolded: &[usize]) -> Html {
    let mut shown = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let is_unfolded = unfolded.contains(&index);
        let lines = row.lines.iter().filter(|line| is_unfolded || !line.is_folded).collect();
        shown.push(ShownRow { index, row, lines, is_unfolded });
    }
    let here = latest_passed(context, &shown);
    let is_violation = context.model.story.answer.as_ref().is_some_and(|it| it.lead.is_violation);
    let class = is_violation.then_some("broken");
    html! { <ol {class}>{ for shown.iter().map(|it| item(context, it, here)) }</ol> }
}

/// The moment of the latest step or line that the playhead has passed. None is marked where the
/// answer opens, at the end or at the violation.
fn latest_passed(context: &RenderContext, rows: &[ShownRow]) -> Option<Moment> {
    let RenderContext { model, run, .. } = *context;
    let violation = model.story.answer.as_ref().and_then(|answer| answer.violation);
    if run.playhead.time == run.until() || Some(run.playhead) == violation {
        return None;
    }

    let mut moments = Vec::new();
    for ShownRow { row, lines, .. } in rows {
        moments.push(row.begins);
        moments.extend(lines.iter().map(|line| line.moment));
    }
    moments.into_iter().filter(|moment| *moment <= run.playhead).max()
}

fn item(context: &RenderContext, shown: &ShownRow, here: Option<Moment>) -> Html {
    let (ui, row) = (context.ui, shown.row);
    let mut lines = Vec::new();
    for (position, line) in shown.lines.iter().enumerate() {
        let is_here = here == Some(line.moment);
        lines.push(html! {
            <p class={classes!(line.is_folded.then_some("routine"), is_here.then_some("here"))}>
                <span onclick={ui.on_click(StoryMsg::AnswerFollowed { moment: line.moment })}>
                    { sentences(context, &line.sentences) }
                </span>
                { (position + 1 == shown.lines.len()).then(|| fold(context, shown)) }
            </p>
        });
    }

    let seek = Msg::from(StoryMsg::AnswerFollowed { moment: row.begins });
    html! {
        <li class={classes!(row.has_fault.then_some("of-fault"))}>
            <button type="button" class="quiet when" onclick={ui.on_click(seek.clone())}>
                { ms_whole(row.begins.time) }
            </button>
            if !row.steps.is_empty() {
                <p class={classes!("steps", (here == Some(row.begins)).then_some("here"))}>
                    <span onclick={ui.on_words_of(row.events(), seek)}>
                        { sentences(context, &row.steps) }
                    </span>
                </p>
            }
            { for lines }
        </li>
    }
}

fn sentences(context: &RenderContext, sentences: &[RowSentence]) -> Html {
    let gap = context.ui.t(StaticText::new(" ", ""));
    let mut drawn = Vec::new();
    for RowSentence { text, emphasis } in sentences {
        let plain = context.named(text);
        let text = with_values(context, &plain);
        drawn.push(match emphasis {
            Emphasis::Reason => html! { <strong>{ text }</strong> },
            Emphasis::Violation => html! { <span class="violation">{ plain }</span> },
            Emphasis::Result => html! { <span class="outcome">{ text }</span> },
            Emphasis::None => text,
        });
        drawn.push(html! { { gap } });
    }
    html! { { for drawn } }
}

/// Draws the button that shows or hides the routine lines of a row, if it has any.
fn fold(context: &RenderContext, shown: &ShownRow) -> Html {
    let (ui, is_open) = (context.ui, shown.is_unfolded);
    let count = shown.row.lines.iter().filter(|line| line.is_folded).count();
    let label = if is_open { ui.t(words::LESS).into() } else { words::more(count, ui.lang) };
    html! {
        if count > 0 {
            <button
                type="button" class="link fold" aria-expanded={is_open.to_string()}
                onclick={ui.on_click(StoryMsg::FoldSwitched { row: shown.index })}
            >
                { label }
            </button>
        }
    }
}
