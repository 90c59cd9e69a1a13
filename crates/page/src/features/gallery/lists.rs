//! The gallery's sections that cut across protocols: experiments, real incidents, models of real
//! bugs and challenges; and the page of exercises.

use splitbrain_base::lang::StaticText;
use splitbrain_protocols::listing;
use yew::prelude::*;

use crate::features::gallery::details::summary;
use crate::features::gallery::progress::Progress;
use crate::features::gallery::strings as words;
use crate::state::gallery::{
    CHALLENGES, DESIGNS, EXERCISES, EXPERIMENTS, INCIDENTS, Seen, section_id,
};
use crate::state::story_index::{self, Story, Topic};
use crate::ui::context::UiContext;
use crate::ui::strings::budget::of_challenge;

/// A story with the line above its title and the text below it.
struct Item<'a> {
    story: &'a Story,
    protocol: Option<StaticText>,
    text: String,
}

/// The sections, of which only that with the id `open` is unfolded.
pub fn lists(ui: &UiContext, topics: &[Topic], seen: &Seen, open: &str) -> Html {
    let all = || {
        topics.iter().flat_map(|topic| topic.stories.iter().map(|story| (story, Some(topic.name))))
    };
    let text = |story: &Story| summary(story.id).get(ui.lang).to_string();
    let listed = |ids: &[&str]| -> Vec<Item> {
        let stories = ids.iter().filter_map(|id| all().find(|(story, _)| story.id == *id));
        stories.map(|(story, protocol)| Item { story, protocol, text: text(story) }).collect()
    };
    let challenges = all().filter_map(|(story, protocol)| {
        let (_, budget) = listing::CHALLENGE_BUDGETS.iter().find(|(id, _)| *id == story.id)?;
        Some(Item { story, protocol, text: of_challenge(*budget, ui.lang) })
    });
    let script = |story| Item { story, protocol: None, text: text(story) };
    let designs = story_index::designs(topics).into_iter().map(script);
    let sections: [(_, _, Vec<Item>); 4] = [
        (
            EXPERIMENTS,
            [words::EXPERIMENTS, words::EXPERIMENTS_TEXT],
            listed(listing::EXPERIMENT_PATH),
        ),
        (INCIDENTS, [words::INCIDENTS, words::INCIDENTS_TEXT], listed(listing::INCIDENTS)),
        (DESIGNS, [words::DESIGNS, words::DESIGNS_TEXT], designs.collect()),
        (CHALLENGES, [words::CHALLENGES, words::CHALLENGES_TEXT], challenges.collect()),
    ];
    let sections = sections.iter();
    sections.map(|(id, texts, items)| section(ui, id, *texts, items, seen, *id == open)).collect()
}

/// All exercises, as a page of their own.
pub fn exercise_page(ui: &UiContext, topics: &[Topic], seen: &Seen) -> Html {
    let stories = story_index::exercises(topics);
    let mut items = Vec::new();
    for story in &stories {
        items.push(Item { story, protocol: None, text: summary(story.id).get(ui.lang).into() });
    }
    html! {
        <section class="family" id={section_id(EXERCISES)} tabindex="-1">
            <header>
                <h1>{ ui.t(words::EXERCISES) }</h1>
                <p>{ ui.t(words::EXERCISES_TEXT) }</p>
                <span class="way">{ words::solved(&Progress::of(&stories, seen), ui.lang) }</span>
            </header>
            { cards(ui, &items, seen, words::SOLVED) }
        </section>
    }
}

fn cards(ui: &UiContext, items: &[Item], seen: &Seen, done: StaticText) -> Html {
    html! {
        <ul class="story-cards">
            for Item { story, protocol, text } in items {
                <li>
                    <a href={format!("#{}", story.id)}>
                        if let Some(protocol) = protocol {
                            <small>{ ui.t(*protocol) }</small>
                        }
                        <b>{ ui.t(story.title) }</b>
                        <span>{ text }</span>
                        if seen.has(story.id) {
                            <span class="done">{ ui.t(done) }</span>
                        }
                    </a>
                </li>
            }
        </ul>
    }
}

fn section(
    ui: &UiContext,
    id: &str,
    [title, text]: [StaticText; 2],
    items: &[Item],
    seen: &Seen,
    is_open: bool,
) -> Html {
    let is_solvable = id == CHALLENGES;
    let stories: Vec<&Story> = items.iter().map(|item| item.story).collect();
    let done = if is_solvable { words::SOLVED } else { words::SEEN };

    html! {
        <section class="family" id={section_id(id)} tabindex="-1">
            <header>
                <h2>{ ui.t(title) }</h2>
                <p>{ ui.t(text) }</p>
                if is_solvable {
                    <span class="way">
                        { words::solved(&Progress::of(&stories, seen), ui.lang) }
                    </span>
                } else if [EXPERIMENTS, DESIGNS].contains(&id) {
                    <span class="way">{ words::way(&Progress::of(&stories, seen), ui.lang) }</span>
                }
            </header>
            <details open={is_open}>
                <summary>{ words::all_stories(items.len(), ui.lang) }</summary>
                { cards(ui, items, seen, done) }
            </details>
        </section>
    }
}
