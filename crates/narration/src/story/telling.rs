//! Tells a run, once it is simulated: compares it with the author's, and has it explained.
//! The work can stop at each `pause`, and go on in another task.

use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_presentation::notes::schedule::Schedule;
use splitbrain_presentation::player::{ClusterInfo, Player};
use splitbrain_presentation::verdict::settling::EndState;
use splitbrain_scenario::annotation::is_annotated;
use splitbrain_scenario::scenario::{Origin, Scenario, Story};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::protocol::{Property, PropertyKind};
use splitbrain_sim::time::Time;

use crate::answer::Answer;
use crate::ending::{Ending, time_of_last_news};
use crate::highlights::Highlights;
use crate::last_note::{EndingContext, last_note};
use crate::repetition::time_of_repetition;
use crate::story::cues::first_needing_broken_rule;
use crate::story::explanation::{Explain, Explanation};
use crate::story::reruns::pause;
use crate::story::subject::{Subject, is_added_to_gallery_story};
use crate::{Compared, Narration, ViolationStory, first_difference, tell_run};

/// Of a longer run only the ending is told, unless it has grown to that length.
const TOLD_EVENTS_MAX: u32 = 100_000;
/// A run to compare with is given up after so many events, or so many steps of a script.
const COMPARED_EVENTS_MAX: u32 = 20_000;
const COMPARED_STEPS_MAX: u64 = 160_000;

/// A run as it is told.
#[derive(Default)]
pub struct Told {
    pub narration: Narration,
    pub highlights: Highlights,
    pub schedule: Schedule,
    /// How each side ends.
    pub endings: Vec<Ending>,
    /// The last note says how the run ends.
    pub has_ending_note: bool,
    /// As in [`Subject`].
    pub switched: Vec<&'static str>,
    pub explanation: Option<Rc<Explanation>>,
    /// `None` for a story of the gallery, and without the code that explains.
    pub answer: Option<Rc<Answer>>,
}

/// The work of telling one run.
pub struct Narrator {
    pub generation: u32,
    work: Pin<Box<dyn Future<Output = Told>>>,
}

impl Narrator {
    /// Without a subject there are no notes.
    pub fn new(generation: u32, subject: Option<Subject>, explain: Option<Explain>) -> Narrator {
        let work = async move {
            let Some(subject) = subject else { return Default::default() };
            tell(&subject, explain).await
        };
        Narrator { generation, work: Box::pin(work) }
    }

    /// Works until the run is told; `None` if the time ends before.
    pub fn go_on(&mut self, has_time: &dyn Fn() -> bool) -> Option<Told> {
        loop {
            match self.work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                Poll::Ready(told) => return Some(told),
                Poll::Pending if has_time() => {}
                Poll::Pending => return None,
            }
        }
    }
}

async fn tell(subject: &Subject, explain: Option<Explain>) -> Told {
    let player = || subject.run.player.borrow();
    let mut highlights = subject.highlights.clone();
    while highlights.is_behind(&**player()) {
        highlights.scan(&**player());
        pause().await;
    }
    if let Some(explain) = explain {
        (explain.highlights)(subject, &mut highlights).await;
    }

    let is_long = player().event_count() > TOLD_EVENTS_MAX;
    let is_skipped = is_long && subject.earlier.is_none();
    let mut narration = if is_skipped {
        Narration::default()
    } else {
        narration(subject, &highlights, explain).await
    };
    pause().await;

    let repeated = time_of_repetition(&**player());
    // That nothing gets done any more is told by the end of the story.
    let properties = &subject.run.cluster.properties;
    let is_told = |violation: &ViolationStory| {
        repeated.is_none() || properties[violation.property].property.kind == PropertyKind::Safety
    };
    narration.violation = narration.violation.filter(is_told);

    let mut endings = Vec::new();
    for side in &subject.all_sides {
        pause().await;
        endings.extend(Ending::of(&**side.borrow()));
    }
    pause().await;

    let has_other_sides = |it: &ValidScenario| it.compared_with.len() + 1 != endings.len();
    let is_changed = narration.difference.is_some()
        || subject.original.as_ref().is_some_and(|it| is_long || has_other_sides(it));
    if !is_changed && !is_annotated(&subject.run.scenario.story) {
        wait_for_all_sides(&mut narration, subject);
    }

    let (mut explanation, mut answer, mut last) = (None, None, None);
    let own_ending = endings.get(subject.side);
    let is_over = own_ending.is_some_and(|ending| !subject.is_endless || ending.is_decided());
    if is_over && let Some(explain) = explain {
        explanation = Some((explain.ending)(subject, &highlights, &mut narration.notes).await);
    }
    if let Some(ending) = own_ending {
        let (end, context) = (&ending.settling, ending_context(subject, is_changed));
        if let Some((explain, explanation)) = explain.zip(explanation.as_ref()) {
            answer =
                (explain.answer)(subject, (end, &narration, &highlights), context, explanation);
        }
        if has_ending_note(subject, ending, explanation.as_deref(), is_changed) {
            let outcome = || last_note(&**player(), end, &narration, context);
            last = Some(answer.as_ref().map_or_else(outcome, |it| it.note.clone()));
        }
    }

    let ends_at = last.as_ref().map(|note| note.moment.time);
    narration.notes.extend(last);
    pause().await;

    let mut schedule = Schedule::new(&**player(), &stops(&narration), ends_at.or(repeated));
    schedule.repeats &= ends_at.is_none();

    Told {
        narration,
        highlights,
        schedule,
        endings,
        has_ending_note: ends_at.is_some(),
        switched: subject.switched.clone(),
        explanation,
        answer: answer.map(Rc::new),
    }
}

