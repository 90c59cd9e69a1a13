//! Explains a run with notes, each attached to an event. The author's notes apply up to the first
//! event that differs from the author's run. From there on, notes are generated from the run's own
//! events. A user's own notes stand among generated ones from the start.
//!
//! Start with [`story::telling`], which tells a whole run. [`highlights`] picks the events that get
//! a note, [`answer`] sums the run up, and [`story::explanation`] gathers all that takes reruns.
//! [`pace`] maps simulated time to real time.
//!
//! Counts come from the items that the cluster shows, so that a note agrees with the picture. A
//! note is a list of sentences until it is drawn, and no code here takes its own text apart.

pub mod answer;
pub mod blame;
pub mod causes;
pub mod consequence;
pub mod counts;
pub mod ending;
mod ending_text;
pub mod generated;
pub mod highlights;
pub mod last_note;
pub mod news;
pub mod node_action;
mod note_order;
pub mod noticed;
mod outcome;
pub mod pace;
pub mod question;
mod reactions;
pub mod repetition;
pub mod requests;
pub mod stops;
pub mod story;
mod violation;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_presentation::notes::{NOTE_LAG_US, Note};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::script::allowance::Allowance;
use splitbrain_scenario::annotation::is_annotated;
use splitbrain_scenario::prediction::is_question;
use splitbrain_scenario::scenario::Story;
use splitbrain_sim::protocol::Property;

use crate::highlights::{Highlights, Rank};
use crate::node_action::KeptRule;
use crate::note_order::events_before;
pub use crate::violation::{ReasonStep, ViolationStory};

/// The most events that are compared between two runs.
const COMPARED_MAX: u32 = 20_000;

/// The notes of one run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Narration {
    pub notes: Vec<Note>,
    /// The first event that differs from the author's run.
    pub difference: Option<u32>,
    pub violation: Option<ViolationStory>,
}

/// The runs that a run is compared with. All of them are simulated to their end.
#[derive(Clone, Copy, Default)]
pub struct Compared<'a> {
    /// The run that the author's notes were written for; `None` if it is this one.
    pub original: Option<&'a dyn Player>,
    /// The [`first_difference`] from that run.
    pub difference: Option<u32>,
    /// The run of the same scenario with every rule restored; `None` if no rule is broken.
    pub mended: Option<&'a dyn Player>,
    /// The broken rules, each with the run in which it alone is kept. The rule that the story is
    /// about comes first.
    pub kept: &'a [KeptRule<'a>],
    /// Whether the reader has changed a rule that the author broke. Notes that describe the broken
    /// rule, which a user marks with the word “here”, then no longer apply.
    pub is_here_changed: bool,
}

/// Narrates a run that is simulated to its end: with the author's notes as long as they apply, and
/// then with its highlights. `subject` is the property that the story is about, and
/// `needs_broken_rule` the index of the first note that is true only while a rule is broken. A
/// violation is told without its [causes](blame::add_causes).
pub fn tell_run(
    player: &dyn Player,
    highlights: &Highlights,
    story: &Story,
    subject: Option<Property>,
    compared: Compared,
    needs_broken_rule: Option<usize>,
) -> Narration {
    let difference = compared.difference;
    let mut notes = author_notes(player, story, compared);

    if compared.is_here_changed
        && let Some(true_notes) = needs_broken_rule
    {
        notes.truncate(true_notes);
    }

    let mut violation = violation::explain(player, highlights, subject, compared);
    if let Some(violation) = &mut violation {
        // Play stops once for the violation and the author's note on it.
        let at = violation.moment;
        // A counterexample ends with its violation, even if more happens at the same time.
        for note in notes.iter_mut().filter(|note| note.moment.time == at.time && story.is_found())
        {
            note.moment = note.moment.min(at);
        }
        let note = notes.iter().map(|note| note.moment).find(|moment| *moment >= at);
        violation.moment =
            note.filter(|moment| moment.time.since(at.time) <= NOTE_LAG_US).unwrap_or(at);
    }

    // From the first omitted note on, the notes are generated.
    let is_cut = notes.len() < story.notes.len() && compared.is_here_changed;
    let last = notes.last().map_or(0, |note| note.moment.applied);
    let generated_from = difference.into_iter().chain(is_cut.then_some(last)).min();

    let is_all_generated = story.notes.is_empty() || is_annotated(story);
    if let Some(first) = is_all_generated.then_some(0).or(generated_from) {
        let explained = violation.as_ref().and_then(|violation| violation.steps.last());
        let explained = explained.and_then(|step| step.moment.applied.checked_sub(1));
        let generated = highlights.notes(first, explained);
        if is_all_generated {
            notes = generated::merge(generated, notes);
        } else {
            notes.extend(generated);
        }
    }
    Narration { notes, difference, violation }
}

