//! The gallery: a path of stories for each question, the easiest first, and the challenges.

use splitbrain_draw::memo::memo_with_hooks;
use yew::functional::Hook;
use yew::prelude::*;

use crate::context::{LoadedViews, UiContext};
use crate::editor::FIRST_SCRIPT;
use crate::gallery::details::{Details, details};
use crate::gallery::has_seen;
use crate::gallery::index::{Kind, Story, Topic, minutes, topics};
use crate::gallery::results::results;
use crate::gallery::search::find;
use crate::gallery::small_picture::small_picture;
use crate::gallery::strings as words;
use crate::gallery::top::top;
use crate::model::Model;
use crate::msg::Msg;

/// Incidents of real systems that stories retell.
pub const INCIDENTS: [&str; 23] = [
    "register.clock",
    "dynamo.cart",
    "lock.fencing",
    "lock.redlock",
    "lock.pause",
    "lock.etcd",
    "backup.github",
    "backup.redis",
    "backup.mongodb",
    "backup.dirty",
    "backup.kafka",
    "backup.elasticsearch",
    "backup.zookeeper",
    "raft.stale",
    "raft.alone",
    "raft.tikv",
    "raft.retry",
    "raft.ccf",
    "raft.etcd",
    "raft.learner",
    "raft.redis",
    "raft.zeebe",
    "raft.hashicorp",
];

#[derive(PartialEq)]
struct StoriesProps {
    ui: UiContext,
    seen: String,
    query: String,
    /// The story that one comes from, unless it is to search for another one.
    came_from: Option<&'static str>,
}

pub fn stories(ui: &UiContext, model: &Model, loaded: LoadedViews) -> Html {
    let props = StoriesProps {
        ui: ui.clone(),
        seen: model.gallery.seen.clone(),
        query: model.gallery.query.trim().to_string(),
        came_from: model
            .run()
            .and_then(|run| run.script().base)
            .filter(|_| model.gallery.searches == 0),
    };
    html! {
        <>
            { top(ui, model, loaded) }
            { memo_with_hooks("stories".into(), |props, ctx| use_stories(props).run(ctx), props) }
        </>
    }
}

#[hook]
fn use_stories(props: &StoriesProps) -> Html {
    let StoriesProps { ui, seen, query, came_from } = props;
    let platform = ui.platform.clone();
    use_effect_with(*came_from, move |story| {
        story.iter().for_each(|story| platform.focus(&format!("story-{story}")));
    });
    let (topics, details) = (topics(), details());
    let path = |topic: &Topic| path(props, topic, &details);
    let found = (!query.is_empty()).then(|| find(query));
    let all = || topics.iter().flat_map(|topic| topic.of_kind(Kind::Challenge)).copied();
    let asked_for: Vec<Story> = match &found {
        Some(found) => {
            let is_found = |one: &Story| found.stories.iter().any(|(story, _)| story.id == one.id);
            all().filter(is_found).collect()
        }
        None => all().collect(),
    };
    html! {
        <main>
            <div class="paths">
                <header class="stories-head">
                    <h1>{ ui.t(words::STORIES) }</h1>
                    <a class="button" href={format!("#{FIRST_SCRIPT}")}>
                        { ui.t(words::WRITE_PROTOCOL) }
                    </a>
                    <button type="button" onclick={ui.on_click(Msg::FileAsked)}>
                        { ui.t(words::OPEN_TRACE) }
                    </button>
                </header>
                if let Some(found) = found {
                    { results(ui, &found, found.topic.iter().map(path).collect()) }
                } else {
                    { for topics.iter().map(path) }
                }
            </div>
            if !asked_for.is_empty() {
                <div class="beside-paths">
                    { challenges(ui, &asked_for, seen) }
                    if query.is_empty() {
                        { incidents(ui, &topics) }
                    }
                </div>
            }
        </main>
    }
}