/// The times of the notes and of the violation.
fn stops(narration: &Narration) -> Vec<Time> {
    let notes = narration.notes.iter().map(|note| note.moment.time);
    notes.chain(narration.violation.iter().map(|violation| violation.moment.time)).collect()
}

/// Moves each of the author's notes to the last event before it on any side of a comparison, since
/// it may tell of that event. A note on a violation stays with it.
fn wait_for_all_sides(narration: &mut Narration, subject: &Subject) {
    let violated = narration.violation.as_ref().map(|violation| violation.moment);
    for (note, written) in narration.notes.iter_mut().zip(&subject.run.scenario.story.notes) {
        let last_events = subject.all_sides.iter().filter_map(|side| {
            let side = side.borrow();
            Some(side.outline(side.events_until(written.at).checked_sub(1)?)?.time)
        });
        if note.text == written.text && written.before.is_none() && Some(note.moment) != violated {
            note.moment.time = last_events.fold(note.moment.time, Time::max);
        }
    }
}

/// Whether a note says how the run ends. The author's run has a last note of its own, and a run
/// that is merely short says so only to a reader who has changed it.
fn has_ending_note(
    subject: &Subject,
    ending: &Ending,
    explanation: Option<&Explanation>,
    is_changed: bool,
) -> bool {
    let scenario = &subject.run.scenario;
    let is_untouched =
        subject.is_endless && scenario.requests.is_empty() && scenario.faults.is_empty();
    match ending.settling.state {
        _ if explanation.is_some_and(|it| it.point.is_some() || it.rerun.is_some()) => true,
        _ if !is_changed && scenario.story.has_notes() && !is_annotated(&scenario.story) => false,
        // Nothing has happened that could end.
        EndState::Settled if is_untouched => false,
        EndState::Settled | EndState::Stuck => true,
        EndState::Limit => !subject.is_endless,
        EndState::Unfinished => is_changed && !subject.is_endless,
    }
}

fn ending_context(subject: &Subject, is_changed: bool) -> EndingContext<'_> {
    let news = subject.all_sides.iter().map(|side| time_of_last_news(&**side.borrow()));
    EndingContext {
        change: if is_changed { subject.change.as_ref() } else { None },
        side: (subject.all_sides.len() > 1).then_some(subject.side),
        all_sides: news.max().unwrap_or_default(),
        ..EndingContext::default()
    }
}

/// The author's scenario with the length of the edited one, if only rules or settings differ. A run
/// that has merely grown is no other run.
fn same_length(original: &ValidScenario, script: &Scenario) -> ValidScenario {
    let has_same_inputs = original.faults == script.faults && original.requests == script.requests;
    let longer = original.lengthened(script.until);
    if has_same_inputs && !longer.eq_ignoring_names(script) { longer } else { original.clone() }
}

async fn narration(
    subject: &Subject,
    highlights: &Highlights,
    explain: Option<Explain>,
) -> Narration {
    let Subject { run, side, lesson, is_here_changed, earlier, .. } = subject;
    let is_violated = !run.player.borrow().violations(Lang::En).is_empty();

    let known = earlier.as_ref().and_then(|told| told.difference);
    // A sandbox is told again whenever it grows, mostly with nothing left to compare.
    let is_needed = known.is_none() || is_violated || run.scenario.story.directs();
    let original = if is_needed { subject.original.as_ref() } else { None };
    let original = original.map(|original| same_length(original, &run.script));
    let original = played(original.as_ref(), *side).await;

    // A run that grows keeps its violation, with its causes.
    let is_safety = |violation: &ViolationStory| {
        run.cluster.properties[violation.property].property.kind == PropertyKind::Safety
    };
    let explained = earlier.as_ref().and_then(|told| told.violation.clone()).filter(is_safety);

    let original = original.as_deref();
    let mut difference = known.or_else(|| first_difference(&**run.player.borrow(), original?));
    if is_added_to_gallery_story(subject) {
        difference = Some(0);
    }
    pause().await;

    // If the author's run is too long to be compared with, nobody knows which notes are true.
    let is_unknown = subject.original.is_some() && original.is_none();
    let story = if is_unknown { &Story::default() } else { &run.scenario.story };
    let is_here_changed = *is_here_changed;
    let compared = Compared { original, difference, is_here_changed, ..Compared::default() };
    let property = lesson.property.or_else(|| subject_of(story, &run.cluster));
    let broken = first_needing_broken_rule(&run.script);
    let mut told = tell_run(&**run.player.borrow(), highlights, story, property, compared, broken);

    if explained.is_some() {
        told.violation = explained;
    } else if let (Some(explain), Some(violation)) = (explain, &mut told.violation) {
        (explain.violation)(subject, violation).await;
    }
    told
}

/// One side of a scenario, simulated to its end; `None` if that is too far.
async fn played(whole: Option<&ValidScenario>, side: usize) -> Option<Box<dyn Player>> {
    let mut player = catalog::open_sides(whole?).ok()?.into_iter().nth(side)?.player;
    let steps_max = player.steps_taken() + COMPARED_STEPS_MAX;
    while player.event_count() < COMPARED_EVENTS_MAX && player.steps_taken() < steps_max {
        pause().await;
        if player.advance(1).finished {
            return Some(player);
        }
    }
    None
}

/// The property that the story of a counterexample is about. Its run may violate others, too.
fn subject_of(story: &Story, cluster: &ClusterInfo) -> Option<Property> {
    let Origin::Counterexample { property: name } = &story.origin else { return None };
    let meant =
        cluster.properties.iter().find(|known| known.text.name(Lang::En) == name.as_str())?;
    Some(meant.property)
}
