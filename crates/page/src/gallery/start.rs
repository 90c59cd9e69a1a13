//! The front door: one run, ready to play; questions to begin with; below them challenges, and what
//! people bring themselves.

use splitbrain_draw::memo::memo;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::app::pictures;
use crate::context::{RenderContext, UiContext};
use crate::controls::icon::{Icon, picture};
use crate::editor::FIRST_SCRIPT;
use crate::gallery::has_seen;
use crate::gallery::icons::{icon, place};
use crate::gallery::index::{
    Kind, Story, Topic, exercises, minutes, story_count, topics_of_front_door,
};
use crate::gallery::strings as words;
use crate::gallery::top::top;
use crate::imported_history::open::ADDRESS;
use crate::msg::Msg;
use crate::playback::PlaybackMsg;
use crate::strings;
use crate::update::open::{FRONT_DOOR_RUN, GALLERY};

/// A run of a protocol without requests and faults.
const EMPTY_STAGE: &str = "#paxos?q=none";

/// Incidents of real systems, whose titles begin with name and year.
pub const HAPPENED: [&str; 3] = ["backup.github", "backup.redis", "dynamo.cart"];

const CHALLENGES_SHOWN: usize = 3;

#[derive(PartialEq)]
struct DoorsProps {
    ui: UiContext,
    seen: String,
    /// The link to the script that was written last.
    script: Option<String>,
}

pub fn start(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let script = model.editor.draft.as_ref().map(|draft| draft.link.clone());
    let script = script.filter(|link| !link.is_empty());
    let doors = DoorsProps { ui: ui.clone(), seen: model.gallery.seen.clone(), script };
    html! {
        <>
            { top(ui, model, context.loaded) }
            <main>
                { figure(context) }
                { memo(doors_and_more, doors) }
            </main>
        </>
    }
}

fn figure(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let has_begun = model.playback.playing || run.playhead.time > Time::ZERO;
    html! {
        <section class="figure" aria-labelledby="question">
            <h1 id="question">
                { ui.t(words::QUESTION) }
                <span>{ ui.t(words::QUESTION_MORE) }</span>
            </h1>
            <div class="stage">
                { client(context, has_begun) }
                { pictures::cluster(context) }
            </div>
            <p class="under-picture">
                { ui.t(words::CLICK_TO_CRASH) }
                <a href={format!("#{FRONT_DOOR_RUN}")}>{ ui.t(words::WORKBENCH) }</a>
            </p>
            if has_begun {
                { context.loaded.full_page.map(|views| (views.band)(context)).unwrap_or_default() }
            } else {
                { opening(context) }
            }
        </section>
    }
}

/// Who asks, and for what until that is on its way. The styles draw a person and an arrow.
fn client(context: &RenderContext, has_begun: bool) -> Html {
    let RenderContext { ui, run, .. } = *context;
    let request = run.scenario.requests.first().filter(|_| !has_begun);
    html! {
        <p class="client">
            { ui.t(words::CLIENT) }
            if let Some(request) = request {
                <b>{ format!("“{}”", request.word) }</b>
            }
        </p>
    }
}

/// The first note, before anything moves.
fn opening(context: &RenderContext) -> Html {
    let RenderContext { ui, run, .. } = *context;
    let first = run.scenario.story.notes.first();
    html! {
        <div class="told-note">
            <p>{ first.map_or("", |note| note.text.get(ui.lang)) }</p>
            <button
                type="button" class="primary start-play" onclick={ui.on_click(PlaybackMsg::Played)}
            >
                { picture(Icon::Play) }
                { ui.t(strings::PLAY) }
            </button>
        </div>
    }
}

fn doors_and_more(props: &DoorsProps) -> Html {
    let (ui, mut topics) = (&props.ui, topics_of_front_door());
    let all = words::all_stories(story_count(), ui.lang);
    topics.sort_by_key(|topic| place(topic.id).unwrap_or(usize::MAX));
    let (first, others): (Vec<_>, Vec<_>) =
        topics.iter().partition(|topic| place(topic.id).is_some());
    let doors = first.into_iter().map(|topic| door(ui, topic, &props.seen));
    let others = others.into_iter().map(|topic| small_door(ui, topic, &props.seen));
    html! {
        <>
            <nav class="doors" aria-labelledby="doors">
                <h2 id="doors">
                    { ui.t(words::DOORS) }
                    <a href={format!("#{GALLERY}")}>{ all }</a>
                </h2>
                <ul>{ for doors }</ul>
                <ul class="small">{ for others }</ul>
            </nav>
            <div class="below">
                { happened(ui, &topics) }
                { challenges(ui, &topics) }
                { own(props, &exercises(&topics)) }
            </div>
        </>
    }
}

