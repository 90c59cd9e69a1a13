//! The rows of a run's answer: each step with its time, and what followed it.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_narration::answer::{Emphasis, Line, Row, RowSentence};
use splitbrain_presentation::player::Moment;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::story::note_text::with_values;
use crate::features::story::strings as words;
use crate::state::msg::Msg;
use crate::state::settings::Layout;
use crate::state::story::StoryMsg;
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::platform::PlatformHandle;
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
        return html! { <>{ under_picture(context) }{ listed(context) }</> };
    }

    // An edit gives other rows, which take the room of the first.
    let is_replaced = Some(first) != model.telling.answer();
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
                            { list(context, &first.rows, &[], None) }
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

/// Draws the row of the playhead's moment, which a phone has on its first screen.
fn under_picture(context: &RenderContext) -> Html {
    html! {
        if let Some(here) = latest_passed(context) && context.model.story.is_at_answer() {
            <p class="moment-row">
                <span class="when">{ ms_whole(here.from.time) }</span>
                <span>{ sentences(context, &here.sentences) }</span>
            </p>
        }
    }
}

fn current_list(context: &RenderContext) -> Html {
    let model = context.model;
    let rows = model.telling.answer().map_or(&[][..], |answer| &answer.rows);
    list(context, rows, &model.story.unfolded, latest_passed(context).map(|it| it.from))
}

/// A row with the lines that its fold leaves in view.
struct ShownRow<'a> {
    index: usize,
    row: &'a Row,
    lines: Vec<&'a Line>,
    is_unfolded: bool,
}

fn list(context: &RenderContext, rows: &[Row], unfolded: &[usize], here: Option<Moment>) -> Html {
    let mut shown = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let is_unfolded = unfolded.contains(&index);
        let lines = row.lines.iter().filter(|line| is_unfolded || !line.is_folded).collect();
        shown.push(ShownRow { index, row, lines, is_unfolded });
    }
    let is_violation = context.model.telling.answer().is_some_and(|it| it.lead.is_violation);
    let class = is_violation.then_some("broken");
    html! { <ol {class}>{ for shown.iter().map(|it| item(context, it, here)) }</ol> }
}

/// What the rows tell of one moment.
pub struct Marked {
    /// The moment from which it is marked, and the one at which all of it has happened.
    pub from: Moment,
    pub to: Moment,
    pub sentences: Vec<RowSentence>,
}

/// The steps and the lines that are in view, in the order of their moments.
pub fn marks(rows: &[Row], unfolded: &[usize]) -> Vec<Marked> {
    let mut marks: Vec<Marked> = Vec::new();
    let mut add = |from: Moment, to: Moment, sentences: &[RowSentence]| {
        let place = marks.partition_point(|it| it.from < from);
        match marks.get_mut(place).filter(|it| it.from == from) {
            Some(same) => same.sentences.extend_from_slice(sentences),
            None => marks.insert(place, Marked { from, to, sentences: sentences.to_vec() }),
        }
    };
    for (index, row) in rows.iter().enumerate() {
        if !row.steps.is_empty() {
            add(row.begins, row.moment, &row.steps);
        }
        for line in row.lines.iter().filter(|it| !it.is_folded || unfolded.contains(&index)) {
            add(line.moment, line.moment, &line.sentences);
        }
    }
    marks
}

/// The latest step or line that the playhead has passed. None is marked at the end.
fn latest_passed(context: &RenderContext) -> Option<Marked> {
    let RenderContext { model, run, .. } = *context;
    if run.playhead.time == run.until() {
        return None;
    }
    let marks = marks(&model.telling.answer()?.rows, &model.story.unfolded);
    marks.into_iter().rfind(|it| it.from <= run.playhead)
}

/// An invisible box around the marked line, which scrolls it into view in the pane.
fn revealed(context: &RenderContext) -> Html {
    if context.model.settings.layout != Layout::Wide || !context.shows_question() {
        return Html::default();
    }
    let props = (context.ui.platform.clone(), context.model.generation);
    memo_with_hooks("here".into(), |props, ctx| use_revealed(props).run(ctx), props)
}

#[hook]
fn use_revealed(props: &(PlatformHandle, u32)) -> Html {
    let element = use_node_ref();
    let (platform, target) = (props.0.clone(), element.clone());
    use_effect_with(props.1, move |_| platform.reveal(&target));
    html! { <i ref={element} class="revealed" /> }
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
                { is_here.then(|| revealed(context)) }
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
                    { (here == Some(row.begins)).then(|| revealed(context)) }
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