/// Generates notes from the run's events, starting at the event `first`. The events in `important`
/// always get a note.
pub fn own_notes(player: &dyn Player, first: u32, important: &[u32]) -> Vec<Note> {
    let highlights = Highlights::of(player);
    let mut notes = highlights.notes(first, None);
    for event in important.iter().filter(|event| **event >= first) {
        add_note(&mut notes, player, &highlights, *event);
    }
    notes
}

/// Gives an event a note, unless it has one or is told together with a later event.
pub(crate) fn add_note(
    notes: &mut Vec<Note>,
    player: &dyn Player,
    highlights: &Highlights,
    event: u32,
) {
    let node = player.outline(event).and_then(|outline| outline.node);
    let merged = node.and_then(|node| highlights.merged(event, node));
    let event = merged.map_or(event, |merged| merged.at.event);
    let Err(place) = notes.binary_search_by_key(&(event + 1), |note| note.moment.applied) else {
        return;
    };
    let moment = Moment { applied: event + 1, time: time_of(player, event + 1) };
    if let Some(text) = text_of_event(player, highlights, event) {
        notes.insert(place, Note { moment, text, author: None });
    }
}

/// Describes an event by its best highlight other than a violation, or else by what its node does.
fn text_of_event(
    player: &dyn Player,
    highlights: &Highlights,
    event: u32,
) -> Option<LocalizedText> {
    let candidates =
        highlights.at(event).iter().filter(|highlight| highlight.rank != Rank::Violation);
    let best = candidates.min_by_key(|highlight| highlight.rank);
    best.map(|best| best.text()).or_else(|| node_action::told(player, event))
}

/// The author's notes whose events happen in this run as in the author's.
fn author_notes(player: &dyn Player, story: &Story, compared: Compared) -> Vec<Note> {
    let original = compared.original.unwrap_or(player);
    let difference = compared.difference;
    let written = &story.notes;
    let notes = written.iter().enumerate().map(|(index, note)| {
        let applied = events_before(original, note);
        // A later note on the same event keeps its own time, or it would hide the earlier one.
        let is_later = written[..index].last().is_some_and(|before| {
            note.at.since(before.at) > NOTE_LAG_US
                && events_before(original, before) == applied
                && !is_question(before.text.get(Lang::En))
        });
        // So does a lesson's note on the very start, or it would hide the opening.
        let of_event = time_of(original, applied);
        let is_first = of_event.us() == 0 && story.has_predictions();
        let time = if is_later || is_first { note.at } else { of_event };
        Note {
            moment: Moment { applied, time },
            text: note.text.clone(),
            author: Some(note.author),
        }
    });
    let mut notes: Vec<Note> = notes.collect();
    question::put_before_answers(&mut notes, original);

    let differs_at = difference.and_then(|first| Some(player.outline(first)?.time));
    let is_true = |note: &Note| {
        difference.is_none_or(|first| note.moment.applied <= first)
            && differs_at.is_none_or(|time| note.moment.time <= time)
    };
    notes.into_iter().take_while(is_true).collect()
}

/// The time of the last of the first `applied` events.
fn time_of(player: &dyn Player, applied: u32) -> splitbrain_sim::time::Time {
    let last = applied.checked_sub(1).and_then(|last| player.outline(last));
    last.map_or_default(|event| event.time)
}

/// The first event at which two runs differ, either in the event itself or in what the observer
/// finds after it, such as a chosen value. `None` if they agree in their first 20,000 events. A
/// costly script counts as different from the event at which its allowance runs out.
pub fn first_difference(player: &dyn Player, other: &dyn Player) -> Option<u32> {
    let count = player.event_count();
    let others = other.event_count();
    let shared = count.min(others).min(COMPARED_MAX);
    let allowance = Allowance::of(player);
    let differs = |index: &u32| {
        // Of a costly script's further events nothing is claimed.
        if !allowance.is_left() {
            return true;
        }
        let events = player.identity(*index).zip(other.identity(*index));
        events.is_none_or(|(event, other)| event != other)
    };
    let difference = (0..shared).find(differs);
    let difference = difference.or((count != others && shared < COMPARED_MAX).then_some(shared));
    let found = first_differing_finding(player, other).filter(|event| *event < COMPARED_MAX);
    difference.into_iter().chain(found).min()
}

/// The first event at which the findings of two runs' observers differ.
fn first_differing_finding(player: &dyn Player, other: &dyn Player) -> Option<u32> {
    let found = player.words().finding_identities();
    let others = other.words().finding_identities();
    let same = found.iter().zip(&others).take_while(|(finding, other)| finding == other).count();
    let events = [found.get(same), others.get(same)].into_iter().flatten();
    events.map(|(event, _)| *event).min()
}
