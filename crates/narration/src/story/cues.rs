//! What a note does besides being read. A built-in story has that as data in its file. A user's
//! note has only its text, so there words decide.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::notes::reading::named_nodes;
use splitbrain_presentation::notes::scene::{Scene, Topic};
use splitbrain_presentation::notes::told::{Cast, NamedKind};
use splitbrain_presentation::player::{ClusterInfo, Moment, Player, moment_at};
use splitbrain_presentation::text::writer_names::{named_note, named_text, with_ids};
use splitbrain_protocols::listing::{Cue, STORY_CUES, StoryCues};
use splitbrain_scenario::prediction::Prediction;
use splitbrain_scenario::scenario::{Author, Scenario, StoryNote};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::Narration;
use crate::generated::written_notes;
use crate::note_order::events_before;
use crate::question::before_reactions;
use crate::story::subject::entry_of;

fn cues_of(story: &str) -> Option<&'static StoryCues> {
    STORY_CUES.iter().find(|cues| cues.story == story)
}

/// The nodes that a cue's `messages` has after a preposition, as in `from S1`.
fn nodes_after(preposition: &str, cue: Cue, cluster: &ClusterInfo) -> Vec<NodeId> {
    let names = cue.messages.unwrap_or_default();
    let is_listed = |name: &str| names.contains(&format!("{preposition} {name}").as_str());
    cluster.nodes.iter().filter(|node| is_listed(&node.name)).map(|node| node.id).collect()
}

/// The nodes and kinds of a cue's `messages` that this cluster has. Compared sides may differ.
pub fn cast_of(cue: Cue, cluster: &ClusterInfo) -> Option<Cast> {
    let names = cue.messages?;
    let nodes = cluster.nodes.iter().filter(|node| names.contains(&node.name.as_str()));
    let kinds = cluster.message_kinds.iter().zip(0..=u8::MAX);
    let kinds = kinds.filter(|(kind, _)| names.contains(&kind.name));
    Some(Cast {
        nodes: nodes.map(|node| node.id).collect(),
        kinds: kinds.map(|(_, kind)| NamedKind { kind, is_by_name: !cue.only_recent }).collect(),
    })
}

/// The cue of each of the scenario's notes; `None` for one that a user has written or changed.
pub fn cues(scenario: &Scenario) -> Vec<Option<Cue>> {
    let entry = entry_of(scenario);
    let built_in = entry.map_or_default(|entry| (entry.make)().story.notes);
    let listed = entry.and_then(|entry| cues_of(entry.id)).map_or(&[][..], |cues| cues.notes);
    let cue = |note: &StoryNote| {
        let index = built_in.iter().position(|it| it.at == note.at && it.text == note.text)?;
        let cue = listed.iter().find(|(known, _)| usize::from(*known) == index);
        Some(cue.map_or_default(|(_, cue)| *cue))
    };
    scenario.story.notes.iter().map(cue).collect()
}

/// Whether a built-in story says that its figure is the timeline.
pub fn is_told_by_timeline(scenario: &Scenario) -> bool {
    scenario.base.and_then(cues_of).is_some_and(|cues| cues.is_told_by_timeline)
}

/// Whether a story does without a rule, as the protocol's paper does, and so says nothing of it. A
/// text has lost the story that it began with, so with its writer's notes any story counts.
pub fn is_unmentioned(scenario: &Scenario, rule: &str) -> bool {
    let mut stories = STORY_CUES.iter().filter(|cues| cues.unmentioned.contains(&rule));
    match scenario.base {
        Some(base) => stories.any(|cues| cues.story == base),
        None if scenario.story.has_notes() => {
            stories.any(|cues| cues.story.split('.').next() == Some(scenario.protocol))
        }
        None => false,
    }
}

/// The time of the note that a built-in story calls its key moment, if its run is unchanged.
pub fn key_time(narration: &Narration, scenario: &Scenario) -> Option<Time> {
    let index = cues_of(scenario.base?)?.key_note?;
    let original = (entry_of(scenario)?.make)().story;
    let built_in = original.notes.get(usize::from(index))?;
    let note = narration.notes.iter().find(|note| note.text == built_in.text)?;
    narration.difference.is_none().then_some(note.moment.time)
}

/// The side of a comparison that one of the scenario's notes is about; `None` if it is about all.
pub fn side_of(note: &Note, scenario: &Scenario) -> Option<usize> {
    let index = scenario.story.notes.iter().position(|written| written.text == note.text)?;
    cues(scenario).swap_remove(index)?.side.map(usize::from)
}

