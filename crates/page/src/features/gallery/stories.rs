//! The gallery: the course, and a path of stories for each protocol; then real incidents, models
//! of real bugs and challenges. Exercises are a page of their own.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_protocols::listing::GROUPS;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::gallery::details::summary;
use crate::features::gallery::lists::{exercise_page, lists};
use crate::features::gallery::progress::Progress;
use crate::features::gallery::small_picture::small_picture;
use crate::features::gallery::top::{bottom, top};
use crate::features::gallery::{course, strings as words};
use crate::features::story;
use crate::state::course::Record;
use crate::state::editor::{FIRST_SCRIPT, OWN};
use crate::state::gallery::{
    CHALLENGES, COURSE, DESIGNS, EXERCISES, EXPERIMENTS, INCIDENTS, Seen, section_address,
    section_id,
};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::story_index::{Kind, Story, Topic, designs, exercises, minutes, topics_by_group};
use crate::ui::context::{LoadedViews, UiContext};

#[derive(PartialEq)]
struct StoriesProps {
    ui: UiContext,
    seen: Seen,
    record: Record,
    section: String,
    /// The story from which the visitor returned, whose tile gets the focus.
    came_from: Option<&'static str>,
}

pub fn stories(ui: &UiContext, model: &Model, loaded: LoadedViews) -> Html {
    let props = StoriesProps {
        ui: ui.clone(),
        seen: model.gallery.seen.clone(),
        record: model.gallery.record.clone(),
        section: model.gallery.section.clone(),
        came_from: model.gallery.came_from,
    };
    html! {
        <>
            { top(ui, model, loaded) }
            { memo_with_hooks("stories".into(), |props, ctx| use_stories(props).run(ctx), props) }
            { bottom(ui, model) }
        </>
    }
}

#[hook]
fn use_stories(props: &StoriesProps) -> Html {
    let StoriesProps { ui, seen, record, section, came_from } = props;
    let platform = ui.platform.clone();

    use_effect_with((section.clone(), *came_from), move |(section, story)| match story {
        _ if section == EXERCISES => {}
        _ if !section.is_empty() => platform.jump_to(&section_id(section)),
        Some(story) => platform.focus(&format!("story-{story}")),
        None => {}
    });

    let topics = topics_by_group();
    if section == EXERCISES {
        return html! { <main class="exercises">{ exercise_page(ui, &topics, seen) }</main> };
    }
    let path = |topic: &Topic| path(props, topic);

    html! {
        <main>
            <header class="stories-head">
                <h1>{ ui.t(words::STORIES) }</h1>
                <a class="button" href={format!("#{FIRST_SCRIPT}")}>
                    { ui.t(words::WRITE_PROTOCOL) }
                </a>
                <button type="button" onclick={ui.on_click(Msg::FileAsked)}>
                    { ui.t(words::OPEN_TRACE) }
                </button>
            </header>
            { contents(ui, &topics) }
            <div class="paths">
                <div>{ course_section(ui, record) }{ for topics.iter().map(path) }</div>
                { lists(ui, &topics, seen, section) }
            </div>
        </main>
    }
}

/// Links to all sections, under their headings.
fn contents(ui: &UiContext, topics: &[Topic]) -> Html {
    let link = |(section, title): (&str, StaticText)| {
        html! { <li><a href={section_address(section)}>{ ui.t(title) }</a></li> }
    };
    let others = [
        (EXPERIMENTS, words::EXPERIMENTS),
        (INCIDENTS, words::INCIDENTS),
        (DESIGNS, words::DESIGNS),
        (CHALLENGES, words::CHALLENGES),
        (EXERCISES, words::EXERCISES),
    ];
    let headings = GROUPS.iter().map(|(heading, _)| *heading).chain([words::PRACTICE]);
    let groups = headings.enumerate().map(|(group, heading)| {
        let members = topics.iter().filter(|topic| topic.group() == group);
        let is_practice_group = group == GROUPS.len();
        let lists = if is_practice_group { &others[..] } else { &[] };
        let sections = members.map(|topic| (topic.id, topic.name)).chain(lists.iter().copied());
        html! { <><h2>{ ui.t(heading) }</h2><ul>{ for sections.map(link) }</ul></> }
    });
    html! {
        <nav class="contents" aria-label={ui.t(words::SECTIONS)}>
            <ul>{ link((COURSE, words::COURSE)) }</ul>
            { for groups }
        </nav>
    }
}