/// A question without a picture and in one line.
fn small_door(ui: &UiContext, topic: &Topic, seen: &str) -> Html {
    html! {
        <li>
            <a class="small-door" href={format!("#{}", topic.entrance(seen))}>
                <b>{ ui.t(topic.question) }</b>
                <small>{ ui.t(topic.name) }</small>
            </a>
        </li>
    }
}

/// Leads to the first story of the path that was not seen, and says how much is left once the path
/// is begun.
fn door(ui: &UiContext, topic: &Topic, seen: &str) -> Html {
    let path: Vec<&Story> = topic.of_kind(Kind::Path).collect();
    let left = path.iter().filter(|story| !has_seen(seen, story.id));
    let (count, time) =
        left.fold((0, 0), |(count, sum), next| (count + 1, sum + minutes(next.seconds)));
    let (is_begun, seen_count) = ((1..path.len()).contains(&count), path.len() - count);
    html! {
        <li>
            <a class="door" href={format!("#{}", topic.entrance(seen))}>
                { icon(topic.id).unwrap_or_default() }
                <div>
                    <b>{ ui.t(topic.question) }</b>
                    if is_begun {
                        <span class="next">
                            { words::way(seen_count, path.len(), time, ui.lang) }
                        </span>
                    } else {
                        <span>{ ui.t(topic.answer) }</span>
                    }
                    <small>{ ui.t(topic.name) }</small>
                </div>
            </a>
        </li>
    }
}

fn happened(ui: &UiContext, topics: &[Topic]) -> Html {
    let stories = topics.iter().flat_map(|topic| &topic.stories);
    let stories = stories.filter(|story| HAPPENED.contains(&story.id));
    let rows = stories.map(|story| {
        let title = ui.t(story.title);
        let (what, how) = title.split_once([':', '：']).unwrap_or((title, ""));
        row(story, what, how.trim())
    });
    section(ui.t(words::HAPPENED), rows)
}

/// The first challenge of each topic.
fn challenges(ui: &UiContext, topics: &[Topic]) -> Html {
    let challenges = topics.iter().filter_map(|topic| topic.of_kind(Kind::Challenge).next());
    let rows = challenges.take(CHALLENGES_SHOWN);
    section(
        ui.t(words::CHALLENGES),
        rows.map(|story| row(story, ui.t(story.title), ui.t(story.allowed))),
    )
}

fn row(story: &Story, title: &str, more: &str) -> Html {
    html! {
        <li><a href={format!("#{}", story.id)}><b>{ title }</b><span>{ more }</span></a></li>
    }
}

fn section(title: &str, rows: impl Iterator<Item = Html>) -> Html {
    html! {
        <section>
            <h2>{ title }</h2>
            <ul>{ for rows }</ul>
        </section>
    }
}

fn own(props: &DoorsProps, exercises: &[&Story]) -> Html {
    let DoorsProps { ui, seen, script } = props;
    let next = exercises.iter().find(|exercise| !has_seen(seen, exercise.id));
    let solved = exercises.iter().filter(|exercise| has_seen(seen, exercise.id)).count();
    let next = next.or(exercises.first()).map_or(FIRST_SCRIPT, |exercise| exercise.id);
    html! {
        <section>
            <h2>{ ui.t(words::OWN) }</h2>
            <ul>
                if let Some(link) = script {
                    <li><a href={format!("#{link}")}><b>{ ui.t(words::GO_ON_WRITING) }</b></a></li>
                }
                <li>
                    <a href={format!("#{FIRST_SCRIPT}")}>
                        <b>{ ui.t(words::WRITE_PROTOCOL) }</b>
                        <span>{ ui.t(words::WRITE_PROTOCOL_MORE) }</span>
                    </a>
                </li>
                <li>
                    <a href={format!("#{next}")}>
                        <b>{ ui.t(words::EXERCISES) }</b>
                        <span>{ words::solved(solved, exercises.len(), ui.lang) }</span>
                    </a>
                </li>
                <li>
                    <button type="button" onclick={ui.on_click(Msg::FileAsked)}>
                        <b>{ ui.t(words::OPEN_TRACE) }</b>
                        <span>{ ui.t(words::OPEN_TRACE_MORE) }</span>
                    </button>
                </li>
                <li>
                    <a href={format!("#{ADDRESS}")}>
                        <b>{ ui.t(words::JUDGE_HISTORY) }</b>
                        <span>{ ui.t(words::JUDGE_HISTORY_MORE) }</span>
                    </a>
                </li>
                <li>
                    <a href={EMPTY_STAGE}>
                        <b>{ ui.t(words::EMPTY_STAGE) }</b>
                        <span>{ ui.t(words::EMPTY_STAGE_MORE) }</span>
                    </a>
                </li>
            </ul>
        </section>
    }
}
