//! All stories, from tables that the protocols' build script writes.

use std::slice;

use splitbrain_base::lang::StaticText;
use splitbrain_catalog::chunks::protocol_ids;
use splitbrain_protocols::listing::{
    EXPERIMENT_PATH, FRONT_DOOR, GROUPS, ORDER, SEQUELS, STORY_INDEX,
};

use crate::state::editor::OWN;
use crate::state::gallery::Seen;

/// The first of the models of real bugs, with which the topic of scripts ends.
const FIRST_DESIGN: &str = "own.cache";

/// A protocol or a topic of scripts, with its stories.
#[derive(Clone, Debug, PartialEq)]
pub struct Topic {
    /// The id of the protocol, or of the topic's first story.
    pub id: &'static str,
    pub name: StaticText,
    /// The topic's stories, with those of its learning path first.
    pub stories: Vec<Story>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Story {
    pub id: &'static str,
    pub kind: Kind,
    /// Whether it asks the reader to fix its script.
    pub is_exercise: bool,
    pub seconds: u32,
    pub title: StaticText,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A step of the topic's path.
    Path,
    More,
    /// The course lists it.
    Lesson,
    Challenge,
    /// It repeats another story, and only links and the search lead to it.
    Unlisted,
}

/// All topics, in the order of the catalog.
pub fn topics() -> Vec<Topic> {
    let mut unordered = read(STORY_INDEX);
    let mut topics = Vec::new();
    for protocol in protocol_ids() {
        topics
            .extend(unordered.extract_if(.., |topic| topic.id.split('.').next() == Some(protocol)));
    }
    topics
}

/// All topics, in the order of the gallery.
pub fn topics_by_group() -> Vec<Topic> {
    let mut topics = topics();
    let place = |id| ORDER.iter().position(|known| *known == id).unwrap_or(ORDER.len());
    topics.sort_by_key(|topic| (topic.group(), topic.id == OWN, place(topic.id)));
    topics
}

/// The paths, challenges and exercises without any text, for the progress that the front page
/// shows. They are part of the first download, which the whole index is not.
pub fn topics_of_front_door() -> Vec<Topic> {
    read(FRONT_DOOR)
}

/// The number of listed stories, which is the first line of the front page's table.
pub fn story_count() -> usize {
    FRONT_DOOR.lines().next().and_then(|line| line.parse().ok()).unwrap_or_default()
}

fn read(index: &'static str) -> Vec<Topic> {
    let mut topics: Vec<Topic> = Vec::new();
    for line in index.lines() {
        let columns: Vec<&'static str> = line.split('\t').collect();
        match *columns {
            [id, "topic", name, name_zh] => {
                topics.push(Topic {
                    id,
                    name: StaticText::new(name, name_zh),
                    stories: Vec::new(),
                });
            }
            [id, kind, exercise, seconds, title, title_zh] => {
                let story = Story {
                    id,
                    kind: match kind {
                        "path" => Kind::Path,
                        "more" => Kind::More,
                        "lesson" => Kind::Lesson,
                        "challenge" => Kind::Challenge,
                        _ => Kind::Unlisted,
                    },
                    is_exercise: !exercise.is_empty(),
                    seconds: seconds.parse().unwrap_or_default(),
                    title: StaticText::new(title, title_zh),
                };
                topics.iter_mut().rev().take(1).for_each(|topic| topic.stories.push(story));
            }
            _ => {}
        }
    }
    topics
}

impl Topic {
    /// The index of its heading in [`GROUPS`], or that table's length if it has none.
    pub fn group(&self) -> usize {
        GROUPS.iter().position(|(_, ids)| ids.contains(&self.id)).unwrap_or(GROUPS.len())
    }

    pub fn of_kind(&self, kind: Kind) -> impl Iterator<Item = &Story> {
        self.stories.iter().filter(move |story| story.kind == kind)
    }

    /// The stories of its path, then the story of another topic that the path leads to.
    pub fn path<'a>(&'a self, topics: &'a [Topic]) -> Vec<&'a Story> {
        let sequel = SEQUELS.iter().find(|(id, _)| *id == self.id);
        self.of_kind(Kind::Path).chain(sequel.and_then(|(_, story)| find(topics, story))).collect()
    }
}

/// The story that follows on a path of the gallery.
pub fn next_of_path(id: &str) -> Option<Story> {
    let topics = topics();
    let of_topics = topics.iter().map(|topic| topic.path(&topics));
    of_topics.chain([experiments(&topics)]).find_map(|path: Vec<&Story>| {
        path.into_iter().skip_while(|story| story.id != id).nth(1).copied()
    })
}

/// The topic to go on with, if a path of the gallery ends with this story.
pub fn topic_after_path(id: &str) -> Option<Topic> {
    let topics = topics_by_group();
    let is_last = |path: Vec<&Story>| path.last().is_some_and(|story| story.id == id);
    let ends_own_path = |topic: &Topic| is_last(topic.path(&topics));
    let ends_experiments =
        |topic: &Topic| is_last(experiments(&topics)) && find(slice::from_ref(topic), id).is_some();

    let index = topics.iter().position(ends_own_path).or(topics.iter().position(ends_experiments));
    topics.get((index? + 1) % topics.len()).cloned()
}

/// The stories of [`EXPERIMENT_PATH`], in its order.
pub fn experiments(topics: &[Topic]) -> Vec<&Story> {
    EXPERIMENT_PATH.iter().filter_map(|id| find(topics, id)).collect()
}

pub fn find<'a>(topics: &'a [Topic], id: &str) -> Option<&'a Story> {
    topics.iter().flat_map(|topic| &topic.stories).find(|story| story.id == id)
}

/// The exercises: those of the topic of scripts, then those of other topics.
pub fn exercises(topics: &[Topic]) -> Vec<&Story> {
    topics.iter().flat_map(|topic| &topic.stories).filter(|story| story.is_exercise).collect()
}

/// The scripts that model bugs of real systems.
pub fn designs(topics: &[Topic]) -> Vec<&Story> {
    let scripts = topics.iter().filter(|topic| topic.id == OWN).flat_map(|topic| &topic.stories);
    scripts.skip_while(|story| story.id != FIRST_DESIGN).collect()
}

pub fn challenges(topics: &[Topic]) -> Vec<&Story> {
    topics.iter().flat_map(|topic| topic.of_kind(Kind::Challenge)).collect()
}

/// A challenge other than this one that was not solved yet.
pub fn next_challenge(id: &str, solved: &Seen) -> Option<Story> {
    let is_open = |story: &&Story| story.id != id && !solved.has(story.id);
    challenges(&topics()).into_iter().find(is_open).copied()
}

/// A duration in minutes, rounded up and at least 1.
pub fn minutes(seconds: u32) -> u32 {
    seconds.div_ceil(60).max(1)
}