/// A question with choices, among the notes of a narration.
#[derive(Clone, Debug, PartialEq)]
pub struct Asked {
    /// The index of the question.
    pub note: usize,
    /// Who has written the question and its choices.
    pub author: Author,
    pub prediction: Prediction,
}

/// The predictions of a run. Those of a changed run may no longer be true, so it has none.
pub fn predictions_in(narration: &Narration, scenario: &Scenario) -> Vec<Asked> {
    if narration.difference.is_some() {
        return Vec::new();
    }
    let predictions = scenario.story.predictions();
    let asked = |(note, prediction): (usize, &Prediction)| Asked {
        note,
        author: scenario.story.notes[note].author,
        prediction: prediction.clone(),
    };
    predictions.map(asked).collect()
}

/// The narration for an image, in which nobody can pick a choice: each question has its answer.
pub fn with_answers(narration: &Narration, scenario: &Scenario) -> Narration {
    let mut answered = narration.clone();
    for Asked { note, prediction, .. } in predictions_in(narration, scenario) {
        if let (Some(note), Some(right)) = (answered.notes.get_mut(note), prediction.right()) {
            note.text = localized!("{} Answer: {}.", "{}答案：{}。", &note.text, &right.label);
        }
    }
    answered
}

/// The author's notes that stand in the timeline of a side, with their moments in its run.
/// `narration` is that of the first side.
pub fn notes_on_side(
    narration: &Narration,
    scenario: &Scenario,
    side: usize,
    player: &dyn Player,
) -> Vec<Note> {
    // A note is known by its text, so it gets its answer last.
    let written = written_notes(narration, &scenario.story);
    let mut notes = Vec::new();
    for (note, answered) in narration.notes.iter().zip(with_answers(narration, scenario).notes) {
        if written.contains(note) && side_of(note, scenario).is_none_or(|told| told == side) {
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| named_note(&answered, lang, player));
            notes.push(Note { text: LocalizedText { en, zh }, ..answered });
        }
    }

    if side > 0 {
        for note in &mut notes {
            let Moment { time, .. } = note.moment;
            let mut stored = scenario.story.notes.iter().filter(|it| it.at == time);
            note.moment.applied = match stored
                .find(|it| named_text(&it.text, it.author, Lang::En, player) == note.text.en)
            {
                Some(stored) => events_before(player, stored),
                None => player.events_until(time),
            };
        }
    }
    notes
}

/// The scenes of the author's notes in the run of a side. `narration` is that of any side.
pub fn scenes_on_side(
    narration: &Narration,
    scenario: &Scenario,
    side: usize,
    player: &dyn Player,
) -> Vec<Scene> {
    let is_compared = side > 0 || !scenario.compared_with.is_empty();
    let mut cues = cues(scenario).into_iter();
    let mut scenes = Vec::new();
    let (mut from, mut to) = (Moment::default(), Moment::default());
    for (index, note) in narration.notes.iter().enumerate().filter(|(_, note)| note.has_author()) {
        let mut at = note.moment;
        if is_compared {
            at = moment_at(player, at.time);
            if note.is_question() {
                at = before_reactions(player, at);
            }
        }
        // Notes at one moment share a scene.
        if at > to {
            (from, to) = (to, at);
        }

        // Nodes and kinds of messages have English names in both languages.
        let (text, cluster) = (&with_ids(&note.text.en, player), player.cluster());
        let cue = cues.next().flatten();
        let cast = match cue {
            Some(cue) if cue.side.is_some_and(|told| usize::from(told) != side) => {
                Some(Cast::default())
            }
            Some(cue) if cue.messages.is_some() => cast_of(cue, cluster),
            _ => Some(Cast::of(text, cluster)).filter(|cast| !cast.kinds.is_empty()),
        };
        let cue = cue.unwrap_or_default();
        let (senders, receivers) =
            (nodes_after("from", cue, cluster), nodes_after("to", cue, cluster));
        let topic = Topic { cast, senders, receivers, named: named_nodes(text, cluster) };
        scenes.push(Scene::new(player, index, &topic, from, to));
    }
    scenes
}

/// The index of the first note that is true only while the story's rule is broken.
pub(crate) fn first_needing_broken_rule(scenario: &Scenario) -> Option<usize> {
    scenario.story.notes.iter().zip(cues(scenario)).position(|(note, cue)| match cue {
        Some(cue) => cue.needs_broken_rule,
        None => note.needs_broken_rule,
    })
}
