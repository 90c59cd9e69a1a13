//! Everything in a narration that takes replays or reruns. A story that is only watched does not
//! load this.

use std::pin::Pin;
use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_catalog::lessons::lesson_steps;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{FaultOutcome, ParamText, Player};
use splitbrain_presentation::verdict::settling::Settling;

use crate::add_note;
use crate::answer::{Answer, KeyStep, Tested};
use crate::highlights::Highlights;
use crate::highlights::counts::scan_counts;
use crate::last_note::EndingContext;
use crate::story::availability::{Probe, probe};
use crate::story::causes::{blame, date_takeovers, faults_of_later_violation, needed_rule};
use crate::story::consequence::{Rerun, goes_well_when_faster};
use crate::story::key_step::key_step;
use crate::story::reruns::pause;
use crate::story::subject::{Subject, is_gallery_story, story_faults};
use crate::{Narration, ViolationStory};

/// What a run's ending needs besides the run.
#[derive(Debug, Default)]
pub struct Explanation {
    /// The point of the lesson's step that the run is.
    pub point: Option<StaticText>,
    pub rerun: Option<Rerun>,
    pub key_step: Option<KeyStep>,
    pub probe: Option<Probe>,
    /// The faults without which the violation in the answer's headline does not happen. Empty if
    /// that is the run's first violation, whose causes its `ViolationStory` already has.
    pub needed_faults: Vec<FaultOutcome>,
    /// A broken rule that prevents that violation when it alone is kept.
    pub needed_rule: Option<ParamText>,
    /// Only its latency sets the run apart from one that goes well.
    pub is_slower: bool,
}

type Work<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;
type ExplainEnding =
    for<'a> fn(&'a Subject, &'a Highlights, &'a mut Vec<Note>) -> Work<'a, Rc<Explanation>>;
type MakeAnswer = fn(
    &Subject,
    (&Settling, &Narration, &Highlights),
    EndingContext,
    &Explanation,
) -> Option<Answer>;

/// The functions that explain a run, as a table that the page can load later.
#[derive(Clone, Copy)]
pub struct Explain {
    pub(super) highlights: for<'a> fn(&'a Subject, &'a mut Highlights) -> Work<'a, ()>,
    pub(super) violation: for<'a> fn(&'a Subject, &'a mut ViolationStory) -> Work<'a, ()>,
    pub(super) ending: ExplainEnding,
    pub(super) answer: MakeAnswer,
}

pub const EXPLAIN: Explain = Explain {
    highlights: |subject, highlights| Box::pin(explain_highlights(subject, highlights)),
    violation: |subject, violation| Box::pin(blame(subject, violation)),
    ending: |subject, highlights, notes| Box::pin(explain_ending(subject, highlights, notes)),
    answer,
};

/// Adds the counts, and dates the takeovers. A story of the gallery tells neither.
async fn explain_highlights(subject: &Subject, highlights: &mut Highlights) {
    if is_gallery_story(subject) {
        return;
    }
    while scan_counts(highlights, &**subject.run.player.borrow()) {
        pause().await;
    }
    date_takeovers(&subject.run, highlights).await;
}

/// The answer of a run; `None` for a story of the gallery, whose author has given it.
fn answer(
    subject: &Subject,
    told: (&Settling, &Narration, &Highlights),
    context: EndingContext,
    explanation: &Explanation,
) -> Option<Answer> {
    if is_gallery_story(subject) {
        return None;
    }

    let Explanation { point, rerun, key_step, probe, needed_faults, needed_rule, is_slower } =
        explanation;
    let is_available = *probe == Some(Probe::Served);
    let tested = Tested {
        consequence: rerun.as_ref().and_then(|rerun| rerun.consequence.as_ref()),
        key_step: key_step.as_ref(),
        failed_probe: if let Some(Probe::Failed(failed)) = probe { Some(failed) } else { None },
        needed_faults,
        needed_rule: needed_rule.as_ref(),
        is_slower: *is_slower,
    };
    let context = EndingContext { point: *point, is_available, ..context };
    let answer = Answer::of(&**subject.run.player.borrow(), told, context, tested);
    // An author's sentence tells of all sides.
    if subject.all_sides.len() == 1 || answer.note.has_author() || point.is_some() {
        return Some(answer);
    }
    let players = Vec::from_iter(subject.all_sides.iter().map(|side| side.borrow()));
    let sides: Vec<&dyn Player> = players.iter().map(|player| &***player).collect();
    Some(Answer::of_sides(&sides, subject.side, answer.note.moment.time))
}

/// Explains how a run ends, and adds a note on the first reaction to its faults.
async fn explain_ending(
    subject: &Subject,
    highlights: &Highlights,
    notes: &mut Vec<Note>,
) -> Rc<Explanation> {
    let run = &subject.run;
    let explanation = match &subject.explanation {
        Some(known) => known.clone(),
        None if is_gallery_story(subject) => Rc::default(),
        None => {
            let step = lesson_steps(&run.script).into_iter().find(|step| step.is(&run.script));
            Rc::new(Explanation {
                point: step.map(|step| step.point),
                rerun: Rerun::of(&run.scenario, &run.player, &story_faults(subject)).await,
                key_step: key_step(run, highlights).await,
                probe: probe(run).await,
                needed_faults: faults_of_later_violation(run).await,
                needed_rule: needed_rule(run).await,
                is_slower: goes_well_when_faster(&run.scenario).await.unwrap_or(false),
            })
        }
    };
    if let Some(event) = explanation.rerun.as_ref().and_then(|it| it.reaction) {
        add_note(notes, &**run.player.borrow(), highlights, event);
    }
    explanation
}
