//! The story of the scenario: title, notes that follow the playhead, and something to try.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::narration::Narration;
use splitbrain_scenario::scenario::Scenario;
use yew::prelude::*;

use crate::context::UiContext;
use crate::controls::icon::{Icon, picture};
use crate::edits::EditMsg;
use crate::playback::PlaybackMsg;
use crate::story::strings as words;
use crate::strings::{self, sentences};

#[derive(PartialEq)]
pub struct StoryProps {
    pub ui: UiContext,
    pub scenario: Rc<Scenario>,
    pub narration: Rc<Narration>,
    pub now: Option<usize>,
    pub title: AttrValue,
    /// The button that makes the experiment.
    pub experiment: Option<StaticText>,
    /// Further content under the text.
    pub more: Html,
}

pub fn story(props: &StoryProps) -> Html {
    let ui = &props.ui;
    let story = &props.scenario.story;
    let told = &props.narration.notes;
    let notes = told.iter().enumerate().map(|(index, note)| {
        let class = match props.now {
            Some(now) if index == now => "now",
            Some(now) if index < now => "done",
            _ => "ahead",
        };
        let current = (props.now == Some(index)).then_some("step");
        html! {
            <li class={class} key={index}>
                <button
                    type="button" aria-current={current}
                    onclick={ui.on_click(PlaybackMsg::SoughtTo { time: note.moment.time })}
                >
                    { note.text.get(ui.lang) }
                </button>
            </li>
        }
    });
    let try_this = story.try_this.get(ui.lang);
    html! {
        <section class="story-panel" aria-labelledby="story-title">
            <h1 id="story-title">{ &props.title }</h1>
            if props.narration.difference.is_none() {
                <p>{ story.summary.get(ui.lang) }</p>
            }
            { props.more.clone() }
            if !told.is_empty() {
                <h2>
                    { ui.t(strings::STORY) }
                    {
                        note_nav(&NoteNavProps {
                            ui: ui.clone(),
                            now: props.now,
                            count: told.len(),
                        })
                    }
                </h2>
                <ol class="story">{ for notes }</ol>
            }
            if !try_this.is_empty() {
                <div class="try">
                    <h2>{ ui.t(words::TRY_THIS) }</h2>
                    <p>{ try_this }</p>
                    if let Some(button) = props.experiment {
                        <button type="button" onclick={ui.on_click(EditMsg::ExperimentMade)}>
                            { ui.t(button) }
                        </button>
                    }
                </div>
            }
        </section>
    }
}

#[derive(PartialEq)]
pub struct NoteNavProps {
    pub ui: UiContext,
    pub now: Option<usize>,
    pub count: usize,
}

pub fn note_nav(props: &NoteNavProps) -> Html {
    let ui = &props.ui;
    let at_end = props.now.is_some_and(|now| now + 1 == props.count);
    html! {
        <span class="nav">
            <button
                type="button" class="quiet tiny" aria-label={ui.t(words::NOTE_BACK)}
                onclick={ui.on_click(PlaybackMsg::NoteStepped { notes: -1 })}
            >
                { picture(Icon::Back) }
            </button>
            <span class="place">{ sentences::note_place(props.now, props.count) }</span>
            <button
                type="button" class="quiet tiny" aria-label={ui.t(words::NOTE_NEXT)}
                disabled={at_end} onclick={ui.on_click(PlaybackMsg::NoteStepped { notes: 1 })}
            >
                { picture(Icon::On) }
            </button>
        </span>
    }
}
