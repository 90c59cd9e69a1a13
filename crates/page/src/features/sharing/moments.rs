//! Share's list of the moments whose picture a link can open with. The playhead is its choice.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::text;
use splitbrain_draw::figure::player::clock;
use splitbrain_presentation::notes::reading::position;
use splitbrain_presentation::player::Moment;
use splitbrain_presentation::player::Unit;
use splitbrain_presentation::text::words::joined;
use yew::prelude::*;

use crate::features::sharing::address::is_at_end;
use crate::features::sharing::strings as words;
use crate::features::story::answer_rows::{Marked, marks};
use crate::features::story::course_record::recorded_answer;
use crate::features::story::giveaway::question_time;
use crate::state::model::{Model, Run};
use crate::state::msg::Msg;
use crate::state::playback::PlaybackMsg;
use crate::state::story::StoryMsg;
use crate::ui::context::UiContext;
use crate::ui::strings::sentences::ms_whole;

/// The most characters of a label. A browser's list doesn't wrap.
const LABEL_CHARS_MAX: usize = 90;

#[derive(Clone, PartialEq)]
pub struct Moments {
    /// Each label, with the message that leads there.
    pub choices: Vec<(String, Msg)>,
    pub chosen: usize,
}

/// The start, the rows of the answer or else the notes of a story, and the end.
pub fn moments(model: &Model, run: &Run) -> Moments {
    let lang = model.settings.lang;
    let told = told(model, run);
    let mut choices = vec![(words::THE_START.get(lang).to_string(), PlaybackMsg::WentHome.into())];
    let mut chosen = told.partition_point(|(from, ..)| *from <= run.playhead);
    if model.story.question.is_none() {
        chosen = model.story.note.map_or(0, |note| note + 1).min(told.len());
    }
    let is_at_choice = chosen > 0 && told[chosen - 1].0 == run.playhead;
    let is_between = told.is_empty() && run.playhead.time.us() > 0;
    choices.extend(told.into_iter().map(|(_, label, msg)| (label, msg)));

    if is_at_end(model, run) && !is_at_choice {
        chosen = choices.len();
    } else if is_between {
        let time = run.playhead.time;
        chosen = choices.len();
        let label = match run.cluster.unit {
            Unit::WrittenSteps => clock(time, Unit::WrittenSteps, lang),
            unit => format!("{time}{}", unit.suffix()),
        };
        choices.push((label, PlaybackMsg::SoughtTo { time }.into()));
    }
    let end = match model.story.question {
        Some(_) => PlaybackMsg::SoughtTo { time: run.until() },
        None => PlaybackMsg::WentToEnd,
    };
    choices.push((words::THE_END.get(lang).to_string(), end.into()));
    Moments { choices, chosen }
}

/// Each row or note with the moment from which it is the choice, its label and its message.
fn told(model: &Model, run: &Run) -> Vec<(Moment, String, Msg)> {
    let (story, lang) = (&model.story, model.settings.lang);
    if story.question.is_none() {
        // The notes after a lesson's open question would give its answer away.
        let is_open = model.lesson_taken().is_some() && recorded_answer(model).is_none();
        let question = if is_open { question_time(run) } else { None };
        let notes = model.telling.notes().iter().enumerate().map(|(index, note)| {
            let label = if question.is_some_and(|time| note.moment.time > time) {
                label(note.moment, &position(index, model.telling.notes().len(), lang), lang)
            } else {
                label(note.moment, &run.named_note(note, lang), lang)
            };
            (note.moment, label, StoryMsg::NotePicked { index }.into())
        });
        return notes.collect();
    }

    let rows = model.telling.answer().map_or(&[][..], |answer| &answer.rows);
    let marks = marks(rows, &[]).into_iter().map(|Marked { from, to, sentences }| {
        let texts = sentences.iter().map(|it| &it.text);
        let text = texts.fold(LocalizedText::default(), |all, next| joined(&all, next));
        (
            from,
            label(from, &run.named(&text, lang), lang),
            StoryMsg::AnswerFollowed { moment: to }.into(),
        )
    });
    marks.collect()
}

fn label(at: Moment, words: &str, lang: Lang) -> String {
    let (when, short) = (ms_whole(at.time), String::from_iter(words.chars().take(LABEL_CHARS_MAX)));
    let more = if short.len() < words.len() { "…" } else { "" };
    text!(lang, "{when}: {short}{more}", "{when}：{short}{more}")
}

pub fn field(ui: &UiContext, Moments { choices, chosen }: &Moments) -> Html {
    // Once a user has picked an option, only a new element can be selected by its attribute.
    let options = choices.iter().enumerate().map(|(index, (label, _))| {
        let selected = index == *chosen;
        html! {
            <option key={2 * index + usize::from(selected)} value={index.to_string()} {selected}>
                { label }
            </option>
        }
    });
    let messages = Vec::from_iter(choices.iter().map(|(_, msg)| msg.clone()));
    let onchange = ui.on_value(move |index| messages.get(index.parse::<usize>().ok()?).cloned());
    html! {
        <div class="moment-field">
            <label>
                { ui.t(words::PICTURE) }
                <select name="picture" {onchange}>{ for options }</select>
            </label>
            <p class="hint">{ ui.t(words::OR_PLAYHEAD) }</p>
        </div>
    }
}
