//! What a lesson of the course offers: the list of lessons, the way back from a change or a task,
//! and the way on at its end.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};
use splitbrain_draw::memo::memo_with_hooks;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::story::course_links::{result, resume, score_in_words};
use crate::features::story::{exercise, prediction};
use crate::state::course::{Lesson, Record, lessons};
use crate::state::gallery::{COURSE, section_address};
use crate::state::model::Model;
use crate::state::story::StoryMsg;
use crate::state::story_index::{find, topics};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings::sentences;

/// The id of the control with which a lesson goes on.
pub const NEXT_STEP: &str = "lesson-next";

words! {
    NEXT_LESSON: "Next lesson", "下一课";
    ALGORITHM: "Read the whole algorithm", "阅读完整算法";
    TO_LESSON: "Back to the lesson", "回到本课";
    TO_COURSE: "Back to the course", "回到课程";
    RESTARTED: "You have started the course again.", "你已重新开始课程。";
    UNDO_RESTART: "Undo", "撤销";
    FINISHED: "You have finished the course. ", "你已学完全部课程。";
}

/// `Lesson 7 of 13`
pub fn place(lesson: Lesson, lang: Lang) -> String {
    let (number, count) = (lesson.index + 1, lessons().count());
    text!(lang, "Lesson {number} of {count}", "第 {number} 课，共 {count} 课")
}

/// All lessons under the names of their parts, as the entries of a menu.
pub fn list(ui: &UiContext, record: &Record, open: Option<&str>) -> Html {
    let topics = topics();
    let entry = |lesson: Lesson| {
        let title = find(&topics, lesson.id).map_or("", |story| ui.t(story.title));
        html! {
            <>
                if lesson.part.lessons.first() == Some(&lesson.id) {
                    <h2>{ ui.t(lesson.part.name) }</h2>
                }
                <a
                    class="lesson-link" href={format!("#{}", lesson.id)}
                    aria-current={(open == Some(lesson.id)).then_some("page")}
                    onclick={ui.on_click(StoryMsg::LessonResumed { at: record.entrance(lesson) })}
                >
                    { result(ui, record, lesson.id) }{ format!("{}. {title}", lesson.index + 1) }
                </a>
            </>
        }
    };
    lessons().map(entry).collect()
}

/// What a lesson adds to its note's buttons: their focus, and the way back if it is changed. An
/// exercise adds the way to its script.
pub fn in_band(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(lesson) = model.lesson_taken() else {
        return exercise::script_button(context).unwrap_or_default();
    };
    let props = (ui.clone(), lesson.id, next_step(model));
    let focus = memo_with_hooks(NEXT_STEP.into(), |props, ctx| use_focus(props).run(ctx), props);

    let way_back = model.changed_lesson().map(|lesson| {
        let at = model.gallery.record.bookmark_in(lesson);
        html! {
            <a
                class="button primary to-lesson" id={model.is_at_last_note().then_some(NEXT_STEP)}
                href={format!("#{}", lesson.id)}
                onclick={ui.on_click(StoryMsg::LessonResumed { at })}
            >
                { ui.t(TO_LESSON) }
            </a>
        }
    });
    // A component that draws nothing needs an element of its own, as in `lesson::button`.
    html! { <>{ way_back }<span hidden={true}>{ focus }</span></> }
}

#[derive(Clone, Copy, PartialEq)]
enum NextStep {
    Continue,
    Predict,
    Leave,
}

fn next_step(model: &Model) -> Option<NextStep> {
    if !model.telling.is_told() {
        None
    } else if prediction::is_open(model) {
        Some(NextStep::Predict)
    } else if model.is_at_last_note() {
        Some(NextStep::Leave)
    } else {
        Some(NextStep::Continue)
    }
}

