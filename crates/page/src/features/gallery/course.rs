//! The course's box on the front page, and the button that starts or continues it.

use splitbrain_base::{text, words};
use splitbrain_protocols::listing::{COURSE, CoursePart};
use yew::prelude::*;

use crate::features::gallery::icons::{self, line_icon};
use crate::features::story::course_links::{result, resume, score_in_words};
use crate::state::course::{MINUTES, Record, lessons};
use crate::state::story::StoryMsg;
use crate::ui::context::UiContext;

words! {
    START: "Start the course", "开始课程";
    CONTINUE: "Continue the course", "继续课程";
    AGAIN: "Take the course again", "重学课程";
}

pub fn button(ui: &UiContext, record: &Record) -> Html {
    let Some(at) = record.continuation() else { return restart(ui, "button primary") };
    let label = ui.t(if record.is_begun() { CONTINUE } else { START });
    resume(ui, at, "button primary", html! { <>{ label }{ line_icon(icons::ARROW) }</> })
}

/// The same as a text link, for a reader who is within the course.
pub fn continuation(ui: &UiContext, record: &Record) -> Option<Html> {
    let at = record.continuation()?;
    let label = html! { <>{ ui.t(CONTINUE) }{ line_icon(icons::ARROW) }</> };
    record.is_begun().then(|| resume(ui, at, "onward", label))
}

/// The link to the first lesson, which puts the reader's progress and score aside.
pub fn restart(ui: &UiContext, class: &'static str) -> Html {
    let href = lessons().next().map(|first| format!("#{}", first.id));
    html! {
        <a {class} {href} onclick={ui.on_click(StoryMsg::CourseRestarted)}>{ ui.t(AGAIN) }</a>
    }
}

/// The button that brings back the earlier attempt at the course, if there is one.
pub fn restore(ui: &UiContext, record: &Record) -> Option<Html> {
    let (done, count) = (record.restorable()?.lessons_done(), lessons().count());
    let label = text!(
        ui.lang,
        "Restore earlier progress ({done} of {count} lessons)",
        "恢复之前的进度（已学完 {done} 课，共 {count} 课）"
    );
    let onclick = ui.on_click(StoryMsg::CourseRestored);
    Some(html! { <button type="button" class="onward restore" {onclick}>{ label }</button> })
}

/// What the course is, or the reader's score in it.
pub fn summary(ui: &UiContext, record: &Record) -> String {
    let count = lessons().count();
    score_in_words(record, ui.lang).unwrap_or_else(|| {
        text!(
            ui.lang,
            "{count} lessons, about {MINUTES} minutes. Predict, then watch.",
            "{count} 课，约 {MINUTES} 分钟。先预测，再看结果。"
        )
    })
}

/// The list of the parts, each with its purpose or with the reader's progress in it.
pub fn parts(ui: &UiContext, record: &Record) -> Html {
    html! {
        <div class="course">
            <span>{ summary(ui, record) }</span>
            <ol>{ for COURSE.iter().filter_map(|it| part(ui, it, record)) }</ol>
            if !record.has_results() {
                { restore(ui, record) }
            }
        </div>
    }
}

fn part(ui: &UiContext, part: &CoursePart, record: &Record) -> Option<Html> {
    let is_begun = part.lessons.iter().any(|id| record.is_done(id) || record.answer(id).is_some());
    let label = html! {
        <>
            <b>{ ui.t(part.name) }</b>
            if is_begun {
                <span>{ for part.lessons.iter().map(|id| result(ui, record, id)) }</span>
            } else {
                <span>{ ui.t(part.purpose) }</span>
            }
        </>
    };
    Some(html! { <li>{ resume(ui, record.entrance_of_part(part)?, "", label) }</li> })
}
