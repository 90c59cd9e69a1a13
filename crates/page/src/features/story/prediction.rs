//! A question with choices: which one is open, the reader's pick, and what is said of it.

use splitbrain_base::lang::StaticText;
use splitbrain_narration::story::cues::Asked;
use splitbrain_sim::time::Time;

use crate::features::story::{course_record, strings as words};
use crate::state::course::Answer;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::options::{Layer, View};
use crate::state::story::{Pick, Uncounted};

/// Whether playback waits for a pick. Nobody may be there to make one if a script has started it.
pub fn is_attended(model: &Model) -> bool {
    !model.playback.is_unattended && !model.options.looped
}

/// The prediction whose choices the reader is offered at the playhead.
pub fn offered(model: &Model) -> Option<&Asked> {
    let asked = asked_at(model, model.run()?.playhead.time)?;
    let may_wait = is_attended(model) || !model.playback.is_playing();
    let is_shown = model.story.note == Some(asked.note) && model.story.progress.approach.is_none();
    (may_wait && is_shown).then_some(asked)
}

/// Whether a figure stops for a pick when it reaches a time.
pub fn is_awaited_at(model: &Model, time: Time) -> bool {
    is_attended(model) && asked_at(model, time).is_some()
}

fn asked_at(model: &Model, time: Time) -> Option<&Asked> {
    // A figure at rest is its image, and a timeline has the answer in its rows.
    let has_room = match model.layer() {
        Layer::Full => true,
        Layer::Player => !model.figure.is_at_rest() && model.figure_view() != View::Spacetime,
        Layer::Diagram => false,
    };
    if !has_room {
        return None;
    }

    let is_then =
        |it: &&Asked| model.telling.notes().get(it.note).is_some_and(|it| it.moment.time == time);
    model.telling.cues.predictions.iter().find(is_then)
}

/// The index of the choice that the reader has picked at the question with this index.
pub fn picked(model: &Model, note: usize) -> Option<usize> {
    model.story.pick.filter(|pick| pick.note == note).map(|pick| pick.choice)
}

pub fn pick(model: &mut Model, choice: usize) -> Vec<Cmd> {
    let Some(asked) = offered(model) else { return Vec::new() };
    let Some(is_right) = asked.prediction.choices.get(choice).map(|it| it.is_right) else {
        return Vec::new();
    };

    // A second click on the same choice is the same pick.
    let earlier = model.story.pick.filter(|it| (it.note, it.choice) == (asked.note, choice));
    let uncounted = course_record::recorded_answer(model).map(|answer| match answer {
        Answer::Shown => Uncounted::AnswerSeen,
        Answer::Right | Answer::Wrong => Uncounted::Repeated,
    });
    let pick = earlier.unwrap_or(Pick { note: asked.note, choice, uncounted });

    let lang = model.settings.lang;
    let mut announcement = asked.prediction.choices[choice].feedback(lang);
    announcement.extend(why_uncounted(pick).map(|why| format!(" {}", why.get(lang))));
    model.notices.announcement = announcement;
    model.story.pick = Some(pick);
    model.story.progress.reading = None;
    model.story.settling_ms = 0.0;
    model.playback.hold();

    course_record::record_answer(model, if is_right { Answer::Right } else { Answer::Wrong })
}

/// The sentence that says that a pick doesn't count; `None` if it does.
pub fn why_uncounted(pick: Pick) -> Option<StaticText> {
    Some(match pick.uncounted? {
        Uncounted::AnswerSeen => words::ANSWER_SEEN,
        Uncounted::Repeated => words::PICK_REPEATED,
    })
}

/// Whether choices are offered, of which the reader has picked none.
pub fn is_open(model: &Model) -> bool {
    offered(model).is_some_and(|asked| picked(model, asked.note).is_none())
}