fn course_section(ui: &UiContext, record: &Record) -> Html {
    let is_under_way = record.is_begun() && record.continuation().is_some();
    html! {
        <section class="family of-course" id={section_id(COURSE)} tabindex="-1">
            <header>
                <h2>{ ui.t(words::COURSE) }</h2>
                <p>{ course::summary(ui, record) }</p>
                { course::restore(ui, record) }
                { is_under_way.then(|| course::restart(ui, "onward")) }
                { course::button(ui, record) }
            </header>
            <div class="lessons">{ story::course::list(ui, record, None) }</div>
        </section>
    }
}

/// The section of a protocol: its path beside the next step's thumbnail, then its other stories.
fn path(props: &StoriesProps, topic: &Topic) -> Html {
    let StoriesProps { ui, seen, came_from, .. } = props;
    // The scripts' exercises and designs have sections of their own. The exercise of another topic
    // is a step of its path.
    let alone = std::slice::from_ref(topic);
    let apart = if topic.id == OWN { [exercises(alone), designs(alone)].concat() } else { vec![] };

    let path: Vec<&Story> =
        topic.of_kind(Kind::Path).filter(|story| !apart.contains(story)).collect();
    let progress = Progress::of(&path, seen);

    let steps = path.iter().zip(1..);
    let steps = steps.map(|(story, step)| tile(props, story, Some(step), progress.next));
    let more: Vec<&Story> = topic.of_kind(Kind::More).collect();

    let action = if progress.is_under_way() { words::CONTINUE } else { words::START };
    html! {
        <section class="family path" id={section_id(topic.id)} tabindex="-1">
            <header>
                <h2>{ ui.t(topic.name) }</h2>
                <p>{ ui.t(summary(&section_id(topic.id))) }</p>
                <span class="way">{ words::way(&progress, ui.lang) }</span>
            </header>
            if let Some(next) = progress.next.or(path.first().map(|story| story.id)) {
                <a class="cover" href={format!("#{next}")}>
                    { small_picture(next) }
                    <span class="hidden">{ ui.t(action) }{ ": " }{ ui.t(topic.name) }</span>
                </a>
            }
            <ol class="steps">{ for steps }</ol>
            if !more.is_empty() {
                <details open={more.iter().any(|story| Some(story.id) == *came_from)}>
                    <summary>{ words::more_stories(more.len(), ui.lang) }</summary>
                    <ul class="tales">
                        { for more.iter().map(|story| tile(props, story, None, None)) }
                    </ul>
                </details>
            }
        </section>
    }
}

/// A story with its number if it is a step of the path, or else with its thumbnail.
fn tile(props: &StoriesProps, story: &Story, step: Option<usize>, next: Option<&str>) -> Html {
    let StoriesProps { ui, seen, came_from, .. } = props;
    let is_seen = seen.has(story.id);
    let class = if is_seen {
        "story-tile seen"
    } else if next == Some(story.id) {
        "story-tile next"
    } else {
        "story-tile"
    };
    html! {
        <li>
            <a
                {class} id={format!("story-{}", story.id)} href={format!("#{}", story.id)}
                aria-current={(*came_from == Some(story.id)).then_some("page")}
            >
                if let Some(step) = step {
                    <span class="step">{ step }</span>
                    <b>{ ui.t(story.title) }</b>
                    if is_seen {
                        <span class="hidden">{ " · " }{ ui.t(words::SEEN) }</span>
                    }
                } else {
                    { small_picture(story.id) }
                    <div>
                        <b>{ ui.t(story.title) }</b>
                        <small>
                            { words::minutes(minutes(story.seconds), ui.lang) }
                            if is_seen {
                                { " · " }<span class="done">{ ui.t(words::SEEN) }</span>
                            }
                        </small>
                    </div>
                }
            </a>
        </li>
    }
}