/// Moves the focus whenever another control becomes the way on.
#[hook]
fn use_focus(props: &(UiContext, &'static str, Option<NextStep>)) -> Html {
    let (ui, lesson, step) = props.clone();
    use_effect_with((lesson, step), move |_| ui.platform.offer_focus(NEXT_STEP));
    Html::default()
}

/// The bar above the task of a part, for a reader who has come from that part.
pub fn way_back(ui: &UiContext, model: &Model, task: &str) -> Option<Html> {
    let latest = *model.gallery.record.bookmarks.first()?;
    let part = Lesson::of(latest.lesson)?.part;
    let label = html! { <>{ picture(Icon::Back) }{ ui.t(TO_COURSE) }</> };
    (part.task.address == task).then(|| {
        html! {
            <nav class="to-course" aria-label={ui.t(TO_COURSE)}>
                { resume(ui, latest, "", label) }
            </nav>
        }
    })
}

/// The same above a run. Above a lesson, it is the way back to the progress before a restart.
pub fn way_back_from_run(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let task = if model.story.is_presented { None } else { run.edited().base };
    let bar = task.and_then(|task| way_back(ui, model, task).or_else(|| undo_restart(ui, model)));
    bar.unwrap_or_default()
}

/// The bar above the first lesson, until the reader who has started again starts that too.
fn undo_restart(ui: &UiContext, model: &Model) -> Option<Html> {
    let is_at_start = model.lesson_taken()?.index == 0 && model.is_story_unstarted();
    let record = &model.gallery.record;
    if !is_at_start || record.has_results() || record.restorable().is_none() {
        return None;
    }
    Some(html! {
        <nav class="to-course restarted" aria-label={ui.t(RESTARTED)}>
            { ui.t(RESTARTED) }{ " " }
            <a href={section_address(COURSE)} onclick={ui.on_click(StoryMsg::CourseRestored)}>
                { ui.t(UNDO_RESTART) }
            </a>
        </nav>
    })
}

/// The way on after a lesson's last note. A part also ends with its task and its algorithm.
pub fn ended(context: &RenderContext, lesson: Lesson) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let (part, record) = (lesson.part, &model.gallery.record);
    let chapter = ui.platform.docs().map(|docs| sentences::chapter(&docs, part.chapter, ui.lang));
    let mut onward = ways_on(ui, lesson, record);
    let main = onward.pop();
    let resumed = main.as_ref().and_then(|(address, _)| Lesson::of(address));
    let onclick =
        resumed.map(|it| ui.on_click(StoryMsg::LessonResumed { at: record.entrance(it) }));

    let (done, count) = (record.lessons_done(), lessons().count());
    let summary = if done == count {
        Some(ui.t(FINISHED).to_string())
    } else if lesson.next().is_none() {
        Some(text!(
            ui.lang,
            "Lessons done: {done} of {count}. ",
            "已学完 {done} 课，共 {count} 课。"
        ))
    } else {
        None
    };

    html! {
        <div class={classes!("ended", "of-lesson", lesson.ends_part().then_some("of-part"))}>
            if let Some(summary) = summary {
                <b>{ summary }{ score_in_words(record, ui.lang) }</b>
            }
            if lesson.ends_part() {
                <a class="button" href={format!("#{}", part.task.address)}>
                    { ui.t(part.task.label) }
                </a>
                if let Some(href) = chapter {
                    <a class="button" {href} target="_blank">{ ui.t(ALGORITHM) }</a>
                }
            }
            for (address, label) in onward {
                <a class="button" href={format!("#{address}")}>{ label }</a>
            }
            if let Some((address, label)) = main {
                <a class="button primary" id={NEXT_STEP} href={format!("#{address}")} {onclick}>
                    { label }{ picture(Icon::On) }
                </a>
            }
        </div>
    }
}

/// The addresses and labels of what may follow a lesson, with the main one last.
fn ways_on(ui: &UiContext, lesson: Lesson, record: &Record) -> Vec<(&'static str, String)> {
    if !lesson.ends_part() {
        return Vec::from_iter(lesson.next().map(|next| (next.id, ui.t(NEXT_LESSON).into())));
    }

    let Some(left) = record.first_left(lesson.index + 1) else {
        let then = lessons().last().map_or(&[][..], |last| last.part.then);
        return then.iter().map(|it| (it.address, ui.t(it.label).into())).collect();
    };
    let label = if left.part.lessons.first() == Some(&left.id) {
        text!(ui.lang, "Next: {}", "下一部分：{}", ui.t(left.part.name))
    } else {
        text!(ui.lang, "Continue with lesson {}", "继续学第 {} 课", left.index + 1)
    };
    vec![(left.id, label)]
}
