//! The course on the front page: the button that starts or continues it, and its parts.

use splitbrain_base::{text, words};
use splitbrain_protocols::listing::{COURSE, CoursePart};
use yew::prelude::*;

use crate::features::gallery::icons::{self, line_icon};
use crate::features::story::course::score_in_words;
use crate::state::course::{MINUTES, lessons, next_unseen, was_right};
use crate::state::gallery::has_seen;
use crate::ui::context::UiContext;

words! {
    START: "Start the course", "开始课程";
    CONTINUE: "Continue the course", "继续课程";
    AGAIN: "Take the course again", "重学课程";
    RIGHT: "predicted right", "预测正确";
    WRONG: "predicted wrong", "预测错误";
    SEEN: "done", "已学完";
}

pub fn button(ui: &UiContext, seen: &str) -> Html {
    let (lesson, label) = match next_unseen(seen) {
        Some(next) if lessons().any(|it| has_seen(seen, it.id)) => (Some(next), CONTINUE),
        Some(first) => (Some(first), START),
        None => (lessons().next(), AGAIN),
    };
    html! {
        if let Some(lesson) = lesson {
            <a class="button primary" href={format!("#{}", lesson.id)}>
                { ui.t(label) }{ line_icon(icons::ARROW) }
            </a>
        }
    }
}

/// The list of the parts, each with its purpose or with the reader's progress in it.
pub fn parts(ui: &UiContext, seen: &str) -> Html {
    let count = lessons().count();
    let heading = score_in_words(seen, ui.lang).unwrap_or_else(|| {
        text!(
            ui.lang,
            "{count} lessons, about {MINUTES} minutes. Predict, then watch.",
            "{count} 课，约 {MINUTES} 分钟。先预测，再看结果。"
        )
    });
    html! {
        <div class="course">
            <span>{ heading }</span>
            <ol>{ for COURSE.iter().map(|it| part(ui, it, seen)) }</ol>
        </div>
    }
}

fn part(ui: &UiContext, part: &CoursePart, seen: &str) -> Html {
    let unseen = part.lessons.iter().find(|id| !has_seen(seen, id));
    let entrance = unseen.or(part.lessons.first()).unwrap_or(&"");
    let is_begun = part.lessons.iter().any(|id| has_seen(seen, id));
    html! {
        <li>
            <a href={format!("#{entrance}")}>
                <b>{ ui.t(part.name) }</b>
                if is_begun {
                    <span>{ for part.lessons.iter().map(|id| result(ui, id, seen)) }</span>
                } else {
                    <span>{ ui.t(part.purpose) }</span>
                }
            </a>
        </li>
    }
}

/// A sign for one lesson: whether it is done, and whether its prediction was right.
fn result(ui: &UiContext, id: &str, seen: &str) -> Html {
    let (class, sign, meaning) = match was_right(seen, id) {
        Some(true) => ("is-right", "✓", RIGHT),
        Some(false) => ("is-wrong", "✕", WRONG),
        None if has_seen(seen, id) => ("", "●", SEEN),
        None => return html! { <i aria-hidden="true">{ "○" }</i> },
    };
    html! { <i {class} role="img" aria-label={ui.t(meaning)} title={ui.t(meaning)}>{ sign }</i> }
}