fn path(props: &StoriesProps, topic: &Topic, details: &[Details]) -> Html {
    let StoriesProps { ui, seen, came_from, .. } = props;
    let path: Vec<&Story> = topic.of_kind(Kind::Path).collect();
    let left: Vec<&&Story> = path.iter().filter(|story| !has_seen(seen, story.id)).collect();
    let time = left.iter().map(|story| minutes(story.seconds)).sum();
    let next = topic.next(seen).map(|next| next.id);
    let steps = path.iter().enumerate().map(|(index, story)| {
        let details = details.iter().find(|details| details.id == story.id);
        let class = match has_seen(seen, story.id) {
            true => "tale seen",
            false if next == Some(story.id) => "tale next",
            false => "tale",
        };
        html! {
            <li>
                <a
                    {class} id={format!("story-{}", story.id)} href={format!("#{}", story.id)}
                    aria-current={(*came_from == Some(story.id)).then_some("page")}
                >
                    { details.map(|details| small_picture(details.picture)).unwrap_or_default() }
                    <span class="step">{ index + 1 }</span>
                    <b>{ ui.t(story.title) }</b>
                    if has_seen(seen, story.id) {
                        <span class="hidden">{ ui.t(words::SEEN) }</span>
                    }
                    <small>{ words::minutes(minutes(story.seconds), ui.lang) }</small>
                </a>
            </li>
        }
    });
    let begun = left.len() < path.len();
    html! {
        <section class="family" aria-labelledby={format!("topic-{}", topic.id)}>
            <header>
                <h2 id={format!("topic-{}", topic.id)}>{ ui.t(topic.question) }</h2>
                <span class="name">{ ui.t(topic.name) }</span>
                <p>{ ui.t(topic.answer) }</p>
                <span class="way">
                    { words::way(path.len() - left.len(), path.len(), time, ui.lang) }
                </span>
                if let Some(next) = next {
                    <a class={classes!("go", begun.then_some("primary"))} href={format!("#{next}")}>
                        { ui.t(if begun { words::CONTINUE } else { words::BEGIN }) }
                        <span class="hidden">{ ": " }{ ui.t(topic.question) }</span>
                    </a>
                }
            </header>
            <ol>{ for steps }</ol>
            { more(ui, topic) }
        </section>
    }
}

fn more(ui: &UiContext, topic: &Topic) -> Html {
    let mut links = topic.of_kind(Kind::More).peekable();
    if links.peek().is_none() {
        return Html::default();
    }
    let links = links.map(|story| {
        let (id, address) = (format!("story-{}", story.id), format!("#{}", story.id));
        html! { <li><a {id} href={address}>{ ui.t(story.title) }</a></li> }
    });
    html! { <div class="more-stories">{ ui.t(words::MORE_STORIES) }<ul>{ for links }</ul></div> }
}

fn challenges(ui: &UiContext, shown: &[Story], seen: &str) -> Html {
    let solved = shown.iter().filter(|story| has_seen(seen, story.id)).count();
    let rows = shown.iter().map(|story| {
        let solved = has_seen(seen, story.id).then_some("solved");
        html! {
            <li>
                <a class={classes!("challenge-link", solved)} href={format!("#{}", story.id)}>
                    <b>{ ui.t(story.title) }</b>
                    <span>{ ui.t(story.allowed) }</span>
                </a>
            </li>
        }
    });
    html! {
        <aside class="challenges" aria-labelledby="challenges">
            <h2 id="challenges">
                { ui.t(words::CHALLENGES) }
                <span>{ words::solved(solved, shown.len(), ui.lang) }</span>
            </h2>
            <ul>{ for rows }</ul>
        </aside>
    }
}

fn incidents(ui: &UiContext, topics: &[Topic]) -> Html {
    let stories = topics.iter().flat_map(|topic| &topic.stories);
    let rows = stories.filter(|story| INCIDENTS.contains(&story.id)).map(|story| {
        html! { <li><a href={format!("#{}", story.id)}>{ ui.t(story.title) }</a></li> }
    });
    html! {
        <aside class="challenges" aria-labelledby="happened">
            <h2 id="happened">{ ui.t(words::HAPPENED) }</h2>
            <ul class="incidents">{ for rows }</ul>
        </aside>
    }
}
