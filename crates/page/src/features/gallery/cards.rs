//! The front page's cards: one for each family of protocols, and for exercises, challenges and
//! experiments.

use splitbrain_base::lang::StaticText;
use splitbrain_protocols::listing::{CARDS, Shape};
use yew::prelude::*;

use crate::features::gallery::icons::{self, card_picture};
use crate::features::gallery::progress::Progress;
use crate::features::gallery::{start_strings as words, strings};
use crate::state::gallery::{CHALLENGES, EXERCISES, Seen, section_address};
use crate::state::story_index::{Story, Topic, challenges, exercises, experiments};
use crate::ui::context::UiContext;

pub fn cards(ui: &UiContext, topics: &[Topic], seen: &Seen) -> Html {
    let of_path = |path: &[&Story], picture: &[Shape], texts: [StaticText; 2]| {
        let progress = Progress::of(path, seen);
        let address = format!("#{}", progress.entrance()?);
        let status = (progress.seen > 0).then(|| strings::way(&progress, ui.lang));
        Some(link(ui, address, picture, texts, status))
    };

    let of_protocols = CARDS.iter().filter_map(|card| {
        of_path(&path_through(card.protocols, topics), card.picture, [card.title, card.text])
    });
    let texts = [strings::EXPERIMENTS, words::EXPERIMENTS_TEXT];
    let of_experiments = of_path(&experiments(topics), icons::EXPERIMENTS, texts);

    let of_tasks = [
        (
            EXERCISES,
            Progress::of(&exercises(topics), seen),
            icons::EXERCISES,
            [strings::EXERCISES, words::EXERCISES_TEXT],
        ),
        (
            CHALLENGES,
            Progress::of(&challenges(topics), seen),
            icons::CHALLENGES,
            [strings::CHALLENGES, words::CHALLENGES_TEXT],
        ),
    ];
    let of_tasks = of_tasks.into_iter().map(|(section, progress, picture, texts)| {
        let status = (progress.seen > 0).then(|| strings::solved(&progress, ui.lang));
        link(ui, section_address(section), picture, texts, status)
    });

    let texts = [words::MORE_TOPICS, words::MORE_TOPICS_TEXT];
    let more = link(ui, section_address("own.isolation"), icons::CHAIN, texts, None);
    let of_topics = of_protocols.chain([more]);
    html! { <ul>{ for of_topics.chain(of_tasks).chain(of_experiments) }</ul> }
}

/// The stories on the paths of these protocols.
fn path_through<'a>(protocols: &[&str], topics: &'a [Topic]) -> Vec<&'a Story> {
    let listed = protocols.iter().filter_map(|id| topics.iter().find(|topic| topic.id == *id));
    listed.flat_map(|topic| topic.path(topics)).collect()
}

/// Draws a card. A returning visitor's progress, `status`, replaces its description.
fn link(
    ui: &UiContext,
    href: String,
    picture: &[Shape],
    [title, text]: [StaticText; 2],
    status: Option<String>,
) -> Html {
    html! {
        <li>
            <a class="door" {href}>
                { card_picture(picture) }
                <div>
                    <b>{ ui.t(title) }</b>
                    if let Some(status) = status {
                        <span class="begun">{ status }</span>
                    } else {
                        <span>{ ui.t(text) }</span>
                    }
                </div>
            </a>
        </li>
    }
}
